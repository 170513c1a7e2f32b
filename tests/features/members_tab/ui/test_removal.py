"""Remove a member through « Retirer… »."""

from __future__ import annotations

from PySide6.QtWidgets import QApplication

from secretariat.core.routes import MemberRoute
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.ui.removal_dialog import Removal, RemovalDialog
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.ui.menus import click_entry, list_entries
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle


def open_removal(window: MainWindow, hands: SimulatedUser, party_id: int) -> RemovalDialog:
    window.go_to(MemberRoute(party_id))
    settle(window)
    hands.click(window.current_page().inspector.more)
    menu = QApplication.activePopupWidget()
    entries = {entry.text(): entry for entry in list_entries(menu)}
    assert not entries.keys() & {"Archiver", "Supprimer", "Enregistrer le départ…"}
    click_entry(hands, menu, entries["Retirer…"])
    hands.wait()
    dialog = QApplication.activeModalWidget()
    assert isinstance(dialog, RemovalDialog)
    return dialog


def test_a_departure_is_proposed_first_and_a_former_member_can_be_archived(
    opened: MainWindow, hands: SimulatedUser
) -> None:
    app = opened.context.opened
    member = next(row for row in app.overview.rows() if row.state is State.ACTIVE and not row.is_unpaid)
    assert list(open_removal(opened, hands, member.id).choices) == list(Removal)
    hands.press("Return")
    hands.wait()
    hands.press("Ctrl+Return")
    settle(opened)
    assert app.members.member(member.id).membership.state is State.RESIGNED
    assert list(open_removal(opened, hands, member.id).choices) == [Removal.ARCHIVE, Removal.DELETE]
    hands.press("Return")
    settle(opened)
    assert app.members.member(member.id).is_archived
