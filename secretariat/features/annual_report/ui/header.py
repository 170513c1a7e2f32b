"""Show the report's title, state and buttons above its page."""

from __future__ import annotations

from collections.abc import Callable

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.annual_report import text as reports_text
from secretariat.features.annual_report.rows import AnnualReport, ReportAssembly, ReportDetail
from secretariat.ui.widgets.basic_controls import (
    Pill,
    button,
    divider_line,
    icon_button,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import Panel
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.segmented_control import SegmentedControl

TEXT_VIEW = "text"

FIGURES_VIEW = "figures"


def find_assembly_to_attach(detail: ReportDetail) -> ReportAssembly | None:
    """Return the assembly that the displayed version can still be attached to, or None."""
    report = detail.report
    assembly = detail.assembly
    if assembly is None or not detail.is_latest or report.approved_on is not None:
        return None
    return None if assembly.is_joined and report.meeting_id == assembly.id else assembly


class ReportHeader(PageHeader):
    """Fill the page header for a report. The page connects the buttons, and lays ``view_bar`` out below."""

    def __init__(self, export: Callable[[], object]) -> None:
        super().__init__(_("Activity report"), export=export)
        self.pill = Pill()
        self.years_button = icon_button("down", _("Other years and versions"), compact=True)
        self.changed_button = button("", "link", icon="alert", compact=True)
        self.compared_combo = with_accessible_name(ComboField(), _("Comparison year"))
        self.compared_combo.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)

        self.pdf_button = button("PDF", icon="file")
        self.pdf_button.setToolTip(_("Print the activity report or save it as a PDF"))
        self.views = SegmentedControl(((TEXT_VIEW, _("Text")), (FIGURES_VIEW, _("Figures"))), name=_("Activity report"))
        self.more_button = icon_button("more", _("Other actions"), kind="secondary")
        self.attach_button = button(
            "",
            "primary",
            icon="link",
            tip=_("Attaches the PDF to the assembly and freezes the report"),
            needs=Permission.COMMON,
        )

        self.add_filters(self.years_button, self.pill)
        self.add_actions(self.more_button, self.pdf_button)
        self.add_main_action(self.attach_button)

        self._hint = ElidedLabel("", "small")
        self.typing_button = button(
            _("Figures of earlier years…"), "link", icon="edit", compact=True, needs=Permission.COMMON
        )
        self.figure_tools = wrap_layout(row((self._hint, 1), self.changed_button, self.compared_combo))
        views = row(self.views, (self.figure_tools, 1000), None, self.typing_button, spacing=12, margins=(16, 4, 16, 4))
        self.view_bar = Panel("surface", margins=(0,), spacing=0)
        self.view_bar.add(views, divider_line())

        for widget in (
            self.changed_button,
            self.compared_combo,
            self.attach_button,
            self.figure_tools,
            self.typing_button,
        ):
            widget.hide()

    def show_detail(self, detail: ReportDetail) -> None:
        """Update the title, status, comparison years and buttons for the report."""
        report = detail.report
        title = _("Activity report {year}", year=report.label)
        self.title.setText(f"{title} · v{report.number}" if len(detail.versions) > 1 else title)
        self.pill.set_state(*_get_status_pill(report))
        self.set_subtitle(_format_subtitle(report))

        self.changed_button.setText(
            _("{changed} · See", changed=reports_text.format_changed_figure_count(len(detail.changed)))
        )
        self.changed_button.setVisible(bool(detail.changed))

        hint = _("Click a figure to see its details.")
        self._hint.setText(f"{hint} {_(reports_text.TYPED_NOTE)}" if report.has_typed_figures else hint)
        self.typing_button.setVisible(report.frozen_on is None and bool(detail.typable_years))

        earlier = [(year, _("compared with {year}", year=name)) for year, name in detail.years if year < report.year]
        self.compared_combo.set_options(earlier)
        self.compared_combo.set_value(report.compared_year)
        self.compared_combo.setVisible(report.frozen_on is None and bool(earlier))

        assembly = find_assembly_to_attach(detail)
        attach_text = ""
        if assembly:
            day = locale_formatting.format_short_day_month(assembly.held_on)
            attach_text = _("Attach to the assembly of {day}", day=day)
        self.attach_button.setText(attach_text)
        self.attach_button.setVisible(assembly is not None)


def _get_status_pill(report: AnnualReport) -> tuple[str, Tone, str]:
    """Return the text, tone and sign of the pill that shows a report's state."""
    if report.approved_on is not None:
        return _("Approved on {day}", day=locale_formatting.format_short_day_month(report.approved_on)), "ok", "done"
    if report.frozen_on is not None:
        return _("Frozen on {day}", day=locale_formatting.format_short_day_month(report.frozen_on)), "ok", "done"
    return _("Draft"), "info", "wait"


def _format_subtitle(report: AnnualReport) -> str:
    parts = [reports_text.format_report_period(report)]
    if report.has_comparison and not report.is_whole:
        parts.append(_("compared with the same period of {year}", year=report.compared_label))
    if report.assembly_on and report.meeting_id and report.approved_on is None:
        parts.append(
            _("attached to the assembly of {day}", day=locale_formatting.format_short_day_month(report.assembly_on))
        )
    return locale_formatting.join_details(*parts)
