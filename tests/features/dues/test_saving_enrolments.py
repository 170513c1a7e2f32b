"""Test what the form of an enrolment saves: its season, date, amount and refund, and what a renewal then proposes."""

from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import answering
from secretariat.core.roles import Role
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.commands import AdjustDue, SaveEnrolment, SetDiscount
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.models import Refund
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.club import CHOIR_RATES, give_discount
from tests.helpers.dance_club import DanceClub
from tests.helpers.families import add_person
from tests.helpers.services.online_orders import import_members_list

pytestmark = pytest.mark.both_databases
JANUARY = date(2027, 1, 15)
YEARS_LATER = date(2028, 10, 10)


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


def sum_debts(app: Application, on: date | None = None) -> Decimal:
    return sum(due.balance for due in app.dues.debts(on))


@pytest.mark.parametrize("typed_on", [JANUARY, YEARS_LATER])
def test_a_class_is_stopped_with_a_part_refund_in_one_step(app: Application, club: DanceClub, typed_on: date) -> None:
    club.go_to(typed_on)
    club.change_bea(stop=club.jazz, changed_on=JANUARY, amount=Decimal(170), refund_method=PaymentMethod.TRANSFER)

    (due,) = app.dues.member_dues(club.bea)
    assert due.called == 170
    assert due.paid == 170
    assert club.renewal() == 70
    with app.store.read() as unit:
        assert unit.session.execute(select(Refund.paid_on, Refund.amount)).all() == [(JANUARY, -200)]
        lines = {share.activity_id: share.amount for share in load_due_shares(unit.session, [due.id])[due.id]}
    assert lines == {None: 20, club.licence: 50, club.jazz: 100}

    app.undo()
    assert club.asked() == {2026: 370}
    assert sum_debts(app) == 0
    assert club.renewal() == 370


def test_a_class_can_be_stopped_while_the_amount_stays(app: Application, club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, amount=Decimal(370))
    assert club.asked() == {2026: 370}
    assert sum_debts(app) == 0
    assert set(app.dues.enrolment(club.bea, 2026).activities) == {club.licence}


@pytest.mark.parametrize("typed_on", [JANUARY, YEARS_LATER])
def test_a_sister_owes_her_class_from_her_joining_date(app: Application, club: DanceClub, typed_on: date) -> None:
    club.go_to(typed_on)
    joined_on = date(2026, 10, 3)
    add_person(
        app, "Mia Noel", housemate_id=club.bea, activity_ids=(club.eveil,), joined_on=joined_on, season_year=2026
    )
    assert sum_debts(app, date(2026, 10, 2)) == 0
    assert sum_debts(app, joined_on) == 200
    assert club.asked() == {2026: 570}


def test_a_sister_who_comes_in_a_list_owes_her_class(app: Application, club: DanceClub) -> None:
    members = "Nom;Prénom;Tarif;Foyer;Activités\nNoel;Bea;Foyer;Noel;\nNoel;Mia;Foyer;Noel;Éveil\n"
    import_members_list(app, members.encode())
    assert club.asked() == {2026: 570}
    assert sum_debts(app) == 200


def test_an_activity_added_by_a_bulk_change_is_owed(app: Application, club: DanceClub) -> None:
    app.members.bulk_change(BulkChange(party_ids=(club.bea,), add_activity_ids=(club.eveil,)))
    assert sum_debts(app) == 200


@pytest.mark.parametrize(
    ("adds", "stops", "expected"),
    [
        pytest.param(False, True, 170, id="removal"),
        pytest.param(True, False, 370, id="addition"),
        pytest.param(True, True, 70, id="both"),
    ],
)
def test_an_amount_set_by_hand_follows_added_activities_but_not_a_removal_alone(
    app: Application, club: DanceClub, adds: bool, stops: bool, expected: int
) -> None:
    (due,) = app.dues.member_dues(club.bea)
    app.dues.adjust_due(copy_fields(AdjustDue, due, amount=Decimal(170), reason="Arrêt", keep_credit=True))
    club.change_bea(add=club.eveil if adds else 0, stop=club.jazz if stops else 0)
    assert club.asked() == {2026: expected}


@pytest.mark.parametrize("changed_on", [None, date(2029, 1, 1), date(2026, 12, 1)], ids=["missing", "future", "locked"])
def test_a_missing_future_or_locked_date_is_refused(app: Application, club: DanceClub, changed_on: date | None) -> None:
    app.closing.lock(date(2026, 12, 31))
    club.go_to(YEARS_LATER)
    with pytest.raises(ValidationError) as error:
        club.change_bea(stop=club.jazz, changed_on=changed_on)
    assert set(error.value.errors) == {"changed_on"}


def test_a_quote_saves_nothing_and_saving_is_refused_if_the_amount_differs_from_the_one_seen(
    app: Application, club: DanceClub
) -> None:
    edit = EnrolmentEdit(removed_ids=frozenset({club.jazz}))
    quote = app.dues.quote_enrolment(SaveEnrolment(party_ids=(club.bea,), year=2026, edit=edit))
    assert quote.before == 370
    assert quote.after == 70
    assert quote.excess == 300
    assert quote.is_protected

    with pytest.raises(UserError, match="70,00"):
        club.change_bea(stop=club.jazz, seen_amount=Decimal(370))
    assert club.asked() == {2026: 370}


def test_a_choice_for_the_renewal_enrols_nobody_and_outlasts_a_change_of_this_season(club: DanceClub) -> None:
    club.open_next_season()
    club.change_bea(stop=club.jazz, year=2027, is_choice_only=True)
    assert club.asked() == {2026: 370}
    assert club.renewal() == 70

    club.change_bea(add=club.eveil)
    assert club.asked() == {2026: 570}
    assert club.renewal() == 70


def test_changing_one_seasons_activities_leaves_the_other_season_unchanged(club: DanceClub) -> None:
    club.open_next_season()
    club.change_bea(add=club.eveil, stop=club.jazz, year=2027)
    club.change_bea(stop=club.licence)
    assert club.asked() == {2026: 320, 2027: 270}
    assert club.app.dues.preview_enrolment([club.bea], 2028).dues[0].owed == 270


@pytest.mark.parametrize("is_on_record", [False, True])
def test_the_lasting_discount_returns_after_one_for_a_season(
    app: Application, club: DanceClub, is_on_record: bool
) -> None:
    anne = add_person(app, "Anne Roy", activity_ids=(club.jazz,), discount=Discount(percent=10))
    season_discount = Discount(amount=Decimal(50), year=2026)

    if is_on_record:
        give_discount(app, anne, season_discount)
    else:
        app.dues.set_discount(SetDiscount(party_ids=(anne, club.bea), year=2026, discount=season_discount))
    app.dues.enrol([anne], 2027)
    assert club.asked(anne) == {2026: 270, 2027: 288}


def test_a_choice_of_discount_for_one_season_never_erases_the_lasting_one(app: Application, club: DanceClub) -> None:
    anne = add_person(app, "Anne Roy", discount=Discount(percent=10))
    with pytest.raises(ValidationError, match="Anne Roy"):
        app.dues.set_discount(SetDiscount(party_ids=(anne,), year=2027, discount=Discount(percent=50, year=2027)))


def test_nobody_is_enrolled_before_the_call(app: Application) -> None:
    InitialSetup(CreateAssociation(name="Amicale", member_kind=MemberKind.BOTH), CHOIR_RATES).perform(app)
    anne = add_person(app, "Anne Roy", season_year=2027)
    edit = EnrolmentEdit(category_id=app.dues.rates()[1].category_id)
    quote = app.dues.save_enrolment(SaveEnrolment(party_ids=(anne,), year=2027, edit=edit))
    assert quote.after == 25
    assert app.dues.enrolment(anne, 2027) is None


def test_a_role_without_money_rights_cannot_change_a_paid_due(app: Application, club: DanceClub) -> None:
    anne = add_person(app, "Anne Roy")
    free = Discount(percent=100, year=2026)
    app.store.role = Role.SECRETARIAT

    app.dues.set_discount(SetDiscount(party_ids=(anne,), year=2026, discount=free))
    with pytest.raises(UserError, match="ne permet pas"):
        app.dues.set_discount(SetDiscount(party_ids=(club.bea,), year=2026, discount=free))
    with pytest.raises(UserError, match="ne permet pas"), answering(lambda _question: True):
        give_discount(app, club.bea, free)
    assert club.asked(anne) == {2026: 0}
    assert club.asked() == {2026: 370}
