"""Test merging, changing employer and saving lists in the window."""

# ruff: noqa: F811  (fixtures are asked for by name)

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QDialog, QLabel, QPushButton

from secretariat.core.locale_formatting import format_money
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.routes import DuplicatesRoute, UnmergeRoute
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.contact_dialog import open_contact_dialog
from secretariat.features.members_tab.ui.contact_handover import ContactHandoverCard
from secretariat.features.members_tab.ui.employer_change_dialog import open_employer_change_dialog
from secretariat.features.members_tab.ui.merge_dialogs import MergeDialog, open_merge_dialog
from secretariat.features.members_tab.ui.page import MembersPage
from tests.helpers.services.events import draft
from tests.helpers.ui.layout_checks import assert_no_cut_text, assert_within_reach
from tests.helpers.ui.members_sample import app, page, settle  # noqa: F401
from tests.helpers.ui.simulated_user import SimulatedUser


def wait_for_dialog(user: SimulatedUser) -> Any:
    """Wait, then return the only visible dialog."""
    user.wait(600)
    (dialog,) = (
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog) and widget.isVisible()
    )
    return dialog


def list_up_to_date_firms(page: MembersPage) -> list[MemberRow]:
    return [row for row in page.view.shown_rows() if row.kind is PartyKind.ORGANISATION and row.is_up_to_date]


def test_duplicates_are_reviewed_with_the_keyboard_and_a_double_keypress_merges_once(
    page: MembersPage, user: SimulatedUser
) -> None:
    first, second = list_up_to_date_firms(page)[:2]
    for row in (first, second):
        page.app.members.add_member(
            AddMember(
                name=f"{row.name} SAS",
                siret=row.siret,
                category_id=row.category_id,
                street="1, rue Neuve",
                postcode=row.postcode,
                city=row.city,
            )
        )

    # Merge the first pair.
    page.go_to(DuplicatesRoute())
    dialog = wait_for_dialog(user)
    assert_no_cut_text(dialog, allow_elided=True)
    assert [*dialog.field_chooser.value_buttons][:2] == ["name", "address"]

    # Choose the kept record's name, then the duplicate's address.
    user.press("Left", "Return", "Left", "Right")
    user.press_twice("Ctrl+Return")
    (merge,) = page.app.merge.merges()
    kept = page.app.members.member(first.id)
    assert (kept.name, kept.street) == (first.name, "1, rue Neuve")

    # Mark the second pair as distinct.
    dialog = wait_for_dialog(user)
    assert dialog.comparison.kept.id == second.id
    user.click(dialog.swap)
    assert dialog.comparison.absorbed.id == second.id
    user.click(dialog.distinct_button)
    assert not page.app.members.duplicates()

    # Separate the first pair again.
    page.go_to(UnmergeRoute(merge.id))
    assert wait_for_dialog(user).unmerge_button.isEnabled()
    user.press("Ctrl+Return")
    user.wait(200)
    assert page.view.current_row().id == merge.absorbed_id


def test_the_due_to_keep_follows_the_kept_record_until_the_user_chooses_one(page: MembersPage, qtbot: Any) -> None:
    app = page.app

    # Find two firms whose latest dues differ in amount.
    latest = [due for row in list_up_to_date_firms(page)[:20] for due in app.overview.detail(row.id).dues[:1]]
    by_amount = {due.called: due for due in latest if due.year == max(other_due.year for other_due in latest)}
    calls = {due.party_id: due for due in [*by_amount.values()][:2]}
    one, other = calls
    dialog = MergeDialog(page, app.merge.compare(one, other, kept_id=one))
    dialog.open()

    def swap() -> int:
        absorbed = dialog.comparison.absorbed.id
        dialog.swap.click()
        qtbot.waitUntil(lambda: dialog.comparison.kept.id == absorbed)
        return dialog.duplicate_due_boxes[0].kept_due_id

    assert [dialog.duplicate_due_boxes[0].kept_due_id, swap()] == [calls[one].id, calls[other].id]
    label = dialog.duplicate_due_boxes[0].choices[calls[other].id].accessibleName()
    assert label.startswith(f"{format_money(calls[other].called, 'EUR')} · {dialog.comparison.kept.name}")

    dialog.duplicate_due_boxes[0].choices[calls[one].id].click()
    assert [swap(), swap()] == [calls[one].id] * 2
    dialog.reject()


def test_merging_a_person_with_a_firm_offers_to_make_her_its_contact(page: MembersPage, user: SimulatedUser) -> None:
    firm = list_up_to_date_firms(page)[0]
    notices = []
    nasri = AddMember(kind=PartyKind.PERSON, last_name="Nasri", category_id=firm.category_id)
    person = page.app.members.add_member(nasri)
    page.context.notices.posted.connect(notices.append)
    user.wait(200)

    open_merge_dialog(page, firm.id, person)
    user.wait()
    assert notices[-1].action == "Ajouter la personne comme contact"

    notices[-1].on_action()
    user.click(wait_for_dialog(user).record)
    assert page.app.members.member(person).represents[0].organisation_id == firm.id


def test_typing_a_known_contact_at_another_firm_offers_a_change_of_employer_with_the_input(
    page: MembersPage, user: SimulatedUser
) -> None:
    left, joined = list_up_to_date_firms(page)[:2]
    contact = page.app.members.member(left.id).contacts[0]
    form = open_contact_dialog(page, joined.id, joined.name, None).form
    for key, text in (("first_name", contact.first_name), ("last_name", contact.last_name), ("function", "DSI")):
        user.type(text, into=form.fields[key].control)
    user.wait(400)
    assert form.fields["last_name"].message == f"{contact.name} est déjà un contact chez {left.name}."

    user.click(form.fields["last_name"].findChild(QPushButton))
    dialog = wait_for_dialog(user)
    assert_within_reach(dialog)

    user.type("il@ailleurs.example")
    user.press("Return")
    assert dialog.isVisible()  # what is to be settled is read first
    user.press("Ctrl+Return")
    arrived = page.app.members.member(joined.id).contacts[-1]
    assert (arrived.person_id, arrived.function, arrived.email) == (contact.person_id, "DSI", "il@ailleurs.example")
    assert not page.context.drafts.names()


def test_active_filters_are_saved_as_a_list_that_follows_later_changes(page: MembersPage, user: SimulatedUser) -> None:
    page.toolbar.chips.choose("late")
    page.filtering.set_field_filter("category", str(page.view.shown_rows()[0].category_id))
    shown = page.view.shown_rows()

    actions = page.toolbar.build_chip_menu("").actions()
    next(action for action in actions if action.text().startswith("Enregistrer la liste")).trigger()
    assert wait_for_dialog(user).form.fields["criteria"].control.count.text().startswith(f"{len(shown)} adhérent")

    user.type("Petits retards")
    user.press("Return")
    user.wait(200)
    assert page.toolbar.fields[""].text().strip() == "Petits retards"
    assert page.view.shown_rows() == shown
    assert page.toolbar.build_chip_menu("").actions()[0].text() == f"Petits retards ({len(shown)})"

    page.app.members.archive_members([shown[0].id])
    user.wait(200)
    assert page.view.shown_rows() == shown[1:]

    page.app.members.remove_saved_list(page.filtering.saved.id)
    user.wait(200)
    assert page.filtering.format_active_filters() == ""
    assert not any(row.has_left for row in page.view.shown_rows())


@pytest.mark.parametrize("key", ["Return", "Tab"])
def test_return_or_tab_chooses_the_only_matching_firm(page: MembersPage, user: SimulatedUser, key: str) -> None:
    left = list_up_to_date_firms(page)[0]
    joined = max(list_up_to_date_firms(page)[1:], key=lambda firm: len(firm.name))
    open_employer_change_dialog(page, page.app.members.member(left.id).contacts[0].id)
    user.wait(300)
    user.type(joined.name[:-2])
    user.press(key)
    assert wait_for_dialog(user).form.value("organisation_id") == joined.id
    wait_for_dialog(user).reject()


def test_with_several_matching_firms_return_keeps_the_list_open_until_one_is_chosen(
    page: MembersPage, user: SimulatedUser
) -> None:
    open_employer_change_dialog(page, page.app.members.member(list_up_to_date_firms(page)[0].id).contacts[0].id)
    form = wait_for_dialog(user).form
    firm_field = form.fields["organisation_id"]
    top = form.fields["since"].y()

    user.type("e")
    form.validate("organisation_id")
    assert "Plusieurs" in firm_field.message

    user.press("Return")
    assert firm_field.control.completer().popup().isVisible()

    user.press("Down", "Return")
    assert firm_field.state == "ok"
    assert form.fields["since"].y() == top
    wait_for_dialog(user).reject()


def test_employer_change_stops_asking_about_an_event_held_before_the_typed_date(
    page: MembersPage, user: SimulatedUser
) -> None:
    firm = list_up_to_date_firms(page)[0]
    contact = page.app.members.member(firm.id).contacts[0]
    event_id = page.app.events.create_event(draft(on=page.app.today + timedelta(days=7)))
    page.app.events.register(
        RegisterParticipant(event_id=event_id, person_id=contact.person_id, organisation_id=firm.id)
    )
    (registration,) = page.app.events.detail(event_id).registrations
    open_employer_change_dialog(page, contact.id)
    form = wait_for_dialog(user).form
    handover = form.findChild(ContactHandoverCard)
    assert registration.id in handover.registrations

    form.focus("since")
    user.press("Ctrl+A")
    user.type(f"{page.app.today + timedelta(days=14):%d/%m/%Y}")
    user.press("Tab")
    assert registration.id not in handover.registrations
    wait_for_dialog(user).reject()


def test_return_in_the_merge_picker_compares_with_the_highlighted_record(
    page: MembersPage, user: SimulatedUser
) -> None:
    page.actions_.merge_with(list_up_to_date_firms(page)[0])
    picker = wait_for_dialog(user)
    user.type("a")
    assert picker.model.rowCount() > 1
    user.press("Return")
    assert isinstance(wait_for_dialog(user), MergeDialog)
    wait_for_dialog(user).reject()


def test_the_dialog_says_that_credit_notes_stay(page: MembersPage) -> None:
    one, other = (row.id for row in list_up_to_date_firms(page)[:2])
    dialog = MergeDialog(page, page.app.merge.compare(one, other, kept_id=one))
    dialog.open()
    assert any("avoirs émis resteront" in label.text() for label in dialog.findChildren(QLabel))
    dialog.reject()
