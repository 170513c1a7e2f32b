"""Test what the form of an enrolment saves: its season, date, amount and refund, and what a renewal then proposes.

The dance club asks 20 for a household, 200 for Éveil, 300 for Jazz and 50 for Licence. Each test on that club starts
on 15 January 2027. Bea has paid 370 (20 + 300 + 50) for the season that starts in 2026.
"""

from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import answering
from secretariat.core.roles import Role
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.models import ReceivableAdjustment, Refund
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import BulkChange
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.club import CHOIR_RATES, give_discount
from tests.helpers.dance_club import DanceClub
from tests.helpers.due_amounts import quote_renewal, set_due_amount
from tests.helpers.enrolments import load_enrolment, save_discount
from tests.helpers.families import add_person
from tests.helpers.services.online_orders import import_members_list

pytestmark = pytest.mark.both_databases
JANUARY = date(2027, 1, 15)
YEARS_LATER = date(2028, 10, 10)
on_time_or_years_later = pytest.mark.parametrize("typed_on", [JANUARY, YEARS_LATER], ids=["on time", "years later"])


@pytest.fixture
def club(app: Application) -> DanceClub:
    return DanceClub(app)


def sum_debts(app: Application, on: date | None = None) -> Decimal:
    return sum(due.balance for due in app.dues.debts(on))


def stop_jazz_with_refund(club: DanceClub, typed_on: date) -> None:
    """Stop Bea's Jazz in January, charging 100 of its 300: her due falls to 170, and 200 is paid back."""
    club.go_to(typed_on)
    club.change_bea(
        stop=club.jazz,
        changed_on=JANUARY,
        lowerings={club.jazz: Decimal(200)},
        refund_method=PaymentMethod.TRANSFER,
        refunded_on=JANUARY,
    )


def set_due_by_hand(club: DanceClub, amount: Decimal) -> None:
    (due,) = club.app.dues.member_dues(club.bea)
    set_due_amount(club.app, due, amount, "Arrêt")


@on_time_or_years_later
def test_stopping_a_class_refunds_the_excess_on_the_date_typed(
    app: Application, club: DanceClub, typed_on: date
) -> None:
    stop_jazz_with_refund(club, typed_on)

    (due,) = app.dues.member_dues(club.bea)
    assert due.called == 170
    assert due.paid == 170
    with app.store.read() as unit:
        assert unit.session.execute(select(Refund.paid_on, Refund.amount)).all() == [(JANUARY, -200)]


def test_the_refund_of_a_backdated_change_is_dated_today_by_default(app: Application, club: DanceClub) -> None:
    club.go_to(YEARS_LATER)
    club.change_bea(stop=club.jazz, changed_on=JANUARY, refund_method=PaymentMethod.TRANSFER)

    with app.store.read() as unit:
        assert unit.session.scalars(select(Refund.paid_on)).all() == [YEARS_LATER]


def test_a_backdated_change_with_its_refund_can_be_quoted(app: Application, club: DanceClub) -> None:
    club.go_to(date(2027, 3, 1))
    command = SaveEnrolment(
        party_ids=(club.bea,),
        year=2026,
        edit=EnrolmentEdit(removed_ids=frozenset({club.jazz})),
        changed_on=JANUARY,
        lowerings={club.jazz: Decimal(300)},
        refund_method=PaymentMethod.CASH,
        refunded_on=JANUARY,
    )

    assert app.dues.quote_enrolment(command).excess == 300


@pytest.mark.parametrize("typed_on", [date(2027, 6, 26), YEARS_LATER], ids=["same season", "season over"])
@pytest.mark.parametrize("method", [PaymentMethod.TRANSFER, PaymentMethod.CASH])
def test_a_refund_entered_late_dates_the_change(
    app: Application, club: DanceClub, typed_on: date, method: PaymentMethod
) -> None:
    refunded_on = date(2027, 1, 20)
    club.go_to(typed_on)

    club.change_bea(amount=Decimal(170), refund_method=method, refunded_on=refunded_on)

    with app.store.read() as unit:
        assert unit.session.execute(select(Refund.paid_on, Refund.amount)).all() == [(refunded_on, -200)]
        lowered_on = select(ReceivableAdjustment.noted_on).where(ReceivableAdjustment.amount < 0)
        assert set(unit.session.scalars(lowered_on)) == {refunded_on}


@pytest.mark.parametrize(
    ("changed_on", "refunded_on", "message"),
    [
        (None, date(2026, 8, 1), "précède le paiement"),
        (None, date(2027, 1, 16), "futur"),
        (JANUARY, date(2027, 1, 14), "précède la baisse"),
    ],
)
def test_an_impossible_refund_date_is_refused(
    club: DanceClub, changed_on: date | None, refunded_on: date, message: str
) -> None:
    with pytest.raises(ValidationError, match=message) as refusal:
        club.change_bea(
            stop=club.jazz, changed_on=changed_on, refund_method=PaymentMethod.TRANSFER, refunded_on=refunded_on
        )

    assert refusal.value.errors.keys() == {"refunded_on"}
    assert club.asked() == {2026: 370}


@on_time_or_years_later
def test_a_stopped_class_keeps_the_share_of_the_due_that_was_not_refunded(
    app: Application, club: DanceClub, typed_on: date
) -> None:
    stop_jazz_with_refund(club, typed_on)

    (due,) = app.dues.member_dues(club.bea)
    with app.store.read() as unit:
        shares = {share.activity_id: share.amount for share in load_due_shares(unit.session, [due.id])[due.id]}
    assert shares == {None: 20, club.licence: 50, club.jazz: 100}  # the household's rate has no activity


@on_time_or_years_later
def test_a_stopped_class_is_left_out_of_the_renewal(club: DanceClub, typed_on: date) -> None:
    stop_jazz_with_refund(club, typed_on)

    assert club.renewal() == 70  # 20 + Licence 50


@on_time_or_years_later
def test_one_undo_restores_a_class_stopped_with_a_refund(app: Application, club: DanceClub, typed_on: date) -> None:
    stop_jazz_with_refund(club, typed_on)

    app.undo()

    assert club.asked() == {2026: 370}
    assert sum_debts(app) == 0
    assert club.renewal() == 370


def test_a_class_can_be_stopped_while_the_amount_stays(app: Application, club: DanceClub) -> None:
    club.change_bea(stop=club.jazz, lowerings={club.jazz: LoweringChoice.NOTHING})
    assert club.asked() == {2026: 370}
    assert sum_debts(app) == 0
    assert set(load_enrolment(app, club.bea, 2026).activities) == {club.licence}


@on_time_or_years_later
def test_a_sister_owes_her_class_from_her_joining_date(app: Application, club: DanceClub, typed_on: date) -> None:
    club.go_to(typed_on)
    joined_on = date(2026, 10, 3)
    add_person(
        app, "Mia Noel", housemate_id=club.bea, activity_ids=(club.eveil,), joined_on=joined_on, season_year=2026
    )
    assert sum_debts(app, date(2026, 10, 2)) == 0
    assert sum_debts(app, joined_on) == 200
    assert club.asked() == {2026: 570}  # the household's 370 + Éveil 200


def test_a_sister_imported_from_a_list_owes_her_class(app: Application, club: DanceClub) -> None:
    members = "Nom;Prénom;Tarif;Foyer;Activités\nNoel;Bea;Foyer;Noel;\nNoel;Mia;Foyer;Noel;Éveil\n"
    import_members_list(app, members.encode())
    assert club.asked() == {2026: 570}  # the household's 370 + Éveil 200
    assert sum_debts(app) == 200


def test_an_activity_added_by_a_bulk_change_is_owed(app: Application, club: DanceClub) -> None:
    app.members.bulk_change(BulkChange(party_ids=(club.bea,), add_activity_ids=(club.eveil,)))
    assert sum_debts(app) == 200


def test_an_amount_set_by_hand_stays_when_a_class_is_only_erased(club: DanceClub) -> None:
    set_due_by_hand(club, Decimal(170))

    club.change_bea(stop=club.jazz, is_mistake=True)

    assert club.asked() == {2026: 170}


def test_an_amount_set_by_hand_rises_by_the_price_of_an_added_class(club: DanceClub) -> None:
    set_due_by_hand(club, Decimal(170))

    club.change_bea(add=club.eveil)

    assert club.asked() == {2026: 370}  # 170 + Éveil 200


@pytest.mark.release
def test_an_amount_set_by_hand_comes_back_when_a_class_added_by_mistake_is_erased(club: DanceClub) -> None:
    set_due_by_hand(club, Decimal(170))
    club.go_to(date(2027, 2, 1))
    club.change_bea(add=club.eveil)
    club.go_to(date(2027, 3, 1))

    club.change_bea(stop=club.eveil, is_mistake=True)

    assert club.asked() == {2026: 170}
    assert sum_debts(club.app, date(2027, 2, 15)) == 0


def test_an_amount_set_by_hand_stays_when_a_class_that_it_allowed_for_is_erased(club: DanceClub) -> None:
    club.change_bea(add=club.eveil)
    set_due_by_hand(club, Decimal(400))

    club.change_bea(stop=club.eveil, is_mistake=True)

    assert club.asked() == {2026: 400}


def test_an_amount_set_by_hand_moves_by_the_difference_when_a_wrong_class_is_corrected(club: DanceClub) -> None:
    set_due_by_hand(club, Decimal(170))

    club.change_bea(add=club.eveil, stop=club.jazz, is_mistake=True)

    assert club.asked() == {2026: 70}  # 170 + Éveil 200 - Jazz 300


@pytest.mark.parametrize("changed_on", [None, date(2029, 1, 1), date(2026, 12, 1)], ids=["missing", "future", "locked"])
def test_a_missing_future_or_locked_date_is_refused(app: Application, club: DanceClub, changed_on: date | None) -> None:
    app.closing.lock(date(2026, 12, 31))
    club.go_to(YEARS_LATER)
    with pytest.raises(ValidationError) as error:
        club.change_bea(stop=club.jazz, changed_on=changed_on)
    assert set(error.value.errors) == {"changed_on"}


def test_a_quote_gives_the_amounts_without_saving_them(app: Application, club: DanceClub) -> None:
    edit = EnrolmentEdit(removed_ids=frozenset({club.jazz}))

    quote = app.dues.quote_enrolment(
        SaveEnrolment(party_ids=(club.bea,), year=2026, edit=edit, lowerings={club.jazz: Decimal(300)})
    )

    assert quote.before == 370
    assert quote.after == 70  # 20 + Licence 50
    assert quote.excess == 300
    assert quote.is_protected  # because the due is paid
    assert club.asked() == {2026: 370}


def test_changing_a_paid_due_is_refused_if_the_new_amount_is_not_the_one_seen(club: DanceClub) -> None:
    # Without Jazz the due would be 70, and the refusal says so.
    with pytest.raises(UserError, match="70,00"):
        club.change_bea(stop=club.jazz, seen_amount=Decimal(370))

    assert club.asked() == {2026: 370}


def test_saving_only_a_choice_for_next_season_changes_the_renewal_and_creates_no_due(club: DanceClub) -> None:
    club.open_next_season()

    club.change_bea(stop=club.jazz, year=2027, is_choice_only=True)

    assert club.asked() == {2026: 370}
    assert club.renewal() == 70  # 20 + Licence 50


def test_a_class_added_this_season_does_not_alter_the_choice_saved_for_the_next(club: DanceClub) -> None:
    club.open_next_season()
    club.change_bea(stop=club.jazz, year=2027, is_choice_only=True)

    club.change_bea(add=club.eveil)

    assert club.asked() == {2026: 570}  # 370 + Éveil 200
    assert club.renewal() == 70  # 20 + Licence 50


def test_changing_one_seasons_activities_leaves_the_other_season_unchanged(club: DanceClub) -> None:
    club.open_next_season()

    club.change_bea(add=club.eveil, stop=club.jazz, year=2027)
    club.change_bea(stop=club.licence)

    # 2026 is 20 + Jazz 300. 2027 is 20 + Éveil 200 + Licence 50, which the renewal for 2028 proposes again.
    assert club.asked() == {2026: 320, 2027: 270}
    club.go_to(date(2028, 6, 10))
    assert quote_renewal(club.app, club.bea, 2028) == 270


def test_a_discount_for_one_season_set_on_the_record_replaces_the_lasting_one_for_that_season_only(
    app: Application, club: DanceClub
) -> None:
    anne = add_person(app, "Anne Roy", activity_ids=(club.jazz,), discount=Discount(percent=10))

    give_discount(app, anne, Discount(amount=Decimal(50), year=2026))
    app.dues.enrol([anne], 2027)

    assert club.asked(anne) == {2026: 270, 2027: 288}  # 20 + Jazz 300, less 50 and then less 10 %


def test_a_discount_for_one_season_given_to_several_members_replaces_the_lasting_one_for_that_season_only(
    app: Application, club: DanceClub
) -> None:
    anne = add_person(app, "Anne Roy", activity_ids=(club.jazz,), discount=Discount(percent=10))
    season_discount = Discount(amount=Decimal(50), year=2026)

    save_discount(app, (anne, club.bea), 2026, season_discount)
    app.dues.enrol([anne], 2027)

    assert club.asked(anne) == {2026: 270, 2027: 288}  # 20 + Jazz 300, less 50 and then less 10 %


@pytest.mark.usefixtures("club")
def test_a_discount_for_a_season_not_yet_enrolled_in_is_refused_to_a_member_with_a_lasting_one(
    app: Application,
) -> None:
    anne = add_person(app, "Anne Roy", discount=Discount(percent=10))

    with pytest.raises(ValidationError, match="Anne Roy"):
        save_discount(app, (anne,), 2027, Discount(percent=50, year=2027))


def test_saving_an_enrolment_before_dues_are_called_returns_the_price_and_enrols_nobody(app: Application) -> None:
    InitialSetup(CreateAssociation(name="Amicale", member_kind=MemberKind.BOTH), CHOIR_RATES).perform(app)
    anne = add_person(app, "Anne Roy", season_year=2027)
    reduced_rate = next(rate for rate in app.dues.rates() if rate.name == "Réduit")
    edit = EnrolmentEdit(category_id=reduced_rate.category_id)

    quote = app.dues.save_enrolment(SaveEnrolment(party_ids=(anne,), year=2027, edit=edit))

    assert quote.after == 25  # the price of « Réduit »
    assert load_enrolment(app, anne, 2027) is None


def test_a_role_without_money_rights_can_discount_an_unpaid_due_but_not_a_paid_one(
    app: Application, club: DanceClub
) -> None:
    anne = add_person(app, "Anne Roy")
    free = Discount(percent=100, year=2026)
    app.store.role = Role.SECRETARIAT

    save_discount(app, (anne,), 2026, free)
    # Bea has paid. Her record refuses too, even when the question about her due is answered.
    with pytest.raises(UserError, match="ne permet pas"):
        save_discount(app, (club.bea,), 2026, free)
    with pytest.raises(UserError, match="ne permet pas"), answering(lambda _question: True):
        give_discount(app, club.bea, free)
    assert club.asked(anne) == {2026: 0}
    assert club.asked() == {2026: 370}


def test_lowering_a_due_below_its_held_cheque_gives_a_notice(app: Application, club: DanceClub) -> None:
    jade = club.add_member_with_held_cheque()
    notices: list[str] = []
    app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))

    edit = EnrolmentEdit(removed_ids=frozenset({club.licence}))
    app.dues.save_enrolment(
        SaveEnrolment(party_ids=(jade,), year=2026, edit=edit, lowerings={club.licence: Decimal(50)})
    )

    assert "Jade Abel dépassent de 50,00 € la somme due" in " ".join(" ".join(notices).split())
