"""The twelve months of a season at a glance: what will be made, what is to be looked at, holidays, what is there."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, timedelta
from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QHelpEvent, QMouseEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from secretariat.base import formats
from secretariat.base.dates import add_months
from secretariat.base.i18n import _
from secretariat.seasons.phrases import month_name
from secretariat.seasons.rules.plans import Way
from secretariat.ui import theme

if TYPE_CHECKING:
    from secretariat.ui.seasons.plan import Plan

_GAP, _LEGEND, _LINES = 12, 26, 7.4
_SATURDAY = 5
# The ground and the figures of a day.
_STRONG, _SOFT, _HOLIDAY = ("accent", "on_accent"), ("accent_soft", "accent_text"), ("warn_soft", "warn")


class SeasonView(QWidget):
    """``day_chosen`` gives the day that was clicked; the keyboard moves a line from the list itself."""

    day_chosen = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self._plan: Plan | None = None
        self._current: date | None = None
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)
        self.setMinimumSize(360, 200)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setAccessibleName(_("Calendar"))
        theme.current().changed.connect(self.update)

    def show_plan(self, plan: Plan, current: date | None) -> None:
        """Show the season of a plan, with a ring around the day of the current line."""
        self._plan, self._current = plan, current
        self.setAccessibleDescription(", ".join(formats.day_month(line.day) for line in plan.ticked))
        self.update()

    def sizeHint(self) -> QSize:
        return QSize(440, 500)

    def cell(self, day: date) -> QRectF:
        """Where a day of the season stands."""
        assert self._plan is not None
        month = self._month(self._plan.season.months.index(day.replace(day=1)))
        wide, tall = month.width() / 7, month.height() / _LINES
        week = (day.day - 1 + day.replace(day=1).weekday()) // 7
        return QRectF(month.left() + wide * day.weekday(), month.top() + tall * (week + 1.2), wide, tall)

    def _month(self, at: int) -> QRectF:
        across = 6 if self.width() > 1.6 * self.height() else 3
        wide = (self.width() - 4 + _GAP) / across
        tall = (self.height() - theme.current().px(_LEGEND)) / (12 // across)
        return QRectF(2 + wide * (at % across), tall * (at // across), wide - _GAP, tall)

    def _days(self) -> Iterator[date]:
        for month in self._plan.season.months if self._plan else ():
            yield from (month + timedelta(days=at) for at in range((add_months(month, 1) - month).days))

    def _day_at(self, place: QPointF) -> date | None:
        return next((day for day in self._days() if self.cell(day).contains(place)), None)

    def paintEvent(self, event: QPaintEvent) -> None:
        plan, look = self._plan, theme.current()
        if plan is None:
            return
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(look.color("text"))
        painter.setFont(look.font("small", 600))
        for at, month in enumerate(plan.season.months):
            box = self._month(at)
            box.setHeight(box.height() / _LINES)
            name = formats.month_year(month) if at == 0 or month.month == 1 else month_name(month)
            painter.drawText(box, int(Qt.AlignmentFlag.AlignVCenter), name)
        calendar, is_season = plan.ground.calendar, plan.way is Way.SEASON
        years = {plan.season.starts_on.year, plan.season.ends_on.year}
        marks = {day: _HOLIDAY for year in years for day in calendar.holidays(year)}
        marks |= {line.day: _SOFT if is_season else _STRONG for line in plan.ticked}
        marks |= {line.day: _STRONG for line in plan.ticked if line.id in plan.watched}
        left_out = {line.day for line in plan.lines if not line.wish.model.is_assembly} - {*marks}
        for day in self._days():
            is_off = day.weekday() >= _SATURDAY or day < calendar.today or calendar.is_closed(day)
            self._paint_day(painter, day, marks.get(day), is_off=is_off, is_left_out=day in left_out)
        self._paint_legend(painter, is_season=is_season)
        painter.end()

    def _paint_day(
        self, painter: QPainter, day: date, mark: tuple[str, str] | None, *, is_off: bool, is_left_out: bool
    ) -> None:
        assert self._plan is not None
        look, cell = theme.current(), self.cell(day)
        round_ = cell.height() / 2
        if mark is not None:
            self._paint_mark(painter, cell.adjusted(0.5, 0.5, -0.5, -0.5), mark)
        painter.setBrush(Qt.BrushStyle.NoBrush)
        if day == self._current:
            painter.setPen(QPen(look.color("focus"), 1.5))
            painter.drawRoundedRect(cell.adjusted(-1.5, -1.5, 1.5, 1.5), round_ + 2, round_ + 2)
        elif is_left_out:
            painter.setPen(QPen(look.color("border_strong"), 1, Qt.PenStyle.DashLine))
            painter.drawRoundedRect(cell, round_, round_)
        painter.setFont(look.font("caption", 600 if mark else 400))
        painter.setPen(look.color(mark[1] if mark else "text3" if is_off else "text"))
        painter.drawText(cell.adjusted(-4, -4, 4, 4), int(Qt.AlignmentFlag.AlignCenter), str(day.day))
        if mark is None and self._plan.ground.on((day,)):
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
        made = [(_STRONG, _("to look at")), (_SOFT, _("to create"))] if is_season else [(_STRONG, _("to create"))]
        painter.setFont(look.font("small"))
        left, middle = 2.0, self.height() - look.px(_LEGEND) / 2 + 2
        for mark, text in (*made, (_HOLIDAY, _("holiday")), (None, _("planned already"))):
            if mark is None:
                self._paint_dot(painter, QPointF(left + 12, middle))
            else:
                self._paint_mark(painter, QRectF(left, middle - 6, 16, 12), mark)
            wide = painter.fontMetrics().horizontalAdvance(text)
            painter.setPen(look.color("text2"))
            painter.drawText(QRectF(left + 22, middle - 12, wide + 2, 24), int(Qt.AlignmentFlag.AlignVCenter), text)
            left += wide + 38

    def mousePressEvent(self, event: QMouseEvent) -> None:
        day = self._day_at(event.position())
        if day is not None and event.button() == Qt.MouseButton.LeftButton:
            self.day_chosen.emit(day)

    def event(self, event: QEvent) -> bool:
        if event.type() != QEvent.Type.ToolTip or not isinstance(event, QHelpEvent) or self._plan is None:
            return super().event(event)
        plan, day = self._plan, self._day_at(QPointF(event.pos()))
        if day is None:
            QToolTip.hideText()
            return True
        there = [*plan.ground.on((day,)), *(line.occasion for line in plan.ticked if line.day == day)]
        said = (formats.long_date(day), plan.ground.calendar.holiday(day), *(each.title for each in there))
        QToolTip.showText(event.globalPos(), " · ".join(filter(None, said)), self)
        return True
