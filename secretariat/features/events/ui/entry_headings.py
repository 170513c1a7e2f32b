"""Group and title the entries of the month view and of the event list."""

from __future__ import annotations

import enum
from collections.abc import Iterable
from datetime import date, timedelta
from itertools import pairwise

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry


def group_entries_by_date(
    entries: Iterable[EventCalendarEntry], first: date, last: date
) -> dict[date, list[EventCalendarEntry]]:
    """Group calendar entries by date within a range; a multi-day entry appears on each date."""
    days: dict[date, list[EventCalendarEntry]] = {}
    for entry in entries:
        day = max(entry.starts_at.date(), first)
        while day <= min(entry.last_on, last):
            days.setdefault(day, []).append(entry)
            day += timedelta(days=1)
    return days


def shorten_similar_titles(entries: Iterable[EventCalendarEntry]) -> dict[str, str]:
    """Map each title to a short form without the leading words that it shares with another title."""
    titles = sorted({entry.title for entry in entries}, key=normalize)
    short_titles = {title: title for title in titles}
    for previous, title in pairwise(titles):
        shared_count = _count_shared_leading_words(previous, title)
        for name in (previous, title):
            rest = " ".join(name.split()[shared_count:])
            if shared_count and rest and len(rest) < len(short_titles[name]):
                short_titles[name] = f"…\u00a0{rest}"
    return short_titles


def _count_shared_leading_words(title: str, other_title: str) -> int:
    count = 0
    for word, other_word in zip(title.split(), other_title.split(), strict=False):
        if normalize(word) != normalize(other_word):
            break
        count += 1
    return count


class _Section(enum.IntEnum):
    """Order the sections of the event list."""

    TODAY = 0
    THIS_WEEK = 1
    THIS_MONTH = 2
    COMING_MONTHS = 3
    EARLIER_THIS_MONTH = 4
    PAST_MONTHS = 5


def get_entry_heading(entry: EventCalendarEntry, today: date) -> tuple[tuple[_Section, date | int], str]:
    """Return (sort key, text) of the list heading for an entry, such as today, this week or a month."""
    day = entry.starts_at.date()
    if day <= today <= entry.last_on:
        date_without_year, _space, _year = locale_formatting.format_long_date(today).rpartition(" ")
        return (_Section.TODAY, day), _("Today · {date}", date=date_without_year)

    month = day.replace(day=1)
    is_this_month = month == today.replace(day=1)
    if day > today:
        next_monday = today + timedelta(days=7 - today.weekday())
        if day < next_monday:
            return (_Section.THIS_WEEK, date.min), _("This week")
        if is_this_month:
            return (_Section.THIS_MONTH, date.min), _("This month")
        return (_Section.COMING_MONTHS, month.toordinal()), locale_formatting.format_month_year(day)

    if is_this_month:
        return (_Section.EARLIER_THIS_MONTH, date.min), _("Earlier this month")
    # The latest of the past months comes first.
    return (_Section.PAST_MONTHS, -month.toordinal()), locale_formatting.format_month_year(day)
