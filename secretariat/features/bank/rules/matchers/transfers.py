"""Find the transfer between accounts, or the fee, that a bank line may stand for."""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from itertools import accumulate

from secretariat.core.i18n import N_
from secretariat.features.bank.rules.line_text_parsing import (
    CASH_PATTERN,
    SAVINGS_PATTERN,
    ParsedBankLine,
)
from secretariat.features.bank.rules.matchers.evidence import (
    build_word_clue,
    is_anonymous_line,
    is_payout,
)
from secretariat.features.bank.rules.matchers.scores import (
    GOOD_SCORE,
    HINT_SCORE,
    USUAL_GAP_DAYS,
)
from secretariat.features.bank.rules.matching_types import BankMovement, Counterpart, MatchingContext, StatedPayout
from secretariat.features.bank.rules.payer_identification import MemberCandidate
from secretariat.features.bank.rules.proposals import (
    CERTAIN_SCORE,
    PROBABLE_SCORE,
    BankMatchProposal,
    Clue,
    ClueTopic,
    MatchProof,
    build_category_share,
)
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from secretariat.features.ledger.rules.means_names import is_reimbursement_of

_PAYOUT_DAYS = 45
_HELLOASSO = Counterpart("HelloAsso", account_kind=AccountKind.ONLINE)


# The words that suggest a transfer with each kind of account, and its score.
_TRANSFER_HINTS: dict[AccountKind | None, tuple[re.Pattern[str], int]] = {
    AccountKind.CASH: (CASH_PATTERN, PROBABLE_SCORE),
    AccountKind.SAVINGS: (SAVINGS_PATTERN, HINT_SCORE),
}


class _PayoutFinder:
    """Find the days of HelloAsso receipts that a bank transfer pays out."""

    def __init__(self, online: Sequence[tuple[date, Decimal]], stated: Sequence[StatedPayout]) -> None:
        self._stated = list(stated)
        self._days = [day for day, _amount in online]
        self._sums = [Decimal(0), *accumulate(amount for _day, amount in online)]
        self._index_by_sum = {total: index for index, total in enumerate(self._sums)}

    def take_period(self, line: BankMovement) -> tuple[date, date] | None:
        """Return the ``(first, last)`` dates of the receipts that add up to a line, or None.

        A payout that the file states is given to one line only. Without one, the receipts are looked for among recent
        consecutive days.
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


class TransferMatcher:
    """Match bank lines with transfers between the association's accounts, and with HelloAsso's fees."""

    def __init__(self, context: MatchingContext) -> None:
        self._categories = context.categories
        self._accounts = context.accounts
        self._online_balances = context.online_balances
        self._payouts = _PayoutFinder(context.online, context.payouts)

    def propose(self, parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> Iterator[BankMatchProposal]:
        """Propose a HelloAsso fee or payout, cash paid in or drawn, or a transfer with another account."""
        line = parsed.line
        if line.is_online:
            if line.amount < 0 and not line.email:
                share = build_category_share(line.amount, self._categories[CategoryKey.BANK_FEES])
                clue = Clue(ClueTopic.AMOUNT, "for", N_("fee deducted from a payment before payout"))
                yield BankMatchProposal((share,), CERTAIN_SCORE, (clue,), MatchProof.FEE)
            return

        others = [account for account in self._accounts if account.account_id != line.account_id]
        if is_payout(parsed):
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

        if period := self._payouts.take_period(line):
            first_on, last_on = period
            message = N_("total of the payments from {first} to {last}")
            clue = Clue(ClueTopic.AMOUNT, "for", message, {"first": first_on, "last": last_on})
            return BankMatchProposal(shares, CERTAIN_SCORE, (clue,), MatchProof.PAYOUT)

        balance = Decimal(0)
        if source.account_id is not None:
            balance = self._online_balances.get(source.account_id, balance)
        if balance >= line.amount:
            clue = Clue(ClueTopic.AMOUNT, "for", N_("that account holds {amount}"), {"amount": balance})
            return BankMatchProposal(shares, GOOD_SCORE, (clue,))

        clue = Clue(ClueTopic.AMOUNT, "against", N_("import the HelloAsso payments that make up this payout"))
        return BankMatchProposal(shares, CERTAIN_SCORE if parsed.hint else HINT_SCORE, (clue,))

    def propose_reimbursements(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Propose a transfer from the account of a named means of payment, which was income when it was received."""
        for account in self._accounts:
            if account.account_kind is AccountKind.VOUCHERS and is_reimbursement_of(account.name, parsed.folded):
                clue = Clue(ClueTopic.TEXT, "for", N_("reimbursement of “{name}”"), {"name": account.name})
                yield BankMatchProposal((build_category_share(parsed.line.amount, account),), PROBABLE_SCORE, (clue,))
