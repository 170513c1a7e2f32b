"""Propose ranked matches for bank lines, using index lookups only.

A proposal is certain if it has a proof and no alternative scores nearly as well.
"""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import accumulate, combinations
from operator import attrgetter
from typing import NamedTuple

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.rules.line_text_parsing import (
    BOUNCE_PATTERN,
    CASH_PATTERN,
    CHEQUE_PATTERN,
    DIRECT_DEBIT_PATTERN,
    PAYOUT_PATTERN,
    REFUND_PATTERN,
    SAVINGS_PATTERN,
    ParsedBankLine,
    extract_references,
)
from secretariat.features.bank.rules.match_finders import (
    MAX_GAP_DAYS,
    USUAL_GAP_DAYS,
    CreditRefundMatcher,
    DuesMatcher,
    ReceivableMatcher,
    TypedMatcher,
    append_clue,
    build_entry_date_clue,
    build_payment_date_clue,
    build_sum_clue,
    build_word_clue,
    is_anonymous_line,
)
from secretariat.features.bank.rules.matching_types import (
    CERTAIN_SCORE,
    PAID_TWICE_MESSAGE,
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    BankMovement,
    Clue,
    ClueTopic,
    Counterpart,
    MatchablePayment,
    MatchingContext,
    MatchKind,
    MatchProof,
    PastMatch,
    StatedPayout,
    UnmatchedDeposit,
    build_category_share,
    build_name_clue,
    build_payment_share,
    build_slip_share,
)
from secretariat.features.bank.rules.payer_identification import MemberCandidate, PayerIndex
from secretariat.features.bank.rules.postdated_entries import PostdatedEntries
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from secretariat.features.ledger.rules.means_names import is_reimbursement_of

_MAX_PROPOSALS = 5
_MAX_CANDIDATES = 3
_MAX_PAST_MATCHES = 12
_SURE_SCORE = 99
_GOOD_SCORE = 90
_ABOVE_PROBABLE_SCORE = PROBABLE_SCORE + 2
_HINT_SCORE = 74
_KEYWORD_SCORE = 70
_WEAK_SCORE = 50
_RIVAL_SCORE = 66
"""Minimum score of a plausible alternative, such as a member of the payer's group who owes the same amount."""
_PAYOUT_DAYS = 45
_LATE_ENTRY_DAYS = 60  # a deposit slip may be entered this long after its bank line
_CHEQUE_DIGITS = 7
_OTHER_CHEQUE_PENALTY = 35  # applied when the text contains a different cheque number
_UNSTATED_REVERSAL_PENALTY = 15  # applied when the text speaks of neither a bounce nor a refund
_HELLOASSO = Counterpart("HelloAsso", account_kind=AccountKind.ONLINE)
# The words that suggest a transfer with each kind of account, and its score.
_TRANSFER_HINTS: dict[AccountKind | None, tuple[re.Pattern[str], int]] = {
    AccountKind.CASH: (CASH_PATTERN, PROBABLE_SCORE),
    AccountKind.SAVINGS: (SAVINGS_PATTERN, _HINT_SCORE),
}
_PAID_ON = attrgetter("paid_on")


def propose_matches(
    lines: Iterable[BankMovement], context: MatchingContext
) -> dict[int, tuple[BankMatchProposal, ...]]:
    """Return the ranked match proposals of each bank line, by line id.

    No two lines get a certain match with the same receivable or transaction.
    """
    in_order = sorted(lines, key=attrgetter("booked_on", "id"))
    return _Matcher(context, in_order).rank_lines(in_order)


def propose_member_matches(
    line: BankMovement, party_id: int, context: MatchingContext
) -> tuple[BankMatchProposal, ...]:
    """Return the match proposals for a bank line that the user attributed to a member."""
    return _Matcher(context, [line]).rank_member_proposals(line, party_id)


class _PayoutFinder:
    """Find the days of HelloAsso receipts that a bank transfer pays out."""

    def __init__(self, online: Sequence[tuple[date, Decimal]], stated: Sequence[StatedPayout]) -> None:
        self._stated = list(stated)
        self._days = [day for day, _amount in online]
        self._sums = [Decimal(0), *accumulate(amount for _day, amount in online)]
        self._index_by_sum = {total: index for index, total in enumerate(self._sums)}

    def find_period(self, line: BankMovement) -> tuple[date, date] | None:
        """Return the ``(first, last)`` dates of the receipts that add up to a line, or None.

        Where the file states no such payout, they are looked for among recent consecutive days.
        """
        for payout in self._stated:
            if payout.amount == line.amount and abs(line.booked_on - payout.paid_out_on).days <= USUAL_GAP_DAYS:
                self._stated.remove(payout)
                return payout.first_on, payout.last_on

        # Two running totals that differ by the line's amount enclose the days that it pays out.
        earliest_end = bisect_left(self._days, line.booked_on - timedelta(days=_PAYOUT_DAYS))
        for end in range(bisect_right(self._days, line.booked_on), earliest_end, -1):
            start = self._index_by_sum.get(self._sums[end] - line.amount)
            if start is not None and start < end:
                return self._days[start], self._days[end - 1]
        return None


class _ScoredPayment(NamedTuple):
    payment: MatchablePayment
    score: int
    clues: tuple[Clue, ...]


class _Matcher:
    """Rank the proposals of bank lines, which must be submitted in date order."""

    def __init__(self, context: MatchingContext, lines: Sequence[BankMovement]) -> None:
        self._open_on = context.open_on
        self._categories = context.categories
        self._accounts = context.accounts
        self._online_balances = context.online_balances

        self._payers = PayerIndex(context)
        self._dues = DuesMatcher(context, self._payers)
        self._credits = CreditRefundMatcher(context)
        self._payouts = _PayoutFinder(context.online, context.payouts)
        self._receivables = ReceivableMatcher(context, self._payers)
        self._typed = TypedMatcher(context, lines)
        self._postdated = PostdatedEntries(context)

        self._claimed: set[object] = set()  # probably matched by an earlier line
        self._taken: set[object] = set()  # certainly matched by an earlier line

        self._slips = context.deposit_slips
        self._slips_by_total: defaultdict[Decimal, list[UnmatchedDeposit]] = defaultdict(list)
        for slip in context.deposit_slips:
            self._slips_by_total[slip.total].append(slip)

        # The payments that a line may confirm, then those that it may reverse; each list is in order of date.
        self._purposes = {payment.id: payment.purposes for payment in context.payments}
        self._awaited: defaultdict[Decimal, list[MatchablePayment]] = defaultdict(list)
        self._by_order: defaultdict[str, list[MatchablePayment]] = defaultdict(list)
        self._in_hand: list[MatchablePayment] = []
        self._paid_by_party: defaultdict[tuple[int | None, Decimal], list[MatchablePayment]] = defaultdict(list)
        self._paid_by_cheque_number: defaultdict[tuple[str, Decimal], list[MatchablePayment]] = defaultdict(list)
        self._cheques: defaultdict[Decimal, list[MatchablePayment]] = defaultdict(list)
        for payment in sorted(context.payments, key=_PAID_ON):
            if payment.is_awaited:
                self._index_awaited(payment)
            if not payment.is_reversal_matched and payment.refunded != payment.amount:
                self._index_reversible(payment)

        # The earlier matches, by (key of the text, whether money came in).
        self._habits: defaultdict[tuple[str, bool], list[PastMatch]] = defaultdict(list)
        for past_match in context.past_matches:
            if past_match.counterpart is not None and past_match.counterpart.accepts(past_match.line.amount):
                self._habits[ParsedBankLine(past_match.line).key, past_match.line.amount > 0].append(past_match)

    def _index_awaited(self, payment: MatchablePayment) -> None:
        self._awaited[payment.amount].append(payment)
        self._by_order[payment.reference].append(payment)
        if payment.is_cheque and payment.account_id is None and payment.ended_on is None:
            self._in_hand.append(payment)

    def _index_reversible(self, payment: MatchablePayment) -> None:
        """Index a payment under its amount and under what its refunds have left; under None if it has no party."""
        cheque_number = payment.cheque_number.lstrip("0")
        for amount in {payment.amount, payment.amount - payment.refunded}:
            for party_id in payment.party_ids or (None,):
                self._paid_by_party[party_id, amount].append(payment)
            if cheque_number:
                self._paid_by_cheque_number[cheque_number, amount].append(payment)

        if payment.is_cheque:
            self._cheques[payment.amount].append(payment)

    def rank_lines(self, lines: Sequence[BankMovement]) -> dict[int, tuple[BankMatchProposal, ...]]:
        """Return the best proposals by line id. An entry is offered to much older lines only if it has no other."""
        ranked = []
        for line in lines:
            parsed = ParsedBankLine(line)
            candidates = self._payers.find_candidates(parsed)
            usual = self._rank_proposals(parsed, candidates)
            if usual:
                self._postdated.reserve(line, usual[0])
            ranked.append((usual, parsed, candidates))

        return {
            parsed.line.id: self._postdated.add_to(usual, parsed, candidates)[:_MAX_PROPOSALS]
            for usual, parsed, candidates in ranked
        }

    def _rank_proposals(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> tuple[BankMatchProposal, ...]:
        """Return a line's best proposals, and reserve the records of the first against later lines."""
        proposals = self._iter_proposals(parsed, candidates)
        best: dict[tuple[BankLineShare, ...], BankMatchProposal] = {}
        for proposal in sorted(proposals, key=lambda item: (-item.score, item.proof is None)):
            if self._taken.isdisjoint(_build_claim_keys(proposal)):
                best.setdefault(proposal.shares, proposal._replace(score=min(proposal.score, CERTAIN_SCORE - 1)))
        ranked = list(best.values())[:_MAX_PROPOSALS]
        if not ranked:
            return ()

        # Only the first can become certain: if it has a proof, no rival, and no earlier line that claims its records.
        first = ranked[0]
        claims = _build_claim_keys(first)
        if first.proof and not self._claimed.isdisjoint(claims):
            twice = Clue(ClueTopic.DATE, "against", PAID_TWICE_MESSAGE)
            ranked[0] = first._replace(clues=append_clue(first.clues, twice))
        elif first.proof and not any(_is_rival(first, other) for other in ranked[1:]):
            ranked[0] = first._replace(score=_SURE_SCORE)
            self._dues.settle(first.shares[0])
            self._taken.update(claims)

        if first.score >= _RIVAL_SCORE:
            self._claimed.update(claims)
        return tuple(ranked)

    def rank_member_proposals(self, line: BankMovement, party_id: int) -> tuple[BankMatchProposal, ...]:
        """Return a line's best proposals for the member chosen by the user."""
        if party_id not in self._payers.members:
            return ()

        parsed = ParsedBankLine(line)
        candidate = next(
            (other for other in self._payers.find_candidates(parsed) if other.party_id == party_id),
            MemberCandidate(party_id),
        )
        candidate.is_chosen = True
        candidate.score = _GOOD_SCORE

        proposals = [*self._receivables.propose(parsed, [candidate])]
        if line.amount > 0:
            proposals += self._dues.propose_recorded_payments(parsed, candidate)
            proposals += self._propose_dues(parsed, [candidate])
        else:
            proposals += self._propose_reversals(parsed, [candidate])

        usual = tuple(sorted(proposals, key=lambda proposal: -proposal.score))
        ranked = self._postdated.add_to(usual, parsed, [candidate])
        return tuple(proposal for proposal in ranked if proposal.clues[0] == candidate.clues[0])[:_MAX_PROPOSALS]

    def _iter_proposals(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Yield all that a line may be. Where a website's file gives its type, nothing else is recorded."""
        line = parsed.line
        order_proposals = list(self._propose_recorded_order(parsed))
        if order_proposals:
            yield from order_proposals
            return

        yield from self._typed.propose(parsed, candidates)
        yield from self._propose_fee_or_transfer(parsed, candidates)

        if _is_payout(parsed) and not any(candidate.name_match or candidate.quoted for candidate in candidates):
            # The members' payments come with the website's lists, so paying a due here would count one twice.
            yield from self._propose_from_history(parsed, ())
            for proposal in self._propose_deposits(parsed, ()):
                if parsed.mentions(proposal.shares[0].name):
                    yield proposal
            return

        if line.amount < 0:
            yield from self._propose_reversals(parsed, candidates)
        else:
            for candidate in candidates:
                for proposal in self._dues.propose_recorded_payments(parsed, candidate):
                    yield proposal if self._fits_purpose(parsed, proposal) else proposal._replace(proof=None)
            yield from self._propose_deposits(parsed, candidates)
            yield from self._propose_reimbursements(parsed)

        if 0 < parsed.extra_gift < line.amount:
            yield from self._propose_new_with_gift(parsed, candidates)
        else:
            yield from self._propose_new(parsed, candidates)

    def _propose_new_with_gift(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose the extra gift of an online payment, together with each proposal for the rest."""
        gift = self._build_income(parsed.extra_gift, self._categories[CategoryKey.GIFTS], candidates)
        rest = ParsedBankLine(parsed.line._replace(amount=parsed.line.amount - parsed.extra_gift))
        rest.hint = None  # the word « don » is accounted for
        for proposal in self._propose_new(rest, candidates):
            yield proposal._replace(shares=(*proposal.shares, gift), proof=None)

    def _fits_purpose(self, parsed: ParsedBankLine, proposal: BankMatchProposal) -> bool:
        """Return whether the recorded payment of a proposal is for what a website's file says, if it says anything."""
        transaction_id = proposal.shares[0].transaction_id
        purposes = () if transaction_id is None else self._purposes.get(transaction_id, ())
        return parsed.stated_purpose is None or parsed.stated_purpose in purposes

    def _propose_new(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose new transactions: settling a receivable, paying dues, or an income or expense of a category."""
        purpose = parsed.stated_purpose
        amount = parsed.line.amount
        settling = [*self._receivables.propose(parsed, candidates)]
        yield from settling
        if amount > 0 and purpose in (None, CategoryKey.DUES):
            yield from self._propose_dues(parsed, candidates)
        if purpose is CategoryKey.DUES:
            return

        proof = MatchProof.GIFT if parsed.is_stated_gift and not settling else None
        for proposal in self._propose_from_history(parsed, candidates):
            if settling:  # a habit would leave a bill or a place unpaid
                best_settling_score = max(other.score for other in settling)
                yield proposal._replace(score=min(proposal.score, best_settling_score + 1, _HINT_SCORE), proof=None)
            elif purpose is None or proposal.shares[0].category_key is purpose:
                yield proposal._replace(proof=proof or proposal.proof)
            else:
                yield proposal._replace(proof=None)

        if proposal_by_word := self._propose_named_category(parsed, candidates):
            yield proposal_by_word._replace(proof=proof)

    def _propose_named_category(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> BankMatchProposal | None:
        """Propose the category that a website's file states, or else the one that a word of the line suggests."""
        if category := parsed.stated_purpose:
            score = _HINT_SCORE
            clue = build_word_clue(parsed.campaign_type or f"billet {parsed.ticket}")
        elif parsed.hint:
            category = parsed.hint.category
            score = _KEYWORD_SCORE
            clue = build_word_clue(parsed.hint.word.upper())._replace(verdict="open")
        else:
            return None

        share = self._build_income(parsed.line.amount, self._categories[category], candidates)
        payer_clues = next((other.clues for other in candidates if other.party_id == share.party_id), ())
        return BankMatchProposal((share,), score, (*payer_clues, clue))

    def _build_income(
        self, amount: Decimal, counterpart: Counterpart, candidates: Sequence[MemberCandidate], label: str = ""
    ) -> BankLineShare:
        """Build a classed share; an income is put under its payer, if the line identifies exactly one."""
        share = build_category_share(amount, counterpart, label)
        payers = [candidate for candidate in candidates if candidate.is_payer and candidate.is_in_directory]
        payers = [payer for payer in payers if not payer.guardian]
        payers = [payer for payer in payers if payer.name_match] or payers
        if amount < 0 or counterpart.account_kind or len(payers) != 1:
            return share
        return share._replace(party_id=payers[0].party_id, name=self._payers.members[payers[0].party_id].name)

    def _propose_recorded_order(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Propose the payments that bear a line's order reference. Its import matched them, unless it was undone."""
        line = parsed.line
        if not (line.is_online and line.reference):
            return

        payments = self._by_order.get(line.reference, [])
        clue = build_name_clue(line.reference)._replace(about=ClueTopic.REFERENCE)
        groups = [payments] + [[payment] for payment in payments]
        for chosen in groups:
            if chosen and sum(payment.amount for payment in chosen) == line.amount:
                yield BankMatchProposal(
                    tuple(map(build_payment_share, chosen)), _GOOD_SCORE, (clue,), MatchProof.TICKET
                )

    def _propose_dues(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Yield the dues that a line may pay, ranked below another purpose if its label names only that."""
        for proposal in self._dues.propose(parsed, candidates):
            if parsed.excludes_dues:
                yield proposal._replace(score=proposal.score * _RIVAL_SCORE // _SURE_SCORE)
            else:
                yield proposal

    def _propose_from_history(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose the category last given to the same text; certain if it was used consistently in two months."""
        amount = parsed.line.amount
        if not parsed.key:
            return
        past_matches = self._habits.get((parsed.key, amount > 0), [])[-_MAX_PAST_MATCHES:]
        if not past_matches:
            return

        last = past_matches[-1]
        if last.counterpart is None:
            return
        if last.counterpart.account_kind and _is_payout(parsed):
            return  # each payout must be checked against its own HelloAsso payments

        is_from_member = any(candidate.is_payer or candidate.quoted for candidate in candidates)
        # Only direct debits and fees may vary in amount: purchases from one shop can be for anything.
        may_vary = DIRECT_DEBIT_PATTERN.search(parsed.folded) or last.counterpart.key is CategoryKey.BANK_FEES
        leeway = abs(amount) / 4 if may_vary else 0
        is_habit = (
            len({(match.counterpart, match.label) for match in past_matches}) == 1
            and len({match.line.booked_on.replace(day=1) for match in past_matches}) > 1
            and any(abs(amount - match.line.amount) <= leeway for match in past_matches)
            and not is_from_member
        )

        clue = Clue(
            ClueTopic.TEXT,
            "for",
            N_("an identical line was given this category on {day}"),
            {"day": last.line.booked_on},
        )
        share = self._build_income(amount, last.counterpart, candidates, last.label)
        score = _HINT_SCORE if is_from_member else _GOOD_SCORE
        yield BankMatchProposal((share,), score, (clue,), MatchProof.HABIT if is_habit else None)

    def _propose_deposits(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose deposit slips with the line's total and, if it names no member, payments of a nearby date."""
        line = parsed.line
        is_cheques = bool(CHEQUE_PATTERN.search(parsed.folded))
        if not line.is_online:
            slips = self._find_slips(line)
            for rank, slip in enumerate(slips[:_MAX_CANDIDATES]):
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
            clues.append(_build_number_clue(slip.number))
            if (slip.deposited_on - line.booked_on).days <= USUAL_GAP_DAYS:
                proof = MatchProof.NUMBER
        else:
            score = (_GOOD_SCORE if is_cheques else _WEAK_SCORE) - rank
            clues.append(Clue(ClueTopic.REFERENCE, "open", N_("not in the description")))

        if slip.deposited_on > line.booked_on:
            clues.append(build_entry_date_clue(slip.deposited_on, line, self._open_on))
        return BankMatchProposal((build_slip_share(slip),), score, tuple(clues), proof)

    def _propose_nearby_payments(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate], *, is_cheques: bool
    ) -> Iterator[BankMatchProposal]:
        """Propose the payments of the line's amount and about its date, if it names their payer or names nobody."""
        line = parsed.line
        near = _find_payments_near(self._awaited.get(line.amount, []), line.booked_on, USUAL_GAP_DAYS, USUAL_GAP_DAYS)
        near = [payment for payment in near if payment.account_id in (None, line.account_id)]
        names_nobody = is_anonymous_line(parsed, candidates) and not any(other.name_match for other in candidates)

        objections = []
        if parsed.payer_key and not is_cheques:
            objections.append(Clue(ClueTopic.NAME, "against", N_("the description names someone else")))

        for payment in near:
            if is_cheques and payment.is_cheque:
                score = PROBABLE_SCORE if len(near) == 1 else _HINT_SCORE
            else:
                score = _WEAK_SCORE

            shares = (build_payment_share(payment),)
            date_clue = build_payment_date_clue(payment, line, self._open_on)
            if parsed.mentions(payment.name):
                yield BankMatchProposal(shares, max(score, PROBABLE_SCORE), (build_name_clue(payment.name), date_clue))
            elif names_nobody:
                yield BankMatchProposal(shares, score, (*objections, date_clue))

    def _propose_mixed_deposits(self, line: BankMovement) -> Iterator[BankMatchProposal]:
        """Propose slips and cheques on no slip that add up to a line; failing that, a slip and something else."""
        near = (slip for slip in self._slips if abs(line.booked_on - slip.deposited_on).days <= USUAL_GAP_DAYS)
        slips = [build_slip_share(slip) for slip in near if slip.total < line.amount][-_MAX_CANDIDATES:]
        cheques = [build_payment_share(cheque) for cheque in self._in_hand if cheque.paid_on <= line.booked_on]

        combined = [shares for shares in _iter_mixed_deposits(line.amount, slips, cheques) if len(shares) > 1]
        for shares in combined:
            yield BankMatchProposal(shares, _ABOVE_PROBABLE_SCORE, (build_sum_clue(shares),))
        if combined:
            return

        for slip in slips:
            rest = line.amount - slip.amount
            clue = Clue(ClueTopic.AMOUNT, "open", N_("{rest} more than the deposit (press R to split)"), {"rest": rest})
            other = build_category_share(rest, self._categories[CategoryKey.OTHER_INCOME])
            yield BankMatchProposal((slip, other), _WEAK_SCORE, (clue,))

    def _propose_fee_or_transfer(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose a HelloAsso fee or payout, cash paid in or drawn, or a transfer with another account."""
        line = parsed.line
        if line.is_online:
            if line.amount < 0 and not line.email:
                share = build_category_share(line.amount, self._categories[CategoryKey.BANK_FEES])
                clue = Clue(ClueTopic.AMOUNT, "for", N_("fee deducted from a payment before payout"))
                yield BankMatchProposal((share,), CERTAIN_SCORE, (clue,), MatchProof.FEE)
            return

        others = [account for account in self._accounts if account.account_id != line.account_id]
        if _is_payout(parsed):
            yield self._propose_payout(parsed, others)
        elif is_anonymous_line(parsed, candidates):
            for account in others:
                if account.account_kind not in _TRANSFER_HINTS:
                    continue
                pattern, score = _TRANSFER_HINTS[account.account_kind]
                if match := pattern.search(parsed.folded):
                    clue = build_word_clue(match.group().upper())
                    yield BankMatchProposal((build_category_share(line.amount, account),), score, (clue,))

    def _propose_payout(self, parsed: ParsedBankLine, accounts: Sequence[Counterpart]) -> BankMatchProposal:
        """Propose a transfer from the online account that the line names, else from the first, else from a new one."""
        line = parsed.line
        online = [account for account in accounts if account.account_kind is AccountKind.ONLINE]
        named = [account for account in online if parsed.mentions(account.name)]
        source = next(iter(named or online), _HELLOASSO)
        shares = (build_category_share(line.amount, source),)

        if period := self._payouts.find_period(line):
            first_on, last_on = period
            message = N_("total of the payments from {first} to {last}")
            clue = Clue(ClueTopic.AMOUNT, "for", message, {"first": first_on, "last": last_on})
            return BankMatchProposal(shares, CERTAIN_SCORE, (clue,), MatchProof.PAYOUT)

        balance = self._online_balances.get(source.account_id or 0, Decimal(0))
        if balance >= line.amount:
            clue = Clue(ClueTopic.AMOUNT, "for", N_("that account holds {amount}"), {"amount": balance})
            return BankMatchProposal(shares, _GOOD_SCORE, (clue,))

        clue = Clue(ClueTopic.AMOUNT, "against", N_("import the HelloAsso payments that make up this payout"))
        return BankMatchProposal(shares, CERTAIN_SCORE if parsed.hint else _HINT_SCORE, (clue,))

    def _propose_reimbursements(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Propose a transfer from the account of a named means of payment, which was income when it was received."""
        for account in self._accounts:
            if account.account_kind is AccountKind.VOUCHERS and is_reimbursement_of(account.name, parsed.folded):
                clue = Clue(ClueTopic.TEXT, "for", N_("reimbursement of “{name}”"), {"name": account.name})
                yield BankMatchProposal((build_category_share(parsed.line.amount, account),), PROBABLE_SCORE, (clue,))

    def _propose_reversals(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose bounced payments and refunds. These proposals are never certain."""
        is_bounce = bool(BOUNCE_PATTERN.search(parsed.folded))
        if is_bounce:
            kind = MatchKind.BOUNCE
            scored_payments = self._score_bounced_payments(parsed, candidates)
        else:
            kind = MatchKind.REFUND
            scored_payments = self._score_payments_by_payer(parsed, candidates, is_bounce=False)
            yield from self._propose_credit_refunds(parsed, candidates)

        line = parsed.line
        for payment, score, clues in scored_payments:
            if payment.paid_on <= max(line.booked_on, self._open_on):
                yield _build_reversal_proposal(line, payment, kind, score, clues, self._categories)

    def _propose_credit_refunds(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        for candidate in candidates:
            # A surplus payment is refunded whole instead.
            if not any(payment.is_spare for payment in self._list_last_payments(candidate, -parsed.line.amount)):
                yield from self._credits.propose(parsed.line, candidate)

        if not any(candidate.is_payer for candidate in candidates):
            yield from self._credits.propose_for_non_members(parsed)

    def _list_last_payments(self, candidate: MemberCandidate, amount: Decimal) -> list[MatchablePayment]:
        """List a payer's last few payments of an amount, latest first."""
        return list(reversed(self._paid_by_party.get((candidate.party_id, amount), [])[-_MAX_CANDIDATES:]))

    def _score_payments_by_payer(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate], *, is_bounce: bool
    ) -> list[_ScoredPayment]:
        """Score the payments that a line may reverse, among those of the people whom it names."""
        amount = -parsed.line.amount
        penalty = 0 if is_bounce or REFUND_PATTERN.search(parsed.folded) else _UNSTATED_REVERSAL_PENALTY
        scored = []
        for candidate in candidates:
            payments = self._list_last_payments(candidate, amount)
            # Cheques come first for a bounce, and payments that pay nothing for a refund.
            payments.sort(key=lambda payment: not (payment.is_cheque if is_bounce else payment.is_spare))
            for rank, payment in enumerate(payments):
                scored.append(_ScoredPayment(payment, candidate.score - penalty - rank, candidate.clues))

        if not any(candidate.is_payer for candidate in candidates):
            for payment in self._paid_by_party.get((None, amount), [])[-_MAX_PROPOSALS:]:
                if parsed.mentions(payment.name):
                    scored.append(_ScoredPayment(payment, _ABOVE_PROBABLE_SCORE, (build_name_clue(payment.name),)))
        return scored

    def _score_bounced_payments(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> list[_ScoredPayment]:
        """Score the payments that may have bounced: by cheque number, by payer, then by amount alone."""
        line = parsed.line
        scored = []
        for word in _strip_leading_zeros(parsed):
            for payment in self._paid_by_cheque_number.get((word, -line.amount), ()):
                scored.append(_ScoredPayment(payment, CERTAIN_SCORE, (_build_number_clue(word),)))

        scored += self._score_payments_by_payer(parsed, candidates, is_bounce=True)

        recent = _find_payments_near(self._cheques.get(-line.amount, []), line.booked_on, MAX_GAP_DAYS, 0)
        score = PROBABLE_SCORE if len(recent) == 1 else _WEAK_SCORE
        scored += [_ScoredPayment(payment, score, ()) for payment in recent]

        numbers = {word.lstrip("0") for word in parsed.words if word.isdecimal() and len(word) == _CHEQUE_DIGITS}
        return [_penalise_other_cheque(item, numbers) for item in scored]


def _penalise_other_cheque(scored: _ScoredPayment, named_numbers: set[str]) -> _ScoredPayment:
    """Lower the score of a cheque if the line names cheque numbers, and not its own."""
    number = scored.payment.cheque_number
    if not named_numbers or not number or number.lstrip("0") in named_numbers:
        return scored

    clue = Clue(ClueTopic.REFERENCE, "against", N_("the recorded cheque is no. {number}"), {"number": number})
    return scored._replace(score=scored.score - _OTHER_CHEQUE_PENALTY, clues=(*scored.clues[:2], clue))


def _build_number_clue(number: str) -> Clue:
    return Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the description"), {"number": number})


def _names_slip(parsed: ParsedBankLine, slip: UnmatchedDeposit) -> bool:
    """Return whether a line quotes a slip's whole number, or its last part after « bordereau »."""
    if not set(extract_references(normalize(slip.number))).isdisjoint(parsed.references):
        return True
    if not CHEQUE_PATTERN.search(parsed.folded):
        return False

    short_number = slip.number.split("-")[-1].lstrip("0")
    text = " ".join(_strip_leading_zeros(parsed))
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
                for cheque in same_amount[:_MAX_CANDIDATES]:
                    yield (*chosen, cheque)


def _is_payout(parsed: ParsedBankLine) -> bool:
    return parsed.line.amount > 0 and not parsed.line.is_online and bool(PAYOUT_PATTERN.search(parsed.folded))


def _build_reversal_proposal(
    line: BankMovement,
    payment: MatchablePayment,
    kind: MatchKind,
    score: int,
    clues: Sequence[Clue],
    categories: Mapping[CategoryKey, Counterpart],
) -> BankMatchProposal:
    """Build the proposal that a payment bounced or was refunded.

    An amount already refunded is not reversed twice: if the bank debits it too, it becomes an expense.
    """
    share = BankLineShare(
        kind, payment.refunded - payment.amount, payment_id=payment.id, name=payment.name, number=payment.number
    )

    if lost := line.amount - share.amount:
        message = N_("{amount} already refunded will be recorded as an expense, to be reclaimed")
        clue = Clue(ClueTopic.AMOUNT, "open", message, {"amount": payment.refunded})
        return BankMatchProposal(
            (share, build_category_share(lost, categories[CategoryKey.OTHER_EXPENSES], payment.number)),
            score,
            (*clues, clue),
        )

    message = (
        N_("equal to the rest of the payment of {day}") if payment.refunded else N_("equal to the payment of {day}")
    )
    return BankMatchProposal(
        (share,), score, (*clues, Clue(ClueTopic.AMOUNT, "for", message, {"day": payment.paid_on}))
    )


def _strip_leading_zeros(parsed: ParsedBankLine) -> list[str]:
    """Return the words of a line without leading zeros."""
    return [word.lstrip("0") for word in parsed.words]


def _find_payments_near(
    payments: Sequence[MatchablePayment], day: date, before: int, after: int
) -> list[MatchablePayment]:
    """Return the last few payments around a date, latest first. ``payments`` must be sorted by date."""
    first = bisect_left(payments, day - timedelta(days=before), key=_PAID_ON)
    last = bisect_right(payments, day + timedelta(days=after), key=_PAID_ON)
    return list(reversed(payments[max(first, last - _MAX_CANDIDATES) : last]))


def _build_claim_keys(proposal: BankMatchProposal) -> list[object]:
    """Return keys for the records in a proposal that only one bank line can match."""
    return [
        (
            share.kind,
            share.party_id,
            share.receivable_id,
            share.payment_id,
            share.transaction_id,
            share.year,
            share.amount > 0,
        )
        for share in proposal.shares
        if share.left == 0 or share.payment_id or share.transaction_id
    ]


def _is_rival(first: BankMatchProposal, other: BankMatchProposal) -> bool:
    """Return whether ``other`` is plausible enough to make ``first`` uncertain.

    A payment entered by hand counts as plausible, so that nothing is recorded twice.
    """
    share = other.shares[0]
    if first.proof is MatchProof.NUMBER:
        return other.proof is not None
    if (share.transaction_id or share.payment_id) and other.score > _WEAK_SCORE:
        return first.proof is not MatchProof.TYPED or other.score >= PROBABLE_SCORE
    if share.kind is MatchKind.CLASSED and (other.score < PROBABLE_SCORE or first.proof is MatchProof.TYPED):
        return False  # only a keyword supports it, or a habit that would record the money twice

    is_same_member = share.party_id is not None and share.party_id == first.shares[0].party_id
    if first.proof is MatchProof.REFERENCE and (is_same_member or other.score < PROBABLE_SCORE):
        return False
    return other.score >= _RIVAL_SCORE
