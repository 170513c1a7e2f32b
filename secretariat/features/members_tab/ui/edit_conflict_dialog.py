"""Resolve concurrent edits of a member record, field by field."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize, Signal
from PySide6.QtWidgets import QButtonGroup, QGridLayout, QRadioButton, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.features.members.rules.field_definitions import LOCATION_FACTS
from secretariat.features.members.rules.members import CHANNEL_LABELS, Channel
from secretariat.features.members_tab.ui.form_value_conversion import build_member_form_values
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

if TYPE_CHECKING:
    from secretariat.features.members_tab.ui.editor import MemberEditor
    from secretariat.features.members_tab.ui.editor_data import MemberEditorData

# Ids of the two buttons of a conflict.
_STORED = 0
_TYPED = 1

_MAX_VALUE_LENGTH = 60


class ConcurrentMemberEdits:
    """Compare what the user typed with what a colleague saved; ``conflicts`` are the keys that need a choice."""

    def __init__(self, editor: MemberEditor, fresh: MemberEditorData) -> None:
        original = build_member_form_values(editor.data)
        self.typed = editor.form.values()
        self.stored = build_member_form_values(fresh)

        different = [key for key, value in self.typed.items() if self.stored.get(key, value) != value]
        mine = {key for key in different if self.typed[key] != original.get(key)}
        self._theirs = {key for key in different if self.stored[key] != original.get(key)}

        disputed = mine & self._theirs
        if mine.intersection(LOCATION_FACTS) and self._theirs.intersection(LOCATION_FACTS):
            disputed.update(LOCATION_FACTS)  # the halves of two addresses may not make one
        self.conflicts = [key for key in different if key in disputed]

    def merge(self) -> dict[str, Any]:
        """Return the typed values with the colleague's changes over them."""
        return self.typed | {key: self.stored[key] for key in self._theirs}


class MemberConflictDialog(ModalDialog):
    """Let the user choose between the stored and the typed value of each conflicting field.

    ``resolved`` emits the values to save, by field key. Cancel returns to the form with its input intact.
    """

    resolved = Signal(object)

    def __init__(self, page: BaseMembersPage, editor: MemberEditor, fresh: MemberEditorData) -> None:
        super().__init__(
            page,
            _("This record changed while you were editing it"),
            _("Choose the value to keep for each field that you both changed."),
            size=QSize(760, 480),
        )
        self._page = page
        self._group_names = dict((*editor.data.outside_groups, *fresh.outside_groups))
        self._edits = ConcurrentMemberEdits(editor, fresh)
        self.keys = self._edits.conflicts
        self._choices: dict[str, QButtonGroup] = {}

        titles = {key: field.title.text() for key, field in editor.form.fields.items()}
        grid_widget = self._build_grid(titles)
        holder = Panel("surface", margins=(0, 0, 8, 0))
        holder.add(grid_widget, None)
        self.body.addWidget(ScrollColumn(holder), 1)

        self.add_button(_("Go back to the form"), on=self.reject)
        self.add_button(
            ngettext("Save with this choice", "Save with these choices", len(self.keys)),
            "primary",
            icon="check",
            on=self.resolve,
        )

    def _build_grid(self, titles: Mapping[str, str]) -> QWidget:
        grid_widget = QWidget()
        grid = QGridLayout(grid_widget)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setHorizontalSpacing(16)
        grid.setVerticalSpacing(10)
        grid.setColumnStretch(1, 1)
        grid.setColumnStretch(2, 1)

        for index, text in enumerate((_("Field"), _("Saved value"), _("Your value"))):
            grid.addWidget(label(text, "small"), 0, index)
        for line, key in enumerate(self.keys, start=1):
            self._add_line(grid, line, key, titles[key])
        return grid_widget

    def _add_line(self, grid: QGridLayout, line: int, key: str, title: str) -> None:
        grid.addWidget(label(title, "medium"), line, 0)

        group = QButtonGroup(self)
        options = (
            (_STORED, _("Saved value"), self._edits.stored[key]),
            (_TYPED, _("Your value"), self._edits.typed[key]),
        )
        for grid_column, (button_id, source_label, value) in enumerate(options, start=1):
            choice = QRadioButton(self._format_value(key, value))
            choice.setAccessibleName(f"{title}, {source_label}: {choice.text()}")
            group.addButton(choice, button_id)
            grid.addWidget(choice, line, grid_column)
        group.button(_TYPED).setChecked(True)
        self._choices[key] = group

    def choose(self, key: str, *, mine: bool) -> None:
        """Select the user's value (``mine``) or the stored value for a conflicting field."""
        self._choices[key].button(_TYPED if mine else _STORED).setChecked(True)

    def resolve(self) -> None:
        """Close the dialog and emit the merged values, with the selected one for each conflict."""
        values = self._edits.merge()
        for key, choice in self._choices.items():
            values[key] = self._edits.typed[key] if choice.checkedId() == _TYPED else self._edits.stored[key]
        self.accept()
        self.resolved.emit(values)

    def _format_value(self, key: str, value: Any) -> str:
        setting = self._page.setting
        if key == "college_id":
            value = next((college.name for college in setting.colleges if college.id == value), "")
        elif key == "parent_id" and value in self._group_names:
            value = self._group_names[value]
        elif key in ("parent_id", "housemate_id", "guardian") and isinstance(value, int):
            rows = self._page.model.rows
            names = {row.guardian_id: row.guardian for row in rows} | {row.id: row.name for row in rows}
            value = names.get(value)

        if isinstance(value, Channel):
            value = _(CHANNEL_LABELS[value])
        elif isinstance(value, date):
            value = locale_formatting.format_short_date(value)
        elif isinstance(value, tuple):
            value = ", ".join(value)

        text = " ".join(str(value if value is not None else "").split())
        # In a button's text, a single ampersand marks a shortcut.
        return (text[:_MAX_VALUE_LENGTH] or locale_formatting.NOTHING).replace("&", "&&")
