"""Test the rules for the times, capacity and status of an event."""

from __future__ import annotations

from datetime import UTC, date, datetime, time, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.errors import ValidationError
from secretariat.features.events.commands.events import CreateEvent, PostponeEvent, RegisterParticipant
from secretariat.features.events.rules.events import (
    NOT_COUNTED,
    EventGroup,
    EventKind,
    EventState,
    EventStatus,
    NonexistentTimeError,
    RegistrationState,
    compute_event_status,
    count_free_places,
    get_event_group,
    local_time_to_utc,
)

pytestmark = pytest.mark.quick

START = datetime(2027, 6, 1, 6, 30, tzinfo=UTC)
END = START + timedelta(minutes=90)


def compute_status(
    now: datetime, state: EventState = EventState.OPEN, taken: int = 0, capacity: int | None = 60
) -> EventStatus:
    return compute_event_status(now, state=state, starts_at=START, ends_at=END, capacity=capacity, taken_count=taken)


def build_create_event(**changes: object) -> CreateEvent:
    values: dict[str, object] = {
        "title": "Petit déjeuner",
        "starts_on": date(2027, 6, 1),
        "starts": time(8, 30),
        "ends_on": date(2027, 6, 1),
        "ends": time(10),
    }
    return CreateEvent(**{**values, **changes})  # type: ignore[arg-type]


@pytest.mark.parametrize(
    ("on", "at", "zone", "expected"),
    [
        (date(2027, 6, 1), time(8, 30), "Europe/Paris", datetime(2027, 6, 1, 6, 30, tzinfo=UTC)),
        (date(2027, 1, 12), time(8, 30), "Europe/Paris", datetime(2027, 1, 12, 7, 30, tzinfo=UTC)),
        (date(2027, 6, 1), time(8, 30), "Pacific/Noumea", datetime(2027, 5, 31, 21, 30, tzinfo=UTC)),
        # 31 October 2027: 2.30 comes twice, the first one is meant.
        (date(2027, 10, 31), time(2, 30), "Europe/Paris", datetime(2027, 10, 31, 0, 30, tzinfo=UTC)),
    ],
)
def test_a_local_time_is_converted_to_utc(on: date, at: time, zone: str, expected: datetime) -> None:
    assert local_time_to_utc(on, at, zone) == expected


def test_a_time_skipped_by_daylight_saving_is_refused() -> None:
    with pytest.raises(NonexistentTimeError):
        local_time_to_utc(date(2027, 3, 28), time(2, 30), "Europe/Paris")


@given(st.datetimes(datetime(2020, 1, 1), datetime(2035, 1, 1)), st.timedeltas(timedelta(minutes=1), timedelta(days=3)))
def test_a_later_local_time_is_always_a_later_utc_time(starts: datetime, length: timedelta) -> None:
    ends = starts + length
    try:
        first = local_time_to_utc(starts.date(), starts.time(), "Europe/Paris")
        last = local_time_to_utc(ends.date(), ends.time(), "Europe/Paris")
    except NonexistentTimeError:
        return
    assert first < last


def test_the_status_follows_the_clock_and_the_places() -> None:
    before = START - timedelta(hours=1)
    during = START
    after = END

    assert compute_status(before) is EventStatus.OPEN
    assert compute_status(before, taken=60) is EventStatus.FULL
    assert compute_status(before, taken=6000, capacity=None) is EventStatus.OPEN
    assert compute_status(during, taken=60) is EventStatus.RUNNING
    assert compute_status(after) is EventStatus.HELD
    assert compute_status(before, EventState.CLOSED) is EventStatus.CLOSED


@pytest.mark.parametrize("state", sorted(NOT_COUNTED))
def test_an_event_in_a_state_that_is_not_counted_never_becomes_held(state: EventState) -> None:
    assert compute_status(END, state).value == state.value


def test_excused_and_waiting_people_take_no_place() -> None:
    states = [*RegistrationState]
    assert count_free_places(5, states) == 2  # registered, confirmed and present take one each
    assert count_free_places(2, states) == 0
    assert count_free_places(None, states) is None


def test_the_event_kinds_cover_every_group() -> None:
    assert {get_event_group(kind) for kind in EventKind} == set(EventGroup)


def test_the_kind_other_is_a_gathering() -> None:
    assert get_event_group(EventKind.OTHER) is EventGroup.GATHERING


@pytest.mark.parametrize(
    ("changes", "field"),
    [
        ({"title": "  "}, "title"),
        ({"ends": time(8, 30)}, "ends"),
        ({"ends_on": date(2027, 5, 31)}, "ends_on"),
        ({"capacity": 0}, "capacity"),
        ({"guest_price": -1}, "guest_price"),
    ],
)
def test_an_invalid_event_is_refused_at_the_faulty_field(changes: dict[str, object], field: str) -> None:
    with pytest.raises(ValidationError) as refused:
        build_create_event(**changes)
    assert list(refused.value.errors) == [field]


def test_postponing_needs_no_new_date() -> None:
    assert PostponeEvent(event_id=1, version=1).starts_on is None


def test_postponing_to_a_date_without_its_hours_is_refused() -> None:
    with pytest.raises(ValidationError):
        PostponeEvent(event_id=1, version=1, starts_on=date(2027, 6, 8))


def test_postponing_to_hours_that_end_before_they_start_is_refused() -> None:
    day = date(2027, 6, 8)
    with pytest.raises(ValidationError):
        PostponeEvent(event_id=1, version=1, starts_on=day, starts=time(9), ends_on=day, ends=time(8))


def test_a_guest_needs_a_name() -> None:
    with pytest.raises(ValidationError):
        RegisterParticipant(event_id=1, name=" ")
