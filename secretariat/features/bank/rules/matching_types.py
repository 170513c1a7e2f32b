"""Define the plain values that bank line matching takes, and the proposals that it returns."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any, Literal, NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.finance.rules import PaymentMethod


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


class MatchableMember(NamedTuple):
    """Describe a possible payer; ``people`` are contact names, ``identifiers`` the IBAN and e-mails."""

    id: int
    name: str
    short_name: str = ""
    parent_id: int | None = None
    people: tuple[str, ...] = ()
    identifiers: tuple[str, ...] = ()


class MatchableDue(NamedTuple):
    """Describe a due with its unpaid amount (``left``) and agreed instalments (``parts``)."""

    id: int
    party_id: int
    reference: str
    year: int
    called_on: date
    left: Decimal
    invoice: str = ""
    parts: tuple[Decimal, ...] = ()
    label: str = ""  # of the year
    covered_ids: tuple[int, ...] = ()  # the other members of a household that shares it


class UncalledDue(NamedTuple):
    """Describe the due for ``year`` of a member who joined after the dues were called.

    ``amount`` is None if the scale cannot determine it. A member of unknown headcount also has one entry per
    ``bracket`` and ``price``.
    """

    party_id: int
    year: int
    amount: Decimal | None
    price: Decimal | None = None
    bracket: str = ""
    label: str = ""  # of the year


class MatchablePayment(NamedTuple):
    """Describe a recorded payment with the members and dues that it covers.

    ``is_awaited``: it has no bank line or deposit slip yet. ``is_spare``: it is allocated to no due. ``ended_on``: date
    on which it was reversed. ``is_gone``: the reversal has its bank line. ``refunded``: amount refunded earlier.
    """

    id: int
    number: str
    name: str
    paid_on: date
    amount: Decimal
    party_ids: tuple[int, ...] = ()
    due_ids: tuple[int, ...] = ()
    cheque_number: str = ""
    is_cheque: bool = False
    is_awaited: bool = True
    is_spare: bool = False
    is_transfer: bool = False
    is_cash: bool = False
    ended_on: date | None = None
    is_gone: bool = False
    refunded: Decimal = Decimal(0)


class UnmatchedDeposit(NamedTuple):
    """Describe a deposit slip that has no bank line yet."""

    id: int
    number: str
    deposited_on: date
    total: Decimal
    cheque_count: int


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


class ExpectedTicketPayment(NamedTuple):
    """Describe one expected payment for an event; ``registrations`` holds ``(id, part of the price)`` pairs.

    A transfer matches by one of the ``names``. Money handed over matches by payment method (``means``) from the date
    ``since``. A negative price is a refund, or a bounced cheque if ``is_unpaid``. ``sold_as`` is the ``(order number,
    ticket number)`` of a ticket sold online.
    """

    email: str
    price: Decimal
    title: str
    registrations: tuple[tuple[int, Decimal], ...] = ()
    names: tuple[str, ...] = ()
    means: PaymentMethod | None = None
    since: date = date.min
    is_unpaid: bool = False
    sold_as: tuple[str, str] | None = None


class PastMatch(NamedTuple):
    """Describe an earlier bank line with the members that it paid for, or with its single category."""

    line: BankMovement
    party_ids: tuple[int, ...] = ()
    heading: BankCategory | None = None
    label: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MatchingContext:
    """Hold everything that bank lines may be matched with.

    ``dues`` and ``lessons`` (past matches) are sorted oldest first. ``kept`` lists held cheques, and ``online``
    HelloAsso's daily totals. ``open_on`` is the first date that is not locked.
    """

    members: Sequence[MatchableMember] = ()
    dues: Sequence[MatchableDue] = ()
    uncalled: Sequence[UncalledDue] = ()
    payments: Sequence[MatchablePayment] = ()
    deposit_slips: Sequence[UnmatchedDeposit] = ()
    credits: Sequence[MatchableCredit] = ()
    kept: Sequence[MemberHeldCheque] = ()
    tickets: Sequence[ExpectedTicketPayment] = ()
    lessons: Sequence[PastMatch] = ()
    online: Sequence[tuple[date, Decimal]] = ()
    open_on: date = date.min


CERTAIN_SCORE, PROBABLE_SCORE = 95, 80
"""Minimum scores, out of 100, for a proposal to be accepted in bulk and to be labelled probable."""
NAMED_SCORE = 60
"""Minimum score of a proposal supported by more than the amount: at least a partial name."""
PAID_TWICE_MESSAGE = N_("an earlier line seems to pay the same")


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

    REFERENCE = "reference", N_("Reference read")
    PAYER = "payer", N_("Payer known")
    EMAIL = "email", N_("E-mail and amount")
    NUMBER = "number", N_("Number and amount")
    HABIT = "habit", N_("As in {month}")
    TICKET = "ticket", N_("Registration found")
    PAYOUT = "payout", N_("Sum of HelloAsso")
    FEE = "fee", N_("Fee of a payment")


class Clue(NamedTuple):
    """Hold evidence for, against or neutral to a proposal, as an ``N_`` message with unformatted values."""

    about: ClueTopic
    verdict: Literal["for", "open", "against"]
    message: str
    values: Mapping[str, Any] = {}


class BankLineShare(NamedTuple):
    """Assign a signed part of a bank line to a record or a category.

    A payment share refers to an existing payment, or to the member and optional due of a new one. Without a due, the
    oldest dues are paid first and the rest becomes credit. ``is_called`` first creates a new member's due. A credit
    share refers to an existing refund, or to the payment holding the credit. A ticket share refers to its registration.
    ``name``, ``number`` and ``left`` (the due's balance afterwards) are for display.
    """

    kind: MatchKind
    amount: Decimal
    party_id: int | None = None
    due_id: int | None = None
    payment_id: int | None = None
    slip_id: int | None = None
    heading: BankCategory | None = None
    label: str = ""
    name: str = ""
    number: str = ""
    left: Decimal | None = None
    is_called: bool = False
    refund_id: int | None = None
    registration_id: int | None = None


class BankMatchProposal(NamedTuple):
    """Propose shares that add up to a bank line. A ``proof`` makes it certain unless it has a rival."""

    shares: tuple[BankLineShare, ...]
    score: int
    clues: tuple[Clue, ...] = ()
    proof: MatchProof | None = None

    @property
    def is_certain(self) -> bool:
        return self.score >= CERTAIN_SCORE

    @property
    def lacks_payments(self) -> bool:
        """Return whether this is a HelloAsso payout whose individual payments were not imported."""
        return self.shares[0].heading is BankCategory.TRANSFER and any(clue.verdict == "against" for clue in self.clues)


def needs_explicit_choice(proposals: Sequence[BankMatchProposal]) -> bool:
    """Return whether the best proposal is too doubtful to be preselected.

    That is so if only the amount supports it, if the next one scores the same, or if it is a payout whose payments are
    missing, which would leave paid dues open.
    """
    scores = [proposal.score for proposal in proposals[:2]]
    return bool(scores) and (scores[0] < NAMED_SCORE or scores[1:] == scores[:1] or proposals[0].lacks_payments)


def merge_ticket_shares(shares: Sequence[BankLineShare]) -> list[BankLineShare]:
    """Merge the ticket shares of each event into one share, for display."""
    merged: dict[object, BankLineShare] = {}
    for index, share in enumerate(shares):
        key = share.label if share.registration_id else index
        merged[key] = (
            build_category_share(merged[key].amount + share.amount, BankCategory.EVENT, share.label)
            if key in merged
            else share
        )
    return list(merged.values())


def build_name_clue(name: str) -> Clue:
    """Build the clue that a bank line's text contains the payer's name."""
    return Clue(ClueTopic.NAME, "for", N_("“{name}” is in the text"), {"name": name})


def build_category_share(amount: Decimal, heading: BankCategory, label: str = "") -> BankLineShare:
    """Build a share that assigns an amount other than dues to a category."""
    return BankLineShare(MatchKind.CLASSED, amount, heading=heading, label=label)
