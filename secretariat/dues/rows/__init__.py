"""What screens, lists and papers receive about dues: frozen rows, ready to be shown."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from fractions import Fraction

from secretariat.base.errors import Refusal
from secretariat.base.i18n import pgettext
from secretariat.dues.rules import ZERO, Charge, Ending, LineKind, PaymentMethod, Prorata, Standing
from secretariat.dues.rules.instalments import Part
from secretariat.dues.rules.reductions import Reduction
from secretariat.dues.rules.scales import ScaleLineRow
from secretariat.members.rows import Reader


@dataclass(frozen=True, slots=True, kw_only=True)
class DueChange:
    """What a due was raised or lowered by, and since when."""

    kind: LineKind
    amount: Decimal
    reason: str
    noted_on: date
    former_headcount: int | None = None  # where another one was declared


@dataclass(frozen=True, slots=True, kw_only=True)
class DueRow:
    """One due of a campaign as the list of dues shows it on a day."""

    id: int
    version: int
    party_id: int
    number: str
    name: str
    sort_key: str
    reference: str
    year: int
    label: str  # of the year, « 2026-2027 »
    category: str
    bracket: str
    headcount: int | None
    full_amount: Decimal
    called: Decimal
    paid: Decimal
    balance: Decimal
    overdue: Decimal  # the part of the balance whose day has passed
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date  # of the next instalment, where some were agreed
    instalments: tuple[Part, ...]
    standing: Standing
    last_paid_on: date | None
    last_sent_on: date | None
    reminded_on: date | None
    promised_on: date | None
    debited_on: date | None  # a direct debit is planned for then
    is_disputed: bool
    kept_until: date | None  # a cheque for it is kept until then
    has_left: bool
    is_cancelled: bool
    lines: tuple[DueChange, ...]
    reason: str
    search_key: str
    invoice: str = ""  # the number of the one that stands
    reduction_percent: int | None = None

    @property
    def reduction(self) -> str:
        """The name of the rule that lowered it when it was called, if one did."""
        return self.lines[0].reason if self.reduction_percent and self.lines else ""

    @property
    def corrections(self) -> tuple[DueChange, ...]:
        """What other headcounts changed of it."""
        return tuple(line for line in self.lines if line.former_headcount is not None)

    def asked_now(self) -> DueRow:
        """The same without what has its day still to come, as a reminder asks for it."""
        return replace(self, called=self.called - self.balance + self.overdue, balance=self.overdue)


def state_word(row: DueRow) -> str:
    """« En retard », « Réglée », « Annulée »…"""
    if row.is_cancelled:
        return pgettext("dues", "Cancelled")
    return {
        Standing.UP_TO_DATE: pgettext("dues", "Paid"),
        Standing.PARTLY: pgettext("dues", "Partly paid"),
        Standing.DUE: pgettext("dues", "To come"),
        Standing.LATE: pgettext("dues", "Late"),
        Standing.EXEMPT: pgettext("dues", "Exempt"),
        Standing.NOT_CALLED: pgettext("dues", "Not called"),
    }[row.standing]


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignRow:
    """One campaign, for lists and choices."""

    id: int
    version: int
    year: int
    label: str
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int
    prorata: Prorata
    sent_on: date | None
    closed_on: date | None

    @property
    def is_open(self) -> bool:
        return self.closed_on is None


@dataclass(frozen=True, slots=True, kw_only=True)
class Figure:
    """An amount and the number of dues it comes from."""

    amount: Decimal = ZERO
    count: int = 0

    def exchanged(self, gone: Figure, come: Figure) -> Figure:
        """This figure without some of its dues, and with others."""
        return Figure(amount=self.amount - gone.amount + come.amount, count=self.count - gone.count + come.count)


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignFigures:
    """What a campaign has called, what came in, what is to come and what is late on a day.

    ``collected.count`` counts the dues paid in full; ``partly_count`` those paid in part, late or not.
    """

    called: Figure
    collected: Figure
    to_come: Figure
    late: Figure
    partly_count: int

    def exchanged(self, gone: CampaignFigures, come: CampaignFigures) -> CampaignFigures:
        """These figures without some of their dues, and with others."""
        return CampaignFigures(
            called=self.called.exchanged(gone.called, come.called),
            collected=self.collected.exchanged(gone.collected, come.collected),
            to_come=self.to_come.exchanged(gone.to_come, come.to_come),
            late=self.late.exchanged(gone.late, come.late),
            partly_count=self.partly_count - gone.partly_count + come.partly_count,
        )

    @property
    def share(self) -> Fraction:
        """The part that came in, in whole hundredths rounded down: « 100 % » once everything has."""
        whole = Fraction(self.collected.amount) / Fraction(self.called.amount) if self.called.amount else Fraction(1)
        return Fraction(int(whole * 100), 100)


@dataclass(frozen=True, slots=True, kw_only=True)
class LateYear:
    """What is late of one year's dues, reminded or not: who gets a letter is said by the ``DebtsSheet``."""

    year: int
    figure: Figure


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignSheet:
    """Everything the campaign's screen shows on a day; ``campaign`` is nothing before the first one.

    ``late`` is what is owed of every year, the latest first: calling another year settles nothing. It adds up the dues
    ``overdue``.
    """

    campaign: CampaignRow | None
    campaigns: tuple[CampaignRow, ...]
    figures: CampaignFigures
    rows: tuple[DueRow, ...]
    uncalled_count: int
    has_scale: bool
    has_members: bool
    currency: str
    on: date
    late: tuple[LateYear, ...] = ()
    overdue: tuple[DueRow, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class RefundRow:
    """Credit that was paid back."""

    id: int
    refunded_on: date
    amount: Decimal
    method: PaymentMethod


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentRow:
    """One payment as the list of payments shows it; a cancelled one stays with its number."""

    id: int
    version: int
    party_id: int | None  # nobody whom the file knows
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
    slip_id: int | None = None
    slip: str = ""  # its number
    ending: Ending | None = None
    refunds: tuple[RefundRow, ...] = ()
    is_waiting: bool = False  # a cheque that could go to the bank, and is on no slip

    @property
    def received(self) -> Decimal:
        """What the association has of it: nothing of a cheque that is kept, nor of what was cancelled or refunded."""
        if self.cancelled_on or self.kept_until:
            return ZERO
        return self.amount - sum(each.amount for each in self.refunds) if self.refunds else self.amount

    @property
    def is_received(self) -> bool:
        """Whether it has anything of it."""
        return bool(self.received)


@dataclass(frozen=True, slots=True, kw_only=True)
class Payer:
    """A member who paid, or for whom somebody did: the payments and the dues that they went to, the oldest first."""

    reader: Reader
    payments: tuple[PaymentRow, ...]
    dues: tuple[DueRow, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenDue:
    """A due that still owes something, offered to a payment."""

    charge: Charge
    reference: str
    label: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PaymentDraft:
    """What the entry of a payment starts from: the member, what is owed, oldest first, and the banks met before.

    ``expected`` is the amount that is proposed, as in a pile.
    """

    party_id: int
    number: str
    name: str
    dues: tuple[OpenDue, ...]
    credit: Decimal
    owed: Decimal
    expected: Decimal
    banks: tuple[str, ...]
    currency: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PayerRow:
    """A member who may pay, or who left and may still owe, for the field that chooses one; ``people`` are those of an
    organisation."""

    party_id: int
    number: str
    name: str
    sort_key: str
    search_key: str
    people: tuple[str, ...] = ()
    has_left: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ScaleRow:
    """A scale with its lines in the order of the categories, and the years it was used for."""

    id: int
    version: int
    name: str
    effective_on: date
    prorata: Prorata
    lines: tuple[ScaleLineRow, ...]
    years: tuple[int, ...]
    reductions: tuple[Reduction, ...] = ()
    resolution_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class LeftOut:
    """An active member whom a campaign cannot call, with what to do about it."""

    party_id: int
    membership_id: int
    number: str
    name: str
    problem: Refusal


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignPreview:
    """What a campaign would call: nothing is written. ``by_category`` maps its name to count and amount."""

    count: int
    total: Decimal
    exempt_count: int
    reduced_count: int
    left_out: tuple[LeftOut, ...]
    by_category: Mapping[str, Figure] = field(default_factory=dict)
    reductions: Figure = Figure()  # what rules take off; the other amounts are without it
    currency: str = "EUR"


@dataclass(frozen=True, slots=True, kw_only=True)
class CampaignDraft:
    """What a new campaign starts from; ``scale_id`` is nothing while there is no scale."""

    year: int
    label: str
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int | None
    prorata: Prorata
    scales: tuple[ScaleRow, ...]
    currency: str
