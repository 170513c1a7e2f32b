"""Where a call is noted: one line at the foot of a record, a card above its journal once that is enlarged."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from itertools import accumulate, dropwhile
from typing import Any

from PySide6.QtCore import QRect, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent, QTextCursor
from PySide6.QtWidgets import QLabel, QPlainTextEdit, QWidget

from secretariat.base import formats
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.i18n import _, pgettext
from secretariat.base.text import bare, words
from secretariat.directory.places import NotingCall
from secretariat.members.rows import ContactRow
from secretariat.notes.commands import AddNote, SaveTask
from secretariat.notes.phrases import task_sentence
from secretariat.notes.rules import LOOKS, WRITTEN_KINDS, NoteKind, SaidTask
from secretariat.notes.rules.sentences import MOST_TASKS, READ_FOR_TASKS, tasks_in
from secretariat.ui import theme
from secretariat.ui.act import send
from secretariat.ui.context import UiContext
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import KeyCap, Picture, boxed, button, column, icon_button, label, named, row, spaced
from secretariat.ui.widgets.chips import Segment
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Panel
from secretariat.ui.widgets.recording import records
from secretariat.ui.widgets.sending import Sending

_MOST_LINES = 4
_BESIDE_SIGN, _MARGIN, _WITH_HOUR = 24, 2, 570


class NoteText(QPlainTextEdit):
    """As high as its lines, a few at most; while it is one empty line it shows its key."""

    submitted = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._is_large = False
        self.setTabChangesFocus(True)
        self.setAcceptDrops(False)  # a file is the record's
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.document().setDocumentMargin(_MARGIN)
        self._sign, self._cap = Picture("phone", parent=self), KeyCap("Ctrl+J", parent=self)
        self.textChanged.connect(self._fit)
        theme.current().changed.connect(self._fit)
        self.set_large(False)

    @property
    def line_count(self) -> int:
        """By its width of now, which the document learns later."""
        room, metrics = QRect(0, 0, self.viewport().width() - 2 * _MARGIN, 0), self.fontMetrics()
        text = f"{self.toPlainText()[:READ_FOR_TASKS]} "
        high = metrics.boundingRect(room, int(Qt.TextFlag.TextWordWrap), text).height()
        return max(1, round(high / metrics.lineSpacing()))

    def set_large(self, is_large: bool) -> None:
        """Stand in the card, or alone at the foot."""
        self._is_large = is_large
        self._sign.setVisible(not is_large)
        self.setViewportMargins(0 if is_large else _BESIDE_SIGN, 0, 0, 0)
        self._fit()

    def _fit(self) -> None:
        look = theme.current()
        lines = min(self.line_count, _MOST_LINES) * self.fontMetrics().lineSpacing()
        self.setFixedHeight(max(lines + 18, look.px(44 if self._is_large else 32)))
        self._cap.setVisible(not self._is_large and self.document().isEmpty())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit()
        size, first = self._cap.sizeHint(), min(self.height(), self.fontMetrics().lineSpacing() + 18)
        self._cap.resize(size)
        self._cap.move(self.width() - size.width() - 8, (first - size.height()) // 2)
        self._sign.move(10, (first - self._sign.height()) // 2)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        if records(event) or (event.matches(QKeySequence.StandardKey.Save) and not event.isAutoRepeat()):
            self.submitted.emit()
        elif not (is_enter and self.document().isEmpty()):  # the key that led here, struck twice
            super().keyPressEvent(event)


class Composer(Panel):
    """Shows the tasks that the words speak of before they are recorded; what is typed is a draft of its member.

    ``outgrown`` when the one line is too short for what is typed.
    """

    outgrown = Signal()

    def __init__(self, context: UiContext) -> None:
        super().__init__("surface", spacing=8)
        self._context, self.sending = context, Sending(self)
        self.party_id: int | None = None
        self._name, self._is_large, self._is_filling = "", False, False
        self.is_open = False  # whether anything may be added to the record
        self._is_fresh = False  # a note was just recorded: its key, struck twice, complains of nothing
        self._contacts: Sequence[ContactRow] = ()
        self._chosen: int | None = None  # by hand, or by the number that called; 0 for nobody
        self._left_out: set[int] = set()  # tasks, by their rank in the text
        self._shown: list[tuple[int, SaidTask]] = []
        self.kinds = Segment([(kind, _(kind.label), LOOKS[kind][0]) for kind in WRITTEN_KINDS], name=_("Kind"))
        self.person = named(ComboField(), _("With whom"), most=260)
        self.text = named(NoteText(), _("Note a call, a task…"))
        self.record = button(pgettext("verb", "Note"), "primary", icon="check", on=self.submit)
        self.problem, self._hour = label("", "small", tone="bad", wrap=True), label("", "small")
        self._with = label(_("with"), "muted")
        self.tasks = [self._task_line(at) for at in range(MOST_TASKS)]
        self._said = boxed(column(*(line for line, _words in self.tasks), self.problem, spacing=0))
        self._send = boxed(row(self.record, KeyCap("Ctrl+Enter")))
        self._head, self._foot = row(self.kinds, self._with, (self.person, 100), None, self._hour), row()
        self._top, self._bottom = boxed(self._head), boxed(self._foot)
        self.add(self._top, self.text, self._bottom)
        self.text.submitted.connect(self.submit)
        self.text.textChanged.connect(self._typed)
        self.kinds.chosen.connect(self._changed)
        self.person.activated.connect(self._choose_person)
        self.set_large(False)

    def _task_line(self, at: int) -> tuple[QWidget, QLabel]:
        said = label("", "small", tone="ok", wrap=True)
        cross = icon_button("x", _("Make no task of it"), on=lambda: self._leave_out(at), compact=True)
        return boxed(row(Picture("check", "ok", 14), (said, 1), cross, spacing=6)), said

    def set_large(self, is_large: bool) -> None:
        """In the card all is in sight. At the foot the rest comes above the line, which stays where it is."""
        self._is_large = is_large
        set_prop(self, panel="card" if is_large else "surface")
        spaced(self.content, *((14, 12) if is_large else (16, 12)), spacing=8)
        if is_large:
            self._foot.addWidget(self._said, 1)
            self._foot.addWidget(self._send, 0, Qt.AlignmentFlag.AlignTop)
        else:
            self.content.insertWidget(0, self._said)
            self._head.addWidget(self._send)
        for part in (self.kinds, self._bottom):
            part.setVisible(is_large)
        self._send.show()
        self.text.set_large(is_large)
        self._follow()

    def set_party(self, party_id: int | None, name: str = "", *, is_archived: bool = False) -> None:
        """Write to another record from now on, beginning with its draft; its contacts may come later."""
        self._name, is_read_only = name, self._context.opened.store.is_read_only
        closed = _("Record archived") if is_archived else _("This copy can only be read") if is_read_only else ""
        self.text.setPlaceholderText(closed or _("Note a call, a task…"))
        self.is_open = party_id is not None and not closed
        self.setEnabled(self.is_open)
        if party_id != self.party_id:
            self.party_id, self._contacts = party_id, ()
            self.person.set_options(())
            self._fill(self._context.drafts.get(self._draft(party_id)) or {})

    def follow_merges(self, survivors: Mapping[int, int]) -> None:
        """What was typed for a record that another absorbed goes to that one, after its own draft."""
        drafts = self._context.drafts
        for absorbed_id, kept_id in survivors.items():
            draft = drafts.get(self._draft(absorbed_id))
            if draft is None or (absorbed_id == self.party_id and self.sending.job is not None):
                continue
            if own := drafts.get(self._draft(kept_id)):
                draft = own | {"text": f"{own['text']}\n{draft['text']}"}
            draft["person_id"] = survivors.get(draft.get("person_id", 0), draft.get("person_id"))
            drafts.keep(self._draft(kept_id), draft)
            drafts.forget(self._draft(absorbed_id))
            if kept_id == self.party_id:
                self._fill(draft)

    def recall_unless(self, party_id: int) -> None:
        """Another record is gone to: a call that is typed and not noted is told, with the way back to it."""
        left, context = self.party_id, self._context
        if left is not None and left != party_id and self.sending.job is None and self.text.toPlainText().strip():
            context.notify(
                _("What you typed for {name} is kept, but not noted yet.", name=self._name),
                action=_("Resume"),
                on_action=lambda: context.go_to(NotingCall(left)),
            )

    def set_contacts(self, contacts: Sequence[ContactRow]) -> None:
        """Who may be the one who calls."""
        self._contacts = contacts
        self.person.set_options([(0, _("whom?")), *((each.person_id, each.name) for each in contacts)])
        self._follow()

    def set_caller(self, person_id: int | None) -> None:
        """The number that calls is this person's."""
        if person_id is not None:
            self._chosen = person_id
            self._follow()

    def take_focus(self) -> None:
        """Put the cursor at the end of what is typed."""
        self.text.setFocus(Qt.FocusReason.ShortcutFocusReason)
        self.text.moveCursor(QTextCursor.MoveOperation.End)

    def submit(self) -> None:
        """Record the note with the tasks that are shown."""
        if self.party_id is None:
            return
        app, party_id, typed = self._context.opened, self.party_id, self.text.toPlainText()
        tasks = (SaveTask(text=each.text, due_on=each.due_on, assignee=app.store.actor) for _rank, each in self._shown)
        try:
            command = AddNote(
                party_id=party_id,
                text=typed,
                kind=NoteKind(self.kinds.current()),
                tasks=tuple(tasks),
                person_id=self.person.value() or (None if self._contacts else self._chosen or None),
            )
        except Refusal as refusal:
            if self.sending.job is None and not self._is_fresh:
                self._refused(refusal)
            return
        drafts, name = self._context.drafts, self._draft(party_id)
        self.sending.forget_draft = lambda: drafts.forget(name)
        send(
            self._context,
            self,
            command,
            app.notes.add_note,
            on_done=lambda _id: self._recorded(party_id, typed),
            on_refused=self._refused,
            owner=self,
        )

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._hour.setVisible(self._is_large and self.width() >= theme.current().px(_WITH_HOUR))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if records(event):
            self.submit()
        else:
            super().keyPressEvent(event)

    def _recorded(self, party_id: int, sent: str) -> None:
        """What was typed while it was being recorded stays."""
        self._context.drafts.forget(self._draft(party_id))
        if party_id == self.party_id:
            has_focus = self.isAncestorOf(self.window().focusWidget() or self.window())
            self._fill({"text": self.text.toPlainText().removeprefix(sent)})
            self._changed()
            self._is_fresh = True
            if has_focus:
                self.take_focus()

    def _refused(self, refusal: Refusal) -> None:
        self.problem.setText(str(next(iter(refusal.errors.values())) if isinstance(refusal, Invalid) else refusal))
        self.take_focus()
        self._follow()

    def _fill(self, draft: dict[str, Any]) -> None:
        self._is_filling = True
        self.text.setPlainText(str(draft.get("text", "")))
        self.text.moveCursor(QTextCursor.MoveOperation.End)
        self.kinds.choose(draft.get("kind", NoteKind.CALL))
        self._chosen, self._left_out = draft.get("person_id"), set(draft.get("left_out", ()))
        self._is_filling = self._is_fresh = False
        self.problem.clear()
        self._follow()

    def _typed(self) -> None:
        if self._is_filling:
            return
        if self.text.document().isEmpty():
            self._left_out.clear()
        self._changed()
        if not self._is_large and self.text.line_count > 1:
            self.outgrown.emit()

    def _choose_person(self) -> None:
        self._chosen = self.person.value()
        self._changed()

    def _leave_out(self, at: int) -> None:
        self._left_out |= {rank for rank, _task in self._shown[at : at + 1]}
        self.take_focus()
        self._changed()

    def _changed(self, *_what: object) -> None:
        if self._is_filling:
            return
        drafts, name, text = self._context.drafts, self._draft(self.party_id), self.text.toPlainText()
        if text.strip():
            drafts.keep(
                name,
                {
                    "text": text,
                    "kind": str(self.kinds.current()),
                    "person_id": self._chosen,
                    "left_out": sorted(self._left_out),
                },
            )
        else:
            drafts.forget(name)
        self._is_fresh = False
        self.problem.clear()
        self._follow()

    def _follow(self) -> None:
        """Show what would be recorded."""
        text, context = self.text.toPlainText(), self._context
        person = self._person(text)
        self.person.set_value(person.person_id if person else 0)
        said = tasks_in(text[:READ_FOR_TASKS], context.today(), person.name if person else self._name)
        self._shown = [(rank, task) for rank, task in enumerate(said) if rank not in self._left_out][:MOST_TASKS]
        for at, (line, shown) in enumerate(self.tasks):
            line.setVisible(at < len(self._shown))
            shown.setText(task_sentence(self._shown[at][1], context.today()) if at < len(self._shown) else "")
        self.problem.setVisible(bool(self.problem.text()))
        self._said.setVisible(self._is_large or bool(self._shown or self.problem.text()))
        self._top.setVisible(self._is_large or bool(text))
        for part in (self._with, self.person):
            part.setVisible(bool(self._contacts))
        self._hour.setText(formats.time_text(context.local(context.opened.clock.now()).time()) if text else "")

    def _person(self, text: str) -> ContactRow | None:
        """Who was chosen; else the one whose name begins the note; else, of a call, the only contact."""
        if self._chosen is not None:
            return next((each for each in self._contacts if each.person_id == self._chosen), None)
        told = words(text[:60])
        called = dropwhile(("m", "mme", "monsieur", "madame").__contains__, told)
        first = {*accumulate(told), *accumulate(called)}  # the « M » of « M’Bappé » is no civility
        found = [each for each in self._contacts if first & {bare(each.first_name), bare(each.last_name)}]
        if not found and self.kinds.current() != NoteKind.NOTE:
            found = list(self._contacts)
        return found[0] if len(found) == 1 else None

    @staticmethod
    def _draft(party_id: int | None) -> str:
        return f"note:new:{party_id}"
