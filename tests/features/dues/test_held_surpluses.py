"""Test what becomes of the part of held cheques that a lowered due no longer needs.

On 15 January 2027, Jade pays 370 (20 + 300 for Jazz + 50 for Licence) by two cheques of 185. The second is held.
"""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import (
    Cheque,
    EditPayment,
    RecordChequeDeposit,
    RecordPayment,
    SaveEnrolment,
)
from secretariat.features.dues.models import Due
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.ledger.models import Split
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_booked
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.dance_club import DanceClub
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.enrolments import lower_in_full
from tests.helpers.families import add_person
from tests.helpers.services.events import draft
from tests.helpers.tables import assert_undoable

KEPT_UNTIL = date(2027, 3, 1)


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


@pytest.fixture
def jade(club: DanceClub) -> int:
    return club.add_member_with_held_cheque()


def stop(app: Application, party_id: int, activity_id: int) -> None:
    edit = EnrolmentEdit(removed_ids=frozenset({activity_id}))
    app.dues.save_enrolment(lower_in_full(app, SaveEnrolment(party_ids=(party_id,), year=2026, edit=edit)))


def start(app: Application, party_id: int, activity_id: int) -> None:
    edit = EnrolmentEdit(added_ids=frozenset({activity_id}))
    app.dues.save_enrolment(lower_in_full(app, SaveEnrolment(party_ids=(party_id,), year=2026, edit=edit)))


def set_amount(app: Application, party_id: int, amount: int) -> None:
    (due,) = (due for due in app.dues.member_dues(party_id) if due.year == 2026)
    set_due_amount(app, due, amount, "Erreur")


def read_held_and_unpaid(app: Application, party_id: int) -> dict[int, tuple[Decimal, Decimal]]:
    return {due.year: (due.held, due.unpaid) for due in app.dues.member_dues(party_id) if not due.is_cancelled}


def renew_by_paying(app: Application, party_id: int, amount: int) -> int:
    command = RecordPayment(
        party_id=party_id, paid_on=app.today, amount=Decimal(amount), method=PaymentMethod.TRANSFER, year=2027
    )
    app.dues.receive_payment(command)
    return app.dues.payments()[0].id


@pytest.fixture
def june(app: Application, club: DanceClub, jade: int) -> None:
    """Lower Jade's due by 50, and open the next season, for which she would owe 370."""
    set_amount(app, jade, 320)
    club.open_next_season()


@pytest.mark.parametrize("activity", ["licence", "jazz"])
def test_a_held_cheque_covers_again_an_activity_stopped_by_mistake(
    app: Application, club: DanceClub, jade: int, activity: str
) -> None:
    stop(app, jade, getattr(club, activity))
    club.go_to(date(2027, 2, 1))

    start(app, jade, getattr(club, activity))

    assert read_held_and_unpaid(app, jade) == {2026: (185, 0)}


def test_a_surplus_that_goes_to_a_due_gives_a_notice(app: Application, jade: int) -> None:
    set_amount(app, jade, 320)
    notices: list[str] = []
    app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))

    set_amount(app, jade, 400)

    assert read_held_and_unpaid(app, jade) == {2026: (185, 30)}
    assert "couvrent 50,00 € de plus" in " ".join(" ".join(notices).split())


def test_undoing_a_raise_leaves_the_surplus_as_it_was(app: Application, jade: int) -> None:
    set_amount(app, jade, 320)

    assert_undoable(app, lambda: set_amount(app, jade, 370))


def test_held_cheques_cover_again_the_due_of_somebody_else(app: Application, club: DanceClub) -> None:
    anne = add_person(app, "Anne Roy", joined_on=app.today)
    lou = add_person(app, "Lou Roy", joined_on=app.today, activity_ids=(club.jazz,))
    dues = [*app.dues.member_dues(anne), *app.dues.member_dues(lou)]
    command = RecordPayment(
        party_id=anne,
        paid_on=app.today,
        amount=Decimal(340),
        method=PaymentMethod.CHEQUE,
        allocation={due.id: due.called for due in dues},
        cheques=(Cheque(Decimal(170), "1", KEPT_UNTIL), Cheque(Decimal(170), "2", KEPT_UNTIL)),
    )
    app.dues.receive_payment(command)
    stop(app, lou, club.jazz)

    start(app, lou, club.jazz)

    assert read_held_and_unpaid(app, lou) == {2026: (320, 0)}


@pytest.mark.usefixtures("june")
def test_the_renewal_letter_deducts_a_surplus(app: Application, jade: int) -> None:
    letters = app.dues_letters.prepare_renewals(2027, [jade])

    assert letters.credits == {jade: 50}


@pytest.mark.usefixtures("june")
def test_the_payment_form_deducts_a_surplus_from_a_renewal(app: Application, jade: int) -> None:
    (renewal,) = (due for due in app.dues.payment_draft(jade).dues if due.charge.year == 2027)

    assert renewal.expected == 320


@pytest.mark.usefixtures("june")
def test_a_surplus_covers_the_rest_of_a_renewal(app: Application, jade: int) -> None:
    renew_by_paying(app, jade, 320)

    assert read_held_and_unpaid(app, jade) == {2026: (135, 0), 2027: (50, 0)}


@pytest.mark.usefixtures("june")
def test_a_surplus_returns_from_a_renewal_to_its_corrected_due(app: Application, jade: int) -> None:
    renew_by_paying(app, jade, 320)

    set_amount(app, jade, 370)

    assert read_held_and_unpaid(app, jade) == {2026: (185, 0), 2027: (0, 50)}


@pytest.mark.usefixtures("june")
def test_a_renewal_does_not_take_the_date_of_the_surplus_that_covers_it(app: Application, jade: int) -> None:
    payment_id = renew_by_paying(app, jade, 320)

    app.dues.edit_payment(EditPayment(id=payment_id, amount=Decimal(300)))

    with app.store.read() as unit:
        (renewal,) = (due for due in app.dues.member_dues(jade) if due.year == 2027)
        assert unit.get(Due, renewal.id).renewed_on == app.today


@pytest.mark.usefixtures("june")
def test_a_deposit_typed_late_pays_no_renewal_before_it_was_made(app: Application, jade: int) -> None:
    renew_by_paying(app, jade, 320)
    (cheque,) = (payment for payment in app.dues.payments() if payment.kept_until)

    app.dues.mark_cheque_deposited(RecordChequeDeposit(id=cheque.id, version=cheque.version, banked_on=KEPT_UNTIL))

    (renewal,) = (due for due in app.dues.member_dues(jade) if due.year == 2027)
    with app.store.read() as unit:
        assert load_allocations(unit.session, Split.receivable_id == renewal.id, is_booked(KEPT_UNTIL)) == []
    assert renewal.balance == 0


@pytest.mark.parametrize(("price", "is_reminded"), [(50, False), (51, True)])
def test_a_place_is_reminded_only_if_it_exceeds_the_surplus(
    app: Application, club: DanceClub, jade: int, price: int, is_reminded: bool
) -> None:
    set_amount(app, jade, 320)
    event_id = app.events.create_event(draft("Gala", app.today, member_price=Decimal(price)))
    app.events.register(RegisterParticipant(event_id=event_id, person_id=jade))
    club.go_to(date(2027, 2, 25))

    (addressee,) = app.dues_letters.prepare_payment_reminders().addressees
    (row,) = app.dues.debts_detail().others

    assert (addressee.exclusion_reason is None) == is_reminded
    assert (row.held is None) == is_reminded


def receive_advance(app: Application, party_id: int, amount: int) -> None:
    command = RecordPayment(
        party_id=party_id,
        paid_on=app.today,
        amount=Decimal(amount),
        method=PaymentMethod.CASH,
        allocation={},
        keep_credit=True,
        is_another=True,
    )
    app.dues.receive_payment(command)


def sum_advances(app: Application) -> Decimal:
    return sum((payment.credit for payment in app.dues.payments() if payment.is_received), Decimal(0))


def test_a_surplus_returns_to_its_corrected_due_before_an_advance_pays_it(app: Application, jade: int) -> None:
    receive_advance(app, jade, 30)
    set_amount(app, jade, 320)

    set_amount(app, jade, 370)

    assert read_held_and_unpaid(app, jade) == {2026: (185, 0)}
    assert sum_advances(app) == 30


def test_a_surplus_returns_to_a_restarted_activity_before_an_advance_pays_it(
    app: Application, club: DanceClub, jade: int
) -> None:
    receive_advance(app, jade, 30)
    stop(app, jade, club.licence)
    club.go_to(date(2027, 2, 1))

    start(app, jade, club.licence)

    assert read_held_and_unpaid(app, jade) == {2026: (185, 0)}
    assert sum_advances(app) == 30


def test_a_surplus_gives_way_to_an_advance_on_a_due_that_was_paid_before_the_cheque(
    app: Application, club: DanceClub
) -> None:
    anne = add_person(app, "Anne Roy", joined_on=app.today)
    receive_advance(app, anne, 20)
    cheque = RecordPayment(
        party_id=anne,
        paid_on=app.today,
        amount=Decimal(45),
        method=PaymentMethod.CHEQUE,
        deposit_from=KEPT_UNTIL,
        keep_credit=True,
        is_another=True,
    )
    app.dues.receive_payment(cheque)
    club.go_to(date(2027, 2, 1))
    start(app, anne, club.licence)

    receive_advance(app, anne, 30)

    assert read_held_and_unpaid(app, anne) == {2026: (20, 0)}


@pytest.mark.parametrize("is_misdated", [False, True])
def test_a_payment_made_while_a_cheque_was_held_leaves_the_advance_on_that_cheque(
    app: Application, club: DanceClub, jade: int, is_misdated: bool
) -> None:
    (cheque,) = (payment for payment in app.dues.payments() if not payment.is_received)
    transfer = RecordPayment(
        party_id=jade,
        paid_on=date(2027, 2, 1),
        amount=Decimal(50),
        method=PaymentMethod.TRANSFER,
        keep_credit=True,
        is_another=True,
    )
    club.go_to(transfer.paid_on)
    if not is_misdated:
        app.dues.receive_payment(transfer)

    club.go_to(KEPT_UNTIL)
    app.dues.create_deposit_slip([cheque.id], on=KEPT_UNTIL)

    if is_misdated:
        club.go_to(date(2027, 3, 10))
        app.dues.receive_payment(replace(transfer, paid_on=app.today))
        app.dues.edit_payment(EditPayment(id=app.dues.payments()[0].id, paid_on=transfer.paid_on))

    assert {payment.id: payment.credit for payment in app.dues.payments() if payment.credit} == {cheque.id: 50}
