"""Show the current value of a merge field and where to edit it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.mail.text.template_engine import find_merge_field
from secretariat.features.mail.ui.template_editor.popup_base import EditorPopup
from secretariat.ui.widgets.basic_controls import button, label, row


class FieldOriginPopup(EditorPopup):
    """Show a merge field's value without taking the focus; ``edit_requested`` carries the field name."""

    edit_requested = Signal(str)

    def __init__(self, name: str, values: Mapping[str, Any], parent: QWidget) -> None:
        field = find_merge_field(name)
        assert field is not None
        super().__init__(_(field.label), parent)
        self.content.addWidget(label(str(values.get(name, "")) or _("Nothing is known here"), wrap=True))
        if field.origin is not None:
            self.open = button(_("Open"), "link", on=self._on_open_clicked, compact=True)
            self.content.addLayout(row(label(_(field.origin.label), "small"), None, self.open))
        self._name = name

    def _on_open_clicked(self) -> None:
        self.close()
        self.edit_requested.emit(self._name)
