"""Provide the base dialog for printing on label or card sheets: format, first cell, offset, preview."""

from __future__ import annotations

import io
import math
from abc import abstractmethod
from collections.abc import Sequence
from datetime import timedelta
from decimal import Decimal
from hashlib import sha256
from pathlib import Path
from typing import Any, BinaryIO, Self

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QHBoxLayout, QWidget

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, for_document, ngettext
from secretariat.core.locale_formatting import format_number
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.features.members.ui.shared.millimetre_edit import MillimetreEdit
from secretariat.pdf.label_sheet_geometry import LABEL_SHEETS, LabelSheet
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.pdf_output import PrintResult, send_to_printer
from secretariat.ui.save_file import get_pdf_file_types, notify_file_saved
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.pdf_preview import PdfPreview
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit

_DEBOUNCE_MS = 200
# This many cells render in a third of a second; the preview omits the rest.
MAX_PREVIEW_CELLS = 400
# Later than this, the same labels are for another mailing, and go on the partly used sheet.
_REPRINT_DELAY = timedelta(days=3)
_FORM_WIDTH = 330
_ALIGNMENT_KEYS = ("right", "down", "outlines")


class LabelPlacement(Struct, frozen=True, kw_only=True):
    """Hold the sheet format and the first cell to print. ``offset_mm`` is the printer correction (right, down)."""

    sheet: str
    start_cell: int
    offset_mm: tuple[float, float]
    outlines: bool


def _describe_sheet(sheet: LabelSheet) -> str:
    return _(
        "Avery {ref} – {width} × {height} mm ({count})",
        ref=sheet.reference,
        width=format_number(Decimal(f"{sheet.width:.1f}")),
        height=format_number(Decimal(f"{sheet.height:.1f}")),
        count=sheet.cell_count,
    )


def _hash_items(items: Sequence[object]) -> str:
    """Return a key that recognises a batch without keeping any name in the settings."""
    digest = sha256()
    for item in items:
        digest.update(repr(item).encode())
    return digest.hexdigest()


class LabelSheetDialog(ModalDialog):
    """Base class of dialogs that preview, save and print sheets of labels or cards.

    Subclasses implement ``load`` and ``write_sheets``. The sheet format, its next free cell and the printer offset are
    remembered for the next time.
    """

    file_name = "{date}"
    dialog_size = QSize(940, 640)
    settings_key = ""  # set to remember the format separately from cards and labels

    def __init__(
        self,
        window: QWidget | None,
        context: UiContext,
        *,
        title: str,
        default_format: str,
        is_cards: bool,
        subtitle: str = "",
    ) -> None:
        super().__init__(window, title, subtitle, size=self.dialog_size)
        self.context = context
        self._today = ""
        self._count = 0
        self._season = ""
        self._batch_key = ""
        self._format_key = self.settings_key or ("cards" if is_cards else "labels")

        self._build_form(is_cards)
        self._restore_settings(default_format)
        self._build_body()

        self.print_button = self.add_button(_("Print…"), icon="printer")
        self.save = self.add_form_buttons(_("Save as PDF…"), icon="download", is_default=True)
        for action_button, call in ((self.save, self.save_pdf), (self.print_button, self.print_sheets)):
            action_button.setEnabled(False)
            action_button.clicked.connect(call)

        self._preview_timer = make_debounce_timer(self, _DEBOUNCE_MS, self.show_preview)
        self.form.changed.connect(self.on_option_changed)
        self.form.submitted.connect(self.save.click)

    def _build_form(self, is_cards: bool) -> None:
        self.form = FormWidget()
        format_options = [
            (ref, _describe_sheet(sheet)) for ref, sheet in LABEL_SHEETS.items() if sheet.is_cards == is_cards
        ]
        choice = ComboField(format_options)
        choice.activated.connect(self._propose_start_cell)
        self.form.add("sheet", _("Sheet format"), choice, 12)
        self.form.add(
            "start_cell",
            _("First cell to use"),
            CountEdit(minimum=0, max_digits=8),
            12,
            check=self._check_start,
            help=_("Cell 1 is at the top left."),
        )
        self.add_options(self.form)

        self.align_button = button(_("Correct a shifted print"), "link", compact=True, on=self._start_alignment)
        self.form.add("right", _("Move right (mm)"), MillimetreEdit(), 6)
        self.form.add("down", _("Move down (mm)"), MillimetreEdit(), 6)
        self.form.add_checkbox(
            "outlines", _("Outlines"), text=_("Print the outlines"), span=12, help=_("For a test on plain paper.")
        )
        self.form.finish()

    def _restore_settings(self, default_format: str) -> None:
        saved = self._get_or_create_settings()
        sheet = saved.get(self._format_key, default_format)
        self.form.set_values(
            {
                "sheet": sheet if sheet in LABEL_SHEETS else default_format,
                "start_cell": self._find_start_cell(str(sheet)),
                "right": float(saved.get("right", 0)),
                "down": float(saved.get("down", 0)),
            }
        )

        # An offset in force stays in sight: it would spoil the sheets of another printer.
        if saved.get("right") or saved.get("down"):
            self.align_button.hide()
        else:
            for field in self._list_alignment_fields():
                field.hide()

    def _build_body(self) -> None:
        self.page_count_label = label("", "strong", wrap=True)
        self.left_out = label("", "small", tone="warn", wrap=True)
        self.summary_label = label("", "small", wrap=True)
        self.preview = PdfPreview(self.context.runner)

        holder = Panel("surface", margins=(0, 0, 12, 0))
        holder.add(
            self.form, self.summary_label, self.page_count_label, self.left_out, row(self.align_button, None), None
        )
        options = ScrollColumn(holder)
        options.setFixedWidth(_FORM_WIDTH)
        self.body.addLayout(self.arrange_columns(options), 1)

    def _list_alignment_fields(self) -> list[QWidget]:
        return [self.form.fields[key] for key in _ALIGNMENT_KEYS]

    def _start_alignment(self) -> None:
        for field in self._list_alignment_fields():
            field.show()
        self.form.focus("right")
        self.align_button.hide()

    # Hooks for subclasses

    def add_options(self, form: FormWidget) -> None:
        """Add the subclass's own fields to the options form."""

    def arrange_columns(self, options: QWidget) -> QHBoxLayout:
        """Lay out the options beside the preview."""
        return row(options, (self.preview, 1))

    def count_pages_per_sheet(self) -> int:
        """Return how many pages of the PDF go on one sheet."""
        return 1

    def start_next_pass(self) -> bool:
        """Prepare to print the other side of the sheets just printed or saved, and return whether there is one."""
        return False

    @abstractmethod
    def load(self) -> None:
        """Load the items to print, then call ``set_ready``."""

    @abstractmethod
    def write_sheets(
        self, target: Path | BinaryIO, placement: LabelPlacement, progress: Progress | None, *, is_preview: bool
    ) -> int:
        """Write the sheets as a PDF and return the number of pages. Runs outside the GUI thread."""

    def remember_printed(self, _saved: dict[str, Any]) -> None:
        """Note in the workstation's settings for sheets, if it matters, what was just printed or saved in full."""

    def on_option_changed(self, _key: str) -> None:
        """Schedule a refresh of the preview."""
        self._preview_timer.start()

    # Preview, saving and printing

    def begin(self) -> Self:
        """Open the dialog and load the items to print."""
        self.open()
        self.form.focus("start_cell")
        self.load()
        return self

    def set_ready(
        self,
        items: Sequence[object],
        *,
        today: str,
        season: str = "",
        missing: Sequence[str] = (),
        summary: str = "",
        left_out: str = "",
    ) -> None:
        """Enable printing and show the preview, once the items are loaded.

        Args:
            items: One value per cell. The same items as last time are a reprint, and start at the same cell.
            season: Name of the season printed. A new one starts a new sheet.
            today: Date text for the proposed file name.
            missing: Names of the omitted members.
            left_out: Warning shown if ``missing`` is not empty.
        """
        is_cell_typed = self.form.value("start_cell") != self._find_start_cell(str(self.form.value("sheet")))
        self._season = season
        self._batch_key = _hash_items(items)
        if not is_cell_typed:
            self._propose_start_cell()

        self._today = today
        self._count = len(items)
        self.summary_label.setText(summary)
        self.left_out.setText(left_out)
        self.left_out.setVisible(bool(missing))
        self.save.setEnabled(self._has_items)
        self.print_button.setEnabled(self._has_items)
        self.page_count_label.setVisible(self._has_items)
        if self._has_items:
            self.show_preview()

    @property
    def _has_items(self) -> bool:
        return self._count > 0

    def build_placement(self) -> LabelPlacement | None:
        """Return the sheet format, first cell and offset from the form, or None if a field is invalid."""
        if not self.form.validate_all():
            return None
        values = self.form.values()
        return LabelPlacement(
            sheet=str(values["sheet"]),
            start_cell=int(values["start_cell"] or 1),
            offset_mm=(values["right"], values["down"]),
            outlines=bool(values["outlines"]),
        )

    def show_preview(self) -> None:
        """Render the first sheets in the preview and show how many sheets are needed."""
        self._preview_timer.stop()
        placement = self.build_placement()
        if placement is None or not self._has_items:
            return

        cells = LABEL_SHEETS[placement.sheet].cell_count
        pages = math.ceil((placement.start_cell - 1 + self._count) / cells)
        count_text = ngettext("{count} sheet to put in the printer", "{count} sheets to put in the printer", pages)
        self.page_count_label.setText(count_text)

        def work(_progress: Progress) -> bytes:
            buffer = io.BytesIO()
            self.write_sheets(buffer, placement, None, is_preview=True)
            return buffer.getvalue()

        act(
            self.context,
            work,
            lane="files",
            on_done=lambda pdf: self.preview.show_pdf(pdf, total_pages=pages * self.count_pages_per_sheet()),
            owner=self,
        )

    def save_pdf(self) -> None:
        """Ask for a file name and save all sheets as a PDF."""
        placement = self.build_placement()
        if placement is None:
            return
        name = safe_file_name(for_document(_(self.file_name, date=self._today)) + ".pdf")
        target = self.context.ask_save(self, _("Save as PDF…").rstrip("…"), name, get_pdf_file_types())
        if target is None:
            return

        act(
            self.context,
            lambda progress: self.write_sheets(target, placement, progress, is_preview=False),
            lane="files",
            title=_("Preparing the sheets"),
            on_done=lambda _pages: self._on_saved(target, placement),
            owner=self,
        )

    def _on_saved(self, target: Path, placement: LabelPlacement) -> None:
        self._save_settings(placement, is_complete=True)
        notify_file_saved(self.context, self, _("File saved: {file}", file=target.name), target)
        if not self.start_next_pass():
            self.accept()

    def print_sheets(self) -> None:
        """Render all sheets, then open the print dialog. This dialog stays open, to reprint a jammed sheet."""
        placement = self.build_placement()
        if placement is None:
            return

        def work(progress: Progress) -> tuple[bytes, int]:
            buffer = io.BytesIO()
            pages = self.write_sheets(buffer, placement, progress, is_preview=False)
            return buffer.getvalue(), pages

        def send(rendered: tuple[bytes, int]) -> None:
            pdf, pages = rendered
            send_to_printer(self.context, self, pdf, pages, title=self.windowTitle(), on_done=on_printed)

        def on_printed(result: PrintResult) -> None:
            self._save_settings(placement, is_complete=result.is_complete)
            if result.is_complete:
                self.start_next_pass()

        act(self.context, work, lane="files", title=_("Preparing the sheets"), on_done=send, owner=self)

    # Remembered settings

    def _get_or_create_settings(self) -> dict[str, Any]:
        """Return the workstation's settings for sheets, in which changes are remembered.

        Besides the offset and the formats, each sheet format has keys that end with its reference: ``batch_``,
        ``start_`` and ``reprint_until_`` describe the last batch, and ``next_`` is the first unused cell in the season
        ``season_``.
        """
        settings = self.context.settings
        saved = settings.ui.setdefault("sheets", {}) if settings is not None else {}
        return saved if isinstance(saved, dict) else {}

    def _find_start_cell(self, sheet: str) -> int:
        """Return the cell to propose, from 1: that of the last batch for a reprint, else the first unused one."""
        saved = self._get_or_create_settings()
        is_same_batch = saved.get(f"batch_{sheet}") == self._batch_key
        if is_same_batch and self.context.today().isoformat() <= str(saved.get(f"reprint_until_{sheet}", "")):
            cell = saved.get(f"start_{sheet}")
        elif self._season and saved.get(f"season_{sheet}") != self._season:
            cell = 1
        else:
            cell = saved.get(f"next_{sheet}")

        if isinstance(cell, int) and sheet in LABEL_SHEETS and (1 <= cell <= LABEL_SHEETS[sheet].cell_count):
            return cell
        return 1

    def _propose_start_cell(self) -> None:
        self.form.set_values({"start_cell": self._find_start_cell(str(self.form.value("sheet")))})

    def _save_settings(self, placement: LabelPlacement, *, is_complete: bool) -> None:
        """Remember the format, the offset and the cells used. A partial job or a test with outlines uses no cell."""
        saved = self._get_or_create_settings()
        sheet = placement.sheet
        right, down = placement.offset_mm
        saved.update({self._format_key: sheet, "right": right, "down": down})
        if placement.outlines:
            return

        saved[f"batch_{sheet}"] = self._batch_key
        saved[f"reprint_until_{sheet}"] = (self.context.today() + _REPRINT_DELAY).isoformat()
        saved[f"start_{sheet}"] = placement.start_cell
        if is_complete:
            self.remember_printed(saved)
            used = placement.start_cell - 1 + self._count
            saved[f"next_{sheet}"] = used % LABEL_SHEETS[sheet].cell_count + 1
            if self._season:
                saved[f"season_{sheet}"] = self._season

    def _check_start(self, cell: int) -> tuple[str, str] | None:
        count = LABEL_SHEETS[str(self.form.value("sheet"))].cell_count
        if not 1 <= cell <= count:
            return "error", _("The sheet has {count} cells. Enter the number of one of them.", count=count)
        return None
