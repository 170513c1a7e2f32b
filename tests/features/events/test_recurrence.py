"""Events done again, their kinds, their rooms and their clubs, on both databases."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import NotFoundError, OperationCancelledError, UserError, ValidationError
from secretariat.core.progress import Progress
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.service import CommitteeInUseError
from secretariat.features.events.commands import RegisterParticipant
from secretariat.features.events.commands.event_kinds import SaveEventKind
from secretariat.features.events.models import EventOption, HalfDay
from secretariat.features.events.rules import EventGroup, EventKind, EventMode, EventState
from secretariat.features.events.service import EventHasRegistrationsError, InvalidEventTransitionError
from secretariat.features.events.service.kinds_and_venues import EventKindInUseError
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.recurrence.commands import OccasionCopy, RepeatOccasions, SaveOfficeClosure
from secretariat.features.recurrence.rules import Season, date_proposals
from secretariat.features.recurrence.rules.date_conflicts import PlannedOccurrence, schedule_occurrences
from secretariat.features.recurrence.service import NotRepeatableError
from tests.helpers.season_sample import add_events, breakfasts, build_event
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases

MAY, AUTUMN = date(2027, 5, 13), date(2027, 11, 4)


@pytest.fixture(autouse=True)
def _described(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))


def next_season(app: Application) -> tuple[PlannedOccurrence, ...]:
    context, _models = app.recurrence.load_context()
    return schedule_occurrences(date_proposals.propose_season(context, Season(date(2027, 9, 1))), context)


def once(key: str, **more: object) -> RepeatOccasions:
    return RepeatOccasions(
        copies=(replace(OccasionCopy(id="one", model=key, title="Copie", day=AUTUMN, hour=time(9, 30)), **more),)
    )  # type: ignore[arg-type]


def test_a_copy_has_what_the_event_offers_and_nothing_of_its_people(app: Application) -> None:
    club = app.committees.save_committee(SaveCommittee(kind=CommitteeKind.CLUB, name="Club RH"))
    app.events.save_kind(SaveEventKind(name="Matinale"))
    model = app.events.create_event(
        build_event(
            date(2027, 6, 10),
            "Paie",
            mode=EventMode.HYBRID,
            link="https://visio.example/a",
            host="Léa",
            description="Café",
            member_price=Decimal(25),
            body_id=club,
            kind_id=app.events.kinds()[0].kind_id,
        )
    )
    app.events.register(RegisterParticipant(event_id=model, name="Hugo Delmas"))
    with app.store.write("Parts") as unit:
        unit.add(EventOption(event_id=model, name="Repas", price=Decimal(18)))
        unit.add(HalfDay(event_id=model, days_after=0, starts=time(8, 30), ends=time(10)))
    assert_undoable(app, lambda: app.recurrence.repeat(once(f"event:{model}")))
    (row,) = app.events.rows(AUTUMN, AUTUMN)
    copy = app.events.detail(row.id)
    assert (row.starts_at.time(), row.ends_at.time()) == (time(9, 30), time(11)), "by the wall clock, in winter too"
    assert (row.kind_name, row.body, row.mode, row.host) == ("Matinale", "Club RH", EventMode.HYBRID, "Léa")
    assert (row.place, row.capacity, copy.member_price, copy.description) == ("Salle Lavande", 60, 25, "Café")
    assert (copy.link, copy.registrations, app.outbox.mailings()) == ("", (), ())
    assert copy.uid != app.events.detail(model).uid
    with app.store.read() as read:
        option, session = (
            read.session.scalars(select(kind).filter_by(event_id=row.id)).one() for kind in (EventOption, HalfDay)
        )
        assert (option.name, option.price, session.starts, session.ends) == ("Repas", 18, time(9, 30), time(11))
    assert_undoable(app, lambda: app.events.delete_event(row.id))


def test_an_event_that_was_copied_can_be_deleted(app: Application) -> None:
    (model,) = add_events(app, build_event(MAY, "Paie"))
    app.recurrence.repeat(once(f"event:{model}"))
    assert_undoable(app, lambda: app.events.delete_event(model))


def test_a_season_is_one_step_and_twice_changes_nothing(app: Application) -> None:
    add_events(app, *breakfasts()[:4], build_event(MAY, "Dîner de gala"))
    for day in (date(2027, 2, 2), date(2027, 3, 2)):
        app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=day, starts=time(18)))
    command = RepeatOccasions.from_lines(next_season(app))
    app.recurrence.repeat(command)
    app.undo()
    copies = assert_undoable(app, lambda: app.recurrence.repeat(command)).created
    titles = ["Petit déjeuner"] * 4 + ["Conseil d’administration"] * 2 + ["Dîner de gala"]
    assert [copy.title for copy in copies] == titles
    assert [row.state for row in app.events.rows(date(2027, 9, 1), date(2028, 8, 31))] == [
        *[EventState.DRAFT] * 4,
        EventState.OPEN,
    ]
    assert [meeting.reference for meeting in app.meetings.meetings()[:2]] == ["2028-CA-01", "2028-CA-02"], (
        "none was burnt"
    )
    assert not any(line.is_ticked for line in next_season(app))
    before = dump_tables(app.store)
    assert len(app.recurrence.repeat(command).conflicting_ids) == 7
    assert dump_tables(app.store) == before


def test_a_room_that_was_taken_meanwhile_stops_its_copy_unless_that_was_read(app: Application) -> None:
    model, _jury = add_events(app, build_event(MAY, "Paie"), build_event(AUTUMN, "Jury"))
    assert app.recurrence.repeat(once(f"event:{model}")).conflicting_ids == ("one",)
    assert app.recurrence.repeat(once(f"event:{model}", is_forced=True)).created


def test_stopped_half_way_it_leaves_nothing(app: Application) -> None:
    class Stopped(Progress):
        def update(self, done: int, total: int, text: str = "") -> None:
            if done == 2:
                raise OperationCancelledError

    add_events(app, *breakfasts())
    before = dump_tables(app.store)
    with pytest.raises(OperationCancelledError):
        app.recurrence.repeat(RepeatOccasions.from_lines(next_season(app)), Stopped())
    assert dump_tables(app.store) == before


def test_what_cannot_be_done_again_is_refused(app: Application) -> None:
    assembly = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=MAY, starts=time(18)))
    with pytest.raises(NotRepeatableError):
        app.recurrence.repeat(once(f"meeting:{assembly}"))
    with pytest.raises(NotFoundError):
        app.recurrence.repeat(once("event:99"))
    with pytest.raises(UserError, match="Aucune date"):
        RepeatOccasions(copies=())


def test_the_first_month_and_the_closings_are_the_associations(app: Application) -> None:
    assert_undoable(app, lambda: app.recurrence.set_first_month(1))
    closing = app.recurrence.save_closing(SaveOfficeClosure(starts_on=date(2027, 8, 1), ends_on=date(2027, 8, 21)))
    calendar = app.recurrence.calendar()
    assert (calendar.season(MAY).name, calendar.is_closed(date(2031, 8, 21))) == ("2027", True)
    assert_undoable(app, lambda: app.recurrence.remove_closing(closing))
    with pytest.raises(UserError):
        app.recurrence.set_first_month(13)
    for last in (date(2027, 7, 31), date(2028, 8, 1)):
        with pytest.raises(ValidationError):
            SaveOfficeClosure(starts_on=date(2027, 8, 1), ends_on=last)


def test_events_follow_the_name_and_the_family_of_their_kind(app: Application) -> None:
    key = app.events.save_kind(SaveEventKind(name="Matinale"))
    add_events(
        app, build_event(MAY, "A", kind_id=app.events.kinds()[0].kind_id), build_event(MAY, "B", EventKind.BREAKFAST)
    )
    assert_undoable(app, lambda: app.events.save_kind(SaveEventKind(key=key, name="Stage", family=EventGroup.TRAINING)))
    app.events.save_kind(SaveEventKind(key="breakfast", name="Café", family=EventGroup.CLUB, is_offered=False))
    assert [(row.kind_name, row.kind, row.group) for row in app.events.rows(MAY, MAY)] == [
        ("Stage", EventKind.TRAINING, EventGroup.TRAINING),
        ("Café", EventKind.BREAKFAST, EventGroup.GATHERING),
    ]
    assert [kind.name for kind in app.events.kinds() if not kind.is_offered] == ["Café"]
    for kept in (key, "fair"):
        with pytest.raises(EventKindInUseError):
            app.events.remove_kind(kept)
    for name in ("stages", " "):
        with pytest.raises(ValidationError):
            app.events.save_kind(SaveEventKind(name=name))
    unused = app.events.save_kind(SaveEventKind(name="Gala"))
    assert_undoable(app, lambda: app.events.remove_kind(unused))


def test_a_room_is_remembered_once_however_it_was_written(app: Application) -> None:
    add_events(
        app,
        build_event(date(2020, 1, 6), "Ancien", place="Démolie"),
        build_event(MAY, "A", place="salle lavande", address="2 rue Haute", capacity=80),
        build_event(MAY, "B", capacity=12),
        build_event(MAY, "C", capacity=500, mode=EventMode.HYBRID),
        build_event(MAY, "D", place="Zoom", mode=EventMode.REMOTE),
    )
    assert [(room.name, room.address, room.capacity) for room in app.events.venues()] == [
        ("Salle Lavande", "2 rue Haute", 80)
    ]


def test_several_events_are_changed_in_one_step_or_not_at_all(app: Application) -> None:
    club = app.committees.save_committee(SaveCommittee(kind=CommitteeKind.CLUB, name="Club RH"))
    ids = add_events(app, build_event(AUTUMN, "A"), build_event(AUTUMN, "B"))
    assert_undoable(app, lambda: app.events.assign_events_to_committee(ids, club))
    with pytest.raises(CommitteeInUseError, match="un événement, une élection"):
        app.committees.remove_committee(club)
    with pytest.raises(InvalidEventTransitionError):
        app.events.open_events(ids)
    app.events.register(RegisterParticipant(event_id=ids[1], name="Hugo Delmas"))
    assert_undoable(app, lambda: app.events.cancel_events(ids))
    with pytest.raises(EventHasRegistrationsError):
        app.events.delete_events(ids)
    assert [row.id for row in app.events.load_committee_events(club)] == ids


def test_a_theme_typed_later_names_the_draft_that_waited_for_it(app: Application) -> None:
    for command in breakfasts():
        app.events.create_event(command)
    app.recurrence.repeat(RepeatOccasions.from_lines(next_season(app)))
    waiting = next_season(app)[0]
    named = RepeatOccasions.from_lines(
        schedule_occurrences(
            [replace(waiting.request, theme="Cloud", is_ticked=True)], app.recurrence.load_context()[0]
        )
    )
    assert_undoable(app, lambda: app.recurrence.repeat(named))
    assert app.recurrence.repeat(named).conflicting_ids == (waiting.id,)
    (row,) = app.events.rows(waiting.day, waiting.day)
    assert (row.title, row.state) == ("Petit déjeuner Cloud", EventState.OPEN)
