"""Format tasks and their due dates."""

from __future__ import annotations

from datetime import date

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import (
    format_day_month,
    format_long_date,
    format_short_day_month,
    format_weekday,
)
from secretariat.features.tasks.rules import ParsedTask


def format_task_preview(task: ParsedTask, today: date) -> str:
    """Describe a task about to be created: « À faire jeudi 3 juin : rappeler Julien Marchand »."""
    text, day = task.text[:1].lower() + task.text[1:], task.due_on
    if day is None:
        return _("To do: {task}", task=text)
    date_text = f"{format_weekday(day)} {format_day_month(day)}" if day.year == today.year else format_long_date(day)
    return _("To do on {day}: {task}", day=date_text, task=text)


def format_task_due_date(day: date | None, today: date) -> str:
    """Format a due date relative to today, or return an empty string for None.

    Gives « hier », « aujourd’hui », « demain », the weekday within the coming week, otherwise « 18 juin ».
    """
    if day is None:
        return ""
    ahead = (day - today).days
    relative_names = {-1: _("yesterday"), 0: _("today"), 1: _("tomorrow")}
    return relative_names.get(ahead) or (format_weekday(day) if 0 < ahead < 7 else format_short_day_month(day, today))
