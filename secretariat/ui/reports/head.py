"""What stands above a year's report: which it is, how it stands, and what is made of it."""

from __future__ import annotations

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QPushButton

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.reports import phrases
from secretariat.reports.rows import Assembly, Report, ReportSheet
from secretariat.ui.icons import set_icon
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basics import Pill, boxed, button, column, icon_button, label, line, named, row
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.panels import Panel

_WITH_WORDS = 1120


def to_join(sheet: ReportSheet) -> Assembly | None:
    """The assembly that the version shown may be joined to, and is not."""
    report, assembly = sheet.report, sheet.assembly
    if assembly is None or not report.figures or not sheet.is_latest or report.approved_on is not None:
        return None
    return None if assembly.is_joined and report.meeting_id == assembly.id else assembly


class ReportHead(Panel):
    """Its buttons are connected by the page."""

    def __init__(self) -> None:
        super().__init__("surface", margins=(0,), spacing=0)
        self.back = icon_button("back", _("Back to Home"))
        self.title, self.subtitle, self.pill = label(_("Year’s report"), "title"), ElidedLabel("", "small"), Pill()
        self._about: tuple[str, ...] = ()
        self.years = icon_button("down", _("Other years and versions"), compact=True)
        self.changed = button("", "link", icon="alert", compact=True)
        self.compared = named(ComboField(), _("Year compared"))
        self.compared.setSizeAdjustPolicy(ComboField.SizeAdjustPolicy.AdjustToContents)
        self.excel, self.pdf = button("Excel", icon="table"), button("PDF", icon="file")
        self.excel.setToolTip(_("The figures for a spreadsheet"))
        self.pdf.setToolTip(_("The activity report, to print or to keep"))
        self.more = icon_button("more", _("Other actions"), kind="secondary")
        self.join = button("", "primary", icon="link", tip=_("Makes the PDF, joins it, and freezes the figures"))
        words = column(None, row(self.title, self.years, self.pill, None, spacing=6), self.subtitle, None, spacing=0)
        bar = boxed(
            row(
                self.back,
                2,
                (words, 1),
                self.changed,
                self.compared,
                self.excel,
                self.pdf,
                self.more,
                self.join,
                margins=(20, 0, 16, 0),
            )
        )
        bar.setMinimumHeight(63)
        self.add(bar, line())
        for each in (self.changed, self.compared, self.join):
            each.hide()

    def show_sheet(self, sheet: ReportSheet) -> None:
        report, assembly = sheet.report, to_join(sheet)
        title = _("Year’s report {year}", year=report.label)
        self.title.setText(f"{title} · v{report.number}" if len(sheet.versions) > 1 else title)
        self.pill.set_state(*_standing(report))
        self._about = tuple(filter(None, _about(report)))
        self._say_about()
        self.changed.setText(_("{changed} · See", changed=phrases.changed_text(len(sheet.changed))))
        self.changed.setVisible(bool(sheet.changed))
        earlier = [(year, _("compared with {year}", year=name)) for year, name in sheet.years if year < report.year]
        self.compared.set_options(earlier)
        self.compared.set_value(report.compared_year)
        self.compared.setVisible(report.frozen_on is None)
        self.join.setText(_("Join to the AGM of {day}", day=formats.day_month(assembly.held_on)) if assembly else "")
        self.join.setVisible(assembly is not None)
        set_prop(self.pdf, kind="secondary" if assembly else "primary")
        set_icon(self.pdf, "file")

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        for each, words in ((self.excel, "Excel"), (self.pdf, "PDF")):
            _shorten(each, words, is_short=self.width() < _WITH_WORDS)
        self._say_about()

    def _say_about(self) -> None:
        """A narrow head has room for the period only."""
        self.subtitle.setText(" · ".join(self._about[: 1 if self.width() < _WITH_WORDS else None]))


def _shorten(made: QPushButton, words: str, *, is_short: bool) -> None:
    made.setAccessibleName(words)
    made.setText("" if is_short else words)
    set_prop(made, square=is_short)


def _standing(report: Report) -> tuple[str, str, str]:
    if report.approved_on is not None:
        return _("Approved on {day}", day=formats.day_month(report.approved_on)), "ok", "done"
    if report.frozen_on is not None:
        return _("Frozen on {day}", day=formats.day_month(report.frozen_on)), "ok", "done"
    return _("Draft"), "info", "wait"


def _about(report: Report) -> tuple[str, ...]:
    joined = report.assembly_on if report.meeting_id and report.approved_on is None else None
    same_days = _("same days of {year}", year=report.compared_label)
    return (
        phrases.period_text(report),
        "" if report.is_whole or not report.has_comparison else same_days,
        _("joined to the AGM of {day}", day=formats.day_month(joined)) if joined else "",
        _("a click on a figure opens its rows"),
    )
