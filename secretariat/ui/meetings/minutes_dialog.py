"""The sheet in which one fact of the minutes is added or put right."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal, StaleRecord
from secretariat.base.i18n import _
from secretariat.ui.act import act, send
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.widgets.basics import button, column
from secretariat.ui.widgets.editor import overtaken
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.recording import point_at, recorded_command


class FactDialog(SheetDialog):
    """Fill ``form``, then :meth:`ask`."""

    def __init__(
        self, context: UiContext, parent: QWidget, title: str, subtitle: str = "", *, height: int = 300
    ) -> None:
        super().__init__(parent, title, subtitle, size=QSize(600, context.theme.px(height)))
        self._context = context
        self._make: Callable[[dict[str, Any]], Any] = dict
        self._call: Callable[[Any], object] = id
        self.form, self.fault = Form(), ResultStrip("bad", "")
        fields = Panel("surface", margins=(0,))
        fields.add(self.form, None)
        self.body.addLayout(column((ScrollColumn(fields), 1), self.fault))
        self.body.setContentsMargins(26, 4, 26, 8)
        self.add_button(_("Cancel"), on=self.reject)
        self.verb = self.add_button(_("Save"), "primary", icon="check", on=self.submit, is_default=True)
        self.form.submitted.connect(self.submit)

    def offer(self, text: str, call: Callable[[], object], icon: str = "trash") -> None:
        """Another thing to do about the fact, at the left."""

        def do() -> None:
            act(self._context, lambda _p: call(), on_done=self._done, on_refused=self._refused, owner=self)

        self.other = button(text, "quiet", icon=icon, on=do)
        self.footer.insertWidget(0, self.other)

    def ask(
        self,
        name: str,
        values: dict[str, Any],
        make: Callable[[dict[str, Any]], Any],
        call: Callable[[Any], object],
        first: str = "",
    ) -> FactDialog:
        """Open on these values: ``make`` builds the command from what is typed, ``call`` has it carried out.

        What is typed and not recorded is kept under ``name``.
        """
        self._make, self._call = make, call
        self.form.set_values(values)
        self.keep_typed(self._context.drafts, name, self.form)
        self.open()
        if first:
            self.form.focus(first)
        else:
            self.form.focus_first_empty()
        return self

    def submit(self) -> None:
        """Record it, or say what is wrong."""
        command = recorded_command(self.form, self._make, on_refused=self._refused)
        if command is not None:
            form, call = self.form, self._call
            send(self._context, form, command, call, on_done=self._done, on_refused=self._refused, owner=self)

    def _done(self, _answer: object) -> None:
        self.accept()

    def _refused(self, refusal: Refusal) -> None:
        if point_at(self.form, refusal):
            self.form.focus(self.form.wrong_keys()[0])
        else:
            self.fault.set_result("bad", overtaken() if isinstance(refusal, StaleRecord) else str(refusal))
