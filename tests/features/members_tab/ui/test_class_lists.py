"""Test the list of a class in early September: Cyril has enrolled for Jazz, and Bea has not renewed."""

from collections.abc import Iterator
from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.member_kind import MemberKind
from secretariat.features.members.commands import SaveList
from secretariat.features.members_tab.member_filter_fields import NOT_RENEWED
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.formats.table_reader import read_table
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person
from tests.helpers.ui.page_setup import make_settle, recording_context, show_page


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


@pytest.fixture
def page(club: DanceClub, app_theme: Theme) -> Iterator[MembersPage]:
    club.go_to(date(2027, 9, 4))
    add_person(club.app, "Cyril Ozan", joined_on=club.app.today, activity_ids=(club.jazz,))
    for context in recording_context(club.app, JobRunner(), app_theme, []):
        context.member_kind = MemberKind.PERSONS
        page = MembersPage(context)
        for _page in show_page(page, make_settle(context.runner)):
            page.filtering.show_activity(club.jazz)
            yield page


def read_names(page: MembersPage) -> list[str]:
    make_settle(page.context.runner)()
    return [row.first_name for row in page.view.shown_rows()]


def test_one_click_adds_the_former_pupils_without_enrolling_them(page: MembersPage, club: DanceClub) -> None:
    assert read_names(page) == ["Cyril"]
    assert page.toolbar.with_renewals.text() == "+ 1 à renouveler"

    page.toolbar.with_renewals.click()
    assert read_names(page) == ["Bea", "Cyril"]
    assert list(club.asked()) == [2026]


def test_a_saved_list_remembers_the_former_pupils(page: MembersPage) -> None:
    page.toolbar.with_renewals.click()
    list_id = page.app.members.save_list(SaveList(name="Jazz", criteria=page.filtering.collect_active_criteria()))
    page.filtering.reload_and_show_list(list_id)

    assert read_names(page) == ["Bea", "Cyril"]
    assert page.toolbar.list_name == "Jazz"


def test_members_to_renew_can_be_filtered_by_their_former_class(page: MembersPage) -> None:
    page.toolbar.chips.choose(NOT_RENEWED)
    assert read_names(page) == ["Bea"]


def test_choosing_a_season_shows_its_class(page: MembersPage) -> None:
    page.seasons.set_value(2026)
    page.seasons.activated.emit(page.seasons.currentIndex())

    assert read_names(page) == ["Bea"]
    assert page.season_note.text() == "Situation au 31/08/2027"


def test_opening_a_record_outside_the_chosen_season_returns_to_the_current_season(page: MembersPage) -> None:
    (cyril,) = page.view.shown_rows()
    page.show_season(2026)
    assert read_names(page) == ["Bea"]

    page.show_record(cyril.id)
    assert read_names(page) == ["Bea", "Cyril"]
    assert page.view.current_row().id == cyril.id


def test_a_past_seasons_print_and_export_say_which_day_they_describe(page: MembersPage, tmp_path: Path) -> None:
    page.context.ask_save = lambda _parent, _title, name, _kinds: tmp_path / name
    page.show_season(2026)
    assert read_names(page) == ["Bea"]

    page.export_rows()
    make_settle(page.context.runner)()

    (file,) = tmp_path.glob("*.xlsx")
    assert "2026-2027 (Situation au 31-08-2027)" in file.name
    assert "Inscrit pour la saison" in read_table(file).headers
    assert "Saison 2026-2027 · Situation au 31/08/2027" in page.get_exportable_list().notes
