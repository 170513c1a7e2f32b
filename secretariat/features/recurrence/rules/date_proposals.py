"""Propose the dates for a single copy, a monthly series or a whole season."""

from __future__ import annotations

import enum
import re
from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import date, time

from secretariat.core.text_normalization import name_key
from secretariat.features.events.rules import EventGroup
from secretariat.features.recurrence.rules import WEEK, AssociationCalendar, NthWeekday, Season
from secretariat.features.recurrence.rules.date_conflicts import (
    OccurrenceRequest,
    RecurrenceContext,
    SchedulingIssue,
    SchedulingRemark,
    is_date_free,
    schedule_occurrences,
)
from secretariat.features.recurrence.rules.monthly_pattern_detection import (
    MIN_SERIES_LENGTH,
    RecurrencePattern,
    ScheduledOccasion,
    detect_recurrence_patterns,
)

_WEEKS_TRIED = 52
_YEAR = re.compile(r"\b(?:19|20)\d\d\b")


class RepeatMode(enum.StrEnum):
    ONCE = "once"
    SERIES = "series"
    SEASON = "season"


def list_season_occasions(context: RecurrenceContext, season: Season) -> list[ScheduledOccasion]:
    """Return the events and meetings that start in a season."""
    first, last = season.starts_on, season.ends_on
    return [occasion for occasion in context.occasions if first <= occasion.day <= last]


def find_recurrence_pattern(context: RecurrenceContext, model: ScheduledOccasion) -> RecurrencePattern:
    """Return an occasion's pattern in its season, or that of a similar series if it is in none."""
    others = (
        occasion
        for occasion in list_season_occasions(context, context.calendar.season(model.day))
        if occasion.key != model.key
    )
    patterns = detect_recurrence_patterns(
        [model, *(occasion for occasion in others if (occasion.sort, occasion.body_id) == (model.sort, model.body_id))]
    )
    monthly = (
        pattern
        for pattern in (patterns[model.key], *patterns.values())
        if pattern.rank and pattern.matches_title(model.title)
    )
    return next(monthly, patterns[model.key])


def suggest_repeat_mode(context: RecurrenceContext, model: ScheduledOccasion) -> RepeatMode:
    """Suggest a series for an occasion that already recurs monthly, or else a single copy."""
    return RepeatMode.ONCE if find_recurrence_pattern(context, model).rank is None else RepeatMode.SERIES


def suggest_season(context: RecurrenceContext, day: date, only: Sequence[ScheduledOccasion] = ()) -> Season:
    """Return the season after that of a date, or of the latest occasion in ``only``; never a past one.

    The date's own season is returned while it has fewer than half as many occasions as the previous one.
    """
    calendar = context.calendar
    season, first = (
        calendar.season(max((occasion.day for occasion in only), default=day)),
        calendar.season(calendar.today),
    )
    is_sparse = not only and 2 * len(list_season_occasions(context, season)) < len(
        list_season_occasions(context, season.shift(-1))
    )
    return max(season if is_sparse else season.shift(1), first)


def suggest_series_season(context: RecurrenceContext, model: ScheduledOccasion, rank: NthWeekday) -> Season:
    """Return the season in which to plan a monthly series: the current one or the next.

    The current one is kept if a draft awaits its theme, or its open months number more than three or include one used
    last year.
    """
    season = context.calendar.season(max(model.day, context.calendar.today))
    requests = propose_monthly_series(context, model, season, rank, model.starts.time())
    if any(line.themeless_draft and line.awaits_theme for line in schedule_occurrences(requests, context)):
        return season
    remaining = [request for request in requests if request.known is None]
    previous_months = {
        occasion.day.month
        for occasion in _filter_similar(
            list_season_occasions(context, season.shift(-1)), model, find_recurrence_pattern(context, model)
        )
    }
    return (
        season
        if len(remaining) > MIN_SERIES_LENGTH or any(request.asked.month in previous_months for request in remaining)
        else season.shift(1)
    )


def propose_single_copy(
    context: RecurrenceContext, model: ScheduledOccasion, hour: time, day: date | None = None
) -> OccurrenceRequest:
    """Propose one copy with the original's theme, on ``day`` or else the next free same weekday."""
    pattern, calendar = find_recurrence_pattern(context, model), context.calendar
    first = model.day + WEEK * max(1, (calendar.today - model.day).days // 7 + 1)
    request = OccurrenceRequest(id="once", model=model, pattern=pattern, asked=first, hour=hour)
    weeks = (first + WEEK * offset for offset in range(_WEEKS_TRIED))
    target = day or next((candidate for candidate in weeks if is_date_free(request, candidate, context)), first)
    return _with_theme(replace(request, asked=target, chosen_date=day), pattern.extract_theme(model.title))


def propose_monthly_series(
    context: RecurrenceContext, model: ScheduledOccasion, season: Season, rank: NthWeekday, hour: time
) -> list[OccurrenceRequest]:
    """Propose one copy on the given nth weekday of each remaining month of a season."""
    pattern = find_recurrence_pattern(context, model)
    planned, before = (
        _filter_similar(list_season_occasions(context, period), model, pattern) for period in (season, season.shift(-1))
    )
    first_month = min((occasion.day for occasion in context.occasions), default=model.day).replace(day=1)
    requests = []
    for month in season.months:
        day, earlier, remark = rank.in_month(month), season.shift(-1).get_month_start(month.month), None
        has_history = len(before) >= MIN_SERIES_LENGTH and earlier >= first_month
        if duplicate := next((occasion for occasion in planned if occasion.day.month == month.month), None):
            remark = SchedulingRemark(SchedulingIssue.PLANNED, day, other=duplicate)
        elif has_history and all(occasion.day.month != month.month for occasion in before):
            remark = SchedulingRemark(SchedulingIssue.UNUSUAL_MONTH, earlier)
        if day >= context.calendar.today:
            request = OccurrenceRequest(
                id=f"month:{month:%Y-%m}", model=model, pattern=pattern, asked=day, hour=hour, known=remark
            )
            requests.append(_with_theme(request, "" if pattern.prefix else model.title))
    return requests


def propose_season(
    context: RecurrenceContext, season: Season, only: Sequence[ScheduledOccasion] = ()
) -> list[OccurrenceRequest]:
    """Propose copies of the previous season, or of ``only``, in the same months and on the same nth weekdays.

    Past dates are skipped. A theme is cleared if it differed each time, except for training courses.
    """
    calendar = context.calendar
    models = list(only) or list_season_occasions(context, season.shift(-1))
    patterns: dict[str, RecurrencePattern] = {}
    for past in {calendar.season(model.day) for model in models}:
        patterns |= detect_recurrence_patterns(
            list(
                {
                    occasion.key: occasion
                    for occasion in (*list_season_occasions(context, past), *only)
                    if occasion.day in past
                }.values()
            )
        )
    existing, prefix_counts = (
        list_season_occasions(context, season),
        Counter(other.prefix for other in patterns.values()),
    )
    requests = []
    for model in models:
        pattern = patterns[model.key]
        day = _map_date_to_season(calendar, model, pattern, season)
        needs_new_theme = (
            pattern.has_theme
            and model.family is not EventGroup.TRAINING
            and prefix_counts[pattern.prefix] >= MIN_SERIES_LENGTH
        )
        request = OccurrenceRequest(id=model.key, model=model, pattern=pattern, asked=day, hour=model.starts.time())
        request = _with_theme(request, "" if needs_new_theme else pattern.extract_theme(model.title))
        if duplicate := _find_duplicate(request, existing):
            existing.remove(duplicate)
            request = replace(request, known=SchedulingRemark(SchedulingIssue.PLANNED, day, other=duplicate))
        if day >= calendar.today:
            requests.append(request)
    return sorted(requests, key=lambda request: (request.asked, request.hour))


def _map_date_to_season(
    calendar: AssociationCalendar, model: ScheduledOccasion, pattern: RecurrencePattern, season: Season
) -> date:
    """Return the equivalent date in a season; a one-off held on a holiday stays on that holiday."""
    month, name = season.get_month_start(model.day.month), calendar.get_holiday_name(model.day)
    holidays = (day for day in calendar.holidays(month.year) if name and calendar.get_holiday_name(day) == name)
    return (
        pattern.rank.in_month(month)
        if pattern.rank
        else next(holidays, NthWeekday.from_date(model.day).in_month(month))
    )


def _find_duplicate(request: OccurrenceRequest, existing: Sequence[ScheduledOccasion]) -> ScheduledOccasion | None:
    """Return the nearest existing copy or equivalent of a request in the same month or week, or None."""
    model = request.model
    if request.pattern.rank is None and not model.is_meeting:
        title = name_key(request.pattern.title(request.theme))
        similar = [
            occasion
            for occasion in existing
            if occasion.sort == model.sort and request.theme and name_key(occasion.title) == title
        ]
    else:
        similar = _filter_similar(existing, model, request.pattern)
    duplicates = [occasion for occasion in existing if occasion.copied_from == model.key or occasion in similar]
    nearby = (
        occasion
        for occasion in duplicates
        if occasion.day.month == request.asked.month or abs(occasion.day - request.asked) <= WEEK
    )
    return min(nearby, key=lambda occasion: abs(occasion.day - request.asked), default=None)


def _filter_similar(
    occasions: Sequence[ScheduledOccasion], model: ScheduledOccasion, pattern: RecurrencePattern
) -> list[ScheduledOccasion]:
    title_pattern = pattern if pattern.prefix else RecurrencePattern(prefix=_YEAR.split(model.title)[0])
    return [
        occasion
        for occasion in occasions
        if (occasion.sort, occasion.body_id) == (model.sort, model.body_id)
        and title_pattern.matches_title(occasion.title)
    ]


def _with_theme(request: OccurrenceRequest, theme: str) -> OccurrenceRequest:
    """Return the request with a theme, advancing the years in its title (« Vœux 2028 »).

    A committee meeting, whose titles differed only by date, gets the name of its kind.
    """
    if request.model.is_meeting and request.pattern.has_theme and not request.model.is_assembly:
        return replace(request, pattern=replace(request.pattern, prefix=request.model.kind_name, has_theme=False))
    years, near = (
        request.asked.year - request.model.day.year,
        range(request.model.day.year - 1, request.model.day.year + 2),
    )

    def shift_years(text: str) -> str:
        return _YEAR.sub(lambda year: str(int(year[0]) + years * (int(year[0]) in near)), text)

    return replace(
        request, theme=shift_years(theme), pattern=replace(request.pattern, prefix=shift_years(request.pattern.prefix))
    )
