"""Declare what follows an action for bank matches, invoices, cash counts and opening balances."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import PeriodLock
from secretariat.features.ledger import FEATURE
from secretariat.features.ledger.bank_models import BankMatch
from secretariat.features.ledger.models import Account, Invoice, Split, Transaction
from secretariat.hookspecs.database import check, effect, notice, question


@effect(FEATURE, follows=(Transaction, PeriodLock))
def update_bank_matches(unit: WriteUnit) -> None:
    from secretariat.features.ledger.bank_matches import follow_changes

    follow_changes(unit)


@effect(FEATURE, follows=(Transaction, Split, Account), after=("ledger.update_bank_matches",))
def follow_cash_counts(unit: WriteUnit) -> None:
    from secretariat.features.ledger import cash_counts

    cash_counts.follow_cash_counts(unit)


@check(FEATURE, follows=(BankMatch, Transaction, Split))
def keep_bank_matches(unit: WriteUnit) -> None:
    from secretariat.features.ledger.bank_match_checks import check_matches_add_up, check_not_after_lines

    check_matches_add_up(unit)
    check_not_after_lines(unit)


@question(FEATURE, follows=(Transaction,))
def confirm_early_cash(unit: WriteUnit) -> None:
    from secretariat.features.ledger import opening_dates

    opening_dates.confirm_early_cash(unit)


@question(FEATURE, follows=(Invoice,), after=("ledger.confirm_early_cash",))
def confirm_credit_notes(unit: WriteUnit) -> None:
    from secretariat.features.ledger import invoicing

    invoicing.confirm_credit_notes(unit)


@notice(FEATURE, follows=(Invoice,))
def report_credit_notes(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.ledger.invoicing import build_credit_note_notices

    return build_credit_note_notices(unit)


@notice(FEATURE, follows=(BankMatch,))
def report_released_lines(unit: WriteUnit) -> Iterable[str]:
    from secretariat.features.ledger.bank_matches import iter_released_line_notices

    return iter_released_line_notices(unit)
