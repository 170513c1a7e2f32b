"""The minutes of a meeting: typed, kept every thirty seconds, exported with attendance and signatures."""

from __future__ import annotations

from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeySequence, QResizeEvent, QShortcut, QTextCursor
from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.application import Application
from secretariat.base.errors import Refusal, StaleRecord
from secretariat.base.formats import time_text
from secretariat.base.i18n import _, ngettext
from secretariat.base.progress import Progress
from secretariat.directory.places import MeetingStep
from secretariat.meetings.commands import SaveMinutes
from secretariat.meetings.rows import MeetingSheet, MinutesRow
from secretariat.meetings.rules import LOCKED_MINUTES, MinutesState, Reason
from secretariat.meetings.writing.rules.joining import joined
from secretariat.meetings.writing.rules.numbers import resolution_name
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.live import Live
from secretariat.ui.meetings.minutes_signed import SignedPanel
from secretariat.ui.meetings.minutes_standing import Goal, MinutesHeader, MinutesStanding
from secretariat.ui.meetings.minutes_writing import MinutesWriter
from secretariat.ui.meetings.part import MeetingPart
from secretariat.ui.meetings.rich_text import RichText, RichTextBar
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import button, column, fill, label, line, row
from secretariat.ui.widgets.form import BEFORE
from secretariat.ui.widgets.panels import Card
from secretariat.ui.written import pdf_kinds, say_written

AUTOSAVE_MS = 30_000
DRAFT_PAUSE_MS = 500
_STANDING_WIDTH = 304
_WIDE = 900


def _texts(found: MinutesRow | SaveMinutes) -> dict[str, str]:
    return {"body": found.body, "chaired_by": found.chaired_by, "secretary": found.secretary}


def _read_standing(app: Application, meeting_id: int) -> Any:
    """What is missing."""
    return app.writing.missing(meeting_id)


class MinutesView(MeetingPart):
    """The editor of the minutes. Nothing typed is lost: leaving keeps, and so does the clock.

    ``goal_asked`` names where a missing point is put right, outside of this view.
    """

    goal_asked = Signal(object)

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context, self._app = context, context.opened
        self._sheet: MeetingSheet | None = None
        self._version: int | None = None
        self._before = _texts(SaveMinutes(meeting_id=0, body=""))  # what was recorded when the typing began
        self._has_typed = False
        self._is_saving = False
        self._sent: dict[str, str] = {}
        self.writer = MinutesWriter(context, self)
        self.save_button = button(_("Save"), on=self.keep, tip=_("Ctrl+S"))
        super().__init__(_("Minutes"), parent=parent)
        self.top, self.signed = MinutesHeader(context, self), SignedPanel(context, self)
        self.course = self.top.course
        self.top.left.connect(self.left)
        self.top.tools.addWidget(self.save_button)
        self.head.hide()
        self.layout().replaceWidget(self.head, self.top)  # type: ignore[union-attr]
        self._live_text, self._live_standing = Live(self, context), Live(self, context)
        self._is_opened = False  # the text of this meeting is shown
        self.text = RichText()
        self.chair, self.secretary = QLineEdit(), QLineEdit()
        for field, name in ((self.chair, _("Chair of the meeting")), (self.secretary, _("Secretary of the meeting"))):
            field.setAccessibleName(name)
            field.setPlaceholderText(name)
            field.textEdited.connect(lambda _text: self._typed())
        self.plan = button(_("Insert the agenda"), "link", icon="list", on=self.writer.from_agenda)
        self.write = button(_("Write from the sitting"), "link", icon="edit", on=self.writer.from_sitting)
        self.saved = label("", "small")
        self.standing = MinutesStanding()
        self.points = button(_("Checks"), icon="checkcircle", on=self._turn_over)
        self._is_turned = False  # the checks are shown in the place of the text, where there is no room for both
        self.minutes_state = MinutesState.NONE
        card = self._card = Card(margins=(1,), spacing=0)
        card.add(column(RichTextBar(self.text), margins=(10, 6, 10, 6)), line(), (self.text, 1))
        people = row(spacing=16)
        for field, name in ((self.chair, _("Chair of the meeting")), (self.secretary, _("Secretary of the meeting"))):
            title = label(name, "field")
            title.setBuddy(field)
            people.addLayout(column(title, field, spacing=4), 1)
        people.addWidget(self.points, 0, Qt.AlignmentFlag.AlignBottom)
        self.body.addLayout(people)
        fill(self.body, (row((card, 1), self.standing, self.signed, spacing=16), 1))
        fill(self.body, row(self.write, self.plan, None, self.saved))
        self._clock = pause(self, AUTOSAVE_MS, self.keep)
        self._pause = pause(self, DRAFT_PAUSE_MS, self.keep_draft)
        self.text.edited.connect(self._typed)
        QShortcut(QKeySequence.StandardKey.Save, self).activated.connect(self.keep)
        self.standing.goal_asked.connect(self._go_to)

    def open_meeting(self, sheet: MeetingSheet) -> None:
        """Show the minutes of a meeting; what was typed for another one is kept first."""
        if self._sheet is not None and self._sheet.id == sheet.id and self._has_typed:
            self._sheet = sheet
            return
        self.keep()
        self._sheet = sheet
        self.show_state(sheet.minutes_state)
        self._is_opened = False
        self._live_text.ask(lambda app: app.meetings.minutes(sheet.id), self._follow_text)
        self._live_standing.ask(partial(_read_standing, meeting_id=sheet.id), self._show_standing)

    def follow(self, sheet: MeetingSheet) -> None:
        """Show what became of the same meeting; what is being typed stays."""
        if self._sheet is None or self._sheet.id != sheet.id:
            self.open_meeting(sheet)
            return
        self._sheet = sheet
        self.show_state(sheet.minutes_state)

    def _follow_text(self, found: MinutesRow) -> None:
        """Show what an undo or a colleague made of the text, unless somebody is typing in it."""
        is_idle = not self._has_typed and not self._is_saving
        if not self._is_opened or (is_idle and _texts(found) != self._before):
            is_first, self._is_opened = not self._is_opened, True
            self._show(found)
            if is_first and self._sheet is not None and not self._has_typed:
                self.writer.begin(self._sheet)

    def keep(self) -> None:
        """Save what was typed, now."""
        self._clock.stop()
        sheet = self._sheet
        if sheet is None or not self._has_typed or self._is_saving:
            return
        command = SaveMinutes(
            meeting_id=sheet.id,
            body=self.text.markdown(),
            chaired_by=self.chair.text().strip(),
            secretary=self.secretary.text().strip(),
            version=self._version,
        )
        self._has_typed, self._is_saving = False, True
        self._sent = _texts(command)
        act(
            self._context, lambda _p: self._app.meetings.save_minutes(command), on_done=self._saved,
            on_refused=self._refused, owner=self,
        )  # fmt: skip

    def export(self) -> None:
        """Save the minutes as PDF, and offer to open them; of sealed ones, the PDF of the register."""
        sheet = self._sheet
        if sheet is None:
            return
        self.keep()
        called = _("Minutes {reference}", reference=sheet.reference)
        name = f"{sheet.today.isoformat()} {called}.pdf"
        target = self._context.ask_save(self, _("Export as PDF"), name, pdf_kinds())
        if target is None:
            return

        def work(progress: Progress) -> Path:
            self._app.register.print_minutes(sheet.id, target, progress)
            return target

        def done(written: Path) -> None:
            say_written(self._context, self, _("“{name}” saved", name=written.name), written)

        act(self._context, work, on_done=done, owner=self, title=_("Minutes"))

    @property
    def sheet(self) -> MeetingSheet | None:
        """The meeting whose minutes are shown."""
        return self._sheet

    def signing_names(self) -> tuple[str, str]:
        """Who chaired and who kept the minutes, as typed."""
        return self.chair.text().strip(), self.secretary.text().strip()

    @property
    def _draft_name(self) -> str:
        return f"minutes:{self._sheet.id}" if self._sheet is not None else ""

    def keep_draft(self) -> None:
        """What was typed survives even a crash before the next save."""
        if self._sheet is not None and self._has_typed:
            self._context.drafts.keep(
                self._draft_name,
                {**self._typed_texts(), BEFORE: self._before},
            )

    def _typed_texts(self) -> dict[str, str]:
        return {"body": self.text.markdown(), "chaired_by": self.chair.text(), "secretary": self.secretary.text()}

    def _typed(self) -> None:
        self._has_typed = True
        self._pause.start()
        self.saved.setText(_("Not saved yet"))
        if not self._clock.isActive():
            self._clock.start()

    def _show(self, found: MinutesRow) -> None:
        self._version = found.version
        self.text.set_markdown(found.body)
        self.chair.setText(found.chaired_by)
        self.secretary.setText(found.secretary)
        self._has_typed = False
        self._say_saved(found)
        draft = self._context.drafts.get(self._draft_name)
        self._before = _texts(found)
        if draft is not None and not self.text.isReadOnly():
            before = draft.pop(BEFORE, self._before)
            if draft != self._before:
                self._join(before, draft)

    def _join(self, before: dict[str, str], mine: dict[str, str]) -> None:
        """Put what was typed since ``before`` over what is recorded now; what somebody else wrote meanwhile stays."""
        texts = {key: mine.get(key, "") if mine.get(key) != before[key] else now for key, now in self._before.items()}
        is_shared = self._before["body"] not in (before["body"], mine.get("body"))
        if is_shared:
            written = self.text.as_written
            texts["body"] = joined(written(before["body"]), written(mine["body"]), written(self._before["body"])).text
        place = self.text.textCursor().position()
        self.text.insert_draft(texts["body"])
        cursor = self.text.textCursor()
        cursor.setPosition(min(place, self.text.document().characterCount() - 1))
        self.text.setTextCursor(cursor)
        self.chair.setText(texts["chaired_by"])
        self.secretary.setText(texts["secretary"])
        self._typed()
        if is_shared:
            self._context.notify(
                _("Somebody else wrote in these minutes too: both texts were joined. Read them again."), kind="warning"
            )

    def _overtaken(self, found: MinutesRow) -> None:
        before, mine = self._before, self._typed_texts()
        self._version, self._before = found.version, _texts(found)
        self._join(before, mine)

    def _say_saved(self, found: MinutesRow) -> None:
        if found.saved_at is None:
            self.saved.setText("")
        else:
            at = self._context.local(found.saved_at)
            self.saved.setText(_("Saved at {hour}", hour=time_text(at.time())))

    def _saved(self, version: Any) -> None:
        self._is_saving = False
        self._version, self._before = int(version), self._sent
        if self._has_typed:
            self._clock.start()
        else:
            self._pause.stop()
            self._context.drafts.forget(self._draft_name)
            self.saved.setText(_("Saved"))
        if self._sheet is not None and self._sheet.minutes_state is MinutesState.NONE:
            self.show_state(MinutesState.DRAFT)

    def _refused(self, refusal: Refusal) -> None:
        self._is_saving = False
        self._has_typed = True
        if isinstance(refusal, StaleRecord) and (sheet := self._sheet) is not None:
            act(self._context, lambda _p: self._app.meetings.minutes(sheet.id), on_done=self._overtaken, owner=self)
            return
        self.saved.setText(_("Not saved: {reason}", reason=str(refusal)))
        self._context.notify(str(refusal), kind="warning")

    def show_state(self, state: MinutesState) -> None:
        """Show what may be done in a state."""
        is_locked = state in LOCKED_MINUTES
        self.text.setReadOnly(is_locked)
        self.chair.setReadOnly(is_locked)
        self.secretary.setReadOnly(is_locked)
        if self._sheet is not None:
            self.top.open_meeting(self._sheet)
            self.signed.open_meeting(self._sheet)
        self.plan.setVisible(not is_locked)
        self.write.setVisible(not is_locked)
        self.minutes_state = state
        self._lay_out()

    def _show_standing(self, missing: Any) -> None:
        self.standing.show_standing(missing)
        count = len(missing)
        said = ngettext("{count} missing point", "{count} missing points", count) if count else _("Checks")
        self.points.setText(said)
        self._lay_out()

    def _go_to(self, goal: Goal | MeetingStep, reason: Reason) -> None:
        """Go where a missing point is put right."""
        if self._is_turned:
            self._turn_over()
        if goal is Goal.CHAIR:
            self.chair.setFocus()
        elif goal is Goal.SECRETARY:
            self.secretary.setFocus()
        elif goal is Goal.TEXT:
            self.text.setFocus()
            number = reason[1].get("number")
            if number is not None:
                self.text.moveCursor(QTextCursor.MoveOperation.Start)
                self.text.find(resolution_name(int(number)))
        else:
            self.goal_asked.emit(goal)

    def _turn_over(self) -> None:
        self._is_turned = not self._is_turned
        self._lay_out()

    def _lay_out(self) -> None:
        """The checks stand beside the text, or in its place where there is no room for both."""
        is_wide = self.width() >= _WIDE
        is_beside, is_locked = is_wide or self._is_turned, self.minutes_state in LOCKED_MINUTES
        self.standing.setVisible(is_beside and not is_locked)
        self.signed.setVisible(is_beside and is_locked)
        self.signed.setMinimumWidth(_STANDING_WIDTH)
        self._card.setVisible(is_wide or not self._is_turned)
        self.points.setVisible(not is_wide)
        self.top.set_narrow(self.width() < _WIDE + _STANDING_WIDTH)
        # What is typed is kept by itself, and by Ctrl+S: the button goes where there is no room for it.
        self.save_button.setVisible(is_wide and self.minutes_state not in LOCKED_MINUTES)
        self.standing.setMinimumWidth(_STANDING_WIDTH if is_wide else 0)
        self.standing.setMaximumWidth(_STANDING_WIDTH if is_wide else 16_777_215)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._lay_out()
