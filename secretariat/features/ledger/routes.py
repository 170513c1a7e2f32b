"""Define the routes to the screens of the book, which other features show."""

from __future__ import annotations

from dataclasses import dataclass, field

from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import CategoryKind


@dataclass(frozen=True)
class TransactionsRoute(Route):
    """Open the list of transactions; ``title`` says what a filter stands for, such as the name of an event."""

    filter: TransactionFilter = field(default_factory=TransactionFilter)
    title: str = ""


@dataclass(frozen=True)
class NewTransactionRoute(TransactionsRoute):
    """Start an income or an expense, or a transfer if ``kind`` is None; ``filter`` fills in the form."""

    permission = Permission.MONEY

    kind: CategoryKind | None = CategoryKind.EXPENSE


@dataclass(frozen=True)
class FinancialReportRoute(Route):
    """Open the financial report of the financial year whose key is ``year``."""

    year: int | None = None


@dataclass(frozen=True)
class InvoiceReceivablesRoute(Route):
    """Issue the invoices of receivables, or show those that they have. Offer it only if ``invoices`` is enabled."""

    permission = Permission.MONEY

    receivable_ids: tuple[int, ...]
