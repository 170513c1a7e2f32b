"""Load the two records of a merge, their common contacts, and past merges."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_, _
from secretariat.db.statement_cache import alias
from secretariat.features.members import queries as members
from secretariat.features.members.models import Membership, Party, PartyMerge
from secretariat.features.members.rows import ContactRow, MemberDetail
from secretariat.features.members.rules import ENDED, State
from secretariat.features.merge.rows import MergeRow, RecordCard
from secretariat.features.merge.rules import CannotMergeError, PartyKindMismatchError, is_same_person
from secretariat.features.privacy.models import Erasure


def load_mergeable_pair(session: Session, one_id: int, other_id: int, on: date) -> tuple[MemberDetail, MemberDetail]:
    """Load two records, in the given order, and check that they can be merged.

    Raises ``CannotMergeError``, ``PartyKindMismatchError`` or ``NotFoundError``.
    """
    first, second = members.load_member_detail(session, one_id, on), members.load_member_detail(session, other_id, on)
    if first.id == second.id:
        raise CannotMergeError(N_("This is one and the same record: choose another one."))
    for record in (first, second):
        if (kept_id := members.resolve_merged_party_id(session, record.id)) != record.id:
            kept = session.scalar(select(Party.name).where(Party.id == kept_id))
            raise CannotMergeError(N_("“{name}” was merged with “{kept}” already."), name=record.name, kept=kept)
    if first.kind is not second.kind:
        raise PartyKindMismatchError(N_("A person and an organisation cannot be merged."))
    if name := find_anonymised_name(session, (one_id, other_id)):
        raise CannotMergeError(N_("“{name}” was made anonymous: this record is merged with no other."), name=name)
    return first, second


def find_anonymised_name(session: Session, party_ids: Collection[int]) -> str | None:
    """Return the name of one of these records that was anonymised, or None."""
    erased = select(Erasure.party_id).where(Erasure.party_id.in_(party_ids))
    return session.scalar(select(Party.name).where(Party.id.in_(erased)).limit(1))


def seniority_sort_key(detail: MemberDetail) -> tuple[bool, date, int]:
    """Return a sort key that puts the record to keep first: member, earliest joined, earliest created."""
    days = (membership.joined_on for membership in detail.memberships if membership.joined_on)
    return not detail.memberships, min(days, default=date.max), detail.id


def build_record_card(detail: MemberDetail) -> RecordCard:
    """Build the summary that distinguishes a record from a namesake: number and membership status."""
    membership = detail.membership
    if membership is None:
        return copy_fields(RecordCard, detail, number="", detail=_("Contact"))
    since = seniority_sort_key(detail)[1]
    is_member = membership.state not in (*ENDED, State.PROSPECT, State.CANDIDATE) and since != date.max
    status_text = _("member since {year}", year=since.year) if is_member else _(membership.state.label).lower()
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
    kept_contacts, pairs = [contact for contact in kept.contacts if contact.is_present(on)], []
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
    if (party_id := members.find_party_by_number(session, number.strip())) is None:
        raise NotFoundError(N_("No member has the number “{number}”: look for the name."), number=number)
    return party_id


def load_merge(session: Session, merge_id: int) -> MergeRow:
    """Load one merge. Raises ``NotFoundError`` if the records are already separated."""
    merge = next((row for row in load_merges(session) if row.id == merge_id), None)
    if merge is None:
        raise NotFoundError(N_("These two records are separated already."))
    return merge
