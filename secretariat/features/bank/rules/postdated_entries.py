"""Propose for a bank line the money that was entered with a much later date, typically the day of typing."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.features.bank.rules.line_text_parsing import ParsedBankLine, is_cheque_line
from secretariat.features.bank.rules.matchers.evidence import build_entry_date_clue
from secretariat.features.bank.rules.matchers.scores import USUAL_GAP_DAYS
from secretariat.features.bank.rules.matching_types import BankMovement, MatchingContext
from secretariat.features.bank.rules.payer_identification import MemberCandidate
from secretariat.features.bank.rules.proposals import (
    CERTAIN_SCORE,
    NAMED_SCORE,
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    Clue,
    MatchKind,
    build_name_clue,
    build_payment_share,
    build_slip_share,
    build_typed_share,
)

_SUPPORTED_SCORE = 72
_AMOUNT_ONLY_SCORE = 55
_MAX_PROPOSALS = 3
_MAX_COMPARED = 50  # entries of one amount whose names are looked for in a line


class _Entry(NamedTuple):
    """Describe money that no line confirms. Without ``account_id``, it may be on any account's statement."""

    day: date
    share: BankLineShare
    party_ids: tuple[int, ...] = ()
    account_id: int | None = None
    is_cheque: bool = False
    is_cash: bool = False


class PostdatedEntries:
    """Offer the entries that are left once every line has its usual proposals. None is ever certain."""

    def __init__(self, context: MatchingContext) -> None:
        self._open_on = context.open_on
        self._by_amount: defaultdict[Decimal, dict[int | None, _Entry]] = defaultdict(dict)
        self._by_party: defaultdict[int, list[_Entry]] = defaultdict(list)
        for entry in sorted(_iter_entries(context), key=lambda entry: entry.day):
            self._by_amount[entry.share.amount][entry.share.transaction_id] = entry
            for party_id in entry.party_ids:
                self._by_party[party_id].append(entry)

    def reserve(self, line: BankMovement, proposal: BankMatchProposal) -> None:
        """Keep from other lines the entries that a line's best proposal is likely to confirm."""
        for share in proposal.shares:
            entries = self._by_amount[share.amount]
            if entry := entries.get(share.transaction_id):
                needed = PROBABLE_SCORE if _is_postdated(entry, line) else NAMED_SCORE
                if proposal.score >= needed:
                    del entries[share.transaction_id]

    def add_to(
        self, usual: tuple[BankMatchProposal, ...], parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]
    ) -> tuple[BankMatchProposal, ...]:
        """Rank a line's postdated entries among its usual proposals, which then stop being certain."""
        if usual and usual[0].shares[0].transaction_id and usual[0].score >= PROBABLE_SCORE:
            return usual

        postdated = sorted(self._propose(parsed, candidates), key=lambda proposal: -proposal.score)[:_MAX_PROPOSALS]
        if not postdated:
            return usual
        if not usual:
            return tuple(postdated)

        first = usual[0]._replace(score=min(usual[0].score, CERTAIN_SCORE - 1))
        if _outranks(postdated[0], first):
            ranked = [postdated[0], first]
        else:
            ranked = [first, postdated[0]]

        distinct: dict[tuple[BankLineShare, ...], BankMatchProposal] = {}
        for proposal in (*ranked, *postdated[1:], *usual[1:]):
            distinct.setdefault(proposal.shares, proposal)
        return tuple(distinct.values())

    def _propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        line = parsed.line
        same_amount = self._by_amount.get(line.amount)
        if not same_amount:
            return

        payers = [candidate for candidate in candidates if candidate.is_payer]
        for payer in payers:
            for entry in self._by_party.get(payer.party_id, ()):
                if same_amount.get(entry.share.transaction_id) is entry and _is_postdated(entry, line):
                    yield self._build(entry, line, _SUPPORTED_SCORE, payer.clues)

        is_cheques = is_cheque_line(parsed.folded)
        for entry in list(same_amount.values())[-_MAX_COMPARED:]:
            share = entry.share
            if (payers and entry.party_ids) or not _is_postdated(entry, line):
                continue

            if name := next((name for name in (share.name, share.label) if name and parsed.mentions(name)), None):
                yield self._build(entry, line, _SUPPORTED_SCORE, [build_name_clue(name)])
            elif share.kind is MatchKind.SLIP and is_cheques:
                yield self._build(entry, line, _SUPPORTED_SCORE)
            elif share.kind is MatchKind.PAYMENT and (entry.is_cash or entry.is_cheque != is_cheques):
                continue  # many members pay the same amount
            elif not line.is_online and (line.amount < 0 or not payers):
                yield self._build(entry, line, _AMOUNT_ONLY_SCORE)

    def _build(self, entry: _Entry, line: BankMovement, score: int, clues: Sequence[Clue] = ()) -> BankMatchProposal:
        dated = build_entry_date_clue(entry.day, line, self._open_on)
        return BankMatchProposal((entry.share,), score, (*clues, dated), is_postdated=True)


def _iter_entries(context: MatchingContext) -> Iterator[_Entry]:
    for slip in context.deposit_slips:
        yield _Entry(slip.deposited_on, build_slip_share(slip))

    for typed in context.typed:
        party_ids = (typed.party_id,) if typed.party_id else ()
        account_id = None if typed.is_movable else typed.account_id
        yield _Entry(typed.booked_on, build_typed_share(typed), party_ids, account_id)

    for paid in context.payments:
        if paid.is_awaited and not (paid.ended_on or paid.is_from_order or paid.is_held):
            share = build_payment_share(paid)
            yield _Entry(paid.paid_on, share, paid.party_ids, paid.account_id, paid.is_cheque, paid.is_cash)


def _is_postdated(entry: _Entry, line: BankMovement) -> bool:
    return entry.account_id in (None, line.account_id) and (entry.day - line.booked_on).days > USUAL_GAP_DAYS


def _outranks(postdated: BankMatchProposal, usual: BankMatchProposal) -> bool:
    """Return whether a postdated entry ranks before a line's best usual proposal.

    With a lower score, it still does if more than its amount supports it and the other is only a keyword, a habit or a
    credit.
    """
    if postdated.score > usual.score:
        return True
    share = usual.shares[0]
    is_expected = share.receivable_id or share.is_called or share.transaction_id or share.payment_id
    return postdated.score >= NAMED_SCORE and not is_expected
