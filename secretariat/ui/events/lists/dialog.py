"""A pasted text or a file becomes registrations: read, asked about line by line, recorded at once."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, replace
from functools import partial
from hashlib import sha256
from pathlib import Path

from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QGuiApplication, QKeySequence, QShortcut, QTextCursor
from PySide6.QtWidgets import QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, pgettext
from secretariat.directory.places import WritingToGuests
from secretariat.events.commands.tickets import ListFile, TakeList
from secretariat.events.phrases import REGISTRATION, doubt_text
from secretariat.events.rows.tickets import ListSheet, ListTaken
from secretariat.events.rules.lists.columns import NAMING
from secretariat.events.rules.lists.planning import plan
from secretariat.events.rules.lists.steps import Answers, Deed, Step
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.events import said
from secretariat.ui.events.lists.frame import ALL, FILTERS, NEW, ListFrame
from secretariat.ui.events.lists.lines import urgency
from secretariat.ui.events.lists.meanings import MeaningsPane
from secretariat.ui.jobs import Job
from secretariat.ui.live import Live
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import add_page

_TYPING_MS = 120


class ListDialog(ListFrame):
    """Nothing is written before its main button; what was edited or chosen outlives Échap."""

    def __init__(self, parent: QWidget, context: UiContext, event_id: int, source: Path | str) -> None:
        super().__init__(parent, is_of_file=isinstance(source, Path))
        self._context, self._source = context, source
        self._asked = TakeList(event_id=event_id)
        self._shown: TakeList | None = None
        self._ranks: dict[str, int] = {}
        self._job: Job | None = None
        self.meanings: MeaningsPane | None = None
        self._draft = f"people:{event_id}"
        self._digest = sha256(str(source).encode(errors="replace")).hexdigest()
        self.live = Live(self, context)
        self._typing = pause(self, _TYPING_MS, self._ask)
        self._connect()
        self._say_button()

    def _connect(self) -> None:
        self.table.current_changed.connect(lambda _step: self._show_current())
        self.table.figure_typed.connect(self.choose)
        self.table.activated_row.connect(lambda step: self.choose(1) if step.deed is Deed.CHOOSE else None)
        self.table.ticked.connect(self._tick)
        self.choices.chosen.connect(self.choose)
        self.chips.chosen.connect(self._filter)
        self.columns.clicked.connect(self.show_columns)
        self.more.clicked.connect(self.paste_more)
        self.record.clicked.connect(self.submit)
        self.rejected.connect(self._leave)
        for watched in (self.table, self.pasted.edit):
            watched.installEventFilter(self)
        for keys, call in (("Ctrl+Return", self.submit), ("Ctrl+Enter", self.submit), ("Ctrl+V", self.paste_more)):
            QShortcut(QKeySequence(keys), self, autoRepeat=False).activated.connect(call)

    # Reading

    def begin(self) -> ListDialog:
        """Open over the window, and read the file or the text."""
        self.open()
        source, tickets = self._source, self._context.opened.tickets
        kept = self._context.drafts.get(self._draft) or {}
        if kept.get("of") == self._digest and not self.is_of_file:
            self._asked = replace(self._asked, answers=Answers(**kept["answers"]))
            source = kept["text"]
        if isinstance(source, Path):
            read = partial(tickets.open_list, source)
            self._job = act(self._context, read, on_done=self._read, on_refused=self._refuse, lane="files", owner=self)
            self._job.ended.connect(self._rest)
        else:
            self.pasted.edit.setPlainText(source)
            self.pasted.edit.moveCursor(QTextCursor.MoveOperation.End)
            self.pasted.edit.setFocus()
            self._ask()
        self.pasted.edit.textChanged.connect(self._typing.start)
        return self

    def _read(self, file: ListFile) -> None:
        self._asked = replace(self._asked, file=file)
        self._digest = sha256(repr(file.table.rows).encode(errors="replace")).hexdigest()
        kept = self._context.drafts.get(self._draft) or {}
        if kept.get("of") == self._digest:
            self._asked = replace(self._asked, answers=Answers(**kept["answers"]))
            self.pasted.edit.setPlainText(kept["text"])
        if file.is_told:
            self._ask()
        else:
            self.show_columns()

    def _ask(self) -> None:
        self._typing.stop()
        asked = self._asked = replace(self._asked, text=self.pasted.edit.toPlainText())
        self.busy.setVisible(self.is_of_file)
        self.live.ask(lambda app: app.tickets.examine(asked), partial(self._show_sheet, asked), on_refused=self._refuse)

    def _rest(self) -> None:
        self._job = None
        if self._asked.file is None or self._is_on_columns:
            self.busy.hide()
        self._say_button()

    def _refuse(self, refusal: Refusal) -> None:
        self._shown = None
        self.busy.hide()
        self.say_problem(str(refusal))
        self._say_button()

    def _show_sheet(self, asked: TakeList, sheet: ListSheet) -> None:
        is_first = self.sheet is None or (self.is_of_file and asked is not self._shown)
        self.sheet, self._shown, self.table.currency = sheet, asked, sheet.currency
        self.busy.hide()
        warnings = list(asked.file.table.warnings) if asked.file and asked.file.is_told else []
        self.say_problem(" ".join(filter(None, (*warnings, doubt_text(sheet)))), "warn")
        self.say_event(sheet, asked.file)
        self.plan = plan(sheet.ground, self._asked.answers)
        if not self.is_of_file:
            self._ranks = {each.line.id: at for at, each in enumerate(sheet.ground.lines)}
        elif is_first:
            self._ranks = {step.id: at for at, step in enumerate(sorted(self.plan.steps, key=urgency))}
            is_again = any(each.before and each.before.is_imported for each in self.plan.steps)
            self.chips.chip(NEW).setVisible(is_again)
            self.chips.choose(NEW if is_again else ALL)
        self._show_plan()
        if is_first:
            self._go_on(takes_focus=self.is_of_file or bool(self.plan.count(Deed.CHOOSE)))

    # Showing

    def _show_plan(self) -> None:
        assert self.sheet is not None
        assert self._shown is not None
        steps = sorted(self.plan.steps, key=lambda step: self._ranks.get(step.id, -1))
        self.table.rows_model().replace(steps)
        self.chips.set_counts({key: sum(map(keeps, steps)) for key, (_title, keeps) in FILTERS.items()})
        self.pasted.show_steps(steps, self._shown.text)
        if self.sheet.ground.capacity is not None:
            self.places.show_plan(self.plan, self.sheet.ground.capacity)
        self.say_empty()
        self._say_button()
        self._show_current()

    def _say_button(self) -> None:
        self.say_outcome()
        is_ready = bool(self.plan.ticked) and self._shown is not None and not self._context.opened.store.is_read_only
        self.record.setEnabled(self._is_on_columns or is_ready)
        self.columns.setEnabled(self._asked.file is not None)
        if self._is_on_columns:
            self.record.setText(_("Continue"))
            self.beside.setText("")

    def _show_current(self) -> None:
        if self.sheet is not None:
            self.choices.show_step(self.current(), self.sheet)
        self.arrange()
        self.pasted.show_line(self.current())

    def _filter(self, key: str) -> None:
        self.table.rows_model().set_filter("deed", FILTERS[key][1])
        self.say_empty()
        self._go_on(takes_focus=False)

    def _go_on(self, *, takes_focus: bool) -> None:
        """To the first line that asks; else stay, or to the first of all."""
        shown = self.table.shown_rows()
        step = next((each for each in shown if each.deed is Deed.CHOOSE), self.current() or next(iter(shown), None))
        if step is not None:
            self.table.select_id(step.id)
            if takes_focus:
                self.table.setFocus()
        self._show_current()

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.FocusIn:
            self.arrange()
        return False

    # Answering

    def choose(self, figure: int) -> None:
        """Say whom the current line names; after one that asked, the next that does follows."""
        step, answers = self.current(), self._asked.answers
        if step is None or not self.choices.isVisible() or not 0 < figure <= len(self.choices.cards):
            return
        told = {step.id: step.choices[figure - 1].key}
        if step.is_twice:
            self._answer(replace(answers, twice={**answers.twice, **told}))
        else:
            self._answer(replace(answers, chosen={**answers.chosen, **told}))
        if step.deed is Deed.CHOOSE:
            self._go_on(takes_focus=True)

    def _tick(self, steps: Sequence[Step], is_ticked: bool) -> None:
        """Ticking all leaves out what was withdrawn here, or would be: each of these is ticked on purpose."""
        is_one = len(steps) == 1
        free = [each for each in steps if each.can_tick]
        told = {each.id: is_ticked for each in free if is_one or not is_ticked or each.deed not in _ON_PURPOSE}
        self._answer(replace(self._asked.answers, ticked={**self._asked.answers.ticked, **told}))

    def _answer(self, answers: Answers) -> None:
        if self.sheet is not None and self._shown is not None:
            self._asked = replace(self._asked, answers=answers)
            self.plan = plan(self.sheet.ground, answers)
            self._show_plan()

    def paste_more(self) -> None:
        """Add the lines of the clipboard to those that are there."""
        if more := QGuiApplication.clipboard().text().strip():
            self.pasted.edit.appendPlainText(more)
        else:
            self.say_problem(_("Nothing to paste: copy the names first."), "warn")

    @property
    def _is_on_columns(self) -> bool:
        return self.pages.currentIndex() == 1

    def show_columns(self) -> None:
        """Ask what the columns of the file hold."""
        if self.meanings is None and self._asked.file is not None:
            self.meanings = MeaningsPane(self._asked.file)
            self.meanings.changed.connect(lambda: self.say_problem(""))
            add_page(self.pages, self.meanings)
        if self.meanings is not None:
            self.pages.setCurrentWidget(self.meanings)
            self.meanings.combos[0].setFocus()
            self._say_button()

    def _take_columns(self) -> None:
        assert self.meanings is not None
        assert self._asked.file is not None
        if NAMING.isdisjoint(held := self.meanings.held()):
            self.say_problem(_("Say which column holds the names, or the e-mails."))
            return
        self._asked, self._shown = replace(self._asked, file=replace(self._asked.file, held=held)), None
        self.pages.setCurrentIndex(0)
        self._say_button()
        self._ask()

    # Recording

    def submit(self) -> None:
        """Do what the main button says, once, for the text as it stands."""
        if self._is_on_columns:
            self._take_columns()
        elif self._typing.isActive():
            self._ask()
            self.live.when_shown(self._send)
        elif self._job is None:
            self.live.when_shown(self._send)

    def _send(self) -> None:
        if self._job is not None or not self.record.isEnabled():
            return
        tickets, asked = self._context.opened.tickets, self._asked
        self.live.forget()
        self._job = act(
            self._context,
            lambda _progress: tickets.take_list(asked),
            on_done=self._taken,
            on_refused=self._refuse,
            owner=self,
        )
        self._job.ended.connect(self._rest)

    def _taken(self, taken: ListTaken) -> None:
        context = self._context
        writes = self.confirm.isVisible() and self.confirm.isChecked()
        context.drafts.forget(self._draft)
        self.accept()
        place = partial(WritingToGuests, self._asked.event_id, REGISTRATION.name)
        promoted = tuple(each.registration_id for each in taken.promoted)
        if writes and (taken.added_ids or promoted):
            context.go_to(place((*taken.added_ids, *promoted)))
        if promoted:
            told = said.moved_up(taken.promoted)
            context.notify(
                f"{told.text} · {told.detail}",
                kind="warning",
                action="" if writes else pgettext("mail", "Write"),
                on_action=partial(context.go_to, place(promoted)),
            )

    def _leave(self) -> None:
        if self._job is not None and self._asked.file is None and self.is_of_file:
            self._job.cancel()
        text, answers = self.pasted.edit.toPlainText(), self._asked.answers
        if answers != Answers() or self.pasted.edit.document().isModified():
            self._context.drafts.keep(self._draft, {"of": self._digest, "text": text, "answers": asdict(answers)})


_ON_PURPOSE = frozenset({Deed.WITHDRAW, Deed.WITHDRAWN})
