"""Create the demo grants: last year's to report on, this year's in progress, and one to apply for."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import NamedTuple

from secretariat.application import Application
from secretariat.demo.association_profiles import DemoProfile
from secretariat.demo.context import DemoContext
from secretariat.demo.placeholder_pdf import build_placeholder_pdf
from secretariat.features.association.rules import Territory
from secretariat.features.grants import FEATURE
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveActionBudget,
    SaveGrant,
    SaveGrantAnswers,
    SaveGrantInstalment,
    SetGrantStepDates,
    ShareExpenses,
)
from secretariat.features.grants.rules import GrantDocumentKind, GrantStepKind, build_variance_key
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.hookspecs.demo import DEMO_STEPS

_MAIN = "Animation de la filière"
_FAIR = "Salon du numérique"
_FIRMS = "Accompagnement des entreprises"
_GREEN = "Numérique responsable"
_ASKED_BY_ACTION = {_MAIN: 120_000, _FAIR: 45_000, _FIRMS: 20_000}  # in each past year
_FRANCS_PER_EURO = 60  # a scale for the demo's amounts, not an exchange rate
_NOT_REPORTED = date.max  # the date of a financial report that is not sent yet


class _DemoExpense(NamedTuple):
    """Describe a yearly expense, paid in April and October. What no action is charged with is overhead."""

    label: str
    category: CategoryKey
    yearly_amount: int
    day_of_month: int
    percent_by_action: dict[str, int]
    budget_by_action: dict[str, int]


class _StepDates(NamedTuple):
    """Hold the date of a step, which is either done or still due."""

    done_on: date | None = None
    due_on: date | None = None


_EXPENSES = (
    _DemoExpense(
        label="Salaires, 3 postes",
        category=CategoryKey.SALARIES,
        yearly_amount=168_000,
        day_of_month=20,
        percent_by_action={_MAIN: 60, _FAIR: 25, _FIRMS: 15},
        budget_by_action={_MAIN: 100_000, _FAIR: 42_000, _FIRMS: 25_000},
    ),
    _DemoExpense(
        label="Salles et traiteurs",
        category=CategoryKey.RENT,
        yearly_amount=38_500,
        day_of_month=21,
        percent_by_action={_MAIN: 70, _FAIR: 30},
        budget_by_action={_MAIN: 30_000, _FAIR: 11_500, _FIRMS: 0},
    ),
    _DemoExpense(
        label="Intervenants",
        category=CategoryKey.PROFESSIONAL_FEES,
        yearly_amount=24_000,
        day_of_month=22,
        percent_by_action={_MAIN: 85, _FIRMS: 15},
        budget_by_action={_MAIN: 22_000, _FAIR: 0, _FIRMS: 3_500},
    ),
    _DemoExpense(
        label="Communication",
        category=CategoryKey.ADVERTISING,
        yearly_amount=18_000,
        day_of_month=23,
        percent_by_action={_MAIN: 50, _FAIR: 40, _FIRMS: 10},
        budget_by_action={_MAIN: 8_500, _FAIR: 7_000, _FIRMS: 1_800},
    ),
    _DemoExpense(
        label="Frais du siège",
        category=CategoryKey.OTHER_EXPENSES,
        yearly_amount=27_000,
        day_of_month=24,
        percent_by_action={_MAIN: 35, _FAIR: 10, _FIRMS: 20},
        budget_by_action={_MAIN: 9_500, _FAIR: 2_700, _FIRMS: 5_400},
    ),
)
_HALF_YEAR_SALES = 62_000  # pays for what the funders do not
_SMALL_DEMO_HALF_YEAR_SALES = 94_000  # this year, the small demo has the same expenses but two grants fewer
_REPORT = {
    "reached": "Dirigeants et salariés des entreprises adhérentes, étudiants, élus.",
    "places": "Toute l’année, sur tout le territoire et en ligne.",
    "results": "Les rencontres prévues ont été tenues ; un nouveau club d’entraide.",
}
_REQUEST = {
    "aims": "Aider 40 petites entreprises à mesurer puis à réduire l’empreinte de leur informatique en deux ans.",
    "description": "Un diagnostic d’une journée par entreprise, six ateliers, un guide publié.",
    "public": "Entreprises de moins de 50 salariés",
    "volunteers": "100",
    "staff": "3",
    "full_time": "100 % + 80 % + 80 % 6 mois",
    "signer": "Hélène Castan, déléguée générale",
}


def create_demo_grants(app: Application, profile: DemoProfile, today: date, *, is_full_demo: bool) -> None:
    """Create grants whose steps have fixed dates in the year and are marked done once past.

    In the full demo, each of the three regular funders gives every year.
    """
    is_metropole = profile.territory is Territory.METROPOLE
    if is_metropole:
        region = "Région Nouvelle-Aquitaine"
        town = "Niort Agglo"
        europe = "Europe, FEDER"
    else:
        region = "Province Sud"
        town = "Ville de Nouméa"
        europe = "Gouvernement de la Nouvelle-Calédonie"

    builder = _DemoGrantBuilder(app, today, units=1 if is_metropole else _FRANCS_PER_EURO)
    funder_by_action = {_MAIN: region, _FAIR: "État", _FIRMS: town}
    last_main_id = _create_last_year(builder, funder_by_action, today)
    main_id = app.service(GrantsService).renew_grant(last_main_id)
    _create_this_year(builder, main_id, town, today.year, is_full_demo=is_full_demo)
    _create_next_application(builder, europe, today)
    if is_full_demo:
        _create_settled_year(builder, funder_by_action, today.year - 2)


def _create_last_year(builder: _DemoGrantBuilder, funder_by_action: dict[str, str], today: date) -> int:
    """Create last year's three grants, and return the id of the main one."""
    year = today.year - 1
    grant_ids = builder.create_year(funder_by_action, year, spent_percent=100)
    main = grant_ids[_MAIN]
    builder.save_report_answers(main)
    builder.record_steps(
        main,
        year,
        granted=120_000,
        advance=72_000,
        reported_on=date(today.year, 6, 30),
        cap_percent=75,
        reference=f"{year}-118",
    )

    # The two other reports are already sent: a week ago, but between 1 January and 24 June.
    week_ago = today - timedelta(days=7)
    sent_on = max(date(today.year, 1, 1), min(date(today.year, 6, 24), week_ago))
    builder.record_steps(
        grant_ids[_FAIR], year, granted=45_000, advance=45_000, reported_on=sent_on, reference=f"FNADT-{year}-07"
    )
    builder.record_steps(grant_ids[_FIRMS], year, granted=20_000, advance=20_000, reported_on=sent_on)

    builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.CONVENTION, f"Convention {year}-118")
    builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.VOUCHERS, f"Factures et paies {year}")
    return main


def _create_this_year(builder: _DemoGrantBuilder, main: int, town: str, year: int, *, is_full_demo: bool) -> None:
    """Complete the renewed main grant and, in the full demo, add the two others."""
    if is_full_demo:
        fair = builder.create_application("État", _FAIR, asked=45_000, year=year)
        firms = builder.create_application(town, _FIRMS, asked=22_000, year=year)
        grant_ids = {_MAIN: main, _FAIR: fair, _FIRMS: firms}
        builder.record_expenses(grant_ids, year, spent_percent=100, half_year_sales=_HALF_YEAR_SALES)
        builder.record_steps(
            fair, year, granted=42_000, advance=42_000, reported_on=_NOT_REPORTED, reference=f"FNADT-{year}-11"
        )
        builder.record_steps(firms, year, granted=22_000, advance=22_000, reported_on=_NOT_REPORTED)
    else:
        builder.record_expenses({_MAIN: main}, year, spent_percent=100, half_year_sales=_SMALL_DEMO_HALF_YEAR_SALES)

    builder.record_steps(
        main, year, granted=120_000, advance=72_000, reported_on=_NOT_REPORTED, cap_percent=75, reference=f"{year}-096"
    )
    if builder.service.detail(main).row.step(GrantStepKind.CONVENTION).done_on:
        builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.CONVENTION, f"Convention {year}-096")
        builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.VOUCHERS, f"Factures et paies {year}")
        builder.save_report_answers(main)


def _create_next_application(builder: _DemoGrantBuilder, funder: str, today: date) -> None:
    """Create an application for next year that is still to be sent."""
    green = builder.create_application(funder, _GREEN, asked=54_000, year=today.year + 1)
    builder.save_budget(green, today.year + 1, {CategoryKey.SALARIES: 52_000, CategoryKey.PROFESSIONAL_FEES: 38_000})
    builder.attach_placeholder(green, GrantStepKind.REQUEST, GrantDocumentKind.STATUTES, "Statuts")
    builder.attach_placeholder(green, GrantStepKind.REQUEST, GrantDocumentKind.BUDGET, f"Budget {today.year}")
    builder.service.save_answers(SaveGrantAnswers(subsidy_id=green, answers=_REQUEST))
    builder.service.set_step_dates(
        SetGrantStepDates(subsidy_id=green, kind=GrantStepKind.REQUEST, due_on=today + timedelta(days=75))
    )


def _create_settled_year(builder: _DemoGrantBuilder, funder_by_action: dict[str, str], year: int) -> None:
    """Create the three grants of an earlier year, whose reports are all sent."""
    sent_on = date(year + 1, 6, 24)
    grant_ids = builder.create_year(funder_by_action, year, spent_percent=98)
    builder.record_steps(
        grant_ids[_MAIN],
        year,
        granted=110_000,
        advance=66_000,
        reported_on=sent_on,
        cap_percent=75,
        reference=f"{year}-131",
    )
    builder.record_steps(
        grant_ids[_FAIR], year, granted=40_000, advance=40_000, reported_on=sent_on, reference=f"FNADT-{year}-04"
    )
    builder.record_steps(grant_ids[_FIRMS], year, granted=18_000, advance=18_000, reported_on=sent_on)


class _DemoGrantBuilder:
    """Create demo grants from amounts in euros; one euro is ``units`` of the association's currency.

    Every ``year`` is both a financial year and a calendar year.
    """

    def __init__(self, app: Application, today: date, units: int) -> None:
        self._app = app
        self.service = app.service(GrantsService)
        self._today = today
        self._units = Decimal(units)
        self._category_ids = {category.key: category.id for category in app.ledger.categories()}

    def create_application(self, funder: str, action: str, *, asked: int, year: int) -> int:
        """Create a grant application and return its id."""
        command = SaveGrant(funder=funder, action=action, asked=asked * self._units, year_from=year)
        return int(self.service.save_grant(command))

    def create_year(self, funder_by_action: dict[str, str], year: int, *, spent_percent: int) -> dict[str, int]:
        """Create a grant for each action, with the year's expenses, and return their ids by action.

        Args:
            spent_percent: Percentage of the usual expenses that was paid that year.
        """
        grant_ids = {}
        for action, funder in funder_by_action.items():
            grant_ids[action] = self.create_application(funder, action, asked=_ASKED_BY_ACTION[action], year=year)
        self.record_expenses(grant_ids, year, spent_percent=spent_percent, half_year_sales=_HALF_YEAR_SALES)
        return grant_ids

    def save_budget(self, subsidy_id: int, year: int, amounts: dict[CategoryKey, int]) -> None:
        """Set the budget of a grant's action."""
        by_id = {self._category_ids[key]: amount * self._units for key, amount in amounts.items()}
        self.service.save_budget(SaveActionBudget(subsidy_id=subsidy_id, year=year, amounts=by_id))

    def record_expenses(
        self, grant_ids: dict[str, int], year: int, *, spent_percent: int, half_year_sales: int
    ) -> None:
        """Give the grants their budget, record the sales, then pay each expense in two halves and share it.

        Args:
            grant_ids: The id of each action's grant, including the main one.
            spent_percent: Percentage of the usual expenses that is paid that year.
        """
        for action, subsidy_id in grant_ids.items():
            budget = {expense.category: expense.budget_by_action[action] for expense in _EXPENSES}
            self.save_budget(subsidy_id, year, budget)

        sales = SplitDraft(half_year_sales * self._units, category_id=self._category_ids[CategoryKey.SERVICES])
        self._record_if_past(sales, "Stands et prestations", date(year, 3, 25), date(year, 9, 25))

        for expense in _EXPENSES:
            spent = expense.yearly_amount * spent_percent // 100
            half = spent // 2
            split = SplitDraft(-half * self._units, category_id=self._category_ids[expense.category])
            day = expense.day_of_month
            expense_ids = self._record_if_past(split, expense.label, date(year, 4, day), date(year, 10, day))
            if expense_ids:
                shares = tuple(expense.percent_by_action.items())
                self.service.share_expenses(
                    ShareExpenses(subsidy_id=grant_ids[_MAIN], expense_ids=expense_ids, shares=shares)
                )

    def _record_if_past(self, split: SplitDraft, description: str, *days: date) -> tuple[int, ...]:
        """Record a transaction on each of the days up to today, and return their ids."""
        return tuple(
            self._app.ledger.save_transaction(SaveTransaction(paid_on=day, splits=(split,), description=description))
            for day in days
            if day <= self._today
        )

    def save_report_answers(self, subsidy_id: int) -> None:
        """Fill in the text answers of a grant's financial report."""
        rent_key = build_variance_key(self._category_ids[CategoryKey.RENT])
        answers = _REPORT | {rent_key: "Des adhérents ont prêté leurs salles."}
        self.service.save_answers(SaveGrantAnswers(subsidy_id=subsidy_id, answers=answers))

    def _build_step_dates(self, day: date) -> _StepDates:
        if day <= self._today:
            return _StepDates(done_on=day)
        return _StepDates(due_on=day)

    def record_steps(
        self,
        subsidy_id: int,
        year: int,
        *,
        granted: int,
        advance: int,
        reported_on: date,
        reference: str = "",
        cap_percent: int | None = None,
    ) -> None:
        """Record a grant's steps from application to balance, as done or due according to their dates.

        Only a grant with a ``reference`` has an agreement.
        """
        request = self._build_step_dates(date(year - 1, 10, 14))
        self.service.set_step_dates(
            SetGrantStepDates(
                subsidy_id=subsidy_id, kind=GrantStepKind.REQUEST, done_on=request.done_on, due_on=request.due_on
            )
        )

        decided_on = date(year, 1, 12)
        if decided_on > self._today:
            self.service.record_decision(RecordGrantDecision(subsidy_id=subsidy_id, due_on=decided_on))
            return
        self.service.record_decision(
            RecordGrantDecision(subsidy_id=subsidy_id, done_on=decided_on, granted=granted * self._units)
        )

        if reference:
            agreement = self._build_step_dates(date(year, 3, 12))
            self.service.record_agreement(
                RecordGrantAgreement(
                    subsidy_id=subsidy_id,
                    done_on=agreement.done_on,
                    due_on=agreement.due_on,
                    reference=reference,
                    cap_percent=cap_percent,
                )
            )
        self._save_instalment(subsidy_id, GrantStepKind.ADVANCE, date(year, 4, 3), amount=advance)

        if reported_on <= self._today:
            self.service.set_step_dates(
                SetGrantStepDates(subsidy_id=subsidy_id, kind=GrantStepKind.REPORT, done_on=reported_on)
            )
            if granted > advance:
                self._save_instalment(
                    subsidy_id, GrantStepKind.BALANCE, date(year + 1, 9, 15), amount=granted - advance
                )

    def _save_instalment(self, subsidy_id: int, kind: GrantStepKind, day: date, *, amount: int) -> None:
        dates = self._build_step_dates(day)
        self.service.save_instalment(
            SaveGrantInstalment(
                subsidy_id=subsidy_id,
                kind=kind,
                amount=amount * self._units,
                done_on=dates.done_on,
                due_on=dates.due_on,
            )
        )

    def attach_placeholder(
        self, subsidy_id: int, step: GrantStepKind, document_kind: GrantDocumentKind, title: str
    ) -> None:
        """Attach a placeholder PDF to a step of a grant."""
        self.service.attach_contents(
            subsidy_id, step, document_kind, [(f"{title}.pdf", build_placeholder_pdf(self._app, title))]
        )


@DEMO_STEPS.implement(FEATURE, order=62)
def _create_demo_grants(demo: DemoContext) -> None:
    create_demo_grants(demo.app, demo.profile, demo.today, is_full_demo=demo.is_full)
