"""What is said of tasks."""

from __future__ import annotations

from datetime import date

from secretariat.base.formats import day_month, full_day_month, long_date, weekday
from secretariat.base.i18n import _
from secretariat.notes.rules import SaidTask


def task_sentence(task: SaidTask, today: date) -> str:
    """« À faire jeudi 3 juin : rappeler Julien Marchand »: what a note is about to make."""
    text, day = task.text[:1].lower() + task.text[1:], task.due_on
    if day is None:
        return _("To do: {task}", task=text)
    said = f"{weekday(day)} {full_day_month(day)}" if day.year == today.year else long_date(day)
    return _("To do on {day}: {task}", day=said, task=text)


def due_text(day: date | None, today: date) -> str:
    """« hier », « aujourd’hui », « demain », « jeudi » within a week, else « 18 juin »; nothing without a day."""
    if day is None:
        return ""
    ahead = (day - today).days
    near = {-1: _("yesterday"), 0: _("today"), 1: _("tomorrow")}
    return near.get(ahead) or (weekday(day) if 0 < ahead < 7 else day_month(day, today))
