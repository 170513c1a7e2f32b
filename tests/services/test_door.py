"""The door on telephones, spoken to as its page does."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import closing
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from http.client import HTTPConnection
from typing import Any
from urllib.parse import urlsplit
from uuid import uuid4

import pytest

from secretariat.application import Application
from secretariat.application.door import MOST_PHONES, DoorStaysClosed, OpenDoor
from secretariat.association.commands import CreateAssociation
from secretariat.association.rules.codes import badge_code, card_code, proxy_code
from secretariat.base.clock import FixedClock
from secretariat.base.errors import EnvironmentFault
from secretariat.base.i18n import language, set_language
from secretariat.events.commands import Register
from secretariat.events.rows import RegistrationRow
from secretariat.events.rules import EventKind, RegistrationState
from secretariat.store.store import Store
from tests.services.test_events import PARIS, draft, person

__all__ = ["person"]  # fixtures
PHONE = uuid4().hex


@pytest.fixture
def event_id(app: Application, clock: FixedClock) -> Iterator[int]:
    """A breakfast about to begin, for which Zoé Aubert registered."""
    before = language()
    set_language("fr")
    clock.instant = datetime(2027, 6, 1, 8, 20, tzinfo=PARIS)
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    made = app.events.create_event(draft())
    app.events.register(Register(event_id=made, name="Zoé Aubert", email="zoe@quai.example", note="Allergique"))
    yield made
    set_language(before)


@pytest.fixture
def door(app: Application, event_id: int) -> Iterator[OpenDoor]:
    with closing(OpenDoor(app, event_id, "127.0.0.1", port=0)) as made:
        yield made


def request(door: OpenDoor, body: str | None = None) -> tuple[int, bytes, str]:
    link = urlsplit(door.link)
    with closing(HTTPConnection(link.netloc, timeout=60)) as line:
        line.request("POST" if body else "GET", link.path, body, {"Content-Type": "application/json"})
        answer = line.getresponse()
        return answer.status, answer.read(), answer.headers["Content-Security-Policy"]


def exchange(door: OpenDoor, *gestures: dict[str, Any], revision: int = 0) -> Any:
    return json.loads(request(door, json.dumps({"phone": PHONE, "revision": revision, "gestures": gestures}))[1])


def gesture(act: str, **what: object) -> dict[str, Any]:
    return {"id": uuid4().hex, "act": act, **what}


def told(door: OpenDoor, made: dict[str, Any]) -> Any:
    return exchange(door, made)["answers"][made["id"]]


def zoe(app: Application, event_id: int) -> RegistrationRow:
    return next(row for row in app.events.registrations(event_id) if row.name == "Zoé Aubert")


def test_a_telephone_is_told_the_list_and_nothing_else(app: Application, event_id: int, door: OpenDoor) -> None:
    _status, page, policy = request(door)
    assert b"Aubert" not in page
    assert policy.startswith("default-src 'none'; script-src 'sha256-")
    assert "unsafe" not in policy
    said = exchange(door)
    assert [each["name"] for each in said["people"]] == ["Zoé Aubert"]
    assert not any(kept in json.dumps(said) for kept in ("quai.example", "Allergique"))
    assert "people" not in exchange(door, revision=said["revision"])
    app.events.check_in(zoe(app, event_id).id)
    assert exchange(door, revision=said["revision"])["people"][0]["here"]


def test_a_check_in_has_the_hour_of_the_touch_and_is_not_the_laptops_to_undo(
    app: Application, event_id: int, door: OpenDoor
) -> None:
    last = app.undo_log.next_undo()
    told(door, gesture("in", person=zoe(app, event_id).id, age=600))
    arrived_at = zoe(app, event_id).arrived_at
    assert arrived_at is not None
    assert (arrived_at.time(), app.history(limit=1)[0].actor) == (time(8, 10), "Téléphone 1")
    assert app.undo_log.next_undo() == last


def test_an_hour_that_cannot_be_is_that_of_the_laptop(app: Application, event_id: int, door: OpenDoor) -> None:
    told(door, gesture("in", person=app.events.registrations(event_id)[0].id, age=2**31 - 1))
    assert app.events.registrations(event_id)[0].arrived_at == app.clock.now()


def test_who_came_in_the_morning_of_a_training_is_expected_again_after_lunch(
    app: Application, event_id: int, clock: FixedClock
) -> None:
    made = app.events.create_event(draft("RGPD", kind=EventKind.TRAINING, starts=time(9), ends=time(17)))
    luc = app.events.add_walk_in(Register(event_id=made, name="Luc Roy")).registration_id
    with closing(OpenDoor(app, made, "127.0.0.1", port=0)) as door:
        assert exchange(door)["people"][0]["here"]
        clock.instant = datetime(2027, 6, 1, 13, 20, tzinfo=PARIS)
        assert not exchange(door)["people"][0]["here"]
        assert exchange(door, gesture("in", person=luc))["people"][0]["here"]
    assert len(app.attendance.sheet(made).attended[luc]) == 2


def test_a_gesture_sent_again_is_not_done_again_even_by_another_door(
    app: Application, event_id: int, door: OpenDoor
) -> None:
    made = gesture("in", person=zoe(app, event_id).id)
    first = told(door, made)
    app.events.undo_check_in(first["person"])
    assert told(door, made) == first
    door.close()
    with closing(OpenDoor(app, event_id, "127.0.0.1", port=0)) as again:
        assert told(again, made)["text"] == "Déjà enregistré"
    assert zoe(app, event_id).state is RegistrationState.REGISTERED


def test_a_telephone_takes_back_only_the_check_in_that_it_saw(app: Application, event_id: int, door: OpenDoor) -> None:
    seen = told(door, gesture("in", person=zoe(app, event_id).id))
    app.events.undo_check_in(seen["person"])
    app.events.check_in(seen["person"])
    assert told(door, gesture("out", person=seen["person"], version=seen["version"]))["is_missed"]
    now = zoe(app, event_id)
    assert now.state is RegistrationState.PRESENT
    assert told(door, gesture("out", person=now.id, version=now.version))["tone"] == "ok"
    assert zoe(app, event_id).state is RegistrationState.REGISTERED


def test_a_guest_is_added_once_and_nobody_of_another_event_is_touched(
    app: Application, event_id: int, door: OpenDoor
) -> None:
    tones = [told(door, gesture("guest", text=name))["tone"] for name in ("paul\0 \ud800martin", "Paul Martin", "42")]
    assert tones == ["ok", "warn", "warn"]
    assert [row.name for row in app.events.registrations(event_id)] == ["Paul Martin", "Zoé Aubert"]
    other = app.events.create_event(draft("Autre"))
    app.events.register(Register(event_id=other, name="Zoé Aubert"))
    assert told(door, gesture("in", person=zoe(app, other).id))["is_missed"]
    assert zoe(app, other).state is RegistrationState.REGISTERED


def test_who_has_still_to_pay_is_told_before_and_after_the_touch(app: Application, event_id: int) -> None:
    dinner = app.events.create_event(draft("Dîner", guest_price=Decimal(15)))
    app.events.register(Register(event_id=dinner, name="Zoé Aubert"))
    with closing(OpenDoor(app, dinner, "127.0.0.1", port=0)) as door:
        (listed,) = exchange(door)["people"]
        said = told(door, gesture("in", person=listed["id"]))
    assert (listed["remark"].split(), said["detail"], said["tone"]) == (
        ["15,00", "€", "à", "payer"],
        listed["remark"],
        "warn",
    )


def test_each_code_gets_its_verdict(app: Application, event_id: int, door: OpenDoor, person: tuple[int, int]) -> None:
    key, number = app.association.sheet().card_key, app.cards.draft().cards[0].number
    refused = {
        card_code(key, number, date(2026, 12, 31)): "a expiré",
        card_code("another key", number, date(2027, 12, 31)): "n’a pas été établi par l’association",
        proxy_code(key, "2027-AGO-01", number): "une autre réunion",
        badge_code(key, event_id + 1, str(zoe(app, event_id).id)): "un autre événement",
        number: "n’a pas été établi",  # numbers would tell the names of all members
    }
    for code, why in refused.items():
        said = told(door, gesture("scan", text=code))
        assert (said["verdict"], why in said["text"]) == ("Code refusé", True), said
    card = card_code(key, number, date(2027, 12, 31))
    said = told(door, gesture("scan", text=card))
    assert (said["verdict"], said["may_add"], app.events.sheet(event_id).row.counts.present) == (
        "Code authentique",
        True,
        0,
    )
    assert told(door, gesture("bearer", text=card))["tone"] == "ok"
    badge = badge_code(key, event_id, str(zoe(app, event_id).id))
    assert [told(door, gesture("scan", text=badge))["tone"] for _twice in range(2)] == ["ok", "warn"]
    assert app.events.sheet(event_id).row.counts.present == 2


def test_what_the_computer_cannot_record_stays_on_the_telephone(
    app: Application, event_id: int, door: OpenDoor, monkeypatch: pytest.MonkeyPatch
) -> None:
    def full(*_given: object, **_values: object) -> None:
        raise EnvironmentFault("The disk is full.")

    made = gesture("in", person=zoe(app, event_id).id)
    with monkeypatch.context() as patch:
        patch.setattr(app.store, "write", full)
        assert exchange(door, made).keys() == {"device", "left", "fault"}
    assert told(door, made)["tone"] == "ok"


def test_what_the_page_never_sends_is_refused_and_telephones_are_counted(door: OpenDoor) -> None:
    def sent(*gestures: object, phone: str = PHONE) -> str:
        return json.dumps({"phone": phone, "revision": 0, "gestures": gestures})

    wrong = (
        "x",
        "[]",
        "{}",
        "[" * 9_000,
        sent(phone="../x"),
        sent(1),
        sent(gesture("drop")),
        sent(gesture("in", age=-1)),
        sent(gesture("in", person="1 OR 1")),
        sent(gesture("in", person=2**70)),
        sent(gesture("guest", text=[])),
    )
    assert {request(door, body)[:2] for body in wrong} == {(400, b"")}
    statuses = [request(door, sent(phone=uuid4().hex))[0] for _each in range(MOST_PHONES + 1)]
    assert statuses == [200] * MOST_PHONES + [429]


def test_the_door_closes_by_itself_an_hour_after_the_end(door: OpenDoor, clock: FixedClock) -> None:
    assert door.closes_at == datetime(2027, 6, 1, 11, tzinfo=PARIS)
    clock.instant += timedelta(hours=3)
    door._server._thread.join(60)
    assert not door.is_open
    with pytest.raises(ConnectionRefusedError):
        request(door)


def test_no_door_opens_where_nobody_can_be_checked_in(app: Application, event_id: int, target: str) -> None:
    with closing(Store.open(target, read_only=True)) as store, pytest.raises(DoorStaysClosed):
        OpenDoor(Application(store), event_id, "127.0.0.1", port=0)
    app.events.cancel_event(event_id)
    with pytest.raises(DoorStaysClosed):
        OpenDoor(app, event_id, "127.0.0.1", port=0)
