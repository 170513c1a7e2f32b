"""Compare two records, list past merges, and describe the effects of merging or unmerging beforehand."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import ColumnElement, exists, func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_list, format_money, format_number, format_short_date
from secretariat.core.text_normalization import name_key
from secretariat.db.change_journal import RowChange, journal_change, load_journal_history, load_row_changes
from secretariat.db.model_base import Base, Record
from secretariat.db.partial_revert import find_inserting_entry, get_model_class, get_row_values, is_change_current
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import (
    has_automatic_dues,
    load_currency,
    load_enabled_features,
    load_first_unlocked_date,
)
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.models import Mandate
from secretariat.features.dues.models import Due, EnrolmentActivity, StoredShare
from secretariat.features.dues.queries import load_due_rows, load_invoice_rows
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import EXPECTED, RegistrationState
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    Payment,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.allocations import original_payment_id
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, ReceivableKind, TransactionKind
from secretariat.features.mail.models import Message
from secretariat.features.meetings.models.meetings import Attendance, Meeting, Roll, RollLine
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.queries.members_to_convene import load_convened_ids
from secretariat.features.members.fields.existing_member_values import format_field_value
from secretariat.features.members.fields.importable_fields import BILLING, BY_KEY, POSTAL
from secretariat.features.members.models import (
    Category,
    College,
    Contact,
    Erasure,
    Headcount,
    Membership,
    Party,
    PartyMerge,
)
from secretariat.features.members.queries.custom_fields import load_extra_fields
from secretariat.features.members.queries.members import (
    find_party_by_number,
    load_member_detail,
    resolve_merged_party_id,
)
from secretariat.features.members.rows import ContactRow, MemberDetail, MembershipRow
from secretariat.features.members.rules.extra_fields import format_extra_value, get_extra_title
from secretariat.features.members.rules.field_definitions import (
    ADDRESS_FACTS,
    CONTACT_DETAIL,
    PARTY_FACTS,
    REGISTRY_ID,
    PartyFacts,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import (
    ENDED,
    AddressKind,
    ContactRoleKind,
    PartyKind,
    State,
    was_member_before,
)
from secretariat.features.members.rules.required_papers import rank_paper
from secretariat.features.merge.enrolment_queries import (
    compare_enrolments,
    compute_added_amount,
    describe_kept_activities,
)
from secretariat.features.merge.policies import (
    SEALED_TABLES,
    UPCOMING_STATES,
    belongs_to_final_meeting,
    find_meeting_in_progress,
    get_merge_policies,
    is_meeting_final,
)
from secretariat.features.merge.rows import (
    DuplicateDueOption,
    DuplicateDues,
    FieldComparison,
    MergeEffect,
    MergePreview,
    MergeRow,
    RecordCard,
    UnmergePreview,
)
from secretariat.features.merge.rules import (
    CannotMergeError,
    CannotUnmergeError,
    ComparedValue,
    MergeBlockedByMeetingError,
    PartyKindMismatchError,
    is_preferred_value,
    is_same_person,
    rank_membership_state,
)
from secretariat.features.tasks.models import Note, PartyFile, Task
from secretariat.hookspecs.people import MERGE_COUNTERS, RowCounter


def load_mergeable_pair(session: Session, one_id: int, other_id: int, on: date) -> tuple[MemberDetail, MemberDetail]:
    """Load two records, in the given order, and check that they can be merged.

    Raises ``CannotMergeError``, ``PartyKindMismatchError`` or ``NotFoundError``.
    """
    first = load_member_detail(session, one_id, on)
    second = load_member_detail(session, other_id, on)
    if first.id == second.id:
        raise CannotMergeError(N_("You chose the same record twice. Choose another one."))
    for record in (first, second):
        if (kept_id := resolve_merged_party_id(session, record.id)) != record.id:
            kept = session.scalar(select(Party.name).where(Party.id == kept_id))
            raise CannotMergeError(N_("“{name}” was merged with “{kept}” already."), name=record.name, kept=kept)
    if first.kind is not second.kind:
        raise PartyKindMismatchError(N_("A person and an organisation cannot be merged."))
    if name := find_anonymised_name(session, (one_id, other_id)):
        raise CannotMergeError(N_("“{name}” is anonymised and cannot be merged."), name=name)
    return first, second


def find_anonymised_name(session: Session, party_ids: Collection[int]) -> str | None:
    """Return the name of one of these records that was anonymised, or None."""
    erased = select(Erasure.party_id).where(Erasure.party_id.in_(party_ids))
    return session.scalar(select(Party.name).where(Party.id.in_(erased)).limit(1))


def seniority_sort_key(detail: MemberDetail) -> tuple[bool, date, int]:
    """Return a sort key that puts the record to keep first: member, earliest joined, earliest created."""
    since = _find_first_joining_date(detail)
    membership = detail.membership
    if since is None and membership is not None and membership.state in (State.ACTIVE, State.SUSPENDED):
        # Someone imported without a joining date was a member by the day of the import.
        since = membership.state_since
    return not detail.memberships, since or date.max, detail.id


def _find_first_joining_date(detail: MemberDetail) -> date | None:
    return min((membership.joined_on for membership in detail.memberships if membership.joined_on), default=None)


def build_record_card(detail: MemberDetail) -> RecordCard:
    """Build the summary that distinguishes a record from a namesake: number and membership status."""
    membership = detail.membership
    if membership is None:
        return copy_fields(RecordCard, detail, number="", detail=_("Contact"))
    since = _find_first_joining_date(detail)
    if since is None or membership.state in (*ENDED, State.PROSPECT, State.CANDIDATE):
        status_text = _(membership.state.label).lower()
    else:
        status_text = _("member since {year}", year=since.year)
    number = _("No. {number}", number=membership.number)
    return copy_fields(RecordCard, detail, number=membership.number, detail=f"{number} · {status_text}")


def find_shared_contacts(
    session: Session, kept: MemberDetail, absorbed: MemberDetail, on: date
) -> list[tuple[ContactRow, ContactRow]]:
    """Pair the current contacts of two organisations who are the same person, the one to keep first.

    Two people who are both members are never paired: they must be compared and merged explicitly.
    """
    persons = [contact.person_id for contact in (*kept.contacts, *absorbed.contacts)]
    member_ids = set(session.scalars(select(Membership.party_id).where(Membership.party_id.in_(persons))))
    kept_contacts = [contact for contact in kept.contacts if contact.is_present(on)]
    pairs = []
    absorbed_contacts = [contact for contact in absorbed.contacts if contact.is_present(on)]
    common_ids = {contact.person_id for contact in kept_contacts} & {contact.person_id for contact in absorbed_contacts}
    paired_ids: set[int] = set()
    for other in absorbed_contacts:
        for candidate in kept_contacts:
            ids = {candidate.person_id, other.person_id}
            is_duplicate = not ids & common_ids and not ids <= member_ids and is_same_person(candidate, other)
            if not ids & paired_ids and (len(ids) == 1 or is_duplicate):
                pairs.append((other, candidate) if other.person_id in member_ids else (candidate, other))
                paired_ids |= ids
    return pairs


def load_merges(session: Session, party_id: int | None = None) -> tuple[MergeRow, ...]:
    """Load the merges in effect, or those into ``party_id``, latest first.

    Merges of contacts made as part of another merge are not listed.
    """
    number = select(Membership.number).where(Membership.party_id == Party.id).order_by(Membership.id.desc()).limit(1)
    kept = alias(Party, "kept")
    query = (
        select(PartyMerge, Party.name, number.scalar_subquery(), kept.name)
        .join(Party, Party.id == PartyMerge.absorbed_id)
        .join(kept, kept.id == PartyMerge.kept_id)
        .where(PartyMerge.within_id.is_(None), *([] if party_id is None else [PartyMerge.kept_id == party_id]))
        .order_by(PartyMerge.id.desc())
    )
    return tuple(
        copy_fields(MergeRow, merge, name=name, number=number or "", kept=holder)
        for merge, name, number, holder in session.execute(query)
    )


def find_id_by_member_number(session: Session, number: str) -> int:
    """Return the id of the record that has a member number. Raises ``NotFoundError``."""
    if (party_id := find_party_by_number(session, number.strip())) is None:
        raise NotFoundError(N_("No member has the number “{number}”: look for the name."), number=number)
    return party_id


def load_merge(session: Session, merge_id: int) -> MergeRow:
    """Load one merge. Raises ``NotFoundError`` if the records are already separated."""
    merge = next((row for row in load_merges(session) if row.id == merge_id), None)
    if merge is None:
        raise NotFoundError(N_("These two records are separated already."))
    return merge


NAME = Party.name.key
ADDRESS = "address"
EXTRA = "extra."
HEADCOUNT, CATEGORY, COLLEGE = (kind.__tablename__ for kind in (Headcount, Category, College))

_COLUMN_GROUPS = {
    NAME: tuple(column.key for column in (Party.name, Party.first_name, Party.last_name)),
    ADDRESS: (
        *(fact for fact in ADDRESS_FACTS if fact in PARTY_FACTS and fact != NAME),
        *(column.key for column in (Party.departement, Party.is_departement_manual)),
    ),
    Party.ape.key: (Party.ape.key, Party.ape_version.key),
}
_HANDLED_SEPARATELY = {column for names in _COLUMN_GROUPS.values() for column in names} | {
    Party.notes.key,
    Party.extra.key,
}
COLUMNS_BY_FIELD = _COLUMN_GROUPS | {name: (name,) for name in PARTY_FACTS if name not in _HANDLED_SEPARATELY}
"""The party columns of each compared field. Notes are not compared: both are kept."""

_TITLES = {ADDRESS: N_("Address"), AddressKind.POSTAL: POSTAL, AddressKind.BILLING: BILLING}
_HISTORY_LIMIT = 500
_FORMER_ALLOCATIONS_TABLE = "allocation"  # named by the merges made before migration 0033


def compare_fields(
    session: Session, today: date, kept: MemberDetail, absorbed: MemberDetail
) -> tuple[tuple[FieldComparison, ...], tuple[FieldComparison, ...]]:
    """Compare two records and return (differing fields, identical fields).

    Differing fields that are filled in both records come first.
    """
    kept_values, absorbed_values = (
        dict(_iter_field_values(session, today, *both)) for both in ((kept, absorbed), (absorbed, kept))
    )
    differing = []
    same = []
    for key in kept_values | absorbed_values:
        kept_value, absorbed_value = (
            values.get(key, ComparedValue(text="")) for values in (kept_values, absorbed_values)
        )
        source = absorbed if is_preferred_value(absorbed_value, kept_value) else kept
        if key == CATEGORY and _keeps_absorbed_due(session, kept.id, absorbed.id):
            source = absorbed
        comparison = FieldComparison(
            key=key, title=_get_field_title(key, kept.kind), kept=kept_value, absorbed=absorbed_value, source=source.id
        )
        if _get_comparison_key(key, kept_value) != _get_comparison_key(key, absorbed_value):
            differing.append(comparison)
        elif kept_value.text:
            same.append(comparison)
    return tuple(sorted(differing, key=lambda field: not (field.kept.text and field.absorbed.text))), tuple(same)


def _keeps_absorbed_due(session: Session, kept_id: int, absorbed_id: int) -> bool:
    """Return whether a club is proposed the absorbed record's due, and so its rate, for the last shared season."""
    duplicates = find_duplicate_dues(session, kept_id, absorbed_id) if has_automatic_dues(session) else ()
    return bool(duplicates) and duplicates[0].staying == duplicates[0].calls[1].id


def _get_comparison_key(key: str, value: ComparedValue) -> str:
    """Return the text to compare, ignoring an address's punctuation and a headcount's date."""
    return name_key(value.text + value.note) if key in _TITLES else value.text


def _get_field_title(key: str, kind: PartyKind) -> str:
    if key == NAME:
        return _("Name") if kind is PartyKind.PERSON else _("Legal name")
    if key.startswith(EXTRA):
        return get_extra_title(key.removeprefix(EXTRA))
    return _(_TITLES[key]) if key in _TITLES else BY_KEY[key.removesuffix("_id")].label


def _iter_field_values(
    session: Session, today: date, detail: MemberDetail, duplicate: MemberDetail
) -> Iterator[tuple[str, ComparedValue]]:
    entries = [
        entry
        for entry in load_journal_history(session, table=Party.__tablename__, row_id=detail.id, limit=_HISTORY_LIMIT)
        if entry.kind == "do" and not entry.is_undone
    ]

    def find_last_entry_id(*columns: str) -> int:
        """Return the id of the last journal entry that wrote one of the columns, else of the oldest."""
        return next(
            (entry.id for entry in entries if entry.changed.keys() & {*columns}), entries[-1].id if entries else 0
        )

    for key, columns in COLUMNS_BY_FIELD.items():
        yield key, replace(_build_field_value(key, detail, duplicate), recency=find_last_entry_id(*columns))
        if key == NAME:
            yield HEADCOUNT, _build_headcount_value(detail)
    for address in detail.addresses:
        yield (
            address.kind.value,
            replace(_build_address_value(address, address.name, address.attention), recency=find_last_entry_id()),
        )
    if (membership := detail.membership) is not None:  # no recency, so that the kept record's values win
        yield CATEGORY, ComparedValue(text=membership.category)
        yield COLLEGE, ComparedValue(text=membership.college)

    paper_names = {field.name for field in load_extra_fields(session) if field.validity is not None}
    for name, value in detail.extra.items():
        if value is not None and value != "":
            recency = rank_paper(value, today) if name in paper_names else find_last_entry_id(Party.extra.key)
            yield f"{EXTRA}{name}", ComparedValue(text=format_extra_value(value), recency=recency)


def _build_field_value(key: str, detail: MemberDetail, duplicate: MemberDetail) -> ComparedValue:
    if key == ADDRESS:
        return _build_address_value(detail)
    value = getattr(detail, key)
    if key == Party.parent_id.key:
        return ComparedValue(text="" if value == duplicate.id else detail.parent)
    text = detail.name if key == NAME else format_field_value(key, value)
    if text and value == getattr(PartyFacts(), key):
        return ComparedValue(text=text, note=_("default value"), is_weak=True)
    if not text or key not in list_fields_tagged(CONTACT_DETAIL):
        return ComparedValue(text=text)
    for contact in (*detail.contacts, *duplicate.contacts):
        if value.lower() in (getattr(contact, attribute).lower() for attribute in list_fields_tagged(CONTACT_DETAIL)):
            return ComparedValue(text=text, note=_("belongs to {name}", name=contact.name), is_weak=True)
    return ComparedValue(text=text)


def _build_headcount_value(detail: MemberDetail) -> ComparedValue:
    if not detail.headcounts:
        return ComparedValue(text="")
    latest = detail.headcounts[0]
    note = _("counted on {date}", date=format_date(latest.counted_on))
    text = ngettext("{count} employee", "{count} employees", latest.count, shown=format_number(latest.count))
    return ComparedValue(text=text, note=note, recency=latest.counted_on.toordinal())


def _build_address_value(address: Any, *prefixes: str) -> ComparedValue:
    """Build an address value; an incomplete one is weak and loses to a complete one."""
    street = ", ".join(filter(None, (*prefixes, address.building, address.street, address.locality)))
    town = " ".join(filter(None, (address.postcode, address.city, "" if address.country == "FR" else address.country)))
    return ComparedValue(text=street or town, note=town if street else "", is_weak=not (street and town))


_Shared = Sequence[tuple[ContactRow, ContactRow]]


def build_merge_preview(
    session: Session, kept: MemberDetail, absorbed: MemberDetail, on: date, now: datetime
) -> MergePreview:
    """Compare two records and list the effects of merging them."""
    differing, same = compare_fields(session, on, kept, absorbed)
    shared = find_shared_contacts(session, kept, absorbed, on)
    ids = (kept.id, absorbed.id)
    identifying_keys = (*list_fields_tagged(REGISTRY_ID), "born_on")
    conflicts = [
        field.title for field in differing if field.key in identifying_keys and field.kept.text and field.absorbed.text
    ]
    doubt = ""
    if conflicts:
        doubt = _(
            "These records differ in: {fields}. Check that they are really duplicates.", fields=format_list(conflicts)
        )
        if kept.kind is PartyKind.ORGANISATION:
            doubt += " " + _("If one took over the other, do not merge them: search the help for “absorption”.")
    return MergePreview(
        kept=build_record_card(kept),
        absorbed=build_record_card(absorbed),
        is_person=kept.kind is PartyKind.PERSON,
        can_swap=bool(kept.memberships) == bool(absorbed.memberships),
        signs=tuple(
            field.title for field in same if field.key in (*identifying_keys, *list_fields_tagged(CONTACT_DETAIL))
        ),
        doubt=doubt,
        obstacle=str(
            find_merge_obstacle(session, (*ids, *(contact.person_id for both in shared for contact in both))) or ""
        ),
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


def find_merge_obstacle(session: Session, party_ids: Sequence[int]) -> MergeBlockedByMeetingError | None:
    """Return the error to raise if a meeting in progress involves one of the parties, else None."""
    if (meeting := find_meeting_in_progress(session, party_ids)) is None:
        return None
    return MergeBlockedByMeetingError(
        N_("“{title}” is in progress. Wait until the meeting is closed."), title=meeting.title
    )


def find_duplicate_dues(session: Session, kept_id: int, absorbed_id: int) -> tuple[DuplicateDues, ...]:
    """Return the years for which both records have a due, with the due proposed to keep.

    That is the kept record's, unless the amounts are equal and only the other is invoiced, which avoids a credit note.
    In a club, a due that a household shares comes first, then one that is paid in full.
    """
    dues = load_due_rows(session, LATEST, Due.party_id.in_((kept_id, absorbed_id)), Due.cancelled_on.is_(None))
    invoices = {
        due_id: row.number
        for row in load_invoice_rows(session, receivable_ids=[due.id for due in dues])
        if row.is_active
        for due_id in row.receivable_ids
    }
    kept_dues, absorbed_dues = (
        {due.year: due for due in dues if due.party_id == id_} for id_ in (kept_id, absorbed_id)
    )
    duplicates = []
    for year in sorted(kept_dues.keys() & absorbed_dues.keys(), reverse=True):
        kept_due, absorbed_due = (
            DuplicateDueOption(
                id=due.id,
                reference=due.reference,
                amount=due.called,
                paid=due.paid,
                invoice=invoices.get(due.id, ""),
                added=compute_added_amount(session, kept_id, absorbed_id, due.id),
            )
            for due in (kept_dues[year], absorbed_dues[year])
        )
        kept_rank, absorbed_rank = (
            (bool(due.covered), due.called + due.settled > 0 >= due.unpaid)
            for due in (kept_dues[year], absorbed_dues[year])
        )
        if kept_rank != absorbed_rank and has_automatic_dues(session):
            staying = absorbed_due if absorbed_rank > kept_rank else kept_due
        elif absorbed_due.invoice and (not kept_due.invoice) and (absorbed_due.amount == kept_due.amount):
            staying = absorbed_due
        else:
            staying = kept_due
        duplicates.append(DuplicateDues(year=kept_dues[year].label, calls=(kept_due, absorbed_due), staying=staying.id))
    return tuple(duplicates)


_COUNTERS = (
    RowCounter(Contact, "people", lambda count: ngettext("{count} contact", "{count} contacts", count)),
    RowCounter(Headcount, "people", lambda count: ngettext("{count} headcount", "{count} headcounts", count)),
    RowCounter(Due, "euro", lambda count: ngettext("{count} due", "{count} dues", count)),
    RowCounter(Payment, "euro", lambda count: ngettext("{count} payment", "{count} payments", count)),
    RowCounter(Receivable, "euro", lambda count: ngettext("{count} amount owed", "{count} amounts owed", count)),
    RowCounter(Transaction, "euro", lambda count: ngettext("{count} transaction", "{count} transactions", count)),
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
    """Build the SQL condition that a row of exactly this class refers to one of these parties in any column."""
    columns = (
        column
        for column in get_merge_policies()
        if column.table is kind.__table__ and not column.name.startswith("membership")
    )
    is_linked = or_(*(column.in_(party_ids) for column in columns))
    return is_linked & (kind.__table__.c.kind == kind.__identity__) if kind.__identity__ else is_linked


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
        if person_id is not None:
            person_id = merged_ids.get(person_id, person_id)
        unique.setdefault((row[1].id, person_id or row[0].folded_name), row)
    attended = [row for row in unique.values() if row[0].state is RegistrationState.PRESENT]
    coming = [row for row in unique.values() if row[0].state in EXPECTED and row[1].starts_at > now]
    parts = (
        ngettext("{count} attendance", "{count} attendances", len(attended)) if attended else "",
        ngettext("{count} registration to come", "{count} registrations to come", len(coming)) if coming else "",
    )
    if duplicate_count := len(rows) - len(unique):
        detail = ngettext(
            "{count} duplicate registration will count once",
            "{count} duplicate registrations will count once",
            duplicate_count,
        )
    else:
        detail = _("no duplicate registrations")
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
    kinds: tuple[type[Record], ...] = (
        Receivable,
        Transaction,
        Note,
        Task,
        PartyFile,
        Message,
        *(counter.kind for counter in contributed),
    )
    if title := _format_counts(count(Mandate), count(Proxy, coming), *map(count, kinds), more=contributed):
        yield MergeEffect(icon="folder", title=title, detail=_("from the other record"))


def _describe_held_meetings(session: Session, absorbed_id: int) -> Iterator[MergeEffect]:
    rolls = select(Roll.meeting_id).join(RollLine, RollLine.roll_id == Roll.id).where(RollLine.party_id == absorbed_id)
    attended = select(Attendance.meeting_id).where(Attendance.party_id == absorbed_id)
    query = select(Meeting).where(Meeting.id.in_(rolls) | Meeting.id.in_(attended)).order_by(Meeting.held_on.desc())
    if held := [meeting.title for meeting in session.scalars(query) if is_meeting_final(session, meeting)]:
        title = ngettext(
            "{count} past meeting is not changed",
            "{count} past meetings are not changed",
            len(held),
        )
        yield MergeEffect(icon="lock", title=title, detail=_("minutes keep the former name"), rows=tuple(held))


def _describe_lost_membership_facts(kept: MemberDetail, absorbed: MemberDetail) -> Iterator[MergeEffect]:
    """Yield the joining date that stays if there are two, and the state or departure that the merge drops."""
    if kept.membership is None or absorbed.membership is None:
        return
    both = (kept.membership, absorbed.membership)
    staying, dropped = sorted(both, key=lambda membership: -rank_membership_state(membership.state))
    both_run = {staying.state, dropped.state} <= {State.ACTIVE, State.SUSPENDED}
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


class RevertibleMerge:
    """Hold the ``row_changes`` of a merge that can be reverted, and any ``obstacle`` to unmerging.

    Excluded are credit notes, rows of meetings held since, rows of tables that an upgrade dropped, and dues cancelled
    as duplicates (``still_cancelled``) whose payments have moved or whose period is locked.
    """

    def __init__(self, session: Session, merge: MergeRow) -> None:
        self.entry_id = find_inserting_entry(session, PartyMerge, merge.id) or 0
        journaled = load_row_changes(session, self.entry_id)
        all_changes = _drop_transient_splits(
            [change for change in journaled if change.table in Base.metadata.tables and (change.before or change.after)]
        )
        self.credit_notes = [change.first_id for change in all_changes if _is_insert(change, Invoice)]
        cancelled = [change for change in all_changes if _is_cancellation(change)]
        carried = [change for change in all_changes if _is_carried_activity(change)] if cancelled else []
        money_changes = [*cancelled, *carried, *filter(_is_reallocation, all_changes)]
        dues = [due for change in cancelled if isinstance(due := session.get(Receivable, change.first_id), Due)]
        is_locked = min([merge.merged_on, *_iter_booking_dates(all_changes)]) < load_first_unlocked_date(session)
        is_open = not (
            is_locked
            or any(change.table == _FORMER_ALLOCATIONS_TABLE for change in journaled)
            or self._has_money_moved(session, money_changes)
            or any(self._is_called_again(session, due) for due in dues)
        )
        if carried:
            # Activities and their price go back only with the due that they came from.
            price_tables = (ReceivableAdjustment.__tablename__, StoredShare.__tablename__)
            money_changes += [change for change in all_changes if change.table in price_tables]

        self.still_cancelled = [] if is_open else [due.id for due in dues]
        self.row_changes = [
            change
            for change in all_changes
            if not (_is_insert(change, Invoice) or _is_insert(change, InvoiceItem))
            and (is_open or change not in money_changes)
            and not (is_locked and change.table == ReceivableAdjustment.__tablename__)
            and not _is_in_final_meeting(session, change)
        ]
        self.obstacle = _find_unmerge_obstacle(
            session, [change for change in all_changes if _is_insert(change, PartyMerge)]
        )

    def _has_money_moved(self, session: Session, changes: Sequence[RowChange]) -> bool:
        """Return whether a payment that the merge reallocated was since changed, refunded, used again or returned."""
        if not all(is_change_current(session, change) for change in changes if change.operation != "delete"):
            return True
        ids = [change.after["transaction_id"] for change in changes if _is_insert(change, Split)]
        payment_ids = session.scalars(select(original_payment_id()).where(Transaction.id.in_(ids))).all()
        later = select(Transaction.id).where(
            Transaction.payment_id.in_(payment_ids), self.build_created_since_filter(Transaction)
        )
        return session.scalar(later.limit(1)) is not None

    def _is_called_again(self, session: Session, due: Due) -> bool:
        same = (Due.party_id == due.party_id, Due.campaign_id == due.campaign_id, Due.cancelled_on.is_(None))
        return session.scalar(select(Due.id).where(*same, self.build_created_since_filter(Due)).limit(1)) is not None

    def build_created_since_filter(self, kind: type[Record]) -> ColumnElement[bool]:
        """Build the SQL condition that a row of a model was created after the merge."""
        change = journal_change.c
        covers_row = (change.table_name == kind.__tablename__, change.first_id <= kind.id, change.last_id >= kind.id)
        return ~exists().where(*covers_row, change.entry_id <= self.entry_id) & exists().where(*covers_row)


def _iter_booking_dates(changes: Sequence[RowChange]) -> Iterator[date]:
    """Yield the dates from which a merge changed the book, which are those of what it corrected."""
    columns = {
        Receivable.__tablename__: "cancelled_on",
        ReceivableAdjustment.__tablename__: "noted_on",
        Transaction.__tablename__: "booked_on",
    }
    for change in changes:
        if change.table in columns and (day := (change.after or change.before).get(columns[change.table])):
            yield date.fromisoformat(day)


def build_unmerge_preview(session: Session, merge_id: int) -> UnmergePreview:
    """List the data that unmerging restores and the data that stays merged. Raises ``NotFoundError``."""
    merge = load_merge(session, merge_id)
    merged = RevertibleMerge(session, merge)
    counters = load_row_counters(session)
    restored_ids: dict[type[Record], set[int]] = {}
    for row_change in merged.row_changes:
        columns = (column.name for column in get_merge_policies() if column.table.name == row_change.table)
        if any(
            (row_change.before or {}).get(name) == merge.absorbed_id for name in columns if "membership" not in name
        ):
            kind = get_model_class(row_change.table)
            row = session.get(kind, row_change.first_id)
            restored_ids.setdefault(type(row) if row else kind, set()).add(row_change.first_id)
    later_counts = {
        kind: session.scalar(
            select(func.count(kind.id)).where(
                build_party_filter(kind, merge.kept_id), merged.build_created_since_filter(kind)
            )
        )
        or 0
        for table in dict.fromkeys(column.table for column in get_merge_policies())
        for kind in counters
        if kind.__table__ is table
    }
    return UnmergePreview(
        merge=merge,
        obstacle=str(merged.obstacle or ""),
        returns=(
            MergeEffect(icon="card", title=_("Its fields and number from before the merge")),
            *_describe_counts(counters, {kind: len(ids) for kind, ids in restored_ids.items()}),
        ),
        stays=(*_describe_counts(counters, later_counts), *_describe_irreversible_dues(session, merged)),
    )


def _describe_counts(
    counters: Mapping[type[Record], RowCounter], counts: Mapping[type[Record], int]
) -> Iterator[MergeEffect]:
    for kind, count in counts.items():
        if count and kind in counters:
            yield MergeEffect(icon=counters[kind].icon, title=counters[kind].format_count(count))


def _describe_irreversible_dues(session: Session, merged: RevertibleMerge) -> Iterator[MergeEffect]:
    if references := [session.get_one(Due, id_).reference for id_ in merged.still_cancelled]:
        title = ngettext(
            "The dues request {references} stays cancelled",
            "The dues requests {references} stay cancelled",
            len(references),
            references=format_list(references),
        )
        yield MergeEffect(icon="alert", title=title, detail=_("payments have changed since, or the period is locked"))
    for number in (session.get_one(Invoice, id_).number for id_ in merged.credit_notes):
        yield MergeEffect(
            icon="alert",
            title=_("The credit note {number} is kept", number=number),
            detail=_("issue the invoice again"),
        )


def _is_insert(row_change: RowChange, kind: type[Record]) -> bool:
    return row_change.table == kind.__tablename__ and row_change.operation == "insert"


def _is_carried_activity(change: RowChange) -> bool:
    return (
        change.table == EnrolmentActivity.__tablename__
        and "enrolment_id" in (change.before or ())
        and bool(change.after)
    )


def _is_cancellation(change: RowChange) -> bool:
    return change.table == Receivable.__tablename__ and change.operation == "update" and "cancelled_on" in change.after


def _is_reallocation(change: RowChange) -> bool:
    """Return whether a row change is part of moving a payment to another receivable or to its payer's credit."""
    kind = (change.after or change.before).get("kind")
    return change.table == Split.__tablename__ or (change.table, kind) in (
        (Transaction.__tablename__, TransactionKind.REALLOCATION),
        (Receivable.__tablename__, ReceivableKind.CREDIT),
    )


def _drop_transient_splits(changes: Sequence[RowChange]) -> list[RowChange]:
    """Leave out the splits and reallocations that one action both inserted and deleted."""
    inserted, deleted = (
        {
            (change.table, change.first_id)
            for change in changes
            if change.operation == operation and _is_reallocation(change)
        }
        for operation in ("insert", "delete")
    )
    return [change for change in changes if (change.table, change.first_id) not in inserted & deleted]


def _is_in_final_meeting(session: Session, row_change: RowChange) -> bool:
    if row_change.table not in SEALED_TABLES:
        return False
    row = session.get(get_model_class(row_change.table), row_change.first_id)
    return belongs_to_final_meeting(session, row_change.table, get_row_values(row) if row else row_change.before or {})


def _find_unmerge_obstacle(session: Session, merges: Sequence[RowChange]) -> CannotUnmergeError | None:
    if not merges:
        return CannotUnmergeError(
            N_("These records cannot be separated, because the history no longer holds the details of the merge.")
        )
    for row_change in merges:
        if not is_change_current(session, row_change):
            name = session.get_one(Party, row_change.after["kept_id"]).name
            message = N_("“{name}” was later merged with another record. Undo that merge first.")
            return CannotUnmergeError(message, name=name)
    kept_ids = [change.after["kept_id"] for change in merges]
    if anonymised_name := find_anonymised_name(session, kept_ids):
        return CannotUnmergeError(N_("“{name}” is anonymised. The merge cannot be undone."), name=anonymised_name)
    # Undo later merges first: they overwrote these values, and undoing them afterwards would bring those back.
    is_later = PartyMerge.kept_id.in_(kept_ids) & (PartyMerge.id > max(change.first_id for change in merges))
    if later := session.scalars(select(PartyMerge).where(is_later).order_by(PartyMerge.id.desc())).first():
        row = load_merge(session, later.within_id or later.id)
        message = N_("“{name}” was later merged with “{kept}”. Undo that merge first.")
        return CannotUnmergeError(message, name=row.name, kept=row.kept)
    return find_merge_obstacle(session, kept_ids)


def is_oldest_undated(memberships: Sequence[Membership | MembershipRow]) -> bool:
    """Return whether a membership without a joining date was running before the joining date of another."""
    days = [membership.joined_on for membership in memberships if membership.joined_on]
    undated = [membership for membership in memberships if membership.joined_on is None]
    return any(
        was_member_before(day, membership.state, membership.state_since) for membership in undated for day in days
    )
