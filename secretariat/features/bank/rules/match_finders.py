"""Find the dues, refunds and event tickets that a bank line may stand for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import combinations

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import is_same_name, list_word_runs, sort_name, split_words
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind, detect_payment_method
from secretariat.features.bank.rules.line_text_parsing import (
    BOUNCE_PATTERN,
    INVOICE_PATTERN,
    TICKET_PATTERN,
    ParsedBankLine,
    normalize_payer_identifier,
)
from secretariat.features.bank.rules.matching_types import (
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    BankMovement,
    Clue,
    ClueTopic,
    ExpectedTicketPayment,
    MatchableCredit,
    MatchableDue,
    MatchablePayment,
    MatchingContext,
    MatchProof,
    UncalledDue,
    UnmatchedDeposit,
    build_category_share,
    build_name_clue,
)
from secretariat.features.bank.rules.payer_identification import MemberCandidate, PayerIndex
from secretariat.features.finance.rules import ZERO, PaymentMethod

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
                for party_id in (due.party_id, *due.covered_ids):
                    self._open[party_id][due.id] = due
                self._by_amount[due.left].append(due)
        for payment in context.payments:
            for party_id in payment.party_ids if payment.is_awaited else ():
                self._recorded[party_id, payment.amount].append(payment)

    def settle(self, share: BankLineShare) -> None:
        """Remove a due from the candidates because a bank line certainly pays it in full."""
        if (due := self._open[share.party_id or 0].pop(share.due_id or 0, None)) is not None:
            for party_id in due.covered_ids:
                self._open[party_id].pop(due.id, None)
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
        proposed = set()  # a household's due is proposed once, however many of its members the line names
        for candidate in candidates:
            yield from self._propose_recorded_payments(parsed, candidate)
            prices = self._uncalled.get(candidate.party_id, {})
            if (newcomer := prices.get(parsed.line.amount) or prices.get(None)) and not self._open[candidate.party_id]:
                yield self._propose_uncalled_due(parsed, candidate, newcomer)
            else:
                for proposal in self._propose_single_member(parsed, candidate):
                    if proposal.shares not in proposed:
                        proposed.add(proposal.shares)
                        yield proposal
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
        amount, (party_id, year, owed, price, bracket, label) = parsed.line.amount, newcomer
        name, is_exact = self._members[party_id].name, amount == owed
        if owed is None:
            message = N_("not called for {year}, for want of a headcount or a price: this will pay its call")
            clues = (*candidate.clues, Clue(ClueTopic.AMOUNT, "open", message, {"year": label or str(year)}))
            return BankMatchProposal(
                (BankLineShare(MatchKind.PAYMENT, amount, party_id, name=name),),
                candidate.score - _EXCESS_PENALTY,
                clues,
            )
        share = BankLineShare(
            MatchKind.PAYMENT, amount, party_id, name=name, left=max(owed - amount, ZERO), is_called=True
        )
        message, values = N_("the scale asks {owed} for {year}"), {"owed": owed, "year": label or str(year)}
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
            party_id = dues[0].party_id if dues else candidate.party_id
            spare = BankLineShare(MatchKind.PAYMENT, rest, party_id, name=self._members[party_id].name)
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
        pool = list({due.id: (candidate, due) for candidate, due in pool}.values())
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
    return Clue(ClueTopic.AMOUNT, "for", N_("exactly what is left of {year}"), {"year": due.label or str(due.year)})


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


_ORDER_SCORE, _POSSIBLE_SCORE = 90, 50


class TicketMatcher:
    """Find the event registrations that a bank line may pay, from its amount and text."""

    def __init__(self, tickets: Iterable[ExpectedTicketPayment], deposit_slips: Sequence[UnmatchedDeposit]) -> None:
        self._deposit_slips = deposit_slips
        self._by_method: defaultdict[tuple[PaymentMethod, Decimal], list[ExpectedTicketPayment]] = defaultdict(list)
        self._by_email: defaultdict[tuple[str, Decimal], list[ExpectedTicketPayment]] = defaultdict(list)
        self._by_name: defaultdict[tuple[str, Decimal], list[tuple[str, ExpectedTicketPayment]]] = defaultdict(list)
        self._by_ticket_number: dict[tuple[str, str, bool], ExpectedTicketPayment] = {}
        for ticket in tickets:
            if ticket.sold_as:
                self._by_ticket_number[(*ticket.sold_as, ticket.price > 0)] = ticket
                continue
            if ticket.means:
                self._by_method[ticket.means, ticket.price].append(ticket)
                continue
            if ticket.email:
                self._by_email[normalize_payer_identifier(ticket.email), ticket.price].append(ticket)
            for name in ticket.names:
                parts = split_words(sort_name(name))
                for run in list_word_runs(parts):
                    if max(parts, key=len) in run:
                        self._by_name[run, ticket.price].append((name, ticket))

    def claim_sold_ticket(self, line: BankMovement) -> BankMatchProposal | None:
        """Propose the ticket whose number an online line pays or refunds, and withhold it from later lines.

        Returns None if there is no such ticket.
        """
        number = extract_ticket_number(line)
        if (
            not line.amount
            or (ticket := self._by_ticket_number.pop((line.reference, number, line.amount > 0), None)) is None
        ):
            return None
        quoted = Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the text"), {"number": number})
        if abs(line.amount) > abs(ticket.price):
            less = Clue(ClueTopic.AMOUNT, "against", N_("the place was sold for less: check its promo code"))
            rest = build_category_share(line.amount - ticket.price, BankCategory.EVENT, ticket.title)
            return BankMatchProposal((*_build_ticket_shares(ticket), rest), _POSSIBLE_SCORE, (quoted, less))
        share = _build_ticket_shares(ticket)[0]._replace(amount=line.amount)
        if line.amount != ticket.price:
            more = Clue(ClueTopic.AMOUNT, "against", N_("the place was sold for more: check its promo code"))
            return BankMatchProposal((share,), _POSSIBLE_SCORE, (quoted, more))
        return BankMatchProposal((share,), _ORDER_SCORE, (quoted, _build_recorded_clue(ticket)), MatchProof.TICKET)

    def propose(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Yield the ticket payments that a line may match. A match by name and amount is never certain."""
        line = parsed.line
        if line.is_online:
            for ticket in self._by_email.get((normalize_payer_identifier(line.email), line.amount), ()):
                if extract_ticket_number(line) and not any(is_same_name(line.payer, name) for name in ticket.names):
                    continue  # the address is the buyer's, who may have ordered for someone else
                clue = Clue(ClueTopic.PAYER, "for", N_("is registered, at this price"))
                yield BankMatchProposal(_build_ticket_shares(ticket), _ORDER_SCORE, (clue,), MatchProof.TICKET)
            return
        if self._by_method:
            yield from self._propose_deposits(parsed)
        runs = list_word_runs(parsed.words) if self._by_name else ()
        for name, ticket in dict.fromkeys(entry for run in runs for entry in self._by_name.get((run, line.amount), ())):
            if parsed.mentions(name):
                owed = N_("what {name} has to pay for it") if line.amount > 0 else N_("what {name} is to get back")
                amount_clue = Clue(ClueTopic.AMOUNT, "for", owed, {"name": ticket.names[0]})
                yield BankMatchProposal(
                    _build_ticket_shares(ticket), PROBABLE_SCORE, (build_name_clue(name), amount_clue)
                )

    def _propose_deposits(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Propose ticket money deposited alone or with a deposit slip of dues, or an outgoing cheque."""
        line, is_unpaid = parsed.line, bool(BOUNCE_PATTERN.search(parsed.folded))
        means = PaymentMethod.CHEQUE if is_unpaid else detect_payment_method(line.text)
        deposit_slips = (
            (BankLineShare(MatchKind.SLIP, deposit_slip.total, slip_id=deposit_slip.id, number=deposit_slip.number),)
            for deposit_slip in (self._deposit_slips if means is PaymentMethod.CHEQUE else ())
            if deposit_slip.total < line.amount
            and abs(line.booked_on - deposit_slip.deposited_on).days <= USUAL_GAP_DAYS
        )
        for deposit_shares in ((), *deposit_slips):
            for ticket in self._by_method.get((means, line.amount - sum(share.amount for share in deposit_shares)), ()):
                if ticket.is_unpaid == is_unpaid and (ticket.since - line.booked_on).days <= USUAL_GAP_DAYS:
                    named = [build_name_clue(name) for name in ticket.names if parsed.mentions(name)][:1]
                    score = PROBABLE_SCORE + 2 if named else _POSSIBLE_SCORE if line.amount < 0 else PROBABLE_SCORE
                    yield BankMatchProposal(
                        (*deposit_shares, *_build_ticket_shares(ticket)), score, (*named, _build_recorded_clue(ticket))
                    )


def extract_ticket_number(line: BankMovement) -> str:
    """Return the ticket number in a line from a ticketing site, or an empty string."""
    return match[1] if line.is_online and (match := TICKET_PATTERN.search(line.text)) else ""


def _build_recorded_clue(ticket: ExpectedTicketPayment) -> Clue:
    if ticket.names:
        return Clue(ClueTopic.AMOUNT, "for", N_("noted for the place of {name}"), {"name": ticket.names[0]})
    values = {"number": len(ticket.registrations), "day": ticket.since}
    return Clue(ClueTopic.AMOUNT, "for", N_("noted for {number} places, by {day}"), values)


def _build_ticket_shares(ticket: ExpectedTicketPayment) -> tuple[BankLineShare, ...]:
    whole = build_category_share(ticket.price, BankCategory.EVENT, ticket.title)
    return tuple(whole._replace(amount=amount, registration_id=id_) for id_, amount in ticket.registrations) or (whole,)
