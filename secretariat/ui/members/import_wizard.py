"""The import of members in three steps: the file, its columns, then what each line will do before anything is done."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from pathlib import Path
from typing import Any

from PySide6.QtCore import QSize, Signal
from PySide6.QtGui import QDragEnterEvent, QDropEvent, QGuiApplication, QKeySequence, QShortcut
from PySide6.QtWidgets import QPushButton, QStackedWidget, QWidget

from secretariat.base.errors import Refusal
from secretariat.base.i18n import _, ngettext
from secretariat.base.progress import Progress
from secretariat.directory.places import BankLines, Members
from secretariat.interchange.pasted import as_cells
from secretariat.interchange.tables import IS_STATEMENT
from secretariat.members.rules.refusals import TicketList
from secretariat.members.transfer.rows import Choice, ImportLine, ImportMembers, ImportReport, Source
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.jobs import Job
from secretariat.ui.members.import_columns import ColumnsStep
from secretariat.ui.members.import_review import ReviewStep
from secretariat.ui.widgets.basics import KeyCap, button, column, fill, label, line, row
from secretariat.ui.widgets.notices import ResultStrip
from secretariat.ui.widgets.panels import EmptyState, Panel
from secretariat.ui.widgets.progress import JobBar

_TABLES = "*.csv *.tsv *.txt *.xlsx *.xls *.ods"


def file_kinds(*, only_tables: bool = False) -> tuple[tuple[str, str], ...]:
    """What a file dialog offers: lists of members, or the formats in which a report is written."""
    if only_tables:
        return ((_("CSV for spreadsheets"), "*.csv"), (_("Excel workbook"), "*.xlsx"), (_("OpenDocument"), "*.ods"))
    return ((_("Lists of members"), f"{_TABLES} *.vcf"), (_("All files"), "*"))


class FileStep(QWidget):
    """Choose a file, or drop it anywhere on the dialog."""

    choose_asked = Signal()
    paste_asked = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.button = button(_("Choose a file…"), "primary", icon="folder", on=self.choose_asked.emit)
        paste = button(_("Paste copied cells"), icon="table", tip="Ctrl+V", on=self.paste_asked.emit)
        invitation = EmptyState(
            "upload",
            _("Drop your list of members here"),
            _("Excel, OpenDocument, CSV or contact cards. Nothing is written before you have seen what will be done."),
            [self.button, paste],
            tone="info",
        )
        invitation.setFixedWidth(theme.current().px(520))
        place = Panel("soft", margins=(24,))
        place.add(None)
        place.add(row(None, invitation, None))
        place.add(None)
        self.setLayout(column((place, 1), spacing=0, margins=(0, 12, 0, 0)))


def copied_cells() -> bytes:
    """The table on the clipboard: as text from a spreadsheet, as a page from a browser; empty without one."""
    data = QGuiApplication.clipboard().mimeData()
    text, page = data.text(), data.html()
    if "\t" not in text and "<table" in page.lower():
        return page.encode()
    return as_cells(text).encode()


FILE, COLUMNS, REVIEW = range(3)
_SIZE = QSize(1224, 720)


def open_import(
    window: QWidget, context: UiContext, source: Path | bytes | None = None, payers: tuple[str, ...] = ()
) -> ImportWizard:
    """Open the import over a window, on a file or at the choice of one; of orders, on those of some ``payers``."""
    wizard = ImportWizard(window, context, payers)
    wizard.open()
    if source is not None:
        wizard.read(source)
    return wizard


class ImportWizard(SheetDialog):
    """One step at a time; nothing is written before « Importer », and everything is undone at once afterwards."""

    def __init__(self, window: QWidget, context: UiContext, payers: tuple[str, ...] = ()) -> None:
        super().__init__(window, _("Add the members who ordered") if payers else _("Import members"), size=_SIZE)
        self.context, self._payers = context, payers
        self.source: Source | None = None
        self.job: Job | None = None
        self._path: Path | bytes | None = None
        self._told: tuple[str, ...] = ()
        self._decided: Mapping[int, Choice] = {}
        self.setAcceptDrops(True)
        self.problem = ResultStrip("bad")
        self.file_step = FileStep()
        self.columns_step = ColumnsStep()
        self.review_step = ReviewStep()
        self.steps = QStackedWidget()
        for step in (self.file_step, self.columns_step, self.review_step):
            self.steps.addWidget(step)
        fill(self.body, self.problem, (self.steps, 1))
        self.layout().insertWidget(1, line())  # type: ignore[union-attr]
        self.progress = JobBar()
        self.footer.insertWidget(0, self.progress, 1)
        self.save = button(_("Save the report…"), "quiet", icon="download", on=self.save_report)
        self.footer.insertWidget(0, self.save)
        self.waiting = label("", "small", tone="warn", wrap=True)
        self.footer.addWidget(self.waiting)
        self.back = self.add_button(_("Back"), icon="left")
        self.leave = self.add_button(_("Cancel"))
        self.next: QPushButton = self.add_button(_("Continue"), "primary", icon="right", is_default=True)
        self._cap = KeyCap("Ctrl+Return")
        self.footer.addWidget(self._cap)
        self._connect()
        self._show(FILE)

    def _connect(self) -> None:
        self.back.clicked.connect(self.go_back)
        self.leave.clicked.connect(self.reject)
        self.next.clicked.connect(self.go_on)
        self.file_step.choose_asked.connect(self.choose_file)
        self.file_step.paste_asked.connect(self.paste)
        for keys, call in (("Ctrl+V", self.paste), ("Ctrl+Return", self.next.click), ("Ctrl+Enter", self.next.click)):
            QShortcut(QKeySequence(keys), self, autoRepeat=False).activated.connect(call)
        self.columns_step.mapping_changed.connect(self._refresh)
        self.columns_step.reading_changed.connect(self._read_again)
        self.review_step.choices_changed.connect(self._keep_choices)
        self.review_step.all_changed.connect(self._keep_choices)
        self.review_step.all_changed.connect(lambda: self.check(self.review_step.choices()))
        self.review_step.deciding.connect(self._read_decided)
        self.review_step.dues_answered.connect(self._record_dues)

    # Steps

    def choose_file(self) -> None:
        """Ask for the file of members."""
        chosen = self.context.ask_open(self, _("Choose the file of members"), file_kinds())
        if chosen is not None:
            self.read(chosen)

    def paste(self) -> None:
        """Read the cells that were copied in a spreadsheet or on a web page."""
        if cells := copied_cells():
            self.read(cells)
        else:
            self.problem.set_result("bad", _("Nothing to paste: copy the cells of your list first, titles included."))

    def read(self, path: Path | bytes) -> None:
        """Read a file and show what its lines will do; a refusal is said where the file is chosen."""
        self._run_reading(path, self._read)

    def _run_reading(self, path: Path | bytes, on_done: Callable[[Source], None], **how: Any) -> None:
        self._path = path
        imports, how = self._imports(), how | {"payers": self._payers}
        title = _("Reading “{file}”", file=path.name) if isinstance(path, Path) else _("Reading the copied cells")
        self._run(lambda progress: imports.read_source(path, progress=progress, **how), on_done, title)

    def _read(self, source: Source) -> None:
        """Go straight to the lines; where no column tells a name, the columns say so and ask for it."""
        self._show_columns(source)
        self.job = None
        kept = self.context.drafts.get(self._draft) or {}
        self._decided = {int(line): Choice(choice) for line, choice in kept.items()}
        self.check(self._decided)

    @property
    def _draft(self) -> str:
        """Under which name what was chosen for a file outlives Échap."""
        return f"import:{self.source.digest}:{self.source.table.sheet}" if self.source is not None else ""

    def _keep_choices(self) -> None:
        chosen = self.review_step.choices()
        self.context.drafts.keep(self._draft, {str(line): str(choice) for line, choice in chosen.items()})
        self._refresh()

    def _show_columns(self, source: Source) -> None:
        self.source, self._decided = source, {}
        self.columns_step.show_source(source)
        self._show(COLUMNS)

    def _read_again(self) -> None:
        if self._path is not None:
            self._run_reading(self._path, self._show_columns, **self.columns_step.reading())

    def check(self, choices: Mapping[int, Choice] | None = None) -> None:
        """Compare each line with the members that are known; ``choices`` were made already."""
        source, mapping, imports = self.source, self.columns_step.mapping(), self._imports()

        def show(report: ImportReport) -> None:
            self._told = report.notes
            self.review_step.show_report(report, choices, mapping.records_dues)
            self._show(REVIEW)

        if source is not None:
            self._run(
                lambda progress: imports.prepare(source, mapping, choices, progress), show, _("Checking the lines")
            )

    def _record_dues(self, is_wanted: bool) -> None:
        self.columns_step.record_dues(is_wanted)
        self.check(self.review_step.choices())

    def _read_decided(self, number: int) -> None:
        """Read what becomes of a line; the user may go on choosing meanwhile."""
        source, mapping, imports = self.source, self.columns_step.mapping(), self._imports()
        choices = self.review_step.choices()
        assert source is not None

        def compare(progress: Progress) -> ImportLine:
            lines = imports.prepare(source, mapping, choices, progress).lines
            return next(line for line in lines if line.line == number)

        act(self.context, compare, on_done=self.review_step.show_decided, owner=self)

    def write(self) -> None:
        """Import, as one action that one undo takes back."""
        source, imports = self.source, self._imports()
        if source is None:
            return
        if self.review_step.waits:  # money is neither recorded nor left out unasked
            self.problem.set_result("warn", _("Say first whether the payments are to be recorded."))
            self.review_step.take_focus()
            return
        choices = dict.fromkeys(self.review_step.undecided(), Choice.SKIP) | dict(self.review_step.choices())
        command = ImportMembers(source=source, mapping=self.columns_step.mapping(), choices=choices)
        self._run(lambda progress: imports.run(command, progress), self._written, _("Importing the members"))

    def _written(self, report: ImportReport) -> None:
        self.context.drafts.forget(self._draft)
        self.accept()
        # It covers the notice that takes the import back, and does so too; what the steps said already would only be in
        # its way.
        if notes := [note for note in (*report.notes, self._left_out()) if note and note not in self._told]:
            self.context.notify(" ".join(notes), kind="warning", undo=True)
        self.context.go_to(BankLines() if self._payers else Members())

    def _left_out(self) -> str:
        """What is said of the lines that nobody decided of."""
        count = len(self.review_step.undecided())
        return (
            ngettext("{count} line to choose is not imported.", "{count} lines to choose are not imported.", count)
            if count
            else ""
        )

    def go_on(self) -> None:
        """Do what the main button says."""
        (self.choose_file, partial(self.check, self._decided), self.write)[self.steps.currentIndex()]()

    def go_back(self) -> None:
        """Return to the step before; what was decided of the lines is kept."""
        self._decided = self.review_step.choices()
        self._show(self.steps.currentIndex() - 1)

    def save_report(self) -> None:
        """Write what is shown of the lines as a table."""
        report = self.review_step.report
        if report is None:
            return
        name = _("Import report – {file}", file=Path(report.file_name).stem)
        target = self.context.ask_save(self, _("Save the report"), f"{name}.csv", file_kinds(only_tables=True))
        if target is not None:
            act(self.context, lambda _progress: report.save(target), lane="files", on_done=self._saved, owner=self)

    def _saved(self, path: Path) -> None:
        self.problem.set_result("ok", _("The report was saved: {file}", file=path.name))

    # Work

    def _imports(self) -> Any:
        app = self.context.opened
        return app.imports

    def _run(self, work: Any, on_done: Any, title: str) -> None:
        if self.job is not None:
            return
        self.problem.set_result("bad", "")
        self.job = act(self.context, work, on_done=on_done, on_refused=self._refused, title=title, owner=self)
        self.progress.follow(self.job)
        self.job.ended.connect(partial(self._ended, self.job))
        self._refresh()

    def _refused(self, refusal: Refusal) -> None:
        if refusal.message == IS_STATEMENT and isinstance(self._path, Path):
            self.job = None
            self.reject()
            self.context.go_to(BankLines(self._path))
        elif isinstance(refusal, TicketList) and isinstance(self._path, Path) and (window := self.parentWidget()):
            from secretariat.ui.events.lists.which import ask_which_event

            self.job = None
            self.reject()
            ask_which_event(window, self.context, self._path)
        else:
            self.problem.set_result("bad", str(refusal))

    def _ended(self, job: Job) -> None:
        if self.job is job:
            self.job = None
        self._refresh()
        if self.job is None and not self.steps.isAncestorOf(self.focusWidget()):
            self._take_focus()  # the steps were disabled meanwhile

    def reject(self) -> None:
        """Échap and Annuler stop the work that runs; what was there stays as it was."""
        if self.job is not None:
            self.progress.ask_stop()
        else:
            super().reject()

    # What is shown

    def _show(self, step: int) -> None:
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
        names = (_("File"), _("Columns"), _("Check"))
        said = _("Step {at} of {count}: {name}", at=step + 1, count=len(names), name=names[step])
        file = f" · {self.source.file_name}" if self.source is not None and step != FILE else ""
        count = f" · {self.columns_step.count()}" if step == COLUMNS else ""
        if step == REVIEW:
            said = _("They paid online and have no record yet. Their dues and payments follow, in “Bank”")
            said = said if self._payers else _("Nothing is written yet: this is what the list will do")
        self.set_subtitle(said + file + count)
        is_free = self.job is None
        self.back.setVisible(step > FILE)
        self.back.setText(_("Columns") if step == REVIEW else _("Back"))
        self.waiting.setText(self._left_out() if step == REVIEW and is_free else "")
        self.save.setVisible(step == REVIEW and is_free)
        self.back.setEnabled(is_free)
        self.steps.setEnabled(is_free)
        if step == FILE:
            self.next.setText(_("Choose a file…"))
            self.next.setVisible(False)
            self._cap.setVisible(False)
            return
        self.next.setVisible(True)
        self._cap.setVisible(True)
        if step == COLUMNS:
            self.next.setText(_("Check the lines"))
            self.next.setEnabled(is_free and not self.columns_step.mapping().is_empty)
            return
        written = self.review_step.written_count()
        self.next.setText(ngettext("Import {count} member", "Import {count} members", written))
        self.next.setEnabled(is_free and written > 0)

    # Drops

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        if self.job is None and _dropped(event) is not None:
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        path = _dropped(event)
        if path is not None:
            event.acceptProposedAction()
            self.read(path)


def _dropped(event: QDropEvent) -> Path | None:
    urls = [url for url in event.mimeData().urls() if url.isLocalFile()]
    return Path(urls[0].toLocalFile()) if len(urls) == 1 else None
