"""Propose ranked matches for bank lines, using index lookups only (domain 4.9).

A proposal is certain if it has a proof and no alternative scores nearly as well.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import accumulate
from operator import attrgetter

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.accounting.rules.bank_lines import CHEQUE_PATTERN, PAYOUT_PATTERN, BankCategory, MatchKind
from secretariat.features.bank.rules.line_text_parsing import (
    BOUNCE_PATTERN,
    DIRECT_DEBIT_PATTERN,
    REFUND_PATTERN,
    ParsedBankLine,
    extract_references,
    normalize_payer_identifier,
)
from secretariat.features.bank.rules.match_finders import (
    MAX_GAP_DAYS,
    USUAL_GAP_DAYS,
    CreditRefundMatcher,
    DuesMatcher,
    TicketMatcher,
    build_payment_date_clue,
    build_recorded_payment_share,
    extract_ticket_number,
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
    MatchablePayment,
    MatchingContext,
    MatchProof,
    PastMatch,
    UnmatchedDeposit,
    build_category_share,
    build_name_clue,
)
from secretariat.features.bank.rules.payer_identification import MemberCandidate, PayerIndex

_MAX_PROPOSALS, _MAX_CANDIDATES, _MAX_PAST_MATCHES = 5, 3, 12
_SURE_SCORE, _GOOD_SCORE, _HINT_SCORE, _WEAK_SCORE = 99, 90, 74, 50
_RIVAL_SCORE = 66
"""Minimum score of a plausible alternative, such as a member of the payer's group who owes the same amount."""
_PAYOUT_DAYS = 45
_LATE_ENTRY_DAYS = 60  # a deposit slip may be entered this long after its bank line
_CHEQUE_DIGITS = 7
_OTHER_CHEQUE_PENALTY = 35  # applied when the text contains a different cheque number
_PAID_ON = attrgetter("paid_on")


def propose_matches(
    lines: Iterable[BankMovement], context: MatchingContext
) -> dict[int, tuple[BankMatchProposal, ...]]:
    """Return the ranked match proposals of each bank line, by line id.

    No two lines get a certain match with the same due, payment or deposit slip.
    """
    matcher = _Matcher(context)
    return {line.id: matcher.rank_proposals(line) for line in sorted(lines, key=attrgetter("booked_on", "id"))}


def propose_member_matches(
    line: BankMovement, party_id: int, context: MatchingContext
) -> tuple[BankMatchProposal, ...]:
    """Return the match proposals for a bank line that the user attributed to a member."""
    return _Matcher(context).rank_member_proposals(line, party_id)


class PayoutFinder:
    """Find the days of HelloAsso receipts that a bank transfer pays out."""

    def __init__(self, online: Sequence[tuple[date, Decimal]]) -> None:
        self._days = [day for day, _amount in online]
        self._sums = [Decimal(0), *accumulate(amount for _day, amount in online)]
        self._index_by_sum = {total: index for index, total in enumerate(self._sums)}

    def find_period(self, line: BankMovement) -> tuple[date, date] | None:
        """Return the ``(first, last)`` dates of recent consecutive receipts that add up to a line, or None."""
        least = bisect_left(self._days, line.booked_on - timedelta(days=_PAYOUT_DAYS))
        for last in range(bisect_right(self._days, line.booked_on), least, -1):
            if (first := self._index_by_sum.get(self._sums[last] - line.amount, last)) < last:
                return self._days[first], self._days[last - 1]
        return None


class _Matcher:
    """Rank the proposals of bank lines, which must be submitted in date order."""

    def __init__(self, context: MatchingContext) -> None:
        self._payers, self._open_on = PayerIndex(context), context.open_on
        self._owing = DuesMatcher(context, self._payers)
        self._credits = CreditRefundMatcher(context)
        self._payouts = PayoutFinder(context.online)
        self._deposit_slips: defaultdict[Decimal, list[UnmatchedDeposit]] = defaultdict(list)
        self._awaited: defaultdict[Decimal, list[MatchablePayment]] = defaultdict(list)
        self._cheques: defaultdict[Decimal, list[MatchablePayment]] = defaultdict(list)
        self._paid: defaultdict[tuple[object, Decimal], list[MatchablePayment]] = defaultdict(
            list
        )  # by member, and by cheque
        self._tickets = TicketMatcher(context.tickets, context.deposit_slips)
        self._habits: defaultdict[tuple[str, bool], list[PastMatch]] = defaultdict(list)
        self._claimed: set[object] = set()  # probably matched by an earlier line
        self._taken: set[object] = set()  # certainly matched by an earlier line
        for deposit_slip in context.deposit_slips:
            self._deposit_slips[deposit_slip.total].append(deposit_slip)
        for payment in sorted(context.payments, key=_PAID_ON):
            if payment.is_awaited:
                self._awaited[payment.amount].append(payment)
            if payment.is_gone or payment.refunded == payment.amount:
                continue
            for key in (*(payment.party_ids or [None]), *filter(None, [payment.cheque_number.lstrip("0")])):
                for amount in {payment.amount, payment.amount - payment.refunded}:
                    self._paid[key, amount].append(payment)
            if payment.is_cheque:
                self._cheques[payment.amount].append(payment)
        for past_match in context.lessons:
            if past_match.heading is not None:
                self._habits[ParsedBankLine(past_match.line).key, past_match.line.amount > 0].append(past_match)
                self._claimed.add((normalize_payer_identifier(past_match.line.email), past_match.label))

    def rank_proposals(self, line: BankMovement) -> tuple[BankMatchProposal, ...]:
        """Return a line's best proposals, and reserve the records of the first against later lines."""
        if (sold := self._tickets.claim_sold_ticket(line)) is not None:
            return (sold._replace(score=_SURE_SCORE) if sold.proof else sold,)
        parsed = ParsedBankLine(line)
        candidates = self._payers.find_candidates(parsed)
        proposals, ticket_proposals = (
            [*self._propose_from_history(parsed, candidates), *self._propose_from_keyword(parsed)],
            [*self._tickets.propose(parsed)],
        )
        # past matches name an old event and pay no ticket
        if line.amount > 0 and ticket_proposals and not line.is_online:
            proposals = [
                proposal
                for proposal in proposals
                if proposal.shares[0].heading is not BankCategory.EVENT or proposal.score < PROBABLE_SCORE
            ]
        proposals += (*ticket_proposals, *self._propose_fee_or_payout(parsed))
        if line.amount > 0 and extract_ticket_number(line):  # a ticket is not dues, unless the user picks the member
            proposals = [*ticket_proposals, *self._propose_from_keyword(parsed)]
        elif (heading := parsed.campaign_heading) is not None:
            clue = Clue(ClueTopic.TEXT, "for", N_("“{name}” is in the text"), {"name": parsed.campaign_type})
            share = build_category_share(
                line.amount, heading if heading.allows_amount(line.amount) else BankCategory.OTHER
            )
            proposals = [BankMatchProposal((share,), _HINT_SCORE, (clue,))]
            proposals += (
                ticket_proposals
                if ticket_proposals and heading is BankCategory.EVENT
                else self._propose_from_history(parsed, candidates)
            )
        elif line.amount > 0 and parsed.campaign_type:  # a membership, whatever the campaign is called
            proposals = [*self._owing.propose(parsed, candidates)]
        elif line.amount > 0:
            proposals += (*self._propose_dues(parsed, candidates), *self._propose_deposits(parsed, candidates))
        elif line.amount < 0:
            proposals += self._propose_reversals(parsed, candidates)
        best: dict[tuple[BankLineShare, ...], BankMatchProposal] = {}
        for proposal in sorted(proposals, key=lambda item: (-item.score, item.proof is None)):
            if self._taken.isdisjoint(_build_claim_keys(line, proposal)):
                best.setdefault(proposal.shares, proposal._replace(score=min(proposal.score, CERTAIN_SCORE - 1)))
        ranked = list(best.values())[:_MAX_PROPOSALS]
        if not ranked:
            return ()
        first, claims = ranked[0], _build_claim_keys(line, ranked[0])
        if first.proof and not self._claimed.isdisjoint(claims):
            twice = Clue(ClueTopic.DATE, "against", PAID_TWICE_MESSAGE)
            ranked[0] = first._replace(clues=(*first.clues[:3], twice))
        elif first.proof and not any(_is_rival(first, other) for other in ranked[1:]):
            ranked[0] = first._replace(score=_SURE_SCORE)
            self._owing.settle(first.shares[0])
            self._taken.update(claims if first.proof is not MatchProof.TICKET else ())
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
        candidate.is_chosen, candidate.score = True, _GOOD_SCORE
        proposals = (
            self._owing.propose(parsed, [candidate])
            if line.amount > 0
            else self._propose_reversals(parsed, [candidate])
        )
        member_proposals = (proposal for proposal in proposals if proposal.clues[0] == candidate.clues[0])
        return tuple(sorted(member_proposals, key=lambda proposal: -proposal.score)[:_MAX_PROPOSALS])

    def _propose_dues(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Yield the dues that a line may pay, ranked below the gift when its label mentions only a gift."""
        donor_ids = {candidate.party_id for candidate in candidates if parsed.is_gift_only(candidate.name_match)}
        for proposal in self._owing.propose(parsed, candidates):
            # A payment entered by hand keeps its rank, or the money would be counted twice.
            if proposal.shares[0].party_id in donor_ids and proposal.shares[0].payment_id is None:
                yield proposal._replace(score=proposal.score * _RIVAL_SCORE // _SURE_SCORE)
            else:
                yield proposal

    def _propose_from_history(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose the category last given to the same text; certain if it was used consistently in two months."""
        amount = parsed.line.amount
        past_matches = self._habits.get((parsed.key, amount > 0), [])[-_MAX_PAST_MATCHES:] if parsed.key else []
        if not past_matches or (last := past_matches[-1]).heading is None:
            return
        if (
            last.heading is BankCategory.TRANSFER
            and amount > 0
            and not parsed.line.is_online
            and PAYOUT_PATTERN.search(parsed.folded)
        ):
            return  # each payout must be checked against its own HelloAsso payments
        is_from_member = any(candidate.is_payer or candidate.quoted for candidate in candidates)
        # Only direct debits and fees may vary in amount: purchases from one shop can be for anything.
        leeway = (
            abs(amount) / 4 if DIRECT_DEBIT_PATTERN.search(parsed.folded) or last.heading is BankCategory.FEES else 0
        )
        is_habit = (
            len({(match.heading, match.label) for match in past_matches}) == 1
            and len({match.line.booked_on.replace(day=1) for match in past_matches}) > 1
            and any(abs(amount - match.line.amount) <= leeway for match in past_matches)
            and not is_from_member
        )
        clue = Clue(ClueTopic.TEXT, "for", N_("the same was classed so on {day}"), {"day": last.line.booked_on})
        share, score = (
            build_category_share(amount, last.heading, last.label),
            _HINT_SCORE if is_from_member else _GOOD_SCORE,
        )
        yield BankMatchProposal((share,), score, (clue,), MatchProof.HABIT if is_habit else None)

    def _propose_from_keyword(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        if parsed.hint is not None:
            heading, word = parsed.hint
            clue = Clue(ClueTopic.TEXT, "open", N_("“{name}” is in the text"), {"name": word.upper()})
            yield BankMatchProposal((build_category_share(parsed.line.amount, heading),), _HINT_SCORE - 4, (clue,))

    def _propose_deposits(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose deposit slips with the line's total and, if it names no member, payments of a nearby date."""
        line, is_cheques = parsed.line, bool(CHEQUE_PATTERN.search(parsed.folded))
        same_total = self._deposit_slips.get(line.amount, ())
        deposit_slips = [
            deposit
            for deposit in same_total
            if -USUAL_GAP_DAYS <= (line.booked_on - deposit.deposited_on).days <= MAX_GAP_DAYS
        ]
        deposit_slips = deposit_slips or [
            deposit for deposit in same_total if 0 < (deposit.deposited_on - line.booked_on).days <= _LATE_ENTRY_DAYS
        ]
        deposit_slips.sort(key=lambda deposit: abs(line.booked_on - deposit.deposited_on))
        for rank, deposit_slip in enumerate(deposit_slips[:_MAX_CANDIDATES]):
            is_quoted = not set(extract_references(normalize(deposit_slip.number))).isdisjoint(parsed.references)
            short = deposit_slip.number.rpartition("-")[2].lstrip("0")
            is_named = is_quoted or (
                is_cheques and f"bordereau {short} " in " ".join((*_strip_leading_zeros(parsed), ""))
            )
            clues = (
                Clue(ClueTopic.AMOUNT, "for", N_("the total of the slip of {day}"), {"day": deposit_slip.deposited_on}),
                Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the text"), {"number": deposit_slip.number})
                if is_named
                else Clue(ClueTopic.REFERENCE, "open", N_("none in the text")),
            )
            share = BankLineShare(MatchKind.SLIP, line.amount, slip_id=deposit_slip.id, number=deposit_slip.number)
            score = CERTAIN_SCORE if is_named else (_GOOD_SCORE if is_cheques else _WEAK_SCORE) - rank
            yield BankMatchProposal((share,), score, clues, MatchProof.NUMBER if is_named else None)
        if not (
            parsed.hint or line.is_online or any(candidate.is_payer or candidate.name_match for candidate in candidates)
        ):
            stranger = Clue(ClueTopic.NAME, "against", N_("the text names somebody else"))
            others = (stranger,) if parsed.payer_key and not is_cheques else ()
            near = _find_payments_near(
                self._awaited.get(line.amount, []), line.booked_on, USUAL_GAP_DAYS, USUAL_GAP_DAYS
            )
            for payment in near:
                score = (
                    (PROBABLE_SCORE if len(near) == 1 else _HINT_SCORE)
                    if is_cheques and payment.is_cheque
                    else _WEAK_SCORE
                )
                dated = build_payment_date_clue(payment, line, self._open_on)
                if parsed.mentions(payment.name):
                    yield BankMatchProposal(
                        (build_recorded_payment_share(payment),),
                        max(score, PROBABLE_SCORE),
                        (build_name_clue(payment.name), dated),
                    )
                else:
                    yield BankMatchProposal((build_recorded_payment_share(payment),), score, (*others, dated))

    def _propose_fee_or_payout(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Propose a HelloAsso fee or a HelloAsso payout."""
        line = parsed.line
        if line.is_online and line.amount < 0 and not line.email:
            clue = Clue(ClueTopic.AMOUNT, "for", N_("kept of a payment before it was paid out"))
            yield BankMatchProposal(
                (build_category_share(line.amount, BankCategory.FEES),), CERTAIN_SCORE, (clue,), MatchProof.FEE
            )
        if line.amount > 0 and not line.is_online and PAYOUT_PATTERN.search(parsed.folded):
            share = build_category_share(line.amount, BankCategory.TRANSFER, "HelloAsso")
            if days := self._payouts.find_period(line):
                message, values = N_("the payments from {first} to {last}"), {"first": days[0], "last": days[1]}
                yield BankMatchProposal(
                    (share,), CERTAIN_SCORE, (Clue(ClueTopic.AMOUNT, "for", message, values),), MatchProof.PAYOUT
                )
            else:
                clue = Clue(ClueTopic.AMOUNT, "against", N_("no payments of HelloAsso add up to it: import them"))
                yield BankMatchProposal((share,), CERTAIN_SCORE if parsed.hint else _HINT_SCORE, (clue,))

    def _propose_reversals(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose bounced payments and refunds. These proposals are never certain."""
        line, is_bounce = parsed.line, bool(BOUNCE_PATTERN.search(parsed.folded))
        scored_payments: list[tuple[MatchablePayment, int, tuple[Clue, ...]]] = []
        for word in _strip_leading_zeros(parsed) if is_bounce else ():
            clue = Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the text"), {"number": word})
            scored_payments += (
                (payment, CERTAIN_SCORE, (clue,)) for payment in self._paid.get((word, -line.amount), ())
            )
        penalty = 0 if is_bounce or REFUND_PATTERN.search(parsed.folded) else USUAL_GAP_DAYS
        for candidate in candidates:
            payments = self._paid.get((candidate.party_id, -line.amount), [])[: -_MAX_CANDIDATES - 1 : -1]
            payments.sort(key=lambda payment: not (payment.is_cheque if is_bounce else payment.is_spare))
            # a surplus payment is refunded whole
            if not (is_bounce or any(payment.is_spare for payment in payments)):
                yield from self._credits.propose(line, candidate)
            scored_payments += (
                (payment, candidate.score - penalty - rank, candidate.clues) for rank, payment in enumerate(payments)
            )
        if not any(candidate.is_payer for candidate in candidates):
            payments = [
                payment
                for payment in self._paid.get((None, -line.amount), [])[-_MAX_PROPOSALS:]
                if parsed.mentions(payment.name)
            ]
            scored_payments += ((payment, PROBABLE_SCORE + 2, (build_name_clue(payment.name),)) for payment in payments)
            yield from () if is_bounce else self._credits.propose_for_non_members(parsed)
        if is_bounce:
            last = _find_payments_near(self._cheques.get(-line.amount, []), line.booked_on, MAX_GAP_DAYS, 0)
            scored_payments += ((payment, PROBABLE_SCORE if len(last) == 1 else _WEAK_SCORE, ()) for payment in last)
        cheques = {word.lstrip("0") for word in parsed.words if word.isdecimal() and len(word) == _CHEQUE_DIGITS}
        for payment, score, clues in scored_payments:
            if is_bounce and cheques and payment.cheque_number and payment.cheque_number.lstrip("0") not in cheques:
                message = N_("its cheque is no. {number}")
                other = Clue(ClueTopic.REFERENCE, "against", message, {"number": payment.cheque_number})
                score, clues = score - _OTHER_CHEQUE_PENALTY, (*clues[:2], other)
            if payment.paid_on <= max(line.booked_on, self._open_on):
                yield _build_reversal_proposal(
                    line, payment, MatchKind.BOUNCE if is_bounce else MatchKind.REFUND, score, clues
                )


def _build_reversal_proposal(
    line: BankMovement, payment: MatchablePayment, kind: MatchKind, score: int, clues: Sequence[Clue]
) -> BankMatchProposal:
    """Build the proposal that a payment bounced or was refunded.

    An amount already refunded is not reversed twice: if the bank debits it too, it becomes an expense.
    """
    share = BankLineShare(
        kind, payment.refunded - payment.amount, payment_id=payment.id, name=payment.name, number=payment.number
    )
    if lost := line.amount - share.amount:
        message = N_("{amount} of it had been refunded: noted as an expense, to be asked back")
        clue = Clue(ClueTopic.AMOUNT, "open", message, {"amount": payment.refunded})
        return BankMatchProposal(
            (share, build_category_share(lost, BankCategory.OTHER, f"{payment.name} {payment.number}")),
            score,
            (*clues, clue),
        )
    message = N_("what is left of the payment of {day}") if payment.refunded else N_("that of the payment of {day}")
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


def _build_claim_keys(line: BankMovement, proposal: BankMatchProposal) -> list[object]:
    """Return keys for the records in a proposal that only one bank line can match."""
    if proposal.proof is MatchProof.TICKET:
        return [(normalize_payer_identifier(line.email), proposal.shares[0].label)]
    return [
        (share.kind, share.party_id, share.due_id, share.payment_id, share.slip_id, share.refund_id)
        for share in proposal.shares
        if share.left == 0 or share.payment_id or share.slip_id or share.refund_id
    ]


def _is_rival(first: BankMatchProposal, other: BankMatchProposal) -> bool:
    """Return whether ``other`` is plausible enough to make ``first`` uncertain.

    A payment entered by hand counts as plausible, so that nothing is recorded twice.
    """
    share = other.shares[0]
    if first.proof is MatchProof.NUMBER:
        return other.proof is not None
    if share.kind is MatchKind.CLASSED and other.score < PROBABLE_SCORE:  # only a keyword supports it
        return False
    if share.payment_id is not None and other.score > _WEAK_SCORE:
        return True
    is_same_member = share.party_id is not None and share.party_id == first.shares[0].party_id
    if first.proof is MatchProof.REFERENCE and (is_same_member or other.score < PROBABLE_SCORE):
        return False
    return other.score >= _RIVAL_SCORE
