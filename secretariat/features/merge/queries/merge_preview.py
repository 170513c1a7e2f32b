"""Describe the effects of a merge before it is made."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, datetime
from typing import Any

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.db.model_base import Record
from secretariat.features.association.queries import load_enabled_features
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.models import Mandate
from secretariat.features.dues.models import Due, Invoice, Payment
from secretariat.features.dues.queries import load_due_rows, load_invoice_rows
from secretariat.features.dues.queries.balance_sql import LATEST
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.dues.rules import ZERO
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules import EXPECTED, RegistrationState
from secretariat.features.mail.models import Message
from secretariat.features.meetings.models import Attendance, Meeting, Roll, RollLine
from secretariat.features.meetings.proxies.models import Proxy
from secretariat.features.meetings.queries.members_to_convene import load_convened_ids
from secretariat.features.members.models import Contact, Headcount
from secretariat.features.members.rows import ContactRow, MemberDetail
from secretariat.features.members.rules import ContactRoleKind, PartyKind
from secretariat.features.members.rules.field_definitions_and_defaults import (
    CONTACT_DETAIL,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.merge.queries import build_record_card, find_shared_contacts
from secretariat.features.merge.queries.field_comparison import compare_fields
from secretariat.features.merge.queries.fk_policy import get_merge_policies
from secretariat.features.merge.queries.meetings_protected_from_merge import (
    UPCOMING_STATES,
    find_meeting_in_progress,
    is_meeting_final,
)
from secretariat.features.merge.rows import DuplicateDueOption, DuplicateDues, MergeEffect, MergePreview
from secretariat.features.merge.rules import MergeBlockedByMeetingError
from secretariat.features.tasks.models import Note, PartyFile, Task
from secretariat.hookspecs.people import MERGE_COUNTERS, RowCounter

_Shared = Sequence[tuple[ContactRow, ContactRow]]


def build_merge_preview(
    session: Session, kept: MemberDetail, absorbed: MemberDetail, on: date, now: datetime
) -> MergePreview:
    """Compare two records and list the effects of merging them."""
    differing, same = compare_fields(session, kept, absorbed)
    shared, ids = find_shared_contacts(session, kept, absorbed, on), (kept.id, absorbed.id)
    identifying_keys = (*list_fields_tagged(REGISTRY_ID), "born_on")
    conflicts = [
        field.title for field in differing if field.key in identifying_keys and field.kept.text and field.absorbed.text
    ]
    return MergePreview(
        kept=build_record_card(kept),
        absorbed=build_record_card(absorbed),
        is_person=kept.kind is PartyKind.PERSON,
        can_swap=bool(kept.memberships) == bool(absorbed.memberships),
        signs=tuple(
            field.title for field in same if field.key in (*identifying_keys, *list_fields_tagged(CONTACT_DETAIL))
        ),
        doubt=_("They differ by this: {fields}. Are they really one?", fields=format_list(conflicts))
        if conflicts
        else "",
        obstacle=str(
            find_merge_obstacle(session, (*ids, *(contact.person_id for both in shared for contact in both))) or ""
        ),
        differences=differing,
        same=same,
        duplicate_dues=find_duplicate_dues(session, *ids),
        currency=load_currency(session).code,
        effects=(
            *_describe_assemblies(session, ids, on),
            *_describe_contacts(kept, absorbed, shared, on),
            *_describe_dues_and_payments(session, ids),
            *_describe_registrations(session, ids, shared, now),
            *_describe_other_rows(session, absorbed.id),
            *_describe_held_meetings(session, absorbed.id),
            *_describe_former_identifiers(kept, absorbed),
        ),
    )


def find_merge_obstacle(session: Session, party_ids: Sequence[int]) -> MergeBlockedByMeetingError | None:
    """Return the error to raise if a meeting in progress involves one of the parties, else None."""
    if (meeting := find_meeting_in_progress(session, party_ids)) is None:
        return None
    return MergeBlockedByMeetingError(
        N_("“{title}” is under way: wait until its sitting is closed."), title=meeting.title
    )


def find_duplicate_dues(session: Session, kept_id: int, absorbed_id: int) -> tuple[DuplicateDues, ...]:
    """Return the years for which both records have a due, with the due proposed to keep.

    That is the kept record's, unless the amounts are equal and only the other is invoiced, which avoids a credit note.
    """
    dues = load_due_rows(session, LATEST, Due.party_id.in_((kept_id, absorbed_id)), Due.cancelled_on.is_(None))
    invoices = {
        row.due_id: row.number for row in load_invoice_rows(session, due_ids=[due.id for due in dues]) if row.is_active
    }
    kept_dues, absorbed_dues = (
        {due.year: due for due in dues if due.party_id == id_} for id_ in (kept_id, absorbed_id)
    )
    duplicates = []
    for year in sorted(kept_dues.keys() & absorbed_dues.keys(), reverse=True):
        kept_due, absorbed_due = (
            DuplicateDueOption(
                id=due.id, reference=due.reference, amount=due.called, paid=due.paid, invoice=invoices.get(due.id, "")
            )
            for due in (kept_dues[year], absorbed_dues[year])
        )
        staying = (
            absorbed_due
            if absorbed_due.invoice and not kept_due.invoice and absorbed_due.amount == kept_due.amount
            else kept_due
        )
        duplicates.append(DuplicateDues(year=kept_dues[year].label, calls=(kept_due, absorbed_due), staying=staying.id))
    return tuple(duplicates)


_COUNTERS = (
    RowCounter(Contact, "people", lambda count: ngettext("{count} contact", "{count} contacts", count)),
    RowCounter(Headcount, "people", lambda count: ngettext("{count} headcount", "{count} headcounts", count)),
    RowCounter(Due, "euro", lambda count: ngettext("{count} due", "{count} dues", count)),
    RowCounter(Payment, "euro", lambda count: ngettext("{count} payment", "{count} payments", count)),
    RowCounter(Invoice, "euro", lambda count: ngettext("{count} invoice", "{count} invoices", count)),
    RowCounter(
        Registration, "calendar", lambda count: ngettext("{count} registration", "{count} registrations", count)
    ),
    RowCounter(Mandate, "usercheck", lambda count: ngettext("{count} mandate", "{count} mandates", count)),
    RowCounter(Proxy, "vote", lambda count: ngettext("{count} proxy", "{count} proxies", count)),
    RowCounter(Message, "mail", lambda count: ngettext("{count} message", "{count} messages", count)),
    RowCounter(Note, "note", lambda count: ngettext("{count} note", "{count} notes", count)),
    RowCounter(Task, "check", lambda count: ngettext("{count} task", "{count} tasks", count)),
    RowCounter(PartyFile, "file", lambda count: ngettext("{count} file", "{count} files", count)),
)


def load_row_counters(session: Session) -> dict[type[Record], RowCounter]:
    """Load, by model, the counters of the tables that previews announce; none is of a feature that is off."""
    features = load_enabled_features(session)
    counters = (*_COUNTERS, *(build() for build in MERGE_COUNTERS.enabled(features)))
    return {counter.kind: counter for counter in counters if counter.kind is not Invoice or "invoices" in features}


def build_party_filter(kind: type[Record], *party_ids: int) -> Any:
    """Build the SQL condition that a model's row refers to one of these parties in any column."""
    columns = (
        column
        for column in get_merge_policies()
        if column.table is kind.__table__ and not column.name.startswith("membership")
    )
    return or_(*(column.in_(party_ids) for column in columns))


def _format_counts(*counts: tuple[type[Record], int], more: Sequence[RowCounter] = ()) -> str:
    counters = {counter.kind: counter for counter in (*_COUNTERS, *more)}
    return ", ".join(counters[kind].format_count(count) for kind, count in counts if count)


def _describe_assemblies(session: Session, ids: tuple[int, int], on: date) -> Iterator[MergeEffect]:
    coming = select(Meeting).where(
        Meeting.kind.in_(ASSEMBLIES), Meeting.state.in_(UPCOMING_STATES), Meeting.held_on >= on
    )
    for meeting in session.scalars(coming.order_by(Meeting.held_on)):
        if load_convened_ids(session, meeting) >= {*ids}:
            is_frozen = session.scalar(select(Roll.id).where(Roll.meeting_id == meeting.id)) is not None
            yield MergeEffect(
                icon="vote",
                title=_("One convocation and one vote: {title}", title=meeting.title),
                detail=_("instead of two; the electoral roll is corrected") if is_frozen else _("instead of two"),
            )


def _describe_contacts(kept: MemberDetail, absorbed: MemberDetail, shared: _Shared, on: date) -> Iterator[MergeEffect]:
    duplicate_ids = {other.id for _one, other in shared}
    present = [contact for contact in (*kept.contacts, *absorbed.contacts) if contact.is_present(on)]
    if not (people := [contact for contact in present if contact.id not in duplicate_ids]):
        return
    details = []
    if shared:
        shared_names = format_list([one.name for one, _other in shared])
        details.append(
            ngettext("{names} was in both records", "{names} were in both records", len(shared), names=shared_names)
        )
    representatives = [contact for contact in present if ContactRoleKind.REPRESENTATIVE in contact.roles]
    if len(representatives) > 1 and not any(
        {representatives[0].id, representatives[-1].id} == {one.id, other.id} for one, other in shared
    ):
        details.append(
            _(
                "{name} remains representative, {other} becomes alternate",
                name=representatives[0].name,
                other=representatives[-1].name,
            )
        )
    yield MergeEffect(
        icon="people",
        title=_format_counts((Contact, len(people))),
        detail=" · ".join(details),
        rows=tuple(contact.name for contact in people),
    )


def _describe_dues_and_payments(session: Session, ids: tuple[int, int]) -> Iterator[MergeEffect]:
    currency = load_currency(session)
    dues = load_due_rows(session, LATEST, Due.party_id.in_(ids), Due.cancelled_on.is_(None))
    query = select(Payment).where(Payment.party_id.in_(ids), Payment.cancelled_on.is_(None))
    payments = session.scalars(query.order_by(Payment.paid_on, Payment.id)).all()
    if not dues and not payments:
        return
    received = format_money(sum((payment.amount for payment in payments), ZERO), currency)
    yield MergeEffect(
        icon="euro",
        title=_format_counts((Due, len({due.year for due in dues})), (Payment, len(payments))),
        detail=_("{amount} received since {year}", amount=received, year=payments[0].paid_on.year) if payments else "",
        rows=(
            *(f"{due.reference} · {format_money(due.called, currency)}" for due in dues),
            *(
                f"{payment.number} · {format_short_date(payment.paid_on)} · {format_money(payment.amount, currency)}"
                for payment in payments
            ),
        ),
    )


def _describe_registrations(
    session: Session, ids: tuple[int, int], shared: _Shared, now: datetime
) -> Iterator[MergeEffect]:
    query = select(Registration, Event).join(Event, Event.id == Registration.event_id)
    query = query.where(build_party_filter(Registration, *ids), Registration.state != RegistrationState.CANCELLED)
    merged_ids = {other.person_id: one.person_id for one, other in shared} | {ids[1]: ids[0]}
    rows = session.execute(query.order_by(Event.starts_at.desc(), Registration.id)).all()
    unique: dict[tuple[int, object], Any] = {}
    for row in sorted(rows, key=lambda row: row[0].state is not RegistrationState.PRESENT):
        person_id = row[0].person_id
        unique.setdefault((row[1].id, merged_ids.get(person_id or 0, person_id) or row[0].folded_name), row)
    attended = [row for row in unique.values() if row[0].state is RegistrationState.PRESENT]
    coming = [row for row in unique.values() if row[0].state in EXPECTED and row[1].starts_at > now]
    parts = (
        ngettext("{count} attendance", "{count} attendances", len(attended)) if attended else "",
        ngettext("{count} registration to come", "{count} registrations to come", len(coming)) if coming else "",
    )
    if duplicate_count := len(rows) - len(unique):
        detail = ngettext(
            "{count} was there twice: it counts once", "{count} were there twice: they count once", duplicate_count
        )
    else:
        detail = _("none is there twice")
    if attended or coming:
        yield MergeEffect(
            icon="calendar",
            title=", ".join(filter(None, parts)),
            detail=detail,
            rows=tuple(f"{event.title} · {registration.name}" for registration, event in (*coming, *attended)),
        )


def _describe_other_rows(session: Session, absorbed_id: int) -> Iterator[MergeEffect]:
    def count(kind: type[Record], *conditions: Any) -> tuple[type[Record], int]:
        return kind, session.scalar(
            select(func.count(kind.id)).where(build_party_filter(kind, absorbed_id), *conditions)
        ) or 0

    coming = Proxy.meeting_id.in_(select(Meeting.id).where(Meeting.state.in_(UPCOMING_STATES)))
    contributed = [build() for build in MERGE_COUNTERS.enabled(load_enabled_features(session))]
    kinds: tuple[type[Record], ...] = (Note, Task, PartyFile, Message, *(counter.kind for counter in contributed))
    if title := _format_counts(count(Mandate), count(Proxy, coming), *map(count, kinds), more=contributed):
        yield MergeEffect(icon="folder", title=title, detail=_("from the absorbed record"))


def _describe_held_meetings(session: Session, absorbed_id: int) -> Iterator[MergeEffect]:
    rolls = select(Roll.meeting_id).join(RollLine, RollLine.roll_id == Roll.id).where(RollLine.party_id == absorbed_id)
    attended = select(Attendance.meeting_id).where(Attendance.party_id == absorbed_id)
    query = select(Meeting).where(Meeting.id.in_(rolls) | Meeting.id.in_(attended)).order_by(Meeting.held_on.desc())
    if held := [meeting.title for meeting in session.scalars(query) if is_meeting_final(session, meeting)]:
        title = ngettext(
            "{count} meeting that was held stays as it is",
            "{count} meetings that were held stay as they are",
            len(held),
        )
        yield MergeEffect(icon="lock", title=title, detail=_("minutes quote the name of their day"), rows=tuple(held))


def _describe_former_identifiers(kept: MemberDetail, absorbed: MemberDetail) -> Iterator[MergeEffect]:
    number = absorbed.membership.number if absorbed.membership else ""
    if number and name_key(kept.name) != name_key(absorbed.name):
        title, detail = _("The former name and no. {number}", number=number), _("still lead to this record")
    elif number:
        title, detail = _("No. {number}", number=number), _("still leads to this record")
    else:
        return
    yield MergeEffect(icon="search", title=title, detail=detail)
