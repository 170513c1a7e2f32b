"""Test, on histories written by hand, that a mistake which other facts have followed is repaired by one correction."""

import shutil
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.db.store import Store
from secretariat.features.dues.commands import EditPayment
from secretariat.features.dues.rules.class_changes import LoweringChoice
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AccountingBasis, PaymentMethod
from tests.helpers.histories.facts import (
    AgreedLowering,
    Deposit,
    Enrol,
    Fact,
    GiveUpDebt,
    HoldDinner,
    Join,
    MergeClasses,
    OpenSeason,
    Pay,
    SetFamilyDiscount,
)
from tests.helpers.histories.figures import list_differences, read_figures
from tests.helpers.histories.files import MembersFile, Reconcile, StatementFile, StatementLine
from tests.helpers.histories.invoices import Bill, CancelInvoice
from tests.helpers.histories.locks import Lock
from tests.helpers.histories.mistakes import MemberTwice, Mistake, WrongPayment, WrongPriceList, WrongRate
from tests.helpers.histories.treasurer import (
    FAMILY_DISCOUNTS,
    FIRST_DAY,
    READING_DAY,
    RENEWAL_DAY,
    Bookkeeping,
    Debt,
    Treasurer,
    follows_family_discount,
)
from tests.helpers.histories.ways import enter_on
from tests.helpers.services.online_orders import OrderedMember, SampleOrder
from tests.helpers.setup_cache import skip_file_checks

LOU = "Lou Marin"
MIA = "Mia Marin"
BEA = "Bea Noel"
JULY = date(2027, 7, 10)
SEPTEMBER = date(2027, 9, 10)
NOVEMBER = date(2027, 11, 10)
FEBRUARY = date(2028, 2, 10)
MARCH = date(2028, 3, 10)
OPENING = OpenSeason(RENEWAL_DAY, 0)
CASH = PaymentMethod.CASH

Files = tuple[Treasurer, Treasurer]


@pytest.fixture
def files(app: Application, empty_file: Path, tmp_path: Path) -> Iterator[Files]:
    """Yield two files of one club, whose accounts close in December."""
    with skip_file_checks():
        store = Store.open(shutil.copy(empty_file, tmp_path / "other.secretariat"), actor="Camille Morel")
    store.stop_background_checkpoints()
    other = Application(store)
    bookkeeping = Bookkeeping(AccountingBasis.ACCRUAL, closes_in_december=True)

    yield Treasurer(app, bookkeeping), Treasurer(other, bookkeeping)

    with skip_file_checks():
        other.close_without_backup()


def correct_at_the_end(files: Files, facts: Sequence[Fact | Mistake]) -> Treasurer:
    """Enter the facts in one file and their mistakes in the other, check that both agree, and return the second."""
    careful, careless = files
    with answering(follows_family_discount):
        for step in facts:
            fact = step.fact if isinstance(step, Mistake) else step
            enter_on(careful, fact.day, fact)
            careless.go_to(fact.day)
            (step.make if isinstance(step, Mistake) else step.enter)(careless)

        careless.go_to(READING_DAY)
        for step in facts:
            if isinstance(step, Mistake):
                step.correct(careless)

    assert list_differences(read_figures(careful), read_figures(careless)) == []
    return careless


def get_asked(treasurer: Treasurer, name: str, year: int = 2027) -> Decimal | None:
    due = treasurer.find_due(name, year)
    return None if due is None else due.called


def mistype_prices(error: int) -> WrongPriceList:
    return WrongPriceList(OPENING, replace(OPENING, rise=error), 2027)


def order(day: date, name: str, year: int = 2027, promo: int = 0, **options: int) -> MembersFile:
    return MembersFile(day, year, (SampleOrder(1, day, name, [OrderedMember(name, "Adulte", 60, options, promo)]),))


@pytest.mark.parametrize("error", [-5, 5])
def test_a_corrected_price_reaches_the_class_added_to_an_agreed_amount(files: Files, error: int) -> None:
    facts = [
        mistype_prices(error),
        Join(SEPTEMBER, LOU, 2027, "Adulte", ("Yoga",), amount=Decimal(170)),
        Enrol(NOVEMBER, LOU, 2027, starts=("Jazz",)),
        Enrol(FEBRUARY, LOU, 2027, starts=("Licence",)),
        Enrol(MARCH, LOU, 2027, stops=("Jazz",), lowerings=(AgreedLowering("Jazz", LoweringChoice.NOTHING),)),
    ]

    assert get_asked(correct_at_the_end(files, facts), LOU) == 170 + 300 + 50


def test_a_corrected_price_keeps_an_amount_agreed_before_the_season_and_entered_late(files: Files) -> None:
    _careful, treasurer = files
    mistake = mistype_prices(5)
    treasurer.go_to(date(2027, 8, 30))
    mistake.make(treasurer)
    Join(JULY, LOU, 2027, "Adulte", amount=Decimal(170)).enter(treasurer)

    mistake.correct(treasurer)

    assert get_asked(treasurer, LOU) == 170


def test_a_corrected_price_keeps_an_agreed_amount_and_moves_one_that_was_lowered_later(files: Files) -> None:
    facts = [
        mistype_prices(5),
        Join(SEPTEMBER, LOU, 2027, "Adulte", ("Yoga",), amount=Decimal(170)),
        Join(SEPTEMBER, BEA, 2027, "Adulte", ("Yoga",)),
        GiveUpDebt(FEBRUARY, BEA, 2027, Decimal(100)),
        GiveUpDebt(FEBRUARY, LOU, 2027, Decimal(20)),
    ]

    treasurer = correct_at_the_end(files, facts)

    assert (get_asked(treasurer, LOU), get_asked(treasurer, BEA)) == (170 - 20, 60 + 180 - 100)


@pytest.mark.parametrize(("error", "promo"), [(-5, 0), (5, 10)])
def test_a_corrected_price_reaches_the_classes_that_an_order_does_not_name(
    files: Files, error: int, promo: int
) -> None:
    facts = [
        mistype_prices(error),
        Join(SEPTEMBER, LOU, 2027, "Adulte", ("Yoga", "Jazz")),
        order(FEBRUARY, LOU, promo=promo, Jazz=300),
        Enrol(MARCH, LOU, 2027, starts=("Licence",)),
    ]

    assert get_asked(correct_at_the_end(files, facts), LOU) == 60 + 300 - promo + 180 + 50


def test_a_corrected_price_counts_the_lasting_discount_of_a_member_whom_an_order_renewed(files: Files) -> None:
    facts = [Join(FIRST_DAY, LOU, 2026, "Adulte", ("Yoga",), percent_off=10), mistype_prices(5), order(JULY, LOU)]

    assert get_asked(correct_at_the_end(files, facts), LOU) == 60 + 162


def test_a_corrected_family_discount_reaches_what_follows_an_agreed_amount(files: Files) -> None:
    rule = SetFamilyDiscount(RENEWAL_DAY, 2027, FAMILY_DISCOUNTS[1])
    facts = [
        OPENING,
        WrongPriceList(rule, replace(rule, rule=None), 2027),
        Join(SEPTEMBER, LOU, 2027, "Adulte", ("Yoga",), amount=Decimal(170)),
        Join(SEPTEMBER, MIA, 2027, "Adulte", ("Jazz",), housemate=LOU),
        Enrol(FEBRUARY, LOU, 2027, starts=("Licence",)),
    ]

    assert get_asked(correct_at_the_end(files, facts), LOU) == 170 - 36 + 50


def test_a_merge_can_cancel_the_due_of_a_duplicate_whose_real_debt_a_credit_note_ended(files: Files) -> None:
    debt = Debt(LOU, 2027)
    facts = [
        OPENING,
        MemberTwice(Join(SEPTEMBER, LOU, 2027, "Adulte", ("Yoga",))),
        Bill(NOVEMBER, debt, Taxation.OUTSIDE),
        CancelInvoice(FEBRUARY, debt, is_still_owed=False),
    ]

    treasurer = correct_at_the_end(files, facts)
    assert get_asked(treasurer, LOU) is None

    (merge,) = treasurer.app.merge.merges()
    treasurer.app.merge.unmerge(merge.id)
    assert [(debt.name, debt.balance) for debt in treasurer.app.dues.debts(READING_DAY)] == [("Lou Doublon", 240)]


def test_a_wrong_rate_that_an_order_replaces_is_corrected_in_the_year_of_the_enrolment(files: Files) -> None:
    facts = [OPENING, WrongRate(Join(SEPTEMBER, LOU, 2027, "Adulte"), "Soutien"), order(FEBRUARY, LOU, Jazz=300)]

    treasurer = correct_at_the_end(files, facts)

    assert [debt.balance for debt in treasurer.app.dues.debts(date(2027, 12, 31))] == [60]


def test_a_family_payment_beside_a_held_cheque_is_shared_again_with_that_cheque(files: Files) -> None:
    noe = "Noe Marin"
    day = date(2026, 9, 12)
    held = Pay(FIRST_DAY, 1, MIA, Decimal(120), PaymentMethod.CHEQUE, 2026, True, date(2026, 10, 16), (LOU,))
    facts = [
        Join(FIRST_DAY, LOU, 2026, "Adulte"),
        Join(FIRST_DAY, MIA, 2026, "Adulte", housemate=LOU),
        held,
        WrongRate(Join(day, noe, 2026, "Adulte", housemate=LOU), "Junior"),
        Pay(day, 2, LOU, Decimal(60), CASH, 2026, is_ticked=True, relatives=(MIA, noe)),
        Deposit(date(2026, 11, 20), 3, (1,)),
    ]

    assert not correct_at_the_end(files, facts).app.dues.debts(READING_DAY)


def test_a_transfer_matched_late_leaves_on_a_due_what_its_member_had_paid_meanwhile(files: Files) -> None:
    lines = (StatementLine(date(2026, 11, 8), "VIR LOU MARIN COTISATION 2026-2027 REF X4Z", Decimal(45)),)
    facts = [
        WrongRate(Join(FIRST_DAY, LOU, 2026, "Adulte"), "Soutien"),
        Join(FIRST_DAY, MIA, 2026, "Adulte", housemate=LOU),
        Pay(FIRST_DAY, 1, LOU, Decimal(115), CASH, 2026, is_ticked=True, relatives=(MIA,)),
        Pay(date(2027, 1, 10), 2, MIA, Decimal(2), CASH, 2026),
        StatementFile(date(2027, 2, 1), lines),
        Reconcile(date(2027, 2, 1), lines),
    ]

    assert correct_at_the_end(files, facts).find_payment(2).credit == 0


AFTER_WRONG_NAME = {
    "her own renewal": [Enrol(FEBRUARY, LOU, 2027)],
    "her own renewal with a class": [Enrol(FEBRUARY, LOU, 2027, starts=("Jazz",))],
    "her order": [order(FEBRUARY, LOU, Jazz=300)],
    "the other's order": [order(FEBRUARY, BEA, Jazz=300)],
    "her class of last season": [
        Enrol(
            JULY,
            LOU,
            2026,
            starts=("Jazz",),
            stops=("Yoga",),
            lowerings=(AgreedLowering("Yoga", LoweringChoice.WEEKS), AgreedLowering("Jazz", LoweringChoice.WEEKS)),
        )
    ],
    "the other's class of last season": [
        Enrol(JULY, BEA, 2026, starts=("Jazz",)),
        Pay(FEBRUARY, 2, BEA, Decimal(100), CASH, 2027),
    ],
    "her newcomer": [Join(FEBRUARY, MIA, 2027, "Foyer", ("Jazz",), housemate=LOU, percent_off=10)],
    "the other's newcomer": [Join(FEBRUARY, "Zoé Noel", 2027, "Foyer", ("Jazz",), housemate=BEA, percent_off=10)],
}


@pytest.mark.parametrize("case", AFTER_WRONG_NAME)
def test_a_payment_under_the_wrong_name_renews_the_right_member_as_of_its_day(files: Files, case: str) -> None:
    rate = "Foyer" if "newcomer" in case else "Adulte"
    facts = [
        Join(FIRST_DAY, LOU, 2026, rate, ("Yoga",)),
        Join(FIRST_DAY, BEA, 2026, rate, ("Éveil",)),
        OPENING,
        WrongPayment(Pay(RENEWAL_DAY, 1, LOU, Decimal(200), CASH, 2027), "name", BEA),
        *AFTER_WRONG_NAME[case],
    ]

    treasurer = correct_at_the_end(files, facts)

    assert treasurer.find_payment(1).credit == 0


def test_a_renewal_takes_the_date_that_the_bank_gives_to_its_transfer(files: Files) -> None:
    transfer = Pay(date(2028, 1, 17), 1, BEA, Decimal(45), PaymentMethod.TRANSFER, 2027, is_ticked=True)
    lines = (StatementLine(transfer.day, "VIR BEA NOEL", transfer.amount, confirms=1),)
    facts = [
        Join(FIRST_DAY, BEA, 2026, "Adulte"),
        OPENING,
        WrongPayment(transfer, "day", date(2027, 12, 18)),
        StatementFile(MARCH, lines),
        Reconcile(MARCH, lines),
    ]

    due = correct_at_the_end(files, facts).find_due(BEA, 2027)

    assert due.called_on == transfer.day


def test_an_excess_renews_nobody_once_the_date_that_chose_the_season_is_corrected(files: Files) -> None:
    payment = Pay(date(2027, 5, 20), 1, BEA, Decimal(95), CASH)
    careful, careless = files
    mistake = WrongPayment(payment, "day", SEPTEMBER)
    for treasurer in files:
        enter_on(treasurer, FIRST_DAY, Join(FIRST_DAY, BEA, 2026, "Adulte"))
    enter_on(careful, payment.day, payment)
    careless.go_to(SEPTEMBER)
    mistake.make(careless)
    assert get_asked(careless, BEA) == 60

    mistake.correct(careless)

    assert get_asked(careless, BEA) is None
    assert list_differences(read_figures(careful), read_figures(careless)) == []


def test_a_misfiled_renewal_keeps_the_date_of_a_class_added_and_stopped_on_one_day(files: Files) -> None:
    stop = Enrol(FEBRUARY, BEA, 2027, stops=("Yoga",), lowerings=(AgreedLowering("Yoga", Decimal(150)),))
    facts = [
        Join(FIRST_DAY, BEA, 2026, "Adulte"),
        Join(FIRST_DAY, LOU, 2026, "Adulte"),
        OPENING,
        WrongPayment(Pay(JULY, 1, BEA, Decimal(60), CASH, 2027, is_ticked=True), "name", LOU),
        Enrol(FEBRUARY, BEA, 2027, starts=("Yoga",)),
        stop,
    ]

    assert get_asked(correct_at_the_end(files, facts), BEA) == 90


def test_a_corrected_family_discount_counts_a_merged_class_at_the_price_that_its_pupil_kept(files: Files) -> None:
    discount = SetFamilyDiscount(FIRST_DAY, 2026, FAMILY_DISCOUNTS[1])
    pupils = ((MIA,), (), (), ())
    facts = [
        WrongPriceList(discount, replace(discount, rule=None), 2026),
        Join(FIRST_DAY, LOU, 2026, "Adulte", ("Jazz",)),
        Join(FIRST_DAY, MIA, 2026, "Adulte", ("Yoga",), housemate=LOU),
        MergeClasses(date(2026, 11, 5), "Yoga", "Éveil", 2026, pupils, (Decimal(200), Decimal(180)) * 2),
        Enrol(date(2027, 2, 1), MIA, 2026, starts=("Licence",)),
    ]

    assert get_asked(correct_at_the_end(files, facts), MIA, 2026) == 254  # 15 % off 60 + 180, and the licence


def test_a_transfer_matched_late_pays_what_its_payer_owed_on_its_day(files: Files) -> None:
    treasurer, _other = files
    lines = (StatementLine(date(2026, 10, 24), "VIR LOU MARIN COTISATION", Decimal(40)),)
    facts = [
        Join(FIRST_DAY, LOU, 2026, "Adulte"),
        Pay(date(2027, 1, 10), 1, LOU, Decimal(60), CASH, 2026, is_ticked=True),
        Join(date(2027, 4, 22), MIA, 2026, "Adulte", housemate=LOU),
        StatementFile(RENEWAL_DAY, lines),
        Reconcile(RENEWAL_DAY, lines),
    ]

    for fact in facts:
        enter_on(treasurer, fact.day, fact)

    assert read_figures(treasurer)["debts on 2026-12-31, Lou Marin, 2026-2027"] == 20


def test_a_class_stopped_on_the_day_of_a_payment_frees_the_same_money_if_typed_late(files: Files) -> None:
    day = date(2026, 11, 10)
    facts = [
        Join(FIRST_DAY, BEA, 2026, "Adulte", ("Yoga",)),
        HoldDinner(date(2026, 10, 3), "Repas", date(2026, 10, 3), Decimal(25), (BEA,)),
        Pay(day, 1, BEA, Decimal(240), CASH),
        Enrol(day, BEA, 2026, stops=("Yoga",), lowerings=(AgreedLowering("Yoga", Decimal(100)),)),
    ]
    on_time, late = files

    for fact in facts:
        enter_on(on_time, fact.day, fact)
        enter_on(late, MARCH if fact.day == day else fact.day, fact)

    assert list_differences(read_figures(on_time), read_figures(late)) == []
    assert [payment.credit for payment in late.list_advances(BEA)] == [100]


@pytest.mark.parametrize(
    ("day", "amount"), [(date(2027, 2, 27), 45), (JULY, 45), pytest.param(JULY, 60, marks=pytest.mark.release)], ids=str
)
def test_a_transfer_that_names_a_season_is_not_proposed_for_a_sisters_due_of_another(
    files: Files, day: date, amount: int
) -> None:
    treasurer, _other = files
    lines = (StatementLine(day, "VIR LOU MARIN COTISATION 2026-2027", Decimal(amount)),)
    facts = [
        Join(FIRST_DAY, LOU, 2026, "Adulte"),
        Pay(FIRST_DAY, 1, LOU, Decimal(60), CASH),
        OPENING,
        Join(RENEWAL_DAY, MIA, 2027, "Adulte", housemate=LOU),
        StatementFile(JULY, lines),
        Reconcile(JULY, lines),
    ]

    for fact in facts:
        enter_on(treasurer, fact.day, fact)

    assert treasurer.find_due(MIA, 2027).balance == 60
    assert [payment.credit for payment in treasurer.list_advances(LOU)] == [amount]
    assert get_asked(treasurer, LOU) is None


def test_a_transfer_whose_bank_line_is_locked_can_be_given_that_lines_date(files: Files) -> None:
    treasurer, _other = files
    transfer = Pay(date(2026, 12, 20), 1, BEA, Decimal(60), PaymentMethod.TRANSFER, 2026)
    mistake = WrongPayment(transfer, "day", date(2027, 1, 20))
    lines = (StatementLine(transfer.day, "VIR BEA NOEL", transfer.amount, confirms=1),)
    enter_on(treasurer, FIRST_DAY, Join(FIRST_DAY, BEA, 2026, "Adulte"))
    enter_on(treasurer, mistake.value, Lock(mistake.value, date(2026, 12, 31)))
    mistake.make(treasurer)
    for fact in (StatementFile(mistake.value, lines), Reconcile(mistake.value, lines)):
        enter_on(treasurer, fact.day, fact)
    assert not treasurer.bank.unmatched_lines()

    mistake.correct(treasurer)

    assert treasurer.find_payment(1).paid_on == date(2027, 1, 1)


def test_correcting_the_date_that_made_a_renewal_asks_for_the_season(files: Files) -> None:
    careful, careless = files
    payment = Pay(date(2027, 8, 5), 2, BEA, Decimal(60), CASH)
    for treasurer in files:
        for fact in (Join(FIRST_DAY, BEA, 2026, "Adulte"), Pay(FIRST_DAY, 1, BEA, Decimal(60), CASH)):
            enter_on(treasurer, FIRST_DAY, fact)
    enter_on(careful, payment.day, payment)
    enter_on(careless, SEPTEMBER, replace(payment, day=SEPTEMBER))
    assert get_asked(careless, BEA) == 60

    with answering(lambda question: "2026-2027" in question.alternative):
        careless.app.dues.edit_payment(EditPayment(id=careless.transaction_ids[2], paid_on=payment.day))

    assert get_asked(careless, BEA) is None
    assert list_differences(read_figures(careful), read_figures(careless)) == []
