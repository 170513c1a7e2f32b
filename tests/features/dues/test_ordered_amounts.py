"""Test that an order's list of members sets what is owed, in any order of files, on time or late."""

from datetime import date
from decimal import Decimal
from typing import Any

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.models import Due, Enrolment, EnrolmentActivity
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.rows import RateAnswer
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.models import Activity, Category
from secretariat.features.members.rules.members import State
from tests.helpers.services.online_club import Club
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_payments_list, import_members_list
from tests.helpers.services.privacy_sample import find_values_in_tables
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.release

DAY = date(2026, 9, 14)
RATES = {
    name: RateAnswer(name=name, amount=Decimal(price))
    for name, price in (("Adhésion", 15), ("Yoga", 180), ("Prix libre", 10))
}


def build_order(
    reference: int, rate: str, price: int, name: str = "Alice Renaud", day: date = DAY, **more: Any
) -> SampleOrder:
    return SampleOrder(reference, day, name, [OrderedMember(name, rate, price, **more)])


def read_rates_and_activities(club: Club, year: int = 2026) -> list[tuple[str, str | None]]:
    """Return the rate of each enrolment, once with each of its activities."""
    query = select(Category.name, Activity.name).select_from(Enrolment).join(Category).where(Enrolment.year == year)
    query = query.outerjoin(EnrolmentActivity).outerjoin(Activity).order_by(Enrolment.id, Activity.name)
    with club.app.store.read() as unit:
        return [(rate, activity) for rate, activity in unit.session.execute(query)]


def import_payment_with_code(club: Club, paid_order: SampleOrder) -> None:
    header, line = build_payments_list(paid_order).decode().splitlines()
    club.bank.import_file(f"{header};Code Promo;Montant du code promo\n{line};AMI;20,00\n".encode())
    club.accept_proposals()


@pytest.fixture
def club(app: Application) -> Club:
    return Club(app)


@pytest.mark.parametrize("year", [2026, 2027], ids=["on-time", "late"])
@pytest.mark.parametrize(
    "files",
    [
        ("membership", "class", "payments"),
        ("class", "membership", "payments"),
        ("membership", "payments", "class"),
        ("class", "payments", "membership"),
        ("payments", "membership", "class"),
    ],
    ids="-".join,
)
def test_order_from_a_second_campaign_becomes_an_activity(club: Club, files: tuple[str, ...], year: int) -> None:
    orders = {"membership": build_order(1, "Adhésion", 15), "class": build_order(2, "Yoga", 180, promo=18)}
    club.go_to(year, 11, 25)

    # Each file is imported twice, which must change nothing.
    for file in files * 2:
        if file == "payments":
            club.import_payments(*orders.values())
            club.accept_proposals()
        else:
            club.import_members(orders[file], rates=RATES)

    assert club.dues() == {"Alice": (177, 177)}
    assert club.dues(2027) == {}
    assert club.figures() == {"HelloAsso": 177, "Cotisations": 177}
    assert read_rates_and_activities(club) == [("Adhésion", "Yoga")]


def test_two_classes_of_one_order_are_no_duplicate(club: Club) -> None:
    both = build_order(1, "Adulte", 120)
    pilates = OrderedMember("Alice Renaud", "Pilates", 90)
    report = club.import_members(both._replace(members=[*both.members, pilates]))
    assert report.doubtful == 0
    assert report.warnings == 0
    assert club.dues() == {"Alice": (210, 210)}

    club.import_members(both._replace(members=[*both.members, pilates._replace(status="Remboursé")]))
    assert club.figures() == {"HelloAsso": 120, "Cotisations": 120}


def test_class_is_owed_from_its_own_order_when_imported_late(club: Club) -> None:
    club.go_to(2027, 11, 25)
    orders = build_order(1, "Adulte", 120), build_order(2, "Yoga", 180, day=date(2027, 1, 10))
    assert_undoable(club.app, lambda: club.import_members(*orders))
    with club.app.store.read() as unit:
        for day in (date(2026, 12, 31), date(2027, 1, 10)):
            balances = BalanceSql(Due, day)
            assert unit.session.scalars(balances.select(balances.balance)).all() == [0]


def test_renewal_of_only_the_second_class_owes_only_that(club: Club) -> None:
    club.import_members(build_order(1, "Adulte", 120), build_order(2, "Enfant", 80))
    club.go_to(2027, 9, 25)
    club.import_members(build_order(3, "Enfant", 80, day=date(2027, 9, 14)))
    assert club.dues() == {"Alice": (200, 200)}
    assert club.dues(2027) == {"Alice": (80, 80)}


def test_class_adds_to_a_membership_paid_at_the_desk(club: Club) -> None:
    party_id = club.add_adult("Alice", "Renaud")
    club.app.dues.record_payment(
        RecordPayment(party_id=party_id, paid_on=DAY, amount=Decimal(120), method=PaymentMethod.CASH)
    )
    club.import_members(build_order(1, "Yoga", 180))
    assert club.dues() == {"Alice": (300, 300)}


def test_same_membership_ordered_twice_becomes_a_credit_with_a_warning(club: Club) -> None:
    report = club.import_members(build_order(1, "Adulte", 120), build_order(2, "Adulte", 120))
    assert club.figures() == {"HelloAsso": 240, "Cotisations": 120, "credits": 120}
    assert "deux fois" in " ".join(report.problems())


@pytest.mark.parametrize("rest", ["Adulte", "Solde"])
def test_low_amount_is_a_deposit_until_the_rest_is_ordered(club: Club, rest: str) -> None:
    report = club.import_members(build_order(1, "Adulte", 50), build_order(2, "Adulte", 50, "Marc Tessier"))
    assert [question.rate for question in report.season.deposit_questions] == ["Adulte"]

    club.import_members(build_order(3, rest, 70))
    assert club.dues() == {"Alice": (120, 120), "Marc": (120, 50)}


def test_low_amount_is_the_price_once_the_user_has_said_so(club: Club) -> None:
    club.import_members(build_order(1, "Adulte", 100), full_prices={"Adulte": True})
    report = club.import_members(build_order(2, "Adulte", 100, "Marc Tessier"))
    assert report.season.deposit_questions == ()
    assert club.dues() == {"Alice": (100, 100), "Marc": (100, 100)}


def test_free_price_is_the_amount_that_each_member_chose(club: Club) -> None:
    club.import_members(build_order(1, "Prix libre", 5), build_order(2, "Prix libre", 40, "Marc Tessier"), rates=RATES)
    assert club.dues() == {"Alice": (5, 5), "Marc": (40, 40)}


def test_order_leaves_owed_an_activity_that_it_does_not_mention(club: Club) -> None:
    listed = "Nom;Prénom;Tarif;Activités\nRenaud;Alice;Adulte;Piano\n".encode()
    import_members_list(club.app, listed, activities={"Piano": RateAnswer(name="Piano", amount=Decimal(150))})
    club.import_members(build_order(1, "Adulte", 120, promo=20), lowers_dues=True)
    assert club.dues() == {"Alice": (250, 100)}


def test_list_of_members_reprices_a_due_that_the_same_order_already_paid(club: Club) -> None:
    club.add_adult("Alice", "Renaud")
    paid_order = build_order(1, "Enfant", 80, options={"Piano": 150})
    club.import_payments(paid_order)
    club.accept_proposals()
    club.import_members(paid_order)
    assert club.dues() == {"Alice": (230, 230)}


@pytest.mark.parametrize(
    ("member", "dues"),
    [("Alice Renaud", {"Alice": (100, 100)}), ("Marc Tessier", {"Alice": (120, 0), "Marc": (100, 100)})],
)
def test_code_in_the_list_of_payments_is_a_discount_of_the_orders_member(
    club: Club, member: str, dues: dict[str, tuple[int, int]]
) -> None:
    club.add_adult("Alice", "Renaud")
    paid_order = build_order(1, "Adulte", 120, member, promo=20)._replace(payer="Alice Renaud")
    import_payment_with_code(club, paid_order)
    assert club.dues() == {"Alice": (100, 100)}

    club.import_members(paid_order)
    assert club.dues() == dues


def test_discount_of_a_code_ends_when_its_match_is_undone(club: Club) -> None:
    club.add_adult("Alice", "Renaud")
    import_payment_with_code(club, build_order(1, "Adulte", 120, promo=20))
    club.app.undo()
    assert club.dues() == {"Alice": (120, 0)}


def test_last_seasons_list_does_not_change_this_seasons_enrolment(club: Club) -> None:
    import_members_list(club.app, "Nom;Prénom;Tarif;Date d'adhésion\nRenaud;Alice;Adulte;01/09/2026\n".encode())
    club.go_to(2027, 11, 25)
    club.app.dues.enrol([club.find("Alice")], 2027)
    club.import_members(build_order(1, "Enfant", 80, options={"Piano": 150}))
    assert club.dues() == {"Alice": (230, 230)}
    assert club.dues(2027) == {"Alice": (120, 0)}


def test_last_seasons_list_enrols_somebody_whom_this_seasons_list_added(club: Club) -> None:
    club.go_to(2027, 11, 25)
    club.import_members(build_order(2, "Adulte", 120, day=date(2027, 9, 14), options={"Piano": 150}))
    club.import_members(build_order(1, "Enfant", 80))
    assert club.dues() == {"Alice": (80, 80)}
    assert club.dues(2027) == {"Alice": (270, 270)}


@pytest.mark.parametrize(("wrong", "right"), [(2026, 2027), (2027, 2026)])
def test_list_imported_again_for_the_right_season_moves_its_orders(club: Club, wrong: int, right: int) -> None:
    club.go_to(2027, 6, 25)
    june = build_order(1, "Adulte", 120, day=date(2027, 6, 20), options={"Piano": 150}, promo=20)
    club.import_members(june, year=wrong)
    club.import_payments(june)

    assert_undoable(club.app, lambda: club.import_members(june, year=right))
    assert club.dues(wrong) == {}
    assert club.dues(right) == {"Alice": (250, 250)}
    assert len(club.app.dues.payments()) == 1
    assert club.bank.unmatched_lines() == ()


def test_order_of_an_erased_member_does_not_recreate_the_record(club: Club) -> None:
    members = [OrderedMember("Tugdual Kervadec", "Adulte", 120), OrderedMember("Alice Renaud", "Adulte", 120)]
    couple = SampleOrder(1, DAY, "Alice Renaud", members)
    club.import_members(couple)
    party_id = club.find("Tugdual")
    club.app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=club.app.today))
    club.app.anonymise([party_id])

    report = club.import_members(couple, build_order(2, "Adulte", 120, "Nina Neuve"))
    assert (report.to_create, report.refused) == (1, 1)
    assert "anonymisée" in report.lines[0].summary
    assert list(club.dues().values()) == [(120, 120)] * 3
    assert not find_values_in_tables(club.app, ("Kervadec",))
