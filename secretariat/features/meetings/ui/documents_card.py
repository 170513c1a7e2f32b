"""Show the documents of a meeting in a card."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtGui import QDragEnterEvent, QDropEvent
from PySide6.QtWidgets import QGridLayout, QPushButton, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.meetings.rows import DocumentRow
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import guess_subject
from secretariat.features.meetings.rules.states import DocumentState
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    clear_layout,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.layout_containers import CardPanel, SectionTitle


class DocumentsCard(CardPanel):
    """List the attached and expected documents of a meeting, and accept dropped files."""

    add_requested = Signal()
    announce_requested = Signal()
    attach_requested = Signal(object)
    open_requested = Signal(object)
    report_requested = Signal()
    rename_requested = Signal(object)
    remove_requested = Signal(object)
    dropped = Signal(object)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(margins=(16, 10, 16, 12), spacing=6, parent=parent)
        self.setAcceptDrops(True)
        self.add(
            SectionTitle(
                _("Documents to attach"),
                link=_("Add"),
                on_link=self.add_requested.emit,
                needs=Permission.SECRETARIAT,
                icon="plus",
                role="sub",
            )
        )

        self._holder = QWidget()
        self._grid = QGridLayout(self._holder)
        set_layout_spacing(self._grid, spacing=2)
        self._grid.setHorizontalSpacing(32)
        self._documents: tuple[DocumentRow, ...] = ()
        self._is_narrow = False

        self.empty = label(_("Click “Add” or drop a file here."), "small", wrap=True)
        self.announce = button(
            _("Plan a document to attach later"),
            "link",
            compact=True,
            on=self.announce_requested.emit,
            needs=Permission.SECRETARIAT,
        )
        self.add(self._holder, self.empty, row(self.announce, None))

    def show_documents(self, documents: tuple[DocumentRow, ...]) -> None:
        """Show the documents in two columns filled top to bottom, or in one column if the card is narrow."""
        self._documents = documents
        self._lay_out()

    def set_narrow(self, is_narrow: bool) -> None:
        """Switch between the one-column (narrow) and two-column layouts."""
        if is_narrow != self._is_narrow:
            self._is_narrow = is_narrow
            self._lay_out()

    def _lay_out(self) -> None:
        documents = self._documents
        clear_layout(self._grid)
        row_count = len(documents) if self._is_narrow else (len(documents) + 1) // 2
        for index, document in enumerate(documents):
            self._grid.addWidget(self._build_document_row(document), index % row_count, index // row_count)

        self._grid.setColumnStretch(0, 1)
        self._grid.setColumnStretch(1, 0 if self._is_narrow else 1)
        self._holder.setVisible(bool(documents))
        self.empty.setVisible(not documents)

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Accept a drag that carries files or URLs."""
        if event.mimeData().hasUrls():
            event.acceptProposedAction()

    def dropEvent(self, event: QDropEvent) -> None:
        """Emit `dropped` with the path of each local file."""
        for url in event.mimeData().urls():
            if url.isLocalFile():
                self.dropped.emit(Path(url.toLocalFile()))

    def _build_document_row(self, document: DocumentRow) -> QWidget:
        is_attached = document.state is DocumentState.ATTACHED
        name = button(document.title, "quiet", icon="file", compact=True)
        name.setSizePolicy(QSizePolicy.Policy.Minimum, QSizePolicy.Policy.Fixed)
        name.clicked.connect(lambda _checked=False: self._show_menu(name, document))
        name.setAccessibleDescription(_("Attached") if is_attached else _("Expected"))
        if is_attached:
            pill = Pill(_("Attached"), "ok", "done", small=True)
        else:
            pill = Pill(_("Expected"), "warn", "part", small=True)
        return wrap_layout(row(name, None, pill, spacing=4))

    def _show_menu(self, anchor: QPushButton, document: DocumentRow) -> None:
        menu = PlainMenu(self)
        if document.digest:
            menu.addAction(_("Open"), lambda: self.open_requested.emit(document))
        if guess_subject(document.title) is AgendaSubject.ACTIVITY:
            menu.addAction(_("Open the annual report"), self.report_requested.emit)
        menu.addAction(
            _("Replace the file…") if document.digest else _("Attach a file…"),
            lambda: self.attach_requested.emit(document),
            needs=Permission.SECRETARIAT,
        )
        menu.addAction(_("Rename"), lambda: self.rename_requested.emit(document), needs=Permission.SECRETARIAT)
        menu.addAction(_("Remove"), lambda: self.remove_requested.emit(document), needs=Permission.SECRETARIAT)
        menu.popup(anchor.mapToGlobal(anchor.rect().bottomLeft()))
