"""« Données personnelles », by keys: from the line of the first page to the desk, and to the erasure."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QLabel

from secretariat.core.clock import FixedClock
from secretariat.core.routes import HomeRoute
from secretariat.features.members.commands import AddContact, NewContact
from secretariat.features.privacy.routes import DataRequestsRoute, PeopleToEraseRoute, PersonalDataRoute
from secretariat.features.privacy.rules.data_rights import RetentionCategory
from secretariat.features.privacy.ui.erasure_dialog import ErasureDialog
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.services.privacy_sample import find_person
from tests.helpers.ui.layout_checks import assert_no_cut_text, assert_within_reach
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.leaves_home


def front(window: MainWindow) -> Any:
    settle(window)
    modal = QApplication.activeModalWidget()
    assert modal is not None
    modal.activateWindow()
    return modal


def visible_text(dialog: Any) -> str:
    return "\n".join(label.text() for label in dialog.findChildren(QLabel) if label.isVisible())


def test_a_request_is_noted_stands_on_the_first_page_and_leads_to_the_desk(
    opened: MainWindow, hands: SimulatedUser
) -> None:
    person = next(row for row in opened.context.opened.privacy.people() if row.tie is RetentionCategory.CONTACT)
    opened.go_to(DataRequestsRoute())
    front(opened).section("requests").add.click()
    form = front(opened).form
    form.fields["name"].control.setText(f"{person.name} — {person.email}")
    hands.press("Ctrl+Return")
    front(opened).reject()
    opened.go_to(HomeRoute())
    settle(opened)
    page: Any = opened.current_page()
    line = next(row for row in page.today.visible_items() if person.name in row.title)
    opened.go_to(line.route)
    dialog = front(opened)
    hands.press("Return")
    settle(opened)
    assert person.email in visible_text(dialog)
    dialog.section("people").write.click()
    settle(opened)
    assert opened.current_page() is opened.page("writing")


def test_echap_goes_back_to_the_list_and_a_contact_who_is_still_one_is_not_erased(
    opened: MainWindow, hands: SimulatedUser
) -> None:
    person = next(row for row in opened.context.opened.privacy.people() if row.obstacle)
    opened.go_to(PersonalDataRoute())
    dialog = front(opened)
    hands.type(person.email)
    hands.press("Return", "Return")
    settle(opened)
    dialog.section("people").erase.click()
    asking = front(opened)
    assert ("d’abord" in visible_text(asking), asking.erase.isVisible()) == (True, False)
    hands.press("Return")
    assert front(opened) is dialog
    hands.press("Esc")
    assert dialog.section("people").view.isVisible()
    hands.press("Esc", "Esc")  # the first one empties the search
    assert QApplication.activeModalWidget() is None


def test_the_list_of_the_year_erases_who_is_ticked_once_and_never_by_entree(
    opened: MainWindow, hands: SimulatedUser
) -> None:
    app = opened.context.opened
    app.store.clock = FixedClock(app.clock.now() + timedelta(days=800))
    opened.resize(911, 500)
    spared, *others = app.privacy.expired_people()
    opened.context.drafts.save("note:1", {"text": f"Écrire à {others[0].email}"})
    opened.go_to(PeopleToEraseRoute())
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
        assert len(app.privacy.expired_people()) == (1 if is_meant else 1 + len(others))
    assert [row.id for row in dialog.section("lapsed").model.rows] == [spared.id]
    assert not opened.context.drafts.names()
    dialog.reject()


def test_each_section_takes_the_keys_when_it_is_clicked(opened: MainWindow, hands: SimulatedUser) -> None:
    opened.go_to(PersonalDataRoute())
    dialog = front(opened)
    for key, entry in dialog._buttons.items():
        hands.click(entry)
        assert dialog.stack.currentWidget() is dialog.section(key)
    assert dialog.section("years").isAncestorOf(dialog.focusWidget())
    hands.press("Esc")
    assert QApplication.activeModalWidget() is None


def test_outside_contacts_always_have_a_retention_period_since_a_payer_may_be_one(opened: MainWindow) -> None:
    for feature in ("press", "charters", "gifts"):
        dialog = opened.show_settings("years")
        assert RetentionCategory.OUTSIDER in front(opened).section("years").form.fields
        dialog.reject()
        opened.context.opened.association.set_feature_enabled(feature, False)
        settle(opened)
    dialog = opened.show_settings("years")
    assert front(opened).section("years").form.fields.keys() == set(RetentionCategory)
    dialog.reject()


def test_a_contact_is_removed_from_the_dialog_that_anonymises(opened: MainWindow, hands: SimulatedUser) -> None:
    app = opened.context.opened
    firm = next(payer for payer in app.dues.payers() if payer.people)
    person = NewContact(first_name="Zoé", last_name="Wyx", since=app.today - timedelta(days=30))
    app.members.add_contact(AddContact(organisation_id=firm.party_id, contact=person))
    contact = find_person(app, "Zoé Wyx")
    dialog = ErasureDialog(opened, opened.context, [contact], lambda: None)
    dialog.open()
    settle(opened)
    assert not dialog.erase.isVisible()
    hands.click(dialog.remove_contacts)
    settle(opened)
    assert (dialog.erase.isVisible(), dialog.erase.isEnabled()) == (True, True)
    dialog.reject()
