"""Show the checklist of a new association's first steps."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.hookspecs.dashboard import FirstStep
from secretariat.ui.permissions import restrict
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel, SectionTitle

_ROW_HEIGHT = 34


class FirstStepsCard(Panel):
    """List the first steps, each ticked or with a button. ``opened`` emits the route of the pressed one."""

    opened = Signal(object)
    dismissed = Signal()

    def __init__(self) -> None:
        super().__init__("card", margins=(16, 12, 16, 12), spacing=6)
        self.steps: tuple[FirstStep, ...] = ()
        self.buttons: dict[str, QPushButton] = {}
        self.head = SectionTitle(_("First steps"), link=_("Hide this list"), on_link=self.dismissed.emit, role="sub")
        self._rows = column(spacing=0)
        self.add(self.head, self._rows)
        self.hide()

    def show_steps(self, steps: Sequence[FirstStep]) -> None:
        """Replace the steps. Without any, the card is hidden."""
        if tuple(steps) == self.steps:
            return

        self.steps = tuple(steps)
        self.buttons = {}
        clear_layout(self._rows)
        for step in steps:
            self._rows.addWidget(self._build_row(step))
        self.setVisible(bool(steps))
        show_added_widgets(self._rows)

    def _build_row(self, step: FirstStep) -> QWidget:
        mark = ThemedIcon("checkcircle", "ok", 18) if step.is_done else ThemedIcon(step.icon, "text2", 18)
        line = row(mark, (ElidedLabel(step.title, "muted" if step.is_done else "medium"), 1), spacing=10)

        if step.is_done:
            line.addWidget(label(pgettext("first step", "Done"), "small", tone="ok"))
        else:
            action = button(step.verb, compact=True)
            action.setAccessibleDescription(step.title)
            restrict(step.route.permission, action)
            action.clicked.connect(lambda _checked=False: self.opened.emit(step.route))
            line.addWidget(action)
            self.buttons[step.key] = action

        holder = wrap_layout(line)
        holder.setMinimumHeight(_ROW_HEIGHT)
        return holder
