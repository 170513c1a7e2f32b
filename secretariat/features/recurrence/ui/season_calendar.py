"""Draw a season's twelve months with planned dates, holidays and existing events."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QHelpEvent, QMouseEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from secretariat.core import locale_formatting
from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import _
from secretariat.features.recurrence.rules.date_proposals import RepeatMode
from secretariat.features.recurrence.text import format_month_name
from secretariat.ui import theme

if TYPE_CHECKING:
    from secretariat.features.recurrence.ui.repeat_dialog_state import RecurrencePlan

_GAP, _LEGEND_HEIGHT, _ROWS_PER_MONTH = 12, 26, 7.4
_SATURDAY = 5
# (background, text) colour tokens of a day.
_STRONG, _SOFT, _HOLIDAY = ("accent", "on_accent"), ("accent_soft", "accent_text"), ("warn_soft", "warn")


class SeasonCalendarView(QWidget):
    """Show a season's calendar and emit ``day_chosen`` on a click; keyboard users move dates in the list."""

    day_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._plan: RecurrencePlan | None = None
        self._current: date | None = None
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)
        self.setMinimumSize(360, 200)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setAccessibleName(_("Calendar"))
        theme.current().changed.connect(self.update)

    def show_plan(self, plan: RecurrencePlan, current: date | None) -> None:
        """Show a plan's season, with a ring around the ``current`` date."""
        self._plan, self._current = plan, current
        self.setAccessibleDescription(
            ", ".join(locale_formatting.format_short_day_month(line.day) for line in plan.ticked)
        )
        self.update()

    def sizeHint(self) -> QSize:
        return QSize(440, 500)

    def get_cell_rect(self, day: date) -> QRectF:
        """Return the rectangle in which a date of the season is drawn."""
        assert self._plan is not None
        month = self._get_month_rect(self._plan.season.months.index(day.replace(day=1)))
        width, height = month.width() / 7, month.height() / _ROWS_PER_MONTH
        week = (day.day - 1 + day.replace(day=1).weekday()) // 7
        return QRectF(month.left() + width * day.weekday(), month.top() + height * (week + 1.2), width, height)

    def _get_month_rect(self, index: int) -> QRectF:
        column_count = 6 if self.width() > 1.6 * self.height() else 3
        width = (self.width() - 4 + _GAP) / column_count
        height = (self.height() - theme.current().px(_LEGEND_HEIGHT)) / (12 // column_count)
        return QRectF(2 + width * (index % column_count), height * (index // column_count), width - _GAP, height)

    def _iter_dates(self) -> Iterator[date]:
        for month in self._plan.season.months if self._plan else ():
            yield from (month + timedelta(days=index) for index in range((add_months(month, 1) - month).days))

    def _day_at(self, point: QPointF) -> date | None:
        return next((day for day in self._iter_dates() if self.get_cell_rect(day).contains(point)), None)

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the months and the legend, marking planned dates, skipped dates and days off."""
        plan, look = self._plan, theme.current()
        if plan is None:
            return
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(look.color("text"))
        painter.setFont(look.font("small", 600))
        for index, month in enumerate(plan.season.months):
            box = self._get_month_rect(index)
            box.setHeight(box.height() / _ROWS_PER_MONTH)
            name = (
                locale_formatting.format_month_year(month)
                if index == 0 or month.month == 1
                else format_month_name(month)
            )
            painter.drawText(box, int(Qt.AlignmentFlag.AlignVCenter), name)
        calendar, is_season = plan.context.calendar, plan.mode is RepeatMode.SEASON
        years = {plan.season.starts_on.year, plan.season.ends_on.year}
        marks = {day: _HOLIDAY for year in years for day in calendar.holidays(year)}
        marks |= {line.day: _SOFT if is_season else _STRONG for line in plan.ticked}
        marks |= {line.day: _STRONG for line in plan.ticked if line.id in plan.flagged_ids}
        left_out = {line.day for line in plan.lines if not line.request.model.is_assembly} - {*marks}
        for day in self._iter_dates():
            is_off = day.weekday() >= _SATURDAY or day < calendar.today or calendar.is_closed(day)
            self._paint_day(painter, day, marks.get(day), is_off=is_off, is_left_out=day in left_out)
        self._paint_legend(painter, is_season=is_season)
        painter.end()

    def _paint_day(
        self, painter: QPainter, day: date, mark: tuple[str, str] | None, *, is_off: bool, is_left_out: bool
    ) -> None:
        assert self._plan is not None
        look, cell = theme.current(), self.get_cell_rect(day)
        radius = cell.height() / 2
        if mark is not None:
            self._paint_mark(painter, cell.adjusted(0.5, 0.5, -0.5, -0.5), mark)
        painter.setBrush(Qt.BrushStyle.NoBrush)
        if day == self._current:
            painter.setPen(QPen(look.color("focus"), 1.5))
            painter.drawRoundedRect(cell.adjusted(-1.5, -1.5, 1.5, 1.5), radius + 2, radius + 2)
        elif is_left_out:
            painter.setPen(QPen(look.color("border_strong"), 1, Qt.PenStyle.DashLine))
            painter.drawRoundedRect(cell, radius, radius)
        painter.setFont(look.font("caption", 600 if mark else 400))
        painter.setPen(look.color(mark[1] if mark else "text3" if is_off else "text"))
        painter.drawText(cell.adjusted(-4, -4, 4, 4), int(Qt.AlignmentFlag.AlignCenter), str(day.day))
        if mark is None and self._plan.context.on((day,)):
            self._paint_dot(painter, QPointF(cell.center().x(), cell.bottom() - 0.5))

    def _paint_mark(self, painter: QPainter, box: QRectF, mark: tuple[str, str]) -> None:
        radius = 4 if mark is _HOLIDAY else box.height() / 2
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(theme.current().color(mark[0]))
        painter.drawRoundedRect(box, radius, radius)

    def _paint_dot(self, painter: QPainter, centre: QPointF) -> None:
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(theme.current().color("neutral_fill"))
        painter.drawEllipse(centre, 1.4, 1.4)

    def _paint_legend(self, painter: QPainter, *, is_season: bool) -> None:
        look = theme.current()
        entries = [(_STRONG, _("to look at")), (_SOFT, _("to create"))] if is_season else [(_STRONG, _("to create"))]
        painter.setFont(look.font("small"))
        left, middle = 2.0, self.height() - look.px(_LEGEND_HEIGHT) / 2 + 2
        for mark, text in (*entries, (_HOLIDAY, _("holiday")), (None, _("planned already"))):
            if mark is None:
                self._paint_dot(painter, QPointF(left + 12, middle))
            else:
                self._paint_mark(painter, QRectF(left, middle - 6, 16, 12), mark)
            width = painter.fontMetrics().horizontalAdvance(text)
            painter.setPen(look.color("text2"))
            painter.drawText(QRectF(left + 22, middle - 12, width + 2, 24), int(Qt.AlignmentFlag.AlignVCenter), text)
            left += width + 38

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Emit ``day_chosen`` for the clicked day."""
        day = self._day_at(event.position())
        if day is not None and event.button() == Qt.MouseButton.LeftButton:
            self.day_chosen.emit(day)

    def event(self, event: QEvent) -> bool:
        """Show the hovered day's date, holiday and events in a tooltip."""
        if event.type() != QEvent.Type.ToolTip or not isinstance(event, QHelpEvent) or self._plan is None:
            return super().event(event)
        plan, day = self._plan, self._day_at(QPointF(event.pos()))
        if day is None:
            QToolTip.hideText()
            return True
        occasions = [*plan.context.on((day,)), *(line.occasion for line in plan.ticked if line.day == day)]
        parts = (
            locale_formatting.format_long_date(day),
            plan.context.calendar.get_holiday_name(day),
            *(occasion.title for occasion in occasions),
        )
        QToolTip.showText(event.globalPos(), " · ".join(filter(None, parts)), self)
        return True
