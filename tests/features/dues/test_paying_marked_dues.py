"""Test that money replaces the mark « Réglé avant l'import », and that the mark follows its corrections."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.accounts_tab.report_service import FinancialReportService
from secretariat.features.closing.rows import ClosingIssueKind
from secretariat.features.dues.commands import EditPayment
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.ledger.rules.kinds import PaymentMethod, PaymentReversal
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.families import add_person
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.marked_club import OCTOBER, MarkedClub
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, import_members_list

pytestmark = pytest.mark.release

SEPTEMBER = date(2026, 9, 15)
NOVEMBER = date(2026, 11, 1)
NEXT_SEPTEMBER = date(2027, 9, 10)


@pytest.fixture
def club(app: Application, tmp_path: Path) -> MarkedClub:
    return MarkedClub(app, tmp_path)


@pytest.fixture
def carla(club: MarkedClub) -> int:
    """Return the id of a member whose due of 80 is marked."""
    return club.find("Carla").id


def read(club: MarkedClub, first_name: str = "Carla") -> tuple[Decimal, ...]:
    """Return what a member has paid, owes, holds as credit, and has left of her mark."""
    return *club.read_money(first_name), club.read_mark(first_name)


def read_income(club: MarkedClub, year: int = 2026) -> Decimal:
    return sum((category.amount for category in club.app.ledger.report(year).categories), Decimal(0))


def read_marks_by_year(club: MarkedClub, party_id: int) -> dict[int, tuple[Decimal, Decimal]]:
    """Return by season what a member has paid, and has left of her mark."""
    rows = {year: club.app.dues.season_list(year).rows for year in (2026, 2027)}
    dues = {year: row.due for year in rows for row in rows[year] if row.id == party_id}
    return {year: (due.paid, due.settled) for year, due in dues.items() if due}


@pytest.mark.both_databases
def test_a_payment_replaces_that_much_of_the_mark_and_is_income(club: MarkedClub, carla: int) -> None:
    club.pay(carla, 30, OCTOBER)
    assert (read(club), read_income(club)) == ((30, 0, 0, 50), 30)
    for day in (SEPTEMBER, OCTOBER, NOVEMBER):
        assert club.app.dues.dues_status(carla, day).standing is DuesStatus.UP_TO_DATE

    club.pay(carla, 60, NOVEMBER)
    assert (read(club), read_income(club)) == ((80, 0, 10, 0), 80)


def test_a_payment_made_before_the_season_replaces_the_mark(club: MarkedClub, carla: int) -> None:
    club.pay(carla, 80, date(2026, 6, 20))
    assert (read(club), read_income(club)) == ((80, 0, 0, 0), 80)


def test_a_class_that_is_owed_is_paid_before_the_mark(club: MarkedClub, carla: int) -> None:
    club.edit("Carla", added_ids=club.yoga)
    club.pay(carla, 50)
    assert read(club) == (50, 0, 0, 60)


def test_the_amount_of_the_mark_does_not_pay_a_class_that_is_owed(club: MarkedClub, carla: int) -> None:
    club.edit("Carla", added_ids=club.yoga)
    club.pay(carla, 80)
    assert read(club) == (80, 30, 0, 0)


@pytest.mark.parametrize("is_typed_late", [False, True])
def test_a_class_added_after_a_payment_is_owed(club: MarkedClub, carla: int, is_typed_late: bool) -> None:
    if not is_typed_late:
        club.pay(carla, 50, OCTOBER)
    club.edit("Carla", added_ids=club.yoga)
    if is_typed_late:
        club.pay(carla, 50, OCTOBER)
    assert read(club) == (50, 30, 0, 30)


def test_a_paid_class_that_is_removed_gives_a_credit_and_leaves_the_mark(club: MarkedClub, carla: int) -> None:
    club.edit("Carla", added_ids=club.yoga)
    club.pay(carla, 30)
    club.edit("Carla", removed_ids=club.yoga)
    assert read(club) == (0, 0, 30, 80)


def test_a_renewal_and_its_excess_leave_the_mark_of_the_past_season(club: MarkedClub, carla: int) -> None:
    club.move_to(NEXT_SEPTEMBER)
    club.pay(carla, 100)
    assert read_marks_by_year(club, carla) == {2026: (0, 80), 2027: (80, 0)}
    assert club.find("Carla").credit == 20


def test_a_payment_of_the_marked_season_typed_after_the_renewal_replaces_the_mark(club: MarkedClub, carla: int) -> None:
    club.move_to(NEXT_SEPTEMBER)
    club.app.dues.enrol([carla], 2027)
    club.pay(carla, 80, OCTOBER)
    assert read_marks_by_year(club, carla) == {2026: (80, 0), 2027: (0, 0)}


def test_a_payment_that_names_the_marked_season_replaces_its_mark(club: MarkedClub, carla: int) -> None:
    club.move_to(NEXT_SEPTEMBER)
    club.pay(carla, 80, year=2026)
    assert read_marks_by_year(club, carla) == {2026: (80, 0)}


def test_a_payment_cancelled_as_a_mistake_gives_the_mark_back(club: MarkedClub, carla: int) -> None:
    club.cancel(club.pay(carla, 30, OCTOBER))
    assert read(club) == (0, 0, 0, 80)


def test_undoing_a_payment_gives_the_mark_back_and_leaves_an_advance_alone(club: MarkedClub, carla: int) -> None:
    club.pay(carla, 20, SEPTEMBER, allocation={})
    club.pay(carla, 80, OCTOBER)
    club.app.undo()
    assert read(club) == (0, 0, 20, 80)


def test_the_second_of_two_payments_replaces_the_mark_once_the_first_is_cancelled(club: MarkedClub, carla: int) -> None:
    first_id = club.pay(carla, 80, OCTOBER)
    club.pay(carla, 80, NOVEMBER)
    club.cancel(first_id)
    assert read(club) == (80, 0, 0, 0)


@pytest.mark.parametrize(("amount", "expected"), [(10, (10, 0, 0, 70)), (60, (60, 0, 0, 20)), (90, (80, 0, 10, 0))])
def test_the_mark_follows_a_corrected_amount(
    club: MarkedClub, carla: int, amount: int, expected: tuple[int, ...]
) -> None:
    club.app.dues.edit_payment(EditPayment(id=club.pay(carla, 30, OCTOBER), amount=Decimal(amount)))
    assert read(club) == expected

    club.app.undo()
    assert read(club) == (30, 0, 0, 50)


@pytest.mark.parametrize("day", [SEPTEMBER, NOVEMBER])
def test_the_mark_follows_a_corrected_date(club: MarkedClub, carla: int, day: date) -> None:
    club.app.dues.edit_payment(EditPayment(id=club.pay(carla, 30, OCTOBER), paid_on=day))
    assert read(club) == (30, 0, 0, 50)
    for checked in (SEPTEMBER, OCTOBER, NOVEMBER):
        status = club.app.dues.dues_status(carla, checked)
        assert (status.paid, status.balance) == (30 if checked >= day else 0, 0)


def test_a_payment_moved_to_another_member_replaces_her_mark_instead(club: MarkedClub, carla: int) -> None:
    payment_id = club.pay(carla, 80, OCTOBER)
    club.app.dues.edit_payment(EditPayment(id=payment_id, party_id=club.find("Alice").id))
    assert (read(club), read(club, "Alice")) == ((0, 0, 0, 80), (80, 0, 0, 150))


@pytest.mark.parametrize("ending", [PaymentReversal.BOUNCED, PaymentReversal.REFUNDED])
def test_money_that_went_back_is_owed(club: MarkedClub, carla: int, ending: PaymentReversal) -> None:
    club.cancel(club.pay(carla, 30, OCTOBER), ending)
    assert read(club) == (0, 30, 0, 50)
    assert club.app.dues.dues_status(carla, NOVEMBER).is_up_to_date

    club.pay(carla, 30)
    assert read(club) == (30, 0, 0, 50)


def test_a_held_cheque_replaces_the_mark_and_is_income_once_deposited(club: MarkedClub, carla: int) -> None:
    cheque_id = club.pay(carla, 80, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 2, 1))
    assert (club.read_mark("Carla"), read_income(club)) == (0, 0)
    assert club.app.dues.dues_status(carla).standing is DuesStatus.CHEQUES_HELD

    club.move_to(date(2027, 2, 1))
    club.app.dues.create_deposit_slip([cheque_id])
    assert (read(club), read_income(club)) == ((80, 0, 0, 0), 80)


@pytest.mark.parametrize(("paid", "expected"), [(30, (30, 0, 0, 20)), (60, (50, 0, 10, 0)), (80, (50, 0, 30, 0))])
def test_a_lower_price_lowers_the_mark_before_it_gives_a_credit(
    club: MarkedClub, carla: int, paid: int, expected: tuple[int, ...]
) -> None:
    payment_id = club.pay(carla, paid, OCTOBER)
    club.edit("Carla", category_id=club.rate_ids["Jeune"])
    assert read(club) == expected

    club.cancel(payment_id)
    assert read(club) == (0, 0, 0, 50)


def test_an_amount_lowered_by_hand_after_the_payment_gives_a_credit(club: MarkedClub, carla: int) -> None:
    club.pay(carla, 80, OCTOBER)
    due = club.find("Carla").due
    assert due is not None
    set_due_amount(club.app, due, 60, "Geste")
    assert read(club) == (60, 0, 20, 0)


def test_a_payment_entered_before_the_mark_replaces_none_of_it(club: MarkedClub) -> None:
    bruno = club.find("Bruno").id
    first_id = club.pay(bruno, 30, OCTOBER)
    club.set_settled("Bruno", is_settled=True)
    club.pay(bruno, 20, NOVEMBER)
    assert read(club, "Bruno") == (50, 0, 0, 30)

    club.cancel(first_id)
    assert read(club, "Bruno") == (20, 30, 0, 30)


@pytest.mark.parametrize("keeps_marked", [False, True])
def test_a_payment_still_gives_the_mark_back_after_a_merge(club: MarkedClub, carla: int, keeps_marked: bool) -> None:
    payment_id = club.pay(carla, 30, OCTOBER)
    duplicate = add_person(club.app, "Carla Kosta")
    kept_id, absorbed_id = (carla, duplicate) if keeps_marked else (duplicate, carla)
    club.app.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id))
    assert read(club) == (30, 0, 0, 50)

    club.cancel(payment_id)
    assert read(club) == (0, 0, 0, 80)


@pytest.mark.parametrize("keeps_marked", [True, False])
@pytest.mark.parametrize("amount", [30, 80])
def test_a_merge_keeps_the_whole_mark_behind_a_payment_of_the_duplicate(
    club: MarkedClub, carla: int, keeps_marked: bool, amount: int
) -> None:
    duplicate = add_person(club.app, "Carla Kosta")
    payment_id = club.pay(duplicate, amount)
    kept_id, absorbed_id = (carla, duplicate) if keeps_marked else (duplicate, carla)
    club.app.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id))
    assert read(club) == (amount, 0, 0, 80 - amount)

    club.app.dues.edit_payment(EditPayment(id=payment_id, party_id=club.find("Bruno").id))
    assert read(club) == (0, 0, 0, 80)


def test_a_locked_payment_that_is_corrected_changes_the_mark_from_the_first_open_day(
    club: MarkedClub, carla: int
) -> None:
    payment_id = club.pay(carla, 30, OCTOBER)
    club.move_to(NEXT_SEPTEMBER)
    club.app.closing.lock(date(2027, 8, 31))

    copy_id = club.app.dues.edit_payment(EditPayment(id=payment_id, amount=Decimal(50)))
    assert read_marks_by_year(club, carla) == {2026: (50, 30)}
    club.cancel(copy_id)
    assert read_marks_by_year(club, carla) == {2026: (0, 80)}
    assert (read_income(club), read_income(club, 2027)) == (30, -30)


def test_correcting_a_locked_payment_of_an_ordinary_due_does_not_renew_its_member(club: MarkedClub) -> None:
    bruno = club.find("Bruno").id
    payment_id = club.pay(bruno, 30, OCTOBER)
    club.move_to(NEXT_SEPTEMBER)
    club.app.closing.lock(date(2027, 8, 31))

    club.app.dues.edit_payment(EditPayment(id=payment_id, amount=Decimal(50)))
    assert read_marks_by_year(club, bruno) == {2026: (50, 0)}


def test_the_report_warns_of_the_marks_that_remain_in_its_year(club: MarkedClub, carla: int) -> None:
    def read_warnings(year: int) -> list[tuple[int, Decimal | None]]:
        warnings = club.app.service(FinancialReportService).detail(year).warnings
        return [(issue.count, issue.amount) for issue in warnings if issue.lack is ClosingIssueKind.MARKS]

    assert (read_warnings(2026), read_warnings(2027)) == ([(2, 230 + 80)], [])
    club.pay(carla, 80, OCTOBER)
    club.pay(club.find("Alice").id, 200, OCTOBER)
    assert read_warnings(2026) == [(1, 30)]
    club.pay(club.find("Alice").id, 30, NOVEMBER)
    assert read_warnings(2026) == []


def test_the_form_proposes_a_renewal_before_a_mark_unless_the_marked_season_is_chosen(
    club: MarkedClub, carla: int
) -> None:
    club.move_to(NEXT_SEPTEMBER)
    for year, paid_on, expected in [(None, None, 2027), (2026, None, 2026), (None, OCTOBER, 2026)]:
        draft = club.app.dues.payment_draft(carla, year, paid_on)
        assert [(due.charge.year, due.expected) for due in draft.list_ticked({})] == [(expected, 80)]


def test_a_held_cheque_leaves_the_rest_of_the_mark_to_propose(club: MarkedClub, carla: int) -> None:
    club.pay(carla, 30, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 2, 1))
    assert club.app.dues.payment_draft(carla).expected == 50


def test_a_replaced_mark_gives_a_certificate(club: MarkedClub, carla: int) -> None:
    club.pay(carla, 80, OCTOBER)
    assert [row.name for row in club.app.dues_letters.prepare_certificates(2026).addressees] == ["Carla Costa"]


@pytest.mark.parametrize(("amount", "expected"), [(80, (80, 0, 0, 0)), (30, (30, 0, 0, 50)), (90, (80, 0, 10, 0))])
def test_a_bank_line_replaces_the_mark_until_it_is_unmatched(
    club: MarkedClub, amount: int, expected: tuple[int, ...]
) -> None:
    (line,) = import_bank_lines(club.app, f"01/10/2026;VIR CARLA COSTA;;{amount},00")
    accept_first_proposals(club.app, line)
    assert read(club) == expected

    club.app.undo()
    assert read(club) == (0, 0, 0, 80)


@pytest.mark.parametrize("day", ["20/08/2027", "05/09/2027"])
def test_a_bank_line_pays_a_renewal_before_a_mark(club: MarkedClub, carla: int, day: str) -> None:
    club.move_to(NEXT_SEPTEMBER)
    (line,) = import_bank_lines(club.app, f"{day};VIR CARLA COSTA;;80,00")
    accept_first_proposals(club.app, line)
    assert read_marks_by_year(club, carla) == {2026: (0, 80), 2027: (80, 0)}


def test_one_transfer_replaces_the_marks_of_two_members(club: MarkedClub) -> None:
    (line,) = import_bank_lines(club.app, "01/10/2026;VIR CARLA COSTA ET ALICE AUBERT;;310,00")
    accept_first_proposals(club.app, line)
    assert (read(club), read(club, "Alice")) == ((80, 0, 0, 0), (230, 0, 0, 0))


def test_an_order_for_the_rate_leaves_the_mark_of_a_class_until_it_is_undone(club: MarkedClub) -> None:
    order = SampleOrder(9001, OCTOBER, "Alice Aubert", [OrderedMember("Alice Aubert", "Adulte", 80)])
    import_members_list(club.app, build_members_list(order))
    assert read(club, "Alice") == (80, 0, 0, 150)

    club.app.undo()
    assert read(club, "Alice") == (0, 0, 0, 230)


def test_an_order_for_a_new_class_leaves_the_mark(club: MarkedClub) -> None:
    order = SampleOrder(9001, OCTOBER, "Carla Costa", [OrderedMember("Carla Costa", "Yoga", 30)])
    import_members_list(club.app, build_members_list(order))
    assert read(club) == (30, 0, 0, 80)
