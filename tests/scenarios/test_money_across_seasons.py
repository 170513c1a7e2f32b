"""Test, with hand-worked figures, the cases where the way that facts were entered once changed the accounts."""

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.core.questions import answering
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind
from secretariat.features.dues.commands import EditPayment
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.ledger.queries.accounts import load_account_balances
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AccountingBasis, PaymentMethod
from secretariat.features.members.models import Membership
from tests.helpers.histories.facts import (
    AgreedLowering,
    Deposit,
    Enrol,
    Fact,
    HoldDinner,
    Join,
    Leave,
    OpenSeason,
    Pay,
    PayPlace,
    RefundAdvance,
    RefundPlace,
)
from tests.helpers.histories.figures import Figures, read_figures
from tests.helpers.histories.files import (
    AcceptProposals,
    MembersFile,
    PaymentsFile,
    Reconcile,
    StatementFile,
    StatementLine,
    TicketsFile,
)
from tests.helpers.histories.invoices import Bill, Sell
from tests.helpers.histories.locks import Lock
from tests.helpers.histories.mistakes import (
    Mistake,
    PaymentTwice,
    WrongAgreedAmount,
    WrongDinnerPrice,
    WrongPayment,
    WrongPriceList,
)
from tests.helpers.histories.treasurer import FIRST_DAY, READING_DAY, RENEWAL_DAY, Bookkeeping, Debt, Treasurer
from tests.helpers.histories.ways import enter_on
from tests.helpers.services.online_orders import OrderedMember, SampleOrder

pytestmark = pytest.mark.gate

BEA = "Bea Noel"
LOU = "Lou Marin"
MIA = "Mia Marin"
NOVEMBER = date(2027, 11, 5)
OCTOBER = date(2027, 10, 5)
JOINING = Join(FIRST_DAY, BEA, 2026, "Adulte")

on_time_and_late = pytest.mark.parametrize("today", [date(2027, 7, 1), READING_DAY], ids=["on time", "late"])


@pytest.fixture
def treasurer(app: Application) -> Treasurer:
    return Treasurer(app, Bookkeeping(AccountingBasis.CASH, closes_in_december=False))


def enter_facts(treasurer: Treasurer, *facts: Fact) -> None:
    for fact in facts:
        enter_on(treasurer, fact.day, fact)


def build_payment(day: date, amount: int, year: int | None) -> Pay:
    return Pay(day, day.toordinal(), BEA, Decimal(amount), PaymentMethod.CASH, year)


def build_wrong_prices(*, rise: int, typed_rise: int) -> WrongPriceList:
    return WrongPriceList(OpenSeason(RENEWAL_DAY, rise), OpenSeason(RENEWAL_DAY, typed_rise), 2027)


def correct_after(treasurer: Treasurer, mistake: Mistake, *facts: Fact) -> Figures:
    """Make a mistake, enter later facts, correct it the next spring, and read the figures."""
    treasurer.go_to(mistake.fact.day)
    mistake.make(treasurer)
    enter_facts(treasurer, *facts)

    treasurer.go_to(date(2028, 4, 1))
    mistake.correct(treasurer)
    return read_figures(treasurer)


def pay_for_the_wrong_season(treasurer: Treasurer, amount: int) -> None:
    treasurer.go_to(OCTOBER)
    mistake = WrongPayment(build_payment(OCTOBER, amount, 2027), "year", 2026)
    mistake.make(treasurer)
    mistake.correct(treasurer)


def test_an_advance_that_is_moved_to_a_season_enrols_for_it(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 60, 2026))

    pay_for_the_wrong_season(treasurer, 60)

    assert read_figures(treasurer)["season 2027, received"] == 60


@pytest.mark.parametrize("is_corrected", [False, True], ids=["right at once", "corrected"])
def test_a_payment_does_not_enrol_for_a_season_that_an_earlier_advance_covers(
    treasurer: Treasurer, is_corrected: bool
) -> None:
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 120, 2026))

    if is_corrected:
        pay_for_the_wrong_season(treasurer, 45)
    else:
        enter_facts(treasurer, build_payment(OCTOBER, 45, 2027))

    figures = read_figures(treasurer)
    assert figures["report 2027, advances"] == 105
    assert "season 2027, asked" not in figures


def test_an_advance_pays_a_household_due_only_from_the_day_its_member_shares_it(app: Application) -> None:
    treasurer = Treasurer(app, Bookkeeping(AccountingBasis.CASH, closes_in_december=True))
    enter_facts(
        treasurer,
        Join(FIRST_DAY, LOU, 2026, "Foyer"),
        Join(FIRST_DAY, MIA, 2026, "Foyer", housemate=LOU),
        Pay(FIRST_DAY, 1, LOU, Decimal(55), PaymentMethod.CASH, 2026),
        Enrol(OCTOBER, "Mia Marin", 2027, starts=("Jazz",)),
    )
    renewed_on = date(2028, 2, 1)

    enter_facts(treasurer, Enrol(renewed_on, LOU, 2027))

    assert [debt.balance for debt in app.dues.debts(date(2027, 12, 31))] == [320]
    assert [debt.balance for debt in app.dues.debts(renewed_on)] == [285]


def test_a_locked_cheque_that_the_statement_shows_to_be_a_transfer_stays_at_the_bank(treasurer: Treasurer) -> None:
    transfer = replace(build_payment(FIRST_DAY, 60, 2026), method=PaymentMethod.TRANSFER)
    lines = (StatementLine(FIRST_DAY, "VIR BEA NOEL", transfer.amount, transfer.number),)
    enter_facts(treasurer, JOINING)

    correct_after(
        treasurer,
        WrongPayment(transfer, "method", PaymentMethod.CHEQUE),
        Lock(OCTOBER, date(2027, 8, 31)),
        StatementFile(NOVEMBER, lines),
        Reconcile(NOVEMBER, lines),
    )

    assert treasurer.find_payment(transfer.number).method is PaymentMethod.TRANSFER
    assert treasurer.bank.unmatched_lines() == ()
    with treasurer.app.store.read() as unit:
        balances = load_account_balances(unit.session, READING_DAY)
    assert {id_: balance for id_, balance in balances.items() if balance} == {treasurer.account_id: 5060}


def test_a_payment_that_is_moved_to_a_paid_season_still_pays_an_older_debt(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING, build_payment(date(2027, 9, 5), 60, 2027))

    pay_for_the_wrong_season(treasurer, 45)

    assert read_figures(treasurer)["season 2026, received"] == 45


@pytest.mark.parametrize(
    "mistake",
    [
        WrongPayment(build_payment(OCTOBER, 25, 2027), "amount", Decimal(50)),
        PaymentTwice(build_payment(OCTOBER, 25, 2027)),
    ],
    ids=["amount doubled", "entered twice"],
)
@pytest.mark.parametrize("is_ticked", [False, True])
def test_a_later_payment_returns_to_its_season_when_an_earlier_one_is_corrected(
    treasurer: Treasurer, mistake: Mistake, is_ticked: bool
) -> None:
    enter_facts(treasurer, JOINING)

    figures = correct_after(treasurer, mistake, replace(build_payment(NOVEMBER, 40, 2027), is_ticked=is_ticked))

    assert (figures["season 2026, received"], figures["season 2027, received"]) == (5, 60)


def test_payment_moved_to_another_member_no_longer_pays_the_event_place_it_was_allocated_to(
    treasurer: Treasurer,
) -> None:
    dinner = HoldDinner(FIRST_DAY, "Repas", FIRST_DAY, Decimal(25), (LOU,))
    enter_facts(treasurer, JOINING, replace(JOINING, name=LOU, rate="Foyer"), dinner)

    figures = correct_after(treasurer, WrongPayment(build_payment(FIRST_DAY, 60, None), "name", LOU))

    assert (figures["season 2026, Bea Noel, paid"], figures["Repas, Lou Marin, left"]) == (60, 25)


def test_season_deduced_from_the_payment_date_follows_the_corrected_date(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING)

    figures = correct_after(treasurer, WrongPayment(build_payment(OCTOBER, 40, None), "day", date(2026, 10, 5)))

    assert figures["season 2027, received"] == 40


def test_payment_equal_to_the_corrected_price_renews_the_member(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING)

    figures = correct_after(
        treasurer,
        build_wrong_prices(rise=0, typed_rise=5),
        Join(OCTOBER, LOU, 2027, "Adulte"),
        build_payment(OCTOBER, 60, None),
    )

    assert figures["season 2027, received"] == 60


def test_a_held_cheque_covers_a_corrected_price(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING)
    cheque = replace(build_payment(OCTOBER, 70, 2027), method=PaymentMethod.CHEQUE, held_until=NOVEMBER)

    correct_after(treasurer, build_wrong_prices(rise=10, typed_rise=5), cheque)

    dues = treasurer.app.dues.member_dues(treasurer.member_ids[BEA])
    assert {due.year: due.held for due in dues} == {2026: 0, 2027: 70}


def test_a_renewal_dates_from_the_payment_that_is_moved_to_it(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING)

    correct_after(
        treasurer, WrongPayment(build_payment(OCTOBER, 25, 2027), "year", 2026), build_payment(NOVEMBER, 10, 2027)
    )

    assert [debt.balance for debt in treasurer.app.dues.debts(OCTOBER) if debt.year == 2027] == [35]


def test_a_renewal_ends_with_its_mistaken_payment_even_after_new_prices(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING, OpenSeason(RENEWAL_DAY, 0))

    with answering(lambda question: question.alternative.startswith("Appliquer")):
        figures = correct_after(
            treasurer, WrongPayment(build_payment(OCTOBER, 25, 2026), "year", 2027), OpenSeason(NOVEMBER, 10)
        )

    assert "season 2027, asked" not in figures


def test_corrected_agreed_amount_counts_before_a_class_added_later(treasurer: Treasurer) -> None:
    mistake = WrongAgreedAmount(replace(JOINING, amount=Decimal(170)), excess=100)

    figures = correct_after(treasurer, mistake, Enrol(RENEWAL_DAY, BEA, 2026, starts=("Jazz",)))

    assert figures["report 2026, owed"] == 470


def test_corrected_ticket_price_changes_the_year_before_the_place_was_refunded(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 60, 2026))
    price = Decimal(25)
    mistake = WrongDinnerPrice(HoldDinner(FIRST_DAY, "Repas", FIRST_DAY, price, (BEA,)), 52)

    figures = correct_after(
        treasurer, mistake, PayPlace(OCTOBER, "Repas", BEA, price), RefundPlace(NOVEMBER, "Repas", BEA, price)
    )

    assert figures["report 2026, owed"] == 25


@pytest.mark.parametrize("price", [0, 20, 52])
def test_automatic_allocation_to_an_event_place_follows_its_corrected_price(treasurer: Treasurer, price: int) -> None:
    enter_facts(treasurer, JOINING)
    mistake = WrongDinnerPrice(HoldDinner(FIRST_DAY, "Repas", FIRST_DAY, Decimal(25), (BEA,)), price)

    figures = correct_after(treasurer, mistake, build_payment(RENEWAL_DAY, 100, 2026))

    assert (figures["Repas, Bea Noel, paid"], figures["report 2026, advances"]) == (25, 15)


def test_a_class_ordered_last_season_is_not_owed_with_the_next_order(treasurer: Treasurer) -> None:
    first = SampleOrder(1, FIRST_DAY, BEA, [OrderedMember(BEA, "Adulte", 60, {"Jazz": 300})])
    second = SampleOrder(2, OCTOBER, BEA, [OrderedMember(BEA, "Adulte", 60)])

    enter_facts(treasurer, MembersFile(FIRST_DAY, 2026, (first,)), MembersFile(OCTOBER, 2027, (second,)))

    assert read_figures(treasurer)["season 2027, asked"] == 60


def test_an_extra_transfer_of_march_that_is_found_late_enrols_for_no_season(treasurer: Treasurer) -> None:
    line = StatementLine(date(2027, 3, 13), "VIR BEA NOEL COTISATION", Decimal(45))

    enter_facts(
        treasurer,
        JOINING,
        build_payment(FIRST_DAY, 60, 2026),
        StatementFile(OCTOBER, (line,)),
        AcceptProposals(OCTOBER),
    )

    figures = read_figures(treasurer)
    assert figures["report 2026, advances"] == 45
    assert "season 2027, asked" not in figures


def test_corrected_season_price_changes_the_year_before_a_class_was_added(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 60, 2026))
    treasurer.go_to(RENEWAL_DAY)
    mistake = build_wrong_prices(rise=10, typed_rise=5)
    mistake.make(treasurer)
    enter_facts(treasurer, build_payment(RENEWAL_DAY, 70, 2027), Enrol(OCTOBER, BEA, 2027, starts=("Jazz",)))

    mistake.correct(treasurer)

    figures = read_figures(treasurer)
    assert figures["report 2026, dues of the next season"] == 70
    assert figures["season 2027, asked"] == 380


def test_a_newcomer_who_stops_a_class_before_her_season_has_an_advance_from_then(treasurer: Treasurer) -> None:
    joining = Join(RENEWAL_DAY, BEA, 2027, "Adulte", ("Jazz",))
    stop = Enrol(
        date(2027, 7, 10), BEA, 2027, stops=("Jazz",), lowerings=(AgreedLowering("Jazz", LoweringChoice.WEEKS),)
    )

    for fact in (joining, build_payment(RENEWAL_DAY, 360, 2027), stop):
        enter_on(treasurer, READING_DAY, fact)

    assert read_figures(treasurer)["report 2026, advances"] == 300


@on_time_and_late
def test_a_newcomer_of_july_for_next_season_is_a_member_from_september(treasurer: Treasurer, today: date) -> None:
    enter_facts(treasurer, JOINING)

    enter_on(treasurer, today, Join(date(2027, 7, 1), LOU, 2027, "Adulte"))

    with treasurer.app.store.read() as unit:
        joined_on = unit.session.scalar(select(Membership.joined_on).filter_by(party_id=treasurer.member_ids[LOU]))
    assert joined_on == date(2027, 9, 1)


@on_time_and_late
def test_a_newcomer_for_next_season_is_a_guest_at_a_dinner_of_july(treasurer: Treasurer, today: date) -> None:
    day = date(2027, 7, 1)

    for fact in (JOINING, Join(day, LOU, 2027, "Adulte"), HoldDinner(day, "Gala", day, Decimal(25), (BEA, LOU))):
        enter_on(treasurer, today, fact)

    assert [treasurer.find_place("Gala", name).price for name in (BEA, LOU)] == [25, 30]


def accept_transfer(treasurer: Treasurer, today: date, day: date, amount: int) -> None:
    line = StatementLine(day, "VIR BEA NOEL COTISATION", Decimal(amount))
    enter_facts(treasurer, StatementFile(today, (line,)), AcceptProposals(today))


@on_time_and_late
def test_dues_paid_again_in_april_before_any_renewal_are_an_advance(treasurer: Treasurer, today: date) -> None:
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 60, 2026))

    accept_transfer(treasurer, today, date(2027, 4, 13), 60)

    assert read_figures(treasurer)["report 2026, advances"] == 60


@on_time_and_late
def test_dues_paid_again_in_april_after_others_have_renewed_are_a_renewal(treasurer: Treasurer, today: date) -> None:
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 60, 2026), Join(FIRST_DAY, LOU, 2026, "Adulte"))
    enter_on(treasurer, today, Enrol(date(2027, 4, 2), LOU, 2027))

    accept_transfer(treasurer, today, date(2027, 4, 13), 60)

    assert read_figures(treasurer)["season 2027, received"] == 60


@on_time_and_late
def test_a_transfer_of_january_does_not_pay_a_renewal_of_june_first(treasurer: Treasurer, today: date) -> None:
    enter_facts(treasurer, JOINING, Enrol(RENEWAL_DAY, BEA, 2027, starts=("Licence",)))

    accept_transfer(treasurer, today, date(2027, 1, 13), 110)

    assert read_figures(treasurer)["season 2026, received"] == 60


@pytest.mark.parametrize("is_member", [False, True])
def test_a_ticket_bought_at_the_guest_price_leaves_nothing_to_refund(treasurer: Treasurer, is_member: bool) -> None:
    if is_member:
        enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 60, 2026))
    order = SampleOrder(1, FIRST_DAY, BEA, [OrderedMember(BEA, "Repas", 30)])

    enter_facts(
        treasurer, HoldDinner(FIRST_DAY, "Gala", RENEWAL_DAY, Decimal(25)), TicketsFile(FIRST_DAY, "Gala", (order,))
    )

    place = treasurer.find_place("Gala", BEA)
    assert (place.price, place.left) == (30, 0)


def build_family_order(*instalments: tuple[date, int]) -> SampleOrder:
    members = [OrderedMember(BEA, "Adulte", 60, {"Éveil": 200}), OrderedMember("Max Noel", "Adulte", 60)]
    return SampleOrder(2, OCTOBER, BEA, members, instalments=instalments)


def test_instalment_is_reallocated_when_another_order_moves_to_an_earlier_season(treasurer: Treasurer) -> None:
    yoga = SampleOrder(1, FIRST_DAY, BEA, [OrderedMember(BEA, "Yoga", 180)])
    family = build_family_order((OCTOBER, 160))
    enter_facts(
        treasurer,
        JOINING,
        build_payment(FIRST_DAY, 60, 2026),
        PaymentsFile(FIRST_DAY, (yoga,)),
        AcceptProposals(FIRST_DAY),
    )
    enter_facts(treasurer, PaymentsFile(OCTOBER, (family,)), MembersFile(OCTOBER, 2027, (family,)))

    enter_facts(treasurer, MembersFile(OCTOBER, 2026, (yoga,)))

    assert read_figures(treasurer)["season 2027, Bea Noel, paid"] == 160


def test_instalments_give_no_member_more_than_was_ordered_for_her(treasurer: Treasurer) -> None:
    family = build_family_order((OCTOBER, 160), (date(2027, 12, 5), 160))
    enter_facts(treasurer, Join(OCTOBER, BEA, 2027, "Adulte", ("Yoga",)))

    enter_facts(treasurer, PaymentsFile(READING_DAY, (family,)), MembersFile(READING_DAY, 2027, (family,)))

    assert read_figures(treasurer)["season 2027, Bea Noel, paid"] == 260


def order_yoga(day: date, year: int) -> MembersFile:
    return MembersFile(READING_DAY, year, (SampleOrder(7, day, BEA, [OrderedMember(BEA, "Yoga", 180)]),))


def order_membership(day: date, year: int) -> MembersFile:
    return MembersFile(READING_DAY, year, (SampleOrder(8, day, BEA, [OrderedMember(BEA, "Adulte", 60)]),))


def test_a_list_that_adds_members_and_payments_leaves_no_advance_beside_a_debt(treasurer: Treasurer) -> None:
    members = [OrderedMember(BEA, "Adulte", 60), OrderedMember("Max Noel", "Adulte", 60, {"Jazz": 300})]
    family = SampleOrder(2, OCTOBER, BEA, members, gift=15, instalments=[(OCTOBER, 210)])
    other = SampleOrder(3, OCTOBER, LOU, [OrderedMember(LOU, "Adulte", 60)])
    today = date(2027, 10, 12)
    enter_on(treasurer, today, order_yoga(today, 2027))
    enter_facts(treasurer, PaymentsFile(today, (family,)), AcceptProposals(today))

    # She answers that the campaign has no instalments, so this list records Lou's payment itself.
    enter_facts(treasurer, MembersFile(today, 2027, (family._replace(instalments=()), other)))

    assert read_figures(treasurer)["season 2027, received"] == 450


def test_a_membership_of_december_imported_after_a_class_of_january_is_owed_in_december(app: Application) -> None:
    treasurer = Treasurer(app, Bookkeeping(AccountingBasis.ACCRUAL, closes_in_december=True))

    enter_facts(treasurer, order_yoga(date(2027, 1, 4), 2026), order_membership(date(2026, 12, 28), 2026))

    figures = read_figures(treasurer)
    assert (figures["report 2026, Cotisations"], figures["report 2027, Cotisations"]) == (60, 180)


def test_a_class_ordered_alone_takes_the_rate_of_last_season_imported_after_it(treasurer: Treasurer) -> None:
    enter_facts(treasurer, order_yoga(OCTOBER, 2027), order_membership(FIRST_DAY, 2026))

    assert read_figures(treasurer)["season 2027, asked"] == 240


@on_time_and_late
def test_a_household_due_passes_to_the_member_who_stays(treasurer: Treasurer, today: date) -> None:
    enter_facts(treasurer, Join(FIRST_DAY, LOU, 2026, "Foyer"), Join(FIRST_DAY, MIA, 2026, "Foyer", housemate=LOU))

    enter_on(treasurer, today, Leave(date(2027, 5, 31), LOU))

    figures = read_figures(treasurer)
    assert figures.get("season 2026, Mia Marin, asked") == figures["season 2026, asked"] > 0


def test_a_part_payment_for_the_season_in_its_label_enrols_a_member_in_arrears(treasurer: Treasurer) -> None:
    line = StatementLine(OCTOBER, "VIR BEA NOEL COTISATION 2027-2028", Decimal(25))

    enter_facts(treasurer, JOINING, StatementFile(NOVEMBER, (line,)), Reconcile(NOVEMBER, (line,)))

    figures = read_figures(treasurer)
    assert (figures["season 2027, asked"], figures["season 2027, received"]) == (60, 25)


def test_a_renewal_misdated_before_its_season_is_owed_from_its_corrected_date(app: Application) -> None:
    treasurer = Treasurer(app, Bookkeeping(AccountingBasis.ACCRUAL, closes_in_december=True))
    enter_facts(treasurer, JOINING)

    figures = correct_after(treasurer, WrongPayment(build_payment(date(2028, 2, 6), 60, 2027), "day", date(2027, 7, 6)))

    assert figures["report 2028, Cotisations"] == 60


def test_advance_stops_paying_a_renewal_whose_date_is_corrected(treasurer: Treasurer) -> None:
    yoga = Enrol(date(2027, 7, 20), BEA, 2026, starts=("Yoga",))
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 100, 2026), yoga)

    figures = correct_after(treasurer, WrongPayment(build_payment(date(2028, 2, 6), 60, 2027), "day", date(2027, 7, 6)))

    assert (figures["season 2026, received"], figures["season 2027, received"]) == (100, 60)


def test_a_payment_changes_season_although_its_excess_was_refunded(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING)
    mistake = WrongPayment(build_payment(OCTOBER, 80, 2027), "year", 2026)

    figures = correct_after(
        treasurer, mistake, RefundAdvance(NOVEMBER, 1, BEA, OCTOBER, Decimal(20), PaymentMethod.CASH)
    )

    assert (figures.get("season 2026, received", 0), figures["season 2027, received"]) == (0, 60)


def test_a_corrected_price_counts_from_before_a_class_added_in_the_same_year(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING)
    mistake = build_wrong_prices(rise=0, typed_rise=5)

    figures = correct_after(
        treasurer, mistake, build_payment(OCTOBER, 100, 2027), Enrol(NOVEMBER, BEA, 2027, starts=("Jazz",))
    )

    assert (figures["season 2026, received"], figures["season 2027, received"]) == (40, 60)


def test_held_cheque_pays_the_event_place_again_once_a_duplicate_payment_is_corrected(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING, HoldDinner(FIRST_DAY, "Repas", FIRST_DAY, Decimal(25), (BEA,)))
    mistake = PaymentTwice(replace(build_payment(FIRST_DAY, 60, 2026), is_ticked=True))
    cheque = replace(
        build_payment(date(2027, 2, 1), 45, 2026), method=PaymentMethod.CHEQUE, held_until=date(2027, 6, 1)
    )
    yoga = Enrol(date(2027, 3, 1), BEA, 2026, starts=("Yoga",))
    deposit = Deposit(date(2027, 6, 1), 1, (cheque.number,))

    figures = correct_after(treasurer, mistake, cheque, yoga, build_payment(date(2027, 4, 1), 180, 2026), deposit)

    assert figures["report 2026, Événements"] == 25


def test_transfer_older_than_its_renewal_lets_the_advance_pay_that_renewal_at_once(treasurer: Treasurer) -> None:
    lines = (
        StatementLine(date(2027, 1, 5), "VIR BEA NOEL COTISATION 2026-2027", Decimal(100)),
        StatementLine(date(2027, 8, 28), "VIR BEA NOEL COTISATION 2027-2028", Decimal(110)),
    )
    renewal = Enrol(OCTOBER, BEA, 2027, starts=("Jazz",))
    enter_facts(treasurer, JOINING, renewal, StatementFile(NOVEMBER, lines), Reconcile(NOVEMBER, lines))
    closed_year = treasurer.app.ledger.report(2026)

    enter_facts(treasurer, Enrol(date(2027, 12, 1), BEA, 2027, starts=("Yoga",)))

    assert (closed_year.credits, closed_year.advance_dues) == (0, 150)
    assert treasurer.app.ledger.report(2026).advance_dues == 150


def test_renewal_stays_when_its_payment_leaves_and_a_locked_one_was_moved_to_it(treasurer: Treasurer) -> None:
    locked = WrongPayment(build_payment(date(2027, 7, 1), 60, 2027), "name", LOU)
    enter_facts(treasurer, JOINING, replace(JOINING, name=LOU), OpenSeason(RENEWAL_DAY, 0))
    treasurer.go_to(locked.fact.day)
    locked.make(treasurer)
    enter_facts(treasurer, Lock(date(2027, 9, 1), date(2027, 8, 31)))
    later = WrongPayment(replace(build_payment(OCTOBER, 20, 2027), name=LOU), "name", BEA)
    treasurer.go_to(OCTOBER)
    later.make(treasurer)

    locked.correct(treasurer)
    later.correct(treasurer)

    assert read_figures(treasurer)["season 2027, Bea Noel, paid"] == 60


def test_date_corrected_into_a_locked_season_says_which_season_the_payment_still_pays(treasurer: Treasurer) -> None:
    payment = build_payment(OCTOBER, 60, None)
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 60, 2026), Lock(OCTOBER, date(2027, 8, 31)), payment)
    command = EditPayment(id=treasurer.transaction_ids[payment.number], paid_on=date(2027, 3, 1))

    preview = treasurer.app.dues.preview_payment_edit(command)

    assert any(notice.startswith("La nouvelle date n’est pas en 2027") for notice in preview.consequences)


def test_renewal_stays_when_an_earlier_payment_is_corrected_to_pay_all_of_it(treasurer: Treasurer) -> None:
    enter_facts(treasurer, JOINING, replace(JOINING, name=LOU), build_payment(FIRST_DAY, 60, 2026))
    mistake = WrongPayment(build_payment(OCTOBER, 60, None), "name", LOU)

    figures = correct_after(treasurer, mistake, build_payment(NOVEMBER, 35, 2027))

    assert (figures["season 2027, Bea Noel, paid"], figures["report 2027, advances"]) == (60, 35)


def test_bank_line_cannot_pay_more_than_the_debt_that_it_names(treasurer: Treasurer) -> None:
    line = StatementLine(OCTOBER, "VIR BEA NOEL", Decimal(61))
    enter_facts(treasurer, JOINING, StatementFile(OCTOBER, (line,)))
    (row,) = treasurer.bank.unmatched_lines()
    share = BankLineShare(MatchKind.PAYMENT, line.amount, receivable_id=treasurer.find_receivable(Debt(BEA, 2026)).id)

    with pytest.raises(ValidationError, match="Vérifiez le montant"):
        treasurer.bank.match([MatchLine(line_id=row.id, shares=(share,))])


@pytest.mark.parametrize("is_late", [False, True], ids=["on time", "after the invoice"])
def test_payment_goes_to_the_oldest_debt_although_it_was_invoiced_since(treasurer: Treasurer, is_late: bool) -> None:
    dinner = HoldDinner(date(2026, 10, 1), "Repas", date(2026, 10, 1), Decimal(25), (BEA,))
    sale = Sell(date(2026, 11, 1), Debt(BEA, "Stage"), Decimal(90))
    payment = build_payment(date(2026, 12, 1), 10, None)
    invoice = Bill(date(2027, 1, 10), Debt(BEA, "Repas"), Taxation.OUTSIDE)
    enter_facts(treasurer, JOINING, build_payment(FIRST_DAY, 60, 2026), dinner, sale)

    if is_late:
        enter_facts(treasurer, invoice)
        enter_on(treasurer, invoice.day, payment)
    else:
        enter_facts(treasurer, payment, invoice)

    assert treasurer.find_place("Repas", BEA).paid == 10


@pytest.mark.parametrize(("payer", "paid_by"), [(LOU, "LOU MARIN (Mia Marin)"), (MIA, MIA)])
def test_excess_of_a_transfer_for_dues_that_two_sisters_hold_is_the_advance_that_was_proposed(
    treasurer: Treasurer, payer: str, paid_by: str
) -> None:
    sisters = (Join(FIRST_DAY, LOU, 2026, "Foyer"), Join(date(2026, 10, 7), MIA, 2026, "Foyer", housemate=LOU))
    renewals = (Enrol(OCTOBER, MIA, 2027), Enrol(NOVEMBER, LOU, 2027))
    line = StatementLine(NOVEMBER, f"VIR {payer.upper()} COTISATION 2027-2028", Decimal(100))
    enter_facts(treasurer, *sisters, *renewals, StatementFile(NOVEMBER, (line,)))
    (row,) = treasurer.bank.unmatched_lines()
    shares = row.proposals[0].shares
    assert [(share.name, share.amount) for share in shares] == [(MIA, 20), (LOU, 20), (MIA, 60)]

    treasurer.bank.match([MatchLine(line_id=row.id, shares=shares)])

    (payment,) = treasurer.list_advances(MIA)
    assert (payment.credit, payment.paid_by) == (60, paid_by)
