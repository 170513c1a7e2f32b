"""Find the receivables other than dues that a bank line may settle."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal

from secretariat.core.i18n import N_
from secretariat.features.bank.rules.line_text_parsing import (
    CategoryHint,
    ParsedBankLine,
)
from secretariat.features.bank.rules.matchers.evidence import (
    build_payment_date_clue,
    build_reference_clue,
    build_sum_clue,
    build_word_clue,
    find_proof,
)
from secretariat.features.bank.rules.matchers.scores import (
    AMOUNT_ONLY_SCORE,
    EXCESS_PENALTY,
    MAX_COMBINED_DUES,
    MAX_SAME_AMOUNT,
    PARTIAL_PENALTY,
    UNNAMED_SCORE,
    USUAL_GAP_DAYS,
)
from secretariat.features.bank.rules.matchers.searches import iter_groups
from secretariat.features.bank.rules.matching_types import BankMovement, MatchableDue, MatchablePayment, MatchingContext
from secretariat.features.bank.rules.payer_identification import MemberCandidate, PayerIndex
from secretariat.features.bank.rules.proposals import (
    BankLineShare,
    BankMatchProposal,
    Clue,
    ClueTopic,
    MatchProof,
    build_payment_share,
    build_receivable_share,
)
from secretariat.features.ledger.rules.kinds import CategoryKey

_PURPOSE_SCORE = 76  # for a line that names a purpose but no payer


# These change the payer's score.
_PURPOSE_BONUS = 2
_OTHER_PURPOSE_PENALTY = 20


class ReceivableMatcher:
    """Match bank lines with what is owed besides dues, either way: places, grants, sales, bills and claims."""

    def __init__(self, context: MatchingContext, payers: PayerIndex) -> None:
        self._members = payers.members
        self._open_on = context.open_on

        receivables = [owed for owed in context.receivables if owed.left and owed.party_id in payers.members]
        self._grants = [owed for owed in receivables if owed.category is CategoryKey.GRANTS]
        self._open: defaultdict[int, list[MatchableDue]] = defaultdict(list)
        self._by_amount: defaultdict[Decimal, list[MatchableDue]] = defaultdict(list)
        for owed in receivables:
            self._by_amount[owed.left].append(owed)
            for party_id in (owed.party_id, *owed.covered_ids):
                self._open[party_id].append(owed)

        self._dues: defaultdict[int, list[MatchableDue]] = defaultdict(list)
        for due in context.dues:
            if due.left > 0 and due.party_id in self._open:
                self._dues[due.party_id].append(due)

        self._awaited: defaultdict[int, list[MatchablePayment]] = defaultdict(list)
        for payment in context.payments:
            if payment.is_awaited and not (payment.ended_on or payment.is_cheque or payment.is_cash):
                for party_id in payment.party_ids:
                    self._awaited[party_id].append(payment)

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Yield the receivables that a line may settle. A name and an amount are never certain."""
        for candidate in candidates:
            yield from self._propose_for(parsed, candidate)
        if not parsed.line.is_online and not any(candidate.is_payer for candidate in candidates):
            yield from self._propose_by_amount(parsed.line.amount, parsed.hint)

    def _propose_by_amount(self, amount: Decimal, hint: CategoryHint | None) -> Iterator[BankMatchProposal]:
        """Propose the few receivables of an amount and of the suggested category, or else a part of a grant."""
        same_amount = self._by_amount.get(amount, [])
        score = AMOUNT_ONLY_SCORE
        clues = []
        if hint:
            same_amount = [owed for owed in same_amount if owed.category is hint.category]
            score = _PURPOSE_SCORE
            clues.append(build_word_clue(hint.word.upper()))

        if len(same_amount) <= MAX_SAME_AMOUNT:
            for owed in same_amount:
                yield self._propose_in_full([owed], score, clues)

        if not same_amount and hint and hint.category is CategoryKey.GRANTS:
            for grant in self._grants:
                if grant.left > amount:
                    yield self._propose_in_part(grant, amount, UNNAMED_SCORE, clues)

    def _propose_for(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        amount = parsed.line.amount
        pool = self._list_payable(parsed, candidate)

        # A quoted invoice that the line pays in full leaves no other proposal.
        for quoted in candidate.quoted:
            invoiced = [owed for owed in pool if owed.invoice and owed.invoice == quoted.invoice]
            if len(invoiced) > 1 and sum(owed.left for owed in invoiced) == amount:
                reasons = (*candidate.clues, build_reference_clue(parsed, candidate, quoted))
                whole_invoice = self._propose_in_full(invoiced, candidate.score + _PURPOSE_BONUS, reasons)
                yield whole_invoice._replace(proof=find_proof(parsed, candidate, quoted))
                return

        yield from self._propose_each(parsed, candidate, pool)
        # These are too many for the search among combinations.
        if len(pool) > MAX_COMBINED_DUES and sum(owed.left for owed in pool) == amount:
            yield self._propose_in_full(pool, candidate.score, candidate.clues)
        yield from self._propose_with_recorded(parsed.line, candidate, pool)
        yield from self._propose_combinations(parsed, candidate, pool)

    def _list_payable(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> list[MatchableDue]:
        """List a payer's receivables that have the line's sign and fit what a website's file says of it."""
        stated = parsed.stated_purpose
        payable = []
        for owed in self._open.get(candidate.party_id, ()):
            has_same_sign = owed.left * parsed.line.amount > 0
            if not has_same_sign or (stated is not None and owed.category is not stated):
                continue
            # A ticket bears the address of its buyer, who may order for others.
            if parsed.ticket and owed.participant and not parsed.mentions(owed.participant):
                continue
            payable.append(owed)
        return payable

    def _propose_combinations(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, pool: Sequence[MatchableDue]
    ) -> Iterator[BankMatchProposal]:
        """Propose several receivables that add up to the line, with or without some of the payer's dues."""
        amount = parsed.line.amount
        dues = []
        if pool and parsed.stated_purpose is None and amount > 0:
            dues = self._dues.get(candidate.party_id, [])

        smaller = [owed for owed in (*dues, *pool) if abs(owed.left) < abs(amount)]
        for chosen in iter_groups(smaller[:MAX_COMBINED_DUES]):
            # The dues come first, so a group that ends with one has nothing else.
            if sum(owed.left for owed in chosen) != amount or chosen[-1] in dues:
                continue
            # A line that reads « COTISATION 2027 » is not for places or sales alone.
            if chosen[0] in dues or parsed.dues_year is None:
                yield self._propose_in_full(chosen, candidate.score, candidate.clues)

    def _propose_each(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, pool: Sequence[MatchableDue]
    ) -> Iterator[BankMatchProposal]:
        """Propose each receivable that the line pays in full or in part."""
        amount = parsed.line.amount
        stated = parsed.stated_purpose
        purpose = stated or (parsed.hint.category if parsed.hint else None)
        for owed in pool:
            is_quoted = owed in candidate.quoted
            is_meant = is_quoted or (purpose is not None and owed.category is purpose)
            if is_meant:
                change = _PURPOSE_BONUS
            elif purpose or candidate.quoted:
                change = -_OTHER_PURPOSE_PENALTY
            else:
                change = -1

            clues = candidate.clues
            proof = None
            if is_quoted:
                clues = (*clues, build_reference_clue(parsed, candidate, owed))
                proof = find_proof(parsed, candidate, owed)
            elif candidate.is_identified and stated is owed.category is CategoryKey.EVENTS:
                proof = MatchProof.TICKET

            if owed.left == amount:
                if amount < 0 and not candidate.quoted:
                    change = max(change, -1)  # a creditor's name and exact amount say more than a word like « frais »
                yield self._propose_in_full([owed], candidate.score + change, clues)._replace(proof=proof)
            elif abs(amount) < abs(owed.left):
                penalty = EXCESS_PENALTY if is_meant else PARTIAL_PENALTY
                yield self._propose_in_part(owed, amount, candidate.score + change - penalty, clues)

    def _propose_with_recorded(
        self, line: BankMovement, candidate: MemberCandidate, pool: Sequence[MatchableDue]
    ) -> Iterator[BankMatchProposal]:
        """Propose a payment entered by hand together with one, or all, of its payer's open receivables."""
        if line.amount <= 0:
            return

        groups = [[owed] for owed in pool]
        if len(pool) > 1:
            groups.append(list(pool))

        for payment in self._awaited.get(candidate.party_id, ()):
            is_near = abs((line.booked_on - payment.paid_on).days) <= USUAL_GAP_DAYS
            if not is_near or payment.account_id not in (None, line.account_id):
                continue
            for chosen in groups:
                if payment.amount + sum(owed.left for owed in chosen) == line.amount:
                    shares = (build_payment_share(payment), *self._build_full_shares(chosen))
                    dated = build_payment_date_clue(payment, line, self._open_on)
                    yield BankMatchProposal(
                        shares, candidate.score - 1, (*candidate.clues, build_sum_clue(shares), dated)
                    )

    def _build_full_shares(self, chosen: Sequence[MatchableDue]) -> tuple[BankLineShare, ...]:
        return tuple(build_receivable_share(owed, owed.left, self._members[owed.party_id].name) for owed in chosen)

    def _propose_in_full(self, chosen: Sequence[MatchableDue], score: int, clues: Sequence[Clue]) -> BankMatchProposal:
        shares = self._build_full_shares(chosen)
        exact = Clue(ClueTopic.AMOUNT, "for", N_("equal to the balance"))
        return BankMatchProposal(shares, score, (*clues, build_sum_clue(shares) if len(shares) > 1 else exact))

    def _propose_in_part(
        self, owed: MatchableDue, amount: Decimal, score: int, clues: Sequence[Clue]
    ) -> BankMatchProposal:
        clue = Clue(ClueTopic.AMOUNT, "open", N_("part of the {owed} owed"), {"owed": abs(owed.left)})
        share = build_receivable_share(owed, amount, self._members[owed.party_id].name)
        return BankMatchProposal((share,), score, (*clues, clue))
