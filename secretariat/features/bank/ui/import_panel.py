"""Import a bank file, and ask the questions that it raises."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, TypedDict, Unpack

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QPushButton, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.roles import Permission
from secretariat.features.bank.demo import import_sample_statement
from secretariat.features.bank.import_errors import (
    AmbiguousAccountError,
    NewAccountError,
    UnansweredImportQuestionError,
    UndatedRefundsError,
)
from secretariat.features.bank.reading.statement_file import build_columns_answer
from secretariat.features.bank.rows import (
    BankAccountRow,
    BankImportResult,
)
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text.imports import (
    ONLINE_ANSWERS,
    PER_FILE_QUESTIONS,
    format_bank_import_result,
    format_skipped_line_notices,
)
from secretariat.features.bank.ui.key_hints import ENTER_KEYS
from secretariat.formats.table_types import UnreadableFileError
from secretariat.importing.payment_questions import PaymentAnswers
from secretariat.importing.ui.payment_questions import PaymentQuestionsCard
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.permissions import needs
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

if TYPE_CHECKING:
    from secretariat.importing.proposal import ColumnProposal

_FILE_PATTERNS = "*.csv *.txt *.ofx *.qfx *.qif *.xml *.cfonb *.dat *.xlsx *.xls *.ods"
_WIDTH = 640
_MAX_ORDER_NOTES = 2


class BankImportOptions(TypedDict, total=False):
    """Hold what the user has answered so far, as arguments of ``BankService.import_file``."""

    answers: dict[str, str]
    account_id: int
    adds_account: bool
    payments: PaymentAnswers


class BankImportPanel(Panel):
    """Run a bank import and show its questions, between the signals ``question_shown`` and ``ended``.

    ``imported`` carries the import result. With ``is_online_only``, only HelloAsso's list of payments is taken, and
    ``refused`` carries the reason of a refusal instead of a notice.
    """

    question_shown = Signal()
    ended = Signal()
    imported = Signal(object)
    refused = Signal(str)

    def __init__(self, context: UiContext, *, is_online_only: bool = False) -> None:
        super().__init__("window", margins=(0,))
        self._context = context
        self._is_online_only = is_online_only
        self.files: dict[str, Path] = {}  # last imported file, by account name
        self.accounts: Sequence[BankAccountRow] = ()

        self._file = label("", "small", wrap=True)
        self.question = label("", "sub", wrap=True)
        self._choices = column()
        self.choices: list[QPushButton] = []
        self._lines = label("", wrap=True)
        self.refunds = PaymentQuestionsCard(context.today)
        # While this timer runs, input was meant for the previous screen and is ignored.
        self._input_guard = make_debounce_timer(self, 0, lambda: None)

        card = CardPanel(margins=(24, 20))
        card.setMaximumWidth(_WIDTH)
        leave = row(None, button(_("Do not import"), "quiet", on=self.ended.emit))
        card.add(self._file, self.question, self.refunds, self._lines, self._choices, leave)
        self.add(ScrollColumn(wrap_layout(column(row(None, (card, 100), None), (QWidget(), 100), margins=(24,)))))

    @needs(Permission.MONEY)
    def choose_file(self) -> None:
        """Ask the user for a statement file and import it."""
        if (file := self._ask_file()) is not None:
            self.import_file(file)

    @needs(Permission.MONEY)
    def choose_file_and_columns(self) -> None:
        """Ask the user for a statement file and for its columns, then import it."""
        if (file := self._ask_file()) is not None:
            self._review_columns(file)

    def _ask_file(self) -> Path | None:
        kinds = ((_("Statements"), _FILE_PATTERNS), (_("All files"), "*"))
        return self._context.ask_open(self, _("Import a statement"), kinds)

    def _review_columns(self, file: Path, problem: UserError | None = None) -> None:
        """Let the user point at the columns of a file. If it is not a table, only report the ``problem``."""
        from secretariat.importing.ui.column_dialog import ColumnReviewDialog

        def review(proposal: ColumnProposal) -> None:
            send = partial(build_columns_answer, proposal)
            dialog = ColumnReviewDialog(
                self, self._context, file.name, proposal, send, lambda answers: self.import_file(file, answers=answers)
            )
            if problem is not None:
                dialog.show_problem(problem)
            dialog.open()

        act(
            self._context,
            partial(self._context.opened.service(BankService).propose_columns, file),
            on_done=review,
            on_refused=lambda error: self._context.notify(str(problem or error), kind="warning"),
            owner=self,
        )

    @needs(Permission.MONEY)
    def import_sample(self) -> None:
        """Import a sample statement that matches the dues of the demonstration association."""
        app = self._context.opened
        act(
            self._context,
            lambda _progress: import_sample_statement(app),
            owner=self,
            on_done=lambda result: self._on_imported(Path(result.file_name), result),
        )

    @needs(Permission.MONEY)
    def import_file(self, file: Path, **options: Unpack[BankImportOptions]) -> None:
        """Import a file in the background; ``options`` carries the answers given so far."""
        bank = self._context.opened.service(BankService)
        if self._is_online_only:
            options.setdefault("answers", dict(ONLINE_ANSWERS))
        run = partial(bank.import_file, file, asks_refund_dates=True, is_online_only=self._is_online_only, **options)
        self.ended.emit()
        act(
            self._context,
            lambda progress: run(progress=progress),
            on_done=partial(self._on_imported, file),
            owner=self,
            on_refused=partial(self._on_import_error, file, options),
            title=_("Reading “{file}”", file=file.name),
        )

    def _on_imported(self, file: Path, result: BankImportResult) -> None:
        notes = [*format_skipped_line_notices(result.statements), *result.order_notes[:_MAX_ORDER_NOTES]]
        if hidden_count := len(result.order_notes[_MAX_ORDER_NOTES:]):
            notes.append(
                ngettext(
                    "{count} other change was made to an order.",
                    "{count} other changes were made to orders.",
                    hidden_count,
                )
            )

        message = " ".join((format_bank_import_result(result), *notes, *result.order_advice))

        unread_count = sum(statement.unread_count for statement in result.statements)
        if unread_count:
            line_number, cell = next(first for statement in result.statements for first in statement.unread)
            message += " " + ngettext(
                "{count} line could not be read: line {line}, “{cell}”.",
                "{count} lines could not be read; the first is line {line}, “{cell}”.",
                unread_count,
                line=line_number,
                cell=cell,
            )

        has_left_out = any(statement.left_out for statement in result.statements)
        needs_attention = unread_count or has_left_out or result.stale_on or result.order_notes or result.order_advice
        self._context.notify(
            message, undo=bool(result.added_count or result.order_notes), kind="warning" if needs_attention else "done"
        )
        self.files |= {statement.account: file for statement in result.statements}
        self.imported.emit(result)

    def _on_import_error(self, file: Path, options: BankImportOptions, error: UserError) -> None:
        if isinstance(error, UnansweredImportQuestionError):
            self._ask_import_question(file, options, error)
        elif isinstance(error, UndatedRefundsError):
            self._ask_refund_dates(file, options, error)
        elif isinstance(error, AmbiguousAccountError):
            self._ask_account(file, options, error)
        elif self._is_online_only:
            self.refused.emit(str(error))
        elif isinstance(error, UnreadableFileError):
            self._review_columns(file, error)
        else:
            self._context.notify(str(error), kind="warning")

    def _ask_import_question(
        self, file: Path, options: BankImportOptions, error: UnansweredImportQuestionError
    ) -> None:
        question = error.question
        choices = []
        for answer, meaning in question.choices:
            answers = options.get("answers", {}) | {question.about: answer}
            choices.append((meaning, self._build_retry(file, options | {"answers": answers})))

        heading = file.name
        if question.about not in PER_FILE_QUESTIONS:
            heading = _("Your answer for “{file}” will also apply to this bank’s next statements.", file=file.name)
        self._show_question(heading, str(error), choices, question.sample)

    def _ask_refund_dates(self, file: Path, options: BankImportOptions, error: UndatedRefundsError) -> None:
        def retry() -> None:
            problem = self.refunds.focus_problem()
            self._lines.setText(problem)
            self._lines.setVisible(bool(problem))
            if not problem:
                self._build_retry(file, options | {"payments": self.refunds.answers()})()

        self._show_question(file.name, str(error), [(pgettext("verb", "Import"), retry)])
        self.refunds.show_questions(error.questions, error.currency)

    def _ask_account(self, file: Path, options: BankImportOptions, error: AmbiguousAccountError) -> None:
        choices = [
            (_("It is {name}", name=account.name), self._build_retry(file, options | {"account_id": account.id}))
            for account in sorted(self.accounts, key=lambda account: not account.line_count)
        ]

        # The first choice is the default, and an account added by mistake counts the bank's balance twice.
        add_account = self._build_retry(file, options | {"adds_account": True})
        if isinstance(error, NewAccountError):
            choices.insert(0, (_("Add this account"), add_account))
        else:
            choices.append((_("Add another account"), add_account))
        self._show_question(file.name, str(error), choices)

    def _build_retry(self, file: Path, options: BankImportOptions) -> Callable[[], None]:
        def retry() -> None:
            if not self._input_guard.isActive():
                self.import_file(file, **options)

        return retry

    def _show_question(
        self, heading: str, question: str, choices: Sequence[tuple[str, Callable[[], None]]], examples: str = ""
    ) -> None:
        self.refunds.forget()
        self._file.setText(heading)
        self._lines.setText(examples)
        self._lines.setVisible(bool(examples))
        self._input_guard.start(QApplication.doubleClickInterval())
        self.question.setText(question)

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
        if isinstance(focus, QPushButton) and event.key() in ENTER_KEYS:
            if not event.isAutoRepeat():
                focus.click()
        else:
            super().keyPressEvent(event)
