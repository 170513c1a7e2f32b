"""Test that a payment for several debts follows their corrections, and keeps what the user decided."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.questions import answering
from secretariat.features.bank.service import BankService
from secretariat.features.dues.commands import (
    CancelPayment,
    Cheque,
    EditPayment,
    RecordPayment,
    RefundCredit,
    ReserveCredit,
    SaveEnrolment,
    SharePayment,
)
from secretariat.features.dues.queries.shared_payments import load_stranded_advances
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.ledger.commands import SaveReceivable
from secretariat.features.ledger.rules.errors import PartlyRefundedError
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod, PaymentReversal
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.siblings import JOINED_ON, MARCH, PAID_ON, SEASON, Siblings, is_only_for_payer
from tests.helpers.tables import assert_undoable

pytestmark = [pytest.mark.release, pytest.mark.both_databases]

NEXT_OCTOBER = date(2027, 10, 5)


@pytest.fixture
def club(app: Application) -> Siblings:
    return Siblings(app)


def build_sale(club: Siblings, amount: int, sale_id: int | None = None) -> SaveReceivable:
    services = next(category for category in club.app.ledger.categories() if category.key is CategoryKey.SERVICES)
    return SaveReceivable(
        id=sale_id,
        called_on=JOINED_ON,
        amount=Decimal(amount),
        category_id=services.id,
        description="Kimono",
        party_id=club.leo,
    )


def share(club: Siblings, payment_id: int, for_leo: int, for_manon: int) -> None:
    shares = {club.get_due_id(club.leo): Decimal(for_leo), club.get_due_id(club.manon): Decimal(for_manon)}
    club.app.dues.share_payment(SharePayment(id=payment_id, shares=shares))


@pytest.mark.parametrize("payer", ["leo", "manon"])
@pytest.mark.parametrize("is_mistake", [True, False])
@pytest.mark.parametrize("is_stored", [True, False])
def test_a_lowered_due_frees_money_for_the_sister_whom_the_payment_left_short(
    club: Siblings, payer: str, is_mistake: bool, is_stored: bool
) -> None:
    payment_id = club.pay(getattr(club, payer), 166, 142)
    if is_stored:
        club.forget_sharing(payment_id)
    club.go_to(MARCH)

    assert_undoable(club.app, lambda: club.set_rate(club.leo, "Enfant", is_mistake=is_mistake))

    report = club.app.ledger.report(SEASON)
    assert club.read_balances() == (0, 0, 0)
    assert (report.income, report.owed, report.credits) == (308, 0, 0)


def test_a_family_transfer_matched_in_the_bank_follows_a_corrected_rate(club: Siblings) -> None:
    import_bank_lines(club.app, "19/09/2026;VIR MME ROUX LEO MANON;;308,00")
    accept_first_proposals(club.app, *club.app.service(BankService).unmatched_lines())
    paid_in_full = club.manon if club.read_balances()[0] else club.leo
    club.go_to(MARCH)

    club.set_rate(paid_in_full, "Enfant")

    assert club.read_balances() == (0, 0, 0)


def test_the_form_offers_no_refund_of_money_that_goes_to_the_sister(club: Siblings) -> None:
    club.pay(club.leo, 166, 150)
    club.go_to(MARCH)

    quote = club.app.dues.quote_enrolment(club.build_change(club.leo, "Enfant"))

    assert (quote.freed.passed_on, quote.excess) == ({"Manon Roux": 16}, 8)


@pytest.mark.parametrize("day", [PAID_ON, MARCH])
def test_the_excess_of_a_right_total_pays_a_rate_that_was_too_low(club: Siblings, day: date) -> None:
    club.pay(club.manon, 166, 166, credit=40)
    club.go_to(day)

    club.set_rate(club.leo, "Adulte")

    assert club.read_balances() == (0, 0, 0)


def test_kept_credit_does_not_pay_a_later_rise_of_a_relative(club: Siblings) -> None:
    club.pay(club.manon, 166, 166, credit=40)
    club.go_to(MARCH)

    club.set_rate(club.leo, "Adulte", is_mistake=False)

    assert club.read_balances() == (40, 0, 40)


@pytest.mark.parametrize("is_mistake", [True, False])
def test_a_cheque_passes_freed_money_to_the_due_of_the_cheque_handed_in_with_it(
    club: Siblings, is_mistake: bool
) -> None:
    cheques = (Cheque(Decimal(166), "1", None), Cheque(Decimal(142), "2", None))
    club.pay(club.leo, 166, 142, method=PaymentMethod.CHEQUE, cheques=cheques)
    club.go_to(MARCH)

    club.set_rate(club.leo, "Enfant", is_mistake=is_mistake)

    assert club.read_balances() == (0, 0, 0)


@pytest.mark.parametrize("is_mistake", [True, False])
def test_a_lowered_due_frees_money_for_a_sale_that_the_payment_left_short(club: Siblings, is_mistake: bool) -> None:
    sale_id = club.app.ledger.save_receivable(build_sale(club, 50))
    shares = {club.get_due_id(club.leo): Decimal(166), sale_id: Decimal(26)}
    club.app.dues.record_payment(
        RecordPayment(party_id=club.leo, paid_on=PAID_ON, amount=Decimal(192), allocation=shares)
    )
    club.go_to(MARCH)

    club.set_rate(club.leo, "Enfant", is_mistake=is_mistake)

    assert (club.read_balances(), club.app.dues.other_debts()) == ((0, 166, 0), ())


def test_freed_money_does_not_pay_a_relative_whom_the_payment_was_not_for(club: Siblings) -> None:
    club.pay(club.leo, 166, 0)
    club.go_to(MARCH)

    club.set_rate(club.leo, "Enfant")

    assert club.read_balances() == (0, 166, 24)


def test_a_typed_share_stays_when_another_due_is_lowered(club: Siblings) -> None:
    club.pay(club.leo, 166, 100, has_typed_shares=True)
    club.go_to(MARCH)

    club.set_rate(club.leo, "Enfant")

    assert (club.read_balances(), club.app.store.query(load_stranded_advances)) == ((0, 66, 24), [])


def test_freed_money_that_is_kept_for_a_refund_leaves_the_sister(club: Siblings) -> None:
    payment_id = club.pay(club.leo, 166, 142)
    club.go_to(MARCH)
    club.set_rate(club.leo, "Enfant", is_mistake=False)

    (payment,) = club.app.dues.payments()
    club.app.dues.reserve_credit(ReserveCredit(id=payment_id, version=payment.version, is_to_refund=True))

    assert club.read_balances() == (0, 24, 24)


def correct_rate(club: Siblings) -> list[str]:
    """Lower Léo's rate, and return the notices with plain spaces."""
    notices: list[str] = []
    club.app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))
    club.set_rate(club.leo, "Enfant")
    return [" ".join(notice.split()) for notice in notices]


def test_a_correction_names_the_sum_that_it_moves_in_an_earlier_year(club: Siblings) -> None:
    club.pay(club.leo, 166, 142)
    club.go_to(NEXT_OCTOBER)

    notices = correct_rate(club)

    assert "24,00 € de paiements changent dans les comptes de 2026-2027." in " ".join(notices)


@pytest.mark.parametrize(("pays_sister", "balances"), [(True, (0, 142, 0)), (False, (0, 166, 24))])
def test_a_lowered_due_asks_whether_its_money_pays_a_sister_whom_the_payment_did_not_name(
    club: Siblings, pays_sister: bool, balances: tuple[int, int, int]
) -> None:
    club.app.dues.record_payment(RecordPayment(party_id=club.leo, paid_on=PAID_ON, amount=Decimal(166)))
    club.go_to(MARCH)

    with answering(lambda question: pays_sister and "Manon Roux" in question.text):
        club.set_rate(club.leo, "Enfant")

    assert club.read_balances() == balances


@pytest.mark.parametrize("way", ["form", "command"])
def test_a_renewal_asks_whether_a_brothers_advance_pays_it(club: Siblings, way: str) -> None:
    dues = club.app.dues
    club.pay(club.leo, 166, 166)
    club.go_to(NEXT_OCTOBER)
    dues.enrol([club.leo], SEASON + 1)
    dues.record_payment(RecordPayment(party_id=club.leo, paid_on=NEXT_OCTOBER, amount=Decimal(218), keep_credit=True))

    with answering(lambda question: "52,00" in question.text and "Manon Roux" in question.text):
        if way == "form":
            dues.save_enrolment(SaveEnrolment(party_ids=(club.manon,), year=SEASON + 1, is_renewal=True))
        else:
            dues.enrol([club.manon], SEASON + 1)

    assert [(debt.name, debt.balance) for debt in dues.debts(NEXT_OCTOBER)] == [("Manon Roux", 114)]


def test_a_correction_in_the_running_year_names_no_year(club: Siblings) -> None:
    club.pay(club.leo, 166, 142)
    club.go_to(MARCH)

    notices = correct_rate(club)

    assert notices
    assert not any("dans les comptes" in notice for notice in notices)


def test_a_corrected_rate_counts_from_the_enrolment_despite_a_later_class(club: Siblings) -> None:
    club.app.dues.save_activities([PricedActivity(name="Yoga", amount=Decimal(30))])
    club.pay(club.leo, 10, 0)
    yoga = EnrolmentEdit(added_ids=frozenset({club.app.dues.activities()[0].activity_id}))
    club.go_to(MARCH)
    club.app.dues.save_enrolment(SaveEnrolment(party_ids=(club.leo,), year=SEASON, edit=yoga))

    club.set_rate(club.leo, "Enfant")

    balances = [[debt.balance for debt in club.app.dues.debts(day)] for day in (date(2026, 12, 31), MARCH)]
    assert [sorted(amounts) for amounts in balances] == [[132, 166], [162, 166]]


def test_typed_shares_replace_those_of_a_payment_from_its_date(club: Siblings) -> None:
    payment_id = club.pay(club.leo, 166, 142)
    club.go_to(MARCH)

    assert_undoable(club.app, lambda: share(club, payment_id, 142, 166))

    assert club.read_balances() == (24, 0, 0)
    assert [(debt.name, debt.balance) for debt in club.app.dues.debts(date(2026, 12, 31))] == [("Léo Roux", 24)]


def test_typed_shares_of_a_locked_payment_count_from_the_first_open_day(club: Siblings) -> None:
    payment_id = club.pay(club.leo, 166, 0)
    club.go_to(NEXT_OCTOBER)
    club.app.closing.lock(date(2027, 8, 31))

    share(club, payment_id, 100, 66)

    assert club.read_balances() == (66, 100, 0)
    assert [(debt.name, debt.balance) for debt in club.app.dues.debts(date(2027, 8, 31))] == [("Manon Roux", 166)]


@pytest.mark.parametrize(
    ("shares", "error"), [((167, 0), ValidationError), ((-1, 0), ValidationError), ((166, 143), UserError)]
)
def test_shares_beyond_a_debt_or_the_payment_are_refused(
    club: Siblings, shares: tuple[int, int], error: type[UserError]
) -> None:
    payment_id = club.pay(club.leo, 166, 142)

    with pytest.raises(error):
        share(club, payment_id, *shares)

    assert club.read_balances() == (0, 24, 0)


@pytest.fixture
def stranded_id(club: Siblings) -> int:
    """Return a payment as version 2.0 left it, once Léo's rate was corrected."""
    club.set_rate(club.leo, "Enfant")
    payment_id = club.pay(club.leo, 142, 142, credit=24)
    club.forget_sharing(payment_id)
    club.go_to(MARCH)
    return payment_id


@pytest.mark.parametrize(("keeps_credit", "balances"), [(False, (0, 0, 0)), (True, (0, 24, 24))])
def test_a_stored_advance_beside_a_relative_in_debt_is_offered_once(
    club: Siblings, stranded_id: int, keeps_credit: bool, balances: tuple[int, ...]
) -> None:
    (advance,) = club.app.store.query(load_stranded_advances)
    assert (advance.amount, advance.debtors) == (24, ("Manon Roux",))

    with answering(lambda _question: keeps_credit):
        club.app.dues.settle_stranded_advance(stranded_id)

    assert (club.read_balances(), club.app.store.query(load_stranded_advances)) == (balances, [])


def test_a_stored_advance_that_paid_a_renewal_goes_back_to_its_own_year(club: Siblings, stranded_id: int) -> None:
    club.go_to(NEXT_OCTOBER)
    club.app.dues.save_enrolment(SaveEnrolment(party_ids=(club.leo,), year=SEASON + 1, edit=EnrolmentEdit()))
    assert club.read_balances() == (0, 24, 0)

    club.app.dues.settle_stranded_advance(stranded_id)

    report = club.app.ledger.report(SEASON)
    assert (report.income, report.owed, report.credits) == (308, 0, 0)
    assert club.app.dues.season_list(SEASON + 1).totals.received == 0


def cancel(club: Siblings, payment_id: int, ending: PaymentReversal | None = None) -> None:
    (payment,) = club.app.dues.payments(ids=[payment_id])
    club.app.dues.cancel_payment(CancelPayment(id=payment_id, version=payment.version, reason="Test", ending=ending))


def pay_again(club: Siblings) -> int:
    command = RecordPayment(party_id=club.leo, paid_on=PAID_ON, amount=Decimal(166), keep_credit=True, is_another=True)
    with answering(is_only_for_payer):
        return club.app.dues.record_payment(command)


@pytest.mark.parametrize("is_deposited", [False, True])
def test_a_held_cheque_enrols_for_its_season_once_a_false_advance_is_cancelled(
    club: Siblings, is_deposited: bool
) -> None:
    club.pay(club.leo, 166, 0)
    duplicate_id = pay_again(club)
    club.go_to(date(2027, 9, 6))
    cheque = RecordPayment(
        party_id=club.leo,
        paid_on=club.app.today,
        amount=Decimal(166),
        method=PaymentMethod.CHEQUE,
        year=SEASON + 1,
        deposit_from=NEXT_OCTOBER,
        keep_credit=True,
    )
    with answering(is_only_for_payer):
        cheque_id = club.app.dues.record_payment(cheque)
    assert not club.app.dues.season_list(SEASON + 1).totals.asked
    club.go_to(NEXT_OCTOBER)

    steps = [lambda: cancel(club, duplicate_id), lambda: club.app.dues.create_deposit_slip([cheque_id])]
    for step in reversed(steps) if is_deposited else steps:
        step()

    totals = club.app.dues.season_list(SEASON + 1).totals
    assert (totals.asked, totals.received) == (166, 166)


def test_the_refund_of_a_duplicate_moves_to_the_real_payment_on_request(club: Siblings) -> None:
    club.pay(club.leo, 166, 0)
    duplicate_id = pay_again(club)
    (duplicate,) = club.app.dues.payments(ids=[duplicate_id])
    refund = RefundCredit(id=duplicate_id, version=duplicate.version, amount=Decimal(30), refunded_on=PAID_ON)
    club.app.dues.refund_credit(refund)

    with answering(lambda _question: True), pytest.raises(PartlyRefundedError):
        cancel(club, duplicate_id)
    with answering(lambda _question: False):
        assert_undoable(club.app, lambda: cancel(club, duplicate_id))

    assert club.read_balances() == (30, 166, 0)


def test_a_bounced_cheque_can_be_given_its_right_amount_and_member(club: Siblings) -> None:
    cheque_id = club.pay(club.leo, 100, 0, method=PaymentMethod.CHEQUE)
    club.app.dues.create_deposit_slip([cheque_id])
    club.go_to(MARCH)
    cancel(club, cheque_id, PaymentReversal.BOUNCED)

    club.app.dues.edit_payment(EditPayment(id=cheque_id, amount=Decimal(166), party_id=club.manon))

    assert [debt.name for debt in club.app.dues.debts(date(2026, 12, 31))] == ["Léo Roux"]
    assert club.read_balances() == (166, 166, 0)
    assert not any(account.closing for account in club.app.ledger.report(SEASON).accounts)


def test_a_family_cheque_that_bounced_later_follows_a_corrected_rate_until_then(club: Siblings) -> None:
    cheque_id = club.pay(club.leo, 166, 142, method=PaymentMethod.CHEQUE)
    club.app.dues.create_deposit_slip([cheque_id])
    club.go_to(MARCH)
    cancel(club, cheque_id, PaymentReversal.BOUNCED)

    club.set_rate(club.leo, "Enfant")

    assert not club.app.dues.debts(date(2026, 12, 31))
    assert club.read_balances() == (142, 166, 0)


def test_a_sale_lowered_below_its_payment_frees_an_advance_on_request(club: Siblings) -> None:
    sale_id = club.app.ledger.save_receivable(build_sale(club, 80))
    club.app.dues.record_payment(
        RecordPayment(party_id=club.leo, paid_on=PAID_ON, amount=Decimal(80), allocation={sale_id: Decimal(80)})
    )

    with answering(lambda _question: True):
        club.app.ledger.save_receivable(build_sale(club, 50, sale_id))

    assert (club.read_balances(), club.app.dues.other_debts()) == ((136, 166, 0), ())


def test_a_bounced_cheque_enrols_for_its_season_once_a_false_advance_is_cancelled(club: Siblings) -> None:
    club.pay(club.leo, 166, 0)
    duplicate_id = pay_again(club)
    club.go_to(NEXT_OCTOBER)
    cheque = RecordPayment(
        party_id=club.leo, paid_on=NEXT_OCTOBER, amount=Decimal(166), method=PaymentMethod.CHEQUE, keep_credit=True
    )
    with answering(is_only_for_payer):
        cheque_id = club.app.dues.record_payment(cheque)
    club.app.dues.create_deposit_slip([cheque_id])
    club.go_to(date(2027, 11, 3))
    cancel(club, cheque_id, PaymentReversal.BOUNCED)

    cancel(club, duplicate_id)

    totals = club.app.dues.season_list(SEASON + 1).totals
    assert (totals.asked, totals.received) == (166, 0)
