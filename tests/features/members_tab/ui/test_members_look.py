"""Test that the members' screens have accessible names and no cut text."""

# ruff: noqa: F811  (fixtures are asked for by name)

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QWidget

from secretariat.features.members_tab.member_display_status import MemberStatus
from secretariat.features.members_tab.ui.address_labels_dialog import AddressLabelsDialog
from secretariat.features.members_tab.ui.bulk_edit_dialog import BulkEditDialog
from secretariat.features.members_tab.ui.contact_dialog import open_contact_dialog
from secretariat.features.members_tab.ui.membership_cards_dialog import MembershipCardsDialog
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.features.members_tab.ui.state_dialogs import open_state_change_dialog
from secretariat.features.members_tab.ui.table_columns import build_member_columns
from secretariat.ui.theme import Theme
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.members_sample import app, page, settle  # noqa: F401

# The page is what the window leaves below its header.
SIZES = [(1366, 719), (1366, 639), (900, 451)]


def assert_accessible_and_uncut(widget: QWidget) -> None:
    assert_accessible(widget)
    assert_no_cut_text(widget, allow_elided=True)


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("size", SIZES)
def test_the_list_and_the_inspector_are_accessible_and_uncut(
    page: MembersPage, app_theme: Theme, qtbot: Any, size: tuple[int, int], scheme: str
) -> None:
    app_theme.choose(scheme=scheme)
    page.resize(*size)
    page.page_layout.open_panel()
    settle(page, qtbot)
    assert_accessible_and_uncut(page)

    # Selecting all the rows shows the bar of bulk actions.
    page.view.selectAll()
    settle(page, qtbot)
    assert_accessible_and_uncut(page)


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("size", SIZES)
def test_the_editor_of_a_member_is_accessible_and_uncut(
    page: MembersPage, app_theme: Theme, qtbot: Any, size: tuple[int, int], scheme: str
) -> None:
    app_theme.choose(scheme=scheme)
    page.resize(*size)
    page.edit_record()
    settle(page, qtbot)
    assert page.editing.editor is not None
    assert_accessible_and_uncut(page)


@pytest.mark.parametrize("scheme", ["light", "dark"])
@pytest.mark.parametrize("size", SIZES)
def test_the_editor_of_a_new_member_is_accessible_and_uncut_even_with_errors(
    page: MembersPage, app_theme: Theme, qtbot: Any, size: tuple[int, int], scheme: str
) -> None:
    app_theme.choose(scheme=scheme)
    page.resize(*size)
    page.new_record()
    settle(page, qtbot)
    editor = page.editing.editor
    assert editor is not None
    assert_accessible_and_uncut(page)

    # Submitting the empty form shows its errors.
    editor.submit()
    settle(page, qtbot)
    assert_accessible_and_uncut(page)


def test_larger_text_cuts_nothing(page: MembersPage, app_theme: Theme, qtbot: Any) -> None:
    app_theme.choose(text_size=125)
    page.new_record()
    settle(page, qtbot)
    assert_accessible_and_uncut(page)


def test_the_dialogs_are_accessible_and_uncut(page: MembersPage, qtbot: Any) -> None:
    rows = page.view.shown_rows()[:3]
    row = rows[0]
    for make in (
        lambda: BulkEditDialog(page, rows, "channel").begin(),
        lambda: open_contact_dialog(page, row.id, row.name, None),
        lambda: open_state_change_dialog(page, [row]),
        lambda: AddressLabelsDialog(page, rows).begin(),
        lambda: MembershipCardsDialog(page, page.context, [row.id for row in rows]).begin(),
    ):
        dialog = make()
        assert dialog is not None
        settle(page, qtbot)
        assert_accessible_and_uncut(dialog)
        dialog.reject()
        settle(page, qtbot)


def test_a_screen_reader_gets_the_status_in_words(page: MembersPage) -> None:
    position = [column.key for column in page.model.columns].index("status")
    accessible_text = page.model.index(0, position).data(Qt.ItemDataRole.AccessibleTextRole)
    assert page.model.columns[position].text(page.view.shown_rows()[0]) in accessible_text.split(" ", 1)[1]


def test_f6_goes_from_toolbar_to_list_to_panel(page: MembersPage) -> None:
    assert page.focus_areas() == [page.header, page.toolbar, page.view, page.right]


def test_only_the_dues_column_says_that_no_dues_were_requested(page: MembersPage) -> None:
    row = replace(page.model.rows[0], status=MemberStatus.NOT_CALLED)
    columns = {column.key: column for column in build_member_columns(lambda: page.setting)}
    assert [columns[key].text(row) for key in ("status", "dues")] == ["Actif", "non demandée"]
