"""Format the scheduling issues of a planned date, as a short label or in full sentences."""

from __future__ import annotations

from datetime import date, timedelta

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, pgettext
from secretariat.features.recurrence.rules import LAST_IN_MONTH, NthWeekday
from secretariat.features.recurrence.rules.date_conflicts import PlannedOccurrence, SchedulingIssue, SchedulingRemark
from secretariat.features.recurrence.rules.monthly_pattern_detection import ScheduledOccasion

_A_MONDAY = date(2024, 1, 1)
_WHOLE_DAY = timedelta(hours=7)


def format_nth_weekday(rank: NthWeekday) -> str:
    """Format a weekday of the month, such as « 2e jeudi » or « dernier vendredi »."""
    weekday = locale_formatting.format_weekday(_A_MONDAY + timedelta(days=rank.weekday))
    return {
        1: _("1st {weekday}", weekday=weekday),
        2: _("2nd {weekday}", weekday=weekday),
        3: _("3rd {weekday}", weekday=weekday),
        4: _("4th {weekday}", weekday=weekday),
        LAST_IN_MONTH: _("last {weekday}", weekday=weekday),
    }[rank.number]


def format_month_name(day: date) -> str:
    """Return the name of a date's month, such as « juillet »."""
    return locale_formatting.format_month_year(day).rpartition(" ")[0]


def summarize_date_issue(line: PlannedOccurrence) -> str:
    """Return a planned date's main issue, such as « Le 11 est férié : déplacé », or an empty string."""
    remark = line.remark
    if remark is None:
        return ""
    venue = line.request.model.place
    match remark.trouble:
        case SchedulingIssue.MOVED:
            is_same_month = remark.day.month == line.day.month
            day = (
                locale_formatting.format_date(remark.day).split()[0]
                if is_same_month
                else locale_formatting.format_short_day_month(remark.day)
            )
            return _("The {day} is a holiday: moved", day=day)
        case SchedulingIssue.HOLIDAY:
            return _("Holiday: {name}", name=remark.name)
        case SchedulingIssue.BRIDGE:
            return _("Long weekend: {name}", name=remark.name)
        case SchedulingIssue.OTHER_ROOM:
            return _("{room} is taken: {other}", room=venue, other=remark.name)
        case SchedulingIssue.ROOM_TAKEN:
            return _("{room} is taken", room=venue)
        case SchedulingIssue.SAME_PUBLIC:
            return _format_other_occasion(remark.other)
        case SchedulingIssue.ASSEMBLY:
            return _("The board sets its date")
        case SchedulingIssue.PLANNED:
            return _(
                "Planned already on {day}", day=locale_formatting.format_short_day_month((remark.other or remark).day)
            )
        case SchedulingIssue.PAST:
            return _("This day is past")
        case SchedulingIssue.UNUSUAL_MONTH:
            return _("None planned in {month}", month=locale_formatting.format_month_year(remark.day))
        case SchedulingIssue.CLOSED:
            return _("The office is closed")


def describe_date_issues(line: PlannedOccurrence) -> str:
    """Describe all issues of a planned date in sentences, or state that it has none."""
    sentences = [_describe_remark(remark, line) for remark in line.remarks]
    return " ".join(sentences) or _(
        "{day}: nothing stands in the way.", day=locale_formatting.format_day_month(line.day)
    )


def _describe_remark(remark: SchedulingRemark, line: PlannedOccurrence) -> str:
    day, venue, other = (
        locale_formatting.format_day_month(remark.day),
        line.request.model.place,
        _format_other_occasion(remark.other),
    )
    match remark.trouble:
        case SchedulingIssue.MOVED | SchedulingIssue.HOLIDAY:
            return pgettext("holiday", "{day}: {name}.", day=day, name=remark.name)
        case SchedulingIssue.BRIDGE:
            return _("{day} is part of a long weekend ({name}).", day=day, name=remark.name)
        case SchedulingIssue.OTHER_ROOM:
            return _("{room} is taken by {other}: {name} is free.", room=venue, other=other, name=remark.name)
        case SchedulingIssue.ROOM_TAKEN:
            return _("{room} is taken by {other}.", room=venue, other=other)
        case SchedulingIssue.SAME_PUBLIC:
            return _("The same people are expected at {other}.", other=other)
        case SchedulingIssue.ASSEMBLY:
            return _("The board sets the date of an assembly: it is created among the meetings.")
        case SchedulingIssue.PLANNED:
            assert remark.other is not None
            day = locale_formatting.format_day_month(remark.other.day)
            if line.themeless_draft:
                return _("The draft of {day} waits for its theme: no second event is made.", day=day)
            return _("“{title}” is planned already on {day}.", title=remark.other.title, day=day)
        case SchedulingIssue.PAST:
            return _("{day} is past.", day=day)
        case SchedulingIssue.UNUSUAL_MONTH:
            return _(
                "The calendar has none a year earlier, in {month}.",
                month=locale_formatting.format_month_year(remark.day),
            )
        case SchedulingIssue.CLOSED:
            return _("The office is closed on {day}.", day=day)


def _format_other_occasion(other: ScheduledOccasion | None) -> str:
    if other is None:
        return ""
    if other.ends - other.starts >= _WHOLE_DAY:
        return _("{title} all day", title=other.title)
    return _("{title} at {hour}", title=other.title, hour=locale_formatting.format_time(other.starts.time()))
