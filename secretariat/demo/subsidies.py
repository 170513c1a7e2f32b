"""The subsidies of the demonstration: last year's to account for, this year's under way, one to ask for."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from typing import Any

from secretariat.association.rules import Territory
from secretariat.demo.documents import specimen
from secretariat.demo.figures import Profile
from secretariat.subsidies.commands import (
    DateStep,
    RecordConvention,
    RecordDecision,
    SaveAnswers,
    SaveExpense,
    SaveInstalment,
    SaveSubsidy,
)
from secretariat.subsidies.rules import Nature, StepKind
from secretariat.subsidies.rules.papers import GAP, Paper

_MAIN, _FAIR, _FIRMS, _GREEN = (
    "Animation de la filière",
    "Salon du numérique",
    "Accompagnement des entreprises",
    "Numérique responsable",
)
# Label, nature, paid, then share and budget of the three actions; what no share takes is the seat's.
_EXPENSES = (
    ("Salaires, 3 postes", Nature.STAFF, 168_000, (60, 100_000), (25, 42_000), (15, 25_000)),
    ("Salles et traiteurs", Nature.RENTS, 38_500, (70, 30_000), (30, 11_500), (0, 0)),
    ("Intervenants", Nature.FEES, 24_000, (85, 22_000), (0, 0), (15, 3_500)),
    ("Communication", Nature.FEES, 18_000, (50, 8_500), (40, 7_000), (10, 1_800)),
    ("Loyer et téléphone", Nature.INDIRECT, 27_000, (35, 9_500), (10, 2_700), (20, 5_400)),
)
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


def save_subsidies(services: Any, figures: Profile, today: date, *, is_whole: bool) -> None:
    """Each step has its day in the year, and is done once that is past; where it ``is_whole``, all give every year."""
    is_metropole = figures.territory is Territory.METROPOLE
    region, town, europe = (
        ("Région Nouvelle-Aquitaine", "Niort Agglo", "Europe, FEDER")
        if is_metropole
        else ("Province Sud", "Ville de Nouméa", "Gouvernement de la Nouvelle-Calédonie")
    )
    making, last = _Making(services, today, 1 if is_metropole else 60), today.year - 1
    funders = (region, "État", town)
    main, fair, firms = making.year(funders, last, 100)
    making.answer(main)
    making.follow(main, last, 120_000, 72_000, date(today.year, 6, 30), cap_percent=75, reference=f"{last}-118")
    sent_on = max(date(today.year, 1, 1), min(date(today.year, 6, 24), today - timedelta(days=7)))
    making.follow(fair, last, 45_000, 45_000, sent_on, reference=f"FNADT-{last}-07")
    making.follow(firms, last, 20_000, 20_000, sent_on)
    making.keep(main, StepKind.REPORT, Paper.CONVENTION, f"Convention {last}-118")
    making.keep(main, StepKind.REPORT, Paper.VOUCHERS, f"Factures et paies {last}")
    again, gone = services.subsidies.repeat(main), today.timetuple().tm_yday - 1
    renewed = [making.ask(*each, today.year) for each in (("État", _FAIR, 45_000), (town, _FIRMS, 22_000)) if is_whole]
    for cost, (_label, _nature, paid, *parts) in zip(services.subsidies.sheet(again).costs, _EXPENSES, strict=True):
        making.spend(
            cost.label,
            cost.nature,
            today.year,
            paid * gone // 36_600 * 100,
            tuple((each.action, each.percent) for each in cost.shares),
            dict(zip((again, *renewed), parts, strict=False)),
            cost.id,
        )
    if is_whole:
        making.follow(renewed[0], today.year, 42_000, 42_000, date.max, reference=f"FNADT-{today.year}-11")
        making.follow(renewed[1], today.year, 22_000, 22_000, date.max)
    making.follow(again, today.year, 120_000, 72_000, date.max, cap_percent=75, reference=f"{today.year}-096")
    if services.subsidies.sheet(again).row.step(StepKind.CONVENTION).done_on:
        making.keep(again, StepKind.REPORT, Paper.CONVENTION, f"Convention {today.year}-096")
        making.keep(again, StepKind.REPORT, Paper.VOUCHERS, f"Factures et paies {today.year}")
        making.answer(again)
    green = making.ask(europe, _GREEN, 54_000, today.year + 1)
    for label, nature, planned in (("Chargée de mission", Nature.STAFF, 52_000), ("Diagnostics", Nature.FEES, 38_000)):
        making.spend(label, nature, today.year + 1, 0, ((_GREEN, 100),), {green: (100, planned)})
    making.keep(green, StepKind.REQUEST, Paper.STATUTES, "Statuts")
    making.keep(green, StepKind.REQUEST, Paper.BUDGET, f"Budget {today.year}")
    services.subsidies.save_answers(SaveAnswers(subsidy_id=green, answers=_REQUEST))
    services.subsidies.date_step(DateStep(subsidy_id=green, kind=StepKind.REQUEST, due_on=today + timedelta(days=75)))
    if is_whole:
        first, sent_on = last - 1, date(last, 6, 24)
        main, fair, firms = making.year(funders, first, 98)
        making.follow(main, first, 110_000, 66_000, sent_on, cap_percent=75, reference=f"{first}-131")
        making.follow(fair, first, 40_000, 40_000, sent_on, reference=f"FNADT-{first}-04")
        making.follow(firms, first, 18_000, 18_000, sent_on)


class _Making:
    """Amounts are given in euros, and are so many ``units`` of the currency each."""

    def __init__(self, services: Any, today: date, units: int) -> None:
        self._services, self._service, self._today, self._units = services, services.subsidies, today, Decimal(units)

    def ask(self, funder: str, action: str, asked: int, year: int) -> int:
        command = SaveSubsidy(funder=funder, action=action, asked=asked * self._units, year_from=year)
        return int(self._service.save_subsidy(command))

    def year(self, funders: tuple[str, ...], year: int, percent: int) -> list[int]:
        """One request for each of the three actions, of whose usual expenses so many ``percent`` were paid."""
        actions = (_MAIN, _FAIR, _FIRMS)
        ids = [self.ask(*each, year) for each in zip(funders, actions, (120_000, 45_000, 20_000), strict=True)]
        for label, nature, paid, *parts in _EXPENSES:
            shares = tuple((name, part[0]) for name, part in zip(actions, parts, strict=True) if part[0])
            self.spend(label, nature, year, paid * percent // 100, shares, dict(zip(ids, parts, strict=True)))
        return ids

    def spend(
        self,
        label: str,
        nature: Nature,
        year: int,
        paid: int,
        shares: tuple[tuple[str, int], ...],
        parts: dict[int, tuple[int, int]],
        expense_id: int | None = None,
    ) -> None:
        for subsidy_id, (percent, planned) in parts.items():
            if percent:
                expense_id = self._service.save_expense(
                    SaveExpense(
                        subsidy_id=subsidy_id,
                        id=expense_id,
                        label=label,
                        nature=nature,
                        year=year,
                        shares=shares,
                        paid=paid * self._units,
                        planned=planned * self._units,
                    )
                )

    def answer(self, subsidy_id: int) -> None:
        halls = next(each.id for each in self._service.sheet(subsidy_id).costs if each.nature is Nature.RENTS)
        told = _REPORT | {f"{GAP}{halls}": "Des adhérents ont prêté leurs salles."}
        self._service.save_answers(SaveAnswers(subsidy_id=subsidy_id, answers=told))

    def _days(self, subsidy_id: int, day: date) -> dict[str, Any]:
        return {"subsidy_id": subsidy_id, "done_on" if day <= self._today else "due_on": day}

    def follow(self, id_: int, year: int, granted: int, advance: int, rendered_on: date, **terms: Any) -> None:
        service = self._service
        service.date_step(DateStep(**self._days(id_, date(year - 1, 10, 14)), kind=StepKind.REQUEST))
        decided = self._days(id_, date(year, 1, 12))
        service.record_decision(
            RecordDecision(**decided, granted=granted * self._units if "done_on" in decided else None)
        )
        if "done_on" not in decided:
            return
        if terms:
            service.record_convention(RecordConvention(**self._days(id_, date(year, 3, 12)), **terms))
        service.save_instalment(SaveInstalment(**self._days(id_, date(year, 4, 3)), amount=advance * self._units))
        if rendered_on <= self._today:
            service.date_step(DateStep(subsidy_id=id_, kind=StepKind.REPORT, done_on=rendered_on))
            if granted > advance:
                service.save_instalment(
                    SaveInstalment(
                        **self._days(id_, date(year + 1, 9, 15)),
                        kind=StepKind.BALANCE,
                        amount=(granted - advance) * self._units,
                    )
                )

    def keep(self, subsidy_id: int, step: StepKind, paper: Paper, title: str) -> None:
        self._service.keep(subsidy_id, step, paper, [(f"{title}.pdf", specimen(self._services, title))])
