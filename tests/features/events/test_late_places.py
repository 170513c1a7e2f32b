"""Test that registrations entered late, or corrected, give the same accounts as those entered on the day."""

from collections.abc import Callable
from contextlib import closing
from datetime import UTC, date, datetime, time
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.core.questions import answering
from secretariat.db.change_feed import Changes
from secretariat.db.store import Store
from secretariat.features.dues.commands import EditPayment
from secretariat.features.events.commands.tickets import EditRegistration
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.ledger.queries.entries import load_entries
from secretariat.features.ledger.rules.kinds import LATEST, AccountingBasis
from tests.helpers.club import create_club
from tests.helpers.services.event_tickets import pay, refund
from tests.helpers.services.events import draft, register

REGISTERED_ON = date(2027, 8, 20)  # in the financial year before the meal
CANCELLED_ON = date(2027, 9, 5)
REFUNDED_ON = date(2027, 9, 20)
MUCH_LATER = date(2028, 10, 10)


def noon(day: date) -> datetime:
    return datetime.combine(day, time(12), UTC)


def take_place(app: Application) -> RegistrationRow:
    meal = app.events.create_event(draft("Repas", date(2027, 9, 10), guest_price=Decimal(20)))
    register(app, meal, "Luc Roy")
    return app.events.registrations(meal)[0]


def set_registration_date(app: Application, row: RegistrationRow, day: date) -> None:
    command = EditRegistration(registration_id=row.id, version=row.version, name=row.name, registered_on=day)
    app.tickets.edit_registration(command)


def load_postings(app: Application) -> list[tuple[date, object]]:
    with app.store.read() as unit:
        entries = [entry for basis in AccountingBasis for entry in load_entries(unit.session, basis, LATEST)]
    return [(entry.on, entry.postings) for entry in entries]


def pay_withdraw_and_refund(app: Application, go_to: Callable[[date], None]) -> None:
    row = pay(app, take_place(app), 20, paid_on=REGISTERED_ON)
    go_to(CANCELLED_ON)
    app.events.cancel_registration(row.id, changed_on=CANCELLED_ON)
    app.tickets.keep_overpaid(row.id, CANCELLED_ON)
    go_to(REFUNDED_ON)
    refund(app, row, 15, paid_on=REFUNDED_ON)


def book_and_cancel_the_meal(app: Application, go_to: Callable[[date], None]) -> None:
    row = take_place(app)
    set_registration_date(app, row, REGISTERED_ON)
    go_to(CANCELLED_ON)
    app.events.cancel_event(row.event_id, CANCELLED_ON)


@pytest.mark.parametrize("history", [pay_withdraw_and_refund, book_and_cancel_the_meal])
def test_a_registration_entered_a_year_late_gives_the_same_entries(
    tmp_path: Path, history: Callable[..., None]
) -> None:
    def enter(first_day: date) -> object:
        clock = FixedClock(noon(REGISTERED_ON))

        def go_to(day: date) -> None:
            clock.instant = noon(max(day, first_day))

        with closing(Application(Store.create(tmp_path / f"{first_day}.secretariat", clock=clock))) as app:
            create_club(app)
            go_to(first_day)
            history(app, go_to)
            return load_postings(app)

    assert enter(MUCH_LATER) == enter(REGISTERED_ON) != []


@pytest.fixture
def old_place(app: Application, clock: FixedClock) -> RegistrationRow:
    create_club(app)
    clock.instant = noon(MUCH_LATER)
    return take_place(app)


@pytest.mark.parametrize(
    ("is_new_fact", "days"), [(False, []), (True, [date(2027, 9, 10), MUCH_LATER])], ids=["correction", "new fact"]
)
def test_an_undated_withdrawal_from_another_year_asks_whether_it_is_new_or_a_correction(
    app: Application, old_place: RegistrationRow, is_new_fact: bool, days: list[date]
) -> None:
    with answering(lambda _question: is_new_fact):
        app.events.cancel_registration(old_place.id)
    assert [day for day, _postings in load_postings(app)] == days


@pytest.mark.both_databases
def test_a_locked_place_is_corrected_on_the_first_open_day(app: Application, old_place: RegistrationRow) -> None:
    app.closing.lock(date(2027, 12, 31))
    published_changes = list[Changes]()
    app.store.changes.subscribe(published_changes.append)
    app.events.cancel_registration(old_place.id)
    assert load_postings(app)[-1][0] == date(2028, 1, 1)
    assert "01/01/2028" in " ".join(published_changes[0].notices)


def test_a_withdrawal_cannot_be_dated_in_the_future(app: Application, old_place: RegistrationRow) -> None:
    with pytest.raises(ValidationError):
        app.events.cancel_registration(old_place.id, changed_on=date(2028, 10, 11))


def test_a_registration_cannot_be_dated_after_its_event(app: Application, old_place: RegistrationRow) -> None:
    with pytest.raises(ValidationError):
        set_registration_date(app, old_place, REFUNDED_ON)


def test_a_place_follows_the_corrected_date_of_its_payment(app: Application, old_place: RegistrationRow) -> None:
    (payment,) = pay(app, old_place, 20, paid_on=REGISTERED_ON).payments
    app.dues.edit_payment(EditPayment(id=payment.id, paid_on=CANCELLED_ON))
    assert min(day for day, _postings in load_postings(app)) == CANCELLED_ON
