"""Create the demo grants of three years and an application for the next, with the spending that they fund."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from secretariat.demo.context import DemoContext
from secretariat.demo.placeholder_pdf import build_placeholder_pdf
from secretariat.features.association.rules import Territory
from secretariat.features.grants import FEATURE
from secretariat.features.grants.commands import SaveGrant
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.hookspecs.demo import DEMO_STEPS

_MAIN = "Animation de la filière"
_FAIR = "Salon du numérique"
_FIRMS = "Accompagnement des entreprises"
_FRANCS_PER_EURO = 60  # a scale for the demo's amounts, not an exchange rate
_HALF_YEAR_SALES = 62_000  # pays for what the funders do not
_PLANNED_INCOME = {CategoryKey.GRANTS: 190_000, CategoryKey.SERVICES: 115_000}
_SMALL_DEMO_HALF_YEAR_SALES = 94_000  # this year, the small demo has the same expenses but two grants fewer


class _DemoGrant(NamedTuple):
    """A yearly grant, in euros. The advance comes in April, and any balance in September of the next year."""

    funder: str
    purpose: str
    asked: int
    granted: int
    advance: int
    agreement: str = ""


class _DemoExpense(NamedTuple):
    """A yearly expense, in euros, paid in April and October."""

    label: str
    category: CategoryKey
    yearly_amount: int
    day_of_month: int
    purpose: str = ""  # of the grant that pays for it


_EXPENSES = (
    _DemoExpense("Salaires, 3 postes", CategoryKey.SALARIES, yearly_amount=168_000, day_of_month=20, purpose=_MAIN),
    _DemoExpense("Salles et traiteurs", CategoryKey.RENT, yearly_amount=38_500, day_of_month=21, purpose=_FAIR),
    _DemoExpense("Intervenants", CategoryKey.PROFESSIONAL_FEES, yearly_amount=24_000, day_of_month=22, purpose=_FIRMS),
    _DemoExpense("Communication", CategoryKey.ADVERTISING, yearly_amount=18_000, day_of_month=23, purpose=_FAIR),
    _DemoExpense("Frais du siège", CategoryKey.OTHER_EXPENSES, yearly_amount=27_000, day_of_month=24),
)


@DEMO_STEPS.implement(FEATURE, order=62)
def _create_demo_grants(demo: DemoContext) -> None:
    """Create grants whose facts have fixed dates in the year, and are recorded once past."""
    if demo.profile.territory is Territory.METROPOLE:
        builder = _DemoGrantBuilder(demo, units=1)
        region = "Région Nouvelle-Aquitaine"
        town = "Niort Agglo"
        europe = "Europe, FEDER"
    else:
        builder = _DemoGrantBuilder(demo, units=_FRANCS_PER_EURO)
        region = "Province Sud"
        town = "Ville de Nouméa"
        europe = "Gouvernement de la Nouvelle-Calédonie"

    year = demo.today.year
    builder.create_grant(year - 1, _DemoGrant(region, _MAIN, 120_000, granted=120_000, advance=72_000, agreement="118"))
    builder.create_grant(year - 1, _DemoGrant("État", _FAIR, 45_000, granted=45_000, advance=45_000))
    builder.create_grant(year - 1, _DemoGrant(town, _FIRMS, 20_000, granted=20_000, advance=20_000))
    builder.record_spending(year - 1, spent_percent=100, half_year_sales=_HALF_YEAR_SALES)

    builder.create_grant(year, _DemoGrant(region, _MAIN, 120_000, granted=120_000, advance=72_000, agreement="096"))
    if demo.is_full:
        builder.create_grant(year, _DemoGrant("État", _FAIR, 45_000, granted=42_000, advance=42_000))
        builder.create_grant(year, _DemoGrant(town, _FIRMS, 22_000, granted=22_000, advance=22_000))
    sales = _HALF_YEAR_SALES if demo.is_full else _SMALL_DEMO_HALF_YEAR_SALES
    builder.record_spending(year, spent_percent=100, half_year_sales=sales)

    builder.create_next_application(europe)
    if demo.is_full:
        builder.create_grant(year - 2, _DemoGrant(region, _MAIN, 120_000, granted=110_000, advance=66_000))
        builder.create_grant(year - 2, _DemoGrant("État", _FAIR, 45_000, granted=40_000, advance=40_000))
        builder.create_grant(year - 2, _DemoGrant(town, _FIRMS, 20_000, granted=18_000, advance=18_000))
        builder.record_spending(year - 2, spent_percent=98, half_year_sales=_HALF_YEAR_SALES)
    builder.complete_budgets(year)


class _DemoGrantBuilder:
    """A recorder of amounts given in euros; one euro is ``units`` of the association's currency.

    Every ``year`` is both a financial year and a calendar year.
    """

    def __init__(self, demo: DemoContext, units: int) -> None:
        self._app = demo.app
        self._service = demo.app.service(GrantsService)
        self._today = demo.today
        self._units = Decimal(units)
        self._grant_ids: dict[tuple[int, str], int] = {}  # by year and purpose
        self._category_ids = {category.key: category.id for category in demo.app.ledger.categories()}

    def create_grant(self, year: int, grant: _DemoGrant) -> None:
        """Create a grant with its answer, its payments and its report, as far as their dates are past."""
        decided_on = date(year, 1, 12)
        reported_on = date(year + 1, 6, 24)
        is_decided = decided_on <= self._today
        grant_id = self._service.save_grant(
            SaveGrant(
                funder=grant.funder,
                purpose=grant.purpose,
                year_from=year,
                asked=grant.asked * self._units,
                granted=grant.granted * self._units if is_decided else None,
                decided_on=decided_on if is_decided else None,
                reported_on=reported_on if reported_on <= self._today else None,
            )
        )
        self._grant_ids[year, grant.purpose] = grant_id
        if not is_decided:
            return

        (receivable,) = self._app.ledger.receivables(ReceivableFilter(grant_id=grant_id))
        payments = {date(year, 4, 3): grant.advance, date(year + 1, 9, 15): grant.granted - grant.advance}
        for day, amount in payments.items():
            if amount:
                split = SplitDraft(amount * self._units, receivable.id)
                self._record_if_past(split, receivable.description, day, payer=grant.funder)

        if grant.agreement:
            title = f"Convention {year}-{grant.agreement}"
            self._service.attach_contents(grant_id, [(f"{title}.pdf", build_placeholder_pdf(self._app, title))])

    def create_next_application(self, funder: str) -> None:
        """Create an application for next year that is still to be sent."""
        self._service.save_grant(
            SaveGrant(
                funder=funder,
                purpose="Numérique responsable",
                year_from=self._today.year + 1,
                asked=54_000 * self._units,
                task="Déposer la demande",
                task_due_on=self._today + timedelta(days=75),
                note="Aider 40 petites entreprises à mesurer puis à réduire l’empreinte de leur informatique.",
            )
        )

    def record_spending(self, year: int, *, spent_percent: int, half_year_sales: int) -> None:
        """Record a year's sales, and ``spent_percent`` of each usual expense in two halves."""
        sales = SplitDraft(half_year_sales * self._units, category_id=self._category_ids[CategoryKey.SERVICES])
        for month in (3, 9):
            self._record_if_past(sales, "Stands et prestations", date(year, month, 25))

        for expense in _EXPENSES:
            half = expense.yearly_amount * spent_percent // 100 // 2
            split = SplitDraft(-half * self._units, category_id=self._category_ids[expense.category])
            grant_id = self._grant_ids.get((year, expense.purpose))
            for month in (4, 10):
                self._record_if_past(split, expense.label, date(year, month, expense.day_of_month), grant_id=grant_id)

    def complete_budgets(self, year: int) -> None:
        """Add the funded activity to the budgets of a year and of the one before."""
        planned = {expense.category: expense.yearly_amount for expense in _EXPENSES} | _PLANNED_INCOME
        ledger = self._app.ledger
        rows = {row.key: row for row in ledger.report(year).categories}
        for key, amount in planned.items():
            row = rows[key]
            for budget_year, former in ((year - 1, row.previous_budget), (year, row.budget)):
                ledger.set_budget(row.id, budget_year, (former or 0) + amount * self._units)

    def _record_if_past(
        self, split: SplitDraft, description: str, day: date, payer: str = "", grant_id: int | None = None
    ) -> None:
        if day <= self._today:
            command = SaveTransaction(
                paid_on=day, splits=(split,), description=description, payer=payer, grant_id=grant_id
            )
            self._app.ledger.save_transaction(command)
