"""The three ways to do again: on one date, each month of a season, or a whole season on the same days of the month."""

from __future__ import annotations

import enum
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, time

from secretariat.base.text import bare
from secretariat.events.rules import EventGroup
from secretariat.seasons.rules import WEEK, Calendar, Rank, Season
from secretariat.seasons.rules.judging import Ground, Remark, Trouble, Wish, is_free, judge
from secretariat.seasons.rules.occasions import SERIES, Habit, Occasion, habits

_WEEKS_TRIED = 52
_YEAR = re.compile(r"\b(?:19|20)\d\d\b")


class Way(enum.StrEnum):
    ONCE = "once"
    SERIES = "series"
    SEASON = "season"


def held_in(ground: Ground, season: Season) -> list[Occasion]:
    """What begins in a season."""
    first, last = season.starts_on, season.ends_on
    return [each for each in ground.occasions if first <= each.day <= last]


def habit_of(ground: Ground, model: Occasion) -> Habit:
    """How an occasion came back in its season; or how the like of it did, where it fell on a day of its own."""
    others = (each for each in held_in(ground, ground.calendar.season(model.day)) if each.key != model.key)
    found = habits([model, *(each for each in others if (each.sort, each.body_id) == (model.sort, model.body_id))])
    ruled = (each for each in (found[model.key], *found.values()) if each.rank and each.begins(model.title))
    return next(ruled, found[model.key])


def suggested_way(ground: Ground, model: Occasion) -> Way:
    """A series for what is one already, else one date."""
    return Way.ONCE if habit_of(ground, model).rank is None else Way.SERIES


def season_to_plan(ground: Ground, day: date, only: Sequence[Occasion] = ()) -> Season:
    """The season after that of a day, or of the last of ``only`` some; none that is over.

    That of the day itself while it holds less than half of what the one before did.
    """
    calendar = ground.calendar
    season, first = calendar.season(max((each.day for each in only), default=day)), calendar.season(calendar.today)
    is_bare = not only and 2 * len(held_in(ground, season)) < len(held_in(ground, season.after(-1)))
    return max(season if is_bare else season.after(1), first)


def season_of_series(ground: Ground, model: Occasion, rank: Rank) -> Season:
    """The first season in which more than three months are left to plan, or any that had one a year before,
    or in which a draft waits for its theme."""
    season = ground.calendar.season(max(model.day, ground.calendar.today))
    wishes = series(ground, model, season, rank, model.starts.time())
    if any(line.unnamed and line.awaits_theme for line in judge(wishes, ground)):
        return season
    left = [wish for wish in wishes if wish.known is None]
    had = {each.day.month for each in _alike(held_in(ground, season.after(-1)), model, habit_of(ground, model))}
    return season if len(left) > SERIES or any(wish.asked.month in had for wish in left) else season.after(1)


def once(ground: Ground, model: Occasion, hour: time, day: date | None = None) -> Wish:
    """One copy with the theme of its model: on ``day``, else on the next same weekday that is free."""
    habit, calendar = habit_of(ground, model), ground.calendar
    first = model.day + WEEK * max(1, (calendar.today - model.day).days // 7 + 1)
    wish = Wish(id="once", model=model, habit=habit, asked=first, hour=hour)
    weeks = (first + WEEK * at for at in range(_WEEKS_TRIED))
    asked = day or next((each for each in weeks if is_free(wish, each, ground)), first)
    return _themed(replace(wish, asked=asked, chosen=day), habit.theme(model.title))


def series(ground: Ground, model: Occasion, season: Season, rank: Rank, hour: time) -> list[Wish]:
    """One for each month of a season that is still to come, on its day of that rank."""
    habit = habit_of(ground, model)
    planned, before = (_alike(held_in(ground, each), model, habit) for each in (season, season.after(-1)))
    first_month = min((each.day for each in ground.occasions), default=model.day).replace(day=1)
    wishes = []
    for month in season.months:
        day, earlier, known = rank.in_month(month), season.after(-1).month(month.month), None
        is_told = len(before) >= SERIES and earlier >= first_month
        if twin := next((each for each in planned if each.day.month == month.month), None):
            known = Remark(Trouble.PLANNED, day, other=twin)
        elif is_told and all(each.day.month != month.month for each in before):
            known = Remark(Trouble.UNUSUAL_MONTH, earlier)
        if day >= ground.calendar.today:
            wish = Wish(id=f"month:{month:%Y-%m}", model=model, habit=habit, asked=day, hour=hour, known=known)
            wishes.append(_themed(wish, "" if habit.beginning else model.title))
    return wishes


def whole_season(ground: Ground, season: Season, only: Sequence[Occasion] = ()) -> list[Wish]:
    """All that the season before held, or ``only`` some, in the same months and on the same ranks; none that is past.

    A title stays, unless it had another theme each time; that of a training always does.
    """
    calendar = ground.calendar
    models = list(only) or held_in(ground, season.after(-1))
    known: dict[str, Habit] = {}
    for past in {calendar.season(model.day) for model in models}:
        known |= habits(list({each.key: each for each in (*held_in(ground, past), *only) if each.day in past}.values()))
    there, beginnings = held_in(ground, season), Counter(each.beginning for each in known.values())
    wishes = []
    for model in models:
        habit = known[model.key]
        day = _same_day(calendar, model, habit, season)
        is_new = habit.has_theme and model.family is not EventGroup.TRAINING and beginnings[habit.beginning] >= SERIES
        wish = Wish(id=model.key, model=model, habit=habit, asked=day, hour=model.starts.time())
        wish = _themed(wish, "" if is_new else habit.theme(model.title))
        if twin := _twin(wish, there):
            there.remove(twin)
            wish = replace(wish, known=Remark(Trouble.PLANNED, day, other=twin))
        if day >= calendar.today:
            wishes.append(wish)
    return sorted(wishes, key=lambda wish: (wish.asked, wish.hour))


def _same_day(calendar: Calendar, model: Occasion, habit: Habit, season: Season) -> date:
    """What was held on a holiday, and by no rule, is on that holiday again."""
    month, name = season.month(model.day.month), calendar.holiday(model.day)
    holidays = (day for day in calendar.holidays(month.year) if name and calendar.holiday(day) == name)
    return habit.rank.in_month(month) if habit.rank else next(holidays, Rank.of(model.day).in_month(month))


def _twin(wish: Wish, there: Sequence[Occasion]) -> Occasion | None:
    """What a wish has become already: its copy, or the like of it in the same month, on the same day before others."""
    model = wish.model
    if wish.habit.rank is None and not model.is_meeting:
        title = bare(wish.habit.title(wish.theme))
        alike = [each for each in there if each.sort == model.sort and wish.theme and bare(each.title) == title]
    else:
        alike = _alike(there, model, wish.habit)
    twins = [each for each in there if each.copied_from == model.key or each in alike]
    is_near = (each for each in twins if each.day.month == wish.asked.month or abs(each.day - wish.asked) <= WEEK)
    return min(is_near, key=lambda each: abs(each.day - wish.asked), default=None)


def _alike(occasions: Sequence[Occasion], model: Occasion, habit: Habit) -> list[Occasion]:
    named = habit if habit.beginning else Habit(beginning=_YEAR.split(model.title)[0])
    return [
        each
        for each in occasions
        if (each.sort, each.body_id) == (model.sort, model.body_id) and named.begins(each.title)
    ]


def _themed(wish: Wish, theme: str) -> Wish:
    """With a theme; the years that its title names go on with it: « Vœux 2028 ».

    What told one meeting of a body from the others was its date: it has the name of its kind.
    """
    if wish.model.is_meeting and wish.habit.has_theme and not wish.model.is_assembly:
        return replace(wish, habit=replace(wish.habit, beginning=wish.model.kind_name, has_theme=False))
    years, near = wish.asked.year - wish.model.day.year, range(wish.model.day.year - 1, wish.model.day.year + 2)

    def later(text: str) -> str:
        return _YEAR.sub(lambda year: str(int(year[0]) + years * (int(year[0]) in near)), text)

    return replace(wish, theme=later(theme), habit=replace(wish.habit, beginning=later(wish.habit.beginning)))
