"""Define the rows of payments, for their list, their documents and their form."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.family_offers import compute_savings
from secretariat.features.dues.rules.settlement import Charge, ExpectedDueId
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, PaymentReversal
from secretariat.features.members.rows import MemberAddressee


class RefundRow(Struct, frozen=True, kw_only=True):
    """Hold money of a payment that was paid back.

    One that ``is_direct`` was entered on a place or a sale: it is removed there, and outlives the payment.
    """

    id: int
    refunded_on: date
    amount: Decimal
    method: PaymentMethod
    parts: tuple[PaymentPart, ...] = ()  # what it gives back, apart from a plain excess
    is_direct: bool = False


class PaymentPart(NamedTuple):
    """Hold what a payment gave to one receivable or category; ``label`` is a year for a due, else a name."""

    amount: Decimal
    label: str
    reference: str = ""  # empty for a category
    is_due: bool = False
    is_gift: bool = False
    debtor: str = ""  # the name of the member who owed it


class PaymentRow(Struct, frozen=True, kw_only=True):
    """Hold a payment for the payment list; a cancelled payment stays listed with its number.

    ``parts`` and ``credit`` say where it went; ``allocated_to`` joins the references of the receivables among them.
    With ``refunded_payment_id``, the row is the line of a refund, and its amount is negative.
    """

    id: int
    version: int
    party_id: int | None  # None if the payer is not in the database
    member_number: str
    name: str
    sort_key: str
    number: str
    paid_on: date
    received_on: date  # before ``paid_on`` if it replaces a locked payment
    amount: Decimal
    method: PaymentMethod
    cheque_number: str
    bank: str
    reference: str
    note: str
    allocated_to: str
    credit: Decimal
    kept_until: date | None
    cancelled_on: date | None
    cancel_reason: str
    search_key: str
    means_name: str = ""  # of a means that the association named
    slip_id: int | None = None
    deposit_slip: str = ""  # number of the deposit slip
    ending: PaymentReversal | None = None
    reversed_on: date | None = None  # when the money went back; ``cancelled_on`` is when that was entered
    refunds: tuple[RefundRow, ...] = ()
    had_credit: bool = False  # even if it has since been used
    is_reserved: bool = False  # its credit is kept for the season ``reserved_year``, or else to be refunded
    reserved_year: int | None = None  # a starting year
    is_waiting: bool = False  # a cheque ready for deposit and on no slip yet
    parts: tuple[PaymentPart, ...] = ()
    payer_name: str = ""  # of somebody else who paid for the member
    guardian_id: int | None = None  # if that was her guardian
    final_refund: RefundRow | None = None  # of all that was left, which cancelled the payment
    refunded_payment_id: int | None = None

    @property
    def paid_by(self) -> str:
        """Return the payer's name, followed by the member's if they differ."""
        return f"{self.payer_name} ({self.name})" if self.payer_name else self.name

    @property
    def can_be_edited(self) -> bool:
        """Return whether the payment was really received, even if it has bounced or gone back since."""
        return self.cancelled_on is None or (self.ending is not None and self.reversed_on is not None)

    @property
    def gift(self) -> Decimal:
        return sum((part.amount for part in self.parts if part.is_gift), ZERO)

    @property
    def received(self) -> Decimal:
        """Return the amount net of refunds; zero for a cancelled payment or a held cheque."""
        if self.cancelled_on or self.kept_until:
            return ZERO
        if not self.refunds:
            return self.amount
        return self.amount - sum(refund.amount for refund in self.refunds)

    @property
    def is_void(self) -> bool:
        """Return whether the payment was a mistake or has bounced. A refunded one did bring money in."""
        return self.cancelled_on is not None and self.final_refund is None

    @property
    def listed_amount(self) -> Decimal:
        """Return what the row adds to a list in which refunds have their own lines."""
        return ZERO if self.is_void or self.kept_until else self.amount

    @property
    def is_received(self) -> bool:
        """Return whether the net amount received is not zero."""
        return bool(self.received)


class Payer(Struct, frozen=True, kw_only=True):
    """Hold somebody who paid or was paid for, with the payments and the debts that they went to, oldest first."""

    reader: MemberAddressee
    payments: tuple[PaymentRow, ...]
    dues: tuple[DueRow, ...]


class OpenDue(Struct, frozen=True, kw_only=True):
    """Hold an unpaid due, place or sale to which a payment can be allocated.

    A due that paying would create has no reference yet, and an ``ExpectedDueId``.
    """

    charge: Charge
    reference: str
    label: str
    held: Decimal = ZERO  # the part of the balance that held cheques will pay
    is_proposed: bool = False  # ticked at first
    expected: Decimal = ZERO  # its part of the suggested amount, once it is ticked
    enrollees: Mapping[int, str] = msgspec.field(
        default_factory=dict
    )  # the names of those whom paying it enrols, by party id
    rate: str = ""  # that of a renewal, with its activities: « Enfant + Piano »
    debtor: str = ""  # whose debt it is; empty for that of the only payer
    is_shared: bool = False  # a renewal on a household rate, whose price depends on who else is ticked
    is_included: bool = False  # its amount is on the line of a relative's renewal
    family_reduction: Decimal = ZERO  # what the family discount takes off it through this payment's enrolments

    @property
    def uncovered(self) -> Decimal:
        """Return the balance that no held cheque covers or, if there is none, what was settled before the import."""
        return max(self.charge.balance - self.held, ZERO) or self.charge.mark

    def deduct_saving(self, saving: Decimal) -> OpenDue:
        """Return the debt less what the family discount takes off when relatives are renewed with it."""
        if not saving:
            return self
        expected = max(self.expected - saving, ZERO)
        return replace(
            self, charge=self.charge.lower(saving), expected=expected, family_reduction=self.family_reduction + saving
        )


class PaymentScope(enum.Enum):
    """List what the payment form may tick at first among its payers' debts."""

    SEASON = enum.auto()
    EARLIER_SEASONS = enum.auto()
    CALLED_DUES = enum.auto()  # all that is owed today, whatever its season; nobody is renewed
    NOTHING = enum.auto()


class PaymentChoices(Struct, frozen=True, kw_only=True):
    """Hold what a payment is for.

    ``with_family`` lists the debts and renewals of each housemate, unticked. Without it, as on the command line, those
    who share a household rate are renewed together.
    """

    scope: PaymentScope = PaymentScope.SEASON
    with_family: bool = False
    kept_ids: frozenset[int] = frozenset()  # housemates who were ticked before the date changed the season
    ticks: Mapping[int, bool] = msgspec.field(default_factory=dict)  # what the user ticked or unticked, by debt id


class PaymentDraft(Struct, frozen=True, kw_only=True):
    """Hold the initial data of the payment form: the payer and the open dues, oldest first.

    ``others`` are the open places and sales, which ``owed`` leaves out, like the dues that paying would create. With
    several payers, the values other than the debts are those of the first.
    """

    party_id: int | None  # None for a debtor who is not in the directory
    number: str
    name: str
    dues: tuple[OpenDue, ...]
    credit: Decimal
    owed: Decimal
    currency: str
    others: tuple[OpenDue, ...] = ()
    year: int | None = None  # the starting year of the season that was asked for
    payer_ids: Mapping[int, int] = msgspec.field(
        default_factory=dict
    )  # by debt id, the payer who owes it or whose relative does

    @property
    def expected(self) -> Decimal:
        """Return the amount that is suggested at first."""
        return sum((due.expected for due in self.list_ticked({})), ZERO)

    def list_ticked(self, ticks: Mapping[int, bool]) -> list[OpenDue]:
        """List the debts to pay, given the user's ticks by debt id.

        Each season to renew was loaded with its member's whole credit deducted. Only the first ticked can use that
        credit, so it is added back to the following ones. Relatives who are renewed together get the family discount.
        """
        dues = []
        used_credits: dict[int, Decimal] = {}  # by party id
        for due in (*self.dues, *self.others):
            charge = due.charge
            if not ticks.get(charge.id, due.is_proposed):
                continue

            added_back = ZERO
            if isinstance(charge.id, ExpectedDueId):
                used = used_credits.get(charge.id.party_id, ZERO)
                added_back = min(used, charge.paid)
                used_credits[charge.id.party_id] = used + charge.paid - added_back
            charge = replace(charge, paid=charge.paid - added_back)
            dues.append(replace(due, charge=charge, expected=due.expected + added_back))

        savings = compute_savings({due.charge.id: due.charge.family_offer for due in dues})
        return [due.deduct_saving(savings.get(due.charge.id, ZERO)) for due in dues]
