"""Test the projects page, mostly with the keyboard."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

import pytest
from PySide6.QtWidgets import QApplication

from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.routes import LiveMeetingRoute
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from secretariat.features.members.ui.shared.member_choices import format_payer_label
from secretariat.features.projects.queries import load_examined_between
from secretariat.features.projects.routes import LabelRulesRoute, ProjectRoute
from secretariat.features.projects.rules import Opinion, ProjectStage
from secretariat.features.projects.service import ProjectsService
from secretariat.features.projects.ui.page import ProjectsPage
from secretariat.features.projects.ui.workflow_display import ProjectPageAction, choose_next_project_action
from secretariat.hookspecs.search import SearchGroup
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.widgets.table_view import RowTableView
from tests.helpers.ui.project_forms import show_project
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.leaves_home


@pytest.mark.usefixtures("no_stray_windows")
def test_the_main_button_takes_a_new_project_through_each_step_to_the_agenda(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    existing = next(row for row in app.service(ProjectsService).projects() if row.title.startswith("Réemploi"))
    demo_window.show_page("projects")
    settle(demo_window)
    page = demo_window.current_page()
    assert isinstance(page, ProjectsPage)
    assert demo_window.header.tab("network").isChecked()

    def submit_form(*texts: str) -> None:
        assert page.editor is not None
        for key, text in zip(page.editor.form.fields, texts, strict=False):
            user.type(text, into=page.editor.form.fields[key].control)
            if QApplication.activePopupWidget() is not None:
                user.press("Down", "Return")
        user.press("Ctrl+Return")
        assert not page.is_editing, page.editor.form.get_raw_input()

    def press_main_button(expected: str) -> None:
        assert page.view.main.text() == expected
        assert page.view.main.hasFocus()
        user.press("Space")

    demo_window.new_record()
    settle(demo_window)
    submit_form("Hydra", existing.carrier, existing.call_title, "")
    press_main_button("Déclarer recevable")
    press_main_button("Désigner les rapporteurs")
    submit_form(*(review.name for review in existing.reviews))
    for marks in ("434352", "335443"):
        press_main_button("Saisir les notes")
        submit_form(*marks)
    press_main_button("Soumettre au comité")
    submit_form()

    row = page.view.project
    assert row is not None
    assert row.current_opinion is not None
    assert existing.current_opinion is not None
    assert (row.title, row.closes_on, row.stage) == ("Hydra", existing.closes_on, ProjectStage.SCHEDULED)
    assert (row.current_opinion.meeting_id, row.current_opinion.opinion) == (
        existing.current_opinion.meeting_id,
        Opinion.LABELLED,
    )


def test_an_action_that_is_not_available_says_why(demo_window: MainWindow) -> None:
    messages: list[str] = []
    demo_window.context.notify = lambda text, **_more: messages.append(text)  # type: ignore[method-assign]
    for title_start, action, expected in (
        ("Données", ProjectPageAction.MARKS, "recevable"),
        ("Jumeau", ProjectPageAction.MARKS, "a voté"),
        ("Place", ProjectPageAction.NEWS, "labellisé"),
    ):
        page = show_project(demo_window, title_start)

        page.run_project_action(action)
        assert expected in messages.pop()
        assert not page.is_editing


def test_notifying_numbers_the_labels_and_opens_the_composer(demo_window: MainWindow, user: SimulatedUser) -> None:
    page = show_project(demo_window, "Jumeau")
    assert page.view.main.text() == "Envoyer l’avis"
    user.double_click(page.view.main)
    settle(demo_window)
    labels = [row.label for row in demo_window.context.opened.service(ProjectsService).projects() if row.label]
    assert [(label.number or "")[-3:] for label in labels] == ["001", "002", "003"]
    (readers,) = (table for table in demo_window.current_page().findChildren(RowTableView) if table.isVisible())
    assert len(readers.shown_rows()) == 5


def test_the_lead_chosen_in_a_draft_is_restored(demo_window: MainWindow, user: SimulatedUser) -> None:
    page = show_project(demo_window, "Données")
    other = demo_window.context.opened.dues.payers()[0]
    page.edit_record()
    settle(demo_window)
    assert page.editor is not None
    page.editor.form.fields["carrier_id"].control.set_value(other.party_id)  # type: ignore[attr-defined]
    page.editor.keep_draft()
    assert page.editor.form.value("carrier_id") == other.party_id
    page.leave_editor()

    page.edit_record()
    settle(demo_window)
    assert page.editor is not None
    assert page.editor.form.value("carrier_id") == other.party_id
    page.leave_editor()


def test_an_invalid_threshold_is_refused_on_its_field_and_a_valid_one_is_saved(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.go_to(LabelRulesRoute())
    settle(demo_window)
    page = demo_window.current_page()
    assert isinstance(page, ProjectsPage)
    assert page.editor is not None
    for text, wrong in (("3,8", ("reserves_from",)), ("3,25", ())):
        page.editor.form.focus("reserves_from")
        user.type(text)
        user.press("Ctrl+Return")
        assert page.editor.form.invalid_keys() == wrong
    assert demo_window.context.opened.service(ProjectsService).rules().grid.floors == (350, 325, 200)


@pytest.mark.usefixtures("no_stray_windows")
def test_the_member_highlighted_with_the_arrows_is_chosen_on_leaving_the_field(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    page = show_project(demo_window, "Données")
    demo_window.new_record()
    settle(demo_window)
    assert page.editor is not None
    field = page.editor.form.fields["carrier_id"].control
    user.type("e", into=field)
    user.press("Down", "Down", "Tab")
    (chosen,) = (
        payer for payer in demo_window.context.opened.dues.payers() if format_payer_label(payer) == field.text()
    )
    assert page.editor.form.value("carrier_id") == chosen.party_id
    assert page.editor.form.invalid_keys() == ()


def test_the_search_finds_a_project_and_a_charter(demo_window: MainWindow) -> None:
    app = demo_window.context.opened
    app.search.update_index()
    existing = app.service(ProjectsService).projects()[0]
    assert app.search.search_index(existing.title, group=SearchGroup.WORKS).results[0].route == ProjectRoute(
        existing.id
    )
    assert any(
        isinstance(answer.route, ChartersRoute)
        for answer in app.search.search_index("charte", group=SearchGroup.WORKS).results
    )


def test_an_adjourned_project_is_presented_again_once_its_call_has_closed(demo_window: MainWindow) -> None:
    (row,) = (
        row
        for row in demo_window.context.opened.service(ProjectsService).projects()
        if row.current_opinion and row.current_opinion.is_given and row.current_opinion.opinion is Opinion.ADJOURNED
    )
    assert row.current_opinion is not None
    row = replace(row, opinions=(replace(row.current_opinion, mailing_id=1, notified_on=row.current_opinion.given_on),))
    assert [choose_next_project_action(row, row.closes_on + timedelta(days=days)) for days in (0, 1)] == [
        ProjectPageAction.SCHEDULE,
        ProjectPageAction.AGAIN,
    ]


def test_presences_marked_beforehand_are_checked_in_with_one_key(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = demo_window.context.opened
    meeting = next(
        row.current_opinion.meeting_id
        for row in app.service(ProjectsService).projects()
        if row.current_opinion and row.current_opinion.is_awaited
    )

    noted = [elector.party_id for elector in app.live_meeting.detail(meeting).electors[1:]]
    app.meetings.record_presences(
        noted, RecordPresence(meeting_id=meeting, party_id=1, presence=AttendanceStatus.PRESENT)
    )

    demo_window.go_to(LiveMeetingRoute(meeting))
    settle(demo_window)
    page = demo_window.findChild(LiveMeetingPage)
    assert page is not None
    page.opening.check_in_button.setFocus()
    user.press("Return")
    settle(demo_window)
    assert app.live_meeting.snapshot(meeting).present.keys() == set(noted)
    assert page.opening.premarked_strip.isHidden()
    assert page.opening.open_button.isEnabled()
    assert page.presence.check_in.isAncestorOf(demo_window.focusWidget())


def create_project(window: MainWindow, user: SimulatedUser, **texts: str) -> ProjectsPage:
    page = show_project(window, "Données")
    window.new_record()
    settle(window)
    assert page.editor is not None
    form = page.editor.form
    form.fields["carrier_id"].control.set_value(page.view.project.carrier_id)
    for key, text in {"title": "Hydra", **texts}.items():
        form.fields[key].control.setText(text)
    user.press("Ctrl+Return")
    assert not page.is_editing
    return page


def test_scheduling_a_project_with_an_empty_committee_asks_for_its_members(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    body_id = app.committees.save_committee(SaveCommittee(kind=CommitteeKind.COMMITTEE, name="Jury"))
    page = create_project(demo_window, user)
    assert (page.view.project.days, page.view.project.due_on) == (None, None)

    for action in (ProjectPageAction.ADMIT, ProjectPageAction.SCHEDULE):
        page.run_project_action(action)
        settle(demo_window)
    form = page.editor.form
    assert not form.fields["members"].isVisible(), "the usual committee has its members"

    for key, value in (("meeting_id", None), ("body_id", body_id)):
        form.fields[key].control.setCurrentIndex(form.fields[key].control.findData(value))
    form.fields["held_on"].control.set_value(app.today + timedelta(days=7))
    user.press("Ctrl+Return")
    assert form.invalid_keys() == ("members",)

    known = app.committees.person_choices()[0]
    form.fields["members"].control.set_value((known.name, "Inès Experte"))
    user.press("Ctrl+Return")
    assert {mandate.person for mandate in app.committees.mandates(body_id)} == {known.name, "Inès Experte"}
    assert "appel" not in page.view.project.current_opinion.voted_text

    app.undo()
    assert app.committees.mandates(body_id) == ()


def test_a_label_granted_earlier_is_entered_with_the_project_then_followed_up(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    page = create_project(demo_window, user, granted_on=f"{app.today:%d/%m/%Y}")
    project = page.view.project
    assert (project.stage, project.labelled_on) == (ProjectStage.FOLLOWED, app.today)
    with app.store.read() as unit:
        assert load_examined_between(unit.session, app.today, app.today)[-1].title == "Hydra"

    letters = app.service(ProjectsService).build_news_requests(project.id)
    assert letters.build_extra_values(letters.addressees[0])["project_call"] == ""

    page.run_project_action(ProjectPageAction.NEWS)
    settle(demo_window)
    user.press("Ctrl+Return")
    assert len(page.view.project.follow_ups) == 1
