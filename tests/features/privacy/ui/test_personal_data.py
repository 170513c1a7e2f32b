"""Test the « Données personnelles » dialog, from a request to its answer and to the erasure."""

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
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.services.privacy_sample import find_person
from tests.helpers.ui.layout_checks import assert_no_cut_text, assert_within_reach
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.leaves_home


def activate_modal(window: MainWindow) -> Any:
    settle(window)
    modal = QApplication.activeModalWidget()
    assert modal is not None
    modal.activateWindow()
    return modal


def visible_text(dialog: Any) -> str:
    return "\n".join(label.text() for label in dialog.findChildren(QLabel) if label.isVisible())


def test_a_new_request_appears_on_the_home_page_and_leads_to_the_composer(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    person = next(
        row for row in demo_window.context.opened.privacy.people() if row.relationship is RetentionCategory.CONTACT
    )

    demo_window.go_to(DataRequestsRoute())
    activate_modal(demo_window).section("requests").add.click()
    form = activate_modal(demo_window).form
    form.fields["name"].control.setText(f"{person.name} — {person.email}")
    user.press("Ctrl+Return")
    activate_modal(demo_window).reject()

    demo_window.go_to(HomeRoute())
    settle(demo_window)
    page: Any = demo_window.current_page()
    line = next(row for row in page.today.visible_items() if person.name in row.title)

    demo_window.go_to(line.route)
    dialog = activate_modal(demo_window)
    user.press("Return")
    settle(demo_window)
    assert person.email in visible_text(dialog)

    dialog.section("people").write.click()
    settle(demo_window)
    assert demo_window.current_page() is demo_window.page("writing")


def test_a_current_contact_cannot_be_erased_and_escape_goes_back_one_level_at_a_time(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    person = next(row for row in demo_window.context.opened.privacy.people() if row.obstacles)
    demo_window.go_to(PersonalDataRoute())
    dialog = activate_modal(demo_window)
    user.type(person.email)
    user.press("Return", "Return")
    settle(demo_window)

    dialog.section("people").erase.click()
    erasure_dialog = activate_modal(demo_window)
    assert "d’abord" in visible_text(erasure_dialog)
    assert not erasure_dialog.erase.isVisible()
    user.press("Return")
    assert activate_modal(demo_window) is dialog

    user.press("Esc")
    assert dialog.section("people").view.isVisible()
    user.press("Esc", "Esc")  # the first one empties the search
    assert QApplication.activeModalWidget() is None


def test_the_yearly_review_erases_the_ticked_people_on_a_click_but_not_on_return(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = demo_window.context.opened
    app.store.clock = FixedClock(app.clock.now() + timedelta(days=800))
    demo_window.resize(911, 500)
    spared, *others = app.privacy.expired_people()
    demo_window.context.drafts.save("note:1", {"text": f"Écrire à {others[0].email}"})

    demo_window.go_to(PeopleToEraseRoute())
    dialog = activate_modal(demo_window)
    user.press("Space")  # unticks the first person
    for key in ("people", "requests", "years", "lapsed"):
        dialog.choose(key)
        settle(demo_window)
        assert_no_cut_text(dialog, allow_elided=True)

    # Return closes the erasure dialog without erasing. A double click on its button erases once.
    for is_confirmed in (False, True):
        dialog.section("lapsed").erase.click()
        erasure_dialog = activate_modal(demo_window)
        assert isinstance(erasure_dialog, ErasureDialog)
        assert_within_reach(erasure_dialog)
        if is_confirmed:
            user.double_click(erasure_dialog.erase)
        else:
            user.press("Return")
        settle(demo_window)
        assert len(app.privacy.expired_people()) == (1 if is_confirmed else 1 + len(others))

    assert [row.id for row in dialog.section("lapsed").model.rows] == [spared.id]
    assert not demo_window.context.drafts.names()
    dialog.reject()


def test_clicking_a_section_shows_it_and_gives_it_the_focus(demo_window: MainWindow, user: SimulatedUser) -> None:
    demo_window.go_to(PersonalDataRoute())
    dialog = activate_modal(demo_window)
    shown = {key: entry for key, entry in dialog._buttons.items() if entry.isVisible()}
    assert dialog._buttons.keys() - shown.keys() <= {"classes", "kept_items"}  # these sections are hidden while empty
    for key, entry in shown.items():
        user.click(entry)
        assert dialog.stack.currentWidget() is dialog.section(key)
    assert dialog.section("years").isAncestorOf(dialog.focusWidget())
    user.press("Esc")
    assert QApplication.activeModalWidget() is None


def test_outside_contacts_always_have_a_retention_period_since_a_payer_may_be_one(demo_window: MainWindow) -> None:
    for feature in ("press", "charters", "gifts"):
        dialog = demo_window.show_settings("years")
        assert RetentionCategory.OUTSIDER in activate_modal(demo_window).section("years").form.fields
        dialog.reject()
        demo_window.context.opened.association.set_feature_enabled(feature, False)
        settle(demo_window)
    dialog = demo_window.show_settings("years")
    assert activate_modal(demo_window).section("years").form.fields.keys() == set(RetentionCategory)
    dialog.reject()


def test_the_erasure_dialog_can_first_remove_a_current_contact(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = demo_window.context.opened
    firm = next(payer for payer in app.dues.payers() if payer.people)
    person = NewContact(first_name="Zoé", last_name="Wyx", since=app.today - timedelta(days=30))
    app.members.add_contact(AddContact(organisation_id=firm.party_id, contact=person))
    contact = find_person(app, "Zoé Wyx")

    dialog = ErasureDialog(demo_window, demo_window.context, [contact], lambda: None)
    dialog.open()
    settle(demo_window)
    assert not dialog.erase.isVisible()

    user.click(dialog.remove_contacts)
    settle(demo_window)
    assert dialog.erase.isVisible()
    assert dialog.erase.isEnabled()
    dialog.reject()
