"""Define the frozen rows of the page « Opérations »."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.money import Currency
from secretariat.core.name_matching import NameChoice
from secretariat.core.structs import Struct
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.ledger.rows.book import AccountRow, FinanceCategoryRow, ReceivableRow, TransactionRow
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind
from secretariat.features.ledger.rules.result_parts import ResultPart
from secretariat.features.members.rows import PayerRow

VAT_ROW_ID = -1
"""Id of the row for the VAT held, whose receivable is only created by the first payment."""


class BookLine(Struct, frozen=True):
    """Hold a row of the list with its share divided between the two columns of amounts.

    Money that goes back, such as a bounced cheque, is a negative income, so that the totals are those of the report.
    """

    id: int
    search_key: str
    transaction: TransactionRow
    income: Decimal
    expense: Decimal


class BookListing(Struct, frozen=True, kw_only=True):
    """Hold the lines that match a filter; ``cleared_balance`` is None unless the filter names an account to tick.

    The credits and advance dues held at both ends of the period are given only if the filter has nothing but dates.
    """

    lines: tuple[BookLine, ...]
    cleared_balance: Decimal | None
    held_at_start: Decimal = ZERO
    held_at_end: Decimal = ZERO


class BookOverview(Struct, frozen=True, kw_only=True):
    """Hold what the page shows around its lists. ``owed`` has the open receivables and bills, and the VAT held.

    The dues that were requested with a future date are apart, in ``requested_later``: they can only be paid early.
    """

    currency: Currency
    accounts: tuple[AccountRow, ...]
    categories: tuple[FinanceCategoryRow, ...]
    owed: tuple[ReceivableRow, ...]
    first_on: date | None
    financial_years: FinancialYears
    requested_later: tuple[ReceivableRow, ...] = ()
    cleared_balance: Decimal = ZERO  # of the main bank account
    imported_account_ids: frozenset[int] = frozenset()  # their statements replace the ticks

    def find_account(self, kind: AccountKind) -> AccountRow | None:
        """Return the oldest open account of a kind."""
        return next((account for account in self.accounts if account.kind is kind and not account.is_closed), None)


class BookChoices(Struct, frozen=True, kw_only=True):
    """Hold what the forms offer: the members, their contacts, the classes and events, and the grants as (id, name)."""

    payers: tuple[PayerRow, ...]
    parts: tuple[tuple[ResultPart, str], ...] = ()
    grants: tuple[tuple[int, str], ...] = ()
    contacts: tuple[NameChoice[int], ...] = ()
    first_unlocked_on: date = date.min
