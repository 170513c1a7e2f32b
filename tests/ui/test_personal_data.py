"""« Données personnelles », by keys: from the line of the first page to the desk, and to the erasure."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QLabel

from secretariat.base.clock import FixedClock
from secretariat.directory.places import DataRequests, Home, PeopleToErase, PersonalData
from secretariat.privacy.rules import Tie
from secretariat.ui.main_window import MainWindow
from secretariat.ui.privacy.erasing import ErasureDialog
from tests.ui.hands import Hands
from tests.ui.looking import assert_no_cut_text, assert_within_reach
from tests.ui.windows import settle

pytestmark = pytest.mark.leaves_home


def front(window: MainWindow) -> Any:
    settle(window)
    found = QApplication.activeModalWidget()
    assert found is not None
    found.activateWindow()
    return found


def words(dialog: Any) -> str:
    return "\n".join(each.text() for each in dialog.findChildren(QLabel) if each.isVisible())


def test_a_request_is_noted_stands_on_the_first_page_and_leads_to_the_desk(opened: MainWindow, hands: Hands) -> None:
    person = next(each for each in opened.context.opened.privacy.people() if each.tie is Tie.CONTACT)
    opened.go_to(DataRequests())
    front(opened).section("requests").add.click()
    form = front(opened).form
    form.fields["name"].control.setText(f"{person.name} — {person.email}")
    hands.press("Ctrl+Return")
    front(opened).reject()
    opened.go_to(Home())
    settle(opened)
    page: Any = opened.current_page()
    line = next(each for each in page.today.shown_lines() if person.name in each.title)
    opened.go_to(line.place)
    dialog = front(opened)
    hands.press("Return")
    settle(opened)
    assert person.email in words(dialog)
    dialog.section("people").write.click()
    settle(opened)
    assert opened.current_page() is opened.page("writing")


def test_echap_goes_back_to_the_list_and_a_contact_who_is_still_one_is_not_erased(
    opened: MainWindow, hands: Hands
) -> None:
    person = next(each for each in opened.context.opened.privacy.people() if each.obstacle)
    opened.go_to(PersonalData())
    dialog = front(opened)
    hands.type(person.email)
    hands.press("Return", "Return")
    settle(opened)
    dialog.section("people").erase.click()
    asking = front(opened)
    assert ("d’abord" in words(asking), asking.erase.isVisible()) == (True, False)
    hands.press("Return")
    assert front(opened) is dialog
    hands.press("Esc")
    assert dialog.section("people").view.isVisible()
    hands.press("Esc", "Esc")  # the first one empties the search
    assert QApplication.activeModalWidget() is None


def test_the_list_of_the_year_erases_who_is_ticked_once_and_never_by_entree(opened: MainWindow, hands: Hands) -> None:
    app = opened.context.opened
    app.store.clock = FixedClock(app.clock.now() + timedelta(days=800))
    opened.resize(911, 500)
    spared, *others = app.privacy.lapsed()
    opened.context.drafts.keep("note:1", {"text": f"Écrire à {others[0].email}"})
    opened.go_to(PeopleToErase())
    dialog = front(opened)
    hands.press("Space")
    for key in ("people", "requests", "years", "lapsed"):
        dialog.choose(key)
        settle(opened)
        assert_no_cut_text(dialog, allow_elided=True)
    for is_meant in (False, True):
        dialog.section("lapsed").erase.click()
        asking = front(opened)
        assert isinstance(asking, ErasureDialog)
        assert_within_reach(asking)
        hands.double_click(asking.erase) if is_meant else hands.press("Return")
        settle(opened)
        assert len(app.privacy.lapsed()) == (1 if is_meant else 1 + len(others))
    assert [each.id for each in dialog.section("lapsed").model.rows] == [spared.id]
    assert not opened.context.drafts.names()
    dialog.reject()


def test_each_section_takes_the_keys_when_it_is_clicked(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(PersonalData())
    dialog = front(opened)
    for key, entry in dialog._buttons.items():
        hands.click(entry)
        assert dialog.stack.currentWidget() is dialog.section(key)
    assert dialog.section("years").isAncestorOf(dialog.focusWidget())
    hands.press("Esc")
    assert QApplication.activeModalWidget() is None
