"""Show the minute book: sealed documents in order, their verification and their archived PDFs."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from zoneinfo import ZoneInfo

from PySide6.QtCore import QPoint
from PySide6.QtGui import QGuiApplication, QResizeEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, for_document, ngettext, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import search_key
from secretariat.features.meetings.minutes.book_rows import MinuteBookVerification, SealRow
from secretariat.features.meetings.minutes.rules.hash_chain import (
    KIND_LABELS,
    MIN_FINGERPRINT_DIGITS,
    format_fingerprint,
)
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.subview_frame import MeetingSubview
from secretariat.ui.list_export import ExportableList, build_exportable_list
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.pdf_output import find_parent_window, preview_print, show_pdf
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, fill_layout, make_placeholder_edit, make_stack, row
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import make_centred_panel, wrap_in_card
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView

_ALL_COLUMNS_WIDTH = 780


def _build_columns(zone: Callable[[], ZoneInfo]) -> tuple[TableColumn, ...]:
    return (
        TableColumn(
            key="number",
            title=lambda: pgettext("column", "No."),
            text=lambda row: f"{row.number}",
            width=60,
            sort=lambda row: row.number,
            kind="number",
        ),
        TableColumn(
            key="sealed",
            title=lambda: _("Sealed on"),
            width=100,
            sort=lambda row: row.sealed_at,
            text=lambda row: format_short_date(row.sealed_at.astimezone(zone()).date()),
        ),
        TableColumn(
            key="meeting",
            title=lambda: _("Meeting"),
            text=lambda row: row.title,
            kind="two_lines",
            width=240,
            stretch=2,
            second=_format_meeting_line,
        ),
        TableColumn(
            key="kind",
            title=lambda: pgettext("register", "Kind"),
            text=lambda row: _(KIND_LABELS[row.kind]),
            kind="pill",
            width=128,
            tone=lambda _row: "info",
        ),
        TableColumn(
            key="fingerprint",
            title=lambda: _("Verification code"),
            text=lambda row: format_fingerprint(row.printed[:MIN_FINGERPRINT_DIGITS]),
            width=196,
            tip=lambda row: format_fingerprint(row.printed),
            is_sortable=False,
        ),
    )


def _format_meeting_line(row: SealRow) -> str:
    return _("Held on {date}", date=format_short_date(row.held_on))


def open_archived_pdf(context: UiContext, owner: QWidget, seal: SealRow) -> None:
    """Show the archived PDF of a minute book entry."""
    app = context.opened
    window = find_parent_window(owner)
    name = _("Register no. {number}", number=seal.number)
    act(
        context,
        lambda _p: app.minute_book.archived_pdf(seal.id),
        owner=owner,
        on_done=lambda content: show_pdf(
            context, window, name, f"{seal.reference}-{seal.number:04d}.pdf", content, is_stored=True
        ),
    )


class MinuteBookView(MeetingSubview):
    """List the sealed documents, and verify them for consistency and against documents sent out earlier."""

    has_export = True

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        self._context = context
        self._app = context.opened
        self.print_button = button(_("Print the minute book"), icon="printer", on=self.print_minute_book)
        self.check = button(_("Verify the minute book"), "primary", icon="checkcircle", on=self.verify)
        super().__init__(_("Register of minutes"), self.print_button, self.check, parent=parent)
        self.context = context
        self._live = LiveQuery(self, context, lambda app: (app.minute_book.entries(), app.zone), self._show)

        self.result = ResultStrip()
        self.forget = button(_("Dismiss this warning…"), "link", compact=True, on=self._forget_local_record)
        self.result.add_action(self.forget)
        self.forget.hide()

        self.compare = button(_("Compare with a document…"), icon="upload", on=self.compare_with_document)
        self.fingerprint_field = make_placeholder_edit(_("or type the code on its last page"), max_width=280)
        self.fingerprint_field.returnPressed.connect(lambda: self.verify(self.fingerprint_field.text()))

        self.search = SearchField(_("Meeting, number, code…"), widths=(248, 280))
        self.model = RowTableModel(
            _build_columns(lambda: self._zone),
            search=lambda row: search_key(str(row.number), row.title, row.reference, row.printed, row.fingerprint),
        )
        self.table = RowTableView(self.model, row_height=46, name=_("Register of minutes"))
        self.table.column_layout.set_shown("fingerprint", context.member_kind.has_organisations)
        empty_state = EmptyState("lock", _("The minute book is empty"), _("Finished notes and minutes appear here."))
        self._empty_panel = make_centred_panel(empty_state)
        self._stack = make_stack(self.table, self._empty_panel)
        card = wrap_in_card(self._stack)

        self.open_button = button(_("Open the archived PDF"), icon="file", on=self.open_pdf)
        below = row(self.compare, (self.fingerprint_field, 9), None)
        fill_layout(self.body, self.result, row(self.search, None, self.open_button), (card, 1), below)

        self.search.connect_table(self.table)
        self.table.activated_row.connect(lambda _line: self.open_pdf())
        self.table.current_changed.connect(lambda line: self.open_button.setEnabled(line is not None))
        self.table.menu_requested.connect(self._show_context_menu)

    def activate(self) -> None:
        self.table.setFocus()

    def search_field(self) -> SearchField:
        return self.search

    def get_exportable_list(self) -> ExportableList:
        return build_exportable_list(self.table)

    def verify(self, *documents: Path | str) -> None:
        """Verify the minute book's consistency, and compare it with this workstation's record of it.

        Also compare it with ``documents``, each a file path or a typed fingerprint.
        """
        act(
            self._context,
            lambda progress: self._app.minute_book.verify_against(documents, progress),
            on_done=self._on_verified,
            on_refused=self._on_error,
            owner=self,
            title=_("Verifying the minute book"),
        )

    def compare_with_document(self) -> None:
        """Ask for a document that was sent out earlier, and verify the minute book against it."""
        kinds = ((_("Minutes or e-mail"), "*.pdf *.eml"),)
        if (path := self._context.ask_open(self, _("Compare with a document"), kinds)) is not None:
            self.verify(path)

    def print_minute_book(self) -> None:
        """Open a print preview of the list of sealed documents."""
        app = self._app

        def work(target: Path, _progress: Progress) -> None:
            app.minute_book.print_minute_book(target)

        name = for_document(_("Register of minutes"))
        preview_print(
            self._context,
            self,
            work,
            title=_("Register of minutes"),
            file_name=f"{self._context.today().isoformat()} {name}.pdf",
            progress_title=_("Creating the list"),
        )

    def open_pdf(self) -> None:
        """Show the archived PDF of the current row."""
        seal = self.table.select_action_row()
        if seal is not None:
            open_archived_pdf(self._context, self, seal)

    def _show(self, loaded: tuple[Sequence[SealRow], ZoneInfo]) -> None:
        rows, self._zone = loaded
        self.result.set_result("info", "")  # an earlier verification may be out of date
        self.model.replace(rows)
        if rows and self.table.current_row() is None:
            self.table.select_id(rows[-1].id)

        self._stack.setCurrentWidget(self.table if rows else self._empty_panel)
        self.print_button.setEnabled(bool(rows))
        self.open_button.setEnabled(self.table.current_row() is not None)
        self.header.set_texts(
            _("Register of minutes"), ngettext("{count} sealed document", "{count} sealed documents", len(rows))
        )

    def _on_verified(self, verification: MinuteBookVerification) -> None:
        checks = verification.evidence_checks
        agreements = [check.text for check in checks if check.agrees]
        if verification.faults:
            _first_fault, *other_faults = verification.faults
            self.result.set_result("bad", verification.verdict, " ".join((*other_faults, verification.advice)))
        elif verification.has_external_evidence:
            title, *other_agreements = agreements
            self.result.set_result(
                "ok", title, " ".join((verification.verdict, *other_agreements, verification.advice))
            )
        else:
            self.result.set_result("info", verification.verdict, " ".join((*agreements, verification.advice)))
        self.forget.setVisible(any(check.is_workstation and not check.agrees for check in checks))

        if verification.broken:
            broken = next((seal for seal in self.model.rows if seal.number == verification.broken.number), None)
            if broken is not None:
                self.table.select_id(broken.id)

    def _on_error(self, error: UserError) -> None:
        self.forget.hide()
        self.result.set_result("warn", str(error))

    @needs(Permission.COMMON)
    def _forget_local_record(self) -> None:
        message = _(
            "Do this only if you know the cause, such as a backup restored on purpose. This computer will not show "
            "the warning again, but documents already sent will still show the difference."
        )
        is_confirmed = self._context.ask(self, _("Dismiss this warning?"), message, verb=_("Ignore"))
        if is_confirmed:
            minute_book = self._app.minute_book
            act(
                self._context,
                lambda _p: minute_book.reset_fingerprint_log(),
                on_done=lambda _done: self.verify(),
                owner=self,
            )

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Hide the "sealed" and "kind" columns when the view is narrow."""
        super().resizeEvent(event)
        for key in ("sealed", "kind"):
            self.table.column_layout.set_shown(key, self.width() >= _ALL_COLUMNS_WIDTH)

    def _show_context_menu(self, position: QPoint, seals: Sequence[SealRow]) -> None:
        if not seals:
            return
        seal = seals[0]
        menu = PlainMenu(self)
        menu.addAction(_("Open the archived PDF"), self.open_pdf)
        menu.addAction(_("Copy the fingerprint"), lambda: QGuiApplication.clipboard().setText(seal.printed))
        menu.addAction(_("Show the meeting"), lambda: self._context.go_to(MeetingRoute(seal.meeting_id)))
        menu.popup(position)
