"""Test that a treasurer who catches up a past season can repair a family's cheque, a season or a ticket."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.dues.commands import CancelDue, EditPayment
from secretariat.features.dues.service.collection import DuePaidError
from secretariat.features.events.commands.events import RegisterParticipant
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.enrolments import load_enrolment
from tests.helpers.families import add_person
from tests.helpers.renewing_club import RenewingClub
from tests.helpers.services import event_tickets
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.events import draft, edited
from tests.helpers.services.other_debts import add_sale
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

PAID_ON = date(2026, 9, 14)
DINNER_ON = date(2027, 3, 13)


@pytest.fixture
def club(app: Application) -> RenewingClub:
    club = RenewingClub(app)
    club.open_next_season()
    club.go_to(date(2027, 10, 12))
    return club


@pytest.fixture
def child(app: Application, club: RenewingClub) -> int:
    return add_person(app, "Léo Fabre", joined_on=PAID_ON, season_year=2026, housemate_id=club.paul)


def set_amount(app: Application, payment_id: int, amount: int) -> None:
    app.dues.edit_payment(EditPayment(id=payment_id, amount=Decimal(amount)))


def remove_enrolment(app: Application, party_id: int) -> None:
    due = app.dues.member_dues(party_id)[0]
    app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Erreur", ends_enrolment=True)])


def test_a_raised_payment_pays_the_child_before_the_next_season(
    app: Application, club: RenewingClub, child: int
) -> None:
    payment_id = pay(app, club.paul, 40, PAID_ON)
    app.dues.enrol([club.paul], 2027, with_household=False)

    for amount, owed in ((80, 0), (30, 50), (80, 0)):
        with answering(lambda question: "Léo Fabre" in question.text):
            set_amount(app, payment_id, amount)
        assert sum(due.balance for due in app.dues.debts(PAID_ON)) == owed

    assert club.balances(club.paul) == {2026: 0, 2027: 40}


def test_a_parents_credit_pays_the_childs_due_only_if_confirmed(
    app: Application, club: RenewingClub, child: int
) -> None:
    set_amount(app, pay(app, club.paul, 40, PAID_ON), 90)
    assert app.dues.use_credit(club.paul) == 0
    assert club.balances(child) == {2026: 40}

    with answering(lambda _question: True):
        assert app.dues.use_credit(club.paul) == 40
    assert app.dues.debts(PAID_ON) == ()


@pytest.mark.parametrize(("keeps", "balances"), [(False, {2026: 0}), (True, {2026: 0, 2027: 40})])
def test_a_newcomer_moves_back_a_season_with_her_payment(
    app: Application, club: RenewingClub, keeps: bool, balances: dict[int, int]
) -> None:
    newcomer = add_person(app, "Zoé Blanc", joined_on=PAID_ON, season_year=2027)
    command = EditPayment(id=pay(app, newcomer, 40), paid_on=DINNER_ON, year=2026)
    with answering(lambda _question: keeps):
        app.dues.edit_payment(command)

    assert club.balances(newcomer) == balances


def test_moving_a_payment_says_what_is_owed_again(app: Application, club: RenewingClub) -> None:
    app.dues.enrol([club.paul], 2027)
    command = EditPayment(id=pay(app, club.paul, 40, year=2027), year=2026)

    (notice,) = app.dues.preview_payment_edit(command).consequences
    assert " ".join(notice.split()) == "Paul Fabre doit maintenant 40,00 € pour 2027-2028."


def test_an_overpayment_for_a_ticket_pays_its_corrected_price(app: Application, club: RenewingClub) -> None:
    app.dues.enrol([club.anne], 2027)
    dinner = app.events.create_event(draft("Repas", DINNER_ON, member_price=Decimal(20)))
    app.events.register(RegisterParticipant(event_id=dinner, person_id=club.anne))
    event_tickets.pay(app, app.events.registrations(dinner)[0], 20, paid_on=DINNER_ON)
    set_amount(app, app.dues.payments_for(club.anne)[0].id, 25)

    with answering(lambda question: "Anne Royer" in question.text):
        app.events.edit_event(edited(app, dinner, member_price=Decimal(25)))

    assert app.events.registrations(dinner)[0].paid == 25
    assert app.dues.other_debts(DINNER_ON) == ()
    assert club.balances(club.anne) == {2026: 0, 2027: 40}


def test_removing_an_enrolment_gives_back_the_advance_that_it_took(app: Application, club: RenewingClub) -> None:
    payment_id = pay(app, club.anne, 5, DINNER_ON, keep_credit=True)
    app.dues.enrol([club.anne], 2027)

    assert_undoable(app, lambda: remove_enrolment(app, club.anne))

    assert load_enrolment(app, club.anne, 2027) is None
    assert app.dues.payments(ids=[payment_id])[0].credit == 5


def test_a_paid_enrolment_is_not_removed(app: Application, club: RenewingClub) -> None:
    with pytest.raises(DuePaidError):
        remove_enrolment(app, club.anne)


def test_a_credit_freed_by_correcting_a_due_keeps_its_date(app: Application, club: RenewingClub) -> None:
    pay(app, club.anne, 5, DINNER_ON, keep_credit=True)
    add_sale(app, description="Gourde", amount=5, party_id=club.anne)
    app.dues.enrol([club.anne], 2027)
    due = app.dues.member_dues(club.anne)[0]
    set_due_amount(app, due, 0, "Erreur")

    assert app.dues.use_credit(club.anne) == 5
    assert app.dues.other_debts(DINNER_ON) == ()
