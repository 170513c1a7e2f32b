"""Show the annual report's title, status and export buttons."""

from __future__ import annotations

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QPushButton

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.reports import text as reports_text
from secretariat.features.reports.rows import AnnualReport, ReportAssembly, ReportDetail
from secretariat.ui.icons import set_icon
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel

_MIN_WIDTH_FOR_LABELS = 1120


def find_assembly_to_attach(detail: ReportDetail) -> ReportAssembly | None:
    """Return the assembly that the displayed version can still be attached to, or None."""
    report, assembly = detail.report, detail.assembly
    if assembly is None or not report.figures or not detail.is_latest or report.approved_on is not None:
        return None
    return None if assembly.is_joined and report.meeting_id == assembly.id else assembly


class ReportHeaderBar(Panel):
    """Show the report's header; the page connects its buttons."""

    def __init__(self) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self.title, self.subtitle, self.pill = label(_("Activity report"), "title"), ElidedLabel("", "small"), Pill()
        self._subtitle_parts: tuple[str, ...] = ()
        self.years = icon_button("down", _("Other years and versions"), compact=True)
        self.changed = button("", "link", icon="alert", compact=True)
        self.compared = with_accessible_name(ComboField(), _("Year compared"))
        self.compared.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.excel, self.pdf = button("Excel", icon="table"), button("PDF", icon="file")
        self.excel.setToolTip(_("The figures for a spreadsheet"))
        self.pdf.setToolTip(_("The activity report, to print or to keep"))
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        self.attach_button = button(
            "", "primary", icon="link", tip=_("Makes the PDF, joins it, and freezes the figures")
        )
        titles = column(None, row(self.title, self.years, self.pill, None, spacing=6), self.subtitle, None, spacing=0)
        bar = wrap_layout(
            row(
                12,
                (titles, 1),
                self.changed,
                self.compared,
                self.excel,
                self.pdf,
                self.more,
                self.attach_button,
                margins=(20, 0, 16, 0),
            )
        )
        bar.setMinimumHeight(63)
        self.add(bar, divider_line())
        for widget in (self.changed, self.compared, self.attach_button):
            widget.hide()

    def show_detail(self, detail: ReportDetail) -> None:
        """Update the title, status, comparison years and buttons for the report."""
        report, assembly = detail.report, find_assembly_to_attach(detail)
        title = _("Year’s report {year}", year=report.label)
        self.title.setText(f"{title} · v{report.number}" if len(detail.versions) > 1 else title)
        self.pill.set_state(*_get_status_pill(report))
        self._subtitle_parts = tuple(filter(None, _build_subtitle_parts(report)))
        self._update_subtitle()
        self.changed.setText(
            _("{changed} · See", changed=reports_text.format_changed_figure_count(len(detail.changed)))
        )
        self.changed.setVisible(bool(detail.changed))
        earlier = [(year, _("compared with {year}", year=name)) for year, name in detail.years if year < report.year]
        self.compared.set_options(earlier)
        self.compared.set_value(report.compared_year)
        self.compared.setVisible(report.frozen_on is None)
        self.attach_button.setText(
            _("Join to the AGM of {day}", day=locale_formatting.format_short_day_month(assembly.held_on))
            if assembly
            else ""
        )
        self.attach_button.setVisible(assembly is not None)
        set_prop(self.pdf, kind="secondary" if assembly else "primary")
        set_icon(self.pdf, "file")

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Shorten the export buttons and the subtitle when the bar is narrow."""
        super().resizeEvent(event)
        for export_button, text in ((self.excel, "Excel"), (self.pdf, "PDF")):
            _set_button_text(export_button, text, is_short=self.width() < _MIN_WIDTH_FOR_LABELS)
        self._update_subtitle()

    def _update_subtitle(self) -> None:
        """Show the subtitle, reduced to the period when the header is narrow."""
        self.subtitle.setText(" · ".join(self._subtitle_parts[: 1 if self.width() < _MIN_WIDTH_FOR_LABELS else None]))


def _set_button_text(push_button: QPushButton, text: str, *, is_short: bool) -> None:
    push_button.setAccessibleName(text)
    push_button.setText("" if is_short else text)
    set_prop(push_button, square=is_short)


def _get_status_pill(report: AnnualReport) -> tuple[str, str, str]:
    if report.approved_on is not None:
        return _("Approved on {day}", day=locale_formatting.format_short_day_month(report.approved_on)), "ok", "done"
    if report.frozen_on is not None:
        return _("Frozen on {day}", day=locale_formatting.format_short_day_month(report.frozen_on)), "ok", "done"
    return _("Draft"), "info", "wait"


def _build_subtitle_parts(report: AnnualReport) -> tuple[str, ...]:
    joined = report.assembly_on if report.meeting_id and report.approved_on is None else None
    same_days = _("same days of {year}", year=report.compared_label)
    return (
        reports_text.format_report_period(report),
        "" if report.is_whole or not report.has_comparison else same_days,
        _("joined to the AGM of {day}", day=locale_formatting.format_short_day_month(joined)) if joined else "",
        _("a click on a figure opens its rows"),
    )
