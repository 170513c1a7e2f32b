"""Find the transaction entered by hand that a bank line may confirm."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal

from secretariat.core.i18n import N_
from secretariat.features.bank.rules.line_text_parsing import (
    ParsedBankLine,
)
from secretariat.features.bank.rules.matchers.evidence import (
    build_entry_date_clue,
)
from secretariat.features.bank.rules.matchers.scores import (
    CASHING_DAYS,
    MAX_GAP_DAYS,
    MAX_SAME_AMOUNT,
    USUAL_GAP_DAYS,
)
from secretariat.features.bank.rules.matching_types import BankMovement, MatchingContext, TypedTransaction
from secretariat.features.bank.rules.payer_identification import MemberCandidate
from secretariat.features.bank.rules.proposals import (
    BankMatchProposal,
    Clue,
    ClueTopic,
    MatchProof,
    build_name_clue,
    build_typed_share,
)

_NAMED_TYPED_SCORE = 94
_NEAR_TYPED_SCORE = 92
_FAR_TYPED_SCORE = 72
_UNLIKELY_TYPED_SCORE = 55


class TypedMatcher:
    """Match bank lines with the income, expenses and transfers entered by hand.

    A nearby one outranks any habit or keyword, which would record the money twice.
    """

    def __init__(self, context: MatchingContext, lines: Sequence[BankMovement]) -> None:
        self._open_on = context.open_on
        self._by_amount: defaultdict[Decimal, list[TypedTransaction]] = defaultdict(list)
        for typed in context.typed:
            self._by_amount[typed.amount].append(typed)
        self._nearest = {line.id: self._find_nearest(line) for line in lines}
        self._best_lines = self._pair_with_lines(lines)

    def _find_nearest(self, line: BankMovement) -> list[TypedTransaction]:
        same = [
            typed
            for typed in self._by_amount.get(line.amount, ())
            if typed.account_id == line.account_id or (typed.is_movable and not line.is_online)
        ]
        return sorted(same, key=lambda typed: abs(typed.booked_on - line.booked_on))[:MAX_SAME_AMOUNT]

    def _pair_with_lines(self, lines: Sequence[BankMovement]) -> dict[TypedTransaction, BankMovement]:
        """Give each transaction the line that fits it best, using each line once."""
        pairs = [(typed, line) for line in lines for typed in self._nearest[line.id]]
        best_lines: dict[TypedTransaction, BankMovement] = {}
        used_ids = set()
        for typed, line in sorted(pairs, key=lambda pair: _measure_distance(*pair)):
            if typed not in best_lines and line.id not in used_ids:
                best_lines[typed] = line
                used_ids.add(line.id)
        return best_lines

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Yield the transactions of the line's amount; certain only by name, date and account."""
        line = parsed.line
        payer_ids = {candidate.party_id for candidate in candidates if candidate.is_payer}
        for rank, typed in enumerate(self._nearest[line.id]):
            days = abs(line.booked_on - typed.booked_on).days
            if days > MAX_GAP_DAYS:
                return

            is_near = days <= USUAL_GAP_DAYS
            best_line = self._best_lines.get(typed, line)
            has_better_line = best_line != line and _measure_distance(typed, best_line) < _measure_distance(typed, line)
            if has_better_line and not is_near:
                continue

            name = next((name for name in (typed.payer, typed.name) if parsed.mentions(name)), None)
            names_other_payer = bool(payer_ids) and name is None and typed.party_id not in payer_ids
            if has_better_line or names_other_payer or days > CASHING_DAYS:
                score = _UNLIKELY_TYPED_SCORE
            elif is_near and typed.account_id == line.account_id:
                score = _NEAR_TYPED_SCORE if name is None else _NAMED_TYPED_SCORE
            else:
                score = _FAR_TYPED_SCORE

            clues = self._build_clues(typed, line, name, best_line if has_better_line else None)
            proof = MatchProof.TYPED if score == _NAMED_TYPED_SCORE else None
            yield BankMatchProposal((build_typed_share(typed),), score - rank, clues, proof)

    def _build_clues(
        self, typed: TypedTransaction, line: BankMovement, name: str | None, better_line: BankMovement | None
    ) -> tuple[Clue, ...]:
        clues = []
        if name is not None:
            clues.append(build_name_clue(name))
        clues.append(build_entry_date_clue(typed.booked_on, line, self._open_on))
        if typed.account_id != line.account_id:
            clues.append(Clue(ClueTopic.TEXT, "open", N_("entered in another account: it will move to this one")))
        if better_line is not None:
            message = N_("the line of {day} fits this transaction better")
            clues.append(Clue(ClueTopic.DATE, "against", message, {"day": better_line.booked_on}))
        return tuple(clues)


def _measure_distance(typed: TypedTransaction, line: BankMovement) -> tuple[bool, bool, int]:
    """Return a sort key that puts first the lines that name a transaction, then those of its account, by date."""
    parsed = ParsedBankLine(line)
    days = abs(line.booked_on - typed.booked_on).days
    is_named = days <= CASHING_DAYS and (parsed.mentions(typed.payer) or parsed.mentions(typed.name))
    return not is_named, typed.account_id != line.account_id, days
