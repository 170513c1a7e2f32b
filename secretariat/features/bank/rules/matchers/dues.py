"""Find the dues that a bank line may pay."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import N_
from secretariat.features.bank.rules.line_text_parsing import (
    CategoryHint,
    ParsedBankLine,
)
from secretariat.features.bank.rules.matchers.evidence import (
    append_clue,
    build_entry_date_clue,
    build_payment_date_clue,
    build_reference_clue,
    build_sum_clue,
    find_proof,
    is_anonymous_line,
)
from secretariat.features.bank.rules.matchers.scores import (
    AMOUNT_ONLY_SCORE,
    EXCESS_PENALTY,
    MAX_COMBINED_DUES,
    MAX_GAP_DAYS,
    MAX_SAME_AMOUNT,
    PARTIAL_PENALTY,
    USUAL_GAP_DAYS,
)
from secretariat.features.bank.rules.matchers.searches import iter_groups, sort_by_date
from secretariat.features.bank.rules.matching_types import (
    BankMovement,
    MatchableDue,
    MatchablePayment,
    MatchingContext,
    UncalledDue,
)
from secretariat.features.bank.rules.payer_identification import MemberCandidate, PayerIndex
from secretariat.features.bank.rules.proposals import (
    NAMED_SCORE,
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    Clue,
    ClueTopic,
    MatchKind,
    build_payment_share,
    build_receivable_share,
)
from secretariat.features.dues.rules.family_offers import FamilyOffer, compute_savings
from secretariat.features.dues.rules.payment_season import EARLIEST_RENEWAL, EARLY_PAYMENT, was_too_far_ahead
from secretariat.features.dues.rules.settlement import format_year_label
from secretariat.features.ledger.rules.kinds import ZERO

_ADVANCE_DAYS = 60  # a due called longer than this after a line takes no part of it


# These lower the payer's score if the amount is not the one owed.
_HINT_PENALTY = 4
_NO_DUE_PENALTY = 22
_UNOPENED_SEASON_PENALTY = _NO_DUE_PENALTY + 1
_MARK_BEFORE_RENEWAL_PENALTY = _UNOPENED_SEASON_PENALTY + 1


class DuesMatcher:
    """Match bank lines with open dues, excluding the dues that earlier lines certainly paid."""

    def __init__(self, context: MatchingContext, payers: PayerIndex) -> None:
        self._members = payers.members
        self._open_on = context.open_on
        self._today = context.today
        self._first_renewals = _find_first_renewals(context.dues)
        self._categories = context.categories
        self._enrolled: set[tuple[int | None, int | None]] = set()  # the (party id, year) that earlier lines paid

        self._uncalled: defaultdict[int, list[UncalledDue]] = defaultdict(list)
        for uncalled_due in context.uncalled:
            for party_id in (uncalled_due.party_id, *uncalled_due.covered_ids):
                self._uncalled[party_id].append(uncalled_due)

        self._open: defaultdict[int, dict[int, MatchableDue]] = defaultdict(dict)  # by party id, then by due id
        self._by_amount: defaultdict[Decimal, list[MatchableDue]] = defaultdict(list)
        self._marks: defaultdict[int, list[MatchableDue]] = defaultdict(list)  # by party id; only these keep ``mark``
        for due in context.dues:
            if due.left > 0 and due.party_id in self._members:
                owed = due._replace(mark=ZERO)
                for party_id in (due.party_id, *due.covered_ids):
                    self._open[party_id][due.id] = owed
                self._by_amount[due.left].append(owed)
            if due.mark and due.party_id in self._members:
                for party_id in (due.party_id, *due.covered_ids):
                    self._marks[party_id].append(due._replace(left=due.mark, parts=()))

        self._recorded: defaultdict[tuple[int, Decimal], list[MatchablePayment]] = defaultdict(list)
        self._transfers: defaultdict[int, list[MatchablePayment]] = defaultdict(list)  # all but cheques and cash
        self._held_cheques: dict[int, MatchablePayment] = {}  # each member's earliest
        self._last_paid_on: defaultdict[int, dict[int, date]] = defaultdict(dict)  # by party id, then by due id
        self._dues = {due.id: due for due in context.dues}
        for payment in sort_by_date(context.payments):
            for due in (self._dues[id_] for id_ in payment.due_ids if id_ in self._dues and not payment.is_held):
                for party_id in (due.party_id, *due.covered_ids):
                    self._last_paid_on[party_id][due.id] = payment.paid_on
            if payment.is_awaited:
                for party_id in payment.party_ids:
                    self._recorded[party_id, payment.amount].append(payment)
                    if payment.is_held:
                        self._held_cheques.setdefault(party_id, payment)
                    if not (payment.is_cheque or payment.is_cash or payment.ended_on):
                        self._transfers[party_id].append(payment)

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
                message = N_("may be paid twice: a cheque of {amount} is deferred until {day}")
                clue = Clue(ClueTopic.AMOUNT, "against", message, {"amount": cheque.amount, "day": cheque.paid_on})
                yield proposal._replace(clues=append_clue(proposal.clues, clue), proof=None)

    def _find_held_cheque(self, proposal: BankMatchProposal) -> MatchablePayment | None:
        for share in proposal.shares:
            if share.party_id in self._held_cheques:
                return self._held_cheques[share.party_id]
        return None

    def _iter_proposals(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        proposed = set()  # a household's due is proposed once, however many of its members the line names
        named_ids = {item.party_id for item in candidates if item.name_match and item.name_match.is_sure}
        for candidate in candidates:
            member = self._members[candidate.party_id]
            if not member.is_member:
                continue

            renewals = self._list_uncalled(parsed, member.id, parsed.line.amount)
            if member.id not in named_ids and not named_ids.isdisjoint(member.housemate_ids):
                # The line names only this member's relative, so it cannot enrol her for a season before she joined.
                renewals = [due for due in renewals if not due.precedes_joining]

            proposals = self._put_family_first(parsed, candidate, self._propose_for_member(parsed, candidate, renewals))
            for proposal in sorted(proposals, key=lambda item: -item.score):
                if proposal.shares not in proposed:
                    proposed.add(proposal.shares)
                    yield proposal

        yield from self._propose_several_members(parsed, self._add_housemates(candidates))
        if is_anonymous_line(parsed, candidates):
            yield from self._propose_by_amount(parsed.line.amount)

    def _put_family_first(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, proposals: Iterable[BankMatchProposal]
    ) -> Iterator[BankMatchProposal]:
        """Yield a member's proposals. One that keeps credit comes after one that pays her relatives' dues with it.

        It comes first if she still owed on the line's date, unless the amount is exactly theirs: it then pays her due.
        """
        for proposal in proposals:
            *own_shares, last = proposal.shares
            is_spare = last.is_credit and last.year is None
            dues = self._list_relatives_dues(parsed, candidate.party_id, own_shares) if is_spare else []
            if not dues:
                yield proposal
                continue

            dues.sort(key=lambda due: due.left != last.amount)
            shares = (*own_shares, *self._pay_in_order(last.amount, dues, candidate.party_id))
            relative = MemberCandidate(dues[0].party_id, housemate=self._members[candidate.party_id].name)
            payer_clues = candidate.clues if own_shares else relative.clues
            if len(shares) > 1:
                amount_clue = build_sum_clue(shares)
            elif shares[0].left:
                amount_clue = _build_part_clue(dues[0].left)
            else:
                amount_clue = _build_exact_amount_clue(dues[0])

            is_exact = not (shares[-1].left or shares[-1].is_credit)
            is_hers = not is_exact and self._has_paid_since(candidate.party_id, parsed.line.booked_on)
            yield BankMatchProposal(shares, proposal.score - is_hers, (*payer_clues, amount_clue))
            yield proposal._replace(score=proposal.score - (not is_hers))

    def _has_paid_since(self, party_id: int, day: date) -> bool:
        """Return whether a due that a member could pay on a day was paid afterwards."""
        last_days = self._last_paid_on[party_id]
        return any(self._dues[due_id].called_on <= day < paid_on for due_id, paid_on in last_days.items())

    def _list_relatives_dues(
        self, parsed: ParsedBankLine, party_id: int, own_shares: Sequence[BankLineShare]
    ) -> list[MatchableDue]:
        """List what a member's relatives owe after her own shares, except in another season than the line names.

        Those whose cheque is held are left out.
        """
        savings = compute_savings({-1: self._find_family_offer(own_shares[0])}) if own_shares else {}
        dues: dict[int, MatchableDue] = {}
        for relative_id in self._members[party_id].housemate_ids:
            if relative_id not in self._held_cheques:
                dues |= {due.id: due for due in self._list_debts(parsed, MemberCandidate(relative_id))}

        others = [due for due in dues.values() if due.id not in self._open[party_id]]
        others = [due for due in others if not parsed.names_other_season(due.year, due.label)]
        lowered = [due._replace(left=due.left - savings.get(due.id, ZERO)) for due in others]
        return [due for due in lowered if due.left > 0 and _is_called_in_time(due, parsed.line)]

    def _pay_in_order(self, amount: Decimal, dues: Iterable[MatchableDue], party_id: int) -> list[BankLineShare]:
        """Share an amount among dues, and keep the rest as a member's credit."""
        shares = []
        for due in dues:
            if part := min(amount, due.left):
                shares.append(self._build_due_share(due, part))
                amount -= part
        if amount:
            shares.append(self._build_excess_share(amount, party_id, None))
        return shares

    def _propose_by_amount(self, amount: Decimal) -> Iterator[BankMatchProposal]:
        """Propose the dues of exactly this amount, if there are only a few."""
        same_amount = self._by_amount.get(amount, ())
        if len(same_amount) > MAX_SAME_AMOUNT:
            return

        for due in same_amount:
            if due.id in self._open[due.party_id]:
                clues = (_build_exact_amount_clue(due), *MemberCandidate(due.party_id).clues)
                yield BankMatchProposal((self._build_due_share(due, due.left),), AMOUNT_ONLY_SCORE, clues)

    def propose_recorded_payments(
        self, parsed: ParsedBankLine, candidate: MemberCandidate
    ) -> Iterator[BankMatchProposal]:
        """Yield a payer's payments that were entered by hand: those of the line's amount, or her family's total."""
        line = parsed.line
        yield from self._propose_recorded_total(line, candidate)

        cheque_count = 0
        for payment in reversed(self._recorded.get((candidate.party_id, line.amount), ())):
            has_come = payment.paid_on <= line.booked_on
            is_deposit = payment.is_cheque and has_come and parsed.may_be_deposit and payment.ended_on is None
            if payment.account_id not in (None, line.account_id) or (payment.is_held and not is_deposit):
                continue

            days = abs((line.booked_on - payment.paid_on).days)
            quoted = next((due for due in candidate.quoted if due.id in payment.due_ids), None)
            proof = None
            if is_deposit:  # the latest instalment comes first, since the others have had their own deposit
                score = candidate.score + 1 - cheque_count
                cheque_count += 1
            elif payment.ended_on is not None:  # the original receipt or a new payment: the user must decide
                days_since_reversal = (line.booked_on - payment.ended_on).days
                if days_since_reversal > USUAL_GAP_DAYS or days > MAX_GAP_DAYS:
                    continue
                score = candidate.score + (1 if days_since_reversal <= 0 else -1)
            elif days <= USUAL_GAP_DAYS and not (payment.is_cheque or payment.is_cash):
                score = candidate.score + 1
                proof = find_proof(parsed, candidate, quoted)
            elif quoted:
                score = candidate.score - 1
            elif days <= MAX_GAP_DAYS:
                score = candidate.score - EXCESS_PENALTY
            else:
                continue

            clues = (
                *candidate.clues,
                build_payment_date_clue(payment, line, self._open_on),
                build_reference_clue(parsed, candidate, quoted),
            )
            yield BankMatchProposal((build_payment_share(payment),), score, clues, proof, is_deposit=is_deposit)

    def _propose_recorded_total(self, line: BankMovement, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        """Propose the nearest payments of a family that add up to a line: a list gives each member her own part."""

        def count_days(payment: MatchablePayment) -> int:
            return abs(line.booked_on - payment.paid_on).days

        family_ids = (candidate.party_id, *self._members[candidate.party_id].housemate_ids)
        parts = {
            payment.id: payment
            for party_id in family_ids
            for payment in self._transfers.get(party_id, ())
            if payment.amount < line.amount
            and payment.account_id in (None, line.account_id)
            and count_days(payment) <= MAX_GAP_DAYS
        }
        nearest = sorted(parts.values(), key=count_days)[:MAX_COMBINED_DUES]
        groups = [group for group in iter_groups(nearest) if sum(payment.amount for payment in group) == line.amount]
        if not groups:
            return

        payments = min(groups, key=lambda group: count_days(group[-1]))
        farthest = payments[-1]
        if count_days(farthest) <= USUAL_GAP_DAYS:
            score = max(candidate.score, NAMED_SCORE) + 1
        else:
            score = candidate.score - EXCESS_PENALTY

        shares = tuple(map(build_payment_share, payments))
        date_clue = build_entry_date_clue(farthest.paid_on, line, self._open_on)
        yield BankMatchProposal(shares, score, (*candidate.clues, build_sum_clue(shares), date_clue))

    def _list_uncalled(self, parsed: ParsedBankLine, party_id: int, amount: Decimal | None = None) -> list[UncalledDue]:
        """List by season the expected dues that a line names, or else those that could be paid on its date.

        A line that names another season pays none. Without a headcount, they are in the bracket that costs ``amount``.
        """
        dues = [due for due in self._uncalled.get(party_id, ()) if (due.party_id, due.year) not in self._enrolled]
        by_year = {due.year: due for due in dues if due.price is None}
        by_year |= {due.year: due for due in dues if due.price == amount}
        dues = [by_year[year] for year in sorted(by_year)]

        named = [due for due in dues if parsed.names_season(due.year, due.label)]
        if named or any(parsed.names_season(due.year, due.label) for due in self._open[party_id].values()):
            return named
        day = parsed.line.booked_on
        dues = [due for due in dues if not parsed.names_other_season(due.year, due.label)]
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

        if timely or self._list_uncalled(parsed, candidate.party_id) or self._list_marks(parsed, candidate.party_id):
            return timely
        return debts

    def _list_marks(self, parsed: ParsedBankLine, party_id: int) -> list[MatchableDue]:
        """List the marks « Réglé avant l'import » of the season that a line names, or that is not over on its date."""
        marks = [due for due in self._marks.get(party_id, ()) if not parsed.names_other_season(due.year, due.label)]
        day = parsed.line.booked_on
        return [due for due in marks if day <= due.ends_on or parsed.names_season(due.year, due.label)]

    def _may_renew(self, parsed: ParsedBankLine, party_id: int) -> bool:
        """Return whether a line may pay a renewal, which comes before a mark whose season it does not name."""
        if any(parsed.names_season(due.year, due.label) for due in self._marks.get(party_id, ())):
            return False
        day = parsed.line.booked_on
        return any(due.starts_on - day <= EARLIEST_RENEWAL for due in self._list_uncalled(parsed, party_id))

    def _propose_for_member(
        self, parsed: ParsedBankLine, candidate: MemberCandidate, renewals: Sequence[UncalledDue]
    ) -> Iterator[BankMatchProposal]:
        """Propose to enrol a member, or to pay what she owes. For the same amount, the line's season comes first."""
        line = parsed.line
        debts = self._list_debts(parsed, candidate)
        if renewals:
            yield from self._propose_renewals(parsed, candidate, renewals, debts)

        if not debts and any(renewal.starts_on <= line.booked_on for renewal in renewals):
            return
        if debts and not candidate.quoted and all(parsed.names_other_season(due.year, due.label) for due in debts):
            yield from self._propose_for_other_year(parsed, candidate, renewals)
            return

        is_only_marked = not debts and bool(self._list_marks(parsed, candidate.party_id))
        for proposal in self._propose_single_member(parsed, candidate):
            if is_only_marked and self._may_renew(parsed, candidate.party_id):
                yield proposal._replace(score=candidate.score - _MARK_BEFORE_RENEWAL_PENALTY, proof=None)
            else:
                yield proposal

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
        year = parsed.dues_year
        assert year is not None  # the line names another season than that of the debts
        party_id = candidate.party_id
        is_later = all(due.year < year for due in self._open[party_id].values())
        named = [due for due in renewals if due.amount]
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
            score = proposal.score - EXCESS_PENALTY if is_later and candidate.is_payer else proposal.score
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
            return BankMatchProposal((credit,), candidate.score - EXCESS_PENALTY, (*candidate.clues, clue))

        share = self._build_enrolment_share(due, amount)
        values = {"owed": owed, "year": year_label}
        if due.price is not None:  # the due is corrected once the headcount is known
            message = N_("no headcount known: bracket {bracket} by the amount, {owed} owed for {year}")
            clue = Clue(ClueTopic.AMOUNT, "open", message, values | {"bracket": due.bracket})
            return BankMatchProposal((share,), candidate.score - EXCESS_PENALTY, (*candidate.clues, clue))

        clue = Clue(ClueTopic.AMOUNT, "for" if amount == owed else "open", N_("{owed} expected for {year}"), values)
        clues = (*candidate.clues, clue)
        if amount == owed:
            proof = find_proof(parsed, candidate, None) if _is_year_compatible(parsed, due) else None
            return BankMatchProposal((share,), candidate.score, clues, proof)
        if parsed.hint and amount > owed:
            category = self._categories[parsed.hint.category]
            rest = BankLineShare(MatchKind.CLASSED, amount - owed, due.party_id, counterpart=category, name=name)
            return BankMatchProposal((share._replace(amount=owed), rest), candidate.score - _HINT_PENALTY, clues)

        excess = self._pay_in_order(max(amount - owed, ZERO), self._open[due.party_id].values(), due.party_id)
        shares = (share._replace(amount=min(amount, owed)), *excess)
        return BankMatchProposal(shares, candidate.score - EXCESS_PENALTY, clues)

    def _propose_single_member(self, parsed: ParsedBankLine, candidate: MemberCandidate) -> Iterator[BankMatchProposal]:
        """Propose each of a member's dues that equals the line, or else to spread the line over her dues."""
        quoted_ids = {due.id for due in candidate.quoted}
        dues = sorted(
            self._list_debts(parsed, candidate),
            key=lambda due: (due.id not in quoted_ids, str(due.year) not in parsed.words),
        )
        if parsed.line.amount > sum(due.left for due in dues):
            dues += self._list_marks(parsed, candidate.party_id)
        exact = [due for due in dues if due.left == parsed.line.amount]

        # What the payer names comes before another debt that happens to equal the amount.
        meant = [due for due in dues if due.id in quoted_ids or parsed.names_season(due.year, due.label)]
        is_overruled = bool(meant) and set(meant).isdisjoint(exact)
        for rank, due in enumerate(exact):
            penalty = PARTIAL_PENALTY if rank and exact[0].id in quoted_ids else rank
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
        clues = (*candidate.clues, _build_exact_amount_clue(due), build_reference_clue(parsed, candidate, quoted))
        proof = None
        if due.called_on > parsed.line.booked_on:
            early = Clue(ClueTopic.DATE, "against", N_("before the dues request of {day}"), {"day": due.called_on})
            clues = append_clue(clues, early)
        elif is_quoted or _is_year_compatible(parsed, due):
            proof = find_proof(parsed, candidate, quoted)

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
            penalty = _HINT_PENALTY if parsed.hint else EXCESS_PENALTY
            clue = Clue(ClueTopic.AMOUNT, "open", N_("{rest} more than the amount owed"), {"rest": rest})
        elif shares[-1].left == 0:
            penalty = 1
            clue = build_sum_clue(shares)
        elif dues[-1].mark:
            penalty = PARTIAL_PENALTY
            clue = _build_mark_clue(dues[-1])._replace(verdict="open")
        elif amount in dues[0].parts:
            penalty = 1
            clue = Clue(ClueTopic.AMOUNT, "for", N_("equal to an instalment"))
        else:
            penalty = PARTIAL_PENALTY
            clue = _build_part_clue(sum((due.left for due in dues), ZERO))

        reference = build_reference_clue(parsed, candidate, next(iter(candidate.quoted), None))
        return BankMatchProposal(tuple(shares), candidate.score - penalty, (*candidate.clues, clue, reference))

    def _build_excess_share(self, amount: Decimal, party_id: int, hint: CategoryHint | None) -> BankLineShare:
        """Build the share of what exceeds the dues: an income of the suggested category, or else credit."""
        share = BankLineShare(MatchKind.PAYMENT, amount, party_id, name=self._members[party_id].name)
        if hint:
            return share._replace(kind=MatchKind.CLASSED, counterpart=self._categories[hint.category])
        return share._replace(is_credit=True)

    def _add_housemates(self, candidates: Sequence[MemberCandidate]) -> list[MemberCandidate]:
        """Add the payers' relatives, since a family's total may name only one of them, or only a surname."""
        candidates_by_party = {candidate.party_id: candidate for candidate in candidates}
        for payer in (candidate for candidate in candidates if candidate.is_payer or candidate.name_match):
            member = self._members[payer.party_id]
            score = min(payer.score, PROBABLE_SCORE) - 1
            for party_id in member.housemate_ids:
                known = candidates_by_party.get(party_id)
                if party_id in self._members and not (
                    known and (known.is_payer or known.quoted or known.score > score)
                ):
                    candidates_by_party[party_id] = MemberCandidate(party_id, housemate=member.name, score=score)
        return list(candidates_by_party.values())

    def _propose_several_members(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose dues of several members that add up to the line. These proposals are never certain."""
        amount = parsed.line.amount
        payers = self._find_smaller_dues(parsed, candidates)
        quoted_ids = {due.id for candidate in candidates for due in candidate.quoted}
        pool = sorted(payers, key=lambda share: (share.receivable_id not in quoted_ids, share.is_called))
        pool = pool[:MAX_COMBINED_DUES]
        if sum(share.amount for share in pool) < amount:
            return

        offers = {share: self._find_family_offer(share) for share in pool}
        for group in iter_groups(pool):
            shares = _deduct_family_savings(group, offers)
            if sum(share.amount for share in shares) != amount:
                continue
            chosen = [payers[share] for share in group]
            first = chosen[0]
            other_ids = {member.party_id for member in chosen} - {first.party_id}
            if other_ids and other_ids.issubset(self._members[first.party_id].housemate_ids):
                # A family's total comes before one member's due with an excess, even if only their surname is given.
                score = max(max(member.score for member in chosen) - 1, NAMED_SCORE)
            elif _are_distinct_members(chosen) and all(member.score >= NAMED_SCORE for member in chosen):
                mean_score = sum(candidate.score for candidate in chosen) // len(chosen)
                score = max(mean_score, min(first.score, PROBABLE_SCORE) - 1)
            else:
                continue

            clues = (
                *chosen[-1].clues[:1],
                build_sum_clue(shares),
                build_reference_clue(parsed, first, next(iter(first.quoted), None)),
            )
            yield BankMatchProposal(shares, score, clues)

    def _find_family_offer(self, share: BankLineShare) -> FamilyOffer | None:
        if not share.is_called or share.party_id is None:
            return None
        return next((due.family_offer for due in self._uncalled[share.party_id] if due.year == share.year), None)

    def _find_smaller_dues(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> dict[BankLineShare, MemberCandidate]:
        """Return a share for each due or first enrolment that costs less than the line, with who would pay it."""
        amount = parsed.line.amount
        payers = {}
        for candidate in candidates:
            dues = list(self._open[candidate.party_id].values())
            if not self._may_renew(parsed, candidate.party_id):
                dues += self._list_marks(parsed, candidate.party_id)
            for due in dues:
                if due.left < amount and (due in candidate.quoted or _is_called_in_time(due, parsed.line)):
                    payers[self._build_due_share(due, due.left)] = candidate
            for renewal in self._list_uncalled(parsed, candidate.party_id)[:1]:
                if renewal.amount and renewal.amount < amount:
                    payers[self._build_enrolment_share(renewal, renewal.amount)] = candidate
        return payers

    def _build_due_share(self, due: MatchableDue, amount: Decimal) -> BankLineShare:
        share = build_receivable_share(due, amount, self._members[due.party_id].name)
        return share._replace(left=None) if due.mark and share.left else share  # the rest of a mark is not owed


def _deduct_family_savings(
    shares: tuple[BankLineShare, ...], offers: Mapping[BankLineShare, FamilyOffer | None]
) -> tuple[BankLineShare, ...]:
    """Lower shares by the family discount that their members get by being renewed together."""
    if not any(offers[share] for share in shares):
        return shares

    # A share that enrols has no due yet, so its position stands for one.
    by_id = {share.receivable_id or -1 - index: share for index, share in enumerate(shares)}
    savings = compute_savings({id_: offers[share] for id_, share in by_id.items()})
    lowered = (share._replace(amount=share.amount - savings.get(id_, ZERO)) for id_, share in by_id.items())
    return tuple(share for share in lowered if share.amount > 0)


def _find_first_renewals(dues: Sequence[MatchableDue]) -> dict[int, date]:
    """Return by season the day of the first enrolment that was made before its start."""
    first_days: dict[int, date] = {}
    for due in dues:
        if due.renewed_on is not None:
            first_days[due.year] = min(due.renewed_on, first_days.get(due.year, date.max))
    return first_days


def _is_called_in_time(due: MatchableDue, line: BankMovement) -> bool:
    return (due.called_on - line.booked_on).days <= _ADVANCE_DAYS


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


def _build_part_clue(owed: Decimal) -> Clue:
    return Clue(ClueTopic.AMOUNT, "open", N_("part of the {owed} owed"), {"owed": owed})


def _build_mark_clue(due: MatchableDue) -> Clue:
    message = N_("{amount} marked as settled before the import for {year}")
    return Clue(ClueTopic.AMOUNT, "for", message, {"amount": due.mark, "year": format_year_label(due.year, due.label)})


def _build_exact_amount_clue(due: MatchableDue) -> Clue:
    if due.mark:
        return _build_mark_clue(due)
    return Clue(
        ClueTopic.AMOUNT, "for", N_("equal to the balance for {year}"), {"year": format_year_label(due.year, due.label)}
    )
