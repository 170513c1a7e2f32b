"""Define the plain values that bank line matching takes, and the proposals that it returns."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from typing import Any, Literal, NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey


class MatchKind(enum.StrEnum):
    """List the things that all or part of a bank line can stand for."""

    PAYMENT = "payment"
    """Money that settles what is owed either way, or that is kept as credit."""
    SLIP = "slip"
    CLASSED = "classed"
    """An income, an expense or a transfer."""
    IGNORED = "ignored"
    BOUNCE = "bounce"
    """A payment returned unpaid by the bank."""
    REFUND = "refund"
    """A payment refunded by the association."""
    CREDIT = "credit"
    """Refunded credit; the original payment remains valid."""


class Counterpart(NamedTuple):
    """Describe a category or, with ``account_kind``, the other account of a transfer.

    An account without an id is created when it is first used.
    """

    name: str
    category_id: int | None = None
    key: CategoryKey | None = None
    is_income: bool | None = None
    account_id: int | None = None
    account_kind: AccountKind | None = None

    def accepts(self, amount: Decimal) -> bool:
        """Return whether it may be offered for an amount: money going out is never an income."""
        return amount > 0 or not self.is_income

    def can_be_chosen(self, amount: Decimal) -> bool:
        """Return whether the user may pick it for an amount. For money going out, the gifts stand for a refund."""
        return self.key is not CategoryKey.BAD_DEBTS and (self.accepts(amount) or self.key is CategoryKey.GIFTS)


def choose_category_key(key: CategoryKey, amount: Decimal) -> CategoryKey:
    """Return the category that a shortcut means for an amount: events have one on each side."""
    return CategoryKey.EVENT_COSTS if key is CategoryKey.EVENTS and amount < 0 else key


class BankMovement(NamedTuple):
    """Describe a bank line, or a HelloAsso line if ``is_online``; incoming amounts are positive."""

    id: int
    booked_on: date
    amount: Decimal
    text: str
    payer: str = ""
    iban: str = ""
    email: str = ""
    reference: str = ""
    is_online: bool = False
    account_id: int = 0


def build_outsider_id(rank: int) -> int:
    """Build an id that no party has, for the debtor or creditor of this rank among those outside the directory."""
    return -1 - rank


def is_party_id(payer_id: int) -> bool:
    """Return whether a payer's id is that of a party, and not one from ``build_outsider_id``."""
    return payer_id > 0


class MatchableMember(NamedTuple):
    """Describe a possible payer; ``people`` are contact names, ``identifiers`` the IBAN and e-mails.

    A debtor or creditor who is not in the directory has an id from ``build_outsider_id``.
    """

    id: int
    name: str
    short_name: str = ""
    group_id: int | None = None
    people: tuple[str, ...] = ()
    identifiers: tuple[str, ...] = ()
    is_member: bool = True
    former_names: tuple[str, ...] = ()
    child_ids: tuple[int, ...] = ()  # of the minors whose guardian this is


class MatchableDue(NamedTuple):
    """Describe a due or another receivable, with its signed unpaid amount (``left``) and instalments (``parts``).

    ``year`` is the starting year of a due's season, or the calendar year in which another receivable was called.
    """

    id: int
    party_id: int
    reference: str
    year: int
    called_on: date
    left: Decimal
    invoice: str = ""
    parts: tuple[Decimal, ...] = ()
    label: str = ""  # the year of a due, the description of another receivable
    covered_ids: tuple[int, ...] = ()  # who else may pay it: the rest of a household, a participant's organisation
    category: CategoryKey | None = CategoryKey.DUES
    participant: str = ""  # who has a place, which their organisation may owe
    renewed_on: date | None = None  # of an enrolment made before its season
    starts_on: date | None = None  # of that season, in a club

    @property
    def is_in_directory(self) -> bool:
        return is_party_id(self.party_id)


class UncalledDue(NamedTuple):
    """Describe the due that enrolling a member for the season starting in ``year`` would create, net of her credit.

    ``amount`` is None if the scale cannot determine it. A member of unknown headcount also has one entry per
    ``bracket`` and ``price``.
    """

    party_id: int
    year: int
    amount: Decimal | None
    price: Decimal | None = None
    bracket: str = ""
    label: str = ""  # of the year
    starts_on: date = date.min
    covered_ids: tuple[int, ...] = ()  # the rest of the household
    last_on: date = date.max  # a later line pays it only by naming its season


class MatchablePayment(NamedTuple):
    """Describe a recorded payment with the members and dues that it covers."""

    id: int
    number: str
    name: str
    paid_on: date
    amount: Decimal
    party_ids: tuple[int, ...] = ()
    due_ids: tuple[int, ...] = ()
    cheque_number: str = ""
    is_cheque: bool = False
    is_awaited: bool = True  # it has no bank line or deposit slip yet
    is_spare: bool = False  # it is allocated to nothing
    is_transfer: bool = False
    is_cash: bool = False
    ended_on: date | None = None  # the date of its reversal
    is_reversal_matched: bool = False
    refunded: Decimal = Decimal(0)
    account_id: int | None = None  # None for a default account, so that any account's line may confirm it
    reference: str = ""
    purposes: tuple[CategoryKey | None, ...] = (CategoryKey.DUES,)
    is_from_order: bool = False  # so a website gave its date


class UnmatchedDeposit(NamedTuple):
    """Describe a deposit slip that has no bank line yet."""

    id: int
    number: str
    deposited_on: date
    total: Decimal
    cheque_count: int


class TypedTransaction(NamedTuple):
    """Describe an income, an expense or one side of a transfer that no line of ``account_id`` has confirmed.

    ``is_movable`` means that this is the default account, so that another bank account's line may confirm it.
    """

    id: int
    account_id: int
    booked_on: date
    amount: Decimal
    name: str
    counterpart: Counterpart | None = None
    party_id: int | None = None
    payer: str = ""
    is_movable: bool = False


class MatchableCredit(NamedTuple):
    """Describe a payment's unallocated credit or, with ``refund_id``, a refund without a bank line yet."""

    payment_id: int
    number: str
    party_id: int | None
    name: str
    amount: Decimal
    refund_id: int | None = None
    refunded_on: date | None = None


class MemberHeldCheque(NamedTuple):
    """Describe a member's cheque that is not to be deposited before ``until``."""

    party_id: int
    amount: Decimal
    until: date


class StatedPayout(NamedTuple):
    """Describe the payments, made from ``first_on`` to ``last_on``, that HelloAsso says it paid out on one day."""

    paid_out_on: date
    amount: Decimal
    first_on: date
    last_on: date


class PastMatch(NamedTuple):
    """Describe an earlier bank line with the members that it paid for, or with its single counterpart."""

    line: BankMovement
    party_ids: tuple[int, ...] = ()
    counterpart: Counterpart | None = None
    label: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MatchingContext:
    """Hold everything that bank lines may be matched with.

    ``dues`` and ``past_matches`` are sorted oldest first. ``receivables`` holds all but dues, and ``online``
    HelloAsso's daily totals. ``open_on`` is the first date that is not locked.
    """

    members: Sequence[MatchableMember] = ()
    dues: Sequence[MatchableDue] = ()
    uncalled: Sequence[UncalledDue] = ()
    payments: Sequence[MatchablePayment] = ()
    deposit_slips: Sequence[UnmatchedDeposit] = ()
    credits: Sequence[MatchableCredit] = ()
    held_cheques: Sequence[MemberHeldCheque] = ()
    receivables: Sequence[MatchableDue] = ()
    typed: Sequence[TypedTransaction] = ()
    categories: Mapping[CategoryKey, Counterpart] = field(default_factory=dict)
    accounts: Sequence[Counterpart] = ()
    past_matches: Sequence[PastMatch] = ()
    online: Sequence[tuple[date, Decimal]] = ()
    online_balances: Mapping[int, Decimal] = field(default_factory=dict)  # in the ledger, by account id
    payouts: Sequence[StatedPayout] = ()
    open_on: date = date.min
    today: date = date.min


# Minimum scores, out of 100, for a proposal to be accepted in bulk and to be labelled probable.
CERTAIN_SCORE = 95
PROBABLE_SCORE = 80

NAMED_SCORE = 60
"""Minimum score of a proposal supported by more than the amount: at least a partial name."""
PAID_TWICE_MESSAGE = N_("an earlier line seems to be the same payment")


class ClueTopic(TextChoices):
    """List the parts of a bank line that a clue can concern."""

    PAYER = "payer", N_("Payer")
    AMOUNT = "amount", N_("Amount")
    REFERENCE = "reference", N_("Reference")
    NAME = "name", N_("Name")
    TEXT = "text", N_("Text")
    DATE = "date", N_("Date")


class MatchProof(TextChoices):
    """List the reasons why a proposal can be certain."""

    REFERENCE = "reference", N_("Reference found")
    PAYER = "payer", N_("Known payer")
    EMAIL = "email", N_("E-mail and amount")
    NUMBER = "number", N_("Number and amount")
    HABIT = "habit", N_("As in {month}")
    TICKET = "ticket", N_("Registration found")
    TYPED = "typed", N_("Already entered")
    PAYOUT = "payout", N_("HelloAsso payout")
    FEE = "fee", N_("Payment fee")
    GIFT = "gift", N_("HelloAsso gift")


class Clue(NamedTuple):
    """Hold evidence for, against or neutral to a proposal, as an ``N_`` message with unformatted values."""

    about: ClueTopic
    verdict: Literal["for", "open", "against"]
    message: str
    values: Mapping[str, Any] = {}


class BankLineShare(NamedTuple):
    """Assign a signed part of a bank line to the existing transaction ``transaction_id``, or to a new one.

    A new payment names its receivable, or its member: her season is then paid first and the rest becomes credit.
    ``is_called`` first enrols her for the season starting in ``year``; ``is_credit`` pays no due. A bounce or a refund
    names the payment that it follows. A classed share has a counterpart, and may name a party and an event. ``name``,
    ``number`` (a reference, or the season of an enrolment) and ``left`` (the receivable's balance afterwards) are for
    display.
    """

    kind: MatchKind
    amount: Decimal
    party_id: int | None = None
    receivable_id: int | None = None
    payment_id: int | None = None
    transaction_id: int | None = None
    counterpart: Counterpart | None = None
    label: str = ""
    name: str = ""
    number: str = ""
    left: Decimal | None = None
    is_called: bool = False
    is_credit: bool = False
    event_id: int | None = None
    year: int | None = None

    @property
    def category_key(self) -> CategoryKey | None:
        return self.counterpart.key if self.counterpart else None

    @property
    def account_kind(self) -> AccountKind | None:
        """Return the kind of the other account, if this is a transfer."""
        return self.counterpart.account_kind if self.counterpart else None


class BankMatchProposal(NamedTuple):
    """Propose shares that add up to a bank line. A ``proof`` makes it certain unless it has a rival."""

    shares: tuple[BankLineShare, ...]
    score: int
    clues: tuple[Clue, ...] = ()
    proof: MatchProof | None = None
    is_postdated: bool = False  # it confirms money that is dated long after the line

    @property
    def is_certain(self) -> bool:
        return self.score >= CERTAIN_SCORE

    @property
    def lacks_payments(self) -> bool:
        """Return whether this is a HelloAsso payout whose individual payments were not imported."""
        return self.shares[0].account_kind is AccountKind.ONLINE and any(
            clue.verdict == "against" for clue in self.clues
        )


def needs_explicit_choice(proposals: Sequence[BankMatchProposal]) -> bool:
    """Return whether the best proposal is too doubtful to be preselected.

    That is so if only the amount supports it, if the next one scores the same, or if it is a payout whose payments are
    missing, which would leave paid dues open. It is also so if one of the first two is money dated long after the
    line: only the user knows whether that is the same money.
    """
    if not proposals:
        return False

    first = proposals[0]
    if first.score < NAMED_SCORE or first.lacks_payments:
        return True
    if len(proposals) == 1:
        return False

    second = proposals[1]
    if first.is_postdated and second.score >= NAMED_SCORE:
        return True
    if second.is_postdated and not first.shares[0].transaction_id:
        return True
    return second.score == first.score


def attribute_to_payer(share: BankLineShare, proposals: Sequence[BankMatchProposal]) -> BankLineShare:
    """Put an income under the person whom a line's proposals recognise as its payer, if there is exactly one."""
    topics = (ClueTopic.NAME, ClueTopic.PAYER)
    names: dict[int, str] = {}
    for proposal in proposals:
        if any(clue.about in topics and clue.verdict == "for" for clue in proposal.clues):
            names |= {part.party_id: part.name for part in proposal.shares if part.party_id}

    if len(names) != 1 or share.amount <= 0 or share.account_kind:
        return share
    ((party_id, name),) = names.items()
    return share._replace(party_id=party_id, name=name)


def build_name_clue(name: str) -> Clue:
    """Build the clue that a bank line's text contains the payer's name."""
    return Clue(ClueTopic.NAME, "for", N_("“{name}” is in the description"), {"name": name})


def build_category_share(amount: Decimal, counterpart: Counterpart, label: str = "") -> BankLineShare:
    """Build a share that assigns an amount to a category, or to another account."""
    return BankLineShare(MatchKind.CLASSED, amount, counterpart=counterpart, label=label)


def build_receivable_share(receivable: MatchableDue, amount: Decimal, name: str) -> BankLineShare:
    """Build a share that settles all or part of a receivable; only a due has no label."""
    return BankLineShare(
        MatchKind.PAYMENT,
        amount,
        receivable.party_id if receivable.is_in_directory else None,
        receivable.id,
        label="" if receivable.category is CategoryKey.DUES else receivable.label,
        name=receivable.participant or name,
        number=receivable.reference,
        left=receivable.left - amount,
    )


def build_payment_share(payment: MatchablePayment) -> BankLineShare:
    """Build the share that confirms a recorded payment."""
    return BankLineShare(
        MatchKind.PAYMENT, payment.amount, transaction_id=payment.id, name=payment.name, number=payment.number
    )


def build_slip_share(slip: UnmatchedDeposit) -> BankLineShare:
    """Build the share that confirms a deposit slip."""
    return BankLineShare(MatchKind.SLIP, slip.total, transaction_id=slip.id, number=slip.number)


def build_typed_share(typed: TypedTransaction) -> BankLineShare:
    """Build the share that confirms an income, an expense or a transfer."""
    share = BankLineShare(MatchKind.CLASSED, typed.amount, transaction_id=typed.id, counterpart=typed.counterpart)
    return share._replace(label=typed.name, name=typed.payer)
