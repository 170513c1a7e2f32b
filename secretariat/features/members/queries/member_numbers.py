"""Find who holds a member number or a card number, and compute the next number."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from sqlalchemy import BigInteger, cast, func, select
from sqlalchemy.orm import Session

from secretariat.core.signed_qr_codes import list_candidate_member_numbers
from secretariat.db.statement_cache import alias
from secretariat.features.members.models import (
    Membership,
    PartyMerge,
)
from secretariat.features.members.queries.contacts import RankedContact, iter_ranked_contacts
from secretariat.features.members.queries.merges import resolve_merged_party_id

_MAX_SEQUENTIAL_DIGITS = 9
_LATEST_NUMBER_COUNT = 50


def load_former_numbers(session: Session) -> dict[str, str]:
    """Map the member number of each merged party to the surviving party's number.

    Cards and imported lists still carry the old numbers.
    """
    kept = alias(Membership, "kept")
    query = select(Membership.number, kept.number).select_from(PartyMerge).order_by(kept.id)
    query = query.join(Membership, Membership.party_id == PartyMerge.absorbed_id)
    return dict(session.execute(query.join(kept, kept.party_id == PartyMerge.kept_id)).all())


def find_contact_by_card_number(session: Session, party_id: int, number: str) -> RankedContact | None:
    """Return the member's current contact with a card number such as ``0042-02``.

    Return None for the member's own number or if no contact matches.
    """
    has_contact_suffix = len(list_candidate_member_numbers(number)) != 1
    if not has_contact_suffix or find_party_by_number(session, number) is not None:
        return None

    _member_number, _dash, suffix = number.rpartition("-")
    card_rank = int(suffix)
    for rank, contact in iter_ranked_contacts(session, party_id):
        if rank == card_rank and contact.until is None:
            return contact
    return None


def find_party_by_number(session: Session, *numbers: str) -> int | None:
    """Return the party id for the first of these member numbers that is in use, or None.

    Leading zeros are optional. An exact match wins, then the latest membership; merges are followed.
    """
    for number in numbers:
        has_number = Membership.number == number
        if number.strip("0").isdecimal():
            has_number = func.ltrim(Membership.number, "0") == number.lstrip("0")
        query = select(Membership.party_id).where(has_number).order_by(Membership.number == number, Membership.id)
        party_ids = session.scalars(query).all()
        if party_ids:
            return resolve_merged_party_id(session, party_ids[-1])
    return None


def load_latest_numbers(session: Session) -> Sequence[str]:
    """Load the last member numbers assigned, whose zero padding the next number copies."""
    return session.scalars(select(Membership.number).order_by(Membership.id.desc()).limit(_LATEST_NUMBER_COUNT)).all()


def compute_next_member_number(session: Session, counter_value: int, supplied: Iterable[str] = ()) -> int:
    """Return the next member number: at least ``counter_value``, and above all stored and ``supplied`` ones.

    Imported numbers never advance the counter, so that undoing an import frees them. Long numbers, such as a
    federation's, are ignored.
    """
    number = Membership.number
    is_sequential = (
        (number != "") & (func.length(number) <= _MAX_SEQUENTIAL_DIGITS) & (func.ltrim(number, "0123456789") == "")
    )
    highest = session.scalar(select(func.max(cast(number, BigInteger))).where(is_sequential)) or 0

    supplied_numbers = (int(text) for text in supplied if text.isdecimal() and len(text) <= _MAX_SEQUENTIAL_DIGITS)
    return max(
        counter_value if counter_value < 10**_MAX_SEQUENTIAL_DIGITS else 1,
        highest + 1,
        max(supplied_numbers, default=0) + 1,
    )
