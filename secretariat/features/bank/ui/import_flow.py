"""Import a bank file from the UI: read it, ask any necessary questions and report the result."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext
from secretariat.features.bank.demo import import_sample_statement
from secretariat.features.bank.importing import AmbiguousAccountError, UnansweredImportQuestionError
from secretariat.features.bank.rows import AccountRow, BankImportResult
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text import PER_FILE_QUESTIONS, format_bank_import_result, format_skipped_line_notices
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    label,
    row,
    show_added_widgets,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn

_FILE_PATTERNS = "*.csv *.txt *.ofx *.qfx *.qif *.xml *.cfonb *.dat *.xlsx *.xls *.ods"
_WIDTH = 640


class BankImportPanel(Panel):
    """Run a bank import and show its questions, between the signals ``question_shown`` and ``ended``.

    ``imported`` carries the import result.
    """

    question_shown = Signal()
    ended = Signal()
    imported = Signal(object)

    def __init__(self, context: UiContext) -> None:
        super().__init__("window", margins=(0,))
        self._context = context
        self.files: dict[str, Path] = {}  # last imported file, by account name
        self.accounts: Sequence[AccountRow] = ()
        self._file, self.question, self._choices = label("", "small", wrap=True), label("", "sub", wrap=True), column()
        self.choices: list[QPushButton] = []
        self._lines = label("", wrap=True)
        # while active, input was meant for the previous screen
        self._input_guard = make_debounce_timer(self, 0, lambda: None)
        card = CardPanel(margins=(24, 20))
        card.setMaximumWidth(_WIDTH)
        leave = row(None, button(_("Do not import"), "quiet", on=self.ended.emit))
        card.add(self._file, self.question, self._lines, self._choices, leave)
        self.add(ScrollColumn(wrap_layout(column(row(None, (card, 100), None), (QWidget(), 100), margins=(24,)))))

    def choose_file(self) -> None:
        """Ask the user for a statement file and import it."""
        kinds = ((_("Statements"), _FILE_PATTERNS), (_("All files"), "*"))
        if (file := self._context.ask_open(self, _("Import a statement"), kinds)) is not None:
            self.import_file(file)

    def import_sample(self) -> None:
        """Import a sample statement that matches the dues of the demonstration association."""
        app = self._context.opened
        act(
            self._context,
            lambda _progress: import_sample_statement(app),
            owner=self,
            on_done=lambda result: self._on_imported(Path(result.file_name), result),
        )

    def import_file(self, file: Path, **options: Any) -> None:
        """Import a file in the background; ``options`` carries the answers given so far."""
        bank = self._context.opened.service(BankService)
        self.ended.emit()
        act(
            self._context,
            lambda progress: bank.import_file(file, progress=progress, **options),
            on_done=partial(self._on_imported, file),
            owner=self,
            on_refused=partial(self._on_import_error, file, options),
            title=_("Reading “{file}”", file=file.name),
        )

    def _on_imported(self, file: Path, result: BankImportResult) -> None:
        message = " ".join((format_bank_import_result(result), *format_skipped_line_notices(result.statements)))
        count = sum(statement.unread_count for statement in result.statements)
        if count:
            line_number, cell = next(first for statement in result.statements for first in statement.unread)
            message += " " + ngettext(
                "{count} line could not be read: line {line}, “{cell}”.",
                "{count} lines could not be read; the first is line {line}, “{cell}”.",
                count,
                line=line_number,
                cell=cell,
            )
        self._context.notify(
            message, undo=bool(result.added_count), kind="warning" if count or result.stale_on else "done"
        )
        self.files |= {statement.account: file for statement in result.statements}
        self.imported.emit(result)

    def _on_import_error(self, file: Path, options: dict[str, Any], error: UserError) -> None:
        def build_retry(**more: Any) -> Callable[[], None]:
            return lambda: None if self._input_guard.isActive() else self.import_file(file, **(options | more))

        examples = error.question.sample if isinstance(error, UnansweredImportQuestionError) else ""
        if isinstance(error, UnansweredImportQuestionError):
            topic, answers = error.question.about, options.get("answers", {})
            choices = [
                (meaning, build_retry(answers=answers | {topic: answer})) for answer, meaning in error.question.choices
            ]
        elif isinstance(error, AmbiguousAccountError):
            choices = [(_("Add this account"), build_retry(adds_account=True))]
            choices += (
                (_("It is {name}", name=account.name), build_retry(account_id=account.id)) for account in self.accounts
            )
        else:
            self._context.notify(str(error), kind="warning")
            return
        remembered_notice = _("“{file}”: the answer is kept for the next files of this bank.", file=file.name)
        is_remembered = (
            isinstance(error, UnansweredImportQuestionError) and error.question.about not in PER_FILE_QUESTIONS
        )
        self._file.setText(remembered_notice if is_remembered else file.name)
        self._lines.setText(examples)
        self._lines.setVisible(bool(examples))
        self._input_guard.start(QApplication.doubleClickInterval())
        self.question.setText(str(error))
        clear_layout(self._choices)
        self.choices = [button(text, on=call) for text, call in choices]
        for choice_button in self.choices:
            self._choices.addWidget(choice_button)
        show_added_widgets(self._choices)
        self.question_shown.emit()
        self.choices[0].setFocus()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Click the focused button on Enter, ignoring auto-repeat."""
        focus = self.focusWidget()
        if isinstance(focus, QPushButton) and event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if not event.isAutoRepeat():
                focus.click()
        else:
            super().keyPressEvent(event)
