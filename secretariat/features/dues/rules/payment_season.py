"""Decide which season a payment is for."""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal

from secretariat.core.structs import Struct
from secretariat.features.dues.rules.settlement import Charge, PaymentSplit, split_payment

EARLY_PAYMENT = timedelta(days=92)
"""How long before a membership year a payment is taken to be for it, unless the user says so."""

EARLIEST_RENEWAL = timedelta(days=183)
"""Limit how long before a season a payment can renew for it, since the day on which renewals opened is not stored."""

_SEASON = re.compile(r"(?<![\d/-])20(?P<first>\d\d) ?[-/ ] ?(?:20)?(?P<last>\d\d)(?![-/.,]?\d)")
_DUE_REFERENCE = re.compile(r"\bCOT-(?P<year>20\d\d)-\d", re.IGNORECASE)


def find_named_season(text: str) -> int | None:
    """Return the starting year of the one season that a text names, as in « 2027-2028 » or « 2027/28 », or None."""
    seasons = ((int(match["first"]), int(match["last"])) for match in _SEASON.finditer(text))
    years = {2000 + first for first, last in seasons if last == first + 1}
    return years.pop() if len(years) == 1 else None


def find_labelled_year(text: str) -> int | None:
    """Return the starting year of the due or of the season that a payment's label names, or None."""
    if reference := _DUE_REFERENCE.search(text):
        return int(reference["year"])
    return find_named_season(text)


def was_too_far_ahead(starts_on: date, paid_on: date, today: date) -> bool:
    """Return whether a season that is near or has begun by now could not yet be paid on a payment's date."""
    return starts_on - today <= EARLY_PAYMENT and starts_on - paid_on > EARLIEST_RENEWAL


class PaymentSeason(Struct, frozen=True, kw_only=True):
    """Hold the season that the user named or has on screen; ``year`` is None if there is none.

    ``running_year`` is the season of ``paid_on``, and ``current_year`` that of today. All three are starting years.
    """

    today: date
    paid_on: date
    running_year: int
    current_year: int
    year: int | None = None
    is_rolling: bool = False
    with_leavers: bool = False  # the payment is being corrected, and may enrol those who have left since its day

    @property
    def is_running(self) -> bool:
        return self.year in (None, self.running_year)

    @property
    def is_late(self) -> bool:
        """Return whether the payment is entered after the end of the season in which it was made."""
        return self.running_year < self.current_year

    def is_too_far_ahead(self, charge: Charge) -> bool:
        return charge.is_due and was_too_far_ahead(charge.starts_on, self.paid_on, self.today)

    def select_dues(self, charges: Iterable[Charge]) -> list[Charge]:
        """Return those of one member's open or expected dues that belong to the season.

        If no season is named and the running one is settled, that is the next. Rolling years follow on likewise.
        A due that is only marked as settled counts if its season was chosen, or if the others could not be paid yet.
        """
        all_dues = [charge for charge in charges if charge.is_due]
        dues = [due for due in all_dues if not due.is_only_marked]
        marked = [due for due in all_dues if due.is_only_marked and self.year in (None, due.year)]
        of_named_season = [due for due in dues if due.year == self.year]
        if not self.is_running:
            return of_named_season or marked
        if marked and dues and all(due.starts_on - self.paid_on > EARLIEST_RENEWAL for due in dues):
            return marked
        if self.year is not None and not self.is_rolling:
            return of_named_season

        coming = [due for due in dues if due.ends_on >= self.paid_on]
        coming = [due for due in coming if due.is_stored or not self.is_too_far_ahead(due)]
        first_year = min((due.year for due in coming), default=None)
        return [due for due in coming if due.year == first_year]

    def choose_first_parts(self, amount: Decimal, charges: Sequence[Charge]) -> Mapping[int, Decimal]:
        """Return by id what an amount pays first: the season's dues, unless it is exactly another open debt."""
        dues = self.select_dues(charges)
        if self.year is None:
            dues = [due for due in dues if self.paid_on >= due.starts_on - EARLY_PAYMENT]

        rivals = [debt for debt in charges if debt.is_stored and (self.year is None or not debt.is_due)]
        rivals = [debt for debt in rivals if not self.is_too_far_ahead(debt)]

        exact = [debt for debt in (*dues, *rivals) if debt.balance == amount]
        return split_payment(amount, exact[:1] or dues).parts


def find_ticked_year(split: PaymentSplit, dues: Sequence[Charge]) -> int | None:
    """Return the starting year of the season that a split pays first, or None if it was shared out by hand.

    ``dues`` are those of one member.
    """
    by_id = {due.id: due for due in dues}
    parts = {due_id: part for due_id, part in split.parts.items() if due_id in by_id}
    if not parts:
        return None

    first = by_id[next(iter(parts))]
    amount = sum(parts.values(), split.rest)
    usual = split_payment(amount, [by_id[due_id] for due_id in parts], first_ids=[first.id])
    return first.year if usual.parts == parts else None
