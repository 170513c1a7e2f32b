"""Provide the transactions to the global search."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money, join_details
from secretariat.features.accounts_tab import FEATURE
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.models import (
    Receivable,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.conditions import is_booked
from secretariat.features.ledger.routes import TransactionsRoute
from secretariat.features.ledger.rows.book import (
    TransactionFilter,
)
from secretariat.features.ledger.rules.kinds import (
    ReceivableKind,
)
from secretariat.features.members.models import Party
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry, SearchEntrySource, SearchGroup


@SEARCH_SOURCES.implement(FEATURE, order=66)
def iter_labelled_transaction_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each transaction that has a label, the many payments of places apart."""
    of_tickets = select(Split.transaction_id).join(Receivable).where(Receivable.kind == ReceivableKind.TICKET)
    query = select(Transaction, Party.name).outerjoin(Party, Party.id == Transaction.party_id)
    query = query.where(is_booked(), Transaction.description != "", Transaction.id.not_in(of_tickets))

    currency = load_currency(session)
    context_words = _("transaction invoice paid cost amount")
    for transaction, party_name in session.execute(query):
        label = transaction.description
        name = party_name or transaction.payer
        detail = join_details(format_money(abs(transaction.amount), currency), name)
        side = _("Expense") if transaction.amount < 0 else pgettext("transaction", "Income")
        yield SearchEntry(
            SearchGroup.TRANSACTIONS,
            TransactionsRoute(TransactionFilter(ids=(transaction.id,)), label),
            SearchEntrySource(label, detail),
            label,
            detail=detail,
            day=transaction.booked_on,
            about=f"{name} {side} {context_words}",
        )
