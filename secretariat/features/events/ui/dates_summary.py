"""Show how many events a repetition or a duplication is about to create."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from PySide6.QtWidgets import QWidget

from secretariat.features.events.rows.events import (
    EventDefaults,
)
from secretariat.features.events.rules import repetition
from secretariat.ui.widgets.basic_controls import column, label


class DatesSummary(QWidget):
    """Say how many events are about to be created, and which fall on a public holiday."""

    def __init__(self) -> None:
        super().__init__()
        self.count_label = label("", wrap=True)
        self.holidays = label("", tone="warn", wrap=True)
        self.setLayout(column(self.count_label, self.holidays, spacing=4))

    def show_dates(self, days: Sequence[date], defaults: EventDefaults, existing_count: int = 0) -> None:
        """Describe the new dates and count the events that exist already, or hide the summary if there are neither."""
        self.setHidden(not days and not existing_count)
        if days or existing_count:
            self.count_label.setText(repetition.format_new_date_count(days, existing_count))
            self.holidays.setText(repetition.format_holiday_warning(days, defaults.territory, defaults.postcode))
            self.holidays.setVisible(bool(self.holidays.text()))
