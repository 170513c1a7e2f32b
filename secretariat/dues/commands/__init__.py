"""What may be asked of dues; each request checks and spells its own fields."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.dues.commands.scales import CorrectCalls as CorrectCalls
from secretariat.dues.commands.scales import DeleteScale as DeleteScale
from secretariat.dues.commands.scales import NoteHeadcounts as NoteHeadcounts
from secretariat.dues.commands.scales import SaveScale as SaveScale
from secretariat.dues.commands.scales import TieScale as TieScale
from secretariat.dues.commands.scales import TryScale as TryScale
from secretariat.dues.rules import Ending, LineKind, PaymentMethod, Prorata
from secretariat.dues.rules.instalments import Part
from secretariat.dues.rules.invoices import Taxation

_REASON_WANTED = N_("Say why in a few words: the reason is kept in the history.")


@dataclass(frozen=True, slots=True, kw_only=True)
class CallDues:
    """Call the dues of one membership year from all active members. Raises ``Invalid``."""

    year: int
    label: str = ""
    starts_on: date
    ends_on: date
    called_on: date
    due_on: date
    scale_id: int
    prorata: Prorata = Prorata.NONE

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("label")
        check.word("prorata", Prorata)
        if self.ends_on <= self.starts_on:
            check.refuse("ends_on", N_("The year ends before it starts: correct one of the two days."))
        if self.due_on < self.called_on:
            check.refuse("due_on", N_("The due date comes before the call: choose a later day."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class CallMissing:
    """Add to a campaign the members it has not called yet: who joined since, whose headcount was missing."""

    campaign_id: int
    called_on: date
    due_on: date

    def __post_init__(self) -> None:
        _check_term(self.called_on, self.due_on)


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordPayment:
    """Money received from a member, or from a ``payer`` whom the file does not know. Raises ``Invalid``.

    ``allocation`` gives amounts by due id, also of other members; without it the payer's oldest dues are paid first.
    What exceeds the dues is refused unless ``keep_credit``: it then waits for the member's next dues. The same amount
    of the same day is refused unless it ``is_another`` payment; so is what a kept cheque pays already, and a payment
    typed while the member ``owed`` something else. The same cheque of the same bank is always refused. An ``operation``
    is recorded once, however often it is asked for. A cheque with a later day in ``deposit_from`` is kept until its
    slip.
    """

    party_id: int | None = None
    payer: str = ""
    operation: str | None = None
    deposit_from: date | None = None
    paid_on: date
    amount: Decimal
    method: PaymentMethod = PaymentMethod.TRANSFER
    cheque_number: str = ""
    bank: str = ""
    reference: str = ""
    note: str = ""
    allocation: Mapping[int, Decimal] | None = None
    keep_credit: bool = False
    owed: Decimal | None = None
    is_another: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all()
        check.read("cheque_number", _cheque_number)
        check.word("method", PaymentMethod)
        if self.amount <= 0:
            check.refuse("amount", N_("Type the amount received."))
        if self.party_id is None and not self.payer:
            check.refuse("party_id", N_("Choose who pays."))
        if self.deposit_from is not None and self.method is not PaymentMethod.CHEQUE:
            check.refuse("deposit_from", N_("Only a cheque is kept until another day."))
        check.finish()


def _cheque_number(typed: str) -> str:
    """« n° 12 345 » is 12345: the same cheque is known however it is typed."""
    found = re.fullmatch(r"(?:n[°ºo]?\.?)?\s*([\d\s]+)", typed, re.IGNORECASE)
    return "".join(found[1].split()) if found else typed


@dataclass(frozen=True, slots=True, kw_only=True)
class CorrectPayment:
    """Write a ``payment`` over the one that was mistyped."""

    id: int
    version: int
    payment: RecordPayment


@dataclass(frozen=True, slots=True, kw_only=True)
class SharePayment:
    """Let what a payment holds as credit go to dues, of whomever they are: amounts by due id."""

    id: int
    version: int
    allocation: Mapping[int, Decimal]


@dataclass(frozen=True, slots=True, kw_only=True)
class AssignPayment:
    """Put a payment under the member whose it is."""

    id: int
    version: int
    party_id: int


@dataclass(frozen=True, slots=True, kw_only=True)
class BankCheque:
    """Note that a cheque was brought to the bank without a slip of ours."""

    id: int
    version: int
    banked_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class CancelPayment:
    """Cancel a payment with its reason: it keeps its number and pays nothing any more.

    ``ended_on`` is the day on which the money went back, as the bank says it; today unless told. ``ending`` says
    how it did. Without either it was a mistake, which counts for no day that is open.
    """

    id: int
    version: int
    reason: str
    ended_on: date | None = None
    ending: Ending | None = None

    def __post_init__(self) -> None:
        _check_reason(self)


@dataclass(frozen=True, slots=True, kw_only=True)
class RefundCredit:
    """Note that credit of the payment of ``id`` was paid back, on a day and by a means. Raises ``Invalid``."""

    id: int
    version: int
    amount: Decimal
    refunded_on: date
    method: PaymentMethod = PaymentMethod.TRANSFER

    def __post_init__(self) -> None:
        if self.amount <= 0:
            raise Invalid({"amount": Refusal(N_("Type the amount that was paid back, for example 280."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class CancelDue:
    """Cancel a due for which nothing was received, with its reason."""

    id: int
    version: int
    reason: str

    def __post_init__(self) -> None:
        _check_reason(self)


@dataclass(frozen=True, slots=True, kw_only=True)
class AdjustDue:
    """Change what one member owes, with its reason: a reduction, or a waiver. What was paid above may be kept."""

    id: int
    version: int
    amount: Decimal
    reason: str
    keep_credit: bool = False

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("reason")
        check.require("reason", _REASON_WANTED)
        if self.amount < 0:
            check.refuse("amount", N_("An amount of dues cannot be negative: type 0 for no dues."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class AddLines:
    """Add to a due, or take off it, with the reason: an amount for each kind of line, what is taken off included.

    ``vat_rate`` adds the tax on all that the due then amounts to.
    """

    id: int
    version: int
    amounts: Mapping[LineKind, Decimal] = field(default_factory=dict)
    vat_rate: Decimal | None = None
    reason: str = ""

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("reason")
        if not self.amounts and self.vat_rate is None:
            check.refuse("amounts", N_("Say what is added or taken off."))
        if any(amount <= 0 for amount in self.amounts.values()) or (self.vat_rate is not None and self.vat_rate <= 0):
            check.refuse("amounts", N_("Type an amount above zero: a reduction is taken off by itself."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class AgreeInstalments:
    """Let what is left of a due be paid in parts, each by its day; none at all asks for the whole again."""

    id: int
    version: int
    parts: tuple[Part, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class FollowDue:
    """Note a dispute, the day promised or that of a direct debit; nothing is reminded meanwhile (COT-8)."""

    id: int
    version: int
    is_disputed: bool = False
    promised_on: date | None = None
    debited_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteExchange:
    """Keep one line of what was said with a member who owes; a day promised holds for all that is late."""

    party_id: int
    text: str
    promised_on: date | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("text")
        check.require("text")
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class CloseCampaign:
    """Close a year: nobody is called any more; what is unpaid stays owed and can still be paid."""

    id: int
    version: int


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkCallsSent:
    """Note the day on which the calls were sent: from then on the campaign is no longer undone."""

    id: int
    version: int
    sent_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class IssueInvoices:
    """Give each of these dues its invoice; ``order_reference`` is what the member wants to read on it."""

    due_ids: tuple[int, ...]
    taxation: Taxation
    order_reference: str = ""

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("order_reference")
        check.word("taxation", Taxation)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class CreditInvoice:
    """Cancel an invoice by a credit note, with its reason."""

    id: int
    reason: str

    def __post_init__(self) -> None:
        _check_reason(self)


def _check_reason(request: CancelPayment | CancelDue | CreditInvoice) -> None:
    check = FieldCheck(request)
    check.squeeze("reason")
    check.require("reason", _REASON_WANTED)
    check.finish()


def _check_term(called_on: date, due_on: date) -> None:
    if due_on < called_on:
        raise Invalid({"due_on": Refusal(N_("The due date comes before the call: choose a later day."))})
