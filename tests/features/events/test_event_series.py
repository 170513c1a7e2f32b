"""Test extending a change from one date of a series to the following dates."""

from datetime import date, time

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.events.commands.events import DuplicateEvents
from secretariat.features.events.rows.events import EventRow
from secretariat.features.events.rules.events import EventState
from secretariat.features.events.rules.repetition import Frequency
from tests.helpers.services.events import draft, edited


def list_events(app: Application) -> tuple[EventRow, ...]:
    return app.events.rows(date(2027, 10, 1), date(2027, 12, 31))


@pytest.fixture
def series(app: Application) -> list[int]:
    """Create four Thursdays; the clocks go back before the last."""
    app.events.create_event(
        draft("U11", date(2027, 10, 14), frequency=Frequency.WEEKLY, repeat_until=date(2027, 11, 4))
    )
    return [row.id for row in list_events(app)]


def test_following_dates_take_only_what_changed_in_one_undo_step(app: Application, series: list[int]) -> None:
    app.events.edit_event(edited(app, series[2], title="Photo"))
    friday = date(2027, 10, 22)

    with answering(lambda _question: True):
        app.events.edit_event(edited(app, series[1], starts_on=friday, ends_on=friday, starts=time(9), place="Stade"))

    assert [(row.title, f"{row.starts_at:%d %H:%M}", row.ends_at.hour, row.place) for row in list_events(app)] == [
        ("U11", "14 08:30", 10, ""),
        ("U11", "22 09:00", 10, "Stade"),
        ("Photo", "29 09:00", 10, "Stade"),
        ("U11", "05 09:00", 10, "Stade"),
    ]

    app.undo()
    assert [row.starts_on.day for row in list_events(app)] == [14, 21, 28, 4]


def test_a_following_date_keeps_its_own_hours_when_the_place_changes(app: Application, series: list[int]) -> None:
    app.events.edit_event(edited(app, series[3], starts=time(7)))
    with answering(lambda _question: True):
        app.events.edit_event(edited(app, series[0], place="Stade"))
    last = list_events(app)[-1]
    assert (last.place, last.starts_at.time()) == ("Stade", time(7))


def test_nothing_is_asked_without_a_change_or_a_later_date(app: Application, series: list[int]) -> None:
    app.events.duplicate_events(DuplicateEvents(copies=((series[0], date(2027, 12, 2)),)))
    with answering(lambda question: pytest.fail(question.title)):
        app.events.edit_event(edited(app, series[0]))  # no change
        app.events.edit_event(edited(app, series[3], place="Stade"))  # the later copy is not part of the series


def test_the_rest_of_a_series_is_deleted_or_cancelled_on_request(app: Application, series: list[int]) -> None:
    with answering(lambda _question: True):
        app.events.delete_event(series[2])
        app.events.cancel_event(series[0])
    assert [row.state for row in list_events(app)] == [EventState.CANCELLED] * 2


@pytest.mark.parametrize(
    ("frequency", "first", "days"),
    [
        (Frequency.MONTHLY_WEEKDAY, 12, [7, 4, 2]),
        (Frequency.MONTHLY_WEEKDAY, 29, [26, 30, 28]),
        (Frequency.MONTHLY_DATE, 31, [15, 15, 15]),
    ],
    ids=["second Tuesday to first Thursday", "last Friday to last Tuesday", "the 31st to the 15th"],
)
def test_a_moved_monthly_series_takes_the_rule_of_its_new_date(
    app: Application, frequency: Frequency, first: int, days: list[int]
) -> None:
    command = draft("Club", date(2027, 10, first), frequency=frequency, repeat_until=date(2027, 12, 31))
    event_id = app.events.create_event(command)
    new = date(2027, 10, days[0])

    with answering(lambda _question: True):
        app.events.edit_event(edited(app, event_id, starts_on=new, ends_on=new))
    assert [row.starts_on.day for row in list_events(app)] == days
