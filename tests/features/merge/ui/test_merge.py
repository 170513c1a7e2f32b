"""Merging, changing firm and saved lists, by the keys."""

# ruff: noqa: F811  (fixtures are asked for by name)

from __future__ import annotations

from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QDialog, QLabel, QPushButton

from secretariat.core.locale_formatting import format_money
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.routes import DuplicatesRoute, UnmergeRoute
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.contact_dialog import open_contact_dialog
from secretariat.features.members_tab.ui.employer_change_dialog import open_employer_change_dialog
from secretariat.features.members_tab.ui.merge_dialogs import MergeDialog, open_merge_dialog
from secretariat.features.members_tab.ui.page import MembersPage
from tests.helpers.ui.layout_checks import assert_no_cut_text, assert_within_reach
from tests.helpers.ui.members_sample import app, page, settle  # noqa: F401
from tests.helpers.ui.simulated_user import SimulatedUser


def front(user: SimulatedUser) -> Any:
    """Wait, then return the only visible dialog."""
    user.wait(600)
    (dialog,) = (
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog) and widget.isVisible()
    )
    return dialog


def firms(page: MembersPage) -> list[MemberRow]:
    return [row for row in page.view.shown_rows() if row.kind is PartyKind.ORGANISATION and row.is_up_to_date]


def test_twins_are_gone_through_by_the_keys_and_a_key_struck_twice_merges_once(
    page: MembersPage, user: SimulatedUser
) -> None:
    first, second = firms(page)[:2]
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
    page.go_to(DuplicatesRoute())
    dialog = front(user)
    assert_no_cut_text(dialog, allow_elided=True)
    assert [*dialog.field_chooser.value_buttons][:2] == ["name", "address"]
    user.press("Left", "Return", "Left", "Right")
    user.press_twice("Ctrl+Return")
    (merge,) = page.app.merge.merges()
    kept = page.app.members.member(first.id)
    assert (kept.name, kept.street) == (first.name, "1, rue Neuve")
    dialog = front(user)
    assert dialog.comparison.kept.id == second.id
    user.click(dialog.swap)
    assert dialog.comparison.absorbed.id == second.id
    user.click(dialog.distinct_button)
    assert not page.app.members.duplicates()
    page.go_to(UnmergeRoute(merge.id))
    assert front(user).unmerge_button.isEnabled()
    user.press("Ctrl+Return")
    user.wait(200)
    assert page.view.current_row().id == merge.absorbed_id


def test_the_call_that_stays_follows_the_kept_record_until_one_is_chosen(page: MembersPage, qtbot: Any) -> None:
    app = page.app
    latest = [due for row in firms(page)[:20] for due in app.overview.detail(row.id).dues[:1]]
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


def test_a_person_and_a_firm_are_not_merged_but_attached(page: MembersPage, user: SimulatedUser) -> None:
    firm = firms(page)[0]
    notices = []
    nasri = AddMember(kind=PartyKind.PERSON, last_name="Nasri", category_id=firm.category_id)
    person = page.app.members.add_member(nasri)
    page.context.notices.posted.connect(notices.append)
    user.wait(200)
    open_merge_dialog(page, firm.id, person)
    user.wait()
    assert notices[-1].action == "Ajouter la personne comme contact"
    notices[-1].on_action()
    user.click(front(user).record)
    assert page.app.members.member(person).represents[0].organisation_id == firm.id


def test_a_known_person_typed_at_another_firm_changes_firm_with_what_was_typed(
    page: MembersPage, user: SimulatedUser
) -> None:
    left, joined = firms(page)[:2]
    he = page.app.members.member(left.id).contacts[0]
    form = open_contact_dialog(page, joined.id, joined.name, None).form
    for key, text in (("first_name", he.first_name), ("last_name", he.last_name), ("function", "DSI")):
        user.type(text, into=form.fields[key].control)
    user.wait(400)
    assert form.fields["last_name"].message == f"{he.name} est déjà un contact chez {left.name}."
    user.click(form.fields["last_name"].findChild(QPushButton))
    dialog = front(user)
    assert_within_reach(dialog)
    user.type("il@ailleurs.example")
    user.press("Return")
    assert dialog.isVisible()  # what is to be settled is read first
    user.press("Ctrl+Return")
    arrived = page.app.members.member(joined.id).contacts[-1]
    assert (arrived.person_id, arrived.function, arrived.email) == (he.person_id, "DSI", "il@ailleurs.example")
    assert not page.context.drafts.names()


def test_the_filters_in_force_are_saved_as_a_list_that_follows_the_file(page: MembersPage, user: SimulatedUser) -> None:
    page.toolbar.chips.choose("late")
    page.filtering.set_field_filter("category", str(page.view.shown_rows()[0].category_id))
    shown = page.view.shown_rows()
    next(
        action
        for action in page.toolbar.build_chip_menu("").actions()
        if action.text().startswith("Enregistrer la liste")
    ).trigger()
    assert front(user).form.fields["criteria"].control.count.text().startswith(f"{len(shown)} adhérent")
    user.type("Petits retards")
    user.press("Return")
    user.wait(200)
    assert (page.toolbar.fields[""].text().strip(), page.view.shown_rows()) == ("Petits retards", shown)
    assert page.toolbar.build_chip_menu("").actions()[0].text() == f"Petits retards ({len(shown)})"
    page.app.members.archive_members([shown[0].id])
    user.wait(200)
    assert page.view.shown_rows() == shown[1:]
    page.app.members.remove_saved_list(page.filtering.saved.id)
    user.wait(200)
    assert page.filtering.format_active_filters() == ""
    assert not any(row.has_left for row in page.view.shown_rows())


@pytest.mark.parametrize("key", ["Return", "Tab"])
def test_the_only_firm_that_is_offered_is_taken(page: MembersPage, user: SimulatedUser, key: str) -> None:
    left = firms(page)[0]
    joined = max(firms(page)[1:], key=lambda firm: len(firm.name))
    open_employer_change_dialog(page, page.app.members.member(left.id).contacts[0].id)
    user.wait(300)
    user.type(joined.name[:-2])
    user.press(key)
    assert front(user).form.value("organisation_id") == joined.id
    front(user).reject()


def test_among_several_firms_the_list_stays_and_the_chosen_one_is_told_at_once(
    page: MembersPage, user: SimulatedUser
) -> None:
    open_employer_change_dialog(page, page.app.members.member(firms(page)[0].id).contacts[0].id)
    form = front(user).form
    asked = form.fields["organisation_id"]
    top = form.fields["since"].y()
    user.type("e")
    form.validate("organisation_id")
    assert "Plusieurs" in asked.message
    user.press("Return")
    assert asked.control.completer().popup().isVisible()
    user.press("Down", "Return")
    assert (asked.state, form.fields["since"].y()) == ("ok", top)
    front(user).reject()


def test_enter_in_the_search_compares_with_the_record_that_looks_chosen(page: MembersPage, user: SimulatedUser) -> None:
    page.actions_.merge_with(firms(page)[0])
    picker = front(user)
    user.type("a")
    assert picker.model.rowCount() > 1
    user.press("Return")
    assert isinstance(front(user), MergeDialog)
    front(user).reject()


def test_the_dialog_says_that_credit_notes_stay(page: MembersPage) -> None:
    one, other = (row.id for row in firms(page)[:2])
    dialog = MergeDialog(page, page.app.merge.compare(one, other, kept_id=one))
    dialog.open()
    assert any("avoirs émis resteront" in label.text() for label in dialog.findChildren(QLabel))
    dialog.reject()
