"""Compute the dues balance from the entries: owed before + called − received + advances = owed after."""

from __future__ import annotations

import enum
from collections.abc import Sequence
from decimal import Decimal

from secretariat.features.accounting.rules.chart_of_accounts import JournalCode, LedgerAccount
from secretariat.features.accounting.rules.journal_entries import AccountingEntry, EntryCause
from secretariat.features.dues.rules import ZERO

_PAYER_ACCOUNTS = (LedgerAccount.MEMBERS, LedgerAccount.ADVANCES, LedgerAccount.WAITING)


class DuesBalanceTerm(enum.StrEnum):
    """List the terms of the dues balance.

    Called and received amounts are net of reductions, cancellations and bounced cheques. Advances are those received
    less those used.
    """

    OWED_BEFORE = "owed_before"
    CALLED = "called"
    RECEIVED = "received"
    ADVANCES = "advances"
    OWED_AFTER = "owed_after"


def compute_dues_balance(entries: Sequence[AccountingEntry]) -> dict[DuesBalanceTerm, Decimal]:
    """Compute each term of the dues balance from a period's entries, including its opening entry."""
    amounts = dict.fromkeys(DuesBalanceTerm, ZERO)
    for entry in entries:
        owed = entry.net_amount(LedgerAccount.MEMBERS)
        amounts[DuesBalanceTerm.OWED_AFTER] += owed
        if entry.cause is EntryCause.OPENING:
            amounts[DuesBalanceTerm.OWED_BEFORE] += owed
        elif entry.book is JournalCode.DUES:
            amounts[DuesBalanceTerm.CALLED] += owed
        elif entry.cause is not EntryCause.LINE:
            amounts[DuesBalanceTerm.RECEIVED] -= entry.net_amount(*_PAYER_ACCOUNTS) - entry.line_suspense
            amounts[DuesBalanceTerm.ADVANCES] -= (
                entry.net_amount(LedgerAccount.ADVANCES, LedgerAccount.WAITING) - entry.line_suspense
            )
    return amounts
