"""Find the deposit slips and the payments that an incoming bank line may confirm."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from decimal import Decimal
from itertools import accumulate, combinations

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.rules.cents import to_cents
from secretariat.features.bank.rules.line_text_parsing import (
    CHEQUE_PATTERN,
    ParsedBankLine,
    extract_references,
    is_cheque_line,
)
from secretariat.features.bank.rules.matchers.evidence import (
    build_entry_date_clue,
    build_number_clue,
    build_payment_date_clue,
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
    NAMED_SCORE,
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    Clue,
    ClueTopic,
    MatchProof,
    build_name_clue,
    build_payment_share,
    build_slip_share,
)

_LATE_ENTRY_DAYS = 60  # a deposit slip may be entered this long after its bank line
_DOUBTFUL_SCORE = NAMED_SCORE - 1  # never preselected, but before a debt that only has the amount


class DepositMatcher:
    """Match incoming bank lines with deposit slips, and with payments that were entered for a nearby date."""

    def __init__(self, context: MatchingContext) -> None:
        self._open_on = context.open_on

        self._slips = context.deposit_slips
        self._slips_by_total: defaultdict[Decimal, list[UnmatchedDeposit]] = defaultdict(list)
        for slip in context.deposit_slips:
            self._slips_by_total[slip.total].append(slip)

        # The payments that a line may confirm; each list is in order of date.
        self._awaited: defaultdict[Decimal, list[MatchablePayment]] = defaultdict(list)
        for payment in sort_by_date(context.payments):
            if payment.is_awaited and not payment.is_held:
                self._awaited[payment.amount].append(payment)
        self._loose_cheques = list_loose_cheques(context)
        self._reserved_ids: set[int | None] = set()  # the cheques and slips that earlier lines probably deposited

    def reserve(self, proposal: BankMatchProposal) -> None:
        """Keep from later lines the cheques and slips of a line's best proposal, if it is probable."""
        if proposal.is_deposit and proposal.score >= PROBABLE_SCORE:
            self._reserved_ids.update(share.transaction_id for share in proposal.shares)

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Propose the slips and cheques that make up a line and, if it names no member, payments of a nearby date."""
        line = parsed.line
        is_cheques = is_cheque_line(parsed.folded)
        deposits = []
        if not line.is_online:
            deposits = list(self._propose_deposits(line, candidates)) if is_cheques else []
            slips = self._find_slips(line)
            if deposits:  # instalments give the slips of other months the same total
                slips = [slip for slip in slips if self._is_pending(slip, line) or _names_slip(parsed, slip)]
            for rank, slip in enumerate(slips[:MAX_CANDIDATES]):
                yield self._propose_slip(parsed, slip, rank, is_cheques=is_cheques)
        yield from deposits

        proposed = {proposal.shares for proposal in deposits}
        for proposal in self._propose_nearby_payments(parsed, candidates, is_cheques=is_cheques):
            if proposal.shares not in proposed:
                yield proposal._replace(score=min(proposal.score, WEAK_SCORE)) if deposits else proposal

    def _is_pending(self, slip: UnmatchedDeposit, line: BankMovement) -> bool:
        return slip.deposited_on <= line.booked_on and slip.id not in self._reserved_ids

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
        return BankMatchProposal((build_slip_share(slip),), score, tuple(clues), proof, is_deposit=is_cheques)

    def _propose_nearby_payments(
        self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate], *, is_cheques: bool
    ) -> Iterator[BankMatchProposal]:
        """Propose the payments of the line's amount and about its date, if it names their payer or names nobody."""
        line = parsed.line
        near = find_payments_near(self._awaited.get(line.amount, []), line.booked_on, USUAL_GAP_DAYS, USUAL_GAP_DAYS)
        near = [payment for payment in near if payment.account_id in (None, line.account_id)]
        near = [payment for payment in near if payment.id not in self._reserved_ids]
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

    def _propose_deposits(
        self, line: BankMovement, candidates: Sequence[MemberCandidate]
    ) -> Iterator[BankMatchProposal]:
        """Propose cheques on no slip, or several slips and cheques, that add up to a line."""
        near = (slip for slip in self._slips if abs(line.booked_on - slip.deposited_on).days <= USUAL_GAP_DAYS)
        slips = [build_slip_share(slip) for slip in near if slip.total < line.amount][-MAX_CANDIDATES:]
        payer_ids = {candidate.party_id for candidate in candidates if candidate.is_payer}

        proposals: dict[tuple[BankLineShare, ...], BankMatchProposal] = {}
        for waiting in self._list_possible_cheques(line):
            amounts = [slip.amount for slip in slips] + [cheque.amount for cheque in waiting]
            for chosen_slips, cheques in _iter_deposits(line.amount, slips, waiting):
                if payer_ids and len(cheques) == 1 and not chosen_slips:
                    continue  # the cheque of a payer whom the line names is proposed with her dues

                shares = (*chosen_slips, *map(build_payment_share, cheques))
                if len(shares) > 1:
                    clue = Clue(ClueTopic.AMOUNT, "for", N_("equal to the total of these cheques"))
                else:
                    clue = build_payment_date_clue(cheques[0], line, self._open_on)

                proposal = BankMatchProposal(shares, ABOVE_PROBABLE_SCORE, (clue,), is_deposit=True)
                if _has_several_combinations(line.amount, amounts):
                    doubt = Clue(ClueTopic.AMOUNT, "open", N_("other cheques give the same total"))
                    proposal = proposal._replace(score=_DOUBTFUL_SCORE, clues=(clue, doubt))
                proposals.setdefault(shares, proposal)
        yield from proposals.values()

    def _list_possible_cheques(self, line: BankMovement) -> list[list[MatchablePayment]]:
        """List the cheques on no slip that a deposit may hold: without those that were reversed since, then with them.

        A cheque that bounced was deposited first, but one that was handed back to its payer was not. Those in hand
        are also listed alone, since the older cheques of an imported list may precede the first statement.
        """
        unreserved = [cheque for cheque in self._loose_cheques if cheque.id not in self._reserved_ids]
        with_reversed = [cheque for cheque in unreserved if may_be_deposited(cheque, line)]
        standing = [cheque for cheque in with_reversed if cheque.ended_on is None]
        return [standing, with_reversed, [cheque for cheque in standing if cheque.is_in_hand]]


def _names_slip(parsed: ParsedBankLine, slip: UnmatchedDeposit) -> bool:
    """Return whether a line quotes a slip's whole number, or its last part after « bordereau »."""
    if not set(extract_references(normalize(slip.number))).isdisjoint(parsed.references):
        return True
    if not CHEQUE_PATTERN.search(parsed.folded):
        return False

    short_number = slip.number.split("-")[-1].lstrip("0")
    text = " ".join(strip_leading_zeros(parsed))
    return f"bordereau {short_number} " in f"{text} "


def list_loose_cheques(context: MatchingContext) -> list[MatchablePayment]:
    """List the cheques that are on no slip and no bank line, by the date from which they may be deposited."""
    return sort_by_date(
        payment for payment in context.payments if payment.is_awaited and payment.is_cheque and not payment.account_id
    )


def may_be_deposited(cheque: MatchablePayment, line: BankMovement) -> bool:
    """Return whether a cheque's date had come by that of a line, and it had not been reversed long before."""
    was_valid = cheque.ended_on is None or (line.booked_on - cheque.ended_on).days <= USUAL_GAP_DAYS
    return was_valid and cheque.paid_on <= line.booked_on


def _iter_deposits(
    amount: Decimal, slips: Sequence[BankLineShare], cheques: Sequence[MatchablePayment]
) -> Iterator[tuple[Sequence[BankLineShare], Sequence[MatchablePayment]]]:
    """Yield each set of slips that makes up an amount, with its cheques: none, the oldest ones, or a single one."""
    running_totals = accumulate(cheque.amount for cheque in cheques)
    counts_by_total = {total: count for count, total in enumerate(running_totals, 1)}

    for size in range(len(slips) + 1):
        for chosen in combinations(slips, size):
            rest = amount - sum(slip.amount for slip in chosen)
            if not rest:
                yield chosen, ()
            if counts_by_total.get(rest, 0) > 1:
                yield chosen, cheques[: counts_by_total[rest]]
            for cheque in [cheque for cheque in cheques if cheque.amount == rest][-MAX_CANDIDATES:]:
                yield chosen, (cheque,)


def _has_several_combinations(total: Decimal, amounts: Sequence[Decimal]) -> bool:
    """Return whether more than one subset of some positive amounts adds up to a total."""
    # Bit n of ``once`` is set if a subset adds up to n cents, and of ``twice`` if several do.
    target = 1 << to_cents(total)
    mask = 2 * target - 1
    once = 1
    twice = 0
    for cents in (to_cents(amount) for amount in amounts if amount <= total):
        twice = (twice | twice << cents | once & once << cents) & mask
        once = (once | once << cents) & mask
    return bool(twice & target)
