"""Events done again, their kinds, their rooms and their clubs, on both databases."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, time
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.association.commands import CreateAssociation
from secretariat.association.rules import MeetingKind
from secretariat.base.errors import Cancelled, Invalid, NotFound, Refusal
from secretariat.base.progress import Progress
from secretariat.bodies.commands import SaveBody
from secretariat.bodies.rules import BodyKind
from secretariat.bodies.service import BodyInUse
from secretariat.events.commands import Register
from secretariat.events.commands.kinds import SaveKind
from secretariat.events.records import EventOption, HalfDay
from secretariat.events.rules import EventGroup, EventKind, EventMode, EventState
from secretariat.events.service import EventHasRegistrations, NoSuchStep
from secretariat.events.service.kinds import KindInUse
from secretariat.meetings.commands import SaveMeeting
from secretariat.seasons.commands import Copy, Repeat, SaveClosing
from secretariat.seasons.rules import Season, plans
from secretariat.seasons.rules.judging import Line, judge
from secretariat.seasons.service import NotRepeated
from tests.helpers.seasons import add, breakfasts, details
from tests.helpers.tables import assert_undoable, tables_of

pytestmark = pytest.mark.both_databases

MAY, AUTUMN = date(2027, 5, 13), date(2027, 11, 4)


@pytest.fixture(autouse=True)
def _described(app: Application) -> None:
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))


def next_season(app: Application) -> tuple[Line, ...]:
    ground, _models = app.seasons.ground()
    return judge(plans.whole_season(ground, Season(date(2027, 9, 1))), ground)


def once(key: str, **more: object) -> Repeat:
    return Repeat(copies=(replace(Copy(id="one", model=key, title="Copie", day=AUTUMN, hour=time(9, 30)), **more),))  # type: ignore[arg-type]


def test_a_copy_has_what_the_event_offers_and_nothing_of_its_people(app: Application) -> None:
    club = app.bodies.save_body(SaveBody(kind=BodyKind.CLUB, name="Club RH"))
    app.events.save_kind(SaveKind(name="Matinale"))
    model = app.events.create_event(
        details(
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
    app.events.register(Register(event_id=model, name="Hugo Delmas"))
    with app.store.write("Parts") as unit:
        unit.add(EventOption(event_id=model, name="Repas", price=Decimal(18)))
        unit.add(HalfDay(event_id=model, days_after=0, starts=time(8, 30), ends=time(10)))
    assert_undoable(app, lambda: app.seasons.repeat(once(f"event:{model}")))
    (row,) = app.events.rows(AUTUMN, AUTUMN)
    copy = app.events.sheet(row.id)
    assert (row.starts_at.time(), row.ends_at.time()) == (time(9, 30), time(11)), "by the wall clock, in winter too"
    assert (row.kind_name, row.body, row.mode, row.host) == ("Matinale", "Club RH", EventMode.HYBRID, "Léa")
    assert (row.place, row.capacity, copy.member_price, copy.description) == ("Salle Lavande", 60, 25, "Café")
    assert (copy.link, copy.registrations, app.outbox.mailings()) == ("", (), ())
    assert copy.uid != app.events.sheet(model).uid
    with app.store.read() as read:
        option, session = (
            read.session.scalars(select(kind).filter_by(event_id=row.id)).one() for kind in (EventOption, HalfDay)
        )
        assert (option.name, option.price, session.starts, session.ends) == ("Repas", 18, time(9, 30), time(11))
    assert_undoable(app, lambda: app.events.delete_event(row.id))


def test_an_event_that_was_copied_can_be_deleted(app: Application) -> None:
    (model,) = add(app, details(MAY, "Paie"))
    app.seasons.repeat(once(f"event:{model}"))
    assert_undoable(app, lambda: app.events.delete_event(model))


def test_a_season_is_one_step_and_twice_changes_nothing(app: Application) -> None:
    add(app, *breakfasts()[:4], details(MAY, "Dîner de gala"))
    for day in (date(2027, 2, 2), date(2027, 3, 2)):
        app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=day, starts=time(18)))
    command = Repeat.of(next_season(app))
    app.seasons.repeat(command)
    app.undo()
    made = assert_undoable(app, lambda: app.seasons.repeat(command)).made
    titles = ["Petit déjeuner"] * 4 + ["Conseil d’administration"] * 2 + ["Dîner de gala"]
    assert [each.title for each in made] == titles
    assert [row.state for row in app.events.rows(date(2027, 9, 1), date(2028, 8, 31))] == [
        *[EventState.DRAFT] * 4,
        EventState.OPEN,
    ]
    assert [each.reference for each in app.meetings.meetings()[:2]] == ["2028-CA-01", "2028-CA-02"], "none was burnt"
    assert not any(line.is_ticked for line in next_season(app))
    before = tables_of(app.store)
    assert len(app.seasons.repeat(command).overtaken) == 7
    assert tables_of(app.store) == before


def test_a_room_that_was_taken_meanwhile_stops_its_copy_unless_that_was_read(app: Application) -> None:
    model, _jury = add(app, details(MAY, "Paie"), details(AUTUMN, "Jury"))
    assert app.seasons.repeat(once(f"event:{model}")).overtaken == ("one",)
    assert app.seasons.repeat(once(f"event:{model}", is_forced=True)).made


def test_stopped_half_way_it_leaves_nothing(app: Application) -> None:
    class Stopped(Progress):
        def update(self, done: int, total: int, text: str = "") -> None:
            if done == 2:
                raise Cancelled

    add(app, *breakfasts())
    before = tables_of(app.store)
    with pytest.raises(Cancelled):
        app.seasons.repeat(Repeat.of(next_season(app)), Stopped())
    assert tables_of(app.store) == before


def test_what_cannot_be_done_again_is_refused(app: Application) -> None:
    assembly = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=MAY, starts=time(18)))
    with pytest.raises(NotRepeated):
        app.seasons.repeat(once(f"meeting:{assembly}"))
    with pytest.raises(NotFound):
        app.seasons.repeat(once("event:99"))
    with pytest.raises(Refusal, match="Aucune date"):
        Repeat(copies=())


def test_the_first_month_and_the_closings_are_the_associations(app: Application) -> None:
    assert_undoable(app, lambda: app.seasons.set_first_month(1))
    closing = app.seasons.save_closing(SaveClosing(starts_on=date(2027, 8, 1), ends_on=date(2027, 8, 21)))
    calendar = app.seasons.calendar()
    assert (calendar.season(MAY).name, calendar.is_closed(date(2031, 8, 21))) == ("2027", True)
    assert_undoable(app, lambda: app.seasons.remove_closing(closing))
    with pytest.raises(Refusal):
        app.seasons.set_first_month(13)
    for last in (date(2027, 7, 31), date(2028, 8, 1)):
        with pytest.raises(Invalid):
            SaveClosing(starts_on=date(2027, 8, 1), ends_on=last)


def test_events_follow_the_name_and_the_family_of_their_kind(app: Application) -> None:
    key = app.events.save_kind(SaveKind(name="Matinale"))
    add(app, details(MAY, "A", kind_id=app.events.kinds()[0].kind_id), details(MAY, "B", EventKind.BREAKFAST))
    assert_undoable(app, lambda: app.events.save_kind(SaveKind(key=key, name="Stage", family=EventGroup.TRAINING)))
    app.events.save_kind(SaveKind(key="breakfast", name="Café", family=EventGroup.CLUB, is_offered=False))
    assert [(row.kind_name, row.kind, row.group) for row in app.events.rows(MAY, MAY)] == [
        ("Stage", EventKind.TRAINING, EventGroup.TRAINING),
        ("Café", EventKind.BREAKFAST, EventGroup.GATHERING),
    ]
    assert [each.name for each in app.events.kinds() if not each.is_offered] == ["Café"]
    for kept in (key, "fair"):
        with pytest.raises(KindInUse):
            app.events.remove_kind(kept)
    for name in ("stages", " "):
        with pytest.raises(Invalid):
            app.events.save_kind(SaveKind(name=name))
    unused = app.events.save_kind(SaveKind(name="Gala"))
    assert_undoable(app, lambda: app.events.remove_kind(unused))


def test_a_room_is_remembered_once_however_it_was_written(app: Application) -> None:
    add(
        app,
        details(date(2020, 1, 6), "Ancien", place="Démolie"),
        details(MAY, "A", place="salle lavande", address="2 rue Haute", capacity=80),
        details(MAY, "B", capacity=12),
        details(MAY, "C", capacity=500, mode=EventMode.HYBRID),
        details(MAY, "D", place="Zoom", mode=EventMode.REMOTE),
    )
    assert [(each.name, each.address, each.places) for each in app.events.rooms()] == [
        ("Salle Lavande", "2 rue Haute", 80)
    ]


def test_several_events_are_changed_in_one_step_or_not_at_all(app: Application) -> None:
    club = app.bodies.save_body(SaveBody(kind=BodyKind.CLUB, name="Club RH"))
    ids = add(app, details(AUTUMN, "A"), details(AUTUMN, "B"))
    assert_undoable(app, lambda: app.events.give_events(ids, club))
    with pytest.raises(BodyInUse, match="un événement, une élection"):
        app.bodies.remove_body(club)
    with pytest.raises(NoSuchStep):
        app.events.open_events(ids)
    app.events.register(Register(event_id=ids[1], name="Hugo Delmas"))
    assert_undoable(app, lambda: app.events.cancel_events(ids))
    with pytest.raises(EventHasRegistrations):
        app.events.delete_events(ids)
    assert [row.id for row in app.events.rows_of_body(club)] == ids


def test_a_theme_typed_later_names_the_draft_that_waited_for_it(app: Application) -> None:
    for each in breakfasts():
        app.events.create_event(each)
    app.seasons.repeat(Repeat.of(next_season(app)))
    waiting = next_season(app)[0]
    named = Repeat.of(judge([replace(waiting.wish, theme="Cloud", is_ticked=True)], app.seasons.ground()[0]))
    assert_undoable(app, lambda: app.seasons.repeat(named))
    assert app.seasons.repeat(named).overtaken == (waiting.id,)
    (row,) = app.events.rows(waiting.day, waiting.day)
    assert (row.title, row.state) == ("Petit déjeuner Cloud", EventState.OPEN)
