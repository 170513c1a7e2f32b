"""Load the categories and accounts that a bank line can be put in."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.bank.rules.matching_types import (
    Counterpart,
)
from secretariat.features.ledger.models import (
    Account,
    FinanceCategory,
)
from secretariat.features.ledger.queries.accounts import (
    is_in_own_currency,
    load_category_rows,
)
from secretariat.features.ledger.rules.kinds import (
    AccountKind,
    CategoryKind,
)


def load_counterparts(session: Session) -> tuple[dict[int, Counterpart], dict[int, Counterpart]]:
    """Load the categories and the accounts in the association's currency, each by id."""
    categories = {
        row.id: Counterpart(row.name, row.id, row.key, row.kind is CategoryKind.INCOME)
        for row in load_category_rows(session)
    }

    query = select(Account).where(is_in_own_currency(session)).order_by(Account.id)
    accounts = {
        account.id: Counterpart(account.display_name, account_id=account.id, account_kind=account.kind)
        for account in session.scalars(query)
    }
    return categories, accounts


def load_offered_counterparts(session: Session) -> list[Counterpart]:
    """Load the categories that are not hidden, then the open accounts apart from the cheques in hand."""
    categories, accounts = load_counterparts(session)
    hidden = set(session.scalars(select(FinanceCategory.id).where(FinanceCategory.is_hidden)))
    closed = set(session.scalars(select(Account.id).where(Account.is_closed | (Account.kind == AccountKind.CHEQUES))))
    return [
        *(category for id_, category in categories.items() if id_ not in hidden),
        *(account for id_, account in accounts.items() if id_ not in closed),
    ]
