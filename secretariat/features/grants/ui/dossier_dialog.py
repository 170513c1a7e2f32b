"""Preview and save the documents of a grant dossier (« Préparer le dossier »)."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import NamedTuple

from PySide6.QtCore import QSize, Qt
from PySide6.QtWidgets import QVBoxLayout

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_file_size, format_long_date, join_details
from secretariat.core.roles import Permission
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.dossier_files import build_dossier_file_name
from secretariat.features.grants.grant_warnings import iter_funding_warnings, iter_grant_warnings, list_dossier_warnings
from secretariat.features.grants.rows import DossierDocumentRow, DossierFile, GrantDossier
from secretariat.features.grants.rules import DocumentReadiness, GrantDocumentKind, GrantStatus
from secretariat.features.grants.service import GrantsService
from secretariat.features.grants.ui.answer_forms import (
    format_complete_button_label,
    open_grant_answers_form,
    open_grant_narrative_form,
)
from secretariat.features.grants.ui.file_attaching import (
    attach_grant_files,
    get_position_below,
    show_document_kind_menu,
)
from secretariat.features.grants.ui.grant_detail_cards import build_readiness_pill
from secretariat.ui import theme
from secretariat.ui.actions import act
from secretariat.ui.background_jobs import Job
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import notify_file_saved
from secretariat.ui.widgets.basic_controls import button, column, icon_button, label, make_stack, row
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.file_drop import FileDropOverlay
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn, make_centred_panel, wrap_in_card
from secretariat.ui.widgets.pdf_preview import PdfPreview
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.segmented_control import SegmentedControl
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

_ROW_HEIGHT = 46
_HEADER_HEIGHT = 32


class _SavedDossier(NamedTuple):
    dossier: GrantDossier
    file_name: str
    pending_count: int


class GrantDossierDialog(ModalDialog):
    """Preview and save a dossier, without sending it. Calls ``on_sent`` when the user marks it as sent."""

    def __init__(
        self,
        page: Page,
        dossier: GrantDossier,
        on_sent: Callable[[], object],
        document_kind: GrantDocumentKind = GrantDocumentKind.FORM,
    ) -> None:
        grant = dossier.detail.row
        context = page.context
        due = next((deadline.due_on for deadline in grant.deadlines if deadline.kind is dossier.step), None)
        until = _("to send by {day}", day=format_long_date(due)) if due else ""
        subtitle_parts = (grant.title, grants_text.format_grant_subtitle(grant), until)
        super().__init__(page, _("Prepare the grant file"), join_details(*subtitle_parts), size=QSize(1224, 720))

        self._page = page
        self._context = context
        self._on_sent = on_sent
        self.dossier = dossier
        self.document_kind = document_kind
        self.files: Sequence[DossierFile] | None = None
        self._collected_for: GrantDossier | None = None
        self._collect_job: Job | None = None
        self._save_job: Job | None = None
        self._last_saved: _SavedDossier | None = None
        self._file_index = 0  # among the files of the selected document

        self._build()
        FileDropOverlay(self, lambda: grant.title, self._ask_file)
        self._show(dossier)
        LiveQuery(self, context, lambda app: app.service(GrantsService).dossier(grant.id, dossier.step), self._show)
        self.finished.connect(self._cancel_collection)

    def _build(self) -> None:
        self.body.addLayout(row((self._build_checklist(), 5), (self._build_preview(), 3), spacing=18), 1)
        self.body.setContentsMargins(26, 0, 20, 10)

        self.format_selector = SegmentedControl(
            [(".pdf", _("One PDF")), (".zip", _("A ZIP file"))], name=_("Grant file format")
        )
        self.format_selector.choose(".zip")
        self.size_label = ElidedLabel("", "small")
        self.footer.insertWidget(0, self.format_selector)
        self.footer.insertWidget(1, self.size_label)
        self.answers_button = self.add_button(
            format_complete_button_label(self.dossier), icon="edit", on=self._open_answers
        )
        self.save_button = self.add_form_buttons(_("Save the grant file"), icon="download", on=self.save)

    def _build_checklist(self) -> QVBoxLayout:
        self.ready_count_label = label("", "sub")
        self.remark_label = label("", "small", wrap=True)
        self.problem = ResultStrip("bad")
        self.add_document_button = button(
            _("Add a document"),
            "link",
            icon="plus",
            on=lambda: self._ask_file(()),
            compact=True,
            needs=Permission.MONEY,
        )

        self.table = CheckableTableView(
            RowTableModel(self._build_columns(), parent=self),
            lambda document: document.is_wanted,
            row_height=_ROW_HEIGHT,
            name=_("Grant file"),
        )
        self.table.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.table.ticked.connect(self._set_required)
        self.table.current_changed.connect(self._on_current_changed)

        self.warning_strip = ResultStrip("bad")
        self._frame = wrap_in_card(self.table)
        self._frame.setMinimumHeight(theme.current().px(_HEADER_HEIGHT + 2 * _ROW_HEIGHT))
        holder = Panel("surface", margins=(0,), spacing=8)
        holder.add(self.warning_strip, (self._frame, 1000), self.remark_label, None)

        self.saved_strip = ResultStrip("ok")
        self.sent_button = button(_("Mark as sent…"), icon="send", on=self._on_sent_clicked, compact=True)
        self.saved_strip.add_action(self.sent_button)
        heading = row(self.ready_count_label, None, self.add_document_button)
        return column(self.problem, self.saved_strip, heading, (ScrollColumn(holder), 1))

    def _build_preview(self) -> QVBoxLayout:
        self.preview = PdfPreview(self._context.runner, has_bar=False)
        self.preview_title = ElidedLabel("", "small")
        self.preview.page_changed.connect(self._on_page_changed)
        self.supply_button = button(_("Choose the file…"), icon="upload", on=self._attach_missing_file)
        self._no_preview_message = EmptyState("file", "", "", [self.supply_button])
        self._no_preview_page = make_centred_panel(self._no_preview_message, "sunken")
        self._preview_stack = make_stack(self.preview, self._no_preview_page)

        head = row(
            label(_("Preview"), "strong"),
            (self.preview_title, 1),
            icon_button("left", _("Previous page"), on=partial(self._turn_page, -1), repeatable=True, compact=True),
            icon_button("right", _("Next page"), on=partial(self._turn_page, 1), repeatable=True, compact=True),
        )
        return column(head, (self._preview_stack, 1))

    def _build_columns(self) -> list[TableColumn]:
        fixed = partial(TableColumn, is_sortable=False)  # rows keep the order of the dossier
        return [
            checkbox_column(lambda document: document.is_wanted),
            fixed(
                key="title",
                title=lambda: pgettext("paper of a dossier", "Required document"),
                kind="two_lines",
                stretch=1,
                second=lambda document: document.detail,
                tip=lambda document: f"{document.title}\n{document.detail}",
            ),
            fixed(
                key="pages",
                title=lambda: _("Pages"),
                text=self._format_page_count,
                kind="muted",
                align="right",
                width=60,
            ),
            fixed(
                key="state",
                title=lambda: pgettext("paper of a dossier", "State"),
                kind="pill",
                width=138,
                text=lambda document: build_readiness_pill(document).text if document.is_wanted else "",
                tone=lambda document: build_readiness_pill(document).tone,
                sign=lambda document: build_readiness_pill(document).sign,
                tip=lambda document: "\n".join(document.lacks),
            ),
        ]

    def _format_page_count(self, document: DossierDocumentRow) -> str:
        count = sum(file.pages for file in self._get_files(document.kind))
        return _("{count} p.", count=count) if count else ""

    def open(self) -> None:
        """Open the dialog with the current document selected and the table focused."""
        super().open()
        self.table.select_id(self.document_kind)
        self.table.setFocus()

    # Display

    def _show(self, dossier: GrantDossier) -> None:
        self.dossier = dossier

        # Files are collected for all documents, so ticking one or saving the dossier does not collect them again.
        comparable = replace(
            dossier.without_saved_copy,
            documents=tuple(replace(document, is_wanted=True) for document in dossier.documents),
        )
        if comparable != self._collected_for:
            self._cancel_collection()
            self._collected_for = comparable
            self.files = None
            service = self._context.opened.service(GrantsService)
            self._collect_job = act(
                self._context,
                lambda progress: service.collect_dossier_files(dossier, progress),
                lane="files",
                on_done=self._show_files,
                on_refused=self._show_error,
                owner=self,
            )

        self._refresh_documents()
        self._show_saved()

    def _cancel_collection(self) -> None:
        if self._collect_job is not None:
            self._collect_job.cancel()
        self._collect_job = None

    def _show_files(self, files: Sequence[DossierFile]) -> None:
        self.files = files
        self._collect_job = None
        self._refresh_documents()
        self.preview_document(self.document_kind)

    def _get_files(self, document_kind: GrantDocumentKind) -> list[DossierFile]:
        return [file for file in self.files or () if file.kind is document_kind]

    def _get_previewable_files(self) -> list[DossierFile]:
        """Return the files of the selected document that can be shown."""
        return [file for file in self._get_files(self.document_kind) if file.preview_pdf]

    def _refresh_documents(self) -> None:
        dossier = self.dossier
        look = theme.current()
        self.table.rows_model().replace(dossier.documents)
        self._frame.setMaximumHeight(
            look.px(_HEADER_HEIGHT) + look.px(_ROW_HEIGHT) * max(2, len(dossier.documents)) + 4
        )

        ready = sum(document.readiness is DocumentReadiness.READY for document in dossier.required_documents)
        count_text = ngettext(
            "{count} of {all} documents is ready",
            "{count} of {all} documents are ready",
            ready,
            all=len(dossier.required_documents),
        )
        self.ready_count_label.setText(count_text if ready else _("No document is ready yet"))
        self._show_warnings()

        files = [file for document in dossier.required_documents for file in self._get_files(document.kind)]
        length = ngettext("{count} page", "{count} pages", sum(file.pages for file in files))
        self.size_label.setText(
            f"{length}, {format_file_size(sum(len(file.content) for file in files))}" if files else ""
        )
        self.answers_button.setEnabled(dossier.detail.row.standing is not GrantStatus.SETTLED)

    def _show_warnings(self) -> None:
        """Show the warnings about the figures that the dossier prints above the list, and all others below it."""
        dossier = self.dossier
        warnings = list_dossier_warnings(dossier)
        self.warning_strip.set_result(
            warnings[0].tone if warnings else "bad",
            "\n".join(warning.text for warning in warnings),
            "\n".join(warning.detail for warning in warnings),
        )

        funding_warnings = list(iter_funding_warnings(dossier.detail))
        remarks = [warning.text for warning in iter_grant_warnings(dossier.detail) if warning not in funding_warnings]
        if dossier.remark:
            remarks.append(dossier.remark)
        self.remark_label.setText("\n".join(remarks))

    def _get_selected_document(self) -> DossierDocumentRow:
        return next(
            (document for document in self.dossier.documents if document.kind is self.document_kind),
            self.dossier.form,
        )

    def _on_current_changed(self, document: DossierDocumentRow | None) -> None:
        if document is not None:
            self.preview_document(document.kind)

    def preview_document(
        self, document_kind: GrantDocumentKind, file_index: int = 0, *, from_end: bool = False
    ) -> None:
        """Preview one file of a document, starting at its last page if ``from_end``."""
        self.document_kind = document_kind
        self._file_index = file_index
        chosen = self._get_selected_document()
        previewable = self._get_previewable_files()

        if document_kind is GrantDocumentKind.STORY:
            self.answers_button.setText(_("Review the narrative"))
        else:
            self.answers_button.setText(format_complete_button_label(self.dossier))

        self.preview_title.setText(chosen.title)
        is_collecting = self.files is None
        if previewable:
            file = previewable[file_index]
            self._preview_stack.setCurrentWidget(self.preview)
            self.preview.show_pdf(file.preview_pdf, file.pages if from_end else 1)
        elif is_collecting:
            self._preview_stack.setCurrentWidget(self.preview)
        else:
            self._show_no_preview(chosen)

    def _show_no_preview(self, document: DossierDocumentRow) -> None:
        """Say why a document cannot be shown, and offer to choose its file if it is missing."""
        if document.is_available:
            message = _("No preview is available. The file will be included in the ZIP.")
        else:
            message = document.detail

        self._preview_stack.setCurrentWidget(self._no_preview_page)
        self._no_preview_message.set_texts(document.title, message[:1].upper() + message[1:])
        self.supply_button.setVisible(not document.is_available)

    def _on_page_changed(self, page: int, count: int) -> None:
        previewable = self._get_previewable_files()
        if previewable:
            name = previewable[self._file_index].name if len(previewable) > 1 else self._get_selected_document().title
            self.preview_title.setText(_("{name} · page {page} of {count}", name=name, page=page, count=count))

    def _turn_page(self, by: int) -> None:
        """Turn the preview page, continuing into the document's next or previous file."""
        if 1 <= self.preview.page + by <= self.preview.page_count:
            self.preview.turn(by)
        elif 0 <= self._file_index + by < len(self._get_previewable_files()):
            self.preview_document(self.document_kind, self._file_index + by, from_end=by < 0)

    # Actions

    def _show_error(self, error: UserError) -> None:
        self.problem.set_result("bad", str(error))

    def _set_required(self, documents: Sequence[DossierDocumentRow], is_wanted: bool) -> None:
        service = self._context.opened.service(GrantsService)
        dossier = self.dossier
        requirements = {document.kind: is_wanted for document in documents}
        if self._context.check_permission(Permission.MONEY):
            act(
                self._context,
                lambda _progress: service.set_required_documents(dossier.detail.row.id, dossier.step, requirements),
                on_refused=self._show_error,
                owner=self,
            )

    @needs(Permission.MONEY)
    def _ask_file(self, paths: Sequence[Path]) -> None:
        show_document_kind_menu(
            self._context,
            self,
            self.dossier.detail,
            self.dossier.step,
            get_position_below(self.add_document_button),
            paths,
            error_strip=self.problem,
        )

    @needs(Permission.MONEY)
    def _attach_missing_file(self) -> None:
        attach_grant_files(
            self._context, self, self.dossier.detail, self.dossier.step, self.document_kind, error_strip=self.problem
        )

    @needs(Permission.MONEY)
    def _open_answers(self) -> None:
        if self.document_kind is GrantDocumentKind.STORY:
            open_grant_narrative_form(self._page, self.dossier, self)
        else:
            open_grant_answers_form(self._page, self.dossier, self)

    def save(self) -> None:
        """Ask for a file name and write the dossier. Does nothing while a save is running."""
        if self._save_job:
            return

        dossier = self.dossier
        suffix = self.format_selector.current()
        title = _("Save the grant file")
        kinds = [("ZIP", "*.zip")] if suffix == ".zip" else [("PDF", "*.pdf")]
        target = self._context.ask_save(self, title, build_dossier_file_name(dossier, suffix), kinds)
        if not target:
            return

        service = self._context.opened.service(GrantsService)
        self.problem.set_result("bad", "")
        self._save_job = act(
            self._context,
            lambda progress: service.save_dossier(dossier.detail.row.id, target, dossier.step, progress),
            title=title,
            on_done=partial(self._on_saved, dossier, target),
            on_refused=self._show_error,
            owner=self,
        )
        self._save_job.ended.connect(self._on_save_ended)

    def _on_save_ended(self) -> None:
        self._save_job = None

    def _on_saved(self, dossier: GrantDossier, target: Path, pending: Sequence[str]) -> None:
        self._last_saved = _SavedDossier(dossier.without_saved_copy, target.name, len(pending))
        self._show_saved()
        notify_file_saved(self._context, self._page, _("“{name}” saved", name=target.name), target)

    def _show_saved(self) -> None:
        if self._last_saved is None:
            return
        saved_dossier, name, pending_count = self._last_saved
        if saved_dossier != self.dossier.without_saved_copy:
            self.saved_strip.set_result(
                "warn", _("The grant file has changed since “{name}” was saved. Save it again.", name=name)
            )
            self.sent_button.hide()
            return

        message = _("“{name}” saved", name=name)
        grant = self.dossier.detail.row
        pending_text = ngettext(
            "{count} item still needs attention. See the first page of the grant file.",
            "{count} items still need attention. See the first page of the grant file.",
            pending_count,
        )
        self.saved_strip.set_result(
            "warn" if pending_count else "ok",
            message,
            pending_text if pending_count else _("Send it to the funder yourself."),
        )
        self.sent_button.setVisible(not grant.step(self.dossier.step).done_on)

    @needs(Permission.MONEY)
    def _on_sent_clicked(self) -> None:
        self.accept()
        self._on_sent()
