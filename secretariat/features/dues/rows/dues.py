"""Define the frozen rows of dues, campaigns and payments used by screens, lists and documents."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import NamedTuple, Self

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.rules.expected_payments import ScheduledInstalment
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.rules.reductions import Reduction
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import Charge, DuesOrigin, DuesStatus, Prorata
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, PaymentMethod, PaymentReversal
from secretariat.features.members.rows import MemberAddressee


@dataclass(frozen=True, slots=True, kw_only=True)
class DueChange:
    """Hold a dated increase or decrease of a due."""

    kind: AdjustmentKind
    amount: Decimal
    reason: str
    noted_on: date
    former_headcount: int | None = None  # set for a headcount correction
    is_automatic: bool = False  # it follows from the enrolment; no user entered it


@dataclass(frozen=True, slots=True, kw_only=True)
class CoveredMember:
    """Hold a member for whom another member's household due counts."""

    party_id: int
    number: str
    name: str
    has_left: bool


class OutsiderId(int):
    """Stand for the party id of a debtor or a payer who is not in the directory.

    It is an ``int`` that no party has, so that both kinds share the same mappings. It is negative, as mail expects of
    a guest recipient.
    """

    __slots__ = ()

    @classmethod
    def for_record(cls, record_id: int) -> Self:
        """Return the id of the person who is named on the receivable or the payment ``record_id``."""
        return cls(-record_id)


@dataclass(frozen=True, slots=True, kw_only=True)
class DueRow:
    """Hold a due with its balance and status as of a date.

    Without ``is_due`` it holds a place, a sale or a sponsor's promise: ``label`` then says what it is for, and
    ``party_id`` is an ``OutsiderId`` for a debtor who is not in the directory.
    """

    id: int
    version: int
    party_id: int
    number: str
    name: str
    sort_key: str
    reference: str
    year: int  # the season's starting year
    label: str  # of the season, « 2026-2027 »
    category: str
    bracket: str
    headcount: int | None
    full_amount: Decimal
    called: Decimal
    paid: Decimal
    balance: Decimal
    overdue: Decimal  # the part of ``unpaid`` past its due date
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date  # of the next instalment, where some were agreed
    instalments: tuple[ScheduledInstalment, ...]
    standing: DuesStatus
    last_paid_on: date | None
    last_sent_on: date | None
    reminded_on: date | None
    promised_on: date | None
    debited_on: date | None  # date of a planned direct debit
    is_disputed: bool
    kept_until: date | None  # deposit date of a held cheque for this due
    has_left: bool
    is_cancelled: bool
    lines: tuple[DueChange, ...]
    reason: str
    search_key: str
    invoice: str = ""  # number of the uncancelled invoice
    is_invoice_mailed: bool = False  # it was sent, or is waiting to be
    invoice_sent_on: date | None = None
    reduction_percent: int | None = None
    is_automatic: bool = False  # owed without a call
    awaits_call: bool = False  # enrolled outside the call, and sent none since
    covered: tuple[CoveredMember, ...] = ()  # the other members of a household that shares this due
    awaited_online_until: date | None = None  # HelloAsso should collect another instalment by then
    refused_on: date | None = None  # of an online instalment; set by ``apply_refused_instalments``
    is_due: bool = True
    held: Decimal = ZERO  # the part of the balance that cheques kept for later cover

    @property
    def unpaid(self) -> Decimal:
        """Return what the debtor still has to hand in."""
        return self.balance - self.held

    @property
    def settled(self) -> Decimal:
        """Return what was settled before the import, which is part of neither ``called`` nor ``paid``."""
        return ZERO if self.is_cancelled else sum_settled(self.lines)

    @property
    def can_be_settled(self) -> bool:
        """Return whether the rest may be marked as settled before the import. An invoice or tax needs a payment."""
        has_tax = any(line.kind is AdjustmentKind.VAT for line in self.lines)
        return self.is_due and self.unpaid > 0 and not self.invoice and not has_tax

    @property
    def party_ids(self) -> tuple[int, ...]:
        """Return the ids of all the members for whom the due counts, its holder first."""
        return self.party_id, *(member.party_id for member in self.covered)

    @property
    def names(self) -> str:
        """Return the names of the holder and of the covered members who have not left, as one phrase."""
        others = [member.name for member in self.covered if not member.has_left]
        return format_list([self.name, *others]) if others else self.name

    @property
    def reduction(self) -> str:
        """Return the name of the reduction rule applied when the due was called; empty if none."""
        if not (self.reduction_percent and self.lines):
            return ""

        # The rule leaves no line if the member's discount was better. Its name ends with its percentage.
        first = self.lines[0]
        return first.reason if first.is_automatic and first.reason.endswith("%") else ""

    @property
    def corrections(self) -> tuple[DueChange, ...]:
        """Return the adjustments caused by headcount corrections."""
        return tuple(line for line in self.lines if line.former_headcount is not None)

    def count_cheques_as_paid(self) -> DueRow:
        """Return the due as its debtor sees it, for use in a letter that asks for money."""
        return replace(self, paid=self.paid + self.held, balance=self.unpaid, held=ZERO) if self.held else self

    def limit_to_overdue(self) -> DueRow:
        """Return a copy of the due without the amounts not yet payable, for use in a reminder."""
        return replace(
            self.count_cheques_as_paid(), called=self.called - self.unpaid + self.overdue, balance=self.overdue
        )


def sum_settled(lines: tuple[DueChange, ...]) -> Decimal:
    """Return what a due's adjustments mark as settled before the import."""
    return -sum((line.amount for line in lines if line.kind is AdjustmentKind.SETTLED), ZERO)


def format_due_status(row: DueRow) -> str:
    """Return the translated status of a due, such as « En retard », « Réglée » or « Annulée »."""
    if row.is_cancelled:
        return pgettext("dues", "Cancelled")
    return {
        DuesStatus.UP_TO_DATE: pgettext("dues", "Paid"),
        DuesStatus.CHEQUES_HELD: _("Cheques handed in"),
        DuesStatus.PARTLY: pgettext("dues", "Partly paid"),
        DuesStatus.DUE: pgettext("dues", "To come"),
        DuesStatus.LATE: pgettext("dues", "Late"),
        DuesStatus.EXEMPT: pgettext("dues", "Exempt"),
        DuesStatus.NOT_CALLED: pgettext("dues", "Not requested"),
    }[row.standing]


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignRow:
    """Hold a dues campaign for lists and selectors."""

    id: int
    version: int
    year: int  # the season's starting year
    label: str
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int
    prorata: Prorata
    sent_on: date | None
    closed_on: date | None
    origin: DuesOrigin = DuesOrigin.CALL

    @property
    def is_automatic(self) -> bool:
        """Return whether the members owe this year's dues without a call."""
        return self.origin is DuesOrigin.AUTOMATIC

    @property
    def is_open(self) -> bool:
        return self.closed_on is None


@dataclass(frozen=True, slots=True, kw_only=True)
class DuesTotal:
    """Hold a total amount and the number of dues in it."""

    amount: Decimal = ZERO
    count: int = 0

    def apply_change(self, removed: DuesTotal, added: DuesTotal) -> DuesTotal:
        """Return a new total with ``removed`` subtracted and ``added`` added."""
        return DuesTotal(
            amount=self.amount - removed.amount + added.amount, count=self.count - removed.count + added.count
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignFigures:
    """Hold a campaign's called, collected, upcoming and overdue totals as of a date.

    ``collected.count`` counts the dues paid in full; ``partly_count`` those paid in part, late or not.
    """

    called: DuesTotal
    collected: DuesTotal
    to_come: DuesTotal
    late: DuesTotal
    partly_count: int
    held: Decimal = ZERO  # the part of ``to_come`` that cheques kept for later cover

    def apply_change(self, removed: CampaignFigures, added: CampaignFigures) -> CampaignFigures:
        """Return new campaign totals with ``removed`` subtracted and ``added`` added."""
        return CampaignFigures(
            called=self.called.apply_change(removed.called, added.called),
            collected=self.collected.apply_change(removed.collected, added.collected),
            to_come=self.to_come.apply_change(removed.to_come, added.to_come),
            late=self.late.apply_change(removed.late, added.late),
            partly_count=self.partly_count - removed.partly_count + added.partly_count,
            held=self.held - removed.held + added.held,
        )

    @property
    def share(self) -> Fraction:
        """Return the collected fraction, rounded down to a whole percent so that 100 % means fully paid."""
        ratio = Fraction(self.collected.amount) / Fraction(self.called.amount) if self.called.amount else Fraction(1)
        return Fraction(int(ratio * 100), 100)


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignDetail:
    """Hold a campaign and its dues as of a date; ``campaign`` is None if there is none."""

    campaign: CampaignRow | None
    campaigns: tuple[CampaignRow, ...]
    figures: CampaignFigures
    rows: tuple[DueRow, ...]
    uncalled_count: int
    has_members: bool
    currency: str
    on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class RefundRow:
    """Hold a refund of a payment's credit."""

    id: int
    refunded_on: date
    amount: Decimal
    method: PaymentMethod


class PaymentPart(NamedTuple):
    """Hold what a payment gave to one receivable or category; ``label`` is a year for a due, else a name."""

    amount: Decimal
    label: str
    reference: str = ""  # empty for a category
    is_due: bool = False
    is_gift: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentRow:
    """Hold a payment for the payment list; a cancelled payment stays listed with its number.

    ``parts`` and ``credit`` say where it went; ``allocated_to`` joins the references of the receivables among them.
    """

    id: int
    version: int
    party_id: int | None  # None if the payer is not in the database
    member_number: str
    name: str
    sort_key: str
    number: str
    paid_on: date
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

    @property
    def paid_by(self) -> str:
        """Return the payer's name, followed by the member's if they differ."""
        return f"{self.payer_name} ({self.name})" if self.payer_name else self.name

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
    def is_received(self) -> bool:
        """Return whether the net amount received is not zero."""
        return bool(self.received)


@dataclass(frozen=True, slots=True, kw_only=True)
class Payer:
    """Hold somebody who paid or was paid for, with the payments and the debts that they went to, oldest first."""

    reader: MemberAddressee
    payments: tuple[PaymentRow, ...]
    dues: tuple[DueRow, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenDue:
    """Hold an unpaid due to which a payment can be allocated.

    A due that paying would create has no reference yet, and an ``ExpectedDueId``.
    """

    charge: Charge
    reference: str
    label: str
    held: Decimal = ZERO  # the part of the balance that held cheques will pay
    is_proposed: bool = True  # false for another season than the one being paid
    expected: Decimal = ZERO  # its part of the suggested amount, once it is ticked
    enrollees: Mapping[int, str] = field(default_factory=dict)  # the names of those whom paying it enrols, by party id
    housemate: str = ""  # whose due it is, if not the payer's


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentDraft:
    """Hold the initial data of the payment form: the payer and the open dues, oldest first.

    ``expected`` is the suggested amount, as in batch entry. ``others`` are the open places and sales, which ``owed``
    leaves out, like the dues that paying would create.
    """

    party_id: int
    number: str
    name: str
    dues: tuple[OpenDue, ...]
    credit: Decimal
    owed: Decimal
    expected: Decimal
    currency: str
    others: tuple[OpenDue, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class ScaleRow:
    """Hold a scale with its lines in the order of the categories, and the starting years of its seasons."""

    id: int
    version: int
    name: str
    effective_on: date
    prorata: Prorata
    lines: tuple[ScaleLineRow, ...]
    years: tuple[int, ...]
    reductions: tuple[Reduction, ...] = ()
    late_percent: int | None = None
    late_from: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class UncallableMember:
    """Hold an active member whose dues cannot be computed, with the error to fix."""

    party_id: int
    membership_id: int
    number: str
    name: str
    problem: UserError


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignPreview:
    """Hold the totals that a campaign would call; ``by_category`` is keyed by category name."""

    count: int
    total: Decimal
    exempt_count: int
    reduced_count: int
    left_out: tuple[UncallableMember, ...]
    by_category: Mapping[str, DuesTotal] = field(default_factory=dict)
    reductions: DuesTotal = DuesTotal()  # already deducted from the other amounts
    currency: str = "EUR"


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignDraft:
    """Hold the default values of a new campaign; ``scale_id`` is None if there is no scale."""

    year: int  # the season's starting year
    label: str
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int | None
    prorata: Prorata
    scales: tuple[ScaleRow, ...]
    currency: str


@dataclass(frozen=True, slots=True, kw_only=True)
class SeasonDraft:
    """Hold the season to prepare, with the rates that apply to it so far and the number of members who stay."""

    period: MembershipPeriod
    previous: MembershipPeriod
    has_begun: bool
    is_over: bool
    rates: tuple[Rate, ...]
    member_count: int
    currency: str
    late_joining: LateJoining
    activities: tuple[PricedActivity, ...]
    lasting_discount_count: int
    ending_discount_count: int  # those granted for the previous season only
