"""Which credit money that went out pays back: never certain."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal

from secretariat.bank.rules.kinds import MatchKind
from secretariat.bank.rules.known import Credit, Known, Movement
from secretariat.bank.rules.payers import Lead
from secretariat.bank.rules.proposals import PROBABLE, About, Clue, Proposal, Share, named_clue
from secretariat.bank.rules.texts import Said
from secretariat.base.i18n import N_
from secretariat.dues.rules import ZERO

_TYPED, _EXACT, _PART = 2, 1, -14  # what is added to the score of the member
_UNNAMED, _FEW = 50, 5
_CASHED = 60  # days within which a cheque that was sent is cashed


class Credits:
    """What payments hold as credit, and the refunds that were typed."""

    def __init__(self, known: Known) -> None:
        self._of: defaultdict[int | None, list[Credit]] = defaultdict(list)
        self._by_amount: defaultdict[Decimal, list[Credit]] = defaultdict(list)
        for each in known.credits:
            self._of[each.party_id].append(each)
            if each.refund_id is not None or each.party_id is None:
                self._by_amount[each.amount].append(each)

    def proposals(self, line: Movement, lead: Lead) -> Iterator[Proposal]:
        """The refund of that amount which was typed; a new one, where the credit is enough, from the oldest on."""
        return _paying_back(line, self._of.get(lead.party_id, ()), lead.score, lead.clues)

    def of_strangers(self, said: Said) -> Iterator[Proposal]:
        """Where a line names no member: the credit of a payer whom it names, or a refund typed about that day."""
        line = said.line
        for each in self._by_amount.get(-line.amount, [])[-_FEW:]:
            if said.names(each.name):
                yield from _paying_back(line, [each], PROBABLE, (named_clue(each.name),))
            elif each.refunded_on and abs((line.booked_on - each.refunded_on).days) <= _CASHED:
                yield from _paying_back(line, [each], _UNNAMED, ())


def _paying_back(line: Movement, held_by: Iterable[Credit], score: int, clues: Sequence[Clue]) -> Iterator[Proposal]:
    shares, rest, held = [], -line.amount, ZERO
    for each in held_by:
        share = Share(MatchKind.CREDIT, line.amount, name=each.name, number=each.number)
        if each.refund_id is None:
            held += each.amount
            if part := min(rest, each.amount):
                shares.append(share._replace(amount=-part, payment_id=each.payment_id))
                rest -= part
        elif each.amount == -line.amount:
            clue = Clue(About.AMOUNT, "for", N_("typed as refunded on {day}"), {"day": each.refunded_on})
            yield Proposal((share._replace(refund_id=each.refund_id),), score + _TYPED, (*clues, clue))
    if not rest:
        is_exact = held == -line.amount
        clue = Clue(About.AMOUNT, "for" if is_exact else "open", N_("its credit is {amount}"), {"amount": held})
        yield Proposal(tuple(shares), score + (_EXACT if is_exact else _PART), (*clues, clue))
