"""Type the key figures of the years before the file began."""

from __future__ import annotations

from decimal import Decimal
from typing import Any

from PySide6.QtCore import QSize

from secretariat.core.i18n import _
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.annual_report import text as reports_text
from secretariat.features.annual_report.commands import SaveTypedFigures
from secretariat.features.annual_report.indicators import get_indicator
from secretariat.features.annual_report.rows import AnnualReport, ReportDetail
from secretariat.features.annual_report.rules import TYPED_KEYS, FigureUnit
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit

_SCALES = {FigureUnit.COUNT: 1, FigureUnit.MINUTES: 60, FigureUnit.MONEY: 100}  # stored units in one that is typed


@needs(Permission.COMMON)
def open_typed_figures_dialog(page: Page, detail: ReportDetail) -> None:
    """Ask for all key figures of the report's year and of the compared one, and for the members of the others."""
    report = detail.report
    form = FormWidget()
    fields: dict[str, tuple[int, str]] = {}  # the year and key of each

    def add_field(year: int, key: str, title: str) -> None:
        unit = get_indicator(key).unit
        stored = detail.typed_figures.get((year, key))
        edit: MoneyEdit | CountEdit
        if unit is FigureUnit.MONEY:
            edit = MoneyEdit(None if stored is None else Decimal(stored) / 100, currency=get_currency(report.currency))
        else:
            edit = CountEdit(minimum=0, max_digits=7)
            edit.set_value(None if stored is None else stored // _SCALES[unit])
        edit.setPlaceholderText(_format_counted(report, year, key))
        fields[f"{key}:{year}"] = (year, key)
        form.add(f"{key}:{year}", title, edit, span=3)

    detailed_years = (report.year, report.compared_year)
    for year, label in detail.typable_years:
        if year in detailed_years:
            form.add_section(label)
            for key in TYPED_KEYS:
                if key in detail.counted_keys:
                    add_field(year, key, _(get_indicator(key).label))
    if other_years := [(year, label) for year, label in detail.typable_years if year not in detailed_years]:
        form.add_section(_("Members in earlier years"))
        for year, label in other_years:
            add_field(year, "members", label)

    def build_command(values: dict[str, Any]) -> SaveTypedFigures:
        changes = {}
        for name, (year, key) in fields.items():
            value = None if values[name] is None else int(values[name] * _SCALES[get_indicator(key).unit])
            if value != detail.typed_figures.get((year, key)):
                changes[year, key] = value
        return SaveTypedFigures(values=changes)

    subtitle = _("Type only the figures that are missing. The report marks them with an asterisk.")
    if not report.is_whole:
        subtitle += " " + _("Events and amounts are compared only when the year is over.")
    FormDialog(
        page,
        form,
        title=_("Figures of earlier years"),
        subtitle=subtitle,
        verb=_("Save"),
        make=build_command,
        send=page.context.opened.annual_report.save_typed_figures,
        size=QSize(820, 610),
        draft_name=f"typed_figures:{report.year}",
    ).begin()


def _format_counted(report: AnnualReport, year: int, key: str) -> str:
    """Format what the file counts for a whole year, if the report shows it."""
    figure = report.get(key)
    if trend := key == "members" and report.get(f"year:{year}"):
        return "" if trend.is_typed else reports_text.format_figure_value(report, trend)
    if figure and year == report.year and not figure.is_typed:
        return reports_text.format_figure_value(report, figure)
    if figure and year == report.compared_year and report.is_whole and not figure.is_before_typed:
        return reports_text.format_compared_value(report, figure)
    return ""
