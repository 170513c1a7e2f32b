"""« Refaire… » through the window, by the keys alone and counted; kinds, rooms and the page of a club."""

from __future__ import annotations

import re
from collections.abc import Iterator
from datetime import date, time
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QMenu

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.routes import CommitteeRoute, EventRoute, EventSettingsRoute, EventsRoute
from secretariat.core.workstation_settings import Settings
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.events.commands import RegisterParticipant
from secretariat.features.events.rows import EventRow
from secretariat.features.events.rules import EventKind, EventState
from secretariat.features.recurrence.text import summarize_date_issue
from secretariat.features.recurrence.ui.repeat_dialog_labels import build_group_headings
from secretariat.features.recurrence.ui.repeat_event_dialog import RepeatDialog
from secretariat.ui.shell.app import make_window
from secretariat.ui.shell.main_window import MainWindow
from tests.helpers.season_sample import NOW, add_events, breakfasts, build_event, fill_season
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle
from tests.helpers.workstations import other_workstation


@pytest.fixture
def app(home: Path) -> Application:
    application = Application(
        Store.create(home / "s.secretariat", clock=FixedClock(NOW), actor="Camille", workstation="seat-1")
    )
    application.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    return application


@pytest.fixture
def window(app: Application, qtbot: Any) -> Iterator[MainWindow]:
    """Open the main window on ``app``."""

    def opened(*_given: object, **_named: object) -> Application:
        return app

    main_window = make_window(Settings(actor="Camille", theme="light"), open_association=opened, new_association=opened)
    main_window.resize(1366, 728)
    main_window.show()
    main_window.open_target(app.store.target)
    settle(main_window)
    yield main_window
    main_window.close()
    qtbot.waitUntil(lambda: not main_window.isVisible())
    main_window.deleteLater()


class Keys:
    """Counts what is pressed; a theme, with the Entrée that ends it, is counted apart."""

    def __init__(self, hands: SimulatedUser) -> None:
        self._hands, self.count, self.themes = hands, 0, 0

    def press(self, *keys: str) -> None:
        self.count += len(keys)
        self._hands.press(*keys)

    def theme(self, text: str) -> None:
        self.themes += 1
        self._hands.type(text)
        self._hands.press("Return")


def at_event(window: MainWindow, hands: SimulatedUser, event_id: int) -> Any:
    window.go_to(EventRoute(event_id))
    hands.wait()
    return window.current_page()


def dialog() -> RepeatDialog:
    front = QApplication.activeModalWidget()
    assert isinstance(front, RepeatDialog)
    return front


def coming(app: Application, since: date = date(2027, 9, 1)) -> tuple[EventRow, ...]:
    return app.events.rows(since, date(2028, 8, 31))


def notice(window: MainWindow) -> str:
    return window.overlay.notice.accessibleName()


def test_twelve_breakfasts_take_twelve_themes_and_at_most_eight_keys(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    page, keys = at_event(window, hands, add_events(app, *breakfasts())[8]), Keys(hands)
    keys.press("Ctrl+D")
    assert dialog().record.text() == "Créer 10 événements"  # the summer had none
    for theme in "ABCDEFGHIJKL":
        keys.theme(theme)
    assert not coming(app), "Entrée creates nothing"
    keys.press("Ctrl+Return")
    created = coming(app)
    assert [row.title for row in created] == [f"Petit déjeuner {theme}" for theme in "ABCDEFGHIJKL"]
    assert [row.starts_on.day for row in created] == [9, 14, 18, 9, 13, 10, 9, 13, 11, 8, 13, 10]
    assert {row.state for row in created} == {EventState.OPEN}
    assert (keys.themes, keys.count) == (12, 2)
    assert page.month.day == date(2027, 9, 9)
    assert "12 événements créés" in notice(window)
    window.undo()
    hands.wait()
    assert not coming(app)


def test_a_season_of_98_takes_at_most_forty_keys_beside_its_themes(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    fill_season(app)
    keys = Keys(hands)
    keys.press("Ctrl+D")  # on the first page
    shown = dialog()
    assert shown.plan is not None
    assert shown.record.text() == "Créer 98 événements"
    titles = {" ".join(title.split()) for _order, title in build_group_headings(shown.plan).values()}
    assert any(re.fullmatch(r"Petits-déjeuners · \d+, le 2e jeudi", title) for title in titles), titles
    seen = set()
    while (line := shown.table.current_row()).id not in seen:
        seen.add(line.id)
        if line.request.lacks_theme:
            keys.theme("xy")
        else:
            keys.press("Return")
    assert seen >= shown.plan.flagged_ids, "each line to look at was gone through"
    keys.press("Ctrl+Return")
    meetings = [row for row in app.meetings.meetings() if row.held_on >= date(2027, 9, 1)]
    assert (len(coming(app)), len(meetings)) == (86, 12)
    assert {row.state for row in coming(app)} == {EventState.OPEN}
    assert keys.themes == sum(row.title.endswith(" xy") for row in coming(app)) == 39
    assert keys.count <= 40


def test_one_copy_is_two_keys_however_slow_the_file_and_doubled_the_key(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    at_event(window, hands, add_events(app, build_event(date(2027, 5, 20), "Dîner de gala"))[0])
    with hands.slow_computer():
        hands.press("Ctrl+D", "Ctrl+Return", "Ctrl+Return")
    hands.wait()
    assert [(row.title, row.starts_on) for row in coming(app, NOW.date())] == [("Dîner de gala", date(2027, 6, 3))]


def test_lines_are_ticked_and_moved_by_keys_and_found_again_after_echap(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    at_event(window, hands, add_events(app, *breakfasts())[8])
    hands.press("Ctrl+D")
    hands.type("a b")
    hands.press("Alt+Right", "Down", "Space", "Down")
    assert dialog().strip.text.text() == "11 novembre\u00a0: Armistice."
    hands.click(dialog().year, dialog().year.get_cell_rect(date(2027, 11, 16)).center().toPoint())
    hands.type("c")
    hands.press("Home", "Left", "Space", "Esc", "Ctrl+D")
    plan = dialog().plan
    assert plan is not None
    assert [(line.day, line.request.theme, line.is_ticked) for line in plan.lines[:3]] == [
        (date(2027, 9, 16), "a b", True),
        (date(2027, 10, 14), "", False),
        (date(2027, 11, 16), "c", False),
    ]
    dialog().rule.modes.choose("season")
    assert plan.lines[0].request.title == "Petit déjeuner a b"
    hands.click(dialog().discard_button)
    assert not window.context.drafts.names()


def test_neither_entree_nor_the_box_of_all_makes_twice_what_is_planned(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    ids = add_events(app, *breakfasts(), build_event(date(2027, 10, 21), "Petit déjeuner Paie", EventKind.BREAKFAST))
    at_event(window, hands, ids[8])
    hands.press("Ctrl+D", "Return")
    assert dialog().table.current_row().day.month == 11
    dialog().table.selectAll()
    assert dialog().record.text() == "Créer 11 événements"
    hands.press("Esc")


def test_nothing_is_created_without_a_tick_or_at_an_hour_that_is_none(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    at_event(window, hands, add_events(app, build_event(date(2027, 5, 20), "Dîner de gala"))[0])
    hands.press("Ctrl+D")
    shown = dialog()
    shown.table.selectAll()
    assert (shown.record.text(), shown.record.isEnabled()) == ("Cochez une date", False)
    hands.press("Ctrl+Return")
    assert "Aucune date" in shown.strip.text.text()
    shown.table.selectAll()
    shown.rule.hour.setFocus()
    hands.type("25h")
    hands.press("Ctrl+Return")
    assert "25h" in shown.strip.text.text()
    assert not coming(app, NOW.date())
    hands.press("Esc")


def test_a_line_whose_room_another_seat_took_comes_back_and_the_others_are_made(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    at_event(window, hands, add_events(app, *breakfasts())[8])
    hands.press("Ctrl+D")
    with other_workstation(app) as colleague:
        colleague.events.create_event(build_event(date(2027, 12, 9), "Jury", EventKind.COMMISSION))
    shown = dialog()
    shown.submit()
    hands.wait()
    assert len(coming(app)) == 10
    assert shown.table.current_row().day == date(2027, 12, 9)
    assert "Jury" in shown.strip.text.text()
    assert "entre-temps" in shown.hint.text()
    hands.press("Esc")


def test_at_150_percent_the_calendar_takes_the_place_of_the_list_on_request(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    at_event(window, hands, add_events(app, *breakfasts())[8])
    window.resize(911, 500)
    hands.press("Ctrl+D")
    shown = dialog()
    for is_calendar in (False, True):
        assert (shown.year.isVisible(), shown.table.isVisible()) == (is_calendar, not is_calendar)
        assert window.geometry().contains(shown.geometry())
        for look in (assert_within_reach, assert_accessible, assert_no_cut_text):
            look(shown)
        hands.click(shown.rule.calendar)
    hands.press("Esc")


def test_several_lines_are_done_again_given_to_a_club_or_cancelled_at_once(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    club = app.committees.save_committee(SaveCommittee(kind=CommitteeKind.CLUB, name="Club RH"))
    add_events(
        app, *(build_event(date(2027, 6, day), title) for day, title in ((8, "Paie"), (15, "Congés"), (22, "Autre")))
    )
    window.go_to(EventsRoute())
    hands.wait()
    page: Any = window.current_page()
    page.bar.segment.choose("list")
    page.list.setFocus()
    hands.press("Home", "Shift+Down", "Ctrl+D", "Ctrl+Return")
    assert [(row.title, row.starts_on) for row in coming(app)] == [
        ("Paie", date(2028, 6, 13)),
        ("Congés", date(2028, 6, 20)),
    ]
    page.list.setFocus()
    hands.press("Ctrl+A")
    menu = page.list.create_context_menu(page.list.selected_rows())
    page.record_actions.add_bulk_actions(menu, page.list.selected_rows(), app.committees.committees())
    next(action for action in menu.findChild(QMenu).actions() if action.text() == "Club RH").trigger()
    hands.wait()
    hands.press("Del")
    assert {(row.body_id, row.state) for row in coming(app)} == {(club, EventState.CANCELLED)}


def test_a_kind_named_in_the_settings_and_a_known_room_serve_the_next_event(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    page = at_event(
        window, hands, *add_events(app, build_event(date(2027, 6, 8), "Jury", address="2 rue Haute", at=time(9)))
    )
    page.new_record()
    window.go_to(EventSettingsRoute())
    hands.wait()
    settings: Any = QApplication.activeModalWidget()
    settings.section("events").kinds.add()
    hands.type("Matinale")
    hands.press("Ctrl+Return")
    hands.click(settings.close_button)
    form = page.editor.form
    form.kind.setCurrentIndex(form.kind.findText("Matinale"))
    form.fields["title"].control.setText("IA")
    form.focus("place")
    hands.type("lav")
    hands.press("Down", "Return")
    assert form.fields["place"].message.startswith("Pris par «\u00a0Jury\u00a0»")
    page.editor.submit()
    hands.wait()
    detail = page.panel.detail
    assert (detail.row.kind_name, detail.row.place, detail.address, detail.row.city, detail.row.capacity) == (
        "Matinale",
        "Salle Lavande",
        "2 rue Haute",
        "Clairvent",
        60,
    )


def test_the_page_of_a_club_shows_who_comes_and_begins_its_next_event(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    app.committees.save_committee(SaveCommittee(kind=CommitteeKind.COMMISSION, name="Commission Label"))
    club = app.committees.save_committee(SaveCommittee(kind=CommitteeKind.CLUB, name="Club RH", position=1))
    past, _other = add_events(
        app, build_event(date(2027, 5, 20), "Paie", body_id=club), build_event(date(2027, 5, 21), "Autre")
    )
    app.events.add_walk_in(RegisterParticipant(event_id=past, name="Hugo Delmas"))
    window.go_to(CommitteeRoute(body_id=club))
    hands.wait()
    meetings: Any = window.current_page()
    group = meetings.committees.group
    assert [(row.name, row.count) for row in group.tables["people"].shown_rows()] == [("Hugo Delmas", 1)]
    assert [row.title for row in group.tables["dates"].shown_rows()] == ["Paie"]
    group.parts.choose("dates")
    hands.click(group.add)
    hands.press("Ctrl+Return")
    assert [(row.title, row.kind) for row in app.events.load_committee_events(club)][1:] == [
        ("Club RH", EventKind.CLUB)
    ]


def test_drafts_are_named_one_after_the_other_and_nothing_says_created(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    model, keys = add_events(app, *breakfasts())[8], Keys(hands)
    at_event(window, hands, model)
    keys.press("Ctrl+D", "Ctrl+Return")
    at_event(window, hands, model)
    keys.press("Ctrl+D")
    for theme in "ABC":
        keys.theme(theme)
    assert dialog().record.text() == "Nommer 3 événements"
    assert (plan := dialog().plan) is not None
    assert [line.day.day for line in plan.ticked] == [9, 14, 18]  # the 11th is a holiday
    keys.press("Ctrl+Return")
    assert [row.title.removeprefix("Petit déjeuner") for row in coming(app)] == [" A", " B", " C", *[""] * 7]
    assert "3 événements nommés" in notice(window)


def test_a_month_still_to_come_is_not_called_last_year(
    window: MainWindow, app: Application, hands: SimulatedUser
) -> None:
    at_event(window, hands, add_events(app, *breakfasts())[8])
    hands.press("Ctrl+D")
    plan = dialog().plan
    assert plan is not None
    assert summarize_date_issue(plan.lines[-2]).split() == ["Aucun", "prévu", "en", "juillet", "2027"]
    hands.press("Esc")
