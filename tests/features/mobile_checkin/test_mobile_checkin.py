"""The door on telephones, spoken to as its page does."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import closing
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any
from uuid import uuid4

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import get_language, set_language
from secretariat.core.signed_qr_codes import build_badge_code, build_card_code, build_proxy_code
from secretariat.db.store import Store
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.events.rules.events import EventKind, RegistrationState
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.mobile_checkin.server import MAX_PHONES, CheckInUnavailableError, MobileCheckInServer
from tests.helpers.services.events import PARIS, draft, person
from tests.helpers.services.mobile_checkin import PHONE, exchange, gesture, request

__all__ = ["person"]  # fixtures


@pytest.fixture
def event_id(app: Application, clock: FixedClock) -> Iterator[int]:
    """Create a breakfast about to begin, for which Zoé Aubert registered."""
    before = get_language()
    set_language("fr")
    clock.instant = datetime(2027, 6, 1, 8, 20, tzinfo=PARIS)
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    new_event_id = app.events.create_event(draft())
    app.events.register(
        RegisterParticipant(event_id=new_event_id, name="Zoé Aubert", email="zoe@quai.example", note="Allergique")
    )
    yield new_event_id
    set_language(before)


@pytest.fixture
def door(app: Application, event_id: int) -> Iterator[MobileCheckInServer]:
    with closing(MobileCheckInServer(app, event_id, "127.0.0.1", port=0)) as server:
        yield server


def send_action(door: MobileCheckInServer, action: dict[str, Any]) -> Any:
    return exchange(door, action)["answers"][action["id"]]


def zoe(app: Application, event_id: int) -> RegistrationRow:
    return next(row for row in app.events.registrations(event_id) if row.name == "Zoé Aubert")


def test_a_telephone_is_told_the_list_and_nothing_else(
    app: Application, event_id: int, door: MobileCheckInServer
) -> None:
    _status, page, policy = request(door)
    assert b"Aubert" not in page
    assert policy.startswith("default-src 'none'; script-src 'sha256-")
    assert "unsafe" not in policy
    response = exchange(door)
    assert [person["name"] for person in response["people"]] == ["Zoé Aubert"]
    assert not any(kept in json.dumps(response) for kept in ("quai.example", "Allergique"))
    assert "people" not in exchange(door, revision=response["revision"])
    app.events.check_in(zoe(app, event_id).id)
    assert exchange(door, revision=response["revision"])["people"][0]["here"]


def test_a_check_in_has_the_hour_of_the_touch_and_is_not_the_laptops_to_undo(
    app: Application, event_id: int, door: MobileCheckInServer
) -> None:
    last = app.undo_log.next_undo()
    send_action(door, gesture("in", person=zoe(app, event_id).id, age=600))
    arrived_at = zoe(app, event_id).arrived_at
    assert arrived_at is not None
    assert (arrived_at.time(), app.history(limit=1)[0].actor) == (time(8, 10), "Téléphone 1")
    assert app.undo_log.next_undo() == last


def test_an_hour_that_cannot_be_is_that_of_the_laptop(
    app: Application, event_id: int, door: MobileCheckInServer
) -> None:
    send_action(door, gesture("in", person=app.events.registrations(event_id)[0].id, age=2**31 - 1))
    assert app.events.registrations(event_id)[0].arrived_at == app.clock.now()


def test_who_came_in_the_morning_of_a_training_is_expected_again_after_lunch(
    app: Application, event_id: int, clock: FixedClock
) -> None:
    training_id = app.events.create_event(draft("RGPD", kind=EventKind.TRAINING, starts=time(9), ends=time(17)))
    luc = app.events.add_walk_in(RegisterParticipant(event_id=training_id, name="Luc Roy")).registration_id
    with closing(MobileCheckInServer(app, training_id, "127.0.0.1", port=0)) as door:
        assert exchange(door)["people"][0]["here"]
        clock.instant = datetime(2027, 6, 1, 13, 20, tzinfo=PARIS)
        assert not exchange(door)["people"][0]["here"]
        assert exchange(door, gesture("in", person=luc))["people"][0]["here"]
    assert len(app.attendance.detail(training_id).attended[luc]) == 2


def test_a_gesture_sent_again_is_not_done_again_even_by_another_door(
    app: Application, event_id: int, door: MobileCheckInServer
) -> None:
    action = gesture("in", person=zoe(app, event_id).id)
    first = send_action(door, action)
    app.events.undo_check_in(first["person"])
    assert send_action(door, action) == first
    door.close()
    with closing(MobileCheckInServer(app, event_id, "127.0.0.1", port=0)) as again:
        assert send_action(again, action)["text"] == "Pointage déjà enregistré"
    assert zoe(app, event_id).state is RegistrationState.REGISTERED


def test_a_telephone_takes_back_only_the_check_in_that_it_saw(
    app: Application, event_id: int, door: MobileCheckInServer
) -> None:
    seen = send_action(door, gesture("in", person=zoe(app, event_id).id))
    app.events.undo_check_in(seen["person"])
    app.events.check_in(seen["person"])
    assert send_action(door, gesture("out", person=seen["person"], version=seen["version"]))["is_missed"]
    now = zoe(app, event_id)
    assert now.state is RegistrationState.PRESENT
    assert send_action(door, gesture("out", person=now.id, version=now.version))["tone"] == "ok"
    assert zoe(app, event_id).state is RegistrationState.REGISTERED


def test_a_members_contact_typed_as_a_guest_counts_for_the_member(
    app: Application, event_id: int, door: MobileCheckInServer
) -> None:
    with app.store.write("People") as unit:
        firm, karim = (
            unit.add(Party(kind=kind, name=name, sort_key=name, folded_name=name))
            for kind, name in ((PartyKind.ORGANISATION, "Fibralis Réseaux"), (PartyKind.PERSON, "Karim Gacem"))
        )
        unit.add(Contact(organisation_id=firm.id, person_id=karim.id))
        ids = (karim.id, firm.id)
    assert send_action(door, gesture("guest", text="karim gacem"))["tone"] == "ok"
    (row,) = (row for row in app.events.registrations(event_id) if row.name == "Karim Gacem")
    assert (row.person_id, row.organisation_id) == ids
    doubt = send_action(door, gesture("guest", text="Théo Bonnet", organisation="Fibralis"))
    assert (doubt["tone"], "Travaille chez Fibralis Réseaux" in doubt["detail"]) == ("warn", True)


def test_a_guest_is_added_once_and_nobody_of_another_event_is_touched(
    app: Application, event_id: int, door: MobileCheckInServer
) -> None:
    tones = [
        send_action(door, gesture("guest", text=name))["tone"] for name in ("paul\0 \ud800martin", "Paul Martin", "42")
    ]
    assert tones == ["ok", "warn", "warn"]
    assert [row.name for row in app.events.registrations(event_id)] == ["Paul Martin", "Zoé Aubert"]
    other = app.events.create_event(draft("Autre"))
    app.events.register(RegisterParticipant(event_id=other, name="Zoé Aubert"))
    assert send_action(door, gesture("in", person=zoe(app, other).id))["is_missed"]
    assert zoe(app, other).state is RegistrationState.REGISTERED


def test_who_has_still_to_pay_is_told_before_and_after_the_touch(app: Application, event_id: int) -> None:
    dinner = app.events.create_event(draft("Dîner", guest_price=Decimal(15)))
    app.events.register(RegisterParticipant(event_id=dinner, name="Zoé Aubert"))
    with closing(MobileCheckInServer(app, dinner, "127.0.0.1", port=0)) as door:
        (listed,) = exchange(door)["people"]
        response = send_action(door, gesture("in", person=listed["id"]))
    assert (listed["remark"].split(), response["detail"], response["tone"]) == (
        ["15,00", "€", "à", "payer"],
        listed["remark"],
        "warn",
    )


def test_each_code_gets_its_verdict(
    app: Application, event_id: int, door: MobileCheckInServer, person: tuple[int, int]
) -> None:
    key = app.association.detail().card_key
    number = app.cards.draft().cards[0].number
    refused = {
        build_card_code(key, number, date(2025, 12, 31)): "a expiré",
        build_card_code("another key", number, date(2027, 12, 31)): "n’est pas reconnu",
        build_proxy_code(key, "2027-AGO-01", number): "une autre réunion",
        build_badge_code(key, event_id + 1, str(zoe(app, event_id).id)): "un autre événement",
        number: "n’est pas reconnu",  # numbers would tell the names of all members
    }
    for code, why in refused.items():
        response = send_action(door, gesture("scan", text=code))
        assert (response["verdict"], why in response["text"]) == ("Code QR refusé", True), response
    card = build_card_code(key, number, date(2027, 12, 31))
    response = send_action(door, gesture("scan", text=card))
    assert (response["verdict"], response["may_add"], app.events.detail(event_id).row.counts.present) == (
        "Code QR valide",
        True,
        0,
    )
    assert send_action(door, gesture("bearer", text=card))["tone"] == "ok"
    badge = build_badge_code(key, event_id, str(zoe(app, event_id).id))
    assert [send_action(door, gesture("scan", text=badge))["tone"] for _twice in range(2)] == ["ok", "warn"]
    assert app.events.detail(event_id).row.counts.present == 2


def test_what_the_computer_cannot_record_stays_on_the_telephone(
    app: Application, event_id: int, door: MobileCheckInServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    def full(*_given: object, **_values: object) -> None:
        raise InfrastructureError("The disk is full.")

    action = gesture("in", person=zoe(app, event_id).id)
    with monkeypatch.context() as patch:
        patch.setattr(app.store, "write", full)
        assert exchange(door, action).keys() == {"device", "left", "fault"}
    assert send_action(door, action)["tone"] == "ok"


def test_what_the_page_never_sends_is_refused_and_telephones_are_counted(door: MobileCheckInServer) -> None:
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
    statuses = [request(door, sent(phone=uuid4().hex))[0] for _index in range(MAX_PHONES + 1)]
    assert statuses == [200] * MAX_PHONES + [429]


def test_the_door_closes_by_itself_an_hour_after_the_end(door: MobileCheckInServer, clock: FixedClock) -> None:
    assert door.closes_at == datetime(2027, 6, 1, 11, tzinfo=PARIS)
    clock.instant += timedelta(hours=3)
    door._server._thread.join(60)
    assert not door.is_open
    with pytest.raises(ConnectionRefusedError):
        request(door)


def test_no_door_opens_where_nobody_can_be_checked_in(app: Application, event_id: int, target: str) -> None:
    with closing(Store.open(target, read_only=True)) as store, pytest.raises(CheckInUnavailableError):
        MobileCheckInServer(Application(store), event_id, "127.0.0.1", port=0)
    app.events.cancel_event(event_id)
    with pytest.raises(CheckInUnavailableError):
        MobileCheckInServer(app, event_id, "127.0.0.1", port=0)
