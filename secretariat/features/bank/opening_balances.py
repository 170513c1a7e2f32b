"""Give an account the opening balance of its statements, and take it back."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date
from secretariat.features.bank.rows import StatementRow
from secretariat.features.bank.rules.statement_checks import find_opening_balance
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.ledger.models import Account
from secretariat.features.ledger.rules.kinds import ZERO


def give_opening_balance(unit: WriteUnit, account: Account) -> None:
    """Give an account that has no opening balance the earliest one that its statements state.

    A locked period keeps its figures: the balance then shows from the first open date.
    """
    session = unit.session
    if account.opened_on is not None or account.currency not in ("", load_currency(session).code):
        return

    statements = session.scalars(select(BankStatement).filter_by(account_id=account.id)).all()
    openings = [opening for statement in statements if (opening := find_opening_balance(statement))]
    if openings:
        open_on = load_first_unlocked_date(session)
        account.opened_on, account.opening_balance = min(openings)
        account.opening_counts_from = open_on if open_on > date.min else None


def has_given_opening_balance(statement: BankStatement | StatementRow, account: Account) -> bool:
    """Return whether an account's opening balance was taken from a statement."""
    is_same = (account.opened_on, account.opening_balance) == find_opening_balance(statement)
    return is_same and not statement.had_opening_balance


def take_back_opening_balance(unit: WriteUnit, account: Account, statement: BankStatement) -> None:
    """Remove the opening balance that a statement gave its account, unless it counts in a locked period."""
    is_open = (account.opening_counts_from or date.min) >= load_first_unlocked_date(unit.session)
    if is_open and has_given_opening_balance(statement, account):
        account.opened_on = None
        account.opening_balance = ZERO
        account.opening_counts_from = None
