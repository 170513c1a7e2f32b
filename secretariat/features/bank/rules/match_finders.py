"""Find the dues, other receivables, refunds and typed transactions that a bank line may stand for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import combinations
from typing import TypeVar

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.rules.line_text_parsing import (
    INVOICE_PATTERN,
    CategoryHint,
    ParsedBankLine,
    extract_references,
)
from secretariat.features.bank.rules.matching_types import (
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    BankMovement,
    Clue,
    ClueTopic,
    MatchableCredit,
    MatchableDue,
    MatchablePayment,
    MatchingContext,
    MatchKind,
    MatchProof,
    MemberHeldCheque,
    TypedTransaction,
    UncalledDue,
    build_name_clue,
    build_payment_share,
    build_receivable_share,
    build_typed_share,
)
from secretariat.features.bank.rules.payer_identification import MemberCandidate, PayerIndex
from secretariat.features.dues.rules.payment_season import EARLY_PAYMENT, was_too_far_ahead
from secretariat.features.dues.rules.settlement import format_year_label
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey

# Usual and maximum number of days between a payment entered by hand and its bank line.
USUAL_GAP_DAYS = 15
MAX_GAP_DAYS = 180

_MAX_COMBINED_DUES = 8  # bounds the search for dues of several members that add up to a line
_MAX_SAME_AMOUNT = 3
_ADVANCE_DAYS = 60  # a due called longer than this after a line takes no part of it
_CASHING_DAYS = 60  # days within which a cheque that was sent is cashed
_MAX_CANDIDATES = 5
_MAX_CLUES = 4

# The scores of proposals for a line that names no payer.
_AMOUNT_ONLY_SCORE = 45
_UNNAMED_SCORE = 50
_PURPOSE_SCORE = 76

# The scores of a transaction that was entered by hand.
_NAMED_TYPED_SCORE = 94
_NEAR_TYPED_SCORE = 92
_FAR_TYPED_SCORE = 72
_UNLIKELY_TYPED_SCORE = 55

# These change the payer's score. Changes of a few points, here and in the code, put her proposals in order.
_RECORDED_BONUS = 2
_EXACT_BONUS = 1
_PURPOSE_BONUS = 2
_OTHER_PURPOSE_PENALTY = 20

# These penalties apply if the amount is not the one owed.
_HINT_PENALTY = 4
_EXCESS_PENALTY = 14
_PARTIAL_REFUND_PENALTY = 14
_PARTIAL_PENALTY = 18
_NO_DUE_PENALTY = 22
_UNOPENED_SEASON_PENALTY = _NO_DUE_PENALTY + 1

T = TypeVar("T")


class DuesMatcher:
    """Match bank lines with open dues, excluding the dues that earlier lines certainly paid."""

    def __init__(self, context: MatchingContext, payers: PayerIndex) -> None:
        self._members = payers.members
        self._open_on = context.open_on
        self._today = context.today
        self._first_renewals = _find_first_renewals(context.dues)
        self._categories = context.categories
        self._held_cheques = {cheque.party_id: cheque for cheque in reversed(context.held_cheques)}
        self._enrolled: set[tuple[int | None, int | None]] = set()  # the (party id, year) that earlier lines paid

        self._uncalled: defaultdict[int, list[UncalledDue]] = defaultdict(list)
        for uncalled_due in context.uncalled:
            for party_id in (uncalled_due.party_id, *uncalled_due.covered_ids):
                self._uncalled[party_id].append(uncalled_due)

        self._open: defaultdict[int, dict[int, MatchableDue]] = defaultdict(dict)  # by party id, then by due id
        self._by_amount: defaultdict[Decimal, list[MatchableDue]] = defaultdict(list)
        for due in context.dues:
            if due.left > 0 and due.party_id in self._members:
                for party_id in (due.party_id, *due.covered_ids):
                    self._open[party_id][due.id] = due
                self._by_amount[due.left].append(due)

        self._recorded: defaultdict[tuple[int, Decimal], list[MatchablePayment]] = defaultdict(list)
        for payment in context.payments:
            if payment.is_awaited:
                for party_id in payment.party_ids:
                    self._recorded[party_id, payment.amount].append(payment)

    def settle(self, share: BankLineShare) -> None:
        """Remove a due from the candidates because a bank line certainly pays it in full."""
        if share.is_called:
            self._enrolled.add((share.party_id, share.year))
        if share.party_id is None or share.receivable_id is None:
            return
        if (due := self._open[share.party_id].pop(share.receivable_id, None)) is not None:
            for party_id in due.covered_ids:
                self._open[party_id].pop(due.id, None)

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Yield the dues that an incoming bank line may match.

        No proposal is certain for a member whose cheque is being held.
        """
        for proposal in self._iter_proposals(parsed, candidates):
            cheque = self._find_held_cheque(proposal)
            if cheque is None:
                yield proposal
            else:
                message = N_("a cheque of {amount} is already held until {day}")
                clue = Clue(ClueTopic.AMOUNT, "against", message, {"amount": cheque.amount, "day": cheque.until})
                yield proposal._replace(clues=append_clue(proposal.clues, clue), proof=None)

    def _find_held_cheque(self, proposal: BankMatchProposal) -> MemberHeldCheque | None:
        for share in proposal.shares:
            if share.party_id in self._held_cheques:
                return self._held_cheques[share.party_id]
        return None

    def _iter_proposals(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        proposed = set()  # a household's due is proposed once, however many of its members the line names
        for candidate in candidates:
            if not self._members[candidate.party_id].is_member:
                continue
            for proposal in sorted(self._propose_for_member(parsed, candidate), key=lambda item: -item.score):
                if proposal.shares not in proposed:
                    proposed.add(proposal.shares)
                    yield proposal

        yield from self._propose_several_members(parsed, candidates)
        if is_anonymous_line(parsed, candidates):
            yield from self._propose_by_amount(parsed.line.amount)

    def _propose_by_amount(self, amount: Decimal) -> Iterator[BankMatchProposal]:
        """Propose the dues of exactly this amount, if there are only a few."""
        same_amount = self._by_amount.get(amount, ())
        if len(same_amount) > _MAX_SAME_AMOUNT:
            return

        for due in same_amount:
            if due.id in self._open[due.party_id]:
                clues = (_build_exact_amount_clue(due), *MemberCandidate(due.party_id).clues)
                yield BankMatchProposal((self._build_due_share(due, due.left),), _AMOUNT_ONLY_SCORE, clues)

    def propose_recorded_payments(
        self, parsed: ParsedBankLine, candidate: MemberCandidate
    ) -> Iterator[BankMatchProposal]:
        """Yield a payer's payments of the line's amount that were entered by hand."""
        line = parsed.line
        for payment in self._recorded.get((candidate.party_id, line.amount), ()):
            if payment.account_id not in (None, line.account_id):
                continue

            days = abs((line.booked_on - payment.paid_on).days)
            quoted = next((due for due in candidate.quoted if due.id in payment.due_ids), None)
            proof = None
            if payment.ended_on is not None:  # the original receipt or a new payment: the user must decide
                days_since_reversal = (line.booked_on - payment.ended_on).days
                if days_since_reversal > USUAL_GAP_DAYS or days > MAX_GAP_DAYS:
                    continue
                score = candidate.score + (1 if days_since_reversal <= 0 else -1)
            elif days <= USUAL_GAP_DAYS and not (payment.is_cheque or payment.is_cash):
                score = candidate.score + 1
                proof = _find_proof(parsed, candidate, quoted)
            elif quoted:
                score = candidate.score - 1
            elif days <= MAX_GAP_DAYS:
                score = candidate.score - _EXCESS_PENALTY
            else:
                continue

            clues = (
                *candidate.clues,
                build_payment_date_clue(payment, line, self._open_on),
                _build_reference_clue(parsed, candidate, quoted),
            )
            yield BankMatchProposal((build_payment_share(payment),), score, clues, proof)

    def _list_uncalled(self, parsed: ParsedBankLine, party_id: int, amount: Decimal | None = None) -> list[UncalledDue]:
        """List by season the expected dues that a line names, or else those that could be paid on its date.

        Without a headcount, they are in the bracket that costs ``amount``.
        """
        dues = [due for due in self._uncalled.get(party_id, ()) if (due.party_id, due.year) not in self._enrolled]
        by_year = {due.year: due for due in dues if due.price is None}
        by_year |= {due.year: due for due in dues if due.price == amount}
        dues = [by_year[year] for year in sorted(by_year)]

        named = [due for due in dues if parsed.names_season(due.year, due.label)]
        if named or any(parsed.names_season(due.year, due.label) for due in self._open[party_id].values()):
            return named
        day = parsed.line.booked_on
        return [due for due in dues if day <= due.last_on and not was_too_far_ahead(due.starts_on, day, self._today)]

    def _list_debts(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> list[MatchableDue]:
        """List a member's open dues, without those that came long after the line if it has anything else to pay."""
        debts = list(self._open[candidate.party_id].values())
        day = parsed.line.booked_on
        timely = []
        for due in debts:
            is_payable = due.called_on <= day or not was_too_far_ahead(due.starts_on or due.called_on, day, self._today)
            if is_payable or due in candidate.quoted or parsed.names_season(due.year, due.label):
                timely.append(due)

        if timely or self._list_uncalled(parsed, candidate.party_id):
            return timely
        return debts

    def _propose_for_member(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        """Propose to enrol a member, or to pay what she owes. For the same amount, the line's season comes first."""
        line = parsed.line
        debts = self._list_debts(parsed, candidate)
        renewals = self._list_uncalled(parsed, candidate.party_id, line.amount)
        if renewals:
            yield from self._propose_renewals(parsed, candidate, renewals, debts)

        if not debts and any(renewal.starts_on <= line.booked_on for renewal in renewals):
            return
        if debts and not candidate.quoted and all(parsed.names_other_season(due.year, due.label) for due in debts):
            yield from self._propose_for_other_year(parsed, candidate, renewals)
        else:
            yield from self._propose_single_member(parsed, candidate)

    def _propose_renewals(
        self,
        parsed: ParsedBankLine,
        candidate: MemberCandidate,
        renewals: Sequence[UncalledDue],
        debts: Sequence[MatchableDue],
    ) -> Iterator[BankMatchProposal]:
        """Propose to enrol a member for each season, ranked against her debts and her payments entered by hand."""
        line = parsed.line
        is_for_debt = any(
            due.left == line.amount or line.amount in due.parts or due in candidate.quoted for due in debts
        )
        is_typed = any(self.propose_recorded_payments(parsed, candidate))

        for renewal in renewals:
            proposal = self._propose_uncalled_due(parsed, candidate, renewal)
            is_exact = renewal.amount == line.amount
            if renewal.starts_on > line.booked_on:
                # Money for a season to come is never certain: it may be this season's, paid twice.
                is_near = renewal.starts_on - line.booked_on <= EARLY_PAYMENT
                is_likely = is_near or parsed.names_season(renewal.year, renewal.label)
                if is_exact and not is_typed:
                    penalty = 1 if is_likely or self._was_open(renewal, line.booked_on) else _UNOPENED_SEASON_PENALTY
                    yield proposal._replace(score=proposal.score - penalty, proof=None)
                elif candidate.is_payer and not debts and is_likely:
                    yield proposal._replace(score=candidate.score - _NO_DUE_PENALTY, proof=None)
            elif not debts or (renewal.amount is not None and not is_for_debt):
                yield proposal
            elif is_exact:
                # The line fits a debt too, so this is only ranked just above or just below it.
                is_meant = not (candidate.quoted or is_typed) and _is_year_compatible(parsed, renewal)
                yield proposal._replace(score=proposal.score + (1 if is_meant else -1), proof=None)
            elif parsed.names_season(renewal.year, renewal.label) and renewal.amount and not candidate.quoted:
                yield proposal._replace(score=candidate.score + (-1 if is_typed else 1))

    def _was_open(self, renewal: UncalledDue, day: date) -> bool:
        """Return whether anything shows that a season took renewals on a day, months before its start."""
        is_offered_early = renewal.starts_on - self._today > EARLY_PAYMENT
        return is_offered_early or self._first_renewals.get(renewal.year, date.max) <= day

    def _propose_for_other_year(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, renewals: Sequence[UncalledDue]
    ) -> Iterator[BankMatchProposal]:
        """Propose the later year that the payer names, by enrolling him or as an advance, and only then his arrears.

        A debtor chooses which debt he pays (Code civil, article 1342-10).
        """
        year = parsed.dues_year or 0
        party_id = candidate.party_id
        is_later = all(due.year < year for due in self._open[party_id].values())
        named = [due for due in renewals if due.amount and not parsed.names_other_season(due.year, due.label)]
        is_exact = any(due.amount == parsed.line.amount for due in named)

        if is_later and candidate.is_payer and not is_exact:
            if named:
                yield self._propose_uncalled_due(parsed, candidate, named[0])._replace(score=candidate.score - 2)

            name = self._members[party_id].name
            share = BankLineShare(MatchKind.PAYMENT, parsed.line.amount, party_id, name=name, is_credit=True, year=year)
            clue = Clue(ClueTopic.TEXT, "for", N_("the payer names the dues of {year}"), {"year": str(year)})
            yield BankMatchProposal((share,), candidate.score - (3 if named else 2), (*candidate.clues, clue))

        clue = Clue(ClueTopic.TEXT, "against", N_("the payer names another year: {year}"), {"year": str(year)})
        for proposal in self._propose_single_member(parsed, candidate):
            score = proposal.score - _EXCESS_PENALTY if is_later and candidate.is_payer else proposal.score
            yield proposal._replace(score=score, clues=append_clue(proposal.clues, clue), proof=None)

    def _build_enrolment_share(self, due: UncalledDue, amount: Decimal) -> BankLineShare:
        return BankLineShare(
            MatchKind.PAYMENT,
            amount,
            due.party_id,
            name=self._members[due.party_id].name,
            number=format_year_label(due.year, due.label),
            left=max((due.amount or ZERO) - amount, ZERO),
            is_called=True,
            year=due.year,
        )

    def _propose_uncalled_due(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, due: UncalledDue
    ) -> BankMatchProposal:
        """Propose to enrol a member, or to keep her money as credit if her price is unknown."""
        amount = parsed.line.amount
        owed = due.amount
        name = self._members[due.party_id].name
        year_label = format_year_label(due.year, due.label)
        if owed is None:
            message = N_("{year} dues not requested (no headcount or rate): the amount will be kept as credit")
            clue = Clue(ClueTopic.AMOUNT, "open", message, {"year": year_label})
            credit = BankLineShare(MatchKind.PAYMENT, amount, due.party_id, name=name)
            return BankMatchProposal((credit,), candidate.score - _EXCESS_PENALTY, (*candidate.clues, clue))

        share = self._build_enrolment_share(due, amount)
        values = {"owed": owed, "year": year_label}
        if due.price is not None:  # the due is corrected once the headcount is known
            message = N_("no headcount known: bracket {bracket} by the amount, {owed} owed for {year}")
            clue = Clue(ClueTopic.AMOUNT, "open", message, values | {"bracket": due.bracket})
            return BankMatchProposal((share,), candidate.score - _EXCESS_PENALTY, (*candidate.clues, clue))

        clue = Clue(ClueTopic.AMOUNT, "for" if amount == owed else "open", N_("{owed} expected for {year}"), values)
        clues = (*candidate.clues, clue)
        if amount == owed:
            proof = _find_proof(parsed, candidate, None) if _is_year_compatible(parsed, due) else None
            return BankMatchProposal((share,), candidate.score, clues, proof)
        if parsed.hint and amount > owed:
            category = self._categories[parsed.hint.category]
            rest = BankLineShare(MatchKind.CLASSED, amount - owed, due.party_id, counterpart=category, name=name)
            return BankMatchProposal((share._replace(amount=owed), rest), candidate.score - _HINT_PENALTY, clues)
        return BankMatchProposal((share,), candidate.score - _EXCESS_PENALTY, clues)

    def _propose_single_member(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        """Propose each of a member's dues that equals the line, or else to spread the line over her dues."""
        quoted_ids = {due.id for due in candidate.quoted}
        dues = sorted(
            self._list_debts(parsed, candidate),
            key=lambda due: (due.id not in quoted_ids, str(due.year) not in parsed.words),
        )
        exact = [due for due in dues if due.left == parsed.line.amount]

        # What the payer names comes before another debt that happens to equal the amount.
        meant = [due for due in dues if due.id in quoted_ids or parsed.names_season(due.year, due.label)]
        is_overruled = bool(meant) and set(meant).isdisjoint(exact)
        for rank, due in enumerate(exact):
            penalty = _PARTIAL_PENALTY if rank and exact[0].id in quoted_ids else rank
            proposal = self._propose_exact_due(parsed, candidate, due, penalty, is_quoted=due.id in quoted_ids)
            if is_overruled:
                proposal = proposal._replace(score=proposal.score - _NO_DUE_PENALTY, proof=None)
            yield proposal
        if exact and not is_overruled:
            return

        dues = [due for due in dues if due in meant or _is_called_in_time(due, parsed.line)]
        if candidate.is_payer or candidate.quoted or (candidate.name_match and dues):
            yield self._spread_over_dues(parsed, candidate, dues)

    def _propose_exact_due(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, due: MatchableDue, penalty: int, *, is_quoted: bool
    ) -> BankMatchProposal:
        quoted = due if is_quoted else None
        clues = (*candidate.clues, _build_exact_amount_clue(due), _build_reference_clue(parsed, candidate, quoted))
        proof = None
        if due.called_on > parsed.line.booked_on:
            early = Clue(ClueTopic.DATE, "against", N_("before the dues request of {day}"), {"day": due.called_on})
            clues = append_clue(clues, early)
        elif is_quoted or _is_year_compatible(parsed, due):
            proof = _find_proof(parsed, candidate, quoted)

        share = self._build_due_share(due, parsed.line.amount)
        return BankMatchProposal((share,), candidate.score - penalty, clues, proof)

    def _spread_over_dues(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, dues: Sequence[MatchableDue]
    ) -> BankMatchProposal:
        """Propose paying dues in order with an amount that equals none of them."""
        amount = parsed.line.amount
        shares = []
        rest = amount
        for due in dues:
            # If the line names another purpose too, only the first due may be paid in part.
            if rest > 0 and (due is dues[0] or not parsed.hint or due.left <= rest):
                shares.append(self._build_due_share(due, min(rest, due.left)))
                rest -= shares[-1].amount

        if rest and not dues:
            shares.append(self._build_excess_share(rest, candidate.party_id, None))
            penalty = _NO_DUE_PENALTY
            clue = Clue(ClueTopic.AMOUNT, "against", N_("this member owes nothing"), {"rest": rest})
        elif rest:
            shares.append(self._build_excess_share(rest, dues[0].party_id, parsed.hint))
            penalty = _HINT_PENALTY if parsed.hint else _EXCESS_PENALTY
            clue = Clue(ClueTopic.AMOUNT, "open", N_("{rest} more than the amount owed"), {"rest": rest})
        elif not shares[-1].left:
            penalty = 1
            clue = build_sum_clue(shares)
        elif amount in dues[0].parts:
            penalty = 1
            clue = Clue(ClueTopic.AMOUNT, "for", N_("equal to an instalment"))
        else:
            penalty = _PARTIAL_PENALTY
            owed = sum((due.left for due in dues), ZERO)
            clue = Clue(ClueTopic.AMOUNT, "open", N_("part of the {owed} owed"), {"owed": owed})

        reference = _build_reference_clue(parsed, candidate, next(iter(candidate.quoted), None))
        return BankMatchProposal(tuple(shares), candidate.score - penalty, (*candidate.clues, clue, reference))

    def _build_excess_share(self, amount: Decimal, party_id: int, hint: CategoryHint | None) -> BankLineShare:
        """Build the share of what exceeds the dues: an income of the suggested category, or else credit."""
        share = BankLineShare(MatchKind.PAYMENT, amount, party_id, name=self._members[party_id].name)
        if hint:
            return share._replace(kind=MatchKind.CLASSED, counterpart=self._categories[hint.category])
        return share._replace(is_credit=True)

    def _propose_several_members(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose dues of several members that add up to the line. These proposals are never certain."""
        amount = parsed.line.amount
        payers = self._find_smaller_dues(parsed, candidates)
        quoted_ids = {due.id for candidate in candidates for due in candidate.quoted}
        pool = sorted(payers, key=lambda share: (share.receivable_id not in quoted_ids, share.is_called))
        pool = pool[:_MAX_COMBINED_DUES]
        if sum(share.amount for share in pool) < amount:
            return

        for shares in _iter_groups(pool):
            if sum(share.amount for share in shares) != amount:
                continue
            chosen = [payers[share] for share in shares]
            if not _are_distinct_members(chosen):
                continue

            first = chosen[0]
            mean_score = sum(candidate.score for candidate in chosen) // len(chosen)
            clues = (
                *chosen[-1].clues[:1],
                build_sum_clue(shares),
                _build_reference_clue(parsed, first, next(iter(first.quoted), None)),
            )
            yield BankMatchProposal(shares, max(mean_score, min(first.score, PROBABLE_SCORE) - 1), clues)

    def _find_smaller_dues(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> dict[BankLineShare, MemberCandidate]:
        """Return a share for each due or first enrolment that costs less than the line, with who would pay it."""
        amount = parsed.line.amount
        payers = {}
        for candidate in candidates:
            for due in self._open[candidate.party_id].values():
                if due.left < amount and (due in candidate.quoted or _is_called_in_time(due, parsed.line)):
                    payers[self._build_due_share(due, due.left)] = candidate
            for renewal in self._list_uncalled(parsed, candidate.party_id)[:1]:
                if renewal.amount and renewal.amount < amount:
                    payers[self._build_enrolment_share(renewal, renewal.amount)] = candidate
        return payers

    def _build_due_share(self, due: MatchableDue, amount: Decimal) -> BankLineShare:
        return build_receivable_share(due, amount, self._members[due.party_id].name)


def is_anonymous_line(parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> bool:
    """Return whether a line is a bank's, and shows neither its payer nor its purpose."""
    return not (parsed.hint or parsed.line.is_online or any(candidate.is_payer for candidate in candidates))


def append_clue(clues: Sequence[Clue], clue: Clue) -> tuple[Clue, ...]:
    """Add a last clue, dropping those before it that would exceed the maximum."""
    return (*clues[: _MAX_CLUES - 1], clue)


def build_word_clue(word: str) -> Clue:
    """Build the clue that a line's text contains a word that suggests its purpose."""
    return build_name_clue(word)._replace(about=ClueTopic.TEXT)


def _iter_groups(items: Sequence[T]) -> Iterator[tuple[T, ...]]:
    """Yield every combination of two items or more, the smallest first."""
    for size in range(2, len(items) + 1):
        yield from combinations(items, size)


def _find_first_renewals(dues: Sequence[MatchableDue]) -> dict[int, date]:
    """Return by season the day of the first enrolment that was made before its start."""
    first_days: dict[int, date] = {}
    for due in dues:
        if due.renewed_on is not None:
            first_days[due.year] = min(due.renewed_on, first_days.get(due.year, date.max))
    return first_days


def _is_called_in_time(due: MatchableDue, line: BankMovement) -> bool:
    return (due.called_on - line.booked_on).days <= _ADVANCE_DAYS


def build_payment_date_clue(payment: MatchablePayment, line: BankMovement, open_on: date) -> Clue:
    """Build the clue giving a recorded payment's date and whether the bank's date will replace it."""
    if payment.ended_on is not None:
        message = N_("payment received on {day}, then reversed on {ended}")
        return Clue(ClueTopic.DATE, "open", message, {"day": payment.paid_on, "ended": payment.ended_on})

    days = abs((line.booked_on - payment.paid_on).days)
    message = N_("a payment of the same amount was entered for {day}")
    is_moved = line.booked_on < payment.paid_on or (days > 0 and payment.is_transfer)
    if is_moved and min(line.booked_on, payment.paid_on) >= open_on:
        message = N_("payment entered for {day}: the statement’s date will replace it")
    return Clue(ClueTopic.DATE, "for" if days <= USUAL_GAP_DAYS else "open", message, {"day": payment.paid_on})


def build_entry_date_clue(day: date, line: BankMovement, open_on: date) -> Clue:
    """Build the clue giving a recorded transaction's date, and the date to which matching will move it back."""
    is_near = abs(line.booked_on - day).days <= USUAL_GAP_DAYS
    new_day = max(line.booked_on, open_on)
    message = N_("transaction entered for {day}")
    if new_day < day:
        message = N_("already entered for {day}: its date will move back to {new_day}")
    return Clue(ClueTopic.DATE, "for" if is_near else "open", message, {"day": day, "new_day": new_day})


def _find_proof(parsed: ParsedBankLine, candidate: MemberCandidate, quoted: MatchableDue | None) -> MatchProof | None:
    """Return the proof that a line pays a member's dues, or None.

    A reference is no proof if the payer is unknown, nor is the payer if the text mentions another purpose.
    """
    if parsed.has_other_purpose and (quoted is None or quoted.category is CategoryKey.DUES):
        return None

    if quoted is not None:
        is_from_payer = candidate.is_payer or not (parsed.key or parsed.identifiers)
        return MatchProof.REFERENCE if is_from_payer and _find_quoted_number(parsed.references, quoted) else None

    is_about_more = (parsed.hint and not parsed.campaign_type) or parsed.references or parsed.damaged_references
    if candidate.is_identified and not (is_about_more or INVOICE_PATTERN.search(parsed.folded)):
        return MatchProof.EMAIL if parsed.line.is_online else MatchProof.PAYER
    return None


def _are_distinct_members(candidates: Sequence[MemberCandidate]) -> bool:
    """Return whether the line identifies several members; namesakes found by the same words count as one."""
    identities: set[frozenset[int] | int] = set()
    for candidate in candidates:
        if candidate.name_match and not (candidate.paid_on or candidate.guardian):
            identities.add(candidate.name_match.word_indexes)
        else:
            identities.add(candidate.party_id)
    return len(identities) > 1


def _is_year_compatible(parsed: ParsedBankLine, due: MatchableDue | UncalledDue) -> bool:
    """Return whether the text mentions a due's year or no year at all."""
    years = {word for word in parsed.words if len(word) == 4 and word.startswith("20")}
    return not years or (str(due.year) in years and not parsed.names_other_season(due.year, due.label))


def _build_exact_amount_clue(due: MatchableDue) -> Clue:
    return Clue(
        ClueTopic.AMOUNT, "for", N_("equal to the balance for {year}"), {"year": format_year_label(due.year, due.label)}
    )


def build_sum_clue(shares: Sequence[BankLineShare]) -> Clue:
    """Build the clue that several shares add up to the line."""
    values = {"parts": tuple(share.amount for share in shares), "total": sum(share.amount for share in shares)}
    return Clue(ClueTopic.AMOUNT, "for", N_("{parts} = {total}"), values)


def _find_quoted_number(references: Sequence[str], due: MatchableDue) -> str:
    """Return a receivable's reference or invoice number, whichever is among ``references``, or an empty string."""
    numbers = (due.reference, due.invoice)
    return next((number for number in numbers if set(extract_references(normalize(number))) & set(references)), "")


def _build_reference_clue(parsed: ParsedBankLine, candidate: MemberCandidate, quoted: MatchableDue | None) -> Clue:
    if quoted is not None:
        if number := _find_quoted_number(parsed.references, quoted):
            return Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the description"), {"number": number})
        number = _find_quoted_number(parsed.damaged_references, quoted)
        return Clue(ClueTopic.REFERENCE, "open", N_("looks like “{name}”"), {"name": number})
    if candidate.quoted:
        return Clue(ClueTopic.REFERENCE, "open", N_("matches another due of this member"))
    if parsed.references:
        return Clue(ClueTopic.REFERENCE, "against", N_("the description gives another reference"))
    return Clue(ClueTopic.REFERENCE, "open", N_("not in the description"))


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
    """Propose each recorded refund of the line's amount, then a new refund if the credits cover it."""
    shares = []
    rest = -line.amount
    total_credit = ZERO
    for credit in payer_credits:
        share = BankLineShare(MatchKind.CREDIT, line.amount, name=credit.name, number=credit.number)
        if credit.refund_id is None:
            total_credit += credit.amount
            if part := min(rest, credit.amount):
                shares.append(share._replace(amount=-part, payment_id=credit.payment_id))
                rest -= part
        elif credit.amount == -line.amount:
            clue = Clue(ClueTopic.AMOUNT, "for", N_("refund entered for {day}"), {"day": credit.refunded_on})
            yield BankMatchProposal(
                (share._replace(transaction_id=credit.refund_id),), score + _RECORDED_BONUS, (*clues, clue)
            )
    if rest:
        return

    is_exact = total_credit == -line.amount
    message = N_("this member has a credit of {amount}")
    clue = Clue(ClueTopic.AMOUNT, "for" if is_exact else "open", message, {"amount": total_credit})
    score += _EXACT_BONUS if is_exact else -_PARTIAL_REFUND_PENALTY
    yield BankMatchProposal(tuple(shares), score, (*clues, clue))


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
        score = _AMOUNT_ONLY_SCORE
        clues = []
        if hint:
            same_amount = [owed for owed in same_amount if owed.category is hint.category]
            score = _PURPOSE_SCORE
            clues.append(build_word_clue(hint.word.upper()))

        if len(same_amount) <= _MAX_SAME_AMOUNT:
            for owed in same_amount:
                yield self._propose_in_full([owed], score, clues)

        if not same_amount and hint and hint.category is CategoryKey.GRANTS:
            for grant in self._grants:
                if grant.left > amount:
                    yield self._propose_in_part(grant, amount, _UNNAMED_SCORE, clues)

    def _propose_for(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        amount = parsed.line.amount
        pool = self._list_payable(parsed, candidate)

        # A quoted invoice that the line pays in full leaves no other proposal.
        for quoted in candidate.quoted:
            invoiced = [owed for owed in pool if owed.invoice and owed.invoice == quoted.invoice]
            if len(invoiced) > 1 and sum(owed.left for owed in invoiced) == amount:
                reasons = (*candidate.clues, _build_reference_clue(parsed, candidate, quoted))
                whole_invoice = self._propose_in_full(invoiced, candidate.score + _PURPOSE_BONUS, reasons)
                yield whole_invoice._replace(proof=_find_proof(parsed, candidate, quoted))
                return

        yield from self._propose_each(parsed, candidate, pool)
        # These are too many for the search among combinations.
        if len(pool) > _MAX_COMBINED_DUES and sum(owed.left for owed in pool) == amount:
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
        for chosen in _iter_groups(smaller[:_MAX_COMBINED_DUES]):
            # The dues come first, so a group that ends with one has nothing else.
            if sum(owed.left for owed in chosen) == amount and chosen[-1] not in dues:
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
                clues = (*clues, _build_reference_clue(parsed, candidate, owed))
                proof = _find_proof(parsed, candidate, owed)
            elif candidate.is_identified and stated is owed.category is CategoryKey.EVENTS:
                proof = MatchProof.TICKET

            if owed.left == amount:
                if amount < 0 and not candidate.quoted:
                    change = max(change, -1)  # a creditor's name and exact amount say more than a word like « frais »
                yield self._propose_in_full([owed], candidate.score + change, clues)._replace(proof=proof)
            elif abs(amount) < abs(owed.left):
                penalty = _EXCESS_PENALTY if is_meant else _PARTIAL_PENALTY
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
        return sorted(same, key=lambda typed: abs(typed.booked_on - line.booked_on))[:_MAX_SAME_AMOUNT]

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
            if has_better_line or names_other_payer or days > _CASHING_DAYS:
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
    is_named = days <= _CASHING_DAYS and (parsed.mentions(typed.payer) or parsed.mentions(typed.name))
    return not is_named, typed.account_id != line.account_id, days
