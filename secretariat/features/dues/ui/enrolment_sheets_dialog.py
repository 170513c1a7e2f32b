"""Show « Fiche d'inscription »: choose whose sheets and which custom fields, then print or save them."""

from __future__ import annotations

import io
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from functools import partial

from PySide6.QtCore import QSignalBlocker, QSize, QTimer
from PySide6.QtWidgets import QButtonGroup, QCheckBox, QPlainTextEdit, QRadioButton, QWidget

from secretariat.application import Application
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.features.dues.documents.enrolment_sheets import format_sheet_title, write_sheets
from secretariat.features.dues.rows.enrolment_sheets import SheetAudience, SheetCustomField, SheetsDraft
from secretariat.features.dues.service.enrolment_sheets import EnrolmentSheetService
from secretariat.features.members.rules.extra_fields import SheetUse
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.pdf_output import save_pdf, send_to_printer
from secretariat.ui.widgets.basic_controls import clear_layout, column, label, row, set_shown, wrap_layout
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.field_row import FieldRow
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.pdf_preview import PdfPreview

_OPTIONS_WIDTH = 380
_MAX_PREVIEWED = 60
_TYPING_PAUSE_MS = 600


class _FieldTicks(QWidget):
    """The two ticks of a custom field. ``on_changed`` receives its new use."""

    def __init__(self, field: SheetCustomField, on_changed: Callable[[SheetUse | None], object]) -> None:
        super().__init__()
        name = field.definition.name
        self.asked = QCheckBox(_("Ask"))
        self.asked.setChecked(field.use is not None)
        self.prefilled = QCheckBox(_("Prefill"))
        self.prefilled.setChecked(field.use is SheetUse.PREFILLED)
        for box in (self.asked, self.prefilled):
            box.setAccessibleName(_("{title}: {state}", title=name, state=box.text()))
        self.setLayout(row((ElidedLabel(name), 1), self.asked, self.prefilled, spacing=10))

        self._on_changed = on_changed
        self.asked.clicked.connect(self._on_asked_clicked)
        self.prefilled.clicked.connect(self._on_prefilled_clicked)

    def _on_asked_clicked(self, is_asked: bool) -> None:
        self.prefilled.setChecked(False)
        self._on_changed(SheetUse.BLANK if is_asked else None)

    def _on_prefilled_clicked(self, is_prefilled: bool) -> None:
        self.asked.setChecked(True)
        self._on_changed(SheetUse.PREFILLED if is_prefilled else SheetUse.BLANK)


class EnrolmentSheetsDialog(ModalDialog):
    """The dialog that previews the sheets. It starts on those of ``chosen_ids``, or else of the members to renew."""

    help_page = "fiche-inscription"

    def __init__(self, parent: QWidget, context: UiContext, chosen_ids: Collection[int] = ()) -> None:
        super().__init__(parent, _("Enrolment sheet"), size=QSize(1040, 700))
        self._context = context
        self._chosen_ids = chosen_ids
        self._draft: SheetsDraft | None = None
        self._audience: SheetAudience | None = None
        self._preview_number = 0

        self.seasons = ComboField()
        self._season_row = FieldRow(_("Season"), self.seasons)
        self.audiences = {audience: QRadioButton() for audience in SheetAudience}
        self._audience_group = QButtonGroup(self)
        self.fields: dict[int, _FieldTicks] = {}
        self._field_rows = column(spacing=6)
        self._fields_note = label("", "small", wrap=True)
        self.own_text = QPlainTextEdit()
        self.own_text.setTabChangesFocus(True)
        self.own_text.setFixedHeight(100)
        self.own_text.setPlaceholderText(_("Rules of the club, dates, what to bring…"))
        self._saved_text = ""
        self._typing_pause = QTimer(self, singleShot=True, interval=_TYPING_PAUSE_MS)
        self.summary = label("", "strong", wrap=True)
        self.preview = PdfPreview(context.runner)
        self._build_body()

        self.save_button = self.add_button(_("Save as PDF…"), icon="download", on=self._save)
        self.print_button = self.add_form_buttons(_("Print…"), icon="printer", on=self._print, is_default=True)
        self.seasons.activated.connect(self._load)
        self.own_text.textChanged.connect(self._typing_pause.start)
        self._typing_pause.timeout.connect(self._show_preview)
        self.finished.connect(self._typing_pause.stop)
        self.finished.connect(self._save_own_text)
        self.live = LiveQuery(self, context)
        self._load()

    def _build_body(self) -> None:
        radios = column(spacing=6)
        for audience, radio in self.audiences.items():
            radios.addWidget(radio)
            radio.hide()
            radio.clicked.connect(partial(self._choose_audience, audience))
            self._audience_group.addButton(radio)

        options = Panel("surface", margins=(0, 0, 12, 0), spacing=10)
        options.add(self._season_row, label(_("Sheets to print"), "strong"), radios, 6)
        options.add(label(_("Custom fields"), "strong"), wrap_layout(self._field_rows), self._fields_note, 6)
        options.add(FieldRow(_("Your text, above the signature"), self.own_text), None)
        options.add(self.summary)
        self._season_row.hide()
        scroller = ScrollColumn(options)
        scroller.setFixedWidth(_OPTIONS_WIDTH)
        self.body.addLayout(row(scroller, (self.preview, 1)), 1)

    def _load(self) -> None:
        year = self.seasons.value()
        chosen_ids = self._chosen_ids

        def load(app: Application) -> SheetsDraft:
            return app.service(EnrolmentSheetService).draft(year, chosen_ids)

        self.save_button.setEnabled(False)
        self.print_button.setEnabled(False)
        self.live.set_query(load, self._show)

    def _show(self, draft: SheetsDraft) -> None:
        is_first = self._draft is None
        self._show_fields(draft.offer.fields)
        self._draft = draft
        if self.own_text.toPlainText().strip() == self._saved_text != draft.offer.own_text:  # never over her typing
            with QSignalBlocker(self.own_text):
                self.own_text.setPlainText(draft.offer.own_text)
            self._saved_text = draft.offer.own_text
        self.seasons.set_options(list(draft.season_labels.items()))
        self.seasons.set_value(draft.offer.season.year)
        set_shown(self._season_row, len(draft.season_labels) > 1)

        for audience, radio in self.audiences.items():
            set_shown(radio, audience in draft.members)
            if audience in draft.members:
                radio.setText(_format_audience(audience, draft))

        # Everybody's sheets are printed only on request: in the middle of a season, a blank one is more likely.
        audience = next(audience for audience in draft.members if audience is not SheetAudience.EVERYBODY)
        if self._audience is not None and self._audience in draft.members:
            audience = self._audience
        self._choose_audience(audience)
        self.save_button.setEnabled(True)
        self.print_button.setEnabled(True)
        if is_first:
            self.audiences[audience].setFocus()

    def _show_fields(self, fields: Sequence[SheetCustomField]) -> None:
        """Rebuild the ticks, unless they already show these fields: that would take the focus from the one clicked."""
        if self._draft is not None and tuple(fields) == self._draft.offer.fields:
            return

        clear_layout(self._field_rows)
        self.fields = {field.id: _FieldTicks(field, partial(self._use_field, field.id)) for field in fields}
        for ticks in self.fields.values():
            self._field_rows.addWidget(ticks)

        note = _("To ask other questions, add custom fields in the settings.")
        if fields:
            note = _("Whoever gets a sheet can read its prefilled fields. Do not prefill those that are confidential.")
        self._fields_note.setText(note)

    def _use_field(self, field_id: int, use: SheetUse | None) -> None:
        """Apply a tick at once, and remember it in the file if the user may write to it."""
        assert self._draft is not None
        offer = self._draft.offer
        fields = tuple(replace(field, use=use) if field.id == field_id else field for field in offer.fields)
        self._draft = replace(self._draft, offer=replace(offer, fields=fields))
        self._show_preview()

        if self._context.can_write(Permission.COMMON):
            service = self._context.opened.service(EnrolmentSheetService)
            act(self._context, lambda _progress: service.use_field(field_id, use), is_quiet=True)

    def _save_own_text(self) -> None:
        """Remember her text in the file, if it has changed and she may write to it."""
        text = self.own_text.toPlainText().strip()
        if text != self._saved_text and self._context.can_write(Permission.COMMON):
            self._saved_text = text
            service = self._context.opened.service(EnrolmentSheetService)
            act(self._context, lambda _progress: service.save_own_text(text))

    def _choose_audience(self, audience: SheetAudience, _checked: bool = False) -> None:
        self._audience = audience
        self.audiences[audience].setChecked(True)
        self._show_preview()

    def _render(
        self, on_done: Callable[[bytes, tuple[int, ...]], object], limit: int | None = None, *, is_saved: bool = False
    ) -> None:
        """Write the sheets, or the first ``limit``, then call ``on_done`` with the PDF and their page counts."""
        assert self._draft is not None
        assert self._audience is not None
        offer = replace(self._draft.offer, own_text=self.own_text.toPlainText())
        members = self._draft.members[self._audience][:limit]

        def write(progress: Progress) -> tuple[bytes, tuple[int, ...]]:
            file = io.BytesIO()
            page_counts = write_sheets(file, offer, members, None if limit else progress, is_saved=is_saved)
            return file.getvalue(), page_counts

        title = "" if limit else _("Preparing the enrolment sheets")
        act(self._context, write, on_done=lambda result: on_done(*result), lane="files", title=title, owner=self)

    def _show_preview(self) -> None:
        if self._draft is None or self._audience is None:  # she typed before the sheets were loaded
            return
        count = len(self._draft.members[self._audience])
        self._preview_number += 1
        number = self._preview_number

        def show(content: bytes, page_counts: tuple[int, ...]) -> None:
            if number != self._preview_number:
                return
            self.preview.show_pdf(content)
            summary = ngettext("{count} enrolment sheet.", "{count} enrolment sheets.", count)
            if max(page_counts) > 2:
                summary += " " + _("Shorten your text to have each on one piece of paper.")
            elif max(page_counts) > 1:
                summary += " " + _("Choose two-sided printing to have each on one piece of paper.")
            if count > len(page_counts):
                summary += " " + _("The preview shows the first {count}.", count=len(page_counts))
            self.summary.setText(summary)

        self._render(show, _MAX_PREVIEWED)

    def _save(self) -> None:
        assert self._draft is not None
        self._save_own_text()
        name = safe_file_name(f"{format_sheet_title(self._draft.offer)}.pdf")
        self._render(lambda content, _page_counts: save_pdf(self._context, self, name, content), is_saved=True)

    def _print(self) -> None:
        def send(content: bytes, page_counts: tuple[int, ...]) -> None:
            title = self.windowTitle()
            send_to_printer(self._context, self, content, sum(page_counts), title=title, on_done=lambda _result: None)

        self._save_own_text()
        self._render(send)


def _format_audience(audience: SheetAudience, draft: SheetsDraft) -> str:
    members = draft.members[audience]
    count = len(members)
    has_two_blanks = {SheetAudience.BLANK_PERSON, SheetAudience.BLANK_ORGANISATION} <= draft.members.keys()
    match audience:
        case SheetAudience.CHOSEN:
            return ngettext("Prefilled for the chosen member", "Prefilled for the {count} chosen members", count)
        case SheetAudience.TO_RENEW:
            return _("Prefilled for those to renew ({count})", count=count)
        case SheetAudience.EVERYBODY:
            return _("Prefilled for all members ({count})", count=count)
        case SheetAudience.BLANK_PERSON if has_two_blanks:
            return _("Blank sheet for a person")
        case SheetAudience.BLANK_ORGANISATION if has_two_blanks:
            return _("Blank sheet for an organisation")
    return _("Blank sheet")
