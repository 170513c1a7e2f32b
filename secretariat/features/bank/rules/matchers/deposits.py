"""Find the deposit slips and the payments that an incoming bank line may confirm."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import accumulate, combinations

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.rules.line_text_parsing import (
    CHEQUE_PATTERN,
    ParsedBankLine,
    extract_references,
)
from secretariat.features.bank.rules.matchers.evidence import (
    build_entry_date_clue,
    build_number_clue,
    build_payment_date_clue,
    build_sum_clue,
    is_anonymous_line,
    strip_leading_zeros,
)
from secretariat.features.bank.rules.matchers.scores import (
    ABOVE_PROBABLE_SCORE,
    GOOD_SCORE,
    HINT_SCORE,
    MAX_CANDIDATES,
    MAX_GAP_DAYS,
    USUAL_GAP_DAYS,
    WEAK_SCORE,
)
from secretariat.features.bank.rules.matchers.searches import find_payments_near, sort_by_date
from secretariat.features.bank.rules.matching_types import (
    BankMovement,
    MatchablePayment,
    MatchingContext,
    UnmatchedDeposit,
)
from secretariat.features.bank.rules.payer_identification import MemberCandidate
from secretariat.features.bank.rules.proposals import (
    CERTAIN_SCORE,
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    Clue,
    ClueTopic,
    MatchProof,
    build_category_share,
    build_name_clue,
    build_payment_share,
    build_slip_share,
)
from secretariat.features.ledger.rules.kinds import CategoryKey

_LATE_ENTRY_DAYS = 60  # a deposit slip may be entered this long after its bank line


class DepositMatcher:
    """Match incoming bank lines with deposit slips, and with payments that were entered for a nearby date."""

    def __init__(self, context: MatchingContext) -> None:
        self._open_on = context.open_on
        self._categories = context.categories

        self._slips = context.deposit_slips
        self._slips_by_total: defaultdict[Decimal, list[UnmatchedDeposit]] = defaultdict(list)
        for slip in context.deposit_slips:
            self._slips_by_total[slip.total].append(slip)

        # The payments that a line may confirm; each list is in order of date.
        self._awaited: defaultdict[Decimal, list[MatchablePayment]] = defaultdict(list)
        self._loose_cheques: list[MatchablePayment] = []
        for payment in sort_by_date(context.payments):
            if payment.is_awaited:
                self._awaited[payment.amount].append(payment)
                if payment.is_cheque and payment.account_id is None:
                    self._loose_cheques.append(payment)

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Propose deposit slips with the line's total and, if it names no member, payments of a nearby date."""
        line = parsed.line
        is_cheques = bool(CHEQUE_PATTERN.search(parsed.folded))
        if not line.is_online:
            slips = self._find_slips(line)
            for rank, slip in enumerate(slips[:MAX_CANDIDATES]):
                yield self._propose_slip(parsed, slip, rank, is_cheques=is_cheques)
            if is_cheques and not slips:
                yield from self._propose_mixed_deposits(line)

        yield from self._propose_nearby_payments(parsed, candidates, is_cheques=is_cheques)

    def _find_slips(self, line: BankMovement) -> list[UnmatchedDeposit]:
        """Return the slips with a line's total and a usual date, or else those entered late; the nearest first."""
        same_total = self._slips_by_total.get(line.amount, ())
        slips = [
            slip for slip in same_total if -USUAL_GAP_DAYS <= (line.booked_on - slip.deposited_on).days <= MAX_GAP_DAYS
        ]
        if not slips:
            slips = [slip for slip in same_total if 0 < (slip.deposited_on - line.booked_on).days <= _LATE_ENTRY_DAYS]
        return sorted(slips, key=lambda slip: abs(line.booked_on - slip.deposited_on))

    def _propose_slip(
        self, parsed: ParsedBankLine, slip: UnmatchedDeposit, rank: int, *, is_cheques: bool
    ) -> BankMatchProposal:
        line = parsed.line
        clues = [Clue(ClueTopic.AMOUNT, "for", N_("equal to the deposit of {day}"), {"day": slip.deposited_on})]
        proof = None
        if _names_slip(parsed, slip):
            score = CERTAIN_SCORE
            clues.append(build_number_clue(slip.number))
            if (slip.deposited_on - line.booked_on).days <= USUAL_GAP_DAYS:
                proof = MatchProof.NUMBER
        else:
            score = (GOOD_SCORE if is_cheques else WEAK_SCORE) - rank
            clues.append(Clue(ClueTopic.REFERENCE, "open", N_("not in the description")))

        if slip.deposited_on > line.booked_on:
            clues.append(build_entry_date_clue(slip.deposited_on, line, self._open_on))
        return BankMatchProposal((build_slip_share(slip),), score, tuple(clues), proof)

    def _propose_nearby_payments(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate], *, is_cheques: bool
    ) -> Iterator[BankMatchProposal]:
        """Propose the payments of the line's amount and about its date, if it names their payer or names nobody."""
        line = parsed.line
        near = find_payments_near(self._awaited.get(line.amount, []), line.booked_on, USUAL_GAP_DAYS, USUAL_GAP_DAYS)
        near = [payment for payment in near if payment.account_id in (None, line.account_id)]
        names_nobody = is_anonymous_line(parsed, candidates) and not any(other.name_match for other in candidates)

        objections = []
        if parsed.payer_key and not is_cheques:
            objections.append(Clue(ClueTopic.NAME, "against", N_("the description names someone else")))

        for payment in near:
            if is_cheques and payment.is_cheque:
                score = PROBABLE_SCORE if len(near) == 1 else HINT_SCORE
            else:
                score = WEAK_SCORE

            shares = (build_payment_share(payment),)
            date_clue = build_payment_date_clue(payment, line, self._open_on)
            if parsed.mentions(payment.name):
                yield BankMatchProposal(shares, max(score, PROBABLE_SCORE), (build_name_clue(payment.name), date_clue))
            elif names_nobody:
                yield BankMatchProposal(shares, score, (*objections, date_clue))

    def _propose_mixed_deposits(self, line: BankMovement) -> Iterator[BankMatchProposal]:
        """Propose slips and cheques on no slip that add up to a line; failing that, a slip and something else."""
        near = (slip for slip in self._slips if abs(line.booked_on - slip.deposited_on).days <= USUAL_GAP_DAYS)
        slips = [build_slip_share(slip) for slip in near if slip.total < line.amount][-MAX_CANDIDATES:]

        combined = []
        for cheques in self._list_possible_cheques(line):
            cheque_shares = [build_payment_share(cheque) for cheque in cheques]
            combined += [
                shares for shares in _iter_mixed_deposits(line.amount, slips, cheque_shares) if len(shares) > 1
            ]
        for shares in dict.fromkeys(combined):
            yield BankMatchProposal(shares, ABOVE_PROBABLE_SCORE, (build_sum_clue(shares),))
        if combined:
            return

        for slip in slips:
            rest = line.amount - slip.amount
            clue = Clue(ClueTopic.AMOUNT, "open", N_("{rest} more than the deposit (press R to split)"), {"rest": rest})
            other = build_category_share(rest, self._categories[CategoryKey.OTHER_INCOME])
            yield BankMatchProposal((slip, other), WEAK_SCORE, (clue,))

    def _list_possible_cheques(self, line: BankMovement) -> tuple[list[MatchablePayment], list[MatchablePayment]]:
        """List the cheques on no slip that a deposit may hold: without those that were reversed since, then with them.

        A cheque that bounced was deposited first, but one that was handed back to its payer was not.
        """
        received = [cheque for cheque in self._loose_cheques if cheque.paid_on <= line.booked_on]
        valid = [cheque for cheque in received if cheque.ended_on is None]
        with_reversed = [
            cheque
            for cheque in received
            if cheque.ended_on is None or (line.booked_on - cheque.ended_on).days <= USUAL_GAP_DAYS
        ]
        return valid, with_reversed


def _names_slip(parsed: ParsedBankLine, slip: UnmatchedDeposit) -> bool:
    """Return whether a line quotes a slip's whole number, or its last part after « bordereau »."""
    if not set(extract_references(normalize(slip.number))).isdisjoint(parsed.references):
        return True
    if not CHEQUE_PATTERN.search(parsed.folded):
        return False

    short_number = slip.number.split("-")[-1].lstrip("0")
    text = " ".join(strip_leading_zeros(parsed))
    return f"bordereau {short_number} " in f"{text} "


def _iter_mixed_deposits(
    amount: Decimal, slips: Sequence[BankLineShare], cheques: Sequence[BankLineShare]
) -> Iterator[tuple[BankLineShare, ...]]:
    """Yield each set of slips that makes up an amount: alone, with the oldest cheques, or else with one cheque."""
    running_totals = accumulate(cheque.amount for cheque in cheques)
    counts_by_total = {total: count for count, total in enumerate(running_totals, 1)}

    for size in range(len(slips) + 1):
        for chosen in combinations(slips, size):
            rest = amount - sum(slip.amount for slip in chosen)
            if not rest:
                yield chosen
            elif rest in counts_by_total:
                yield (*chosen, *cheques[: counts_by_total[rest]])
            else:
                same_amount = [cheque for cheque in cheques if cheque.amount == rest]
                for cheque in same_amount[:MAX_CANDIDATES]:
                    yield (*chosen, cheque)
