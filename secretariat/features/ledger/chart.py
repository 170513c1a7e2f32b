"""Save the accounts of the book, and check their names and numbers and those of the categories."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from itertools import count

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import (
    load_first_unlocked_date,
)
from secretariat.features.ledger.commands import (
    SaveAccount,
)
from secretariat.features.ledger.field_checks import check_field_amount
from secretariat.features.ledger.models import (
    Account,
    FinanceCategory,
)
from secretariat.features.ledger.mutations import (
    add_account,
)
from secretariat.features.ledger.rules.kinds import (
    AccountKind,
    CategoryKind,
)

_SUNDRY_NUMBERS = {CategoryKind.INCOME: 758000, CategoryKind.EXPENSE: 658000}
_REQUIRED_KINDS = (AccountKind.BANK, AccountKind.CASH, AccountKind.CHEQUES)


def add_or_update_account(unit: WriteUnit, command: SaveAccount) -> int:
    """Save an account and return its id. Raises ``ValidationError``."""
    accounts = unit.session.scalars(select(Account).order_by(Account.id)).all()
    if command.id is not None:
        account = unit.edit(Account, command.id, command.version)
    else:
        unnamed = (other for other in accounts if other.kind is command.kind and not other.name)
        account = next(unnamed, None) or add_account(unit, command.kind)

    check_name_is_free(command.name, (other for other in accounts if other is not account and other.name))
    if account.kind is not command.kind:
        check_kind_remains(account, accounts, "kind")

    opening = (check_field_amount(unit, "opening_balance", command.opening_balance), command.opened_on)
    if opening != (account.opening_balance, account.opened_on):
        open_on = load_first_unlocked_date(unit.session)
        if account.opened_on is None and open_on > date.min:
            # Earlier balances are computed backwards from this one, and locked ones must not move.
            # See docs/design/money.md#locks.
            account.opening_counts_from = open_on
        account.opening_balance, account.opened_on = opening

    account.name = command.name
    account.kind = command.kind
    account.is_closed = command.is_closed
    account.ledger_number = command.ledger_number or account.ledger_number
    return account.id


def find_free_category_number(session: Session, kind: CategoryKind) -> str:
    taken = set(session.scalars(select(FinanceCategory.ledger_number)))
    return next(str(number) for number in count(_SUNDRY_NUMBERS[kind]) if str(number) not in taken)


def check_name_is_free(name: str, others: Iterable[Account | FinanceCategory]) -> None:
    if any(name_key(other.display_name) == name_key(name) for other in others):
        raise ValidationError({"name": UserError(N_("“{name}” exists already: choose another name."), name=name)})


def check_kind_remains(account: Account, accounts: Iterable[Account], field: str) -> None:
    """Raise ``ValidationError`` for a field if an account is the last of a kind that payments need."""
    has_another = any(other.kind is account.kind for other in accounts if other is not account)
    if account.kind in _REQUIRED_KINDS and not has_another:
        raise ValidationError({field: UserError(N_("This account is used for payments. It can only be renamed."))})
