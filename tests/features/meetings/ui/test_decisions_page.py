"""Test the list of decisions in the main window."""

from datetime import date

from secretariat.features.meetings.decisions.commands import SaveDecision
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.ui.decisions_page import DecisionsPage
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.tasks.ui.shared.tasks_card import TasksCard
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.services.decisions import board
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle


def test_a_decision_is_added_and_found_and_its_task_leads_to_the_meeting(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    meeting_id = board(app, date(2020, 5, 11))
    decision_id = app.decisions.save_decision(SaveDecision(meeting_id=meeting_id, text="Bilan validé"))

    demo_window.go_to(MeetingRoute(meeting_id, MeetingStep.DECISIONS))
    settle(demo_window)
    page = demo_window.current_page()
    assert isinstance(page, DecisionsPage)
    assert page.list.table.current_row().id == decision_id

    # Add the decision « Piano », and type « Zyx » two fields further.
    page.new_record()
    settle(demo_window)
    user.type("Piano")
    user.press("Tab", "Tab")
    user.type("Zyx")
    user.press("Ctrl+S")
    settle(demo_window)

    # The search finds it by that other field.
    page.list.model.set_search("zyx")
    assert [row.text for row in page.list.model.shown_rows()] == ["Piano"]

    # On the home page, its task links to the meeting.
    demo_window.show_tab("home")
    settle(demo_window)
    (card,) = demo_window.findChildren(TasksCard)
    card.expand("all")
    settle(demo_window)

    next(line for line in card.list.lines() if line.task.text == "Piano").meeting.click()
    settle(demo_window)
    meetings = demo_window.current_page()
    assert isinstance(meetings, MeetingsPage)
    assert meetings.view.detail is not None
    assert meetings.view.detail.id == meeting_id
