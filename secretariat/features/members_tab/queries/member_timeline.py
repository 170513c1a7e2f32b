"""Build a member's journal: a timeline read from each feature's own tables, with nothing stored twice."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime, time
from functools import partial
from itertools import groupby
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import (
    format_day_month,
    format_file_size,
    format_money,
    format_short_date,
    format_time,
    join_details,
)
from secretariat.core.routes import CommitteeRoute, CommitteesRoute, EventRoute
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.change_journal import load_insertion_times
from secretariat.features.association.queries import load_enabled_features
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.queries.mandates import load_party_mandate_rows
from secretariat.features.committees.rules import JOINABLE_KINDS
from secretariat.features.dues.queries.debts_by_member import load_member_payments
from secretariat.features.dues.routes import MemberDuesRoute, PaymentRoute
from secretariat.features.dues.text.payment_phrases import describe_payment_cancellation, format_means
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import ReceivableKind, TransactionKind
from secretariat.features.mail.rules.message_states import NEEDS_REVIEW_STATES
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.members.models import Party, PartyMerge
from secretariat.features.members_tab.hookspecs import TIMELINE_ENTRIES
from secretariat.features.members_tab.routes import UnmergeRoute
from secretariat.features.members_tab.rows import (
    RECORD_NOTES_KEY,
    AttendedRow,
    GatheringKind,
    MemberOverview,
    MemberTimelineEntry,
    MemberTimelineTopic,
)
from secretariat.features.tasks import queries as task_queries
from secretariat.features.tasks.rows import PartyFileRow, PartyNoteRow
from secretariat.features.tasks.rules.tasks import NOTE_KIND_STYLES, NoteKind, TaskState

_MAX_DETAIL_LENGTH = 240  # characters; more than a line can show

_build_money_line = partial(MemberTimelineEntry, topic=MemberTimelineTopic.MONEY, icon="euro", tone="ok")
_build_governance_line = partial(MemberTimelineEntry, topic=MemberTimelineTopic.GATHERINGS, icon="meeting", tone="plum")
_build_change_line = partial(MemberTimelineEntry, topic=None, icon="edit", tone="neutral")


def load_member_journal(
    session: Session, member: MemberOverview, on: date, zone: ZoneInfo, currency: str
) -> tuple[MemberTimelineEntry, ...]:
    """Load a member's activity up to a date, newest first and undated lines last."""
    party_id = member.detail.id
    loaders = TIMELINE_ENTRIES.enabled(load_enabled_features(session))
    lines = (
        *_iter_note_lines(
            task_queries.load_party_notes(session, party_id), task_queries.load_party_files(session, party_id), zone
        ),
        *_iter_done_task_lines(session, party_id, zone),
        *_iter_message_lines(member, zone),
        *_iter_payment_lines(session, party_id, currency),
        *(entry for load in loaders for entry in load(session, party_id, currency)),
        *_iter_due_lines(member, currency),
        *_iter_receivable_lines(session, party_id, currency),
        *_iter_transaction_lines(session, party_id, currency),
        *_iter_attendance_lines(member, on, zone),
        *_iter_mandate_lines(session, party_id, on),
        *_iter_decision_lines(session, member, on),
        *_iter_merge_lines(session, party_id, zone),
        *_iter_action_lines(member, zone),
        *_iter_change_lines(member, zone),
    )

    past = (line for line in lines if line.on is None or line.on <= on)
    return tuple(sorted(past, key=lambda line: (line.on or date.min, line.hour or time.min), reverse=True))


def _get_first_name(author: str) -> str:
    return author.partition(" ")[0]


def _to_local_date_time(at: datetime, zone: ZoneInfo) -> tuple[date, time]:
    local = at.astimezone(zone)
    return local.date(), local.time()


def _iter_note_lines(
    note_rows: Sequence[PartyNoteRow], files: Sequence[PartyFileRow], zone: ZoneInfo
) -> Iterator[MemberTimelineEntry]:
    """Yield the lines of notes and files. An e-mail's first file is the message; its attachments follow it."""
    files_by_note: dict[int | None, list[PartyFileRow]] = {}
    for file in files:
        files_by_note.setdefault(file.note_id, []).append(file)

    for note in note_rows:
        icon, tone = NOTE_KIND_STYLES[note.kind]
        note_files = files_by_note.pop(note.id, [])
        title, summary = _describe_note(note)
        promise = _("Promised for {day}", day=format_short_date(note.promised_on)) if note.promised_on else ""
        day, hour = _to_local_date_time(note.at, zone)
        yield MemberTimelineEntry(
            key=f"note:{note.id}",
            topic=MemberTimelineTopic.EXCHANGES,
            icon=icon,
            tone=tone,
            title=title,
            detail=join_details(summary, promise, _get_first_name(note.author)),
            on=day,
            hour=hour,
            text=note.text,
            note=note,
            files=tuple(note_files),
        )
        attachments = note_files[1:]
        for file in attachments:
            yield _build_file_line(file, note.at, _("Attached to “{subject}”", subject=title), zone)

    # The files that remain belong to none of these notes.
    for remaining_files in files_by_note.values():
        for file in reversed(remaining_files):
            yield _build_file_line(file, file.added_at, _get_first_name(file.author), zone)


def _describe_note(note: PartyNoteRow) -> tuple[str, str]:
    """Return a note's (title, summary)."""
    summary = collapse_spaces(note.text[:_MAX_DETAIL_LENGTH])
    name = note.person
    match note.kind:
        case NoteKind.CALL:
            return _("Call with {name}", name=name) if name else _(note.kind.label), summary
        case NoteKind.APPOINTMENT:
            return _("Appointment with {name}", name=name) if name else _(note.kind.label), summary
        case NoteKind.EMAIL:
            sender = _("E-mail from {name}", name=name) if name else ""
            return note.subject or _(note.kind.label), join_details(sender, summary)

    first_line, _newline, rest = note.text[:_MAX_DETAIL_LENGTH].partition("\n")
    return first_line.strip(), join_details(collapse_spaces(rest) or _(note.kind.label), name)


def _build_file_line(file: PartyFileRow, at: datetime, origin: str, zone: ZoneInfo) -> MemberTimelineEntry:
    day, hour = _to_local_date_time(at, zone)
    return MemberTimelineEntry(
        key=f"file:{file.id}",
        topic=MemberTimelineTopic.FILES,
        icon="file",
        tone="neutral",
        title=file.name,
        detail=join_details(format_file_size(file.size), origin),
        on=day,
        hour=hour,
        files=(file,),
    )


def _iter_done_task_lines(session: Session, party_id: int, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    for task in task_queries.load_tasks(session, party_id, done=True):
        assert task.done_at is not None
        outcome = _("Dropped") if task.state is TaskState.DROPPED else _("Task done")
        day, hour = _to_local_date_time(task.done_at, zone)
        yield MemberTimelineEntry(
            key=f"task:{task.id}",
            topic=None,
            icon="check",
            tone="ok",
            title=task.text,
            detail=join_details(outcome, _get_first_name(task.assignee)),
            on=day,
            hour=hour,
            task=task,
        )


def _iter_message_lines(member: MemberOverview, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    """Yield the record's own (imported) notes, then the messages sent to the member."""
    if text := member.detail.notes.strip():
        yield MemberTimelineEntry(
            key=RECORD_NOTES_KEY,
            topic=MemberTimelineTopic.EXCHANGES,
            icon="note",
            tone="neutral",
            title=_("Notes of the record"),
            detail=collapse_spaces(text[:_MAX_DETAIL_LENGTH]),
            text=text,
        )

    for message in member.messages:
        state_day, state_hour = _to_local_date_time(message.state_at, zone)
        day = message.sent_on or state_day
        yield MemberTimelineEntry(
            key=f"message:{message.id}",
            topic=MemberTimelineTopic.EXCHANGES,
            icon="mail",
            tone="bad" if message.state in NEEDS_REVIEW_STATES else "accent",
            title=message.title,
            detail="",
            on=day,
            hour=state_hour if day == state_day else None,
            text=message.subject,
            message=message,
        )


def _iter_payment_lines(session: Session, party_id: int, currency: str) -> Iterator[MemberTimelineEntry]:
    for payment in load_member_payments(session, party_id):
        route = PaymentRoute(payment.id)
        for rank, refund in enumerate(payment.refunds):
            if refund.is_direct:  # it is listed with the other transactions
                continue
            yield _build_money_line(
                key=f"refund:{payment.id}:{rank}",
                title=_("{amount} refunded", amount=format_money(refund.amount, currency)),
                detail=payment.number,
                on=refund.refunded_on,
                route=route,
            )

        title = _("Cheque of {amount} held") if payment.kept_until else _("Payment of {amount} received")
        payer_name = payment.payer_name if payment.party_id == party_id else payment.paid_by
        payer = _("paid by {name}", name=payer_name) if payer_name else ""
        cancellation = describe_payment_cancellation(payment)
        means = format_means(payment.method, payment.means_name)
        yield _build_money_line(
            key=f"payment:{payment.id}",
            tone="bad" if cancellation else "ok",
            title=title.format(amount=format_money(payment.amount, currency)),
            detail=join_details(cancellation, means, payer, payment.allocated_to, payment.number),
            on=payment.paid_on,
            text=join_details(payment.cheque_number, payment.reference, payment.note),
            route=route,
        )


def _iter_due_lines(member: MemberOverview, currency: str) -> Iterator[MemberTimelineEntry]:
    for due in member.dues:
        state = ""
        if due.is_cancelled:
            state = join_details(_("cancelled"), due.reason)
        elif due.unpaid > 0:
            state = _("{amount} left", amount=format_money(due.unpaid, currency))

        changes = (join_details(format_money(line.amount, currency), line.reason) for line in due.lines)
        yield _build_money_line(
            key=f"due:{due.id}",
            title=pgettext("column", "Dues {year}", year=due.label),
            detail=join_details(format_money(due.called, currency), state, due.reference, *changes),
            on=due.called_on,
            route=MemberDuesRoute(due.party_id),
        )


def _iter_receivable_lines(session: Session, party_id: int, currency: str) -> Iterator[MemberTimelineEntry]:
    """Yield the lines of sales, bills and claims."""
    receivable_filter = ReceivableFilter(party_id=party_id, kinds=(ReceivableKind.OTHER,), is_open=False)
    for receivable in load_receivable_rows(session, receivable_filter):
        state = ""
        if receivable.is_cancelled:
            state = _("cancelled")
        elif receivable.balance:
            template = _("{amount} left") if receivable.amount > 0 else _("{amount} to be paid by the association")
            state = template.format(amount=format_money(abs(receivable.balance), currency))

        yield _build_money_line(
            key=f"receivable:{receivable.id}",
            title=receivable.description,
            detail=join_details(format_money(abs(receivable.amount), currency), state, receivable.reference),
            on=receivable.called_on,
        )


def _iter_transaction_lines(session: Session, party_id: int, currency: str) -> Iterator[MemberTimelineEntry]:
    """Yield the lines of the transactions that are not numbered payments."""
    has_accounts_tab = "accounts_tab" in load_enabled_features(session)
    for row in load_transaction_rows(session, TransactionFilter(party_id=party_id)):
        if row.kind is not TransactionKind.OTHER:
            continue

        title = _("Payment of {amount} received") if row.amount > 0 else _("{amount} paid by the association")
        description = "" if row.description == row.name else row.description
        yield _build_money_line(
            key=f"transaction:{row.id}",
            title=title.format(amount=format_money(abs(row.amount), currency)),
            detail=join_details(row.destinations, description),
            on=row.booked_on,
            text=row.note,
            route=TransactionsRoute(TransactionFilter(ids=(row.id,)), row.description) if has_accounts_tab else None,
        )


def _iter_attendance_lines(member: MemberOverview, on: date, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    """Yield the lines of meetings and events."""
    for attendance in member.attended:
        person = "" if attendance.person == member.detail.name else attendance.person
        key = f"{attendance.occasion}:{attendance.id}:{attendance.person}"

        if attendance.occasion is GatheringKind.MEETING:
            step = MeetingStep.MINUTES if attendance.has_minutes else MeetingStep.PREPARE
            yield _build_governance_line(
                key=key,
                title=attendance.title,
                detail=join_details(person, attendance.presence),
                on=attendance.held_on,
                route=MeetingRoute(attendance.id, step),
            )
        else:
            yield _build_event_line(attendance, key, person, on, zone)


def _build_event_line(attendance: AttendedRow, key: str, person: str, on: date, zone: ZoneInfo) -> MemberTimelineEntry:
    """Build the line of an event. A future event is placed at its registration date."""
    day = attendance.held_on
    hour = None
    remark = ""
    if attendance.held_on > on and attendance.registered_at is not None:
        day, hour = _to_local_date_time(attendance.registered_at, zone)
        remark = _("for {day}", day=format_day_month(attendance.held_on))
    elif attendance.arrived_at is not None:
        hour = attendance.arrived_at.astimezone(zone).time()
        remark = _("checked in at {time}", time=format_time(hour))

    return MemberTimelineEntry(
        key=key,
        topic=MemberTimelineTopic.GATHERINGS,
        icon="calendar",
        tone="info",
        title=attendance.title,
        detail=join_details(person, attendance.presence, remark),
        on=day,
        hour=hour,
        route=EventRoute(attendance.id),
    )


def _iter_mandate_lines(session: Session, party_id: int, on: date) -> Iterator[MemberTimelineEntry]:
    has_volunteering = "volunteering" in load_enabled_features(session)
    mandates = load_party_mandate_rows(session, party_id, on)
    continued_ids = {mandate.replaces_id for mandate in mandates if mandate.earlier_start}
    for mandate in sorted(mandates, key=lambda row: row.id, reverse=True):
        is_joinable = mandate.committee_kind in JOINABLE_KINDS
        if is_joinable and not has_volunteering:
            continue

        route = CommitteeRoute(mandate.committee_id) if is_joinable else CommitteesRoute()
        detail = join_details(mandate.committee, mandate.title)
        ended_on = mandate.in_office_until if mandate.ending_departure else mandate.ended_on

        if mandate.starts_on != SINCE_ALWAYS and mandate.earlier_start is None:
            yield _build_governance_line(
                key=f"mandate:{mandate.id}",
                title=_("Mandate of {name} begins", name=mandate.person),
                detail=detail,
                on=mandate.starts_on,
                route=route,
            )
        if ended_on is not None and mandate.id not in continued_ids:
            yield _build_governance_line(
                key=f"ended:{mandate.id}",
                title=_("Mandate of {name} ends", name=mandate.person),
                detail=join_details(detail, mandate.reason_ended),
                on=ended_on,
                route=route,
            )


def _iter_decision_lines(session: Session, member: MemberOverview, on: date) -> Iterator[MemberTimelineEntry]:
    """Yield the decisions assigned to the member, or to a person who was its contact at the time."""
    contacts = {contact.person_id: contact for contact in member.detail.contacts}
    query = (
        select(MeetingDecision, Meeting.title, Meeting.held_on)
        .join(Meeting, Meeting.id == MeetingDecision.meeting_id)
        .where(MeetingDecision.person_id.in_([member.detail.id, *contacts]))
    )

    for decision, title, held_on in session.execute(query):
        if decision.person_id not in contacts or contacts[decision.person_id].is_present(held_on):
            yield _build_governance_line(
                key=f"decision:{decision.id}",
                title=collapse_spaces(decision.text[:_MAX_DETAIL_LENGTH]),
                detail=join_details(
                    _("Decision {reference}", reference=decision.reference), decision.responsible, title
                ),
                on=min(held_on, on),
                text=decision.text,
                route=MeetingRoute(decision.meeting_id, MeetingStep.MINUTES),
            )


def _iter_merge_lines(session: Session, party_id: int, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    query = select(PartyMerge, Party.name).join(Party, Party.id == PartyMerge.absorbed_id)
    query = query.where(PartyMerge.kept_id == party_id, PartyMerge.within_id.is_(None))
    for merge, name in session.execute(query).all():
        merged_at = load_insertion_times(session, PartyMerge.__tablename__, [merge.id]).get(merge.id)
        yield MemberTimelineEntry(
            key=f"merge:{merge.id}",
            topic=None,
            icon="link",
            tone="neutral",
            title=_("Merged with “{name}”", name=name),
            detail=_("Separate…"),
            on=merge.merged_on,
            hour=merged_at.astimezone(zone).time() if merged_at else None,
            route=UnmergeRoute(merge.id),
        )


def _iter_action_lines(member: MemberOverview, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    """Yield a line for the record's creation, and for each action other than a merge that changed no field."""
    for entry in member.history:
        if entry.is_creation:
            title = _("Record created")
            origin = entry.label
        elif entry.details or entry.is_merge:
            continue
        else:
            title = entry.label
            origin = ""

        day, hour = _to_local_date_time(entry.at, zone)
        yield _build_change_line(
            key=f"act:{entry.entry_id}",
            title=title,
            detail=join_details(origin, _get_first_name(entry.actor)),
            on=day,
            hour=hour,
            text="\n".join(entry.details or (entry.label,)),
        )


def _iter_change_lines(member: MemberOverview, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    """Yield one line per day of field changes."""
    changed = (entry for entry in member.history if entry.details and not entry.is_creation)
    for day, group in groupby(changed, key=lambda entry: entry.at.astimezone(zone).date()):
        entries = list(group)
        latest = entries[0]
        descriptions = [line for entry in reversed(entries) for line in entry.details]
        authors = ", ".join(dict.fromkeys(_get_first_name(entry.actor) for entry in entries if entry.actor))

        yield _build_change_line(
            key=f"changes:{day}",
            title=latest.label if len(entries) == 1 else _("Record changed"),
            detail=join_details(*descriptions, authors)[:_MAX_DETAIL_LENGTH],
            on=day,
            hour=latest.at.astimezone(zone).time(),
            text="\n".join(descriptions),
        )
