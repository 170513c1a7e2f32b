"""Create the demo grants: last year's to report on, this year's in progress, and one to apply for."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import Any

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
from secretariat.features.grants.rules import GAP_KEY_PREFIX, GrantDocumentKind, GrantStepKind
from secretariat.features.grants.service import GrantsService
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.hookspecs.demo import DEMO_STEPS

_MAIN = "Animation de la filière"
_FAIR = "Salon du numérique"
_FIRMS = "Accompagnement des entreprises"
_GREEN = "Numérique responsable"
# (label, category, paid in a year, then (percent, budget) for each of the three actions); the rest is head office overhead.
_EXPENSES = (
    ("Salaires, 3 postes", CategoryKey.SALARIES, 168_000, (60, 100_000), (25, 42_000), (15, 25_000)),
    ("Salles et traiteurs", CategoryKey.RENT, 38_500, (70, 30_000), (30, 11_500), (0, 0)),
    ("Intervenants", CategoryKey.PROFESSIONAL_FEES, 24_000, (85, 22_000), (0, 0), (15, 3_500)),
    ("Communication", CategoryKey.ADVERTISING, 18_000, (50, 8_500), (40, 7_000), (10, 1_800)),
    ("Frais du siège", CategoryKey.OTHER_EXPENSES, 27_000, (35, 9_500), (10, 2_700), (20, 5_400)),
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
    builder = _DemoGrantBuilder(app, today, 1 if is_metropole else 60)
    last_year = today.year - 1
    funders = (region, "État", town)
    main, fair, firms = builder.create_year(funders, last_year, 100)
    builder.save_report_answers(main)
    builder.record_steps(
        main, last_year, 120_000, 72_000, date(today.year, 6, 30), cap_percent=75, reference=f"{last_year}-118"
    )
    sent_on = max(date(today.year, 1, 1), min(date(today.year, 6, 24), today - timedelta(days=7)))
    builder.record_steps(fair, last_year, 45_000, 45_000, sent_on, reference=f"FNADT-{last_year}-07")
    builder.record_steps(firms, last_year, 20_000, 20_000, sent_on)
    builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.CONVENTION, f"Convention {last_year}-118")
    builder.attach_placeholder(main, GrantStepKind.REPORT, GrantDocumentKind.VOUCHERS, f"Factures et paies {last_year}")
    renewed_main = app.service(GrantsService).renew_grant(main)
    renewed = [
        builder.create_application(*request, today.year)
        for request in (("État", _FAIR, 45_000), (town, _FIRMS, 22_000))
        if is_full_demo
    ]
    half_year_sales = _HALF_YEAR_SALES if is_full_demo else _SMALL_DEMO_HALF_YEAR_SALES
    builder.record_expenses([renewed_main, *renewed], today.year, 100, half_year_sales)
    if is_full_demo:
        builder.record_steps(renewed[0], today.year, 42_000, 42_000, date.max, reference=f"FNADT-{today.year}-11")
        builder.record_steps(renewed[1], today.year, 22_000, 22_000, date.max)
    builder.record_steps(
        renewed_main, today.year, 120_000, 72_000, date.max, cap_percent=75, reference=f"{today.year}-096"
    )
    if app.service(GrantsService).detail(renewed_main).row.step(GrantStepKind.CONVENTION).done_on:
        builder.attach_placeholder(
            renewed_main, GrantStepKind.REPORT, GrantDocumentKind.CONVENTION, f"Convention {today.year}-096"
        )
        builder.attach_placeholder(
            renewed_main, GrantStepKind.REPORT, GrantDocumentKind.VOUCHERS, f"Factures et paies {today.year}"
        )
        builder.save_report_answers(renewed_main)
    green = builder.create_application(europe, _GREEN, 54_000, today.year + 1)
    builder.save_budget(green, today.year + 1, {CategoryKey.SALARIES: 52_000, CategoryKey.PROFESSIONAL_FEES: 38_000})
    builder.attach_placeholder(green, GrantStepKind.REQUEST, GrantDocumentKind.STATUTES, "Statuts")
    builder.attach_placeholder(green, GrantStepKind.REQUEST, GrantDocumentKind.BUDGET, f"Budget {today.year}")
    app.service(GrantsService).save_answers(SaveGrantAnswers(subsidy_id=green, answers=_REQUEST))
    app.service(GrantsService).set_step_dates(
        SetGrantStepDates(subsidy_id=green, kind=GrantStepKind.REQUEST, due_on=today + timedelta(days=75))
    )
    if is_full_demo:
        first = last_year - 1
        sent_on = date(last_year, 6, 24)
        main, fair, firms = builder.create_year(funders, first, 98)
        builder.record_steps(main, first, 110_000, 66_000, sent_on, cap_percent=75, reference=f"{first}-131")
        builder.record_steps(fair, first, 40_000, 40_000, sent_on, reference=f"FNADT-{first}-04")
        builder.record_steps(firms, first, 18_000, 18_000, sent_on)


class _DemoGrantBuilder:
    """Create demo grants from amounts in euros; one euro is ``units`` of the association's currency."""

    def __init__(self, app: Application, today: date, units: int) -> None:
        self._app = app
        self._service = app.service(GrantsService)
        self._today = today
        self._units = Decimal(units)
        self._category_ids = {category.key: category.id for category in app.ledger.categories()}

    def create_application(self, funder: str, action: str, asked: int, year: int) -> int:
        """Create a grant application and return its id."""
        command = SaveGrant(funder=funder, action=action, asked=asked * self._units, year_from=year)
        return int(self._service.save_grant(command))

    def create_year(self, funders: tuple[str, ...], create_year: int, percent: int) -> list[int]:
        """Create a grant for each of the three actions and return their ids.

        Args:
            percent: Percentage of the usual expenses that was paid that year.
        """
        actions = (_MAIN, _FAIR, _FIRMS)
        ids = [
            self.create_application(*request, create_year)
            for request in zip(funders, actions, (120_000, 45_000, 20_000), strict=True)
        ]
        self.record_expenses(ids, create_year, percent, _HALF_YEAR_SALES)
        return ids

    def save_budget(self, subsidy_id: int, year: int, amounts: dict[CategoryKey, int]) -> None:
        """Set the budget of a grant's action."""
        by_id = {self._category_ids[key]: amount * self._units for key, amount in amounts.items()}
        self._service.save_budget(SaveActionBudget(subsidy_id=subsidy_id, year=year, amounts=by_id))

    def record_expenses(self, ids: list[int], year: int, percent: int, half_year_sales: int) -> None:
        """Give the three actions' grants their budget, then pay each expense in two halves and share it.

        Args:
            percent: Percentage of the usual expenses that is paid that year.
        """
        for index, subsidy_id in enumerate(ids):
            self.save_budget(subsidy_id, year, {key: parts[index][1] for _label, key, _paid, *parts in _EXPENSES})
        sales = SplitDraft(half_year_sales * self._units, category_id=self._category_ids[CategoryKey.SERVICES])
        for on in (date(year, 3, 25), date(year, 9, 25)):
            if on <= self._today:
                self._app.ledger.save_transaction(
                    SaveTransaction(paid_on=on, splits=(sales,), description="Stands et prestations")
                )
        for day, (label, key, paid, *parts) in enumerate(_EXPENSES, 20):
            split = SplitDraft(-(paid * percent // 200) * self._units, category_id=self._category_ids[key])
            expense_ids = tuple(
                self._app.ledger.save_transaction(SaveTransaction(paid_on=on, splits=(split,), description=label))
                for on in (date(year, 4, day), date(year, 10, day))
                if on <= self._today
            )
            shares = tuple((name, part[0]) for name, part in zip((_MAIN, _FAIR, _FIRMS), parts, strict=True) if part[0])
            if expense_ids:
                self._service.share_expenses(ShareExpenses(subsidy_id=ids[0], expense_ids=expense_ids, shares=shares))

    def save_report_answers(self, subsidy_id: int) -> None:
        """Fill in the text answers of a grant's financial report."""
        rent_key = f"{GAP_KEY_PREFIX}{self._category_ids[CategoryKey.RENT]}"
        answers = _REPORT | {rent_key: "Des adhérents ont prêté leurs salles."}
        self._service.save_answers(SaveGrantAnswers(subsidy_id=subsidy_id, answers=answers))

    def _build_step_dates(self, subsidy_id: int, day: date) -> dict[str, Any]:
        return {"subsidy_id": subsidy_id, "done_on" if day <= self._today else "due_on": day}

    def record_steps(self, id_: int, year: int, granted: int, advance: int, rendered_on: date, **terms: Any) -> None:
        """Record a grant's steps from application to balance, as done or due according to their dates."""
        service = self._service
        service.set_step_dates(
            SetGrantStepDates(**self._build_step_dates(id_, date(year - 1, 10, 14)), kind=GrantStepKind.REQUEST)
        )
        decided = self._build_step_dates(id_, date(year, 1, 12))
        service.record_decision(
            RecordGrantDecision(**decided, granted=granted * self._units if "done_on" in decided else None)
        )
        if "done_on" not in decided:
            return
        if terms:
            service.record_agreement(RecordGrantAgreement(**self._build_step_dates(id_, date(year, 3, 12)), **terms))
        service.save_instalment(
            SaveGrantInstalment(**self._build_step_dates(id_, date(year, 4, 3)), amount=advance * self._units)
        )
        if rendered_on <= self._today:
            service.set_step_dates(SetGrantStepDates(subsidy_id=id_, kind=GrantStepKind.REPORT, done_on=rendered_on))
            if granted > advance:
                service.save_instalment(
                    SaveGrantInstalment(
                        **self._build_step_dates(id_, date(year + 1, 9, 15)),
                        kind=GrantStepKind.BALANCE,
                        amount=(granted - advance) * self._units,
                    )
                )

    def attach_placeholder(
        self, subsidy_id: int, step: GrantStepKind, document_kind: GrantDocumentKind, title: str
    ) -> None:
        """Attach a placeholder PDF to a step of a grant."""
        self._service.attach_contents(
            subsidy_id, step, document_kind, [(f"{title}.pdf", build_placeholder_pdf(self._app, title))]
        )


@DEMO_STEPS.implement(FEATURE, order=62)
def _create_demo_grants(demo: DemoContext) -> None:
    create_demo_grants(demo.app, demo.profile, demo.today, is_full_demo=demo.is_full)
