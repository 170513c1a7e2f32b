"""Describe the filter and the totals of the list of transactions."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from functools import partial

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date, join_details
from secretariat.core.money import Currency
from secretariat.core.structs import Struct
from secretariat.features.accounts_tab.transaction_rows import BookLine, BookListing, BookOverview
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.ledger.rows.book import TransactionFilter
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, BookFigure, CategoryKind
from secretariat.features.ledger.rules.periods import AccountingPeriod


class TransactionFilterTexts(Struct, frozen=True, kw_only=True):
    """Hold the text of each part of a filter, which is empty where nothing is chosen."""

    period: str
    account: str
    category: str
    other: str


def describe_transaction_filter(
    chosen: TransactionFilter, book: BookOverview, years: FinancialYears, title: str
) -> TransactionFilterTexts:
    """Describe a filter; ``title`` names its criteria other than the period, the account and the category."""
    account = next((row.name for row in book.accounts if row.id == chosen.account_id), "")
    category = next((row.name for row in book.categories if row.id == chosen.category_id), "")
    kind_names = {CategoryKind.INCOME: pgettext("book", "Income"), CategoryKind.EXPENSE: _("Expenses"), None: ""}
    return TransactionFilterTexts(
        period=_describe_period(chosen, years),
        account=account,
        category=category or kind_names[chosen.category_kind],
        other=_describe_other_criteria(chosen, title),
    )


def _describe_period(chosen: TransactionFilter, years: FinancialYears) -> str:
    first_on = chosen.first_on
    last_on = chosen.last_on
    if not first_on and not last_on:
        return ""
    if first_on:
        year = years.find(first_on)
        period = AccountingPeriod.from_year(year)
        if period.first_on == first_on and period.last_on == last_on:
            return year.title
    return " – ".join(format_short_date(day) if day else "…" for day in (first_on, last_on))


def _describe_other_criteria(chosen: TransactionFilter, title: str) -> str:
    criteria = (chosen.ids, chosen.event_id, chosen.grant_id, chosen.party_id, chosen.receivable_id, chosen.figure)
    text = ""
    if chosen.figure is BookFigure.BALANCE:
        text = _("Opening balance included")
    elif any(criteria) or chosen.part is not None or chosen.charged_grant_id is not None:
        text = title or _("Selection")

    is_of_categories = chosen.is_report_figure and chosen.figure in (None, BookFigure.RESULT)
    if chosen.basis is AccountingBasis.ACCRUAL and is_of_categories:
        text = join_details(text, _("Amounts owed included"))
    return text


def format_listing_totals(
    lines: Sequence[BookLine], listing: BookListing, chosen: TransactionFilter, currency: Currency
) -> str:
    """Format the count and the totals of ``lines``, the part of the listing that is in view."""
    format_amount = partial(format_money, currency=currency)
    income = sum((line.income for line in lines), ZERO)
    expenses = sum((line.expense for line in lines), ZERO)
    amounts = {"income": format_amount(income), "expenses": format_amount(expenses)}
    count = ngettext("{count} line", "{count} lines", len(lines))

    if chosen.figure is BookFigure.BALANCE:
        return join_details(count, _("Closing balance: {amount}", amount=format_amount(income - expenses)))
    if listing.cleared_balance is not None:
        cleared = _("Cleared balance: {amount}", amount=format_amount(listing.cleared_balance))
        return join_details(cleared, _("In: {income} · Out: {expenses}", **amounts), count)

    is_whole = len(lines) == len(listing.lines)
    if is_whole and (listing.held_at_start or listing.held_at_end):
        return join_details(count, _format_totals_with_advances(income, expenses, listing, currency))
    if income and expenses:
        difference = _("Difference: {amount}", amount=format_amount(income - expenses))
        return join_details(count, _("Income: {income} · Expenses: {expenses}", **amounts), difference)
    return join_details(count, _("Total: {amount}", amount=format_amount(income or expenses)))


def _format_totals_with_advances(received: Decimal, expenses: Decimal, listing: BookListing, currency: Currency) -> str:
    """Format the income as the financial report counts it, with the advances that set it apart from its column."""
    format_amount = partial(format_money, currency=currency)
    start = listing.held_at_start
    end = listing.held_at_end
    income = received + start - end
    totals = _(
        "Income: {income} · Expenses: {expenses}", income=format_amount(income), expenses=format_amount(expenses)
    )
    difference = _("Difference: {amount}", amount=format_amount(income - expenses))

    if start:
        held = _(
            "Received in advance: {start} at the start, {end} at the end",
            start=format_amount(start),
            end=format_amount(end),
        )
    else:
        held = _("Received in advance: {amount}", amount=format_amount(end))
    return join_details(totals, difference, held)
