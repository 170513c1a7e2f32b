"""Provide the master-detail page frame: a list on the left, a record or its form on the right."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import column, divider_line, make_stack, row
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.validated_form_grid import FormWidget

_WIDTH = 304
_NARROW_WIDTH = 240
_NARROW_BELOW = 1100


class DetailHeading(QWidget):
    """Show a user-entered title of any length, with a subtitle below and action buttons on the right."""

    def __init__(self, *actions: QWidget, pill: QWidget | None = None) -> None:
        super().__init__()
        self.title = ElidedLabel("", "title")
        self.subtitle = ElidedLabel("", "small")
        pills = [] if pill is None else [pill]
        title_row = row(self.title, *pills, None, spacing=10)
        self.setLayout(row((column(title_row, self.subtitle, spacing=2), 1), *actions))

    def set_texts(self, title: str, subtitle: str) -> None:
        self.title.setText(title)
        self.subtitle.setText(subtitle)


class MasterDetailPage(Page):
    """Show a list beside a detail widget, which a form replaces during editing.

    Subclasses pass both to :meth:`build_layout`.
    """

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.app = context.opened
        self.editor: FormPanel | None = None
        self.side = Panel("surface", margins=(0,), spacing=0)

    def build_layout(
        self, header: PageHeader, top: Panel, table: RowTableView, detail_widget: QWidget, *links: QPushButton
    ) -> None:
        """Build the page layout, with ``top`` above the list and ``links`` below it."""
        self._list = table
        self._detail_widget = detail_widget
        self.right = make_stack(detail_widget)
        table.setSelectionMode(RowTableView.SelectionMode.SingleSelection)
        table.horizontalHeader().hide()

        foot = Panel("surface", margins=(12, 4, 12, 4), spacing=0)
        foot.add(row(*links, None, spacing=4))
        self.side.add(top, divider_line(), (table, 1), divider_line(), foot)
        self.side.setFixedWidth(_NARROW_WIDTH)

        self.header = header
        body = row(self.side, divider_line(vertical=True), (self.right, 1), spacing=0)
        self.setLayout(column(header, (body, 1), spacing=0))
        self.right.lower()  # a table there comes before the list: it is what is printed and exported

    @property
    def is_editing(self) -> bool:
        return self.editor is not None and self.right.currentWidget() is self.editor

    def open_editor(
        self,
        form: FormWidget,
        values: Mapping[str, Any],
        build_command: Callable[[dict[str, Any]], Any],
        call: Callable[[Any], Any],
        *,
        title: str,
        subtitle: str = "",
        draft: str,
        then: Callable[[Any], Any] | None = None,
    ) -> None:
        """Open a form in place of the detail widget.

        Args:
            build_command: Builds the command from the form values.
            call: Service method that runs the command.
            draft: Name under which unsaved input is stored.
            then: Called with the result of ``call``.
        """
        if self.editor is not None:
            self.leave_editor()
            self.right.removeWidget(self.editor)
            self.editor.deleteLater()

        editor = FormPanel(form, build_command, title=title, verb=_("Save"), drafts=self.context.drafts)
        self.editor = editor

        def on_done(result: Any) -> None:
            editor.close_after_save()
            if then is not None:
                then(result)

        editor.recorded.connect(lambda command: editor.execute_command(self.context, command, call, on_done))
        editor.closed.connect(self._on_editor_closed)
        self.right.addWidget(editor)
        self.right.setCurrentWidget(editor)
        editor.begin(values, subtitle=subtitle, draft_name=draft)

    def leave_editor(self) -> bool:
        """Close the form and keep its input as a draft. Return False if no form is open."""
        if self.editor is None or not self.is_editing:
            return False
        self.editor.close_keeping()
        return True

    def run_action(self, work: Callable[[], Any], then: Callable[[Any], Any] | None = None) -> None:
        """Run ``work`` in the background and pass its result to ``then``."""
        act(self.context, lambda _progress: work(), on_done=then, owner=self)

    def get_default_focus_widget(self) -> QWidget:
        """Return the widget that receives the focus when a form closes."""
        return self._list

    def activate(self) -> None:
        """Focus the list, unless a form is being edited."""
        if not self.is_editing:
            self._list.setFocus()

    def on_escape(self) -> None:
        """Handle Escape: close the open form, or else focus the list."""
        if not self.leave_editor():
            self._list.setFocus()

    def focus_areas(self) -> list[QWidget]:
        return [self.header, self.side, self.right]

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Narrow the side list when the page is narrow."""
        super().resizeEvent(event)
        self.side.setFixedWidth(_NARROW_WIDTH if self.width() < _NARROW_BELOW else _WIDTH)

    def _on_editor_closed(self) -> None:
        if self.is_editing:
            list_has_focus = self._list.hasFocus()
            self.right.setCurrentWidget(self._detail_widget)
            focus_target = self._list if list_has_focus else self.get_default_focus_widget()
            focus_target.setFocus()


def build_identity_kwargs(key: str, record: Any) -> dict[str, Any]:
    """Return the command arguments that identify the edited record: its id under ``key`` and its version.

    Return an empty dict for a new record (None).
    """
    return {} if record is None else {key: record.id, "version": record.version}
