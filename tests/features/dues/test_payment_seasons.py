"""Test which season a payment goes to, whom it enrols, and what is left when it is undone or cancelled."""

from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.dues.commands import CancelPayment, EditPayment, RecordPayment
from secretariat.features.dues.rows.payments import PaymentChoices, PaymentScope
from secretariat.features.dues.rules.settlement import ExpectedDueId
from secretariat.features.dues.service.payment_checks import BalanceChangedError, OverpaidError
from secretariat.features.ledger.rules.kinds import PaymentMethod, PaymentReversal
from tests.helpers.club import CHOIR_RATES
from tests.helpers.enrolments import load_enrolment
from tests.helpers.families import add_person
from tests.helpers.renewing_club import RenewingClub

pytestmark = pytest.mark.both_databases


@pytest.fixture
def club(app: Application) -> RenewingClub:
    return RenewingClub(app)


def pay(app: Application, party_id: int, amount: int, **options: Any) -> int:
    return app.dues.record_payment(
        RecordPayment(party_id=party_id, amount=Decimal(amount), paid_on=app.today, **options)
    )


def test_the_next_season_is_paid_only_when_named_and_a_later_season_is_refused(
    app: Application, club: RenewingClub
) -> None:
    club.open_next_season()
    with pytest.raises(OverpaidError):
        pay(app, club.anne, 40)
    with pytest.raises(UserError, match="2028-2029"):
        pay(app, club.anne, 40, year=2028, keep_credit=True)

    pay(app, club.paul, 40, year=2027)
    assert club.balances(club.paul) == {2026: 40, 2027: 0}


def test_the_next_season_is_paid_in_part_with_a_receipt_then_by_a_held_cheque(
    app: Application, club: RenewingClub
) -> None:
    letters = app.dues_letters.prepare_receipts([pay(app, club.anne, 15, year=2027)])
    values = letters.build_extra_values(letters.addressees[0])
    assert "2027-2028" in values["dues"]
    assert values["owed"].split() == ["25,00", "€"]
    assert values["credit"] == ""

    pay(app, club.anne, 25, year=2027, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 10, 1))
    assert [due.held for due in app.dues.payment_draft(club.anne, 2027).dues] == [25]
    assert app.dues.payment_draft(club.anne, 2027).expected == 0


def test_the_running_season_is_paid_before_an_earlier_debt(app: Application, club: RenewingClub) -> None:
    club.go_to(date(2028, 9, 10))
    draft = app.dues.payment_draft(club.paul)
    assert [(due.charge.year, due.is_proposed) for due in draft.dues] == [(2026, False), (2028, True)]
    assert draft.expected == app.dues.payer_accounts()[club.paul].expected_amount == 40

    pay(app, club.paul, 40)
    assert club.balances(club.paul) == {2026: 40, 2028: 0}


def test_paying_from_the_list_of_debts_enrols_nobody(app: Application, club: RenewingClub) -> None:
    club.go_to(date(2027, 9, 10))
    app.dues.mark_paid(
        [club.paul], PaymentMethod.CASH, app.today, choices=PaymentChoices(scope=PaymentScope.CALLED_DUES)
    )
    assert club.balances(club.paul) == {2026: 0}


@pytest.mark.parametrize("credit", [10, 40])
def test_marking_as_paid_deducts_credit_and_one_undo_removes_every_enrolment(
    app: Application, club: RenewingClub, credit: int
) -> None:
    pay(app, club.anne, credit, keep_credit=True)
    party_ids = [club.anne, club.emma, club.paul]
    assert app.dues.members_draft(party_ids, 2027, PaymentChoices()).expected == 80 - credit

    app.dues.mark_paid(party_ids, PaymentMethod.CHEQUE, app.today, 2027)
    assert all(load_enrolment(app, party_id, 2027) for party_id in party_ids)

    app.undo()
    assert not any(load_enrolment(app, party_id, 2027) for party_id in party_ids)
    assert club.balances(club.anne) == {2026: 0}
    assert app.dues.payment_draft(club.anne).credit == credit

    app.redo()
    assert club.balances(club.anne) == {2026: 0, 2027: 0}
    assert app.dues.payment_draft(club.anne).credit == 0


def test_one_cheque_renews_the_ticked_housemates_who_have_their_own_rate(app: Application, club: RenewingClub) -> None:
    app.members.group_into_household([club.anne, club.paul, club.emma])
    choices = PaymentChoices(with_family=True, ticks={ExpectedDueId.for_enrolment(club.paul, 2027): True})
    assert app.dues.mark_paid([club.anne], PaymentMethod.CHEQUE, app.today, 2027, choices) == 1
    assert app.dues.payments()[0].amount == 80
    assert club.balances(club.paul) == {2026: 40, 2027: 0}
    assert load_enrolment(app, club.emma, 2027) is None


def test_marking_as_paid_refuses_a_total_that_the_form_did_not_show(app: Application, club: RenewingClub) -> None:
    with pytest.raises(BalanceChangedError):
        app.dues.mark_paid([club.anne, club.paul], PaymentMethod.CASH, app.today, 2027, seen_total=Decimal(70))


def test_a_member_with_a_free_rate_is_simply_enrolled(app: Application, club: RenewingClub) -> None:
    assert app.dues.mark_paid([club.emma], PaymentMethod.CHEQUE, app.today, 2027) == 0
    assert load_enrolment(app, club.emma, 2027)
    app.undo()
    assert load_enrolment(app, club.emma, 2027) is None


def test_undoing_the_payment_of_somebody_who_joined_her_households_due_leaves_no_debt(
    app: Application, club: RenewingClub
) -> None:
    alone = PaymentChoices(with_family=True)
    app.dues.mark_paid([club.michel], PaymentMethod.CHEQUE, app.today, 2027, alone)
    pay(app, club.annie, 100, year=2027)
    assert club.balances(club.michel) == {2026: 0, 2027: 50}

    app.undo()
    assert club.balances(club.michel) == {2026: 0, 2027: 0}
    assert club.balances(club.annie) == {2026: 0}

    app.undo()
    assert club.balances(club.michel) == {2026: 0}


def test_joining_an_unpaid_household_due_pays_it_once(app: Application, club: RenewingClub) -> None:
    app.dues.enrol([club.michel], 2027, with_household=False)
    app.dues.mark_paid([club.michel, club.annie], PaymentMethod.CHEQUE, app.today, 2027)
    assert app.dues.payments()[0].amount == 215
    assert club.balances(club.annie) == {2026: 0, 2027: 0}

    app.undo()
    assert club.balances(club.michel) == {2026: 0, 2027: 65}


@pytest.mark.parametrize(("ending", "owed"), [(None, None), (PaymentReversal.BOUNCED, 40)])
def test_a_mistake_ends_the_enrolment_and_a_bounce_leaves_it_owed(
    app: Application, club: RenewingClub, ending: PaymentReversal | None, owed: int | None
) -> None:
    club.go_to(date(2027, 9, 10))
    (payment,) = app.dues.payments(ids=[pay(app, club.anne, 40)])
    app.dues.cancel_payment(CancelPayment(id=payment.id, version=payment.version, reason="Erreur", ending=ending))
    assert club.balances(club.anne).get(2027) == owed


def test_a_reassigned_payment_keeps_its_season_and_takes_the_enrolment_along(
    app: Application, club: RenewingClub
) -> None:
    (payment,) = app.dues.payments(ids=[pay(app, club.anne, 40, year=2027)])
    app.dues.edit_payment(EditPayment(id=payment.id, version=payment.version, party_id=club.paul))
    assert club.balances(club.anne) == {2026: 0}
    assert club.balances(club.paul) == {2026: 40, 2027: 0}

    app.undo()
    assert club.balances(club.anne) == {2026: 0, 2027: 0}
    assert club.balances(club.paul) == {2026: 40}


def test_batch_entry_offers_the_next_season_once_the_running_one_is_settled(
    app: Application, club: RenewingClub
) -> None:
    club.open_next_season()
    accounts = app.dues.payer_accounts()
    assert [list(accounts[id_].labels.values()) for id_ in (club.anne, club.paul)] == [["2027-2028"], ["2026-2027"]]

    pay(app, club.anne, 40, allocation=accounts[club.anne].expected, owed=accounts[club.anne].owed)
    assert club.balances(club.anne) == {2026: 0, 2027: 0}


@pytest.mark.parametrize("day", [(2027, 12, 20), (2028, 1, 2), (2028, 3, 1), (2029, 1, 2)])
def test_a_rolling_year_can_be_paid_from_shortly_before_its_anniversary(
    app: Application, clock: FixedClock, day: tuple[int, int, int]
) -> None:
    association = CreateAssociation(
        name="Amicale", member_kind=MemberKind.PERSONS, year_kind=MembershipYearKind.ROLLING
    )
    InitialSetup(association=association, rates=CHOIR_RATES).perform(app)
    anne = add_person(app, "Anne Roy", joined_on=date(2027, 1, 10))
    pay(app, anne, 40)

    clock.instant = datetime(*day, 10, tzinfo=UTC)
    pay(app, anne, 40, year=app.today.year)
    dues = app.dues.member_dues(anne)
    assert [(due.starts_on, due.balance) for due in dues] == [(date(2028, 1, 10), 0), (date(2027, 1, 10), 0)]
