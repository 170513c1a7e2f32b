"""Decide who is in office and until when (CA-9), and count consecutive terms (CA-5)."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta

from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import (
    ELECTED_ORIGINS,
    GOVERNING_KINDS,
    MAX_GAP,
    SINGLE_OFFICES,
    CommitteeKind,
    MandateOrigin,
    MandateTerm,
    count_successive_terms,
)

# How long a term may be extended: enough for one skipped assembly and a late one. Beyond that, the mandate is taken
# to have ended without its successor being entered.
MAX_EXTENSION = timedelta(days=365) + MAX_GAP


def extend_until_renewal(mandates: Sequence[MandateRow]) -> list[MandateRow]:
    """Keep the board and the bureau in office past their planned end, until their seats are renewed.

    ``mandates`` are all those of the association, past and future. Returns them in the same order, with
    ``in_office_until`` and ``awaits_renewal`` set. An actual end date, such as a resignation, is never extended.
    """
    by_committee = defaultdict(list)
    for mandate in mandates:
        by_committee[mandate.committee_id].append(mandate)

    extended = {}
    board_seats: dict[int, list[MandateRow]] = defaultdict(list)
    # The board comes first, because an officer who leaves it does not await the election of the bureau.
    for mandate in sorted(mandates, key=lambda row: (row.committee_kind is not CommitteeKind.BOARD, row.starts_on)):
        extended[mandate.id] = _extend(mandate, by_committee[mandate.committee_id], board_seats[mandate.person_id])
        if mandate.committee_kind is CommitteeKind.BOARD:
            board_seats[mandate.person_id].append(extended[mandate.id])

    return [extended[mandate.id] for mandate in mandates]


def end_at_departure(mandate: MandateRow) -> MandateRow:
    """End a mandate on the day of its holder's death or exclusion, unless it is over by then (CA-10)."""
    if mandate.departure is None or mandate.departure.on > (mandate.in_office_until or date.max):
        return mandate
    return replace(mandate, in_office_until=mandate.departure.on, awaits_renewal=False)


def is_term_due(mandate: MandateRow, day: date) -> bool:
    """Return whether an election on a date is expected to renew a term: it has run out, or soon will."""
    return _is_renewable(mandate) and (mandate.planned_end_on or date.max) - day <= MAX_GAP


def is_open_ended(mandate: MandateRow) -> bool:
    """Return whether an elective mandate has no end date, so that only an election can show that it is over."""
    return _is_renewable(mandate) and mandate.planned_end_on is None


def is_general_renewal(elected_count: int, due_count: int) -> bool:
    """Return whether an election fills most of the seats that are due, unlike one that only replaces the treasurer."""
    return 2 * elected_count > due_count


def select_last_known(mandates: Sequence[MandateRow], on: date) -> list[MandateRow]:
    """Select the mandates held at the end of a date, and those past ``MAX_EXTENSION`` that nothing has followed."""
    last_starts: dict[int, date] = {}
    started = [row for row in mandates if row.starts_on <= on]
    for row in started:
        last_starts[row.committee_id] = max(row.starts_on, last_starts.get(row.committee_id, date.min))

    remaining = [row for row in started if row.departure is None or on < row.departure.on]
    return [
        row
        for row in remaining
        if row.is_in_office_after(on) or (row.awaits_renewal and row.is_in_office(last_starts[row.committee_id]))
    ]


def _is_renewable(mandate: MandateRow) -> bool:
    is_elective = mandate.committee_kind in GOVERNING_KINDS and mandate.origin is not MandateOrigin.BY_RIGHT
    return is_elective and mandate.ended_on is None


def _extend(mandate: MandateRow, committee: Sequence[MandateRow], board_seats: Sequence[MandateRow]) -> MandateRow:
    planned_end = mandate.planned_end_on
    if planned_end is None or not _is_renewable(mandate):
        return mandate

    ends = [*_iter_successions(mandate, planned_end, committee), *_iter_renewals(mandate, planned_end, committee)]
    if mandate.committee_kind is CommitteeKind.BUREAU:
        ends.append(_find_board_departure(mandate, board_seats))

    end = min(ends, default=date.max)
    last_known = max(planned_end, mandate.confirmed_on or planned_end)
    if end - last_known > MAX_EXTENSION:
        return replace(mandate, in_office_until=last_known + MAX_EXTENSION, awaits_renewal=True)
    return replace(mandate, in_office_until=max(end, planned_end))


def _iter_successions(mandate: MandateRow, planned_end: date, committee: Iterable[MandateRow]) -> Iterator[date]:
    """Yield the dates on which the holder starts another mandate, or somebody takes the seat or the office."""
    for other in committee:
        is_next_mandate = other.person_id == mandate.person_id and other.starts_on > mandate.starts_on
        has_same_office = other.function is mandate.function and mandate.function in SINGLE_OFFICES
        is_successor = other.starts_on not in (SINCE_ALWAYS, mandate.starts_on)  # Otherwise they share the office.
        takes_office = has_same_office and is_successor and (other.last_on or date.max) > planned_end
        if is_next_mandate or takes_office or other.replaces_id == mandate.id:
            yield other.starts_on


def _iter_renewals(mandate: MandateRow, planned_end: date, committee: Sequence[MandateRow]) -> Iterator[date]:
    """Yield the dates of the elections that renew the seats expiring with this one."""
    held_since = mandate.confirmed_on or mandate.starts_on
    elected_counts: Counter[date] = Counter()
    for other in committee:
        is_election = other.origin in ELECTED_ORIGINS and not other.is_continuation
        if is_election and other.starts_on > held_since and planned_end - other.starts_on <= MAX_GAP:
            elected_counts[other.starts_on] += 1

    expiring = [row for row in committee if row.planned_end_on and abs(row.planned_end_on - planned_end) <= MAX_GAP]

    for day, elected_count in elected_counts.items():
        holder_ids = {row.person_id for row in expiring if row.starts_on < day <= get_actual_end(row)}
        if day == planned_end or is_general_renewal(elected_count, len(holder_ids)):
            yield day


def get_actual_end(mandate: MandateRow) -> date:
    """Return the end that was entered or the holder's departure, whichever is first; ``date.max`` if neither."""
    departed_on = mandate.departure.on if mandate.departure else date.max
    return min(mandate.ended_on or date.max, departed_on)


def _find_board_departure(office: MandateRow, board_seats: Iterable[MandateRow]) -> date:
    """Return when an officer leaves the board, given her seats in date order; ``date.max`` if she does not."""
    last_seat = None
    day = office.starts_on
    for seat in board_seats:
        until = seat.in_office_until or date.max
        if seat.starts_on <= day < until:
            last_seat = seat
            day = until

    if last_seat is None or last_seat.awaits_renewal:
        return date.max
    return day


def count_successive_mandates(mandates: Iterable[MandateRow], person_id: int, on: date) -> int:
    """Count the consecutive terms that a person has begun by a date, given the mandates of one committee.

    Neither a co-option nor a change of office during a term is a term of its own.
    """
    terms = []
    previous = None
    for mandate in sorted((row for row in mandates if row.person_id == person_id), key=lambda row: row.starts_on):
        counts = mandate.origin is not MandateOrigin.CO_OPTED and not _is_change_of_office(previous, mandate)
        terms.append(MandateTerm(starts_on=mandate.starts_on, ends_on=mandate.in_office_until, counts=counts))
        previous = mandate
    return count_successive_terms(terms, on)


def _is_change_of_office(previous: MandateRow | None, mandate: MandateRow) -> bool:
    if mandate.is_continuation:
        return True
    if previous is None or previous.planned_end_on is None or previous.function is mandate.function:
        return False
    return previous.planned_end_on - mandate.starts_on > MAX_GAP and previous.ended_on == mandate.starts_on


def select_in_office(mandates: Iterable[MandateRow], on: date, *, before_renewal: bool = False) -> list[MandateRow]:
    """Select the mandates of one committee that are in office on a date.

    On a renewal date, incoming mandates replace outgoing ones, unless ``before_renewal`` is set. If no mandate starts
    that day, outgoing ones count until its end.
    """
    running = [mandate for mandate in mandates if mandate.is_in_office(on)]
    outgoing = [mandate for mandate in running if mandate.starts_on < on == mandate.in_office_until]
    entering = [mandate for mandate in running if mandate.starts_on == on]

    if before_renewal:
        # A new committee has no former members, so its first ones count.
        return [mandate for mandate in running if mandate not in entering] or running
    if entering:
        return [mandate for mandate in running if mandate not in outgoing]
    return running
