"""Check member numbers, and assign the next free ones."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from secretariat.core.i18n import N_
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import (
    Membership,
)
from secretariat.features.members.queries.member_numbers import compute_next_member_number, load_latest_numbers
from secretariat.features.members.rules.errors import NumberTakenError
from secretariat.features.members.rules.members import (
    NUMBER_SERIES,
    compute_number_width,
)


def check_number(unit: WriteUnit, number: str, party_id: int) -> None:
    """Raise ``UserError`` if another party holds the membership number."""
    taken = unit.session.query(Membership.id).filter(Membership.number == number, Membership.party_id != party_id)
    if taken.first() is not None:
        raise _build_number_taken_error(number)


def assign_member_numbers(unit: WriteUnit, numbers: Sequence[str]) -> list[str]:
    """Return the membership numbers with each empty one replaced by the next free number.

    Finding free numbers reads all members, so number a long list in one call. Raises ``UserError`` if a supplied number
    is repeated or taken.
    """
    supplied = [number for number in numbers if number]
    if supplied:
        _check_numbers_are_free(unit, supplied)

    missing_count = len(numbers) - len(supplied)
    if missing_count == 0:
        return supplied
    new_numbers = iter(_take_free_numbers(unit, missing_count, supplied))
    return [number or next(new_numbers) for number in numbers]


def _check_numbers_are_free(unit: WriteUnit, numbers: list[str]) -> None:
    number, times = Counter(numbers).most_common(1)[0]
    if times > 1:
        raise _build_number_taken_error(number)

    for chunk in chunk_ids(numbers):
        existing = unit.session.query(Membership.number).filter(Membership.number.in_(chunk)).first()
        if existing is not None:
            raise _build_number_taken_error(existing.number)


def _take_free_numbers(unit: WriteUnit, count: int, supplied: list[str]) -> list[str]:
    """Reserve consecutive numbers, and pad them with zeros like the latest and the ``supplied`` ones."""
    counter = unit.take_number(NUMBER_SERIES)
    first = compute_next_member_number(unit.session, counter, supplied)
    unit.reserve_undoable_numbers(NUMBER_SERIES, counter, first + count - 1)

    width = compute_number_width([*supplied, *load_latest_numbers(unit.session)])
    return [str(number).zfill(width) for number in range(first, first + count)]


def _build_number_taken_error(number: str) -> NumberTakenError:
    return NumberTakenError(N_("The number {number} is taken by another member. Choose another one."), number=number)
