"""Test that the report of a past year counts the members as they were then."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import ChoiceQuestion, Choices, answering_choices
from secretariat.features.annual_report.rules import ReportCard
from secretariat.features.association.commands import UpdateAssociation
from secretariat.features.members.commands import EditMember, SetHeadcount
from secretariat.features.members.queries.former_places import load_former_guardian_towns
from tests.helpers.backdating import on_day
from tests.helpers.families import add_person
from tests.helpers.services.report_sample import create_with_members

pytestmark = pytest.mark.both_databases


def edit(app: Application, party_id: int, **fields: Any) -> None:
    app.members.edit_member(EditMember(party_id=party_id, version=app.members.member(party_id).version, **fields))


def count(app: Application, year: int, card: ReportCard) -> dict[str, int]:
    figures = app.annual_report.report(year).get_card_figures(card)
    return {figure.name: figure.value for figure in figures if figure.value}


@pytest.mark.parametrize("city", ["Niort", ""])
def test_a_firm_that_moved_since_counts_in_its_former_departement(app: Application, city: str) -> None:
    (firm,) = create_with_members(app, {"city": city})

    edit(app, firm, street="2, rue Neuve", postcode="86000", city="Poitiers")

    assert count(app, 2026, ReportCard.PLACES) == {"Deux-Sèvres": 1}
    assert count(app, 2027, ReportCard.PLACES) == {"Vienne": 1}


def cover(app: Application, *departements: str) -> None:
    detail = app.association.detail()
    app.association.update_association(
        UpdateAssociation(version=detail.version, territory=detail.territory, departements=departements)
    )


def test_a_past_year_keeps_the_departements_that_were_covered_then(app: Application, clock: FixedClock) -> None:
    create_with_members(app, {"postcode": "79000"}, {"postcode": "33000"})
    clock.instant += timedelta(days=365)
    before = count(app, 2027, ReportCard.PLACES)

    cover(app, "33")

    assert count(app, 2027, ReportCard.PLACES) == before == {"Deux-Sèvres": 1, "Hors territoire": 1}
    assert count(app, 2028, ReportCard.PLACES) == {"Gironde": 1, "Hors territoire": 1}


def test_the_departements_of_the_first_day_hold_for_earlier_years(app: Application, clock: FixedClock) -> None:
    create_with_members(app, {"postcode": "79000"}, {"postcode": "33000"})
    cover(app, "79", "33")

    clock.instant += timedelta(days=30)
    cover(app, "33")

    assert count(app, 2026, ReportCard.PLACES) == {"Deux-Sèvres": 1, "Gironde": 1}


def test_a_firm_that_changed_its_fields_since_counts_in_the_former_ones(app: Application) -> None:
    firm, _other = create_with_members(app, {"domains": ("Audit", "Conseil")}, {"domains": ("Audit",)})

    edit(app, firm, domains=("Conseil", "Robotique"))

    assert count(app, 2026, ReportCard.DOMAINS) == {"Audit": 2, "Conseil": 1}
    assert count(app, 2027, ReportCard.DOMAINS) == {"Audit": 1, "Conseil": 1, "Robotique": 1}

    app.undo()
    assert count(app, 2026, ReportCard.DOMAINS) == count(app, 2027, ReportCard.DOMAINS) == {"Audit": 2, "Conseil": 1}


def test_the_fields_that_are_first_filled_in_hold_for_earlier_years(app: Application) -> None:
    (firm,) = create_with_members(app, {})
    with on_day(app, date(2027, 2, 1)):
        edit(app, firm, domains=("Robotique",))
        edit(app, firm, domains=("Audit",))

    edit(app, firm, domains=("Conseil",))

    assert count(app, 2026, ReportCard.DOMAINS) == {"Audit": 1}


def test_a_frozen_report_ignores_a_later_version_of_the_year_before(app: Application, clock: FixedClock) -> None:
    (firm,) = create_with_members(app, {"headcount": 12, "headcount_on": date(2024, 1, 1)})
    app.annual_report.freeze(2026)
    frozen = app.annual_report.report(2026)

    clock.instant += timedelta(days=1)
    app.members.set_headcount(SetHeadcount(party_id=firm, count=20, counted_on=date(2025, 1, 1)))
    app.annual_report.freeze(2025)

    assert app.annual_report.report(2026) == frozen


MOVE = {"street": "2, rue Neuve", "postcode": "86000", "city": "Poitiers", "domains": ("Robotique",)}


def edit_since(app: Application, party_id: int, answer: str | None, **fields: Any) -> None:
    """Edit a member, and say from which year the change holds; None for a mistake."""

    def choose(question: ChoiceQuestion) -> Choices:
        return tuple(options.index(answer) if answer else None for _label, options in question.fields)

    with answering_choices(choose):
        edit(app, party_id, **fields)


def list_counted(app: Application, year: int) -> list[str]:
    return [*count(app, year, ReportCard.PLACES), *count(app, year, ReportCard.DOMAINS)]


@pytest.mark.parametrize(("answer", "first_year"), [("2027", 2027), ("2026", 2026), (None, 2025)])
def test_a_change_counts_from_the_year_that_the_user_gives(
    app: Application, answer: str | None, first_year: int
) -> None:
    (firm,) = create_with_members(app, {"domains": ("Audit",)})

    edit_since(app, firm, answer, **MOVE)

    for year in (2025, 2026, 2027):
        assert list_counted(app, year) == (["Vienne", "Robotique"] if year >= first_year else ["Deux-Sèvres", "Audit"])
    app.undo()
    assert list_counted(app, 2026) == ["Deux-Sèvres", "Audit"]


def test_a_later_change_leaves_a_correction_in_the_past(app: Application, clock: FixedClock) -> None:
    (firm,) = create_with_members(app, {"domains": ("Audit",)})
    edit_since(app, firm, None, **MOVE)

    clock.instant += timedelta(minutes=1)
    edit_since(app, firm, "2027", street="3, rue Basse", postcode="16000", city="Angoulême", domains=("Conseil",))

    assert list_counted(app, 2026) == ["Vienne", "Robotique"]


def test_nothing_is_asked_if_no_past_year_depends_on_it(app: Application) -> None:
    firm, newcomer = create_with_members(app, {}, {"joined_on": date(2027, 1, 2), "domains": ("Audit",)})

    with answering_choices(lambda question: pytest.fail(question.title)):
        edit(app, firm, street="2, rue Neuve", domains=("Audit",))
        edit(app, newcomer, **MOVE)


@pytest.mark.parametrize(("answer", "town"), [(None, "Poitiers"), ("2026", "Poitiers"), ("2027", "Niort")])
def test_another_guardian_counts_from_the_year_that_the_user_gives(
    app: Application, answer: str | None, town: str
) -> None:
    create_with_members(app)
    mother = add_person(app, "Anne Roy", postcode="79000", city="Niort", joined_on=date(2027, 1, 2))
    father = add_person(app, "Marc Roy", postcode="86000", city="Poitiers", joined_on=date(2027, 1, 2))
    with on_day(app, date(2026, 3, 1)):
        dates = {"born_on": date(2018, 1, 1), "joined_on": date(2025, 1, 1)}
        child = add_person(app, "Léa Roy", street="", postcode="", city="", guardian=mother, **dates)

    edit_since(app, child, answer, guardian=father)

    with app.store.read() as unit:
        assert load_former_guardian_towns(unit.session, date(2026, 12, 31)).get(child, "Poitiers") == town
