"""Compute how a headcount declared after the call changes a due (COT-2)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import N_, TextChoices
from secretariat.core.money import Currency
from secretariat.features.dues.rules.pricing import ALL_REDUCIBLE, Enrollee, LateJoining, NeverReduced, PriceFormula
from secretariat.features.dues.rules.settlement import Prorata, compute_vat
from secretariat.features.ledger.rules.kinds import ZERO

# Template names, also used as mailing kinds.
REQUEST = "headcount_request"
CORRECTION = "dues_correction"

_SUSPICIOUS_RATIO = 5


class HeadcountOutcome(TextChoices):
    """Effect of a member's declared headcount on the dues called."""

    UNKNOWN = "unknown", N_("To identify")  # an imported line not yet matched with a member
    AMEND = "amend", N_("To be corrected")
    COMPLEMENT = "complement", N_("Complement")
    CREDIT = "credit", N_("Overpaid")
    INVOICED = "invoiced", N_("Invoiced already")
    BY_HAND = "by_hand", N_("Changed by hand")
    NEXT_CALL = "next_call", N_("For next year")
    CORRECTED = "corrected", N_("Corrected")
    SAME = "same", N_("Same dues")
    SILENT = "silent", N_("Not confirmed")


BULK_CORRECTABLE = frozenset({HeadcountOutcome.AMEND, HeadcountOutcome.COMPLEMENT, HeadcountOutcome.CREDIT})
INDIVIDUALLY_CORRECTABLE = BULK_CORRECTABLE | {HeadcountOutcome.BY_HAND}
IN_ANOTHER_BRACKET = INDIVIDUALLY_CORRECTABLE | {
    HeadcountOutcome.INVOICED,
    HeadcountOutcome.NEXT_CALL,
    HeadcountOutcome.CORRECTED,
}


@dataclass(frozen=True, slots=True, kw_only=True)
class DueBasis:
    """Hold how a due was computed from its bracket's ``full_amount``, and its later changes.

    ``called`` is the current total, including ``tax`` and the manual adjustments ``by_hand``.
    """

    full_amount: Decimal
    reduction_percent: int | None = None
    prorata: Prorata = Prorata.NONE
    late_percent: int | None = None
    late_from: date | None = None
    never_reduced: NeverReduced = ALL_REDUCIBLE
    enrollees: tuple[Enrollee, ...]
    starts_on: date
    ends_on: date
    called: Decimal
    tax: Decimal = ZERO
    by_hand: Decimal = ZERO
    paid: Decimal = ZERO
    is_invoiced: bool = False

    def compute_change(self, full_amount: Decimal, currency: Currency) -> tuple[Decimal, Decimal]:
        """Return the signed (net, tax) change of the due if its bracket amount becomes ``full_amount``.

        The prorata and reduction of the call apply to both amounts. The due never goes below zero, and a change already
        made by hand is not repeated.
        """
        late_joining = LateJoining(self.prorata, self.late_percent, self.late_from)
        formula = PriceFormula(
            late_joining=late_joining,
            starts_on=self.starts_on,
            ends_on=self.ends_on,
            currency=currency,
            never_reduced=self.never_reduced,
        )
        new = formula.compute(full_amount, self.enrollees, self.reduction_percent)
        old = formula.compute(self.full_amount, self.enrollees, self.reduction_percent)

        net = self.called - self.tax
        change = ZERO if new - old == self.by_hand else max(new - old, -net)
        return change, compute_tax_change(net, self.tax, change, currency)

    def classify_change(self, change: Decimal) -> HeadcountOutcome:
        """Return the kind of correction that a change of the due needs, or why it cannot be done in bulk."""
        if not change:
            return HeadcountOutcome.AMEND  # only the bracket changes
        if self.is_invoiced:
            # The invoice needs a credit note first.
            return HeadcountOutcome.INVOICED
        if self.by_hand:
            # The user's adjustment may already include the change (decision 044).
            return HeadcountOutcome.BY_HAND
        if self.called + change < self.paid:
            return HeadcountOutcome.CREDIT
        return HeadcountOutcome.COMPLEMENT if self.paid and change > 0 else HeadcountOutcome.AMEND


def compute_tax_change(net: Decimal, tax: Decimal, change: Decimal, currency: Currency) -> Decimal:
    """Return by how much a due's tax changes, at the same rate, when its net amount does."""
    if not (tax and net and change):
        return ZERO
    # The rate is recovered from the amounts, to one decimal because of the overseas rate of 8.5 %.
    return compute_vat(net + change, round(tax * 100 / net, 1), currency) - tax


def get_headcount_date(starts_on: date, called_on: date) -> date:
    """Return the reference date for headcounts: the start of the year, or the call date if earlier."""
    return min(starts_on, called_on)


def is_suspicious_headcount(previous: int, declared: int) -> bool:
    """Return whether two headcounts differ fivefold or more, which suggests a typo; zero counts as one."""
    smaller, larger = sorted((previous, declared))
    return larger >= _SUSPICIOUS_RATIO * max(smaller, 1)
