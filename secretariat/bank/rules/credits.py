"""Which credit of a member money that went out pays back: never certain."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.known import Credit, Known, Movement
from secretariat.bank.rules.payers import Lead
from secretariat.bank.rules.proposals import About, Clue, Proposal, Share
from secretariat.base.i18n import N_
from secretariat.dues.rules import ZERO

_TYPED, _EXACT, _PART = 2, 1, -14  # what is added to the score of the member


class Credits:
    """What members hold as credit, and the refunds that were typed."""

    def __init__(self, known: Known) -> None:
        self._of: defaultdict[int, list[Credit]] = defaultdict(list)
        for each in known.credits:
            self._of[each.party_id].append(each)

    def proposals(self, line: Movement, lead: Lead, name: str) -> Iterator[Proposal]:
        """The refund of that amount which was typed; a new one, where the credit is enough, from the oldest on."""
        shares, rest, held = [], -line.amount, ZERO
        for each in self._of.get(lead.party_id, ()):
            share = Share(MatchKind.CREDIT, line.amount, name=name, number=each.number)
            if each.refund_id is None:
                held += each.amount
                if part := min(rest, each.amount):
                    shares.append(share._replace(amount=-part, payment_id=each.payment_id))
                    rest -= part
            elif each.amount == -line.amount:
                clue = Clue(About.AMOUNT, "for", N_("typed as refunded on {day}"), {"day": each.refunded_on})
                yield Proposal((share._replace(refund_id=each.refund_id),), lead.score + _TYPED, (*lead.clues, clue))
        if not rest:
            is_exact = held == -line.amount
            clue = Clue(About.AMOUNT, "for" if is_exact else "open", N_("its credit is {amount}"), {"amount": held})
            yield Proposal(tuple(shares), lead.score + (_EXACT if is_exact else _PART), (*lead.clues, clue))
