"""Find the refunds entered by hand that an outgoing bank line may confirm."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import islice

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import split_words
from secretariat.features.bank.rules.line_text_parsing import ParsedBankLine
from secretariat.features.bank.rules.matchers.evidence import build_sum_clue
from secretariat.features.bank.rules.matchers.scores import (
    CASHING_DAYS,
    MAX_CANDIDATES,
    MAX_GAP_DAYS,
    MAX_PROPOSALS,
    UNNAMED_SCORE,
)
from secretariat.features.bank.rules.matchers.searches import iter_groups
from secretariat.features.bank.rules.matching_types import BankMovement, RecordedRefund
from secretariat.features.bank.rules.payer_identification import MemberCandidate
from secretariat.features.bank.rules.proposals import (
    PROBABLE_SCORE,
    BankMatchProposal,
    Clue,
    ClueTopic,
    build_name_clue,
    build_refund_share,
)

_MAX_COMBINED_REFUNDS = 8  # bounds the search for several refunds that add up to a line
_RECORDED_BONUS = 2  # puts a recorded refund before a new one


class RecordedRefundMatcher:
    """Match outgoing bank lines with one recorded refund, or with several that one transfer paid."""

    def __init__(self, refunds: Sequence[RecordedRefund]) -> None:
        self._refunds = refunds
        self._by_party: defaultdict[int | None, list[RecordedRefund]] = defaultdict(list)
        self._by_amount: defaultdict[Decimal, list[RecordedRefund]] = defaultdict(list)
        self._by_surname: defaultdict[str, list[RecordedRefund]] = defaultdict(list)
        by_day: defaultdict[date, list[RecordedRefund]] = defaultdict(list)
        for refund in refunds:
            self._by_party[refund.party_id].append(refund)
            self._by_amount[refund.amount].append(refund)
            by_day[refund.paid_on].append(refund)
            if words := split_words(refund.name):
                self._by_surname[words[-1]].append(refund)

        # All the refunds of one day, by their total.
        self._batches: defaultdict[Decimal, list[list[RecordedRefund]]] = defaultdict(list)
        for batch in by_day.values():
            if len(batch) > 1:
                self._batches[_add_up(batch)].append(batch)

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Propose the refunds that make up a line. These proposals are never certain."""
        line = parsed.line
        for candidate in candidates:
            for refund in self._by_party.get(candidate.party_id, ()):
                if refund.amount == line.amount:
                    yield _build_proposal(line, [refund], candidate.score, candidate.clues)

        if not any(candidate.is_payer for candidate in candidates):
            yield from self._propose_for_non_members(parsed)

        for group in self._find_groups(parsed, candidates):
            party_ids = {refund.party_id for refund in group}
            if refunded := next((other for other in candidates if other.party_id in party_ids), None):
                yield _build_proposal(line, group, refunded.score, refunded.clues)
            else:
                yield _build_proposal(line, group, UNNAMED_SCORE, ())

    def may_be_in(self, parsed: ParsedBankLine) -> bool:
        """Return whether refunds make up a line, or it names somebody refunded at about its date, of any amount."""
        if any(self.propose(parsed, ())):
            return True
        near = [refund for refund in self._refunds if _count_days(refund, parsed.line) <= MAX_GAP_DAYS]
        return any(parsed.mentions(refund.name) for refund in near)

    def _propose_for_non_members(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Propose a refund for a line that names no member, by payer name or by a nearby date."""
        line = parsed.line
        same_amount = sorted(self._by_amount.get(line.amount, ()), key=lambda refund: _count_days(refund, line))
        for refund in same_amount[:MAX_PROPOSALS]:
            if parsed.mentions(refund.name):
                yield _build_proposal(line, [refund], PROBABLE_SCORE, (build_name_clue(refund.name),))
            elif _count_days(refund, line) <= CASHING_DAYS:
                yield _build_proposal(line, [refund], UNNAMED_SCORE, ())

    def _find_groups(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Sequence[Sequence[RecordedRefund]]:
        """Find refunds that add up to a line: among those of the people whom it names, or else all those of a day."""
        line = parsed.line
        related: set[RecordedRefund] = set()
        for candidate in candidates:
            related.update(self._by_party.get(candidate.party_id, ()))
        # A transfer to a family names only one of its members.
        for word in parsed.words:
            related.update(self._by_surname.get(word, ()))

        nearest = sorted(related, key=lambda refund: (_count_days(refund, line), refund.id))[:_MAX_COMBINED_REFUNDS]
        groups = (group for group in iter_groups(nearest) if _add_up(group) == line.amount)
        if named_groups := list(islice(groups, MAX_CANDIDATES)):
            return named_groups

        return [batch for batch in self._batches.get(line.amount, ()) if _count_days(batch[0], line) <= CASHING_DAYS]


def _add_up(refunds: Sequence[RecordedRefund]) -> Decimal:
    return sum((refund.amount for refund in refunds), Decimal(0))


def _count_days(refund: RecordedRefund, line: BankMovement) -> int:
    return abs(line.booked_on - refund.paid_on).days


def _build_proposal(
    line: BankMovement, refunds: Sequence[RecordedRefund], score: int, payer_clues: Sequence[Clue]
) -> BankMatchProposal:
    shares = tuple(map(build_refund_share, refunds))
    clues = list(payer_clues)
    if len(shares) > 1:
        clues.append(build_sum_clue([share._replace(amount=-share.amount) for share in shares]))

    oldest_on = min(refund.paid_on for refund in refunds)
    date_clue = Clue(ClueTopic.AMOUNT, "for", N_("refund entered for {day}"), {"day": oldest_on})
    if (line.booked_on - oldest_on).days > MAX_GAP_DAYS:
        # It may have been paid before the first statement, so a credit of the line's amount comes first.
        return BankMatchProposal(shares, score, (*clues, date_clue._replace(verdict="open")))
    return BankMatchProposal(shares, score + _RECORDED_BONUS, (*clues, date_clue))
