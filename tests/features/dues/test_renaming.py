"""Test typing another name over a rate or an activity that other seasons have used."""

from dataclasses import replace
from datetime import UTC, date, datetime

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import answering
from secretariat.features.association.rules import Territory
from secretariat.features.dues.commands import StartSeason
from secretariat.features.members.commands import AddMember, SaveCategory
from tests.helpers.renewing_club import RenewingClub

pytestmark = pytest.mark.both_databases


@pytest.fixture
def club(app: Application) -> RenewingClub:
    return RenewingClub(app)


def rename_piano(app: Application, name: str, year: int = 2027) -> None:
    (piano,) = app.dues.activities(year)
    app.dues.start_season(StartSeason(year=year, rates=app.dues.rates(), activities=(replace(piano, name=name),)))


def rename_first_rate(app: Application, name: str) -> None:
    first, *others = app.dues.rates()
    app.dues.start_season(StartSeason(year=2027, rates=(replace(first, name=name), *others)))


def list_activity_names(app: Application) -> list[str]:
    """List the activities of 2026-2027, then those of 2027-2028."""
    return [activity.name for year in (2026, 2027) for activity in app.dues.activities(year)]


def test_members_renew_with_the_activity_that_replaces_theirs(app: Application, club: RenewingClub) -> None:
    rename_piano(app, "Clavier")
    app.dues.enrol([club.michel, club.annie], 2027)

    assert list_activity_names(app) == ["Piano", "Clavier"]
    assert club.balances(club.michel) == {2026: 0, 2027: 215}


def test_members_renew_with_the_rate_that_replaces_theirs(app: Application, club: RenewingClub) -> None:
    rename_first_rate(app, "Licence")
    app.dues.enrol([club.paul], 2027)

    rates = [row.rate for year in (2026, 2027) for row in app.dues.season_list(year).rows if "Paul" in row.name]
    assert rates == ["Normal", "Licence"]
    assert club.balances(club.paul) == {2026: 40, 2027: 40}


def test_an_activity_is_renamed_everywhere_on_request(app: Application, club: RenewingClub) -> None:
    with answering(lambda _question: True):
        rename_piano(app, "Clavier")

    assert list_activity_names(app) == ["Clavier", "Clavier"]


def test_an_activity_taken_in_both_seasons_keeps_its_name_by_default(app: Application, club: RenewingClub) -> None:
    club.open_next_season()
    app.dues.enrol([club.michel, club.annie], 2027)
    rename_piano(app, "Clavier")

    assert list_activity_names(app) == ["Piano", "Piano"]


def test_an_activity_of_one_season_is_renamed_without_a_question(app: Application, club: RenewingClub) -> None:
    with answering(lambda question: pytest.fail(question.title)):
        rename_piano(app, "Clavier", 2026)

    assert list_activity_names(app) == ["Clavier", "Clavier"]


def test_a_name_typed_in_an_added_past_season_leaves_the_later_ones(app: Application, club: RenewingClub) -> None:
    draft = app.dues.season_draft(2025)
    activities = (replace(draft.activities[0], name="Clavier"),)
    app.dues.start_season(StartSeason(year=2025, rates=draft.rates, activities=activities))

    assert [activity.name for activity in app.dues.activities(2025)] == ["Clavier"]
    assert list_activity_names(app) == ["Piano", "Piano"]


def test_undo_takes_back_a_replacement(app: Application, club: RenewingClub) -> None:
    rename_first_rate(app, "Licence")
    app.undo()

    assert app.dues.rates(date(2027, 9, 1)) == app.dues.rates()
    assert "Licence" not in [category.name for category in app.members.categories()]


@pytest.mark.parametrize(("renames_everywhere", "name"), [(False, "Normal"), (True, "Licence")])
def test_a_category_of_past_seasons_is_renamed_only_on_request(
    app: Application, club: RenewingClub, renames_everywhere: bool, name: str
) -> None:
    app.store.clock = FixedClock(datetime(2027, 10, 10, tzinfo=UTC))
    category = app.members.categories()[0]

    with answering(lambda _question: renames_everywhere):
        app.members.save_category(SaveCategory(id=category.id, name="Licence"))

    assert app.members.categories()[0].name == name


def test_a_category_that_nobody_had_is_renamed_without_a_question(app: Application, club: RenewingClub) -> None:
    category_id = app.members.save_category(SaveCategory(name="Ecolle"))

    app.members.save_category(SaveCategory(id=category_id, name="Écoles"))

    assert "Écoles" in [category.name for category in app.members.categories()]


def test_a_category_is_renamed_without_a_question_in_a_file_without_past_seasons(app: Application) -> None:
    InitialSetup.from_answers("Réseau", MemberKind.ORGANISATIONS, 1, Territory.METROPOLE, ()).perform(app)
    category_id = app.members.categories()[0].id
    app.members.add_member(AddMember(name="Alto", category_id=category_id, joined_on=date(2015, 1, 1)))

    with answering(lambda _question: False):
        app.members.save_category(SaveCategory(id=category_id, name="Entreprises"))

    assert "Entreprises" in [category.name for category in app.members.categories()]
