"""Recognise and name the means of payment that have an account of their own, such as Pass'Sport."""

from __future__ import annotations

from typing import Any

from sqlalchemy import ColumnElement, case, select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.ledger.models import Account
from secretariat.features.ledger.mutations import add_account
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod
from secretariat.features.ledger.rules.means_names import find_common_means, is_same_means


def build_means_name(transaction: Any) -> ColumnElement[str]:
    """Build the SQL for the name of the means of a transaction class or alias; it is empty for a usual means."""
    name = select(Account.name).where(Account.id == transaction.account_id).correlate_except(Account)
    return case((transaction.method == PaymentMethod.VOUCHER, name.scalar_subquery()), else_="")


def get_means_account_id(unit: WriteUnit, text: str, *, may_add: bool = False) -> int | None:
    """Return the id of the account of the named means that an imported cell gives, or None.

    A common means that has no account yet gets one. With ``may_add``, so does any other name.
    """
    if not text:
        return None

    accounts = select(Account).filter_by(kind=AccountKind.VOUCHERS).order_by(Account.is_closed, Account.id)
    for account in unit.session.scalars(accounts).all():
        if is_same_means(account.name, text):
            return account.id

    name = find_common_means(text) or (text if may_add else "")
    return add_account(unit, AccountKind.VOUCHERS, name).id if name else None
