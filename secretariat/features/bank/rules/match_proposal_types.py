"""Define match proposals for bank lines, with their shares, scores and evidence."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any, Literal, NamedTuple

from secretariat.core.i18n import N_, TextChoices
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind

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
