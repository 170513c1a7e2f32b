"""Word the title, the dates and the basis of the financial report, and the gap of a cash count."""

from __future__ import annotations

from decimal import Decimal

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date, format_money
from secretariat.core.money import Currency
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.kinds import AccountingBasis


def format_report_title(report: FinancialReport) -> str:
    return _("Financial report {past_year}", past_year=report.financial_year.label)


def format_report_dates(report: FinancialReport) -> str:
    first, last = map(format_date, report.period)
    return _("From {first} to {last} included", first=first, last=last)


def describe_basis(report: FinancialReport) -> str:
    """Say in plain words when income and expenses count, and which years are shorter or longer."""
    if report.basis is AccountingBasis.CASH:
        rule = _("Income and expenses count on the day when they are paid (cash basis).")
    else:
        rule = _("Income and expenses count as soon as they are owed, even if unpaid (accrual basis).")

    sentences = [rule]
    for year in (report.previous_year, report.financial_year):
        if year.month_count != 12:
            length = ngettext("{count} month", "{count} months", year.month_count)
            sentences.append(_("The financial year {year} covers {length}.", year=year.label, length=length))

    if report.previous_basis is not report.basis and any(row.previous for row in report.categories):
        sentences.append(_("The previous year was locked with the other method, and keeps its figures."))
    if report.opening.advance_dues or report.advance_dues or report.deferred:
        sentences.append(_("Dues for a later period count only when that period starts."))
    if report.opening.credits or report.credits:
        sentences.append(_("A credit counts only once it is used."))
    if report.has_tax:
        sentences.append(_("Income invoiced or priced before tax is shown before tax; the rest includes any tax."))
    return " ".join(sentences)


def describe_cash_gap(gap: Decimal, currency: Currency | str) -> str:
    """Say how the sum counted in a cash box compares with its balance."""
    amount = format_money(abs(gap), currency)
    if gap < 0:
        return _("The cash box holds {amount} less than the accounts say.", amount=amount)
    if gap > 0:
        return _("The cash box holds {amount} more than the accounts say.", amount=amount)
    return _("The cash box agrees with the accounts.")
