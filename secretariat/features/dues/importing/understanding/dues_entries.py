"""Describe what one line of an imported list says about the dues of a season."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.importing.understanding.payment_cells import parse_means
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.importing.values import ValueAnswers, ValueChoice, check_answer, read_choice

NO_SEASON = 0
"""The ``year`` of an entry or a column that is about no season that can take payments."""

PAID_CHOICE = "paid"
UNPAID_CHOICE = "unpaid"
EXEMPT_CHOICE = "exempt"
PAYMENT_CHOICES = (
    ValueChoice(PAID_CHOICE, N_("Paid in full")),
    ValueChoice(UNPAID_CHOICE, N_("Not paid")),
    ValueChoice(EXEMPT_CHOICE, N_("Nothing to pay")),
)


class ParsedDuesEntry(Struct, frozen=True, kw_only=True):
    """Hold the payment that one imported line reports for a season; no ``amount`` means paid in full.

    ``columns`` are the source columns. ``year`` is the season's starting year, or ``NO_SEASON``. ``unclear`` is a
    cell that could not be parsed; the dues then count as unpaid, unless it was only the date.
    """

    columns: tuple[int, ...]
    year: int
    is_paid: bool
    is_exempt: bool = False
    unknown_columns: tuple[int, ...] = ()
    """Columns whose cell says neither paid nor unpaid, whether or not the user has explained it."""
    unclear: str = ""
    amount: Decimal | None = None
    paid_on: date | None = None
    method: PaymentMethod = PaymentMethod.UNKNOWN
    cheque_number: str = ""
    is_in_voucher_column: bool = False
    other_means: str = ""
    """The cell that gives a means other than the usual ones, such as « Pass’Sport »."""
    part: int | None = None
    """The rank of this payment on its line, in a list that can give several."""
    says_paid: bool | None = None
    """The yes or no that is written under a title such as « Payé »; None if there is neither."""
    is_returned: bool = False
    """Whether the line says that the money went back, as « rejeté » does."""
    planned_on: date | None = None
    """When the money was, or is, to be cashed; the first day of the month if the list gives only that."""
    is_held: bool = False
    """Whether it is a cheque to deposit from ``planned_on``."""
    payer: str = ""
    """The payer's name in a list of payments; empty if the list gives none."""
    reference: str = ""
    """The reference that a list of payments gives this one, such as that of a transfer."""

    @property
    def received_on(self) -> date | None:
        """Return the date to record, exact or not; None if the list gives none."""
        return self.paid_on if self.is_held else self.paid_on or self.planned_on

    @property
    def recorded_method(self) -> PaymentMethod:
        """Return the method to compare with that of a recorded payment."""
        return PaymentMethod.VOUCHER if self.other_means else self.method

    @property
    def means(self) -> str:
        """Return a key for the means of payment; empty if the list gives none."""
        return normalize(self.other_means) or ("" if self.method is PaymentMethod.UNKNOWN else self.method.value)


def read_answered_status(index: int, cell: str, year: int, answers: ValueAnswers) -> ParsedDuesEntry:
    """Return what the user says that a cell means for the season that starts in ``year``; unpaid until then.

    Raises ``UserError`` for an unknown answer.
    """
    choice = read_choice(index, cell, PAYMENT_CHOICES, answers)
    check_answer(choice, PAYMENT_CHOICES)
    return ParsedDuesEntry(
        columns=(index,),
        year=year,
        is_paid=choice == PAID_CHOICE,
        is_exempt=choice == EXEMPT_CHOICE,
        unknown_columns=(index,),
    )


def describe_means(entry: ParsedDuesEntry, text: str, *, is_means: bool = False) -> ParsedDuesEntry:
    """Give a payment the means that a text names, unless it has one. With ``is_means``, any name is taken."""
    if not text or entry.other_means or entry.method is not PaymentMethod.UNKNOWN:
        return entry

    means = parse_means(text, is_means=is_means)
    cheque_number = entry.cheque_number or means.cheque_number
    return replace(
        entry, method=means.method or entry.method, cheque_number=cheque_number, other_means=means.other_means
    )
