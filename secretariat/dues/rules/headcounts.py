"""What a headcount that was declared after the call does to a due (COT-2)."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.base.i18n import N_, Labelled
from secretariat.base.money import Currency
from secretariat.dues.rules import ZERO, Prorata, prorated, vat_on
from secretariat.dues.rules.reductions import less

REQUEST, CORRECTION = "headcount_request", "dues_correction"
"""The names of their texts, and the kinds of their mailings."""

_TIMES = 5


class Outcome(Labelled):
    """Where the call of a member stands with its headcount."""

    UNKNOWN = "unknown", N_("To be recognised")  # a line of a file that is of nobody yet
    AMEND = "amend", N_("To be corrected")
    COMPLEMENT = "complement", N_("Complement")
    CREDIT = "credit", N_("Overpaid")
    INVOICED = "invoiced", N_("Invoiced already")
    BY_HAND = "by_hand", N_("Changed by hand")
    NEXT_CALL = "next_call", N_("For the next call")
    CORRECTED = "corrected", N_("Corrected")
    SAME = "same", N_("Same dues")
    SILENT = "silent", N_("Not given again")


CORRECTED_TOGETHER = frozenset({Outcome.AMEND, Outcome.COMPLEMENT, Outcome.CREDIT})
CORRECTED_ALONE = CORRECTED_TOGETHER | {Outcome.BY_HAND}
IN_ANOTHER_BRACKET = CORRECTED_ALONE | {Outcome.INVOICED, Outcome.NEXT_CALL, Outcome.CORRECTED}


@dataclass(frozen=True, slots=True, kw_only=True)
class Basis:
    """How a due was computed from the ``full_amount`` of its bracket, and what was done to it since.

    ``called`` is all that it amounts to, of which ``tax`` was added and ``by_hand`` was added or taken off.
    """

    full_amount: Decimal
    reduction_percent: int | None = None
    prorata: Prorata = Prorata.NONE
    joined_on: date | None = None
    starts_on: date
    ends_on: date
    called: Decimal
    tax: Decimal = ZERO
    by_hand: Decimal = ZERO
    paid: Decimal = ZERO
    is_invoiced: bool = False

    def change_to(self, full_amount: Decimal, currency: Currency) -> tuple[Decimal, Decimal]:
        """What the amount of another bracket adds to the dues, and to their tax; both negative where it takes off.

        The prorata and the reduction of the call hold for both amounts. No due goes below nothing, and what somebody
        did by hand is not done again.
        """
        new, old = (
            prorated(
                less(each, self.reduction_percent), self.prorata, self.joined_on, self.starts_on, self.ends_on, currency
            )
            for each in (full_amount, self.full_amount)
        )
        net = self.called - self.tax
        change = ZERO if new - old == self.by_hand else max(new - old, -net)
        if not (self.tax and net and change):
            return change, ZERO
        return change, vat_on(net + change, round(self.tax * 100 / net, 1), currency) - self.tax

    def outcome(self, change: Decimal) -> Outcome:
        """What correcting the due by so much is, or why it is not done with the others."""
        if not change:
            return Outcome.AMEND  # its bracket only
        if self.is_invoiced:
            return Outcome.INVOICED
        if self.by_hand:
            return Outcome.BY_HAND
        if self.called + change < self.paid:
            return Outcome.CREDIT
        return Outcome.COMPLEMENT if self.paid and change > 0 else Outcome.AMEND


def counted_from(starts_on: date, called_on: date) -> date:
    """The day whose headcount a call asks for: the first of its year, or its own if it comes before."""
    return min(starts_on, called_on)


def is_surprising(known: int, declared: int) -> bool:
    """Five times as many, or as few: more likely a slip of the finger. Nobody at all counts for one."""
    few, many = sorted((known, declared))
    return many >= _TIMES * max(few, 1)
