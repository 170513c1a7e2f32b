"""Define the proposals that bank line matching returns, with their shares and clues."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any, Literal, NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.features.bank.rules.matching_types import (
    Counterpart,
    MatchableDue,
    MatchablePayment,
    RecordedRefund,
    TypedTransaction,
    UnmatchedDeposit,
)
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from secretariat.features.ledger.rules.result_parts import GENERAL_RUNNING, ResultPart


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


# Minimum scores, out of 100, for a proposal to be accepted in bulk and to be labelled probable.
CERTAIN_SCORE = 95


PROBABLE_SCORE = 80


NAMED_SCORE = 60
"""Minimum score of a proposal supported by more than the amount: at least a partial name."""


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
    names the payment that it follows, or the paid due that it lowers. A classed share has a counterpart, and may name
    a party and an event. ``name``, ``number`` (a reference, or a season), ``cheque_number`` and ``left`` (the
    receivable's balance afterwards) are for display.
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
    part: ResultPart = GENERAL_RUNNING
    year: int | None = None
    cheque_number: str = ""

    @property
    def category_key(self) -> CategoryKey | None:
        return self.counterpart.key if self.counterpart else None

    @property
    def is_due_refund(self) -> bool:
        return self.kind is MatchKind.CREDIT and self.receivable_id is not None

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
    is_deposit: bool = False  # it confirms cheques or slips that the line may have deposited
    is_paid_twice: bool = False  # an earlier line seems to be the same payment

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
    line: only the user knows whether that is the same money. Nor can a line tell a refund of dues from one of expenses.
    """
    if not proposals:
        return False

    first = proposals[0]
    if first.score < NAMED_SCORE or first.lacks_payments or first.shares[0].is_due_refund:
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
        MatchKind.PAYMENT,
        payment.amount,
        transaction_id=payment.id,
        name=payment.name,
        number=payment.number,
        cheque_number=payment.cheque_number,
    )


def build_refund_share(refund: RecordedRefund) -> BankLineShare:
    """Build the share that confirms a recorded refund."""
    return BankLineShare(
        MatchKind.CREDIT, refund.amount, transaction_id=refund.id, name=refund.name, number=refund.number
    )


def build_slip_share(slip: UnmatchedDeposit) -> BankLineShare:
    """Build the share that confirms a deposit slip."""
    return BankLineShare(MatchKind.SLIP, slip.total, transaction_id=slip.id, number=slip.number)


def build_typed_share(typed: TypedTransaction) -> BankLineShare:
    """Build the share that confirms an income, an expense or a transfer."""
    share = BankLineShare(MatchKind.CLASSED, typed.amount, transaction_id=typed.id, counterpart=typed.counterpart)
    return share._replace(label=typed.name, name=typed.payer)
