"""Load the accounts, categories and banks that payment entry offers."""

from __future__ import annotations

from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency
from secretariat.features.dues.queries.expected_dues import (
    load_payment_season,
)
from secretariat.features.dues.queries.season_periods import load_period
from secretariat.features.dues.rows.payment_entry import (
    PaymentDestinations,
    ReceivingAccount,
)
from secretariat.features.ledger.models import (
    Account,
    Payment,
)
from secretariat.features.ledger.queries.accounts import load_category_rows
from secretariat.features.ledger.rules.kinds import (
    CategoryKey,
)

_MAX_BANKS = 12
_RECENT_PAYMENT_COUNT = 2_000


def load_payment_destinations(session: Session, today: date) -> PaymentDestinations:
    """Load the accounts and categories that payment entry offers."""
    currency = load_currency(session).code
    accounts = select(Account).where(~Account.is_closed, Account.currency.in_(("", currency)))
    is_rolling = load_payment_season(session, today).is_rolling
    return PaymentDestinations(
        same_season_from=today if is_rolling else load_period(session, today).starts_on,
        accounts=tuple(
            ReceivingAccount(row.id, row.display_name, row.kind)
            for row in session.scalars(accounts.order_by(Account.id))
        ),
        categories=tuple(row for row in load_category_rows(session) if row.key is not CategoryKey.DUES),
        banks=load_bank_names(session),
        currency=currency,
    )


def load_bank_names(session: Session) -> tuple[str, ...]:
    """Load the bank names of recent cheques, most frequent first."""
    latest = select(func.max(Payment.id)).scalar_subquery()
    query = (
        select(Payment.bank)
        .where(Payment.bank != "", Payment.id > latest - _RECENT_PAYMENT_COUNT)
        .group_by(Payment.bank)
        .order_by(func.count(Payment.id).desc(), Payment.bank)
        .limit(_MAX_BANKS)
    )
    return tuple(session.scalars(query))
