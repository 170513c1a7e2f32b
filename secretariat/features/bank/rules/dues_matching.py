"""Match incoming bank lines with members' open dues or with payments entered by hand."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import combinations

from secretariat.core.i18n import N_
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.bank.rules.line_text_parsing import INVOICE_PATTERN, ParsedBankLine
from secretariat.features.bank.rules.match_proposal_types import (
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    Clue,
    ClueTopic,
    MatchProof,
    build_category_share,
)
from secretariat.features.bank.rules.matching_input_types import (
    BankMovement,
    MatchableDue,
    MatchablePayment,
    MatchingContext,
    UncalledDue,
)
from secretariat.features.bank.rules.payer_identification import MemberCandidate, PayerIndex
from secretariat.features.dues.rules import ZERO

USUAL_GAP_DAYS, MAX_GAP_DAYS = 15, 180
"""Usual and maximum number of days between a payment entered by hand and its bank line."""
_MAX_COMBINED_DUES = 8  # bounds the search for dues of several members that add up to a line
_MAX_SAME_AMOUNT = 3
_AMOUNT_ONLY_SCORE = 45
_HINT_PENALTY, _EXCESS_PENALTY, _PARTIAL_PENALTY, _NO_DUE_PENALTY = 4, 14, 18, 22  # if the amount is not the one owed


class DuesMatcher:
    """Match bank lines with open dues, excluding the dues that earlier lines certainly paid."""

    def __init__(self, context: MatchingContext, payers: PayerIndex) -> None:
        self._members, self._open_on = payers.members, context.open_on
        self._open: defaultdict[int, dict[int, MatchableDue]] = defaultdict(dict)
        self._by_amount: defaultdict[Decimal, list[MatchableDue]] = defaultdict(list)
        self._recorded: defaultdict[tuple[int, Decimal], list[MatchablePayment]] = defaultdict(list)
        self._uncalled: defaultdict[int, dict[Decimal | None, UncalledDue]] = defaultdict(dict)
        for uncalled_due in context.uncalled:
            self._uncalled[uncalled_due.party_id][uncalled_due.price] = uncalled_due
        self._held_cheques = {cheque.party_id: cheque for cheque in reversed(context.kept)}
        for due in context.dues:
            if due.left > 0 and due.party_id in self._members:
                self._open[due.party_id][due.id] = due
                self._by_amount[due.left].append(due)
        for payment in context.payments:
            for party_id in payment.party_ids if payment.is_awaited else ():
                self._recorded[party_id, payment.amount].append(payment)

    def settle(self, share: BankLineShare) -> None:
        """Remove a due from the candidates because a bank line certainly pays it in full."""
        self._open[share.party_id or 0].pop(share.due_id or 0, None)
        if share.is_called:
            del self._uncalled[share.party_id or 0]

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Yield the dues and payments that an incoming bank line may match.

        No proposal is certain for a member whose cheque is being held.
        """
        for proposal in self._split_extra_gift(parsed, candidates):
            cheques = (
                (self._held_cheques.get(share.party_id or 0) for share in proposal.shares) if self._held_cheques else ()
            )
            if (cheque := next(filter(None, cheques), None)) is None:
                yield proposal
            else:
                message = N_("a cheque of {amount} is kept for it until {day}")
                clue = Clue(ClueTopic.AMOUNT, "against", message, {"amount": cheque.amount, "day": cheque.until})
                yield proposal._replace(clues=(*proposal.clues[:3], clue), proof=None)

    def _split_extra_gift(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Yield the proposals for the amount without HelloAsso's extra gift, which gets its own share."""
        if not 0 < parsed.extra_gift < parsed.line.amount:
            yield from self._iter_proposals(parsed, candidates)
            return
        for candidate in candidates:  # the whole amount may have been entered already
            yield from self._propose_recorded_payments(parsed, candidate)
        membership = ParsedBankLine(parsed.line._replace(amount=parsed.line.amount - parsed.extra_gift))
        membership.hint = None  # the word « don » is accounted for
        gift = build_category_share(parsed.extra_gift, BankCategory.GIFT)
        for proposal in self._iter_proposals(membership, candidates):
            yield proposal._replace(shares=(*proposal.shares, gift), proof=None)

    def _iter_proposals(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        for candidate in candidates:
            yield from self._propose_recorded_payments(parsed, candidate)
            prices = self._uncalled.get(candidate.party_id, {})
            if (newcomer := prices.get(parsed.line.amount) or prices.get(None)) and not self._open[candidate.party_id]:
                yield self._propose_uncalled_due(parsed, candidate, newcomer)
            else:
                yield from self._propose_single_member(parsed, candidate)
        yield from self._propose_several_members(parsed, candidates)
        same_amount = self._by_amount.get(parsed.line.amount, ())
        if len(same_amount) <= _MAX_SAME_AMOUNT and not (
            parsed.hint or parsed.line.is_online or any(candidate.is_payer for candidate in candidates)
        ):
            for due in same_amount:
                if due.id in self._open[due.party_id]:
                    clues = (_build_exact_amount_clue(due), *MemberCandidate(due.party_id).clues)
                    yield BankMatchProposal((self._build_due_share(due, due.left),), _AMOUNT_ONLY_SCORE, clues)

    def _propose_recorded_payments(
        self, parsed: ParsedBankLine, candidate: MemberCandidate
    ) -> Iterator[BankMatchProposal]:
        for payment in self._recorded.get((candidate.party_id, parsed.line.amount), ()):
            days = abs((parsed.line.booked_on - payment.paid_on).days)
            quoted = next((due for due in candidate.quoted if due.id in payment.due_ids), None)
            if payment.ended_on is not None:  # the original receipt or a new payment: the user must decide
                if (
                    since := (parsed.line.booked_on - payment.ended_on).days
                ) <= USUAL_GAP_DAYS and days <= MAX_GAP_DAYS:
                    clues = (
                        *candidate.clues,
                        build_payment_date_clue(payment, parsed.line, self._open_on),
                        _build_reference_clue(parsed, candidate, quoted),
                    )
                    yield BankMatchProposal(
                        (build_recorded_payment_share(payment),), candidate.score + (1 if since <= 0 else -1), clues
                    )
            elif quoted or days <= MAX_GAP_DAYS:
                is_near = days <= USUAL_GAP_DAYS and not (payment.is_cheque or payment.is_cash)
                clues = (
                    *candidate.clues,
                    build_payment_date_clue(payment, parsed.line, self._open_on),
                    _build_reference_clue(parsed, candidate, quoted),
                )
                score = candidate.score + 1 if is_near else candidate.score - (1 if quoted else _EXCESS_PENALTY)
                yield BankMatchProposal(
                    (build_recorded_payment_share(payment),),
                    score,
                    clues,
                    _find_proof(parsed, candidate, quoted) if is_near else None,
                )

    def _propose_uncalled_due(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, newcomer: UncalledDue
    ) -> BankMatchProposal:
        amount, (party_id, year, owed, price, bracket) = parsed.line.amount, newcomer
        name, is_exact = self._members[party_id].name, amount == owed
        if owed is None:
            message = N_("not called for {year}, for want of a headcount or a price: this will pay its call")
            clues = (*candidate.clues, Clue(ClueTopic.AMOUNT, "open", message, {"year": str(year)}))
            return BankMatchProposal(
                (BankLineShare(MatchKind.PAYMENT, amount, party_id, name=name),),
                candidate.score - _EXCESS_PENALTY,
                clues,
            )
        share = BankLineShare(
            MatchKind.PAYMENT, amount, party_id, name=name, left=max(owed - amount, ZERO), is_called=True
        )
        message, values = N_("the scale asks {owed} for {year}"), {"owed": owed, "year": str(year)}
        if price is not None:  # the due is corrected once the headcount is known
            message = N_("no headcount known: bracket {bracket} by the amount, {owed} owed for {year}")
            is_exact, values = False, values | {"bracket": bracket}
        clues = (*candidate.clues, Clue(ClueTopic.AMOUNT, "for" if is_exact else "open", message, values))
        if is_exact:
            return BankMatchProposal(
                (share,),
                candidate.score,
                clues,
                _find_proof(parsed, candidate, None) if _is_year_compatible(parsed, year) else None,
            )
        return BankMatchProposal((share,), candidate.score - _EXCESS_PENALTY, clues)

    def _propose_single_member(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        amount, quoted = parsed.line.amount, {due.id for due in candidate.quoted}
        dues = sorted(
            self._open[candidate.party_id].values(),
            key=lambda due: (due.id not in quoted, str(due.year) not in parsed.words),
        )
        exact = [due for due in dues if due.left == amount]
        for rank, due in enumerate(exact):
            named = due if due.id in quoted else None
            clues = (*candidate.clues, _build_exact_amount_clue(due), _build_reference_clue(parsed, candidate, named))
            proof = _find_proof(parsed, candidate, named) if named or _is_year_compatible(parsed, due.year) else None
            score = candidate.score - (_PARTIAL_PENALTY if rank and exact[0].id in quoted else rank)
            if due.called_on > parsed.line.booked_on:
                early = Clue(ClueTopic.DATE, "against", N_("before the call of {day}"), {"day": due.called_on})
                clues, proof = (*clues[:3], early), None
            yield BankMatchProposal((self._build_due_share(due, amount),), score, clues, proof)
        if exact or not (candidate.is_payer or candidate.quoted or (candidate.name_match and dues)):
            return
        shares, rest = [], amount
        for due in dues:
            if rest > 0 and (due is dues[0] or not parsed.hint or due.left <= rest):
                shares.append(self._build_due_share(due, min(rest, due.left)))
                rest -= shares[-1].amount
        owed = sum((due.left for due in dues), ZERO)
        if rest:
            spare = BankLineShare(
                MatchKind.PAYMENT, rest, candidate.party_id, name=self._members[candidate.party_id].name
            )
            shares.append(build_category_share(rest, parsed.hint[0]) if parsed.hint and dues else spare)
            message = N_("{rest} more than what is owed") if dues else N_("this member owes nothing")
            penalty = _NO_DUE_PENALTY if not dues else _HINT_PENALTY if parsed.hint else _EXCESS_PENALTY
            clue = Clue(ClueTopic.AMOUNT, "open" if dues else "against", message, {"rest": rest})
        elif not shares[-1].left:
            penalty, clue = 1, _build_sum_clue(shares)
        elif amount in dues[0].parts:
            penalty, clue = 1, Clue(ClueTopic.AMOUNT, "for", N_("that of an instalment"))
        else:
            penalty, clue = (
                _PARTIAL_PENALTY,
                Clue(ClueTopic.AMOUNT, "open", N_("a part of the {owed} that are owed"), {"owed": owed}),
            )
        reference = _build_reference_clue(parsed, candidate, next(iter(candidate.quoted), None))
        yield BankMatchProposal(tuple(shares), candidate.score - penalty, (*candidate.clues, clue, reference))

    def _propose_several_members(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose dues of several members that add up to the line. These proposals are never certain."""
        amount = parsed.line.amount
        pool = [
            (candidate, due)
            for candidate in candidates
            for due in self._open[candidate.party_id].values()
            if due.left < amount
        ]
        pool = sorted(pool, key=lambda pair: pair[1] not in pair[0].quoted)[:_MAX_COMBINED_DUES]
        if sum(due.left for _candidate, due in pool) < amount:
            return
        for size in range(2, len(pool) + 1):
            for chosen in combinations(pool, size):
                if sum(due.left for _candidate, due in chosen) == amount and _are_distinct_members(
                    [candidate for candidate, _due in chosen]
                ):
                    shares = tuple(self._build_due_share(due, due.left) for _candidate, due in chosen)
                    score = sum(candidate.score for candidate, _due in chosen) // size
                    first, last = chosen[0][0], chosen[-1][0]
                    clues = (
                        *last.clues[:1],
                        _build_sum_clue(shares),
                        _build_reference_clue(parsed, first, next(iter(first.quoted), None)),
                    )
                    yield BankMatchProposal(shares, max(score, min(first.score, PROBABLE_SCORE) - 1), clues)

    def _build_due_share(self, due: MatchableDue, amount: Decimal) -> BankLineShare:
        name = self._members[due.party_id].name
        return BankLineShare(
            MatchKind.PAYMENT, amount, due.party_id, due.id, name=name, number=due.reference, left=due.left - amount
        )


def build_recorded_payment_share(payment: MatchablePayment) -> BankLineShare:
    """Build the share that matches a bank line with an already recorded payment."""
    return BankLineShare(
        MatchKind.PAYMENT, payment.amount, payment_id=payment.id, name=payment.name, number=payment.number
    )


def build_payment_date_clue(payment: MatchablePayment, line: BankMovement, open_on: date) -> Clue:
    """Build the clue giving a recorded payment's date and whether the bank's date will replace it."""
    days, message = abs((line.booked_on - payment.paid_on).days), N_("the same amount was typed as received on {day}")
    if payment.ended_on is not None:
        message = N_("typed as received on {day}, gone back on {ended}")
        return Clue(ClueTopic.DATE, "open", message, {"day": payment.paid_on, "ended": payment.ended_on})
    is_moved = line.booked_on < payment.paid_on or (days and payment.is_transfer)
    if is_moved and min(line.booked_on, payment.paid_on) >= open_on:
        message = N_("typed as received on {day}: it takes the day of the bank")
    return Clue(ClueTopic.DATE, "for" if days <= USUAL_GAP_DAYS else "open", message, {"day": payment.paid_on})


def _find_proof(parsed: ParsedBankLine, candidate: MemberCandidate, quoted: MatchableDue | None) -> MatchProof | None:
    """Return the proof that a line pays a member's dues, or None.

    A reference is no proof if the payer is unknown, nor is the payer if the text mentions another purpose.
    """
    if parsed.has_other_purpose(candidate.name_match):
        return None
    if quoted is not None:
        return MatchProof.REFERENCE if candidate.is_payer or not (parsed.key or parsed.identifiers) else None
    if candidate.is_identified and not (parsed.hint or parsed.references or INVOICE_PATTERN.search(parsed.folded)):
        return MatchProof.EMAIL if parsed.line.is_online else MatchProof.PAYER
    return None


def _are_distinct_members(candidates: Sequence[MemberCandidate]) -> bool:
    """Return whether the line identifies several members; namesakes found by the same words count as one."""
    return (
        len(
            {
                candidate.name_match.word_indexes
                if candidate.name_match and not candidate.paid_on
                else candidate.party_id
                for candidate in candidates
            }
        )
        > 1
    )


def _is_year_compatible(parsed: ParsedBankLine, year: int) -> bool:
    """Return whether the text mentions this year or no year at all."""
    years = {word for word in parsed.words if len(word) == 4 and word.startswith("20")}
    return not years or str(year) in years


def _build_exact_amount_clue(due: MatchableDue) -> Clue:
    return Clue(ClueTopic.AMOUNT, "for", N_("exactly what is left of {year}"), {"year": str(due.year)})


def _build_sum_clue(shares: Sequence[BankLineShare]) -> Clue:
    values = {"parts": tuple(share.amount for share in shares), "total": sum(share.amount for share in shares)}
    return Clue(ClueTopic.AMOUNT, "for", N_("{parts} = {total}"), values)


def _build_reference_clue(parsed: ParsedBankLine, candidate: MemberCandidate, quoted: MatchableDue | None) -> Clue:
    if quoted is not None:
        return Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the text"), {"number": quoted.reference})
    if candidate.quoted:
        return Clue(ClueTopic.REFERENCE, "open", N_("that of another of its calls"))
    if parsed.references:
        return Clue(ClueTopic.REFERENCE, "against", N_("the text gives another one"))
    return Clue(ClueTopic.REFERENCE, "open", N_("none in the text"))
