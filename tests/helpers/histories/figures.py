"""Read the figures that must not depend on how the facts were entered. References and the history are left out."""

import re
from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.application import Application
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.gifts.book_queries import load_gift_book
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, AccountKind, CategoryKey
from secretariat.features.members.models import Party
from secretariat.features.members.queries.merges import select_absorbed_ids
from tests.helpers.histories.position import check_report_balances
from tests.helpers.histories.treasurer import FIRST_DAY, READING_DAY, SEASONS, Treasurer, get_last_name

Figures = dict[str, Decimal | int]

_READ_SEASONS = (*SEASONS, READING_DAY.year)
_MEMBERS_CATEGORIES = (CategoryKey.DUES, CategoryKey.EVENTS, CategoryKey.SERVICES)


def read_figures(treasurer: Treasurer) -> Figures:
    """Read by label the figures of each financial year, what was charged, and who paid what, without zeros."""
    treasurer.go_to(READING_DAY)
    app = treasurer.app

    figures = _read_charges(treasurer) | _read_settlements(treasurer) | _read_payments(app) | _read_payers(app)
    for year in _list_years(app):
        figures |= read_year(app, year)
        figures |= _read_debts(app, min(year.ends_on, READING_DAY))
    for slip in app.dues.deposit_slips():
        _add(figures, f"slip of {slip.deposited_on}", slip.total)
    return _drop_zeros(figures)


def read_final_figures(treasurer: Treasurer) -> Figures:
    """Read, without zeros, what stays the same when a lock or a credit note makes a change count from a later date.

    The change may then fall in another year. The payments made meanwhile keep the debts that they paid
    (docs/design/money.md#corrections), so a family has the same balance, but not always on the same debt.
    """
    treasurer.go_to(READING_DAY)
    app = treasurer.app
    reports = [app.ledger.report(year.key) for year in _list_years(app)]

    figures = _read_charges(treasurer) | _read_family_balances(app) | _sum_results(reports)
    for account in reports[0].accounts:
        _add(figures, f"balance of {account.name}", account.closing)
    for report in reports:
        for label, amount in _read_gifts(app, report.year).items():
            _add(figures, re.sub(r" on [\d-]+", "", label), amount)
    return _drop_zeros(figures)


def check_positions(treasurer: Treasurer) -> None:
    """Check the financial position and the parts of every year, on both bases."""
    app = treasurer.app
    for year in _list_years(app):
        for basis in AccountingBasis:
            check_report_balances(app, app.ledger.report(year.key, basis))


def read_parts(app: Application, year: FinancialYear) -> Figures:
    """Read a financial year's result by class or event and its supplements, without zeros."""
    breakdown = app.ledger.report(year.key).breakdown
    figures: Figures = {}
    for part in breakdown.parts:
        figures |= {f"income of {part.name}": part.income, f"expenses of {part.name}": part.expenses}
    for one in breakdown.supplements:
        figures |= {f"number of {one.name}": one.count, f"collected for {one.name}": one.collected}
    return _drop_zeros(figures)


def read_year(app: Application, year: FinancialYear) -> Figures:
    """Read a financial year's report and gifts, without zeros."""
    return _drop_zeros(_read_report(app, year.key) | _read_gifts(app, year.key))


def list_differences(expected: Figures, found: Figures) -> list[str]:
    labels = sorted(label for label in expected | found if expected.get(label) != found.get(label))
    return [f"{label}: {found.get(label, 0)} instead of {expected.get(label, 0)}" for label in labels]


def _add(figures: Figures, label: str, amount: Decimal | int) -> None:
    figures[label] = figures.get(label, ZERO) + amount


def _drop_zeros(figures: Figures) -> Figures:
    return {label: value for label, value in figures.items() if value}


def _list_years(app: Application) -> list[FinancialYear]:
    """List the financial years, latest first."""
    return app.association.financial_years().list_between(FIRST_DAY, READING_DAY)


def _read_report(app: Application, year: int) -> Figures:
    report = app.ledger.report(year)
    figures: Figures = {
        "owed": report.owed,
        "to pay": report.to_pay,
        "advances": report.credits,
        "dues of the next season": report.advance_dues,
        "deferred income": report.deferred,
        "VAT": report.vat,
    }
    for category in report.categories:
        _add(figures, category.name, category.amount)
    # The first import names the online account, and a lock leaves names free.
    online_ids = {row.id for row in app.ledger.accounts() if row.kind is AccountKind.ONLINE}
    for account in report.accounts:
        _add(figures, "online account" if account.id in online_ids else account.name, account.closing)
    return {f"report {year}, {label}": value for label, value in figures.items()}


def _sum_results(reports: Sequence[FinancialReport]) -> Figures:
    """Add up each category over all years. On the cash basis, the members' money is one sum, whatever it paid."""
    last = reports[0]
    is_cash = last.basis is AccountingBasis.CASH

    figures: Figures = {}
    for report in reports:
        for category in report.categories:
            if is_cash and category.key in _MEMBERS_CATEGORIES:
                _add(figures, "members' money", category.amount)
            elif category.key is CategoryKey.DUES:
                _add(figures, "dues less write-offs", category.amount)
            elif category.key is CategoryKey.BAD_DEBTS:
                # A due that is given up is an expense only if it was called in an earlier year.
                _add(figures, "dues less write-offs", -category.amount)
            else:
                _add(figures, f"all years, {category.name}", category.amount)

    if is_cash:
        _add(figures, "members' money", last.credits + last.advance_dues + last.vat)
    else:
        figures |= {"VAT": last.vat, "deferred income": last.deferred + last.advance_dues}
    return figures


def _read_family_balances(app: Application) -> Figures:
    """Read what each member has paid, what her family got back, and what it owes less its advances.

    A refund is booked on the payments that were paying the lowered debt, so it may be on a relative's.
    """
    figures: Figures = {}
    for debt in app.ledger.receivables(ReceivableFilter()):
        _add(figures, f"balance of the {get_last_name(debt.name)} family", debt.balance)
    for payment in app.dues.payments():
        _add(figures, f"paid by {payment.name}", payment.listed_amount)
        if payment.is_received:
            _add(figures, f"balance of the {get_last_name(payment.name)} family", -payment.credit)
            _add(figures, f"kept from the {get_last_name(payment.name)} family", payment.received)
    return figures


def _read_charges(treasurer: Treasurer) -> Figures:
    """Read what is asked for the seasons and on invoices, with the addresses and the lines that wait in « Banque »."""
    app = treasurer.app
    assert app.ledger.count_unbalanced() == 0

    figures = _read_invoices(treasurer) | _read_addresses(app)
    for season in _READ_SEASONS:
        figures |= _read_enrolments(app, season)
    for row in treasurer.bank.unmatched_lines():
        _add(figures, f"unmatched line, {row.line.text}", row.line.amount)
    return figures


def _read_settlements(treasurer: Treasurer) -> Figures:
    """Read what is paid for each season and place, and what each member's valid invoices show as unpaid."""
    app = treasurer.app
    figures: Figures = {}
    for year in _READ_SEASONS:
        season = app.dues.season_list(year)
        figures[f"season {year}, received"] = season.totals.received
        for row in season.rows:
            _add(figures, f"season {year}, {row.name}, paid", row.paid)
            _add(figures, f"season {year}, {row.name}, advance", row.credit)

    for title, event_id in treasurer.event_ids.items():
        for place in app.events.registrations(event_id):
            _add(figures, f"{title}, {place.name}, paid", place.paid)
            _add(figures, f"{title}, {place.name}, left", place.left)

    for listed in treasurer.invoices.listed_invoices():
        if listed.invoice.is_active:
            _add(figures, f"unpaid invoices of {listed.debt.name}", listed.debt.balance)
    return figures


def _read_gifts(app: Application, year: int) -> Figures:
    """Read each gift under the donor whom a tax receipt would name."""
    figures: Figures = {}
    with app.store.read() as unit:
        for gift in load_gift_book(unit.session, READING_DAY, year).gifts:
            _add(figures, f"gift on {gift.given_on} by {gift.name}", gift.amount)
    return figures


def _read_debts(app: Application, day: date) -> Figures:
    figures: Figures = {}
    for debt in (*app.dues.debts(day), *app.dues.other_debts(day)):
        _add(figures, f"debts on {day}, {debt.name}, {debt.label}", debt.balance)
    return figures


def _read_invoices(treasurer: Treasurer) -> Figures:
    """Read what each member was invoiced, less her credit notes. A valid invoice must have the amount of its debt."""
    figures: Figures = {}
    for row in treasurer.invoices.listed_invoices():
        invoice = row.invoice
        _add(figures, f"invoiced to {row.debt.name}", row.signed_total)
        _add(figures, f"VAT invoiced to {row.debt.name}", -invoice.tax if invoice.is_credit_note else invoice.tax)
        if invoice.is_active:
            assert invoice.remainder == row.debt.amount, f"{invoice.number} differs from its debt"
    return figures


def _read_addresses(app: Application) -> Figures:
    query = select(Party.name, Party.street).where(Party.street != "", Party.id.not_in(select_absorbed_ids()))
    with app.store.read() as unit:
        rows = unit.session.execute(query)
        return {f"address of {name}, {street}": 1 for name, street in rows}


def _read_payments(app: Application) -> Figures:
    """Read the list of payments by member, except gifts and the money for places, which are read as totals.

    A ticket is listed under its guest if the list of tickets is imported first, and otherwise under its buyer.
    A gift made with an order is likewise a payment of its own or a part of the members'; ``_read_gifts`` has its donor.
    """
    figures: Figures = {}
    for payment in app.dues.payments():
        if payment.is_received:
            for_places = sum((part.amount for part in payment.parts if part.reference and not part.is_due), ZERO)
            given = sum((part.amount for part in payment.parts if part.is_gift), ZERO)
            _add(figures, "payments for places", for_places)
            _add(figures, "payments of gifts", given)
            _add(figures, f"other payments of {payment.name}", payment.received - for_places - given)
    return figures


def _read_payers(app: Application) -> Figures:
    """Read what each payer gave for dues or in advance, under the name that the list and the receipts show."""
    figures: Figures = {}
    for payment in app.dues.payments():
        if payment.is_received:
            for_dues = sum((part.amount for part in payment.parts if part.is_due), ZERO)
            _add(figures, f"paid on {payment.received_on} by {payment.paid_by}", for_dues + payment.credit)
    return figures


def _read_enrolments(app: Application, year: int) -> Figures:
    season = app.dues.season_list(year)
    figures: Figures = {"asked": season.totals.asked}
    for row in season.rows:
        _add(figures, f"{row.name}, enrolled", row.is_enrolled)
        _add(figures, f"{row.name}, asked", row.asked)
    for activity_id, total in season.activity_totals.items():
        figures[season.activity_names[activity_id]] = total
    return {f"season {year}, {label}": value for label, value in figures.items()}
