"""Let the user step to a recipient of each variant of the text."""

from __future__ import annotations

from collections.abc import Mapping

from PySide6.QtCore import QSignalBlocker, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.ui.widgets.basic_controls import (
    clear_layout,
    label,
    row,
    set_shown,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.segmented_control import SegmentedControl

_MAX_SEGMENTS = 3


class TextVariantSelector(QWidget):
    """List the variants of the text with their recipient counts; ``chosen`` carries a variant's name."""

    chosen = Signal(str)
    changed = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._title = label("", "small")
        self._choice = row()
        self._counts: Mapping[str, int] = {}
        self._segment: SegmentedControl | None = None
        self._combo = with_accessible_name(ComboField(), _("Versions of the text"))
        self._combo.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)  # as far as there is room
        self._combo.currentTextChanged.connect(self._combo.setToolTip)
        self._combo.activated.connect(lambda _index: self.chosen.emit(self._combo.value()))
        self.setLayout(row(self._title, self._choice, self._combo))
        self.hide()

    def show_variants(self, counts: Mapping[str, int], title: str) -> None:
        """Show the recipient count of each text variant; hide the selector if there is only one."""
        set_shown(self, len(counts) > 1)
        self._title.setText(
            title or ngettext("{count} version of the text", "{count} versions of the text", len(counts))
        )
        if counts == self._counts:
            return

        self._counts = dict(counts)
        clear_layout(self._choice)
        self._combo.set_options([(name, f"{count} · {name}") for name, count in counts.items()])
        self._combo.setCurrentIndex(0)

        self._segment = None
        if 0 < len(counts) <= _MAX_SEGMENTS:
            options = [(name, _("{name}: {value}", name=name, value=count)) for name, count in counts.items()]
            self._segment = SegmentedControl(options, name=_("Versions of the text"))
            self._segment.chosen.connect(self.chosen)
            self._choice.addWidget(self._segment)
        self.changed.emit()

    def set_current(self, name: str) -> None:
        """Highlight the previewed variant without emitting ``chosen``."""
        if name in self._counts:
            self._combo.set_value(name)
            if self._segment is not None:
                with QSignalBlocker(self._segment):
                    self._segment.choose(name)

    def fit(self, width: int) -> bool:
        """Shrink to a width by dropping the title, then using a combo box; return whether it fits."""
        part = self._segment if self._segment and self._segment.sizeHint().width() <= width else self._combo
        for widget in (self._segment, self._combo):
            if widget is not None:
                widget.setVisible(widget is part)
        remaining = width - part.sizeHint().width()
        self._title.setVisible(remaining >= self._title.sizeHint().width() + self._choice.spacing())
        return remaining >= 0
