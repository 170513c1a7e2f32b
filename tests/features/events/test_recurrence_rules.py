"""Ranks, holidays, habits and what stands in the way of a day."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from secretariat.features.association.rules import Territory
from secretariat.features.events.rows.kinds_and_venues import VenueRow
from secretariat.features.events.rules import EventGroup
from secretariat.features.recurrence.rules import (
    LAST_IN_MONTH,
    AssociationCalendar,
    NthWeekday,
    OfficeClosureRow,
    Season,
    date_proposals,
    find_common_nth_weekday,
)
from secretariat.features.recurrence.rules.date_conflicts import (
    PlannedOccurrence,
    RecurrenceContext,
    SchedulingIssue,
    list_alternative_dates,
    schedule_occurrences,
)
from secretariat.features.recurrence.rules.date_proposals import RepeatMode
from secretariat.features.recurrence.rules.monthly_pattern_detection import (
    ScheduledOccasion,
    detect_recurrence_patterns,
)
from secretariat.features.recurrence.text import describe_date_issues, summarize_date_issue
from tests.helpers.season_sample import MONTHS, THEMES, THURSDAY

TODAY, NEXT, SECOND_THURSDAY = date(2027, 6, 1), Season(date(2027, 9, 1)), NthWeekday(2, THURSDAY)
DAYS = st.dates(date(1990, 1, 1), date(2100, 1, 1))


def held(day: date, title: str, hour: int = 8, hours: int = 2, **more: Any) -> ScheduledOccasion:
    starts = datetime.combine(day, time(hour))
    given = {"sort": title.split(maxsplit=1)[0], "kind_name": "Rencontre", "place": "Lavande", "city": "Niort", **more}
    ends = starts + timedelta(hours=hours)
    return ScheduledOccasion(key=f"event:{day}{title}", title=title, starts=starts, ends=ends, **given)


BREAKFASTS = [
    held(SECOND_THURSDAY.in_month(month), f"Petit déjeuner {theme}", capacity=60)
    for month, theme in zip(MONTHS, THEMES, strict=True)
]


def make_context(*more: ScheduledOccasion, rooms: tuple[VenueRow, ...] = (), **days: Any) -> RecurrenceContext:
    return RecurrenceContext(
        calendar=AssociationCalendar(**{"today": TODAY, **days}), occasions=(*BREAKFASTS, *more), rooms=rooms
    )


def series(on: RecurrenceContext) -> dict[int, PlannedOccurrence]:
    lines = schedule_occurrences(
        date_proposals.propose_monthly_series(on, BREAKFASTS[8], NEXT, SECOND_THURSDAY, time(8)), on
    )
    return {line.request.asked.month: line for line in lines}


def troubles(line: PlannedOccurrence) -> list[SchedulingIssue]:
    return [remark.trouble for remark in line.remarks]


def room(name: str, places: int, city: str = "Niort", used_count: int = 2) -> VenueRow:
    return VenueRow(name=name, address="", postcode="", city=city, capacity=places, used_count=used_count)


@given(DAYS, DAYS)
def test_a_rank_gives_its_own_day_back_and_in_any_month_its_weekday(day: date, month: date) -> None:
    rank = NthWeekday.from_date(day)
    occurrence = rank.in_month(month)
    assert rank.in_month(day) == day
    assert (occurrence.year, occurrence.month, occurrence.weekday()) == (month.year, month.month, day.weekday())
    assert NthWeekday.from_date(occurrence) == rank or (
        rank.number == LAST_IN_MONTH and (occurrence + timedelta(days=7)).month != month.month
    )


@given(DAYS, st.integers(1, 12))
def test_a_day_is_in_one_season(day: date, first_month: int) -> None:
    season = Season.containing(day, first_month)
    assert [day in season.shift(by) for by in (-1, 0, 1)] == [False, True, False]
    assert season.get_month_start(day.month) == day.replace(day=1)


def test_what_is_always_the_last_friday_is_not_the_fourth() -> None:
    assert find_common_nth_weekday(NthWeekday(LAST_IN_MONTH, 4).in_month(month) for month in MONTHS) == NthWeekday(
        LAST_IN_MONTH, 4
    )
    assert find_common_nth_weekday(NthWeekday(4, 4).in_month(month) for month in MONTHS) == NthWeekday(4, 4)


def test_three_on_one_rank_are_a_series_and_two_are_not() -> None:
    for count, way in ((3, RepeatMode.SERIES), (2, RepeatMode.ONCE)):
        few = RecurrenceContext(calendar=AssociationCalendar(today=TODAY), occasions=tuple(BREAKFASTS[:count]))
        assert date_proposals.suggest_repeat_mode(few, BREAKFASTS[0]) is way


def test_two_clubs_of_one_kind_keep_their_names_and_their_days() -> None:
    clubs = [
        held(rank.in_month(month), name)
        for month in MONTHS
        for rank, name in ((NthWeekday(1, 1), "Club RH"), (NthWeekday(3, 4), "Club Cyber"))
    ]
    patterns = {(habit.prefix, habit.has_theme, habit.rank) for habit in detect_recurrence_patterns(clubs).values()}
    assert patterns == {("Club RH", False, NthWeekday(1, 1)), ("Club Cyber", False, NthWeekday(3, 4))}


def test_what_was_moved_from_its_day_goes_back_to_it() -> None:
    moved = held(date(2027, 5, 20), "Petit déjeuner Paie")
    last = RecurrenceContext(calendar=AssociationCalendar(today=TODAY), occasions=(*BREAKFASTS[:8], moved))
    assert date_proposals.propose_season(last, NEXT)[-1].asked == date(2028, 5, 11)


def test_a_series_goes_on_in_this_season_while_much_of_it_is_left() -> None:
    assert date_proposals.suggest_series_season(make_context(), BREAKFASTS[8], SECOND_THURSDAY) == NEXT
    autumn = RecurrenceContext(calendar=AssociationCalendar(today=date(2026, 11, 20)), occasions=tuple(BREAKFASTS[:3]))
    assert date_proposals.suggest_series_season(autumn, BREAKFASTS[2], SECOND_THURSDAY) == NEXT.shift(-1)


def test_the_season_to_plan_is_the_next_one_unless_this_one_has_hardly_begun() -> None:
    assert date_proposals.suggest_season(make_context(), TODAY) == NEXT
    september = date(2027, 9, 15)
    begun = make_context(held(september, "Rentrée"), today=september)
    assert date_proposals.suggest_season(begun, september) == NEXT
    assert date_proposals.suggest_season(begun, september, begun.occasions[-1:]) == NEXT.shift(1)


def test_a_meeting_does_not_bear_the_date_of_last_year_in_its_title() -> None:
    boards = [
        replace(event, key=f"meeting:{at}", title=f"CA du {event.day}", kind_name="Conseil", sort="board")
        for at, event in enumerate(BREAKFASTS)
    ]
    assert {wish.title for wish in date_proposals.propose_season(make_context(*boards), NEXT, boards)} == {"Conseil"}


def test_a_holiday_moves_to_the_next_week_or_to_the_one_before_and_says_so() -> None:
    line = series(make_context())[11]
    assert (line.day, summarize_date_issue(line)) == (date(2027, 11, 18), "Le 11 est férié\u00a0: déplacé")
    assert [day.day for day in list_alternative_dates(line, make_context().calendar)] == [10, 11, 12, 18]
    assert series(make_context(held(date(2027, 11, 18), "Jury")))[11].day == date(2027, 11, 4)


def test_what_leaves_the_first_of_may_never_lands_on_the_eighth() -> None:
    wish = replace(series(make_context())[11].request, asked=date(2028, 5, 1))
    for taken in ((), [held(day, "Jury") for day in (date(2028, 4, 24), date(2028, 5, 15))]):
        (line,) = schedule_occurrences([wish], make_context(*taken))
        assert line.day == date(2028, 4, 24)


def test_who_chooses_the_holiday_has_it_and_is_told() -> None:
    (line,) = schedule_occurrences(
        [replace(series(make_context())[11].request, chosen_date=date(2027, 11, 11))], make_context()
    )
    assert (line.day.day, troubles(line), line.is_ticked) == (11, [SchedulingIssue.HOLIDAY], True)


def test_what_was_held_on_a_holiday_is_on_it_again_and_its_year_goes_on() -> None:
    ball = held(date(2027, 7, 14), "Bal 2027 des 20 ans de 2007")
    (line,) = schedule_occurrences(date_proposals.propose_season(make_context(ball), NEXT, [ball]), make_context(ball))
    assert (line.day, line.is_ticked, line.request.title) == (date(2028, 7, 14), True, "Bal 2028 des 20 ans de 2007")
    assert troubles(line) == [SchedulingIssue.HOLIDAY], "said before it is made, not only after"


@pytest.mark.parametrize(
    ("days", "day"),
    [({"postcode": "67000"}, date(2028, 4, 14)), ({"territory": Territory.CALEDONIE}, date(2027, 9, 24))],
)
def test_holidays_are_those_of_the_place(days: dict[str, Any], day: date) -> None:
    assert AssociationCalendar(today=TODAY, **days).get_holiday_name(day)
    assert not AssociationCalendar(today=TODAY, postcode="79000").get_holiday_name(day)


def test_a_bridge_is_told_and_not_moved() -> None:
    (line,) = schedule_occurrences(
        [date_proposals.propose_single_copy(make_context(), BREAKFASTS[0], time(8), date(2028, 5, 26))], make_context()
    )
    assert (line.day.day, summarize_date_issue(line), line.is_ticked) == (26, "Pont\u00a0: Ascension", True)


def test_a_taken_room_gives_way_to_one_of_its_town_that_is_free_and_large_enough() -> None:
    taken = [held(date(2027, 12, 9), "Jury", place=place, family=EventGroup.BODY) for place in ("LAVANDE", "Prise")]
    unfit = (room("Prise", 90), room("Petite", 20), room("Loin", 90, "Paris"), room("Usine", 90, used_count=1))
    line = series(make_context(*taken, rooms=(*unfit, room("Tilleul", 60))))[12]
    assert (line.occasion.place, troubles(line)) == ("Tilleul", [SchedulingIssue.OTHER_ROOM])
    assert troubles(series(make_context(*taken, rooms=unfit))[12]) == [SchedulingIssue.ROOM_TAKEN]


@pytest.mark.parametrize(
    ("more", "is_reported"), [({"hour": 11}, True), ({"hour": 14}, False), ({"hour": 11, "body_id": 3}, False)]
)
def test_the_same_public_in_the_same_half_day_is_told(more: dict[str, Any], is_reported: bool) -> None:
    line = series(make_context(held(date(2027, 10, 14), "Salon", place="Parc", **more)))[10]
    assert troubles(line) == [SchedulingIssue.SAME_PUBLIC] * is_reported


def test_months_that_had_none_that_have_one_or_that_are_closed_are_not_ticked() -> None:
    closing = OfficeClosureRow(id=1, version=1, starts_on=date(2025, 12, 8), ends_on=date(2026, 1, 2))
    lines = series(make_context(held(date(2027, 10, 21), "Petit déjeuner Paie"), closings=(closing,)))
    assert {month: troubles(line) for month, line in lines.items() if not line.is_ticked} == {
        10: [SchedulingIssue.PLANNED],
        12: [SchedulingIssue.CLOSED],
        7: [SchedulingIssue.UNUSUAL_MONTH],
        8: [SchedulingIssue.UNUSUAL_MONTH],
    }


def test_months_before_the_file_began_are_not_said_to_have_had_none() -> None:
    young = RecurrenceContext(calendar=AssociationCalendar(today=TODAY), occasions=tuple(BREAKFASTS[4:]))
    assert series(young)[9].is_ticked


def test_one_date_is_the_next_same_weekday_that_is_free() -> None:
    wish = date_proposals.propose_single_copy(make_context(held(date(2027, 6, 3), "Jury")), BREAKFASTS[8], time(8))
    assert (wish.asked, wish.title) == (date(2027, 6, 17), "Petit déjeuner RGPD")


def test_an_assembly_is_never_ticked() -> None:
    assembly = held(date(2027, 6, 17), "Assemblée", is_assembly=True)
    (wish,) = date_proposals.propose_season(make_context(assembly), NEXT, [assembly])
    assert not schedule_occurrences([replace(wish, is_ticked=True)], make_context())[0].is_ticked


@settings(max_examples=30)
@given(st.lists(st.tuples(st.dates(MONTHS[0], date(2027, 8, 31)), st.sampled_from("ABC")), max_size=12, unique=True))
def test_no_day_and_no_room_is_another_than_asked_without_a_word(past: list[tuple[date, str]]) -> None:
    on = make_context(*(held(day, title) for day, title in past), rooms=(room("Tilleul", 90),))
    for line in schedule_occurrences(date_proposals.propose_season(on, NEXT), on):
        assert (line.day != line.request.asked) == (SchedulingIssue.MOVED in troubles(line))
        assert (line.room is not None) == (SchedulingIssue.OTHER_ROOM in troubles(line))
        assert bool(summarize_date_issue(line)) == bool(line.remarks)
        assert describe_date_issues(line)


@pytest.mark.parametrize("colon", [" : ", "\u00a0: "])
def test_a_theme_begins_after_the_colon(colon: str) -> None:
    visit = held(TODAY, f"Visite d’entreprise{colon}Écoconception", kind_name="Visite")
    habit = detect_recurrence_patterns([visit])[visit.key]
    assert (habit.extract_theme(visit.title), habit.title("")) == ("Écoconception", "Visite d’entreprise")


def test_a_series_opens_on_the_season_whose_drafts_wait_for_their_theme() -> None:
    drafts = [replace(event, title="Petit déjeuner", is_draft=True) for event in BREAKFASTS[6:]]
    on = replace(make_context(today=date(2027, 2, 20)), occasions=(*BREAKFASTS[:6], *drafts))
    assert date_proposals.suggest_series_season(on, BREAKFASTS[4], SECOND_THURSDAY) == NEXT.shift(-1)
