"""Create the demo grants: last year's to report on, this year's in progress, and one to apply for."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import Any, NamedTuple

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
_YEARLY_ACTIONS = (_MAIN, _FAIR, _FIRMS)
_FRANCS_PER_EURO = 60  # a scale for the demo's amounts, not an exchange rate
_NOT_REPORTED = date.max  # the date of a financial report that is not sent yet


class _DemoExpense(NamedTuple):
    """Describe a yearly expense, with each yearly action's percentage and budget. The rest is overhead."""

    label: str
    category: CategoryKey
    paid: int
    percents: tuple[int, int, int]
    budgets: tuple[int, int, int]


_EXPENSES = (
    _DemoExpense("Salaires, 3 postes", CategoryKey.SALARIES, 168_000, (60, 25, 15), (100_000, 42_000, 25_000)),
    _DemoExpense("Salles et traiteurs", CategoryKey.RENT, 38_500, (70, 30, 0), (30_000, 11_500, 0)),
    _DemoExpense("Intervenants", CategoryKey.PROFESSIONAL_FEES, 24_000, (85, 0, 15), (22_000, 0, 3_500)),
    _DemoExpense("Communication", CategoryKey.ADVERTISING, 18_000, (50, 40, 10), (8_500, 7_000, 1_800)),
    _DemoExpense("Frais du siège", CategoryKey.OTHER_EXPENSES, 27_000, (35, 10, 20), (9_500, 2_700, 5_400)),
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

    builder = _DemoGrantBuilder(app, today, 1 if is_metropole else _FRANCS_PER_EURO)
    funders = (region, "État", town)
    last_main_id = _create_last_year(builder, funders, today)
    main_id = app.service(GrantsService).renew_grant(last_main_id)
    _create_this_year(builder, main_id, town, today.year, is_full_demo=is_full_demo)
    _create_next_application(builder, europe, today)
    if is_full_demo:
        _create_settled_year(builder, funders, today.year - 2)


def _create_last_year(builder: _DemoGrantBuilder, funders: tuple[str, ...], today: date) -> int:
    """Create last year's three grants, and return the id of the main one."""
    year = today.year - 1
    main, fair, firms = builder.create_year(funders, year, 100)
    builder.save_report_answers(main)
    builder.record_steps(main, year, 120_000, 72_000, date(today.year, 6, 30), cap_percent=75, reference=f"{year}-118")

    sent_on = max(date(today.year, 1, 1), min(date(today.year, 6, 24), today - timedelta(days=7)))
    builder.record_steps(fair, year, 45_000, 45_000, sent_on, reference=f"FNADT-{year}-07")
    builder.record_steps(firms, year, 20_000, 20_000, sent_on)

    builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.CONVENTION, f"Convention {year}-118")
    builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.VOUCHERS, f"Factures et paies {year}")
    return main


def _create_this_year(builder: _DemoGrantBuilder, main: int, town: str, year: int, *, is_full_demo: bool) -> None:
    """Complete the renewed main grant and, in the full demo, add the two others."""
    if is_full_demo:
        fair = builder.create_application("État", _FAIR, 45_000, year)
        firms = builder.create_application(town, _FIRMS, 22_000, year)
        builder.record_expenses([main, fair, firms], year, 100, _HALF_YEAR_SALES)
        builder.record_steps(fair, year, 42_000, 42_000, _NOT_REPORTED, reference=f"FNADT-{year}-11")
        builder.record_steps(firms, year, 22_000, 22_000, _NOT_REPORTED)
    else:
        builder.record_expenses([main], year, 100, _SMALL_DEMO_HALF_YEAR_SALES)

    builder.record_steps(main, year, 120_000, 72_000, _NOT_REPORTED, cap_percent=75, reference=f"{year}-096")
    if builder.service.detail(main).row.step(GrantStepKind.CONVENTION).done_on:
        builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.CONVENTION, f"Convention {year}-096")
        builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.VOUCHERS, f"Factures et paies {year}")
        builder.save_report_answers(main)


def _create_next_application(builder: _DemoGrantBuilder, funder: str, today: date) -> None:
    """Create an application for next year that is still to be sent."""
    green = builder.create_application(funder, _GREEN, 54_000, today.year + 1)
    builder.save_budget(green, today.year + 1, {CategoryKey.SALARIES: 52_000, CategoryKey.PROFESSIONAL_FEES: 38_000})
    builder.attach_placeholder(green, GrantStepKind.REQUEST, GrantDocumentKind.STATUTES, "Statuts")
    builder.attach_placeholder(green, GrantStepKind.REQUEST, GrantDocumentKind.BUDGET, f"Budget {today.year}")
    builder.service.save_answers(SaveGrantAnswers(subsidy_id=green, answers=_REQUEST))
    builder.service.set_step_dates(
        SetGrantStepDates(subsidy_id=green, kind=GrantStepKind.REQUEST, due_on=today + timedelta(days=75))
    )


def _create_settled_year(builder: _DemoGrantBuilder, funders: tuple[str, ...], year: int) -> None:
    sent_on = date(year + 1, 6, 24)
    main, fair, firms = builder.create_year(funders, year, 98)
    builder.record_steps(main, year, 110_000, 66_000, sent_on, cap_percent=75, reference=f"{year}-131")
    builder.record_steps(fair, year, 40_000, 40_000, sent_on, reference=f"FNADT-{year}-04")
    builder.record_steps(firms, year, 18_000, 18_000, sent_on)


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

    def create_application(self, funder: str, action: str, asked: int, year: int) -> int:
        """Create a grant application and return its id."""
        command = SaveGrant(funder=funder, action=action, asked=asked * self._units, year_from=year)
        return int(self.service.save_grant(command))

    def create_year(self, funders: tuple[str, ...], year: int, percent: int) -> list[int]:
        """Create a grant for each of the three actions and return their ids.

        Args:
            percent: Percentage of the usual expenses that was paid that year.
        """
        ids = [
            self.create_application(funder, action, asked, year)
            for funder, action, asked in zip(funders, _YEARLY_ACTIONS, (120_000, 45_000, 20_000), strict=True)
        ]
        self.record_expenses(ids, year, percent, _HALF_YEAR_SALES)
        return ids

    def save_budget(self, subsidy_id: int, year: int, amounts: dict[CategoryKey, int]) -> None:
        """Set the budget of a grant's action."""
        by_id = {self._category_ids[key]: amount * self._units for key, amount in amounts.items()}
        self.service.save_budget(SaveActionBudget(subsidy_id=subsidy_id, year=year, amounts=by_id))

    def record_expenses(self, ids: list[int], year: int, percent: int, half_year_sales: int) -> None:
        """Give the three actions' grants their budget, then pay each expense in two halves and share it.

        Args:
            percent: Percentage of the usual expenses that is paid that year.
        """
        for index, subsidy_id in enumerate(ids):
            self.save_budget(subsidy_id, year, {expense.category: expense.budgets[index] for expense in _EXPENSES})

        sales = SplitDraft(half_year_sales * self._units, category_id=self._category_ids[CategoryKey.SERVICES])
        self._record_if_past(sales, "Stands et prestations", date(year, 3, 25), date(year, 9, 25))

        for day, expense in enumerate(_EXPENSES, 20):
            half = expense.paid * percent // 200
            split = SplitDraft(-half * self._units, category_id=self._category_ids[expense.category])
            expense_ids = self._record_if_past(split, expense.label, date(year, 4, day), date(year, 10, day))
            shares = tuple(
                (name, share) for name, share in zip(_YEARLY_ACTIONS, expense.percents, strict=True) if share
            )
            if expense_ids:
                self.service.share_expenses(ShareExpenses(subsidy_id=ids[0], expense_ids=expense_ids, shares=shares))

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

    def _build_step_dates(self, subsidy_id: int, day: date) -> dict[str, Any]:
        if day <= self._today:
            return {"subsidy_id": subsidy_id, "done_on": day}
        return {"subsidy_id": subsidy_id, "due_on": day}

    def record_steps(
        self,
        subsidy_id: int,
        year: int,
        granted: int,
        advance: int,
        reported_on: date,
        *,
        reference: str = "",
        cap_percent: int | None = None,
    ) -> None:
        """Record a grant's steps from application to balance, as done or due according to their dates.

        Only a grant with a ``reference`` has an agreement.
        """
        service = self.service
        service.set_step_dates(
            SetGrantStepDates(**self._build_step_dates(subsidy_id, date(year - 1, 10, 14)), kind=GrantStepKind.REQUEST)
        )

        decided_on = date(year, 1, 12)
        is_decided = decided_on <= self._today
        service.record_decision(
            RecordGrantDecision(
                **self._build_step_dates(subsidy_id, decided_on), granted=granted * self._units if is_decided else None
            )
        )
        if not is_decided:
            return

        if reference:
            agreement_dates = self._build_step_dates(subsidy_id, date(year, 3, 12))
            service.record_agreement(
                RecordGrantAgreement(**agreement_dates, reference=reference, cap_percent=cap_percent)
            )
        service.save_instalment(
            SaveGrantInstalment(**self._build_step_dates(subsidy_id, date(year, 4, 3)), amount=advance * self._units)
        )

        if reported_on <= self._today:
            service.set_step_dates(
                SetGrantStepDates(subsidy_id=subsidy_id, kind=GrantStepKind.REPORT, done_on=reported_on)
            )
            if granted > advance:
                service.save_instalment(
                    SaveGrantInstalment(
                        **self._build_step_dates(subsidy_id, date(year + 1, 9, 15)),
                        kind=GrantStepKind.BALANCE,
                        amount=(granted - advance) * self._units,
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
