"""A small form over the window: it makes one request, sends it, and stays open with the sentence when it is refused."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from PySide6.QtCore import QSize

from secretariat.base.errors import Refusal, SamePayment, StaleRecord
from secretariat.base.i18n import _
from secretariat.ui.act import is_another, send
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.page import Page
from secretariat.ui.widgets.editor import Problems, overtaken
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import Panel, ScrollColumn
from secretariat.ui.widgets.recording import point_at, recorded_command


class FormDialog(SheetDialog):
    """``make`` turns the values into a request (it may raise ``Invalid``), ``send`` is called with it away from the
    GUI thread, ``then`` once it is done. Under a ``draft_name`` what is typed is kept until recorded or forgotten.
    It stands over the window of its page, or ``over`` another dialog.
    """

    def __init__(
        self,
        page: Page,
        form: Form,
        *,
        title: str,
        subtitle: str = "",
        verb: str,
        make: Callable[[dict[str, Any]], Any],
        send: Callable[[Any], Any],
        then: Callable[[], Any] | None = None,
        size: QSize | None = None,
        draft_name: str,
        over: SheetDialog | None = None,
    ) -> None:
        super().__init__(over or page, title, subtitle, size=size or QSize(640, 420))
        self._page, self._context = page, page.context
        self.form, self._make, self._send, self._then = form, make, send, then
        self._draft_name = draft_name
        form.finish()
        body = Panel("surface", margins=(0, 0, 8, 0))
        body.add(form)
        self.body.addWidget(ScrollColumn(body), 1)
        self.problems = Problems()
        self.body.addWidget(self.problems)
        self.cancel = self.add_button(_("Close"), on=self.reject)
        self.cancel.setToolTip(_("Close; what was typed is kept"))
        self.record = self.add_button(verb, "primary", icon="check", on=self.submit)
        form.submitted.connect(self.submit)
        self.problems.chosen.connect(form.focus)

    def begin(self, values: dict[str, Any]) -> None:
        """Show what the form starts from and open the dialog."""
        self.form.set_values(values)
        self.keep_typed(self._context.drafts, self._draft_name, self.form)
        self.finished.connect(lambda _result: self._page.offer_unfinished())
        self.open()
        self.form.focus_first_empty()

    def submit(self) -> None:
        """Check everything, then send the request."""
        command = recorded_command(self.form, self._make, on_wrong=self._show_points, on_refused=self.show_refusal)
        if command is not None:
            self.problems.show_points({})
            self._record(command)

    def _record(self, command: Any) -> None:
        def refused(refusal: Refusal) -> None:
            if isinstance(refusal, SamePayment) and is_another(self._context, self, refusal):
                self._record(replace(command, is_another=True))
            else:
                self.show_refusal(refusal)

        send(self._context, self.form, command, self._send, on_done=self.finish, on_refused=refused, owner=self)

    def show_refusal(self, refusal: Refusal) -> None:
        """Say why: beside the fields that are named, else in one sentence."""
        if isinstance(refusal, StaleRecord):
            self.problems.show_sentence(overtaken())
            return
        if point_at(self.form, refusal):
            self._show_points()
            self.form.focus(self.form.wrong_keys()[0])
        else:
            self.problems.show_sentence(str(refusal))

    def _show_points(self) -> None:
        self.problems.show_points({key: self.form.fields[key].title.text() for key in self.form.wrong_keys()})

    def finish(self, _result: object = None) -> None:
        """It is done: close, and tell who waits."""
        then = self._then
        self.accept()
        if then is not None:
            then()
