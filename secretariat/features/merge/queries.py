"""Load past merges and the records to merge, with their shared contacts and duplicate dues."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import ColumnElement, or_, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _
from secretariat.db.model_base import Record
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import has_automatic_dues
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries import load_due_rows, load_invoice_rows
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.ledger.rules.kinds import LATEST
from secretariat.features.members.models import Erasure, Membership, Party, PartyMerge
from secretariat.features.members.queries.member_detail import load_member_detail
from secretariat.features.members.queries.member_numbers import find_party_by_number
from secretariat.features.members.queries.merges import resolve_merged_party_id
from secretariat.features.members.rows import ContactRow, MemberDetail, MembershipRow
from secretariat.features.members.rules.members import AWAITING_ADMISSION, ENDED, was_member_before
from secretariat.features.merge.enrolment_queries import compute_added_amount
from secretariat.features.merge.policies import find_meeting_in_progress, get_merge_policies
from secretariat.features.merge.rows import DuplicateDueOption, DuplicateDues, MergeRow, RecordCard
from secretariat.features.merge.rules import (
    RUNNING_STATES,
    CannotMergeError,
    MergeBlockedByMeetingError,
    PartyKindMismatchError,
    is_same_person,
)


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
    if since is None and membership is not None and membership.state in RUNNING_STATES:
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
    if since is None or membership.state in (*ENDED, *AWAITING_ADMISSION):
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
    absorbed_contacts = [contact for contact in absorbed.contacts if contact.is_present(on)]
    common_ids = {contact.person_id for contact in kept_contacts} & {contact.person_id for contact in absorbed_contacts}

    pairs = []
    paired_ids: set[int] = set()
    for other in absorbed_contacts:
        for candidate in kept_contacts:
            ids = {candidate.person_id, other.person_id}
            is_same_record = candidate.person_id == other.person_id
            are_both_members = ids <= member_ids
            is_duplicate = ids.isdisjoint(common_ids) and not are_both_members and is_same_person(candidate, other)
            if ids.isdisjoint(paired_ids) and (is_same_record or is_duplicate):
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
        .where(PartyMerge.within_id.is_(None))
        .order_by(PartyMerge.id.desc())
    )
    if party_id is not None:
        query = query.where(PartyMerge.kept_id == party_id)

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


def find_merge_obstacle(session: Session, party_ids: Sequence[int]) -> MergeBlockedByMeetingError | None:
    """Return the error to raise if a meeting in progress involves one of the parties, else None."""
    if (meeting := find_meeting_in_progress(session, party_ids)) is None:
        return None
    return MergeBlockedByMeetingError(
        N_("Votes were imported for “{title}”. Finish its minutes first."), title=meeting.title
    )


def find_duplicate_dues(session: Session, kept_id: int, absorbed_id: int) -> tuple[DuplicateDues, ...]:
    """Return the years for which both records have a due, with the due proposed to keep.

    That is the kept record's, unless the amounts are equal and only the other is invoiced, which avoids a credit note.
    In a club, a due that a household shares comes first, then one that is paid in full.
    """
    dues = load_due_rows(session, LATEST, Due.party_id.in_((kept_id, absorbed_id)), Due.cancelled_on.is_(None))
    invoice_numbers = {}
    for invoice in load_invoice_rows(session, receivable_ids=[due.id for due in dues]):
        if invoice.is_active:
            invoice_numbers.update(dict.fromkeys(invoice.receivable_ids, invoice.number))

    def build_option(due: DueRow) -> DuplicateDueOption:
        return DuplicateDueOption(
            id=due.id,
            reference=due.reference,
            amount=due.called,
            paid=due.paid,
            invoice=invoice_numbers.get(due.id, ""),
            added=compute_added_amount(session, kept_id, absorbed_id, due.id),
        )

    kept_dues = {due.year: due for due in dues if due.party_id == kept_id}
    absorbed_dues = {due.year: due for due in dues if due.party_id == absorbed_id}
    duplicates = []
    for year in sorted(kept_dues.keys() & absorbed_dues.keys(), reverse=True):
        kept_due = build_option(kept_dues[year])
        absorbed_due = build_option(absorbed_dues[year])
        kept_rank = _rank_club_due(kept_dues[year])
        absorbed_rank = _rank_club_due(absorbed_dues[year])

        if kept_rank != absorbed_rank and has_automatic_dues(session):
            staying = absorbed_due if absorbed_rank > kept_rank else kept_due
        elif absorbed_due.invoice and not kept_due.invoice and absorbed_due.amount == kept_due.amount:
            staying = absorbed_due
        else:
            staying = kept_due
        duplicates.append(DuplicateDues(year=kept_dues[year].label, calls=(kept_due, absorbed_due), staying=staying.id))
    return tuple(duplicates)


def _rank_club_due(due: DueRow) -> tuple[bool, bool]:
    """Return a key that is greater for a due that a household shares, then for one that is paid in full."""
    is_paid_in_full = due.called + due.settled > 0 and due.unpaid <= 0
    return bool(due.covered), is_paid_in_full


def build_party_filter(kind: type[Record], *party_ids: int) -> ColumnElement[bool]:
    """Build the SQL condition that a row of exactly this class refers to one of these parties in any column."""
    # Some columns with a merge policy hold the id of a membership, not of a party.
    columns = (
        column
        for column in get_merge_policies()
        if column.table is kind.__table__ and not column.name.startswith("membership")
    )
    is_linked = or_(*(column.in_(party_ids) for column in columns))
    return is_linked & (kind.__table__.c.kind == kind.__identity__) if kind.__identity__ else is_linked


def is_oldest_undated(memberships: Sequence[Membership | MembershipRow]) -> bool:
    """Return whether a membership without a joining date was running before the joining date of another."""
    days = [membership.joined_on for membership in memberships if membership.joined_on]
    undated = [membership for membership in memberships if membership.joined_on is None]
    return any(
        was_member_before(day, membership.state, membership.state_since) for membership in undated for day in days
    )
