"""Fields for days and hours that take what people write: « 3105 », « 31/5 », « hier », « 8h30 »."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, time, timedelta

from PySide6.QtCore import QDate, QLocale, QPoint, QSize, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCalendarWidget, QFrame, QLineEdit, QWidget

from secretariat.base import formats
from secretariat.base.dates import FIRST_DAY, LAST_DAY, Tense, add_months, nearest_day, parse_date, parse_time
from secretariat.base.i18n import _, language
from secretariat.ui import theme
from secretariat.ui.icons import icon
from secretariat.ui.widgets.basics import column
from secretariat.ui.widgets.values import ValueEdit


class DateEdit(ValueEdit[date]):
    """A day that speaks of the past, of what is to come, or of either: what is typed without its year is read so.

    Ctrl+; puts today, ↑ ↓ change the day, Alt+↓ opens the calendar.
    """

    def __init__(
        self, tense: Tense, day: date | None = None, *, today: Callable[[], date], parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._tense, self._today = tense, today
        self.setPlaceholderText(_("dd/mm/yyyy"))
        self._open = self.addAction(icon("calendar", "text2"), QLineEdit.ActionPosition.TrailingPosition)
        self._open.setToolTip(_("Choose in the calendar"))
        self._open.triggered.connect(self.open_calendar)
        self.set_value(day)
        theme.current().changed.connect(self._recolour)

    def minimumSizeHint(self) -> QSize:
        """Room for a whole day beside the button: a year that is cut reads as another."""
        room = self.fontMetrics().horizontalAdvance("00/00/0000") + theme.current().px(50)
        return super().minimumSizeHint().expandedTo(QSize(room, 0))

    def doubt(self) -> str:
        """What to ask about a day that is possible, and yet looks like a slip of the finger."""
        day = self.value()
        if self._tense is not Tense.ENTRY or day is None or day > add_months(self._today(), -12 * 90):
            return ""
        return _("More than 90 years ago: is the year right?")

    def _read(self, text: str) -> date:
        return parse_date(text, self._tense, self._today())

    def _written(self, value: date | str) -> str:
        # What lists brought in the place of a day stays as it was written.
        return formats.short_date(value) if isinstance(value, date) else value

    def keyPressEvent(self, event: QKeyEvent) -> None:
        control = event.modifiers() & Qt.KeyboardModifier.ControlModifier
        if control and event.key() in (Qt.Key.Key_Semicolon, Qt.Key.Key_Comma):
            self._choose(self._today())
        elif event.modifiers() & Qt.KeyboardModifier.AltModifier and event.key() == Qt.Key.Key_Down:
            self.open_calendar()
        elif event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and not self.isReadOnly():
            day = self.value()
            step = 1 if event.key() == Qt.Key.Key_Up else -1
            self._choose(self._today() if day is None else nearest_day(day + timedelta(days=step)))
        else:
            super().keyPressEvent(event)

    def open_calendar(self) -> None:
        """Show the month below the field; the week starts on Monday."""
        frame = QFrame(self, Qt.WindowType.Popup)
        frame.setProperty("popup", True)
        frame.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        month = QCalendarWidget(frame)
        month.setLocale(QLocale(language()))
        month.setFirstDayOfWeek(Qt.DayOfWeek.Monday)
        month.setVerticalHeaderFormat(QCalendarWidget.VerticalHeaderFormat.NoVerticalHeader)
        month.setAccessibleName(_("Calendar"))
        day = self.value() or self._today()
        month.setDateRange(_shown(FIRST_DAY), _shown(LAST_DAY))
        month.setSelectedDate(_shown(day))
        month.activated.connect(self._picked)
        month.clicked.connect(self._picked)
        month.activated.connect(frame.close)
        month.clicked.connect(frame.close)
        frame.setLayout(column(month, spacing=0, margins=(4, 4, 4, 4)))
        frame.move(self.mapToGlobal(QPoint(0, self.height() + 2)))
        frame.show()
        month.setFocus()

    def _picked(self, day: QDate) -> None:
        self._choose(date(day.year(), day.month(), day.day()))

    def _choose(self, day: date) -> None:
        if not self.isReadOnly():
            self.set_value(day)
            self.value_changed.emit(day)

    def _recolour(self) -> None:
        self._open.setIcon(icon("calendar", "text2"))


class TimeEdit(ValueEdit[time]):
    """An hour of the day: « 8h30 », « 18:30 », « 1830 » and « 18 » are understood; ↑ ↓ move by a quarter."""

    def __init__(self, at: time | None = None, *, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setPlaceholderText(_("for example 18:30"))
        self.set_value(at)

    def _read(self, text: str) -> time:
        return parse_time(text)

    def _written(self, value: time) -> str:
        return formats.time_text(value)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        at = self.value()
        if event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and at is not None and not self.isReadOnly():
            minutes = (at.hour * 60 + at.minute) // 15 * 15 + (15 if event.key() == Qt.Key.Key_Up else -15)
            moved = time(minutes // 60 % 24, minutes % 60)
            self.set_value(moved)
            self.value_changed.emit(moved)
        else:
            super().keyPressEvent(event)


def _shown(day: date) -> QDate:
    return QDate(day.year, day.month, day.day)
