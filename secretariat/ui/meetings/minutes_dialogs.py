"""What each step of the minutes asks: their signature, their approval, an erratum."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtCore import QSize, Qt, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QPlainTextEdit, QWidget

from secretariat.application import Application
from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text, short_date
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.rows import MeetingRow, MeetingSheet
from secretariat.meetings.rules import MeetingState, MinutesState
from secretariat.meetings.writing.rules.checker import Check
from secretariat.ui.act import send
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.widgets.basics import Picture, fill, label, row
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import Panel, ScrollColumn

_SIZE = QSize(520, 340)
_LISTED, _LINE = 5, 24  # of what is missing: how many lines are seen at once, and the height of each


def point(sign: str, tone: str, text: str) -> QHBoxLayout:
    """One line of a list, behind its sign."""
    return row((Picture(sign, tone, 16), Qt.AlignmentFlag.AlignTop), (label(text, wrap=True), 1))


class _StepDialog(SheetDialog):
    """A form, a sentence that refuses, the verb.

    ``perform`` calls the service with the values of the form, away from the window; ``on_done`` receives its answer.
    """

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        title: str,
        sheet: MeetingSheet,
        verb: str,
        perform: Callable[[Application, dict[str, Any]], Any],
        on_done: Callable[[Any], Any],
        size: QSize = _SIZE,
    ) -> None:
        super().__init__(parent, title, sheet.title, size=size)
        self._context, self._app, self._sheet = context, context.opened, sheet
        self._perform, self._on_done = perform, on_done
        self._is_kept = False
        self.fault = ResultStrip("bad", "")
        self.form = Form()
        fill(self.body, self.form, self.fault, None)
        self.cancel = self.add_button(_("Cancel"), on=self.reject)
        self.verb = self.add_button(verb, "primary", icon="check", on=self.submit, is_default=True)
        self.form.submitted.connect(self.submit)

    def showEvent(self, event: QShowEvent) -> None:
        if not self._is_kept:
            self._is_kept = True
            self.keep_typed(self._context.drafts, f"{type(self).__name__}:{self._sheet.id}", self.form)
        super().showEvent(event)

    def submit(self) -> None:
        """Do it, or say what is wrong."""
        if not self.form.validate_all():
            self.form.focus(self.form.wrong_keys()[0])
            return
        app, perform, values = self._app, self._perform, self.form.values()
        send(
            self._context,
            self.form,
            values,
            lambda given: perform(app, given),
            on_done=self._done,
            on_refused=self._refused,
            owner=self,
        )

    def _refused(self, refusal: Refusal) -> None:
        self.fault.set_result("bad", str(refusal))

    def _done(self, answer: Any) -> None:
        self.accept()
        self._on_done(answer)


def later_meetings(sheet: MeetingSheet, meetings: Sequence[MeetingRow]) -> tuple[MeetingRow, ...]:
    """The later meetings of the same body that may have approved minutes, the next one first."""
    found = [
        each
        for each in meetings
        if each.id != sheet.id
        and each.body_id == sheet.body_id
        and (each.held_on, each.starts) > (sheet.held_on, sheet.starts)
        and each.state is not MeetingState.CANCELLED
    ]
    return tuple(sorted(found, key=lambda each: (each.held_on, each.starts)))


class ApproveDialog(_StepDialog):
    """Which later meeting approved the minutes, and on which day; the next one of the body is proposed once held."""

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        sheet: MeetingSheet,
        meetings: Sequence[MeetingRow],
        on_done: Callable[[Any], Any],
    ) -> None:
        super().__init__(
            context,
            parent,
            _("Minutes approved"),
            sheet,
            _("Record as approved"),
            lambda app, values: app.register.approve(sheet.id, values["in_meeting_id"], values["on"]),
            on_done,
        )
        later = later_meetings(sheet, meetings)
        self._days = {each.id: each.held_on for each in later}
        self.meeting = ComboField(
            [
                *((each.id, f"{short_date(each.held_on)} · {each.title}") for each in later),
                (None, _("Another meeting or consultation")),
            ]
        )
        self.on = DateEdit(Tense.PAST, today=lambda: sheet.today)
        self.form.add("in_meeting_id", _("Approved by"), self.meeting)
        self.form.add("on", _("On"), self.on, 6, required=True)
        self.meeting.set_value(next((each.id for each in later if each.held_on <= sheet.today), None))
        self._take_day()
        self.meeting.currentIndexChanged.connect(self._take_day)
        self.meeting.setFocus()

    def _take_day(self, _at: int = 0) -> None:
        self.on.set_value(self._days.get(self.meeting.value(), self._sheet.today))


class SignDialog(_StepDialog):
    """What is still missing, who signs, on which day; ``missing_asked`` when the user goes to complete it.

    Without something that is required, nothing is offered but to complete it.
    """

    missing_asked = Signal()

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        sheet: MeetingSheet,
        names: Sequence[str],
        missing: Sequence[Check],
        on_done: Callable[[Any], Any],
    ) -> None:
        self._is_barred, count = any(each.is_required for each in missing), len(missing)
        is_asked = sheet.state in (MeetingState.DRAFT, MeetingState.CONVENED) and sheet.held_on <= sheet.today
        lines = min(count, _LISTED) + (-2 if self._is_barred else 2 * is_asked)
        super().__init__(
            context,
            parent,
            _("Have the minutes signed"),
            sheet,
            _("Sign all the same") if missing else _("Sign"),
            lambda app, values: app.register.sign(sheet.id, values["on"], is_held=values.get("is_held", False)),
            on_done,
            QSize(560, _SIZE.height() + _LINE * lines),
        )
        self.held = QCheckBox(_("Yes, it took place on {date}", date=date_text(sheet.held_on)))
        if is_asked:
            self.form.add("is_held", _("Did this meeting take place?"), self.held)
        self.on = DateEdit(Tense.PAST, context.today(), today=context.today)
        self.form.add("on", _("Signed on"), self.on, 6, required=True)
        locked = _(
            "The text is locked and archived as a PDF, to print and sign by hand. From then on a mistake is corrected "
            "by an erratum."
        )
        self.form.add_widget(label(_("Signed by: {names}", names=" · ".join(filter(None, names))), wrap=True))
        self.form.add_widget(label(locked, "small", wrap=True))
        if missing:
            self._show_missing(missing)
        (self.complete if self._is_barred else self.held if is_asked else self.on).setFocus()

    def submit(self) -> None:
        if self._is_barred:
            return
        if "is_held" in self.form.fields and not self.held.isChecked():
            self.form.set_error("is_held", _("Only the minutes of a meeting that took place are signed."))
            self.form.focus("is_held")
        else:
            super().submit()

    def _show_missing(self, missing: Sequence[Check]) -> None:
        listed = Panel("surface", margins=(0,), spacing=6)
        for each in sorted(missing, key=lambda each: not each.is_required):
            listed.add(point("errorc", "bad", each.text) if each.is_required else point("alert", "warn", each.text))
        whole = Panel("surface", margins=(0,), spacing=0)
        whole.add(listed, None)
        said = ngettext("{count} thing is missing", "{count} things are missing", len(missing))
        why = _("Minutes are not signed without what is marked in red.") if self._is_barred else ""
        self.body.insertWidget(0, ResultStrip("bad" if self._is_barred else "warn", said, why))
        self.body.insertWidget(1, ScrollColumn(whole), 100)
        kind = "primary" if self._is_barred else "secondary"
        self.complete = self.add_button(_("Complete them"), kind, on=self._complete, is_default=self._is_barred)
        self.footer.addWidget(self.verb)
        if self._is_barred:
            self.form.hide()
            self.verb.hide()

    def _complete(self) -> None:
        self.reject()
        self.missing_asked.emit()


class ErratumDialog(_StepDialog):
    """What signed minutes got wrong, and what is to be read instead."""

    def __init__(self, context: UiContext, parent: QWidget, sheet: MeetingSheet, on_done: Callable[[Any], Any]) -> None:
        is_sealed = sheet.minutes_state is MinutesState.SEALED
        super().__init__(
            context,
            parent,
            _("Add an erratum"),
            sheet,
            _("Seal the erratum") if is_sealed else _("Add the erratum"),
            lambda app, values: app.register.erratum(sheet.id, values["text"]),
            on_done,
        )
        self.text = QPlainTextEdit()
        self.text.setPlaceholderText(_("In the third resolution, read “12 votes for” instead of “21 votes for”."))
        self.form.add("text", _("What is corrected"), self.text, required=True)
        said = (
            _("It takes the next number of the register, and no longer changes either.")
            if is_sealed
            else _("It is a page of its own, to sign too. It goes with the minutes, and is sealed with them.")
        )
        self.body.insertWidget(0, label(said, "small", wrap=True))
        self.text.setFocus()
