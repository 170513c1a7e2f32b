"""Explain the ways in which a member can leave the list, and let the user choose one."""

from __future__ import annotations

import enum
from collections.abc import Callable, Mapping, Sequence

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QRadioButton, QWidget

from secretariat.core.i18n import N_, _
from secretariat.features.members_tab.rows import MemberRow
from secretariat.ui import theme
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import column, label, row


class Removal(enum.Enum):
    """List the ways to remove a member, as (title, explanation)."""

    DEPARTURE = (
        N_("Record a departure"),
        N_("For someone who resigns or does not come back. The record and the payments are kept, under “Former”."),
    )
    OTHER_REASON = (
        N_("Record a departure for another reason"),
        N_("For example a striking off, an exclusion or a death. The record is kept too."),
    )
    ARCHIVE = (N_("Archive"), N_("The record is hidden from the lists. The filter “Archived records” shows it again."))
    DELETE = (
        N_("Delete"),
        N_("For a record created by mistake. It cannot be deleted if a payment or a meeting refers to it."),
    )


class RemovalDialog(ModalDialog):
    """Offer some ways to remove members, with the first one selected, and run the callback of the one chosen."""

    help_page = "depart"

    def __init__(
        self, parent: QWidget, members: Sequence[MemberRow], ways: Mapping[Removal, Callable[[], object]]
    ) -> None:
        if len(members) == 1:
            title = _("Remove {name}", name=members[0].name)
        else:
            title = _("Remove {count} members", count=len(members))
        look = theme.current()
        super().__init__(parent, title, size=QSize(look.px(620), look.px(160 + 70 * len(ways))))

        self._ways = ways
        self.choices: dict[Removal, QRadioButton] = {}
        for way in ways:
            text, explanation = way.value
            choice = QRadioButton(_(text))
            choice.setAccessibleDescription(_(explanation))
            self.choices[way] = choice
            self.body.addLayout(
                column(choice, row(label(_(explanation), "small", wrap=True), margins=(26, 0, 0, 0)), spacing=2)
            )

        self.body.addStretch(1)
        self.add_form_buttons(_("Continue"), icon="", on=self._start_chosen_way, is_default=True)
        first_choice = next(iter(self.choices.values()))
        first_choice.setChecked(True)
        first_choice.setFocus()

    def _start_chosen_way(self) -> None:
        chosen_way = next(way for way, choice in self.choices.items() if choice.isChecked())
        self.accept()
        self._ways[chosen_way]()
