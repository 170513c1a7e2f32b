"""Test the schedule of a class from one season to the next."""

from dataclasses import replace
from datetime import date, time
from typing import Any

import pytest

from secretariat.core.errors import StaleRecordError, ValidationError
from secretariat.features.classes.commands import SaveSchedule
from secretariat.features.classes.service import ClassService
from secretariat.features.dues.rules.classes import NO_SCHEDULE, Schedule, Slot
from tests.helpers.classes import MONDAY, WEDNESDAY, get_class, save_jazz
from tests.helpers.dance_club import DanceClub
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.quick


def test_a_schedule_is_saved_in_one_undoable_step(club: DanceClub) -> None:
    save_jazz(club, slots=(WEDNESDAY,))

    assert_undoable(club.app, lambda: save_jazz(club, slots=(WEDNESDAY, MONDAY), teacher=" Ana  Roy", capacity=15))

    assert get_class(club).schedule == Schedule(slots=(MONDAY, WEDNESDAY), teacher="Ana Roy", capacity=15)


def test_a_new_season_copies_the_schedule_with_its_dates_on_the_same_weekdays(club: DanceClub) -> None:
    save_jazz(club, slots=(WEDNESDAY,), starts_on=date(2026, 9, 9), ends_on=date(2027, 6, 23), capacity=15)
    club.open_next_season()

    expected = Schedule(slots=(WEDNESDAY,), starts_on=date(2027, 9, 8), ends_on=date(2028, 6, 21), capacity=15)
    assert get_class(club, year=2027).schedule == expected


@pytest.mark.parametrize(
    ("days", "moved"),
    [
        ((date(2026, 9, 1), date(2027, 8, 31)), (date(2027, 9, 7), date(2028, 8, 29))),
        ((date(2026, 9, 1), date(2026, 9, 3)), (date(2027, 9, 7), date(2027, 9, 9))),
        ((date(2026, 8, 29), date(2027, 9, 25)), (date(2027, 8, 28), date(2028, 9, 23))),
    ],
)
def test_a_copied_date_stays_inside_the_season_if_it_was(
    club: DanceClub, days: tuple[date, date], moved: tuple[date, date]
) -> None:
    save_jazz(club, starts_on=days[0], ends_on=days[1])

    assert get_class(club, year=2027).schedule == Schedule(starts_on=moved[0], ends_on=moved[1])


@pytest.mark.parametrize(("edited", "other"), [(2026, 2027), (2027, 2026)])
def test_editing_one_open_season_leaves_the_other_as_it_was(club: DanceClub, edited: int, other: int) -> None:
    save_jazz(club, slots=(WEDNESDAY,), teacher="Ana")
    club.open_next_season()

    save_jazz(club, edited, slots=(MONDAY,))

    assert get_class(club, year=edited).schedule == Schedule(slots=(MONDAY,))
    assert get_class(club, year=other).schedule == Schedule(slots=(WEDNESDAY,), teacher="Ana")


def test_a_first_schedule_entered_after_the_next_season_opened_is_copied_too(club: DanceClub) -> None:
    club.open_next_season()
    save_jazz(club, slots=(WEDNESDAY,))

    assert get_class(club, year=2027).schedule.slots == (WEDNESDAY,)


def test_a_colleagues_change_is_kept_unless_it_is_to_the_same_field(club: DanceClub) -> None:
    save_jazz(club, teacher="Ana")

    save_jazz(club, capacity=12, over=NO_SCHEDULE)
    assert get_class(club).schedule == Schedule(teacher="Ana", capacity=12)

    with pytest.raises(StaleRecordError):
        save_jazz(club, teacher="Léo", over=NO_SCHEDULE)


@pytest.mark.parametrize(
    ("fields", "key"),
    [
        ({"slots": (replace(WEDNESDAY, ends=time(13)),)}, "slots"),
        ({"slots": (Slot(weekday=2, ends=time(13)),)}, "slots"),
        ({"capacity": 0}, "capacity"),
        ({"starts_on": date(2027, 3, 1), "ends_on": date(2027, 2, 1)}, "ends_on"),
        ({"starts_on": date(2027, 9, 9)}, "starts_on"),
        ({"starts_on": date(2025, 9, 9), "ends_on": date(2026, 6, 9)}, "ends_on"),
        ({"ends_on": date(2026, 6, 9)}, "ends_on"),
    ],
)
def test_an_impossible_schedule_is_refused(club: DanceClub, fields: dict[str, Any], key: str) -> None:
    with pytest.raises(ValidationError) as refusal:
        save_jazz(club, **fields)

    assert list(refusal.value.errors) == [key]


def test_a_class_with_a_schedule_and_no_pupil_can_be_deleted(club: DanceClub) -> None:
    service = club.app.service(ClassService)
    service.save_schedule(SaveSchedule(activity_id=club.eveil, year=2026, slots=(MONDAY,)))

    club.app.dues.save_activities([item for item in club.app.dues.activities() if item.activity_id != club.eveil])

    assert club.eveil not in club.app.members.class_names()


def test_a_class_that_replaces_another_in_a_new_season_takes_its_schedule(club: DanceClub) -> None:
    save_jazz(club, slots=(WEDNESDAY,))
    club.open_next_season()

    activities = club.app.dues.activities(2027)
    club.app.dues.save_activities([replace(item, name=item.name.replace("Jazz", "Swing")) for item in activities], 2027)

    assert get_class(club, "Swing", 2027).id != club.jazz
    assert get_class(club, "Swing", 2027).schedule.slots == get_class(club).schedule.slots == (WEDNESDAY,)


def test_a_supplement_is_no_class(club: DanceClub) -> None:
    activities = club.app.dues.activities()
    club.app.dues.save_activities([replace(item, is_supplement=item.name == "Licence") for item in activities])

    assert [row.name for row in club.app.service(ClassService).classes().rows] == ["Éveil", "Jazz"]
