"""Import members in three steps: choose the file, map its columns, review the lines."""

from __future__ import annotations

import enum
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TypeVar

from PySide6.QtCore import QSize
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QGuiApplication, QKeySequence, QShortcut
from PySide6.QtWidgets import QPushButton, QStackedWidget, QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, for_document, ngettext
from secretariat.core.progress import Progress
from secretariat.core.routes import BankLinesRoute, MembersRoute, Route
from secretariat.features.member_import.commands import ImportMembers, MemberImportSource
from secretariat.features.member_import.errors import NotMemberListError, OnlinePaymentsListError, TicketListError
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.rows import ImportReport, MemberImportAction
from secretariat.features.member_import.ui.choices_draft import ImportChoicesDraft
from secretariat.features.member_import.ui.import_columns_step import ImportColumnsStep, ListReadOptions
from secretariat.features.member_import.ui.import_file_step import MemberImportFileStep
from secretariat.features.member_import.ui.import_review import ImportReviewStep
from secretariat.formats.pasted_list_to_tsv import convert_pasted_list
from secretariat.formats.table_types import StatementNotListError
from secretariat.hookspecs.window import ONLINE_PAYMENT_DIALOGS, TICKET_FILE_DIALOGS
from secretariat.importing.left_out import format_left_out
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import button, divider_line, fill_layout, label
from secretariat.ui.widgets.job_progress_bar import JobProgressBar
from secretariat.ui.widgets.result_strip import ResultStrip

FILE, COLUMNS, REVIEW = range(3)  # the pages of ``MemberImportWizard.steps``
_SIZE = QSize(1224, 720)
_LIST_PATTERNS = "*.csv *.tsv *.txt *.xlsx *.xls *.ods *.vcf"
_Result = TypeVar("_Result")


class _OtherScreen(enum.Enum):
    """Enumerate where a file that is not a list of members can be imported instead."""

    BANK = enum.auto()
    EVENT = enum.auto()


def read_clipboard_table() -> bytes:
    """Return the table on the clipboard as encoded text or HTML, or ``b""`` if there is none."""
    data = QGuiApplication.clipboard().mimeData()
    text = data.text()
    html = data.html()
    if "\t" not in text and "<table" in html.lower():
        return html.encode()
    return convert_pasted_list(text).encode()


def open_member_import(
    window: QWidget,
    context: UiContext,
    source: Path | bytes | None = None,
    payers: tuple[str, ...] = (),
    *,
    is_kind_unknown: bool = False,
) -> MemberImportWizard:
    """Open the member import wizard.

    Args:
        source: File or pasted cells to read. If None, start with the choice of a file.
        payers: For a file of online orders, the payers to import.
        is_kind_unknown: Send a statement or tickets to their own screen without asking.
    """
    wizard = MemberImportWizard(window, context, payers)
    wizard.open()
    if source is not None:
        wizard.read(source, is_kind_unknown=is_kind_unknown)
    return wizard


class MemberImportWizard(ModalDialog):
    """Guide a member import. Nothing is saved before « Importer », and one undo reverts everything."""

    help_page = "importer-excel"

    def __init__(self, window: QWidget, context: UiContext, payers: tuple[str, ...] = ()) -> None:
        super().__init__(window, _("Add the members who ordered") if payers else _("Import members"), size=_SIZE)
        self.context = context
        self._payers = payers
        self.next_route: Route = BankLinesRoute() if payers else MembersRoute()
        self.source: MemberImportSource | None = None
        self.job: Job | None = None
        """The job in progress. Meanwhile no other one starts, and closing the dialog only cancels it."""
        self._file_or_cells: Path | bytes | None = None
        self._shown_notes: tuple[str, ...] = ()
        self._line_choices: Mapping[int, MemberImportAction] = {}
        self._pending_preview: Callable[[Progress], ImportReport] | None = None
        self._is_kind_unknown = False
        self._suggested_screen = _OtherScreen.BANK
        self.setAcceptDrops(True)

        self.problem = ResultStrip("bad")
        self.suggestion = ResultStrip("warn")
        self.elsewhere_button = button("", on=lambda: self._hand_over(self._suggested_screen))
        self.anyway_button = button(_("Import as members anyway"), on=self._read_anyway)
        self.suggestion.add_action(self.elsewhere_button)
        self.suggestion.add_action(self.anyway_button)

        self.file_step = MemberImportFileStep()
        self.columns_step = ImportColumnsStep()
        self.review_step = ImportReviewStep(context)
        self.steps = QStackedWidget()
        for step in (self.file_step, self.columns_step, self.review_step):
            self.steps.addWidget(step)
        fill_layout(self.body, self.problem, self.suggestion, (self.steps, 1))
        self.layout().insertWidget(1, divider_line())  # type: ignore[union-attr]

        self.progress = JobProgressBar()
        self.footer.insertWidget(0, self.progress, 1)
        self.save_button = button(_("Save the report…"), "quiet", icon="download", on=self.save_report)
        self.footer.insertWidget(0, self.save_button)
        self.undecided_label = label("", "small", tone="warn", wrap=True)
        self.footer.addWidget(self.undecided_label)
        self.back = self.add_button(_("Back"), icon="left")
        self.cancel_button = self.add_button(_("Close"))
        self.next: QPushButton = self.add_button(_("Continue"), "primary", icon="right", is_default=True)
        self.next.setToolTip(_("Shortcut: Ctrl+Enter"))

        self._connect()
        self._show_step(FILE)

    def _connect(self) -> None:
        self.back.clicked.connect(self.go_back)
        self.cancel_button.clicked.connect(self.reject)
        self.next.clicked.connect(self.go_next)
        self.file_step.choose_requested.connect(self.choose_file)
        self.file_step.paste_requested.connect(self.paste)
        for keys, call in (("Ctrl+V", self.paste), ("Ctrl+Return", self.next.click), ("Ctrl+Enter", self.next.click)):
            QShortcut(QKeySequence(keys), self, autoRepeat=False).activated.connect(call)

        self.columns_step.mapping_changed.connect(self._refresh)
        self.columns_step.read_options_changed.connect(self._read_again)
        self.review_step.choices_changed.connect(self._save_choices_draft)
        self.review_step.recheck_requested.connect(self._save_choices_draft)
        self.review_step.recheck_requested.connect(lambda: self.check_lines(self.review_step.choices()))
        self.review_step.answers_changed.connect(self._recheck_quietly)
        self.review_step.choices_changed.connect(self._recheck_quietly)
        self.review_step.encoding.activated.connect(self._change_encoding)
        self.review_step.sheets_button.clicked.connect(self._switch_sheets)
        self.review_step.owing.changed.connect(self._save_choices_draft)
        self.review_step.columns.answered.connect(self._on_column_answered)
        self.review_step.figures.answered.connect(self._on_column_answered)
        self.review_step.season.kind_chosen.connect(self._on_kind_chosen)
        self.review_step.dues_answered.connect(self._on_dues_answered)

    # Steps

    def choose_file(self) -> None:
        """Ask for the file of members."""
        filters = ((_("Lists of members"), _LIST_PATTERNS), (_("All files"), "*"))
        chosen = self.context.ask_open(self, _("Choose the file of members"), filters)
        if chosen is not None:
            self.read(chosen)

    def paste(self) -> None:
        """Read the cells that were copied in a spreadsheet or on a web page."""
        if cells := read_clipboard_table():
            self.read(cells)
        else:
            self.problem.set_result(
                "bad", _("There is nothing to paste. First copy the cells of your list, including the headers.")
            )

    def read(self, file_or_cells: Path | bytes, *, is_kind_unknown: bool = False) -> None:
        """Read a file or pasted cells in the background and preview the import. Errors appear in the dialog."""
        self._is_kind_unknown = is_kind_unknown
        self._file_or_cells = file_or_cells
        self._read_source(ListReadOptions(), self._on_source_read, anyway=False)

    def _read_source(
        self, options: ListReadOptions, on_done: Callable[[MemberImportSource], None], *, anyway: bool
    ) -> None:
        """Read the last file or cells, if any. With ``anyway``, take them even if they look like another list."""
        file_or_cells = self._file_or_cells
        if file_or_cells is None:
            return
        imports = self.context.opened.imports

        def read(progress: Progress) -> MemberImportSource:
            return imports.read_source(
                file_or_cells,
                encoding=options.encoding,
                delimiter=options.delimiter,
                sheet=options.sheet,
                has_header=options.has_header,
                joins_sheets=options.joins_sheets,
                payers=self._payers,
                anyway=anyway,
                progress=progress,
            )

        if isinstance(file_or_cells, Path):
            title = _("Reading “{file}”", file=file_or_cells.name)
        else:
            title = _("Reading the copied cells")
        self._run_job(read, on_done, title)

    def _on_source_read(self, source: MemberImportSource) -> None:
        """Restore drafted choices and go to the review. Stay on the columns step if no column gives a name."""
        self._show_columns(source)
        self._release_job()

        draft = ImportChoicesDraft.from_stored(self.context.drafts.get(self._draft_name) or {})
        self.review_step.owing.restore(draft.owing)
        self._line_choices = draft.actions
        self.check_lines(self._line_choices)

    @property
    def _draft_name(self) -> str:
        """Return the name of the draft that keeps the choices for this file after the dialog is closed."""
        return f"import:{self.source.digest}:{self.source.table.sheet}" if self.source is not None else ""

    def _save_choices_draft(self) -> None:
        draft = ImportChoicesDraft(actions=self.review_step.choices(), owing=self.review_step.owing.answer())
        self.context.drafts.save(self._draft_name, draft.to_stored())
        self._refresh()

    def _show_columns(self, source: MemberImportSource) -> None:
        self.source = source
        self._line_choices = {}
        self.review_step.forget_answers()
        self.review_step.encoding.show_encoding(source.table.encoding if isinstance(self._file_or_cells, Path) else "")
        self.columns_step.show_source(source)
        self._show_step(COLUMNS)

    def _read_again(self) -> None:
        self._read_source(self.columns_step.read_options(), self._show_columns, anyway=True)

    def _change_encoding(self) -> None:
        options = replace(self.columns_step.read_options(), encoding=self.review_step.encoding.value())
        self._read_source(options, self._on_source_read, anyway=True)

    def _switch_sheets(self) -> None:
        """Read the sheets that have the same columns as one list, or go back to one sheet."""
        if self.source is not None:
            options = ListReadOptions(sheet=self.source.table.sheet, joins_sheets=self.source.sheet_column is None)
            self._read_source(options, self._on_source_read, anyway=True)

    def _bind_preview(self, choices: Mapping[int, MemberImportAction] | None) -> Callable[[Progress], ImportReport]:
        """Return the job that previews what « Importer » would do now, so without the undecided lines."""
        assert self.source is not None
        return partial(
            self.context.opened.imports.preview,
            self.source,
            self.columns_step.mapping(),
            choices,
            takes_doubtful=False,
            answers=self.review_step.answers(),
        )

    def check_lines(self, choices: Mapping[int, MemberImportAction] | None = None) -> None:
        """Compare each line with the existing members and show the review, applying earlier ``choices``."""

        def show(report: ImportReport) -> None:
            self._show_report(report, choices)
            self._show_step(REVIEW)

        if self.source is not None:
            self._run_job(self._bind_preview(choices), show, _("Checking the lines"))

    def _show_report(
        self, report: ImportReport, choices: Mapping[int, MemberImportAction] | None, *, keeps_place: bool = False
    ) -> None:
        assert self.source is not None
        self._pending_preview = None
        self.review_step.totals.setEnabled(True)
        self._shown_notes = report.notes
        records_dues = self.columns_step.mapping().records_dues
        self.review_step.show_report(self.source, report, choices, records_dues, keeps_place=keeps_place)

    def _recheck_quietly(self) -> None:
        """Preview the import with the new answers, while the user goes on ticking and typing."""
        source = self.source
        choices = self.review_step.choices()
        preview = self._bind_preview(choices)
        self._pending_preview = preview

        def compute(progress: Progress) -> ImportReport | None:
            # Each key or tick asks for a preview, and only the last one matters.
            return preview(progress) if preview is self._pending_preview else None

        def show(report: ImportReport | None) -> None:
            if report is not None and preview is self._pending_preview and source is self.source:
                self._show_report(report, self.review_step.choices(), keeps_place=True)
                self._refresh()

        self.problem.set_result("bad", "")
        self.review_step.totals.setEnabled(False)
        act(self.context, compute, on_done=show, on_refused=self._on_error, owner=self)

    def _on_column_answered(self, position: int, key: str) -> None:
        if key:
            self.columns_step.answer_column(position, key)
        self._recheck_quietly()

    def _on_kind_chosen(self) -> None:
        answer = self.review_step.season.answer
        self.columns_step.set_kind(answer.kind if answer else None)
        self._recheck_quietly()

    def _on_dues_answered(self, is_wanted: bool) -> None:
        self.columns_step.set_records_dues(is_wanted)
        self.check_lines(self.review_step.choices())

    def _import_after_preview(self, report: ImportReport) -> None:
        self._release_job()
        self._show_report(report, self.review_step.choices(), keeps_place=True)
        self.run_import()

    def run_import(self) -> None:
        """Import the members as one undoable action, skipping undecided lines."""
        source = self.source
        imports = self.context.opened.imports
        if source is None:
            return
        if problem := self.review_step.focus_problem():
            self.problem.set_result("warn", problem)
            return
        if self._pending_preview is not None:  # the last answer may raise another question
            self._pending_preview = None
            preview = self._bind_preview(self.review_step.choices())
            self._run_job(preview, self._import_after_preview, _("Checking the lines"))
            return

        choices = dict.fromkeys(self.review_step.list_undecided_lines(), MemberImportAction.SKIP)
        choices.update(self.review_step.choices())
        command = ImportMembers(
            source=source, mapping=self.columns_step.mapping(), choices=choices, answers=self.review_step.answers()
        )
        self._run_job(lambda progress: imports.run(command, progress), self._on_imported, _("Importing the members"))

    def _on_imported(self, report: ImportReport) -> None:
        self.context.drafts.discard(self._draft_name)
        self.accept()

        # Notes already shown in the review are left out.
        notes = [*report.notes, self._format_undecided_warning()]
        notes = [note for note in notes if note and note not in self._shown_notes]
        notes += format_left_out((amount for amount in report.left_out if not amount.shared_reason), report.currency)
        if notes:
            # This notification replaces the one that offers Undo, so it offers Undo too.
            self.context.notify(" ".join(notes), kind="warning", undo=True)
        self.context.go_to(self.next_route)
        if report.payment_questions.awaited_count:
            self._open_online_payments(None)

    def _open_online_payments(self, file: Path | None) -> None:
        if window := self.parentWidget():
            for open_dialog in ONLINE_PAYMENT_DIALOGS.all():
                open_dialog(window, self.context, file)

    def _format_undecided_warning(self) -> str:
        """Return the warning that undecided lines are not imported, or "" if there are none."""
        count = len(self.review_step.list_undecided_lines())
        if not count:
            return ""
        return ngettext(
            "{count} line that needs a choice is not imported.",
            "{count} lines that need a choice are not imported.",
            count,
        )

    def go_next(self) -> None:
        """Run the main action of the current step: choose a file, check the lines, or import."""
        step = self.steps.currentIndex()
        if step == FILE:
            self.choose_file()
        elif step == COLUMNS:
            self.check_lines(self._line_choices)
        else:
            self.run_import()

    def go_back(self) -> None:
        """Go back one step, keeping the decisions made about lines."""
        self._line_choices = self.review_step.choices()
        self._show_step(self.steps.currentIndex() - 1)

    def save_report(self) -> None:
        """Ask for a file and save the import preview as a table."""
        report = self.review_step.report
        if report is None:
            return

        name = _("Import report – {file}", file=Path(report.file_name).stem)
        filters = ((_("CSV for spreadsheets"), "*.csv"), (_("Excel workbook"), "*.xlsx"), (_("OpenDocument"), "*.ods"))
        target = self.context.ask_save(self, _("Save the report"), f"{for_document(name)}.csv", filters)
        if target is not None:
            act(
                self.context,
                lambda _progress: report.save(target),
                lane="files",
                on_done=self._on_report_saved,
                owner=self,
            )

    def _on_report_saved(self, path: Path) -> None:
        self.problem.set_result("ok", _("The report was saved: {file}", file=path.name))

    # Files that are not lists of members

    def _on_error(self, error: UserError) -> None:
        """Show why a job was refused, or deal with a file that belongs to another screen."""
        if isinstance(error, OnlinePaymentsListError) and isinstance(self._file_or_cells, Path):
            self._release_job()
            self.reject()
            self._open_online_payments(self._file_or_cells)
        elif isinstance(error, NotMemberListError):
            self._on_other_list(error)
        elif isinstance(error, StatementNotListError) and self._can_hand_over(_OtherScreen.BANK):
            self._hand_over(_OtherScreen.BANK)
        else:
            self.problem.set_result("bad", str(error))

    def _on_other_list(self, error: NotMemberListError) -> None:
        """Suggest the screen for a table of tickets or bank lines, or go there if the user did not say what it is."""
        screen = _OtherScreen.EVENT if isinstance(error, TicketListError) else _OtherScreen.BANK
        if self._is_kind_unknown and self._can_hand_over(screen):
            self._hand_over(screen)
            return

        if screen is _OtherScreen.EVENT:
            self.suggestion.set_result("warn", str(error))
            self.elsewhere_button.setText(_("Register them for an event"))
        else:
            self.suggestion.set_result("warn", _("This file looks like a bank statement, not a list of members."))
            self.elsewhere_button.setText(_("Import into “Bank”"))
        self._suggested_screen = screen
        self.elsewhere_button.setVisible(self._can_hand_over(screen))
        self._show_step(FILE)

    def _can_hand_over(self, screen: _OtherScreen) -> bool:
        """Return whether another screen can take what was read. It needs a file, and the bank may be switched off."""
        is_available = screen is _OtherScreen.EVENT or "bank" in self.context.features
        return is_available and isinstance(self._file_or_cells, Path)

    def _hand_over(self, screen: _OtherScreen) -> None:
        """Close the wizard, and open its file in another screen."""
        file = self._file_or_cells
        assert isinstance(file, Path)
        self._release_job()
        self.reject()

        if screen is _OtherScreen.BANK:
            self.context.go_to(BankLinesRoute(file))
        elif window := self.parentWidget():
            for open_dialog in TICKET_FILE_DIALOGS.enabled(self.context.features):
                open_dialog(window, self.context, file)

    def _read_anyway(self) -> None:
        self._read_source(ListReadOptions(), self._on_source_read, anyway=True)

    # Background jobs

    def _run_job(self, work: Callable[[Progress], _Result], on_done: Callable[[_Result], None], title: str) -> None:
        if self.job is not None:
            return

        self.problem.set_result("bad", "")
        self.suggestion.hide()
        self.job = act(self.context, work, on_done=on_done, on_refused=self._on_error, title=title, owner=self)
        self.progress.follow(self.job)
        self.job.ended.connect(partial(self._on_job_ended, self.job))
        self._refresh()

    def _release_job(self) -> None:
        """Stop counting the job as running, so that its callback can start another one or close the dialog.

        A job calls back before it signals its end.
        """
        self.job = None

    def _on_job_ended(self, job: Job) -> None:
        if self.job is job:
            self.job = None
        self._refresh()
        if self.job is None and not self.steps.isAncestorOf(self.focusWidget()):
            self._take_focus()  # the steps were disabled meanwhile

    def reject(self) -> None:
        """Cancel the running job if there is one, otherwise close the dialog."""
        if self.job is not None:
            self.progress.cancel_job()
        else:
            super().reject()

    # Display

    def _show_step(self, step: int) -> None:
        self.steps.setCurrentIndex(step)
        self._refresh()
        self._take_focus()

    def _take_focus(self) -> None:
        step = self.steps.currentIndex()
        if step == FILE:
            self.file_step.button.setFocus()
        elif step == COLUMNS:
            self.columns_step.take_focus()
        else:
            self.review_step.take_focus()

    def _refresh(self) -> None:
        step = self.steps.currentIndex()
        is_idle = self.job is None
        self.set_subtitle(self._format_subtitle(step))

        self.back.setVisible(step > FILE)
        self.back.setText(_("Columns") if step == REVIEW else _("Back"))
        self.undecided_label.setText(self._format_undecided_warning() if step == REVIEW and is_idle else "")
        self.save_button.setVisible(step == REVIEW and is_idle and self.review_step.count_lines_to_check() > 0)
        self.back.setEnabled(is_idle)
        self.steps.setEnabled(is_idle)
        self._refresh_next_button(step, is_idle=is_idle)

    def _format_subtitle(self, step: int) -> str:
        if step != REVIEW:
            names = (_("File"), _("Columns"), _("Check"))
            subtitle = _("Step {at} of {count}: {name}", at=step + 1, count=len(names), name=names[step])
        elif self._payers:
            subtitle = _("These people paid online and have no record. You will then record their payments in “Bank”")
        else:
            subtitle = _("Check the list, then click “Import”. Nothing is saved yet")

        if self.source is not None and step != FILE:
            subtitle += f" · {self.source.file_name}"
        if step == COLUMNS:
            subtitle += f" · {self.columns_step.format_counts()}"
        return subtitle

    def _refresh_next_button(self, step: int, *, is_idle: bool) -> None:
        if step == FILE:
            self.next.setText(_("Choose a file…"))
            self.next.setVisible(False)
            return

        self.next.setVisible(True)
        if step == COLUMNS:
            self.next.setText(_("Check the lines"))
            self.next.setEnabled(is_idle and not self.columns_step.mapping().is_empty)
            return

        member_count = self.review_step.count_members_to_import()
        self.next.setText(ngettext("Import {count} member", "Import {count} members", member_count))
        report = self.review_step.report
        payment_count = report.payments.count if report is not None and report.kind is ListKind.PAYMENTS else 0
        if payment_count and self.columns_step.mapping().records_dues:
            self.next.setText(ngettext("Import {count} payment", "Import {count} payments", payment_count))
        has_orders = report is not None and report.payments.has_order_changes
        if has_orders and not member_count:
            self.next.setText(_("Import the orders"))
        self.next.setEnabled(is_idle and (member_count > 0 or has_orders))

    # Drag and drop

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Accept a dragged file unless a job is running."""
        if self.job is None and _find_dropped_path(event) is not None:
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        """Read the dropped file for import."""
        path = _find_dropped_path(event)
        if path is not None:
            event.acceptProposedAction()
            self.read(path)


def _find_dropped_path(event: QDropEvent) -> Path | None:
    urls = [url for url in event.mimeData().urls() if url.isLocalFile()]
    return Path(urls[0].toLocalFile()) if len(urls) == 1 else None
