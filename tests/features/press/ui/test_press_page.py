"""Test the « Presse » page with the keyboard."""

from __future__ import annotations

import pytest

from secretariat.features.press.routes import NewPressReleaseRoute
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.widgets.control_values import set_control_value
from tests.helpers.ui.forms import find_open_form, open_press_page
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

pytestmark = [pytest.mark.usefixtures("no_stray_windows"), pytest.mark.leaves_home]


def test_a_release_is_written_with_todays_figures_and_opens_in_the_composer(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.go_to(NewPressReleaseRoute())
    settle(demo_window)
    form = find_open_form(demo_window)
    form.window().activateWindow()
    assert "40 adhérents" in " ".join(form.value("text").split())

    user.type("Un titre")
    user.press("Return")
    user.type("Un chapeau")
    user.press("Ctrl+Return")
    release_view = demo_window.current_page().current_list.inspector  # type: ignore[attr-defined]
    assert release_view.title.text() == "Un titre"

    release_view.buttons[0].click()
    settle(demo_window)
    letters = demo_window.current_page().correspondence  # type: ignore[attr-defined]
    included = [recipient for recipient in letters.addressees if recipient.exclusion_reason is None]
    assert letters.subtitle == "Un titre"
    assert len(included) == 5


def test_a_new_contact_takes_the_area_of_its_medium_and_the_delete_key_removes_it(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    page = open_press_page(demo_window, "contacts")
    existing = page.current_list.list.model.rows[0]

    user.press("Ctrl+N")

    # Type the last letter of a known medium, as a user would finish it.
    set_control_value(find_open_form(demo_window).fields["medium"].control, existing.medium[:-1])
    user.press("End")
    user.type(existing.medium[-1])
    user.press("Tab")
    find_open_form(demo_window).focus("name")
    user.type("Zoe Brun")
    user.press("Ctrl+Return")
    added = page.current_list.list.table.current_row()
    assert (added.name, added.area) == ("Zoe Brun", existing.area)

    user.press("Del")
    assert "Zoe Brun" not in [line.name for line in page.current_list.list.model.rows]
