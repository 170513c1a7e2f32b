"""The two records of a merge, whom they share, and the merges that were made."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.errors import NotFound
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_, _
from secretariat.lives.rows import MergeRow, RecordCard
from secretariat.lives.rules import CannotMerge, OtherKinds, is_same_person
from secretariat.members import reads as members
from secretariat.members.records import Membership, Party, PartyMerge
from secretariat.members.rows import ContactRow, MemberDetail
from secretariat.members.rules import ENDED, State
from secretariat.privacy.records import Erasure
from secretariat.store.statements import alias


def pair(session: Session, one_id: int, other_id: int, on: date) -> tuple[MemberDetail, MemberDetail]:
    """Two records that may be made one, in this order. Raises ``CannotMerge``, ``OtherKinds``, ``NotFound``."""
    one, other = members.member(session, one_id, on), members.member(session, other_id, on)
    if one.id == other.id:
        raise CannotMerge(N_("This is one and the same record: choose another one."))
    for each in (one, other):
        if (kept_id := members.survivor(session, each.id)) != each.id:
            kept = session.scalar(select(Party.name).where(Party.id == kept_id))
            raise CannotMerge(N_("“{name}” was merged with “{kept}” already."), name=each.name, kept=kept)
    if one.kind is not other.kind:
        raise OtherKinds(N_("A person and an organisation cannot be merged."))
    if name := anonymous(session, (one_id, other_id)):
        raise CannotMerge(N_("“{name}” was made anonymous: this record is merged with no other."), name=name)
    return one, other


def anonymous(session: Session, party_ids: Collection[int]) -> str | None:
    """What one of these records is called, if it was made anonymous."""
    erased = select(Erasure.party_id).where(Erasure.party_id.in_(party_ids))
    return session.scalar(select(Party.name).where(Party.id.in_(erased)).limit(1))


def seniority(detail: MemberDetail) -> tuple[bool, date, int]:
    """The record for which this is less is kept: a member, the one who joined first, then the one typed first."""
    days = (each.joined_on for each in detail.memberships if each.joined_on)
    return not detail.memberships, min(days, default=date.max), detail.id


def card_of(detail: MemberDetail) -> RecordCard:
    """What tells a record from another of its name."""
    membership = detail.membership
    if membership is None:
        return made_from(RecordCard, detail, number="", detail=_("Contact"))
    since = seniority(detail)[1]
    is_member = membership.state not in (*ENDED, State.PROSPECT, State.CANDIDATE) and since != date.max
    said = _("member since {year}", year=since.year) if is_member else _(membership.state.label).lower()
    number = _("No. {number}", number=membership.number)
    return made_from(RecordCard, detail, number=membership.number, detail=f"{number} · {said}")


def shared_people(
    session: Session, kept: MemberDetail, absorbed: MemberDetail, on: date
) -> list[tuple[ContactRow, ContactRow]]:
    """The present contacts of two organisations who are one person, the one whose record is kept first.

    Two persons who are both members stay two: only somebody who compares them merges them.
    """
    persons = [each.person_id for each in (*kept.contacts, *absorbed.contacts)]
    is_member = set(session.scalars(select(Membership.party_id).where(Membership.party_id.in_(persons))))
    free, found = [each for each in kept.contacts if each.is_present(on)], []
    theirs = [each for each in absorbed.contacts if each.is_present(on)]
    own = {each.person_id for each in free} & {each.person_id for each in theirs}
    taken: set[int] = set()
    for other in theirs:
        for one in free:
            ids = {one.person_id, other.person_id}
            is_twin = not ids & own and not ids <= is_member and is_same_person(one, other)
            if not ids & taken and (len(ids) == 1 or is_twin):
                found.append((other, one) if other.person_id in is_member else (one, other))
                taken |= ids
    return found


def merges(session: Session, party_id: int | None = None) -> tuple[MergeRow, ...]:
    """The merges that stand, or those into one record, the latest first; those of their contacts are part of them."""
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
        made_from(MergeRow, merge, name=name, number=number or "", kept=holder)
        for merge, name, number, holder in session.execute(query)
    )


def numbered(session: Session, number: str) -> int:
    """The id of the record that a member number leads to. Raises ``NotFound``."""
    if (party_id := members.party_numbered(session, number.strip())) is None:
        raise NotFound(N_("No member has the number “{number}”: look for the name."), number=number)
    return party_id


def merge_row(session: Session, merge_id: int) -> MergeRow:
    """One of :func:`merges`. Raises ``NotFound``."""
    found = next((each for each in merges(session) if each.id == merge_id), None)
    if found is None:
        raise NotFound(N_("These two records are separated already."))
    return found
