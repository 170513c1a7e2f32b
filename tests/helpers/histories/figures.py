"""Read the figures that must not depend on how the facts were entered. References and the history are left out."""

from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.application import Application
from secretariat.features.gifts.book_queries import load_gift_book
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.models import Party
from secretariat.features.members.queries.merges import select_absorbed_ids
from tests.helpers.histories.treasurer import FIRST_DAY, READING_DAY, SEASONS, Treasurer

Figures = dict[str, Decimal | int]


def read_figures(treasurer: Treasurer) -> Figures:
    """Read by label the reports, gifts, debts, seasons, places, payments, slips and addresses, without zeros."""
    treasurer.go_to(READING_DAY)
    app = treasurer.app
    assert app.ledger.count_unbalanced() == 0

    figures: Figures = {}
    for year in app.association.financial_years().list_between(FIRST_DAY, READING_DAY):
        figures |= _read_report(app, year.key)
        figures |= _read_gifts(app, year.key)
        figures |= _read_debts(app, min(year.ends_on, READING_DAY))
    for season in (*SEASONS, READING_DAY.year):
        figures |= _read_season(app, season)
    figures |= _read_payments(app)
    figures |= _read_payers(app)
    figures |= _read_addresses(app)

    for title, event_id in treasurer.event_ids.items():
        for place in app.events.registrations(event_id):
            _add(figures, f"{title}, {place.name}, paid", place.paid)
            _add(figures, f"{title}, {place.name}, left", place.left)
    for slip in app.dues.deposit_slips():
        _add(figures, f"slip of {slip.deposited_on}", slip.total)
    for row in treasurer.bank.unmatched_lines():
        _add(figures, f"unmatched line, {row.line.text}", row.line.amount)

    return {label: value for label, value in figures.items() if value}


def list_differences(expected: Figures, found: Figures) -> list[str]:
    labels = sorted(label for label in expected | found if expected.get(label) != found.get(label))
    return [f"{label}: {found.get(label, 0)} instead of {expected.get(label, 0)}" for label in labels]


def _add(figures: Figures, label: str, amount: Decimal | int) -> None:
    figures[label] = figures.get(label, ZERO) + amount


def _read_report(app: Application, year: int) -> Figures:
    report = app.ledger.report(year)
    figures: Figures = {
        "owed": report.owed,
        "to pay": report.to_pay,
        "advances": report.credits,
        "dues of the next season": report.advance_dues,
        "deferred income": report.deferred,
    }
    for category in report.categories:
        _add(figures, category.name, category.amount)
    for account in report.accounts:
        _add(figures, account.name, account.closing)
    return {f"report {year}, {label}": value for label, value in figures.items()}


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


def _read_season(app: Application, year: int) -> Figures:
    season = app.dues.season_list(year)
    figures: Figures = {"asked": season.totals.asked, "received": season.totals.received}
    for row in season.rows:
        _add(figures, f"{row.name}, enrolled", row.is_enrolled)
        _add(figures, f"{row.name}, asked", row.asked)
        _add(figures, f"{row.name}, paid", row.paid)
        _add(figures, f"{row.name}, advance", row.credit)
    for activity_id, total in season.activity_totals.items():
        figures[season.activity_names[activity_id]] = total
    return {f"season {year}, {label}": value for label, value in figures.items()}
