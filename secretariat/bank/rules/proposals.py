"""What a line may be, how sure that is, and why."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from decimal import Decimal
from typing import Any, Literal, NamedTuple

from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.base.i18n import N_, Labelled

CERTAIN, PROBABLE = 95, 80
"""Scores, out of 100, from which a proposal is accepted in a batch, and called probable."""
NAMED = 60
"""The score from which more than an amount speaks for a proposal: half a name at least."""
TWICE = N_("an earlier line seems to pay the same")


class About(Labelled):
    """What a clue is about."""

    PAYER = "payer", N_("Payer")
    AMOUNT = "amount", N_("Amount")
    REFERENCE = "reference", N_("Reference")
    NAME = "name", N_("Name")
    TEXT = "text", N_("Text")
    DATE = "date", N_("Date")


class Proof(Labelled):
    """Why a proposal is certain."""

    REFERENCE = "reference", N_("Reference read")
    PAYER = "payer", N_("Payer known")
    EMAIL = "email", N_("E-mail and amount")
    NUMBER = "number", N_("Number and amount")
    HABIT = "habit", N_("As in {month}")
    TICKET = "ticket", N_("Registration found")
    PAYOUT = "payout", N_("Sum of HelloAsso")
    FEE = "fee", N_("Fee of a payment")


class Clue(NamedTuple):
    """What speaks for a proposal, against it, or neither: an ``N_`` message with raw values."""

    about: About
    verdict: Literal["for", "open", "against"]
    message: str
    values: Mapping[str, Any] = {}


class Share(NamedTuple):
    """A part of a line, with its sign, and what it is.

    A payment names the one that was typed before, or else the member and perhaps the due that a new one goes to:
    without a due, the member's oldest first, and the rest as credit; a newcomer ``is_called`` before. ``name``,
    ``number`` and what is ``left`` of the due afterwards are for people to read. Credit that is paid back names
    the refund that was typed before, or else the payment that holds it. The price of a place names its registration.
    """

    kind: MatchKind
    amount: Decimal
    party_id: int | None = None
    due_id: int | None = None
    payment_id: int | None = None
    slip_id: int | None = None
    heading: Heading | None = None
    label: str = ""
    name: str = ""
    number: str = ""
    left: Decimal | None = None
    is_called: bool = False
    refund_id: int | None = None
    registration_id: int | None = None


class Proposal(NamedTuple):
    """Shares that add up to a line. One with a ``proof`` is certain unless something else is possible too."""

    shares: tuple[Share, ...]
    score: int
    clues: tuple[Clue, ...] = ()
    proof: Proof | None = None

    @property
    def is_certain(self) -> bool:
        return self.score >= CERTAIN

    @property
    def lacks_payments(self) -> bool:
        """Money that HelloAsso pays out, while the payments that it is made of were not imported."""
        return self.shares[0].heading is Heading.TRANSFER and any(each.verdict == "against" for each in self.clues)


def is_guess(proposals: Sequence[Proposal]) -> bool:
    """Whether the first of them is to be chosen on purpose: only an amount speaks for it, as much speaks for the next,
    or it would leave members who paid among those who owe."""
    scores = [each.score for each in proposals[:2]]
    return bool(scores) and (scores[0] < NAMED or scores[1:] == scores[:1] or proposals[0].lacks_payments)


def gathered(shares: Sequence[Share]) -> list[Share]:
    """As they are read: the places of one event are one share."""
    found: dict[object, Share] = {}
    for at, share in enumerate(shares):
        key = share.label if share.registration_id else at
        found[key] = classed(found[key].amount + share.amount, Heading.EVENT, share.label) if key in found else share
    return list(found.values())


def named_clue(name: str) -> Clue:
    """The line names who paid."""
    return Clue(About.NAME, "for", N_("“{name}” is in the text"), {"name": name})


def classed(amount: Decimal, heading: Heading, label: str = "") -> Share:
    """Money that is no dues."""
    return Share(MatchKind.CLASSED, amount, heading=heading, label=label)
