"""Test check-in at an event: promotions from the waiting list, absences, cards and member numbers."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, ValidationError
from secretariat.core.signed_qr_codes import CodeRejectedError, build_card_code, build_proxy_code
from secretariat.features.association.models import Association
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.service.registrations import (
    InvalidRegistrationStateError,
    ParticipantAlreadyPresentError,
)
from secretariat.features.members.models import Party
from tests.helpers.services.events import (
    PARIS,
    TODAY,
    draft,
    edited,
    full,
    member_without_contacts,
    person,
    register,
    states,
)
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

__all__ = ["member_without_contacts", "full", "person"]  # fixtures

KEY = "cle-de-test"
THIS_YEAR = date(2027, 12, 31)
LAST_YEAR = date(2026, 12, 31)


@pytest.fixture
def app_with_card_key(app: Application) -> Application:
    with app.store.write("Association") as unit:
        unit.add(Association(name="Arvenne Numérique", card_key=KEY))
    return app


def find_registration_id(app: Application, event_id: int, name: str) -> int:
    return next(row.id for row in app.events.registrations(event_id) if row.name == name)


def test_cancelling_or_excusing_promotes_the_first_who_waits_and_sends_the_excused_to_the_end_of_the_list(
    app: Application, person: tuple[int, int]
) -> None:
    yasmine, company = person
    with app.store.write("Numbers") as unit:
        unit.load(Party, company).phone = "+33545000000"

    event_id = app.events.create_event(draft(on=TODAY + timedelta(days=7), capacity=2))
    alice, bruno = (register(app, event_id, name) for name in ("Alice Aubert", "Bruno Berger"))
    waiting = app.events.register(RegisterParticipant(event_id=event_id, person_id=yasmine, organisation_id=company))
    last = app.events.register(
        RegisterParticipant(event_id=event_id, name="David Delmas", email="david@delmas.example")
    )
    assert [(registration.state, registration.rank) for registration in (waiting, last)] == [
        (RegistrationState.WAITING, 1),
        (RegistrationState.WAITING, 2),
    ]

    # Yasmine has no phone of her own, so her company's is given.
    (promoted,) = app.events.cancel_registration(alice).promoted
    assert (promoted.name, promoted.phone, promoted.email) == ("Yasmine Toumi", "+33545000000", "")

    with app.store.write("Numbers") as unit:
        unit.load(Party, yasmine).mobile = "+33612345678"
    (promoted,) = app.events.mark_registration(bruno, RegistrationState.EXCUSED).promoted
    assert (promoted.name, promoted.phone, promoted.email) == ("David Delmas", "", "david@delmas.example")

    # The excused participant comes back to a full event.
    back = app.events.mark_registration(bruno, RegistrationState.REGISTERED)
    assert (back.state, back.rank, back.promoted) == (RegistrationState.WAITING, 1, ())


def test_removing_the_capacity_returns_the_promoted_participants(app: Application, full: int) -> None:
    promoted = app.events.edit_event(edited(app, full, capacity=None))
    assert [registration.name for registration in promoted] == ["Xavier", "Wendy"]


def test_nobody_is_given_a_place_once_the_event_has_begun(app: Application, clock: FixedClock, full: int) -> None:
    clock.instant = datetime(2027, 6, 8, 8, 30, tzinfo=PARIS)
    before = states(app, full)

    zoe_id = find_registration_id(app, full, "Zoé")
    assert app.events.mark_registration(zoe_id, RegistrationState.ABSENT).promoted == ()
    assert app.events.cancel_registration(find_registration_id(app, full, "Yves")).promoted == ()
    assert app.events.edit_event(edited(app, full, capacity=9)) == ()

    after = states(app, full)
    assert [after[name] for name in ("Xavier", "Wendy")] == [before[name] for name in ("Xavier", "Wendy")]


def test_absence_is_refused_until_the_event_begins(app: Application, full: int, clock: FixedClock) -> None:
    zoe_id = find_registration_id(app, full, "Zoé")
    with pytest.raises(InvalidRegistrationStateError):
        app.events.mark_registration(zoe_id, RegistrationState.ABSENT)

    clock.instant = app.events.detail(full).row.starts_at
    app.events.mark_registration(zoe_id, RegistrationState.ABSENT)
    assert states(app, full)["Zoé"] is RegistrationState.ABSENT


def test_absence_is_refused_for_the_waiting_list(app: Application, full: int, clock: FixedClock) -> None:
    wendy_id = find_registration_id(app, full, "Wendy")
    clock.instant = app.events.detail(full).row.starts_at
    with pytest.raises(InvalidRegistrationStateError):
        app.events.mark_registration(wendy_id, RegistrationState.ABSENT)


def test_a_check_in_after_the_event_has_no_arrival_time_but_counts_once(
    app: Application, clock: FixedClock, full: int
) -> None:
    clock.instant = datetime(2027, 6, 10, 4, 53, tzinfo=PARIS)
    zoe_id = find_registration_id(app, full, "Zoé")

    assert assert_undoable(app, lambda: app.events.check_in(zoe_id)).arrived_at is None
    assert app.events.add_walk_in(RegisterParticipant(event_id=full, name="Olivier Perrot")).arrived_at is None

    with pytest.raises(ParticipantAlreadyPresentError):
        app.events.check_in(zoe_id)
    assert app.events.detail(full).row.counts.present == 2


def test_an_organisation_registered_under_its_own_name_pays_the_member_price(
    app: Application, member_without_contacts: int
) -> None:
    event_id = app.events.create_event(draft(member_price=Decimal(450), guest_price=Decimal(600)))
    app.events.register(RegisterParticipant(event_id=event_id, name="les niaoulis"))
    (row,) = app.events.registrations(event_id)
    assert (row.organisation_id, row.price, row.member_number) == (member_without_contacts, Decimal(450), "0043")


@pytest.mark.parametrize(
    "text",
    [build_card_code(KEY, "0042", THIS_YEAR), build_card_code(KEY, "0042-01", THIS_YEAR), "42", "0042"],
    ids=["card", "numbered card", "short number", "full number"],
)
def test_a_card_or_member_number_identifies_its_holder_and_her_registration(
    app_with_card_key: Application, person: tuple[int, int], text: str
) -> None:
    event_id = app_with_card_key.events.create_event(draft())
    holder = app_with_card_key.events.identify_card_holder(event_id, text)
    assert holder is not None
    assert [(row.person_id, row.organisation_id) for row in holder.people] == [person]
    assert holder.registration_ids == ()

    app_with_card_key.events.register(
        RegisterParticipant(event_id=event_id, person_id=person[0], organisation_id=person[1])
    )
    holder = app_with_card_key.events.identify_card_holder(event_id, text)
    assert holder is not None
    assert holder.registration_ids == (find_registration_id(app_with_card_key, event_id, "Yasmine Toumi"),)


@pytest.mark.parametrize(
    "code",
    [
        pytest.param(build_card_code(KEY, "0042", date(2025, 12, 31)), id="expired card"),
        pytest.param(build_card_code("forged", "0042", THIS_YEAR), id="forged card"),
        pytest.param(build_proxy_code(KEY, "2027-AGO-01", "0042"), id="proxy code"),
    ],
)
def test_a_code_that_is_not_a_valid_card_is_rejected(
    app_with_card_key: Application, person: tuple[int, int], code: str
) -> None:
    event_id = app_with_card_key.events.create_event(draft())
    with pytest.raises(CodeRejectedError):
        app_with_card_key.events.identify_card_holder(event_id, code)


def test_last_years_card_is_accepted_for_an_event_of_last_year_or_january(
    app_with_card_key: Application, person: tuple[int, int]
) -> None:
    long_ago = app_with_card_key.events.create_event(draft(on=LAST_YEAR))
    assert (
        app_with_card_key.events.identify_card_holder(long_ago, build_card_code(KEY, "0042", LAST_YEAR)) is not None
    ), "it was valid on that day"

    january = app_with_card_key.events.create_event(draft(on=date(2027, 1, 15)))
    assert app_with_card_key.events.identify_card_holder(january, build_card_code(KEY, "0042", LAST_YEAR)) is not None


def test_an_unknown_member_number_is_not_found(app_with_card_key: Application) -> None:
    event_id = app_with_card_key.events.create_event(draft())
    with pytest.raises(NotFoundError):
        app_with_card_key.events.identify_card_holder(event_id, "33")


def test_a_name_is_not_taken_for_a_card(app_with_card_key: Application) -> None:
    event_id = app_with_card_key.events.create_event(draft())
    assert app_with_card_key.events.identify_card_holder(event_id, "Martin") is None


def test_a_number_is_refused_as_the_name_of_a_participant() -> None:
    with pytest.raises(ValidationError):
        RegisterParticipant(event_id=1, name="33")


@pytest.mark.parametrize("pasted", ["mot " * 5000, "日" * 30_000], ids=["many words", "one word"])
def test_a_long_pasted_text_finds_nobody(app: Application, person: tuple[int, int], pasted: str) -> None:
    assert app.events.search_people(pasted) == ()
