"""Give the global search the income, expenses and transfers; numbered payments come from the dues."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.features.association.queries import load_currency, load_enabled_features
from secretariat.features.ledger import FEATURE
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import TransactionKind
from secretariat.features.members.models import Party
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, SearchEntrySource, SearchGroup


@SEARCH_SOURCES.implement(FEATURE, order=81)
def iter_other_transaction_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield an entry per transaction, found by its amount or label; none while no page lists the transactions."""
    if "accounts_tab" not in load_enabled_features(session):
        return

    query = select(
        Transaction.id,
        func.coalesce(Party.name, Transaction.payer),
        Transaction.paid_on,
        Transaction.amount,
        Transaction.description,
        Transaction.note,
    ).outerjoin(Party, Party.id == Transaction.party_id)

    currency = load_currency(session)
    category = _("Transaction")
    for id_, name, day, amount, text, note in session.execute(query.where(Transaction.kind == TransactionKind.OTHER)):
        yield SearchEntry(
            SearchGroup.PAYMENTS,
            TransactionsRoute(TransactionFilter(ids=(id_,)), text or name),
            SearchEntrySource(text or name or category, category),
            format_money(abs(amount), currency),
            join_details(text, note),
            join_details(category, name),
            day,
            about=f"{category} {name}",
        )
