"""Build the context menu of a participant in the check-in panel."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.ui.participant_actions import ParticipantMenuEntry, add_menu_entries
from secretariat.ui.permissions import with_permission
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu

_DIRECT_ENTRIES = 4  # with the check-in, two submenus and « Désinscrire », the menu has eight entries


def create_checkin_menu(panel: QWidget) -> PlainMenu:
    """Create an empty popup menu that is deleted when it closes."""
    menu = PlainMenu(panel)
    menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
    return menu


def build_participant_menu(
    panel: QWidget,
    registration: RegistrationRow,
    *,
    toggle: Callable[[RegistrationRow], None] | None,
    mark: Callable[[RegistrationRow, RegistrationState], None],
    withdraw: Callable[[RegistrationRow], None],
    extra_actions: Iterable[ParticipantMenuEntry],
) -> QMenu:
    """Build a participant's context menu; without ``toggle`` it has no check-in entry."""
    menu = create_checkin_menu(panel)
    is_here = registration.state is RegistrationState.PRESENT
    if toggle is not None:
        toggle_text = _("Cancel the check-in") if is_here else _("Check in")
        menu.addAction(toggle_text, lambda: toggle(registration), needs=Permission.SECRETARIAT)

    marks = (
        (RegistrationState.CONFIRMED, _("Confirm")),
        (RegistrationState.EXCUSED, _("Mark as excused")),
        (RegistrationState.ABSENT, _("Mark as absent")),
        (RegistrationState.REGISTERED, _("Mark as expected")),
    )
    state_entries = []
    for state, text in marks:
        # Somebody who is present can only be marked absent.
        is_offered = state is RegistrationState.ABSENT if is_here else state is not registration.state
        if is_offered:
            run = with_permission(Permission.SECRETARIAT, partial(mark, registration, state))
            state_entries.append((text, "usercheck", run))
    add_menu_entries(menu, state_entries, _("State"))
    menu.addSeparator()

    entries = list(extra_actions)
    add_menu_entries(menu, entries[:_DIRECT_ENTRIES])
    add_menu_entries(menu, entries[_DIRECT_ENTRIES:], _("More actions"))

    if registration.state is not RegistrationState.CANCELLED:
        menu.addSeparator()
        menu.addAction(_("Unregister"), lambda: withdraw(registration), needs=Permission.SECRETARIAT)
    return menu
