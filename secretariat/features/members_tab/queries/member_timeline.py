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
)
from secretariat.core.routes import CommitteeRoute, CommitteesRoute, EventRoute
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.change_journal import load_insertion_times
from secretariat.features.association.queries import load_enabled_features
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.rules import JOINABLE_KINDS, format_mandate_title
from secretariat.features.dues.queries.debts_by_member import load_member_payments
from secretariat.features.dues.routes import MemberDuesRoute, PaymentRoute
from secretariat.features.dues.text.dues_phrases import describe_payment_cancellation, format_means
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import ReceivableKind, TransactionKind
from secretariat.features.mail.rules.message_states import NEEDS_REVIEW_STATES
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.routes import DecisionsRoute, MeetingRoute, MeetingStep
from secretariat.features.members.models import Party, PartyMerge
from secretariat.features.members_tab.hookspecs import TIMELINE_ENTRIES
from secretariat.features.members_tab.routes import UnmergeRoute
from secretariat.features.members_tab.rows import (
    RECORD_NOTES_KEY,
    GatheringKind,
    MemberOverview,
    MemberTimelineEntry,
    MemberTimelineTopic,
)
from secretariat.features.tasks import queries as notes
from secretariat.features.tasks.rows import PartyFileRow, PartyNoteRow
from secretariat.features.tasks.rules.tasks import NOTE_KIND_STYLES, NoteKind, TaskState

_MAX_DETAIL_LENGTH = 240  # characters; more than a line can show


def load_member_journal(
    session: Session, member: MemberOverview, on: date, zone: ZoneInfo, currency: str
) -> tuple[MemberTimelineEntry, ...]:
    """Load a member's activity up to a date, newest first and undated lines last."""
    party_id = member.detail.id
    loaders = TIMELINE_ENTRIES.enabled(load_enabled_features(session))
    lines = (
        *_iter_note_lines(notes.load_party_notes(session, party_id), notes.load_party_files(session, party_id), zone),
        *_iter_done_task_lines(session, party_id, zone),
        *_iter_message_lines(member, zone),
        *_iter_payment_lines(session, party_id, currency),
        *(entry for load in loaders for entry in load(session, party_id, currency)),
        *_iter_due_lines(member, currency),
        *_iter_other_money_lines(session, party_id, currency),
        *_iter_attendance_lines(member, on, zone),
        *_iter_mandate_lines(session, party_id),
        *_iter_decision_lines(session, member, on),
        *_iter_merge_lines(session, party_id, zone),
        *_iter_change_lines(member, zone),
    )
    past = (line for line in lines if line.on is None or line.on <= on)
    return tuple(sorted(past, key=lambda line: (line.on or date.min, line.hour or time.min), reverse=True))


def _join_parts(*parts: object) -> str:
    return " · ".join(str(part) for part in parts if part)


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
        promise = note.promised_on and _("Promised for {day}", day=format_short_date(note.promised_on))
        yield MemberTimelineEntry(
            f"note:{note.id}",
            MemberTimelineTopic.EXCHANGES,
            icon,
            tone,
            title,
            _join_parts(summary, promise, _get_first_name(note.author)),
            *_to_local_date_time(note.at, zone),
            text=note.text,
            note=note,
            files=tuple(note_files),
        )
        yield from (
            _build_file_line(file, note.at, _("Attached to “{subject}”", subject=title), zone)
            for file in note_files[1:]
        )
    for file in (row for remaining in files_by_note.values() for row in remaining[::-1]):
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
            return note.subject or _(note.kind.label), _join_parts(name and _("E-mail from {name}", name=name), summary)
    first, _end, rest = note.text[:_MAX_DETAIL_LENGTH].partition("\n")
    return first.strip(), _join_parts(collapse_spaces(rest) or _(note.kind.label), name)


def _build_file_line(file: PartyFileRow, at: datetime, origin: str, zone: ZoneInfo) -> MemberTimelineEntry:
    detail = _join_parts(format_file_size(file.size), origin)
    return MemberTimelineEntry(
        f"file:{file.id}",
        MemberTimelineTopic.FILES,
        "file",
        "neutral",
        file.name,
        detail,
        *_to_local_date_time(at, zone),
        files=(file,),
    )


def _iter_done_task_lines(session: Session, party_id: int, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    for task in notes.load_tasks(session, party_id, done=True):
        assert task.done_at is not None
        yield MemberTimelineEntry(
            f"task:{task.id}",
            None,
            "check",
            "ok",
            task.text,
            _join_parts(
                _("Dropped") if task.state is TaskState.DROPPED else _("Task done"), _get_first_name(task.assignee)
            ),
            *_to_local_date_time(task.done_at, zone),
            task=task,
        )


def _iter_message_lines(member: MemberOverview, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    """Yield the record's own (imported) notes, then the messages sent to the member."""
    if text := member.detail.notes.strip():
        yield MemberTimelineEntry(
            RECORD_NOTES_KEY,
            MemberTimelineTopic.EXCHANGES,
            "note",
            "neutral",
            _("Notes of the record"),
            collapse_spaces(text[:_MAX_DETAIL_LENGTH]),
            text=text,
        )
    for message in member.messages:
        day, hour = _to_local_date_time(message.state_at, zone)
        when = (day, hour) if message.sent_on in (None, day) else (message.sent_on, None)
        yield MemberTimelineEntry(
            f"message:{message.id}",
            MemberTimelineTopic.EXCHANGES,
            "mail",
            "bad" if message.state in NEEDS_REVIEW_STATES else "accent",
            message.title,
            "",
            *when,
            text=message.subject,
            message=message,
        )


def _iter_payment_lines(session: Session, party_id: int, currency: str) -> Iterator[MemberTimelineEntry]:
    for payment in load_member_payments(session, party_id):
        amount = format_money(payment.amount, currency)
        route = PaymentRoute(payment.id)
        title = _("Cheque of {amount} held") if payment.kept_until else _("Payment of {amount} received")
        payer_name = payment.payer_name if payment.party_id == party_id else payment.paid_by
        payer = payer_name and _("paid by {name}", name=payer_name)
        cancellation = describe_payment_cancellation(payment)
        for rank, refund in enumerate(payment.refunds):
            refund_title = _("{amount} refunded", amount=format_money(refund.amount, currency))
            yield MemberTimelineEntry(
                f"refund:{payment.id}:{rank}",
                MemberTimelineTopic.MONEY,
                "euro",
                "ok",
                refund_title,
                payment.number,
                refund.refunded_on,
                route=route,
            )
        yield MemberTimelineEntry(
            f"payment:{payment.id}",
            MemberTimelineTopic.MONEY,
            "euro",
            "bad" if cancellation else "ok",
            title.format(amount=amount),
            _join_parts(
                cancellation,
                format_means(payment.method, payment.means_name),
                payer,
                payment.allocated_to,
                payment.number,
            ),
            payment.paid_on,
            text=_join_parts(payment.cheque_number, payment.reference, payment.note),
            route=route,
        )


def _iter_due_lines(member: MemberOverview, currency: str) -> Iterator[MemberTimelineEntry]:
    for due in member.dues:
        balance_text = due.unpaid > 0 and _("{amount} left", amount=format_money(due.unpaid, currency))
        changes = (_join_parts(format_money(line.amount, currency), line.reason) for line in due.lines)
        state = _join_parts(_("cancelled"), due.reason) if due.is_cancelled else balance_text
        yield MemberTimelineEntry(
            f"due:{due.id}",
            MemberTimelineTopic.MONEY,
            "euro",
            "ok",
            pgettext("column", "Dues {year}", year=due.label),
            _join_parts(format_money(due.called, currency), state, due.reference, *changes),
            due.called_on,
            route=MemberDuesRoute(due.party_id),
        )


def _iter_other_money_lines(session: Session, party_id: int, currency: str) -> Iterator[MemberTimelineEntry]:
    """Yield the sales, bills and claims, and the transactions that are not numbered payments."""
    build_line = partial(MemberTimelineEntry, topic=MemberTimelineTopic.MONEY, icon="euro", tone="ok")
    chosen = ReceivableFilter(party_id=party_id, kinds=(ReceivableKind.OTHER,), is_open=False)
    for owed in load_receivable_rows(session, chosen):
        left = _("{amount} left") if owed.amount > 0 else _("{amount} to be paid by the association")
        state = owed.balance and left.format(amount=format_money(abs(owed.balance), currency))
        yield build_line(
            key=f"receivable:{owed.id}",
            title=owed.description,
            detail=_join_parts(
                format_money(abs(owed.amount), currency), _("cancelled") if owed.is_cancelled else state, owed.reference
            ),
            on=owed.called_on,
        )
    has_list = "accounts_tab" in load_enabled_features(session)
    for row in load_transaction_rows(session, TransactionFilter(party_id=party_id)):
        if row.kind is TransactionKind.OTHER:
            title = _("Payment of {amount} received") if row.amount > 0 else _("{amount} paid by the association")
            yield build_line(
                key=f"transaction:{row.id}",
                title=title.format(amount=format_money(abs(row.amount), currency)),
                detail=_join_parts(row.destinations, row.description != row.name and row.description),
                on=row.booked_on,
                text=row.note,
                route=TransactionsRoute(TransactionFilter(ids=(row.id,)), row.description) if has_list else None,
            )


def _iter_attendance_lines(member: MemberOverview, on: date, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    """Yield the lines of meetings and events. A future event is placed at its registration date."""
    for attendance in member.attended:
        person = attendance.person != member.detail.name and attendance.person
        key = f"{attendance.occasion}:{attendance.id}:{attendance.person}"
        if attendance.occasion is GatheringKind.MEETING:
            route = MeetingRoute(attendance.id, MeetingStep.MINUTES if attendance.has_minutes else MeetingStep.PREPARE)
            yield MemberTimelineEntry(
                key,
                MemberTimelineTopic.GATHERINGS,
                "meeting",
                "plum",
                attendance.title,
                _join_parts(person, attendance.presence),
                attendance.held_on,
                route=route,
            )
            continue
        arrived = _to_local_date_time(attendance.arrived_at, zone)[1] if attendance.arrived_at else None
        when = (attendance.held_on, arrived)
        remark = arrived and _("checked in at {time}", time=format_time(arrived))
        if attendance.held_on > on and attendance.registered_at is not None:
            when = _to_local_date_time(attendance.registered_at, zone)
            remark = _("for {day}", day=format_day_month(attendance.held_on))
        yield MemberTimelineEntry(
            key,
            MemberTimelineTopic.GATHERINGS,
            "calendar",
            "info",
            attendance.title,
            _join_parts(person, attendance.presence, remark),
            *when,
            route=EventRoute(attendance.id),
        )


def _iter_mandate_lines(session: Session, party_id: int) -> Iterator[MemberTimelineEntry]:
    query = select(Mandate, Committee, Party.name, Party.civility).join(Committee, Committee.id == Mandate.body_id)
    query = query.join(Party, Party.id == Mandate.person_id).order_by(Mandate.id.desc())
    condition = (Mandate.organisation_id == party_id) | (Mandate.person_id == party_id)
    if "volunteering" not in load_enabled_features(session):
        query = query.where(Committee.kind.not_in(JOINABLE_KINDS))
    for mandate, committee, name, civility in session.execute(query.where(condition)):
        route = CommitteeRoute(committee.id) if committee.kind in JOINABLE_KINDS else CommitteesRoute()
        detail = _join_parts(
            committee.name, format_mandate_title(mandate.function, mandate.title, civility, committee.kind)
        )
        if mandate.starts_on != SINCE_ALWAYS:
            yield MemberTimelineEntry(
                f"mandate:{mandate.id}",
                MemberTimelineTopic.GATHERINGS,
                "meeting",
                "plum",
                _("Mandate of {name} begins", name=name),
                detail,
                mandate.starts_on,
                route=route,
            )
        if mandate.ended_on is not None:
            yield MemberTimelineEntry(
                f"ended:{mandate.id}",
                MemberTimelineTopic.GATHERINGS,
                "meeting",
                "plum",
                _("Mandate of {name} ends", name=name),
                _join_parts(detail, mandate.end_reason),
                mandate.ended_on,
                route=route,
            )


def _iter_decision_lines(session: Session, member: MemberOverview, on: date) -> Iterator[MemberTimelineEntry]:
    """Yield the decisions assigned to the member, or to a person who was its contact at the time."""
    people = {contact.person_id: contact for contact in member.detail.contacts}
    query = select(MeetingDecision, Meeting.title, Meeting.held_on).join(
        Meeting, Meeting.id == MeetingDecision.meeting_id
    )
    for decision, title, held_on in session.execute(
        query.where(MeetingDecision.person_id.in_([member.detail.id, *people]))
    ):
        if decision.person_id not in people or people[decision.person_id].is_present(held_on):
            yield MemberTimelineEntry(
                f"decision:{decision.id}",
                MemberTimelineTopic.GATHERINGS,
                "meeting",
                "plum",
                collapse_spaces(decision.text[:_MAX_DETAIL_LENGTH]),
                _join_parts(_("Decision {reference}", reference=decision.reference), decision.responsible, title),
                min(held_on, on),
                text=decision.text,
                route=DecisionsRoute(decision.id),
            )


def _iter_merge_lines(session: Session, party_id: int, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    query = select(PartyMerge, Party.name).join(Party, Party.id == PartyMerge.absorbed_id)
    query = query.where(PartyMerge.kept_id == party_id, PartyMerge.within_id.is_(None))
    for merge, name in session.execute(query).all():
        at = load_insertion_times(session, PartyMerge.__tablename__, [merge.id]).get(merge.id)
        yield MemberTimelineEntry(
            f"merge:{merge.id}",
            None,
            "link",
            "neutral",
            _("Merged with “{name}”", name=name),
            _("Separate…"),
            merge.merged_on,
            _to_local_date_time(at, zone)[1] if at else None,
            route=UnmergeRoute(merge.id),
        )


def _iter_change_lines(member: MemberOverview, zone: ZoneInfo) -> Iterator[MemberTimelineEntry]:
    """Yield one line per day of field changes, and separate lines for the creation and other actions."""
    for entry in member.history:
        if entry.is_creation or not (entry.details or entry.is_merge):
            title, origin = (_("Record created"), entry.label) if entry.is_creation else (entry.label, "")
            yield MemberTimelineEntry(
                f"act:{entry.entry_id}",
                None,
                "edit",
                "neutral",
                title,
                _join_parts(origin, _get_first_name(entry.actor)),
                *_to_local_date_time(entry.at, zone),
                text="\n".join(entry.details or (entry.label,)),
            )
    changed = (entry for entry in member.history if entry.details and not entry.is_creation)
    for day, group in groupby(changed, key=lambda entry: _to_local_date_time(entry.at, zone)[0]):
        entries = list(group)
        descriptions = [line for entry in entries[::-1] for line in entry.details]
        authors = ", ".join(dict.fromkeys(_get_first_name(entry.actor) for entry in entries if entry.actor))
        yield MemberTimelineEntry(
            f"changes:{day}",
            None,
            "edit",
            "neutral",
            entries[0].label if len(entries) == 1 else _("Record changed"),
            _join_parts(*descriptions, authors)[:_MAX_DETAIL_LENGTH],
            *_to_local_date_time(entries[0].at, zone),
            text="\n".join(descriptions),
        )
