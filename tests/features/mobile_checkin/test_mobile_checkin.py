"""Test the server for check-in on phones, with the requests that its page sends."""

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
def check_in_server(app: Application, event_id: int) -> Iterator[MobileCheckInServer]:
    with closing(MobileCheckInServer(app, event_id, "127.0.0.1", port=0)) as opened:
        yield opened


def send_action(check_in_server: MobileCheckInServer, action: dict[str, Any]) -> Any:
    return exchange(check_in_server, action)["answers"][action["id"]]


def load_zoe(app: Application, event_id: int) -> RegistrationRow:
    return next(row for row in app.events.registrations(event_id) if row.name == "Zoé Aubert")


def test_a_phone_receives_the_names_but_no_email_or_note(
    app: Application, event_id: int, check_in_server: MobileCheckInServer
) -> None:
    _status, page, policy = request(check_in_server)
    assert b"Aubert" not in page
    assert policy.startswith("default-src 'none'; script-src 'sha256-")
    assert "unsafe" not in policy

    response = exchange(check_in_server)
    assert [person["name"] for person in response["people"]] == ["Zoé Aubert"]
    assert not any(private in json.dumps(response) for private in ("quai.example", "Allergique"))

    # The list is sent again only once it has changed.
    assert "people" not in exchange(check_in_server, revision=response["revision"])
    app.events.check_in(load_zoe(app, event_id).id)
    assert exchange(check_in_server, revision=response["revision"])["people"][0]["here"]


def test_a_check_in_is_dated_when_it_was_tapped_and_is_not_on_the_computers_undo_stack(
    app: Application, event_id: int, check_in_server: MobileCheckInServer
) -> None:
    last = app.undo_log.next_undo()
    send_action(check_in_server, gesture("in", person=load_zoe(app, event_id).id, age=600))
    arrived_at = load_zoe(app, event_id).arrived_at
    assert arrived_at is not None
    assert arrived_at.time() == time(8, 10)
    assert app.history(limit=1)[0].actor == "Téléphone 1"
    assert app.undo_log.next_undo() == last


def test_a_check_in_with_an_impossible_age_is_dated_by_the_computer(
    app: Application, event_id: int, check_in_server: MobileCheckInServer
) -> None:
    send_action(check_in_server, gesture("in", person=app.events.registrations(event_id)[0].id, age=2**31 - 1))
    assert app.events.registrations(event_id)[0].arrived_at == app.clock.now()


def test_a_morning_attendee_of_a_training_checks_in_again_after_lunch(
    app: Application, event_id: int, clock: FixedClock
) -> None:
    training_id = app.events.create_event(draft("RGPD", kind=EventKind.TRAINING, starts=time(9), ends=time(17)))
    luc = app.events.add_walk_in(RegisterParticipant(event_id=training_id, name="Luc Roy")).registration_id
    with closing(MobileCheckInServer(app, training_id, "127.0.0.1", port=0)) as check_in_server:
        assert exchange(check_in_server)["people"][0]["here"]

        clock.instant = datetime(2027, 6, 1, 13, 20, tzinfo=PARIS)
        assert not exchange(check_in_server)["people"][0]["here"]
        assert exchange(check_in_server, gesture("in", person=luc))["people"][0]["here"]
    assert len(app.attendance.detail(training_id).attended[luc]) == 2


def test_a_repeated_action_is_applied_once_even_after_a_restart_of_the_server(
    app: Application, event_id: int, check_in_server: MobileCheckInServer
) -> None:
    action = gesture("in", person=load_zoe(app, event_id).id)
    first = send_action(check_in_server, action)
    app.events.undo_check_in(first["person"])
    assert send_action(check_in_server, action) == first

    check_in_server.close()
    with closing(MobileCheckInServer(app, event_id, "127.0.0.1", port=0)) as restarted:
        assert send_action(restarted, action)["text"] == "Pointage déjà enregistré"
    assert load_zoe(app, event_id).state is RegistrationState.REGISTERED


def test_a_phone_cannot_cancel_a_check_in_that_changed_since_it_saw_it(
    app: Application, event_id: int, check_in_server: MobileCheckInServer
) -> None:
    seen = send_action(check_in_server, gesture("in", person=load_zoe(app, event_id).id))

    app.events.undo_check_in(seen["person"])
    app.events.check_in(seen["person"])
    assert send_action(check_in_server, gesture("out", person=seen["person"], version=seen["version"]))["is_missed"]
    now = load_zoe(app, event_id)
    assert now.state is RegistrationState.PRESENT

    assert send_action(check_in_server, gesture("out", person=now.id, version=now.version))["tone"] == "ok"
    assert load_zoe(app, event_id).state is RegistrationState.REGISTERED


def test_a_members_contact_typed_as_a_guest_counts_for_the_member(
    app: Application, event_id: int, check_in_server: MobileCheckInServer
) -> None:
    with app.store.write("People") as unit:
        firm, karim = (
            unit.add(Party(kind=kind, name=name, sort_key=name, folded_name=name))
            for kind, name in ((PartyKind.ORGANISATION, "Fibralis Réseaux"), (PartyKind.PERSON, "Karim Gacem"))
        )
        unit.add(Contact(organisation_id=firm.id, person_id=karim.id))
        ids = (karim.id, firm.id)

    assert send_action(check_in_server, gesture("guest", text="karim gacem"))["tone"] == "ok"
    (row,) = (row for row in app.events.registrations(event_id) if row.name == "Karim Gacem")
    assert (row.person_id, row.organisation_id) == ids

    # A guest whose firm only resembles a member's name gives a warning.
    doubt = send_action(check_in_server, gesture("guest", text="Théo Bonnet", organisation="Fibralis"))
    assert doubt["tone"] == "warn"
    assert "Travaille chez Fibralis Réseaux" in doubt["detail"]


def test_a_guest_is_added_once_with_a_cleaned_name_and_a_number_is_no_name(
    app: Application, event_id: int, check_in_server: MobileCheckInServer
) -> None:
    tones = [
        send_action(check_in_server, gesture("guest", text=name))["tone"]
        for name in ("paul\0 \ud800martin", "Paul Martin", "42")
    ]
    assert tones == ["ok", "warn", "warn"]
    assert [row.name for row in app.events.registrations(event_id)] == ["Paul Martin", "Zoé Aubert"]


def test_a_registration_for_another_event_cannot_be_checked_in(
    app: Application, check_in_server: MobileCheckInServer
) -> None:
    other = app.events.create_event(draft("Autre"))
    app.events.register(RegisterParticipant(event_id=other, name="Zoé Aubert"))
    assert send_action(check_in_server, gesture("in", person=load_zoe(app, other).id))["is_missed"]
    assert load_zoe(app, other).state is RegistrationState.REGISTERED


def test_an_unpaid_ticket_is_shown_in_the_list_and_at_check_in(app: Application, event_id: int) -> None:
    dinner = app.events.create_event(draft("Dîner", guest_price=Decimal(15)))
    app.events.register(RegisterParticipant(event_id=dinner, name="Zoé Aubert"))
    with closing(MobileCheckInServer(app, dinner, "127.0.0.1", port=0)) as check_in_server:
        (listed,) = exchange(check_in_server)["people"]
        response = send_action(check_in_server, gesture("in", person=listed["id"]))
    assert listed["remark"].split() == ["15,00", "€", "à", "payer"]
    assert response["detail"] == listed["remark"]
    assert response["tone"] == "warn"


def test_scanning_an_invalid_code_is_refused_with_its_reason(
    app: Application, event_id: int, check_in_server: MobileCheckInServer, person: tuple[int, int]
) -> None:
    key = app.association.detail().card_key
    number = app.cards.draft().cards[0].number
    refused = {
        build_card_code(key, number, date(2025, 12, 31)): "a expiré",
        build_card_code("another key", number, date(2027, 12, 31)): "n’est pas reconnu",
        build_proxy_code(key, "2027-AGO-01", number): "une autre réunion",
        build_badge_code(key, event_id + 1, str(load_zoe(app, event_id).id)): "un autre événement",
        number: "n’est pas reconnu",  # accepting bare numbers would reveal the names of all members
    }
    for code, why in refused.items():
        response = send_action(check_in_server, gesture("scan", text=code))
        assert response["verdict"] == "Code QR refusé", response
        assert why in response["text"]
    assert app.events.detail(event_id).row.counts.present == 0


def test_a_scanned_card_checks_in_once_confirmed_and_a_badge_at_once(
    app: Application, event_id: int, check_in_server: MobileCheckInServer, person: tuple[int, int]
) -> None:
    key = app.association.detail().card_key
    number = app.cards.draft().cards[0].number

    card = build_card_code(key, number, date(2027, 12, 31))
    response = send_action(check_in_server, gesture("scan", text=card))
    assert response["verdict"] == "Code QR valide"
    assert response["may_add"]
    assert app.events.detail(event_id).row.counts.present == 0
    assert send_action(check_in_server, gesture("bearer", text=card))["tone"] == "ok"

    badge = build_badge_code(key, event_id, str(load_zoe(app, event_id).id))
    assert send_action(check_in_server, gesture("scan", text=badge))["tone"] == "ok"
    assert send_action(check_in_server, gesture("scan", text=badge))["tone"] == "warn", "it is already checked in"
    assert app.events.detail(event_id).row.counts.present == 2


def test_an_action_that_cannot_be_saved_is_left_unanswered_and_can_be_sent_again(
    app: Application, event_id: int, check_in_server: MobileCheckInServer, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail_with_full_disk(*_given: object, **_values: object) -> None:
        raise InfrastructureError("The disk is full.")

    action = gesture("in", person=load_zoe(app, event_id).id)
    with monkeypatch.context() as patch:
        patch.setattr(app.store, "write", fail_with_full_disk)
        assert exchange(check_in_server, action).keys() == {"device", "left", "fault"}
    assert send_action(check_in_server, action)["tone"] == "ok"


def build_body(*gestures: object, phone: str = PHONE) -> str:
    return json.dumps({"phone": phone, "revision": 0, "gestures": gestures})


def test_a_malformed_request_is_refused(check_in_server: MobileCheckInServer) -> None:
    wrong = (
        "x",
        "[]",
        "{}",
        "[" * 9_000,
        build_body(phone="../x"),
        build_body(1),
        build_body(gesture("drop")),
        build_body(gesture("in", age=-1)),
        build_body(gesture("in", person="1 OR 1")),
        build_body(gesture("in", person=2**70)),
        build_body(gesture("guest", text=[])),
    )
    assert {request(check_in_server, body)[:2] for body in wrong} == {(400, b"")}


def test_the_number_of_phones_is_limited(check_in_server: MobileCheckInServer) -> None:
    statuses = [request(check_in_server, build_body(phone=uuid4().hex))[0] for _index in range(MAX_PHONES + 1)]
    assert statuses == [200] * MAX_PHONES + [429]


def test_the_server_stops_an_hour_after_the_end_of_the_event(
    check_in_server: MobileCheckInServer, clock: FixedClock
) -> None:
    assert check_in_server.closes_at == datetime(2027, 6, 1, 11, tzinfo=PARIS)
    clock.instant += timedelta(hours=3)
    check_in_server._server._thread.join(60)
    assert not check_in_server.is_open
    with pytest.raises(ConnectionRefusedError):
        request(check_in_server)


def test_the_server_does_not_start_for_a_read_only_file(event_id: int, target: str) -> None:
    with closing(Store.open(target, read_only=True)) as store, pytest.raises(CheckInUnavailableError):
        MobileCheckInServer(Application(store), event_id, "127.0.0.1", port=0)


def test_the_server_does_not_start_for_a_cancelled_event(app: Application, event_id: int) -> None:
    app.events.cancel_event(event_id)
    with pytest.raises(CheckInUnavailableError):
        MobileCheckInServer(app, event_id, "127.0.0.1", port=0)
