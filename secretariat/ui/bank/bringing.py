"""A file on its way in: read, asked about where it must be, and told."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from secretariat.bank.phrases import OF_ONE_FILE, left_out_texts, taken_text
from secretariat.bank.rows import AccountRow, TakenFile
from secretariat.bank.transfer import Unanswered, WhichAccount
from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.pause import pause
from secretariat.ui.widgets.basics import boxed, button, clear, column, label, row, show_added
from secretariat.ui.widgets.panels import Card, Panel, ScrollColumn

_KINDS = "*.csv *.txt *.ofx *.qfx *.qif *.xml *.cfonb *.dat *.xlsx *.xls *.ods"
_WIDTH = 640


class Bringing(Panel):
    """It is shown between ``asked`` and ``ended``; ``taken`` gives what a file brought."""

    asked = Signal()
    ended = Signal()
    taken = Signal(object)

    def __init__(self, context: UiContext) -> None:
        super().__init__("window", margins=(0,))
        self._context = context
        self.files: dict[str, Path] = {}  # the last one of each account, by its name
        self.accounts: Sequence[AccountRow] = ()
        self._file, self.question, self._choices = label("", "small", wrap=True), label("", "sub", wrap=True), column()
        self.choices: list[QPushButton] = []
        self._lines = label("", wrap=True)
        self._unseen = pause(self, 0, lambda: None)  # a key or a click before its end was meant for what came before
        card = Card(margins=(24, 20))
        card.setMaximumWidth(_WIDTH)
        leave = row(None, button(_("Do not import"), "quiet", on=self.ended.emit))
        card.add(self._file, self.question, self._lines, self._choices, leave)
        self.add(ScrollColumn(boxed(column(row(None, (card, 100), None), (QWidget(), 100), margins=(24,)))))

    def choose(self) -> None:
        """Ask which file."""
        kinds = ((_("Statements"), _KINDS), (_("All files"), "*"))
        if (file := self._context.ask_open(self, _("Import a statement"), kinds)) is not None:
            self.take(file)

    def try_sample(self) -> None:
        """In the demonstration: a statement that fits what its members owe."""
        app = self._context.opened
        act(
            self._context,
            lambda _progress: app.import_sample_statement(),
            owner=self,
            on_done=lambda taken: self._tell(Path(taken.file_name), taken),
        )

    def take(self, file: Path, **how: Any) -> None:
        """Import a file, with what was answered so far."""
        bank = self._context.opened.bank
        self.ended.emit()
        act(
            self._context,
            lambda progress: bank.import_file(file, progress=progress, **how),
            on_done=partial(self._tell, file),
            owner=self,
            on_refused=partial(self._refused, file, how),
            title=_("Reading “{file}”", file=file.name),
        )

    def _tell(self, file: Path, taken: TakenFile) -> None:
        said = " ".join((taken_text(taken), *left_out_texts(taken.statements)))
        count = sum(each.unread_count for each in taken.statements)
        if count:
            at, cell = next(first for each in taken.statements for first in each.unread)
            said += " " + ngettext(
                "{count} line could not be read: line {line}, “{cell}”.",
                "{count} lines could not be read; the first is line {line}, “{cell}”.",
                count,
                line=at,
                cell=cell,
            )
        self._context.notify(said, undo=bool(taken.added_count), kind="warning" if count or taken.stale_on else "done")
        self.files |= {each.account: file for each in taken.statements}
        self.taken.emit(taken)

    def _refused(self, file: Path, how: dict[str, Any], refusal: Refusal) -> None:
        def again(**more: Any) -> Callable[[], None]:
            return lambda: None if self._unseen.isActive() else self.take(file, **(how | more))

        shown = refusal.question.shown if isinstance(refusal, Unanswered) else ""
        if isinstance(refusal, Unanswered):
            about, answers = refusal.question.about, how.get("answers", {})
            choices = [(meaning, again(answers=answers | {about: each})) for each, meaning in refusal.question.choices]
        elif isinstance(refusal, WhichAccount):
            choices = [(_("Add this account"), again(adds_account=True))]
            choices += ((_("It is {name}", name=each.name), again(account_id=each.id)) for each in self.accounts)
        else:
            self._context.notify(str(refusal), kind="warning")
            return
        kept = _("“{file}”: the answer is kept for the next files of this bank.", file=file.name)
        is_kept = isinstance(refusal, Unanswered) and refusal.question.about not in OF_ONE_FILE
        self._file.setText(kept if is_kept else file.name)
        self._lines.setText(shown)
        self._lines.setVisible(bool(shown))
        self._unseen.start(QApplication.doubleClickInterval())
        self.question.setText(str(refusal))
        clear(self._choices)
        self.choices = [button(text, on=call) for text, call in choices]
        for each in self.choices:
            self._choices.addWidget(each)
        show_added(self._choices)
        self.asked.emit()
        self.choices[0].setFocus()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        focus = self.focusWidget()
        if isinstance(focus, QPushButton) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if not event.isAutoRepeat():
                focus.click()
        else:
            super().keyPressEvent(event)
