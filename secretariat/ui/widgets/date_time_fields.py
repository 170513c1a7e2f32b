"""Provide date and time fields that accept free input: « 3105 », « 31/5 », « hier », « 8h30 »."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, time, timedelta

from PySide6.QtCore import QDate, QLocale, QPoint, QSize, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCalendarWidget, QFrame, QLineEdit, QWidget

from secretariat.core import locale_formatting
from secretariat.core.date_arithmetic import add_months
from secretariat.core.date_parsing import FIRST_DAY, LAST_DAY, DateTense, clamp_date, parse_date, parse_time
from secretariat.core.i18n import _, get_language
from secretariat.ui import theme
from secretariat.ui.icons import FieldIcon
from secretariat.ui.widgets.basic_controls import column
from secretariat.ui.widgets.value_edits import ValueEdit

_SUSPICIOUS_AGE_MONTHS = 90 * 12
_TIME_STEP_MINUTES = 15


class DateEdit(ValueEdit[date]):
    """Edit a date. ``tense`` decides whether a date typed without a year is past or future.

    Set ``requires_year`` where the date may be more than a year old. Set ``near`` where its year follows another
    day than today, such as the middle of a season.
    Ctrl+; enters today, ↑ and ↓ move by a day, and Alt+↓ opens the calendar.
    """

    def __init__(
        self, tense: DateTense, day: date | None = None, *, today: Callable[[], date], parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self.requires_year = False
        self.near: date | None = None
        self._tense = tense
        self._today = today
        self.setPlaceholderText(_("dd/mm/yyyy"))
        self._calendar_action = FieldIcon(self, "calendar", position=QLineEdit.ActionPosition.TrailingPosition)
        self._calendar_action.setToolTip(_("Choose in the calendar"))
        self._calendar_action.triggered.connect(self.open_calendar)
        self.set_value(day)

    def minimumSizeHint(self) -> QSize:
        """Leave space for a full date next to the button, because a clipped year is misread."""
        text_width = max(self.fontMetrics().horizontalAdvance(text) for text in ("00/00/0000", self.placeholderText()))
        width = text_width + theme.current().px(50)
        return super().minimumSizeHint().expandedTo(QSize(width, 0))

    def get_warning(self) -> str:
        """Return a warning if the date is valid but probably mistyped, else an empty string."""
        day = self.value()
        if self._tense is not DateTense.ENTRY or day is None:
            return ""
        if day > add_months(self._today(), -_SUSPICIOUS_AGE_MONTHS):
            return ""
        return _("This date is more than 90 years ago. Check the year.")

    def _parse(self, text: str) -> date:
        return parse_date(text, self._tense, self.near or self._today(), require_year=self.requires_year)

    def _format(self, value: date | str) -> str:
        # Imported text that is not a date is shown unchanged.
        return locale_formatting.format_short_date(value) if isinstance(value, date) else value

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Step a day on Up or Down, open the calendar on Alt+Down, and enter today on Ctrl+; or Ctrl+comma."""
        control = event.modifiers() & Qt.KeyboardModifier.ControlModifier
        if control and event.key() in (Qt.Key.Key_Semicolon, Qt.Key.Key_Comma):
            self._choose(self._today())
        elif event.modifiers() & Qt.KeyboardModifier.AltModifier and event.key() == Qt.Key.Key_Down:
            self.open_calendar()
        elif event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and not self.isReadOnly():
            day = self.value()
            step = 1 if event.key() == Qt.Key.Key_Up else -1
            self._choose(self._today() if day is None else clamp_date(day + timedelta(days=step)))
        else:
            super().keyPressEvent(event)

    def open_calendar(self) -> None:
        """Show a calendar popup below the field, with weeks starting on Monday."""
        frame = QFrame(self, Qt.WindowType.Popup)
        frame.setProperty("popup", True)
        frame.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)

        calendar = QCalendarWidget(frame)
        calendar.setLocale(QLocale(get_language()))
        calendar.setFirstDayOfWeek(Qt.DayOfWeek.Monday)
        calendar.setVerticalHeaderFormat(QCalendarWidget.VerticalHeaderFormat.NoVerticalHeader)
        calendar.setAccessibleName(_("Calendar"))
        day = self.value() or self._today()
        calendar.setDateRange(_to_qdate(FIRST_DAY), _to_qdate(LAST_DAY))
        calendar.setSelectedDate(_to_qdate(day))

        calendar.activated.connect(self._on_date_picked)
        calendar.clicked.connect(self._on_date_picked)
        calendar.activated.connect(frame.close)
        calendar.clicked.connect(frame.close)

        frame.setLayout(column(calendar, spacing=0, margins=(4, 4, 4, 4)))
        frame.move(self.mapToGlobal(QPoint(0, self.height() + 2)))
        frame.show()
        calendar.setFocus()

    def _on_date_picked(self, day: QDate) -> None:
        self._choose(date(day.year(), day.month(), day.day()))

    def _choose(self, day: date) -> None:
        if not self.isReadOnly():
            self.set_value(day)
            self.value_changed.emit(day)


class TimeEdit(ValueEdit[time]):
    """Edit a time typed as « 8h30 », « 18:30 », « 1830 » or « 18 ». ↑ and ↓ move by 15 minutes."""

    def __init__(self, initial_time: time | None = None, *, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setPlaceholderText(_("for example 18:30"))
        self.set_value(initial_time)

    def _parse(self, text: str) -> time:
        return parse_time(text)

    def _format(self, value: time) -> str:
        return locale_formatting.format_time(value)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Step by quarter hours on Up and Down."""
        shown_time = self.value()
        if event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down) and shown_time is not None and not self.isReadOnly():
            quarters = (shown_time.hour * 60 + shown_time.minute) // _TIME_STEP_MINUTES
            quarters += 1 if event.key() == Qt.Key.Key_Up else -1
            minutes = quarters * _TIME_STEP_MINUTES
            moved = time(minutes // 60 % 24, minutes % 60)
            self.set_value(moved)
            self.value_changed.emit(moved)
        else:
            super().keyPressEvent(event)


def _to_qdate(day: date) -> QDate:
    return QDate(day.year, day.month, day.day)
