"""The frame of the pages that stand beside the meetings: a list at the left, one thing or its form at the right."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from PySide6.QtCore import QPoint
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QPushButton, QWidget

from secretariat.base.i18n import _
from secretariat.directory.places import Meetings
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import button, column, line, row, stacked
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.rows_view import RowsView

_WIDTH, _NARROW_WIDTH, _NARROW_BELOW = 304, 240, 1100


class Heading(QWidget):
    """A title that people typed, of any length, with a line below it and the actions at its right."""

    def __init__(self, *actions: QWidget, pill: QWidget | None = None) -> None:
        super().__init__()
        self.title, self.subtitle = ElidedLabel("", "title"), ElidedLabel("", "small")
        first = row(self.title, *filter(None, (pill,)), None, spacing=10)
        self.setLayout(row((column(first, self.subtitle, spacing=2), 1), *actions))


class BesidePage(Page):
    """Subclasses give :meth:`lay_out` their list and what it shows; a form takes the place of the latter."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context, self.app = context, context.opened
        self.editor: Editor | None = None
        self.side = Panel("surface", margins=(0,), spacing=0)
        self.back = button(_("Meetings"), "link", icon="back", on=lambda: context.go_to(Meetings()))

    def lay_out(self, top: Panel, table: RowsView, shown: QWidget, *links: QPushButton) -> None:
        """``top`` stands above the list, ``links`` below it."""
        self._list, self.right = table, stacked(shown)
        table.setSelectionMode(RowsView.SelectionMode.SingleSelection)
        table.horizontalHeader().hide()
        foot = Panel("surface", margins=(12, 4, 12, 4), spacing=0)
        foot.add(row(self.back, None, *links, spacing=4))
        self.side.add(top, line(), (table, 1), line(), foot)
        self.side.setFixedWidth(_NARROW_WIDTH)
        self.setLayout(row(self.side, line(vertical=True), (self.right, 1), spacing=0))
        self.right.lower()  # a table there comes before the list: it is what is printed and exported

    @property
    def is_editing(self) -> bool:
        return self.editor is not None and self.right.currentWidget() is self.editor

    def edit(
        self,
        form: Form,
        values: Mapping[str, Any],
        make: Callable[[dict[str, Any]], Any],
        call: Callable[[Any], Any],
        *,
        title: str,
        subtitle: str = "",
        draft: str,
        then: Callable[[Any], Any] | None = None,
        verb: str = "",
    ) -> None:
        """Open a form: ``make`` gives its request, ``call`` records it, ``then`` is given what that answers."""
        if self.editor is not None:
            self.leave_editor()
            self.right.removeWidget(self.editor)
            self.editor.deleteLater()
        editor = self.editor = Editor(form, make, title=title, verb=verb or _("Record"), drafts=self.context.drafts)
        editor.subtitle.setWordWrap(len(subtitle) > 50)

        def done(answer: Any) -> None:
            editor.close_recorded()
            if then is not None:
                then(answer)

        editor.recorded.connect(lambda command: editor.carry_out(self.context, command, call, done))
        editor.closed.connect(self._show_again)
        self.right.addWidget(editor)
        self.right.setCurrentWidget(editor)
        editor.begin(values, subtitle=subtitle, draft_name=draft)

    def leave_editor(self) -> bool:
        """Close the form, keeping what was typed; false when none is open."""
        if self.editor is None or not self.is_editing:
            return False
        self.editor.close_keeping()
        return True

    def do(self, work: Callable[[], Any], then: Callable[[Any], Any] | None = None) -> None:
        """One action without a form."""
        act(self.context, lambda _progress: work(), on_done=then, owner=self)

    def resting_place(self) -> QWidget:
        """Where the cursor goes when a form is closed."""
        return self._list

    def activate(self) -> None:
        if not self.is_editing:
            self._list.setFocus()

    def step_back(self) -> None:
        """Échap: from a form to what it is about, then to the list."""
        if not self.leave_editor():
            self._list.setFocus()

    def areas(self) -> list[QWidget]:
        return [self.side, self.right]

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.side.setFixedWidth(_NARROW_WIDTH if self.width() < _NARROW_BELOW else _WIDTH)

    def _show_again(self) -> None:
        if self.is_editing:
            is_choosing = self._list.hasFocus()
            self.right.setCurrentIndex(0)
            (self._list if is_choosing else self.resting_place()).setFocus()


def naming(key: str, known: Any) -> dict[str, Any]:
    """What a request says of the row that it changes: its id under ``key``, and its version; nothing for a new one."""
    return {} if known is None else {key: known.id, "version": known.version}


def below(menu: QMenu, at: QWidget) -> None:
    """Open a menu under its button."""
    menu.popup(at.mapToGlobal(QPoint(0, at.height() + 4)))
