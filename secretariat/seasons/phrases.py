"""What is said of a day that is wished for: in a few words for the list, in a sentence for who looks at it."""

from __future__ import annotations

from datetime import date, timedelta

from secretariat.base import formats
from secretariat.base.i18n import _, pgettext
from secretariat.seasons.rules import LAST, Rank
from secretariat.seasons.rules.judging import Line, Remark, Trouble
from secretariat.seasons.rules.occasions import Occasion

_A_MONDAY = date(2024, 1, 1)
_WHOLE_DAY = timedelta(hours=7)


def rank_words(rank: Rank) -> str:
    """« 2e jeudi », « dernier vendredi »."""
    weekday = formats.weekday(_A_MONDAY + timedelta(days=rank.weekday))
    return {
        1: _("1st {weekday}", weekday=weekday),
        2: _("2nd {weekday}", weekday=weekday),
        3: _("3rd {weekday}", weekday=weekday),
        4: _("4th {weekday}", weekday=weekday),
        LAST: _("last {weekday}", weekday=weekday),
    }[rank.number]


def month_name(day: date) -> str:
    """« juillet »."""
    return formats.month_year(day).rpartition(" ")[0]


def in_short(line: Line) -> str:
    """« Le 11 est férié : déplacé »; empty where nothing is wrong."""
    remark = line.remark
    if remark is None:
        return ""
    place = line.wish.model.place
    match remark.trouble:
        case Trouble.MOVED:
            is_same_month = remark.day.month == line.day.month
            day = formats.date_text(remark.day).split()[0] if is_same_month else formats.day_month(remark.day)
            return _("The {day} is a holiday: moved", day=day)
        case Trouble.HOLIDAY:
            return _("Holiday: {name}", name=remark.name)
        case Trouble.BRIDGE:
            return _("Long weekend: {name}", name=remark.name)
        case Trouble.OTHER_ROOM:
            return _("{room} is taken: {other}", room=place, other=remark.name)
        case Trouble.ROOM_TAKEN:
            return _("{room} is taken", room=place)
        case Trouble.SAME_PUBLIC:
            return _beside(remark.other)
        case Trouble.ASSEMBLY:
            return _("The board sets its date")
        case Trouble.PLANNED:
            return _("Planned already on {day}", day=formats.day_month((remark.other or remark).day))
        case Trouble.PAST:
            return _("This day is past")
        case Trouble.UNUSUAL_MONTH:
            return _("None planned in {month}", month=formats.month_year(remark.day))
        case Trouble.CLOSED:
            return _("The office is closed")


def in_full(line: Line) -> str:
    """All that there is to say of a line: « 11 novembre : Armistice. »"""
    said = [_sentence(each, line) for each in line.remarks]
    return " ".join(said) or _("{day}: nothing stands in the way.", day=formats.full_day_month(line.day))


def _sentence(remark: Remark, line: Line) -> str:
    day, place, other = formats.full_day_month(remark.day), line.wish.model.place, _beside(remark.other)
    match remark.trouble:
        case Trouble.MOVED | Trouble.HOLIDAY:
            return pgettext("holiday", "{day}: {name}.", day=day, name=remark.name)
        case Trouble.BRIDGE:
            return _("{day} is part of a long weekend ({name}).", day=day, name=remark.name)
        case Trouble.OTHER_ROOM:
            return _("{room} is taken by {other}: {name} is free.", room=place, other=other, name=remark.name)
        case Trouble.ROOM_TAKEN:
            return _("{room} is taken by {other}.", room=place, other=other)
        case Trouble.SAME_PUBLIC:
            return _("The same people are expected at {other}.", other=other)
        case Trouble.ASSEMBLY:
            return _("The board sets the date of an assembly: it is created among the meetings.")
        case Trouble.PLANNED:
            assert remark.other is not None
            day = formats.full_day_month(remark.other.day)
            if line.unnamed:
                return _("The draft of {day} waits for its theme: no second event is made.", day=day)
            return _("“{title}” is planned already on {day}.", title=remark.other.title, day=day)
        case Trouble.PAST:
            return _("{day} is past.", day=day)
        case Trouble.UNUSUAL_MONTH:
            return _("The calendar has none a year earlier, in {month}.", month=formats.month_year(remark.day))
        case Trouble.CLOSED:
            return _("The office is closed on {day}.", day=day)


def _beside(other: Occasion | None) -> str:
    if other is None:
        return ""
    if other.ends - other.starts >= _WHOLE_DAY:
        return _("{title} all day", title=other.title)
    return _("{title} at {hour}", title=other.title, hour=formats.time_text(other.starts.time()))
