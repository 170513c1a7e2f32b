"""Find the dues, other receivables, refunds and typed transactions that a bank line may stand for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from decimal import Decimal
from itertools import combinations

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.rules.line_text_parsing import (
    INVOICE_PATTERN,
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
_AMOUNT_ONLY_SCORE = 45

# The penalties apply if the amount is not the one owed.
_HINT_PENALTY = 4
_EXCESS_PENALTY = 14
_PARTIAL_PENALTY = 18
_NO_DUE_PENALTY = 22
_UNOPENED_SEASON_PENALTY = _NO_DUE_PENALTY + 1


class DuesMatcher:
    """Match bank lines with open dues, excluding the dues that earlier lines certainly paid."""

    def __init__(self, context: MatchingContext, payers: PayerIndex) -> None:
        self._members = payers.members
        self._open_on = context.open_on
        self._today = context.today
        self._first_renewals = _find_first_renewals(context.dues)
        self._categories = context.categories
        self._open: defaultdict[int, dict[int, MatchableDue]] = defaultdict(dict)
        self._by_amount: defaultdict[Decimal, list[MatchableDue]] = defaultdict(list)
        self._recorded: defaultdict[tuple[int, Decimal], list[MatchablePayment]] = defaultdict(list)
        self._uncalled: defaultdict[int, list[UncalledDue]] = defaultdict(list)
        for uncalled_due in context.uncalled:
            for party_id in (uncalled_due.party_id, *uncalled_due.covered_ids):
                self._uncalled[party_id].append(uncalled_due)
        self._enrolled: set[tuple[int | None, int | None]] = set()  # the (party id, year) that earlier lines paid
        self._held_cheques = {cheque.party_id: cheque for cheque in reversed(context.held_cheques)}
        for due in context.dues:
            if due.left > 0 and due.party_id in self._members:
                for party_id in (due.party_id, *due.covered_ids):
                    self._open[party_id][due.id] = due
                self._by_amount[due.left].append(due)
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
            cheques = (
                (self._held_cheques.get(share.party_id or 0) for share in proposal.shares) if self._held_cheques else ()
            )
            if (cheque := next(filter(None, cheques), None)) is None:
                yield proposal
            else:
                message = N_("a cheque of {amount} is already held until {day}")
                clue = Clue(ClueTopic.AMOUNT, "against", message, {"amount": cheque.amount, "day": cheque.until})
                yield proposal._replace(clues=(*proposal.clues[:3], clue), proof=None)

    def _iter_proposals(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        proposed = set()  # a household's due is proposed once, however many of its members the line names
        for candidate in (candidate for candidate in candidates if self._members[candidate.party_id].is_member):
            for proposal in sorted(self._propose_for_member(parsed, candidate), key=lambda item: -item.score):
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

    def propose_recorded_payments(
        self, parsed: ParsedBankLine, candidate: MemberCandidate
    ) -> Iterator[BankMatchProposal]:
        """Yield a payer's payments of the line's amount that were entered by hand."""
        for payment in self._recorded.get((candidate.party_id, parsed.line.amount), ()):
            if payment.account_id not in (None, parsed.line.account_id):
                continue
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
                        (build_payment_share(payment),), candidate.score + (1 if since <= 0 else -1), clues
                    )
            elif quoted or days <= MAX_GAP_DAYS:
                is_near = days <= USUAL_GAP_DAYS and not (payment.is_cheque or payment.is_cash)
                clues = (
                    *candidate.clues,
                    build_payment_date_clue(payment, parsed.line, self._open_on),
                    _build_reference_clue(parsed, candidate, quoted),
                )
                if is_near:
                    score = candidate.score + 1
                elif quoted:
                    score = candidate.score - 1
                else:
                    score = candidate.score - _EXCESS_PENALTY
                yield BankMatchProposal(
                    (build_payment_share(payment),),
                    score,
                    clues,
                    _find_proof(parsed, candidate, quoted) if is_near else None,
                )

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
        timely = [
            due
            for due in debts
            if due.called_on <= day
            or not was_too_far_ahead(due.starts_on or due.called_on, day, self._today)
            or due in candidate.quoted
            or parsed.names_season(due.year, due.label)
        ]
        if timely or self._list_uncalled(parsed, candidate.party_id):
            return timely
        return debts

    def _propose_for_member(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        """Propose to enrol a member, or to pay what she owes. For the same amount, the line's season comes first."""
        line = parsed.line
        debts = self._list_debts(parsed, candidate)
        renewals = self._list_uncalled(parsed, candidate.party_id, line.amount)
        is_for_debt = any(
            due.left == line.amount or line.amount in due.parts or due in candidate.quoted for due in debts
        )
        is_typed = bool(renewals) and any(self.propose_recorded_payments(parsed, candidate))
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
                is_meant = not (candidate.quoted or is_typed) and _is_year_compatible(parsed, renewal)
                yield proposal._replace(score=proposal.score + (1 if is_meant else -1), proof=None)
            elif parsed.names_season(renewal.year, renewal.label) and renewal.amount and not candidate.quoted:
                yield proposal._replace(score=candidate.score + (-1 if is_typed else 1))
        if debts or all(renewal.starts_on > line.booked_on for renewal in renewals):
            if debts and not candidate.quoted and all(parsed.names_other_season(due.year, due.label) for due in debts):
                yield from self._propose_for_other_year(parsed, candidate, renewals)
            else:
                yield from self._propose_single_member(parsed, candidate)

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
            yield proposal._replace(score=score, clues=(*proposal.clues[:3], clue), proof=None)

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
        self, parsed: ParsedBankLine, candidate: MemberCandidate, newcomer: UncalledDue
    ) -> BankMatchProposal:
        amount = parsed.line.amount
        party_id, year, owed, price, bracket, label, *_others = newcomer
        name = self._members[party_id].name
        is_exact = amount == owed
        if owed is None:
            message = N_("{year} dues not requested (no headcount or rate): the amount will be kept as credit")
            clues = (
                *candidate.clues,
                Clue(ClueTopic.AMOUNT, "open", message, {"year": format_year_label(year, label)}),
            )
            return BankMatchProposal(
                (BankLineShare(MatchKind.PAYMENT, amount, party_id, name=name),),
                candidate.score - _EXCESS_PENALTY,
                clues,
            )
        share = self._build_enrolment_share(newcomer, amount)
        message = N_("{owed} expected for {year}")
        values = {"owed": owed, "year": format_year_label(year, label)}
        if price is not None:  # the due is corrected once the headcount is known
            message = N_("no headcount known: bracket {bracket} by the amount, {owed} owed for {year}")
            is_exact = False
            values = values | {"bracket": bracket}
        clues = (*candidate.clues, Clue(ClueTopic.AMOUNT, "for" if is_exact else "open", message, values))
        if is_exact:
            return BankMatchProposal(
                (share,),
                candidate.score,
                clues,
                _find_proof(parsed, candidate, None) if _is_year_compatible(parsed, newcomer) else None,
            )
        if parsed.hint and price is None and amount > owed:
            category = self._categories[parsed.hint[0]]
            rest = BankLineShare(MatchKind.CLASSED, amount - owed, party_id, counterpart=category, name=name)
            return BankMatchProposal((share._replace(amount=owed), rest), candidate.score - _HINT_PENALTY, clues)
        return BankMatchProposal((share,), candidate.score - _EXCESS_PENALTY, clues)

    def _propose_single_member(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        amount = parsed.line.amount
        quoted = {due.id for due in candidate.quoted}
        dues = sorted(
            self._list_debts(parsed, candidate),
            key=lambda due: (due.id not in quoted, str(due.year) not in parsed.words),
        )
        exact = [due for due in dues if due.left == amount]

        # What the payer names comes before another debt that happens to equal the amount.
        meant = [due for due in dues if due.id in quoted or parsed.names_season(due.year, due.label)]
        is_overruled = bool(meant) and set(meant).isdisjoint(exact)
        for rank, due in enumerate(exact):
            named = due if due.id in quoted else None
            clues = (*candidate.clues, _build_exact_amount_clue(due), _build_reference_clue(parsed, candidate, named))
            proof = _find_proof(parsed, candidate, named) if named or _is_year_compatible(parsed, due) else None
            score = candidate.score - (_PARTIAL_PENALTY if rank and exact[0].id in quoted else rank)
            if is_overruled:
                score -= _NO_DUE_PENALTY
                proof = None
            if due.called_on > parsed.line.booked_on:
                early = Clue(ClueTopic.DATE, "against", N_("before the dues request of {day}"), {"day": due.called_on})
                clues = (*clues[:3], early)
                proof = None
            yield BankMatchProposal((self._build_due_share(due, amount),), score, clues, proof)
        dues = [due for due in dues if due in meant or _is_called_in_time(due, parsed.line)]
        if (exact and not is_overruled) or not (
            candidate.is_payer or candidate.quoted or (candidate.name_match and dues)
        ):
            return
        yield self._spread_over_dues(parsed, candidate, dues)

    def _spread_over_dues(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, dues: Sequence[MatchableDue]
    ) -> BankMatchProposal:
        """Propose paying dues in order with an amount that equals none of them."""
        amount = parsed.line.amount
        shares = []
        rest = amount
        for due in dues:
            if rest > 0 and (due is dues[0] or not parsed.hint or due.left <= rest):
                shares.append(self._build_due_share(due, min(rest, due.left)))
                rest -= shares[-1].amount
        owed = sum((due.left for due in dues), ZERO)
        if rest:
            party_id = dues[0].party_id if dues else candidate.party_id
            spare = BankLineShare(MatchKind.PAYMENT, rest, party_id, name=self._members[party_id].name)
            if parsed.hint and dues:
                shares.append(spare._replace(kind=MatchKind.CLASSED, counterpart=self._categories[parsed.hint[0]]))
            else:
                shares.append(spare._replace(is_credit=True))
            message = N_("{rest} more than the amount owed") if dues else N_("this member owes nothing")
            if not dues:
                penalty = _NO_DUE_PENALTY
            elif parsed.hint:
                penalty = _HINT_PENALTY
            else:
                penalty = _EXCESS_PENALTY
            clue = Clue(ClueTopic.AMOUNT, "open" if dues else "against", message, {"rest": rest})
        elif not shares[-1].left:
            penalty = 1
            clue = _build_sum_clue(shares)
        elif amount in dues[0].parts:
            penalty = 1
            clue = Clue(ClueTopic.AMOUNT, "for", N_("equal to an instalment"))
        else:
            penalty = _PARTIAL_PENALTY
            clue = Clue(ClueTopic.AMOUNT, "open", N_("part of the {owed} owed"), {"owed": owed})
        reference = _build_reference_clue(parsed, candidate, next(iter(candidate.quoted), None))
        return BankMatchProposal(tuple(shares), candidate.score - penalty, (*candidate.clues, clue, reference))

    def _propose_several_members(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose dues of several members that add up to the line. These proposals are never certain."""
        amount = parsed.line.amount
        payers: dict[BankLineShare, MemberCandidate] = {}
        for candidate in candidates:
            for due in self._open[candidate.party_id].values():
                if due.left < amount and (due in candidate.quoted or _is_called_in_time(due, parsed.line)):
                    payers[self._build_due_share(due, due.left)] = candidate
            for renewal in self._list_uncalled(parsed, candidate.party_id)[:1]:
                if renewal.amount and renewal.amount < amount:
                    payers[self._build_enrolment_share(renewal, renewal.amount)] = candidate
        quoted_ids = {due.id for candidate in candidates for due in candidate.quoted}
        pool = sorted(payers, key=lambda share: (share.receivable_id not in quoted_ids, share.is_called))
        pool = pool[:_MAX_COMBINED_DUES]
        if sum(share.amount for share in pool) < amount:
            return
        for size in range(2, len(pool) + 1):
            for shares in combinations(pool, size):
                if sum(share.amount for share in shares) != amount:
                    continue
                chosen = [payers[share] for share in shares]
                if _are_distinct_members(chosen):
                    score = sum(candidate.score for candidate in chosen) // size
                    first = chosen[0]
                    clues = (
                        *chosen[-1].clues[:1],
                        _build_sum_clue(shares),
                        _build_reference_clue(parsed, first, next(iter(first.quoted), None)),
                    )
                    yield BankMatchProposal(shares, max(score, min(first.score, PROBABLE_SCORE) - 1), clues)

    def _build_due_share(self, due: MatchableDue, amount: Decimal) -> BankLineShare:
        return build_receivable_share(due, amount, self._members[due.party_id].name)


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
    days = abs((line.booked_on - payment.paid_on).days)
    message = N_("a payment of the same amount was entered for {day}")
    if payment.ended_on is not None:
        message = N_("payment received on {day}, then reversed on {ended}")
        return Clue(ClueTopic.DATE, "open", message, {"day": payment.paid_on, "ended": payment.ended_on})
    is_moved = line.booked_on < payment.paid_on or (days and payment.is_transfer)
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


def _build_sum_clue(shares: Sequence[BankLineShare]) -> Clue:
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


# These are added to the member's score.
_RECORDED_BONUS = 2
_EXACT_BONUS = 1
_PARTIAL_ADJUSTMENT = -14

_UNNAMED_SCORE = 50
_MAX_CANDIDATES = 5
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
    shares = []
    rest = -line.amount
    held = ZERO
    for credit in payer_credits:
        share = BankLineShare(MatchKind.CREDIT, line.amount, name=credit.name, number=credit.number)
        if credit.refund_id is None:
            held += credit.amount
            if part := min(rest, credit.amount):
                shares.append(share._replace(amount=-part, payment_id=credit.payment_id))
                rest -= part
        elif credit.amount == -line.amount:
            clue = Clue(ClueTopic.AMOUNT, "for", N_("refund entered for {day}"), {"day": credit.refunded_on})
            yield BankMatchProposal(
                (share._replace(transaction_id=credit.refund_id),), score + _RECORDED_BONUS, (*clues, clue)
            )
    if not rest:
        is_exact = held == -line.amount
        clue = Clue(
            ClueTopic.AMOUNT,
            "for" if is_exact else "open",
            N_("this member has a credit of {amount}"),
            {"amount": held},
        )
        yield BankMatchProposal(
            tuple(shares), score + (_EXACT_BONUS if is_exact else _PARTIAL_ADJUSTMENT), (*clues, clue)
        )


_PURPOSE_BONUS = 2
_OTHER_PURPOSE_PENALTY = 20
_PURPOSE_SCORE = 76


class ReceivableMatcher:
    """Match bank lines with what is owed besides dues, either way: places, grants, sales, bills and claims."""

    def __init__(self, context: MatchingContext, payers: PayerIndex) -> None:
        self._members = payers.members
        receivables = [owed for owed in context.receivables if owed.left and owed.party_id in payers.members]
        self._open: defaultdict[int, list[MatchableDue]] = defaultdict(list)
        self._by_amount: defaultdict[Decimal, list[MatchableDue]] = defaultdict(list)
        self._dues: defaultdict[int, list[MatchableDue]] = defaultdict(list)
        self._grants = [owed for owed in receivables if owed.category is CategoryKey.GRANTS]
        for owed in receivables:
            self._by_amount[owed.left].append(owed)
            for party_id in (owed.party_id, *owed.covered_ids):
                self._open[party_id].append(owed)
        for due in (due for due in context.dues if due.left > 0 and due.party_id in self._open):
            self._dues[due.party_id].append(due)
        self._open_on = context.open_on
        self._awaited: defaultdict[int, list[MatchablePayment]] = defaultdict(list)
        for payment in context.payments:
            if payment.is_awaited and not (payment.ended_on or payment.is_cheque or payment.is_cash):
                for party_id in payment.party_ids:
                    self._awaited[party_id].append(payment)

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Yield the receivables that a line may settle. A name and an amount are never certain."""
        amount = parsed.line.amount
        for candidate in candidates:
            yield from self._propose_for(parsed, candidate)
        if parsed.line.is_online or any(candidate.is_payer for candidate in candidates):
            return
        same = [owed for owed in self._by_amount.get(amount, ()) if not parsed.hint or owed.category is parsed.hint[0]]
        word = (build_name_clue(parsed.hint[1].upper())._replace(about=ClueTopic.TEXT),) if parsed.hint else ()
        if len(same) <= _MAX_SAME_AMOUNT:
            for owed in same:
                yield self._build([owed], _PURPOSE_SCORE if word else _AMOUNT_ONLY_SCORE, word)
        if not same and parsed.hint and parsed.hint[0] is CategoryKey.GRANTS:
            for owed in (grant for grant in self._grants if grant.left > amount):
                yield self._build_part(owed, amount, _UNNAMED_SCORE, word)

    def _propose_for(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        amount = parsed.line.amount
        stated = parsed.stated_purpose
        pool = [  # a ticket bears the address of its buyer, who may order for others
            owed
            for owed in self._open.get(candidate.party_id, ())
            if owed.left * amount > 0
            and (stated is None or owed.category is stated)
            and not (parsed.ticket and owed.participant and not parsed.mentions(owed.participant))
        ]
        for quoted in candidate.quoted:
            places = [owed for owed in pool if owed.invoice and owed.invoice == quoted.invoice]
            if len(places) > 1 and sum(place.left for place in places) == amount:
                reasons = (*candidate.clues, _build_reference_clue(parsed, candidate, quoted))
                whole_invoice = self._build(places, candidate.score + _PURPOSE_BONUS, reasons)
                yield whole_invoice._replace(proof=_find_proof(parsed, candidate, quoted))
                return
        yield from self._propose_each(parsed, candidate, pool)
        if len(pool) > _MAX_COMBINED_DUES and sum(owed.left for owed in pool) == amount:
            yield self._build(pool, candidate.score, candidate.clues)
        yield from self._propose_with_recorded(parsed.line, candidate, pool)
        dues = self._dues.get(candidate.party_id, []) if pool and stated is None and amount > 0 else []
        pool = [owed for owed in (*dues, *pool) if abs(owed.left) < abs(amount)][:_MAX_COMBINED_DUES]
        for chosen in (chosen for size in range(2, len(pool) + 1) for chosen in combinations(pool, size)):
            if sum(owed.left for owed in chosen) == amount and chosen[-1] not in dues:
                yield self._build(chosen, candidate.score, candidate.clues)

    def _propose_each(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, pool: Sequence[MatchableDue]
    ) -> Iterator[BankMatchProposal]:
        """Propose each receivable that the line pays in full or in part."""
        amount = parsed.line.amount
        stated = parsed.stated_purpose
        purpose = stated or (parsed.hint[0] if parsed.hint else None)
        for owed in pool:
            is_quoted = owed in candidate.quoted
            clues = candidate.clues
            proof = None
            is_meant = is_quoted or (purpose is not None and owed.category is purpose)
            if is_meant:
                change = _PURPOSE_BONUS
            elif purpose or candidate.quoted:
                change = -_OTHER_PURPOSE_PENALTY
            else:
                change = -1
            if is_quoted:
                clues = (*clues, _build_reference_clue(parsed, candidate, owed))
                proof = _find_proof(parsed, candidate, owed)
            elif candidate.is_identified and stated is owed.category is CategoryKey.EVENTS:
                proof = MatchProof.TICKET
            if owed.left == amount:
                if amount < 0 and not candidate.quoted:
                    change = max(change, -1)  # a creditor's name and exact amount say more than a word like « frais »
                yield self._build([owed], candidate.score + change, clues)._replace(proof=proof)
            elif abs(amount) < abs(owed.left):
                penalty = _EXCESS_PENALTY if is_meant else _PARTIAL_PENALTY
                yield self._build_part(owed, amount, candidate.score + change - penalty, clues)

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
                    shares = (build_payment_share(payment), *self._build(chosen, 0, ()).shares)
                    dated = build_payment_date_clue(payment, line, self._open_on)
                    yield BankMatchProposal(
                        shares, candidate.score - 1, (*candidate.clues, _build_sum_clue(shares), dated)
                    )

    def _build(self, chosen: Sequence[MatchableDue], score: int, clues: Sequence[Clue]) -> BankMatchProposal:
        shares = tuple(build_receivable_share(owed, owed.left, self._members[owed.party_id].name) for owed in chosen)
        exact = Clue(ClueTopic.AMOUNT, "for", N_("equal to the balance"))
        return BankMatchProposal(shares, score, (*clues, _build_sum_clue(shares) if shares[1:] else exact))

    def _build_part(self, owed: MatchableDue, amount: Decimal, score: int, clues: Sequence[Clue]) -> BankMatchProposal:
        clue = Clue(ClueTopic.AMOUNT, "open", N_("part of the {owed} owed"), {"owed": abs(owed.left)})
        share = build_receivable_share(owed, amount, self._members[owed.party_id].name)
        return BankMatchProposal((share,), score, (*clues, clue))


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
            if (days := abs(line.booked_on - typed.booked_on).days) > MAX_GAP_DAYS:
                return
            is_near = days <= USUAL_GAP_DAYS
            is_here = typed.account_id == line.account_id
            names = [name for name in (typed.payer, typed.name) if parsed.mentions(name)][:1]
            best_line = self._best_lines.get(typed, line)
            has_better_line = best_line != line and _measure_distance(typed, best_line) < _measure_distance(typed, line)
            if has_better_line and not is_near:
                continue
            if has_better_line or (payer_ids and not names and typed.party_id not in payer_ids) or days > _CASHING_DAYS:
                score = _UNLIKELY_TYPED_SCORE
            elif is_near and is_here:
                score = _NAMED_TYPED_SCORE if names else _NEAR_TYPED_SCORE
            else:
                score = _FAR_TYPED_SCORE
            dated = build_entry_date_clue(typed.booked_on, line, self._open_on)
            moved = Clue(ClueTopic.TEXT, "open", N_("entered in another account: it will move to this one"))
            clues = (*map(build_name_clue, names), dated, *(() if is_here else (moved,)))
            if has_better_line:
                message = N_("the line of {day} fits this transaction better")
                clues = (*clues, Clue(ClueTopic.DATE, "against", message, {"day": best_line.booked_on}))
            proof = MatchProof.TYPED if score == _NAMED_TYPED_SCORE else None
            yield BankMatchProposal((build_typed_share(typed),), score - rank, clues, proof)


def _measure_distance(typed: TypedTransaction, line: BankMovement) -> tuple[bool, bool, int]:
    """Return a sort key that puts first the lines that name a transaction, then those of its account, by date."""
    parsed = ParsedBankLine(line)
    days = abs(line.booked_on - typed.booked_on).days
    is_named = days <= _CASHING_DAYS and (parsed.mentions(typed.payer) or parsed.mentions(typed.name))
    return not is_named, typed.account_id != line.account_id, days
