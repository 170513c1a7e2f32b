"""Match outgoing bank lines with refunds of overpaid credit. These proposals are never certain."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal

from secretariat.core.i18n import N_
from secretariat.features.accounting.rules.bank_lines import MatchKind
from secretariat.features.bank.rules.line_text_parsing import ParsedBankLine
from secretariat.features.bank.rules.match_proposal_types import (
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    Clue,
    ClueTopic,
    build_name_clue,
)
from secretariat.features.bank.rules.matching_input_types import BankMovement, MatchableCredit, MatchingContext
from secretariat.features.bank.rules.payer_identification import MemberCandidate
from secretariat.features.dues.rules import ZERO

_RECORDED_BONUS, _EXACT_BONUS, _PARTIAL_ADJUSTMENT = 2, 1, -14  # added to the member's score
_UNNAMED_SCORE, _MAX_CANDIDATES = 50, 5
_CASHING_DAYS = 60  # days within which a cheque that was sent is cashed


class CreditRefundMatcher:
    """Match bank lines with unallocated credit and with refunds entered by hand."""

    def __init__(self, context: MatchingContext) -> None:
        self._by_party: defaultdict[int | None, list[MatchableCredit]] = defaultdict(list)
        self._by_amount: defaultdict[Decimal, list[MatchableCredit]] = defaultdict(list)
        for credit in context.credits:
            self._by_party[credit.party_id].append(credit)
            if credit.refund_id is not None or credit.party_id is None:
                self._by_amount[credit.amount].append(credit)

    def propose(self, line: BankMovement, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        """Propose a member's recorded refund of the line's amount, or a new one from the oldest credit on."""
        return _propose_refunds(line, self._by_party.get(candidate.party_id, ()), candidate.score, candidate.clues)

    def propose_for_non_members(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Propose refunds for a line that names no member, by payer name or by a nearby refund date."""
        line = parsed.line
        for credit in self._by_amount.get(-line.amount, [])[-_MAX_CANDIDATES:]:
            if parsed.mentions(credit.name):
                yield from _propose_refunds(line, [credit], PROBABLE_SCORE, (build_name_clue(credit.name),))
            elif credit.refunded_on and abs((line.booked_on - credit.refunded_on).days) <= _CASHING_DAYS:
                yield from _propose_refunds(line, [credit], _UNNAMED_SCORE, ())


def _propose_refunds(
    line: BankMovement, payer_credits: Iterable[MatchableCredit], score: int, clues: Sequence[Clue]
) -> Iterator[BankMatchProposal]:
    shares, rest, held = [], -line.amount, ZERO
    for credit in payer_credits:
        share = BankLineShare(MatchKind.CREDIT, line.amount, name=credit.name, number=credit.number)
        if credit.refund_id is None:
            held += credit.amount
            if part := min(rest, credit.amount):
                shares.append(share._replace(amount=-part, payment_id=credit.payment_id))
                rest -= part
        elif credit.amount == -line.amount:
            clue = Clue(ClueTopic.AMOUNT, "for", N_("typed as refunded on {day}"), {"day": credit.refunded_on})
            yield BankMatchProposal(
                (share._replace(refund_id=credit.refund_id),), score + _RECORDED_BONUS, (*clues, clue)
            )
    if not rest:
        is_exact = held == -line.amount
        clue = Clue(ClueTopic.AMOUNT, "for" if is_exact else "open", N_("its credit is {amount}"), {"amount": held})
        yield BankMatchProposal(
            tuple(shares), score + (_EXACT_BONUS if is_exact else _PARTIAL_ADJUSTMENT), (*clues, clue)
        )
