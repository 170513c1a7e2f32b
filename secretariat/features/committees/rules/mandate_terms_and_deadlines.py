"""Compute renewal lots, mandate end dates, successive terms and declaration deadlines; parse durations."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta

from secretariat.core.date_parsing_and_holidays import add_months, next_working_day
from secretariat.features.association.rules import Territory

DECLARATION_MONTHS = 3
# Assemblies are not held on the same day each year: a shorter gap does not interrupt a series of mandates.
_MAX_GAP = timedelta(days=183)


def compute_renewal_lots(seats: int, count: int = 3) -> tuple[int, ...]:
    """Split seats into ``count`` renewal lots and return their sizes, largest first (CA-3, TV-CA-01)."""
    return tuple((seats + count - rank) // count for rank in range(1, count + 1))


def compute_planned_end(starts_on: date, term_months: int | None) -> date | None:
    """Return the end date of a mandate lasting ``term_months``, or None without a term."""
    return None if term_months is None else add_months(starts_on, term_months)


@dataclass(frozen=True, slots=True, kw_only=True)
class MandateTerm:
    """Hold the dates of one mandate; ``counts`` is false for a co-option, which is not a term of its own."""

    starts_on: date
    ends_on: date | None
    counts: bool = True


def count_successive_terms(terms: Iterable[MandateTerm], on: date) -> int:
    """Count a person's consecutive terms up to the one active on a date; 0 if none is (CA-4, CA-5)."""
    started = sorted((term for term in terms if term.starts_on <= on), key=lambda term: term.starts_on, reverse=True)
    count = 0
    next_start: date | None = None
    for term in started:
        if next_start is None and term.ends_on is not None and term.ends_on < on:
            return 0
        if next_start is not None and (term.ends_on is None or term.ends_on + _MAX_GAP < next_start):
            break
        count += term.counts
        next_start = term.starts_on
    return count


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclarationDeadline:
    """Hold a deadline (``target``) and the first working day on or after it (``rolled``)."""

    target: date
    rolled: date


def compute_declaration_deadline(changed_on: date, territory: Territory) -> DeclarationDeadline:
    """Compute the deadline for declaring a change of officers: three calendar months (AG-38, TV-AG-08)."""
    target = add_months(changed_on, DECLARATION_MONTHS)
    return DeclarationDeadline(target=target, rolled=next_working_day(target, territory.value))
