"""Describe the effects of merging two records beforehand."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from datetime import date, datetime

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list, format_money, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.db.model_base import Record
from secretariat.features.association.queries import load_currency, load_enabled_features
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.models import Mandate
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries import load_due_rows
from secretariat.features.dues.queries.payments import load_payment_rows
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import EXPECTED, RegistrationState
from secretariat.features.ledger.models import Payment, Receivable, Transaction
from secretariat.features.ledger.rules.kinds import LATEST, ZERO
from secretariat.features.mail.models import Message
from secretariat.features.meetings.models.meetings import Attendance, Meeting, Roll, RollLine
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.queries.members_to_convene import load_convened_ids
from secretariat.features.members.models import Contact
from secretariat.features.members.rows import ContactRow, MemberDetail
from secretariat.features.members.rules.field_definitions import (
    CONTACT_FACTS,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import ENDED, ContactRoleKind, PartyKind
from secretariat.features.merge.enrolment_queries import compare_enrolments, describe_kept_activities
from secretariat.features.merge.field_comparison_queries import compare_fields
from secretariat.features.merge.policies import UPCOMING_STATES, is_meeting_final
from secretariat.features.merge.queries import (
    build_party_filter,
    build_record_card,
    find_duplicate_dues,
    find_merge_obstacle,
    find_shared_contacts,
    is_oldest_undated,
)
from secretariat.features.merge.row_counters import format_row_counts
from secretariat.features.merge.rows import FieldComparison, MergeEffect, MergePreview
from secretariat.features.merge.rules import RUNNING_STATES, rank_membership_state
from secretariat.features.tasks.models import Note, PartyFile, Task
from secretariat.hookspecs.people import MERGE_COUNTERS

_SharedContacts = Sequence[tuple[ContactRow, ContactRow]]


def build_merge_preview(
    session: Session, kept: MemberDetail, absorbed: MemberDetail, on: date, now: datetime
) -> MergePreview:
    """Compare two records and list the effects of merging them."""
    differing, same = compare_fields(session, on, kept, absorbed)
    shared = find_shared_contacts(session, kept, absorbed, on)
    ids = (kept.id, absorbed.id)
    identifying_keys = (*list_fields_tagged(REGISTRY_ID), "born_on")
    sign_keys = (*identifying_keys, *CONTACT_FACTS)
    doubt = _format_doubt(differing, identifying_keys)
    shared_person_ids = [contact.person_id for pair in shared for contact in pair]
    obstacle = find_merge_obstacle(session, (*ids, *shared_person_ids))

    return MergePreview(
        kept=build_record_card(kept),
        absorbed=build_record_card(absorbed),
        is_person=kept.kind is PartyKind.PERSON,
        can_swap=bool(kept.memberships) == bool(absorbed.memberships),
        signs=tuple(field.title for field in same if field.key in sign_keys),
        doubt=doubt,
        obstacle=str(obstacle or ""),
        differences=differing,
        same=same,
        enrolments=compare_enrolments(session, *ids),
        duplicate_dues=find_duplicate_dues(session, *ids),
        currency=load_currency(session).code,
        effects=(
            *describe_kept_activities(session, *ids),
            *_describe_assemblies(session, ids, on),
            *_describe_contacts(kept, absorbed, shared, on),
            *_describe_dues_and_payments(session, ids),
            *_describe_registrations(session, ids, shared, now),
            *_describe_lost_membership_facts(kept, absorbed),
            *_describe_other_rows(session, absorbed.id),
            *_describe_held_meetings(session, absorbed.id),
            *_describe_former_identifiers(kept, absorbed),
        ),
    )


def _format_doubt(differing: Sequence[FieldComparison], identifying_keys: Collection[str]) -> str:
    """Return the warning that both records fill an identifying field differently, or an empty text."""
    titles = [
        field.title for field in differing if field.key in identifying_keys and field.kept.text and field.absorbed.text
    ]
    if not titles:
        return ""

    return _("These records differ in: {fields}. Check that they are really duplicates.", fields=format_list(titles))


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


def _describe_contacts(
    kept: MemberDetail, absorbed: MemberDetail, shared: _SharedContacts, on: date
) -> Iterator[MergeEffect]:
    duplicate_ids = {other.id for _one, other in shared}
    present = [contact for contact in (*kept.contacts, *absorbed.contacts) if contact.is_present(on)]
    people = [contact for contact in present if contact.id not in duplicate_ids]
    if not people:
        return

    details = []
    if shared:
        shared_names = format_list([one.name for one, _other in shared])
        details.append(
            ngettext("{names} was in both records", "{names} were in both records", len(shared), names=shared_names)
        )

    representatives = [contact for contact in present if ContactRoleKind.REPRESENTATIVE in contact.roles]
    if len(representatives) > 1:
        first, *_middle, last = representatives
        are_one_person = any({first.id, last.id} == {one.id, other.id} for one, other in shared)
        if not are_one_person:
            details.append(
                _("{name} remains representative, {other} becomes alternate", name=first.name, other=last.name)
            )

    yield MergeEffect(
        icon="people",
        title=format_row_counts((Contact, len(people))),
        detail=" · ".join(details),
        rows=tuple(contact.name for contact in people),
    )


def _describe_dues_and_payments(session: Session, ids: tuple[int, int]) -> Iterator[MergeEffect]:
    currency = load_currency(session)
    dues = load_due_rows(session, LATEST, Due.party_id.in_(ids), Due.cancelled_on.is_(None))
    query = select(Payment.id).where(Payment.party_id.in_(ids), Payment.cancelled_on.is_(None))
    payments = load_payment_rows(session, ids=session.scalars(query).all())[::-1]
    if not dues and not payments:
        return

    rows = [f"{due.reference} · {format_money(due.called, currency)}" for due in dues]
    rows += [
        f"{payment.number} · {format_short_date(payment.paid_on)} · {format_money(payment.amount, currency)}"
        for payment in payments
    ]
    received = format_money(sum((payment.received for payment in payments), ZERO), currency)
    yield MergeEffect(
        icon="euro",
        title=format_row_counts((Due, len({due.year for due in dues})), (Payment, len(payments))),
        detail=_("{amount} received since {year}", amount=received, year=payments[0].paid_on.year) if payments else "",
        rows=tuple(rows),
    )


def _describe_registrations(
    session: Session, ids: tuple[int, int], shared: _SharedContacts, now: datetime
) -> Iterator[MergeEffect]:
    query = select(Registration, Event).join(Event, Event.id == Registration.event_id)
    query = query.where(build_party_filter(Registration, *ids), Registration.state != RegistrationState.CANCELLED)
    rows = session.execute(query.order_by(Event.starts_at.desc(), Registration.id)).all()

    # Keep one registration for each event and merged person, an attended one if there is any.
    kept_id, absorbed_id = ids
    merged_ids = {other.person_id: one.person_id for one, other in shared} | {absorbed_id: kept_id}
    unique: dict[tuple[int, int | str], tuple[Registration, Event]] = {}
    for registration, event in sorted(rows, key=lambda row: row.Registration.state is not RegistrationState.PRESENT):
        person_id = registration.person_id
        if person_id is not None:
            person_id = merged_ids.get(person_id, person_id)
        unique.setdefault((event.id, person_id or registration.folded_name), (registration, event))

    attended = []
    coming = []
    for registration, event in unique.values():
        line = f"{event.title} · {registration.name}"
        if registration.state is RegistrationState.PRESENT:
            attended.append(line)
        if registration.state in EXPECTED and event.starts_at > now:
            coming.append(line)

    if attended or coming:
        yield MergeEffect(
            icon="calendar",
            title=_format_registration_counts(len(attended), len(coming)),
            detail=_format_duplicate_registrations(len(rows) - len(unique)),
            rows=(*coming, *attended),
        )


def _format_registration_counts(attended_count: int, coming_count: int) -> str:
    parts = []
    if attended_count:
        parts.append(ngettext("{count} attendance", "{count} attendances", attended_count))
    if coming_count:
        parts.append(ngettext("{count} registration to come", "{count} registrations to come", coming_count))
    return ", ".join(parts)


def _format_duplicate_registrations(count: int) -> str:
    if not count:
        return _("no duplicate registrations")
    return ngettext(
        "{count} duplicate registration will count once", "{count} duplicate registrations will count once", count
    )


def _describe_other_rows(session: Session, absorbed_id: int) -> Iterator[MergeEffect]:
    def count(kind: type[Record], *conditions: ColumnElement[bool]) -> tuple[type[Record], int]:
        query = select(func.count(kind.id)).where(build_party_filter(kind, absorbed_id), *conditions)
        return kind, session.scalar(query) or 0

    coming = Proxy.meeting_id.in_(select(Meeting.id).where(Meeting.state.in_(UPCOMING_STATES)))
    contributed = [build() for build in MERGE_COUNTERS.enabled(load_enabled_features(session))]
    kinds: tuple[type[Record], ...] = (
        Receivable,
        Transaction,
        Note,
        Task,
        PartyFile,
        Message,
        *(counter.kind for counter in contributed),
    )

    counts = [count(Mandate), count(Proxy, coming), *(count(kind) for kind in kinds)]
    if title := format_row_counts(*counts, more=contributed):
        yield MergeEffect(icon="folder", title=title, detail=_("from the other record"))


def _describe_held_meetings(session: Session, absorbed_id: int) -> Iterator[MergeEffect]:
    rolls = select(Roll.meeting_id).join(RollLine, RollLine.roll_id == Roll.id).where(RollLine.party_id == absorbed_id)
    attended = select(Attendance.meeting_id).where(Attendance.party_id == absorbed_id)
    query = select(Meeting).where(Meeting.id.in_(rolls) | Meeting.id.in_(attended)).order_by(Meeting.held_on.desc())

    titles = [meeting.title for meeting in session.scalars(query) if is_meeting_final(session, meeting)]
    if titles:
        title = ngettext("{count} past meeting is not changed", "{count} past meetings are not changed", len(titles))
        yield MergeEffect(icon="lock", title=title, detail=_("minutes keep the former name"), rows=tuple(titles))


def _describe_lost_membership_facts(kept: MemberDetail, absorbed: MemberDetail) -> Iterator[MergeEffect]:
    """Yield the joining date that stays if there are two, and the state or departure that the merge drops."""
    if kept.membership is None or absorbed.membership is None:
        return

    both = (kept.membership, absorbed.membership)
    staying, dropped = sorted(both, key=lambda membership: -rank_membership_state(membership.state))

    both_run = {staying.state, dropped.state} <= RUNNING_STATES
    counted = both if both_run else (staying,)
    days = [membership.joined_on for membership in counted if membership.joined_on]
    if days and staying.joined_on != dropped.joined_on and not is_oldest_undated(counted):
        is_earliest = all(membership.joined_on and membership.joined_on >= min(days) for membership in both)
        yield MergeEffect(
            icon="calendar",
            title=_("Member since {date}", date=format_short_date(min(days))),
            detail=_("the earlier of the two dates") if is_earliest else _("check this date after the merge"),
        )

    if staying.state is not dropped.state:
        yield MergeEffect(
            icon="alert",
            title=_("The status will be “{state}”", state=_(staying.state.label)),
            detail=_("“{state}” (no. {number}) is not kept", state=_(dropped.state.label), number=dropped.number),
        )

    is_carried_over = staying.state is dropped.state and staying.left_on is None
    if dropped.left_on and dropped.left_on != staying.left_on and dropped.state not in ENDED and not is_carried_over:
        title = _("The departure planned on {date} is not kept", date=format_short_date(dropped.left_on))
        yield MergeEffect(icon="alert", title=title)


def _describe_former_identifiers(kept: MemberDetail, absorbed: MemberDetail) -> Iterator[MergeEffect]:
    number = absorbed.membership.number if absorbed.membership else ""
    if number and name_key(kept.name) != name_key(absorbed.name):
        title = _("The former name and no. {number}", number=number)
        detail = _("still find this record")
    elif number:
        title = _("No. {number}", number=number)
        detail = _("still finds this record")
    else:
        return
    yield MergeEffect(icon="search", title=title, detail=detail)
