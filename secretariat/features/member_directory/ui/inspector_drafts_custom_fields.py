"""Provide optional parts of the member inspector: drafts, a suggested phone number, custom fields."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QWidget

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.member_directory.rows import PhoneSuggestion
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    set_layout_spacing,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel

_MAX_TITLE_WIDTH = 132

DraftAction = tuple[str, Callable[[], object]]


class MemberDraftList(QWidget):
    """Show one line with a Resume button per draft. Hidden when there is no draft."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._lines = column(spacing=2)
        self.setLayout(self._lines)
        self.hide()

    def set_drafts(self, drafts: list[DraftAction]) -> None:
        """Replace the listed drafts, and hide the widget if there are none."""
        clear_layout(self._lines)
        for text, on_resume in drafts:
            resume = button(_("Resume"), "link", compact=True, on=on_resume, tip=_("Go on with what was typed"))
            resume.setAccessibleDescription(text)
            line = wrap_layout(row(ThemedIcon("edit", "warn", 16), (ElidedLabel(text, "small"), 1), resume, spacing=6))
            self._lines.addWidget(line)
        self.setVisible(bool(drafts))


class PhoneSuggestionPanel(Panel):
    """Suggest adding a phone number from an e-mail signature to its contact."""

    def __init__(self, add: Callable[[], object]) -> None:
        super().__init__("soft", margins=(12, 8, 8, 4), spacing=0)
        self._message, self.add_button = label("", "small", wrap=True), button("", "link", compact=True, on=add)
        self.add(self._message, (self.add_button, Qt.AlignmentFlag.AlignRight))
        self.hide()

    def set_suggestion(self, new: PhoneSuggestion | None) -> None:
        """Show a suggested phone number, or hide the panel for None."""
        if new is not None:
            self._message.setText(
                _(
                    "{name} signs with a number that the record does not have: {number}.",
                    name=new.contact.name,
                    number=locale_formatting.format_phone(new.number),
                )
            )
            replacing = new.replaced_number and _(
                "Put it in the place of {number}", number=locale_formatting.format_phone(new.replaced_number)
            )
            self.add_button.setText(replacing or _("Add to the contact"))
        self.setVisible(new is not None)


class CustomFieldValuesPanel(QWidget):
    """Show field titles and values in two columns."""

    def __init__(self) -> None:
        super().__init__()
        self._grid = QGridLayout(self)
        set_layout_spacing(self._grid, spacing=4)
        self._grid.setHorizontalSpacing(12)
        self._grid.setColumnStretch(1, 1)
        self._values: Mapping[str, str] | None = None

    def set_values(self, values: Mapping[str, str]) -> None:
        """Show the values by field title, or a placeholder if there are none."""
        if values == self._values:
            return
        self._values = values
        clear_layout(self._grid)
        for index, (title, text) in enumerate(values.items()):
            title_label = ElidedLabel(title, "small")
            title_label.setFixedWidth(min(_MAX_TITLE_WIDTH, title_label.sizeHint().width() + 4))
            self._grid.addWidget(title_label, index, 0)
            self._grid.addWidget(ElidedLabel(text), index, 1)
        if not values:
            self._grid.addWidget(label(_("None is filled in."), "small"), 0, 0, 1, 2)
        show_added_widgets(self._grid)
