"""Projects and objectives in the window, by the keyboard."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest
from PySide6.QtWidgets import QApplication

from secretariat.directory.places import Meetings, Objectives, OneProject, Pledges, RulesOfLabel, Sitting
from secretariat.meetings.commands import RecordPresence
from secretariat.meetings.decisions.rules import DecisionState
from secretariat.meetings.rules import Presence
from secretariat.projects.rules import Opinion, Stage
from secretariat.search.rules import Group
from secretariat.ui.dues.payer import payer_words
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.page import MeetingsPage
from secretariat.ui.projects.page import ProjectsPage
from secretariat.ui.projects.words import Ask, next_of
from secretariat.ui.sitting.page import SittingPage
from secretariat.ui.widgets.rows_view import RowsView
from tests.ui.hands import Hands
from tests.ui.project_ways import objectives, project
from tests.ui.windows import settle

pytestmark = pytest.mark.leaves_home


@pytest.mark.usefixtures("keyboard_kept")
def test_a_project_goes_from_nothing_to_the_agenda_by_its_one_button(opened: MainWindow, hands: Hands) -> None:
    app = opened.context.opened
    known = next(each for each in app.projects.projects() if each.title.startswith("Réemploi"))
    opened.go_to(Meetings())
    settle(opened)
    meetings = opened.current_page()
    assert isinstance(meetings, MeetingsPage)
    hands.click(meetings.list.projects)
    page = opened.current_page()
    assert isinstance(page, ProjectsPage)
    assert opened.header.tab("meetings").isChecked()

    def typed(*texts: str) -> None:
        assert page.editor is not None
        for key, text in zip(page.editor.form.fields, texts, strict=False):
            hands.type(text, into=page.editor.form.fields[key].control)
            if QApplication.activePopupWidget() is not None:
                hands.press("Down", "Return")
        hands.press("Ctrl+Return")
        assert not page.is_editing, page.editor.form.typed()

    def go_on(words: str) -> None:
        assert (page.view.main.text(), page.view.main.hasFocus()) == (words, True)
        hands.press("Space")

    opened.new_record()
    settle(opened)
    typed("Hydra", known.carrier, known.call_title, "")
    go_on("Déclarer recevable")
    go_on("Désigner les rapporteurs")
    typed(*(each.name for each in known.reviews))
    for marks in ("434352", "335443"):
        go_on("Saisir les notes")
        typed(*marks)
    go_on("Inscrire au comité")
    typed()
    row = page.view.project
    assert row is not None
    assert row.current is not None
    assert known.current is not None
    assert (row.title, row.closes_on, row.stage) == ("Hydra", known.closes_on, Stage.SCHEDULED)
    assert (row.current.meeting_id, row.current.opinion) == (known.current.meeting_id, Opinion.LABELLED)
    hands.click(opened.header.tab("meetings"))
    assert opened.current_page() is meetings


def test_a_step_that_is_not_due_says_what_comes_first(opened: MainWindow) -> None:
    said: list[str] = []
    opened.context.notify = lambda text, **_more: said.append(text)  # type: ignore[method-assign]
    for begins, ask, words in (
        ("Données", Ask.MARKS, "recevable"),
        ("Jumeau", Ask.MARKS, "a voté"),
        ("Place", Ask.NEWS, "labellisé"),
    ):
        page = project(opened, begins)
        page.ask(ask)
        assert (words in said.pop(), page.is_editing) == (True, False)


def test_notifying_numbers_the_labels_and_opens_the_desk(opened: MainWindow, hands: Hands) -> None:
    page = project(opened, "Jumeau")
    assert page.view.main.text() == "Notifier"
    hands.double_click(page.view.main)
    settle(opened)
    labels = [each.label for each in opened.context.opened.projects.projects() if each.label]
    assert [(each.number or "")[-3:] for each in labels] == ["001", "002", "003"]
    (readers,) = (each for each in opened.current_page().findChildren(RowsView) if each.isVisible())
    assert len(readers.shown_rows()) == 5


def test_the_carrier_of_a_draft_is_found_again(opened: MainWindow, hands: Hands) -> None:
    page = project(opened, "Données")
    other = opened.context.opened.dues.payers()[0]
    for is_again in (False, True):
        page.edit_record()
        settle(opened)
        assert page.editor is not None
        if not is_again:
            page.editor.form.fields["carrier_id"].control.set_value(other.party_id)  # type: ignore[attr-defined]
            page.editor.keep_draft()
        assert page.editor.form.value("carrier_id") == other.party_id
        page.leave_editor()


def test_the_rules_are_typed_and_a_wrong_floor_is_said_at_its_field(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(RulesOfLabel())
    settle(opened)
    page = opened.current_page()
    assert isinstance(page, ProjectsPage)
    assert page.editor is not None
    for text, wrong in (("3,8", ("reserves_from",)), ("3,25", ())):
        page.editor.form.focus("reserves_from")
        hands.type(text)
        hands.press("Ctrl+Return")
        assert page.editor.form.wrong_keys() == wrong
    assert opened.context.opened.projects.rules().grid.floors == (350, 325, 200)


def test_an_action_is_written_under_its_objective_and_marked_done(opened: MainWindow, hands: Hands) -> None:
    page = objectives(opened)
    hands.press("Down")
    opened.new_record()
    settle(opened)
    hands.type("Salon")
    hands.press("Ctrl+Return")
    row = page.table.current_row()
    assert row is not None
    assert (row.name, row.objective) == ("Salon", page.heading.title.whole_text())
    page.mark(row, DecisionState.DONE)
    settle(opened)
    assert "2 faites" in page.heading.subtitle.whole_text()
    page.attach_page()
    settle(opened)
    assert "Où en sont nos objectifs" in opened.context.opened.history(limit=1)[0].label


@pytest.mark.usefixtures("keyboard_kept")
def test_the_member_that_the_arrows_came_to_is_taken_on_leaving_the_field(opened: MainWindow, hands: Hands) -> None:
    page = project(opened, "Données")
    opened.new_record()
    settle(opened)
    assert page.editor is not None
    field = page.editor.form.fields["carrier_id"].control
    hands.type("e", into=field)
    hands.press("Down", "Down", "Tab")
    (chosen,) = (each for each in opened.context.opened.dues.payers() if payer_words(each) == field.text())
    assert (page.editor.form.value("carrier_id"), page.editor.form.wrong_keys()) == (chosen.party_id, ())


def test_the_search_finds_a_project_a_pledge_and_an_action_and_goes_there(opened: MainWindow) -> None:
    app = opened.context.opened
    app.search.catch_up()
    known = app.projects.projects()[0]
    assert app.search.answer(known.title, group=Group.WORKS).answers[0].place == OneProject(known.id)
    assert any(isinstance(each.place, Pledges) for each in app.search.answer("charte", group=Group.WORKS).answers)
    page = objectives(opened)
    action = page.table.shown_rows()[-1]
    opened.go_to(
        next(each.place for each in app.search.answer(action.name).answers if isinstance(each.place, Objectives))
    )
    settle(opened)
    assert page.table.current_row() == action


def test_an_adjourned_project_is_presented_again_once_its_call_has_closed(opened: MainWindow) -> None:
    (row,) = (
        each
        for each in opened.context.opened.projects.projects()
        if each.current and each.current.is_given and each.current.opinion is Opinion.ADJOURNED
    )
    assert row.current is not None
    row = replace(row, opinions=(replace(row.current, mailing_id=1, notified_on=row.current.given_on),))
    assert [next_of(row, row.closes_on + timedelta(days=days)) for days in (0, 1)] == [Ask.SCHEDULE, Ask.AGAIN]


def test_presences_noted_beforehand_reach_the_sitting_by_one_key(opened: MainWindow, hands: Hands) -> None:
    app = opened.context.opened
    meeting = next(it.current.meeting_id for it in app.projects.projects() if it.current and it.current.is_awaited)
    noted = [each.party_id for each in app.sitting.sheet(meeting).electors[1:]]
    app.meetings.record_presences(noted, RecordPresence(meeting_id=meeting, party_id=1, presence=Presence.PRESENT))
    opened.go_to(Sitting(meeting))
    settle(opened)
    page = opened.findChild(SittingPage)
    assert page is not None
    page.opening.take_noted.setFocus()
    hands.press("Return")
    settle(opened)
    assert app.sitting.moment(meeting).present.keys() == set(noted)
    assert (page.opening.noted.isHidden(), page.opening.open.isEnabled()) == (True, True)
    assert page.presence.door.isAncestorOf(opened.focusWidget())
