"""Test the dates of corrections and new facts, and that advances pay dues on the first day that both existed."""

from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.dues.commands import (
    CancelDue,
    CancelPayment,
    RecordPayment,
    ReserveCredit,
    SaveEnrolment,
)
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.reminder_schedule import ReminderHoldReason
from secretariat.features.ledger.rules.kinds import PaymentMethod, PaymentReversal
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.club import create_club
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.families import add_person

SEPTEMBER = date(2026, 9, 15)
APRIL = date(2027, 4, 12)
YEAR_END = date(2027, 8, 31)


@pytest.fixture
def anne(app: Application, clock: FixedClock) -> int:
    """Enrol Anne and her duplicate for 150 each in September 2026, then move to the next financial year."""
    clock.instant = datetime(2026, 9, 10, 12, tzinfo=UTC)
    create_club(app, (Rate(name="Adulte", amount=Decimal(150)),))
    party_id = add_person(app, "Anne Marin")
    add_person(app, "Anne Marine")
    clock.instant = datetime(2027, 10, 20, 12, tzinfo=UTC)
    return party_id


@pytest.fixture
def duplicate(anne: int) -> int:
    """Return the id of Anne's duplicate, who was added just after her."""
    return anne + 1


def pay(app: Application, party_id: int, amount: int, on: date = SEPTEMBER, **fields: Any) -> int:
    due = app.dues.member_dues(party_id)[-1]
    parts = {due.id: min(due.balance, Decimal(amount))}
    return app.dues.record_payment(
        RecordPayment(
            party_id=party_id,
            paid_on=on,
            amount=Decimal(amount),
            allocation=parts,
            keep_credit=True,
            is_another=True,
            **fields,
        )
    )


def adjust(app: Application, party_id: int, amount: int, changed_on: date | None = None) -> None:
    due = app.dues.member_dues(party_id)[-1]
    set_due_amount(app, due, amount, "Accord", changed_on)


def get_id_and_version(app: Application, payment_id: int) -> dict[str, Any]:
    return {"id": payment_id, "version": app.dues.payments(ids=[payment_id])[0].version}


def read_year(app: Application, year: int = 2026) -> tuple[Decimal, Decimal, Decimal]:
    """Return a year's income, with what is owed and the credits at its end."""
    report = app.ledger.report(year)
    return report.income, report.owed, report.credits


def test_raising_a_due_that_was_too_low_uses_the_advance_in_the_dues_own_year(app: Application, anne: int) -> None:
    pay(app, anne, 270)
    app.dues.enrol([anne], 2027)

    adjust(app, anne, 270)
    assert read_year(app) == (270, 150, 0)
    assert read_year(app, 2027) == (0, 300, 0)

    app.undo()
    assert read_year(app) == (150, 150, 120)
    assert read_year(app, 2027) == (120, 180, 0)

    app.redo()
    assert read_year(app) == (270, 150, 0)


def test_an_overpayment_to_refund_pays_no_other_due_and_is_refunded_on_its_day(app: Application, anne: int) -> None:
    pay(app, anne, 150)
    app.dues.enrol([anne], 2027)

    correction = SaveEnrolment(party_ids=(anne,), year=2026, amount=Decimal(100), is_mistake=True)
    app.dues.save_enrolment(replace(correction, refund_method=PaymentMethod.CASH, refunded_on=APRIL))

    assert read_year(app) == (100, 150, 0)
    assert read_year(app, 2027) == (0, 300, 0)


def test_merging_a_duplicate_member_removes_her_due_from_its_year(app: Application, anne: int, duplicate: int) -> None:
    pay(app, duplicate, 200)

    merge_id = app.merge.merge(MergeRecords(kept_id=anne, absorbed_id=duplicate))
    assert read_year(app) == (150, 0, 50)

    app.merge.unmerge(merge_id)
    assert read_year(app) == (150, 150, 50)


def test_a_merge_can_be_reversed_after_the_corrected_year_was_locked(
    app: Application, anne: int, duplicate: int
) -> None:
    merge_id = app.merge.merge(MergeRecords(kept_id=anne, absorbed_id=duplicate))
    app.closing.lock(YEAR_END)

    app.merge.unmerge(merge_id)

    assert read_year(app) == (0, 150, 0)


@pytest.mark.parametrize(("is_new_fact", "owed"), [(False, 0), (True, 300)])
def test_cancelling_last_years_dues_asks_once_if_it_is_a_mistake(
    app: Application, anne: int, is_new_fact: bool, owed: int
) -> None:
    asked = []

    def respond(question: ActionQuestion) -> bool:
        asked.append(question.title)
        return is_new_fact

    with answering(respond):
        app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Fin") for due in app.dues.debts()])

    assert len(asked) == 1
    assert read_year(app) == (0, owed, 0)
    assert read_year(app, 2027) == (0, 0, 0)


@pytest.mark.parametrize("day", [date(2026, 1, 1), date(2028, 1, 1)], ids=["before the due", "in the future"])
def test_a_change_with_an_impossible_date_is_refused(app: Application, anne: int, day: date) -> None:
    with pytest.raises(ValidationError) as refused:
        adjust(app, anne, 100, changed_on=day)
    assert set(refused.value.errors) == {"changed_on"}


def test_a_dated_change_counts_from_its_date(app: Application, anne: int) -> None:
    adjust(app, anne, 100, changed_on=APRIL)

    assert [app.dues.member_dues(anne, day)[0].called for day in (date(2027, 4, 11), APRIL)] == [150, 100]


def test_a_locked_mistake_is_corrected_on_the_first_open_day_with_a_notice(app: Application, anne: int) -> None:
    pay(app, anne, 270)
    app.closing.lock(YEAR_END)
    notices: list[str] = []
    app.store.changes.subscribe(lambda changes: notices.extend(changes.notices))

    adjust(app, anne, 270)

    assert read_year(app) == (150, 150, 120)
    assert app.dues.member_dues(anne, date(2027, 9, 1))[0].paid == 270
    assert "01/09/2027" in notices[0]


def test_the_transfer_that_replaces_a_cheque_pays_once_the_cheque_has_bounced(app: Application, anne: int) -> None:
    cheque_id = pay(app, anne, 150, method=PaymentMethod.CHEQUE)
    pay(app, anne, 150, APRIL)

    app.dues.cancel_payment(
        CancelPayment(
            **get_id_and_version(app, cheque_id),
            reason="Impayé",
            ending=PaymentReversal.BOUNCED,
            ended_on=date(2027, 4, 1),
        )
    )

    assert read_year(app) == (150, 150, 0)
    assert [app.dues.member_dues(anne, day)[0].paid for day in (date(2027, 4, 11), APRIL)] == [0, 150]
    assert anne not in {debtor.id for debtor in app.dues.debts_detail().rows}


def test_an_advance_does_not_pay_a_due_that_a_held_cheque_covers(app: Application, anne: int) -> None:
    cheque_id = pay(app, anne, 150, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 10, 25), on=APRIL)
    app.dues.record_payment(
        RecordPayment(party_id=anne, paid_on=YEAR_END, amount=Decimal(40), allocation={}, keep_credit=True)
    )
    assert app.dues.member_dues(anne)[0].paid == 0

    app.dues.withdraw_payment(cheque_id)
    assert app.dues.member_dues(anne)[0].paid == 40


def test_an_advance_kept_for_a_season_waits_for_it_and_stops_reminders(app: Application, anne: int) -> None:
    payment_id = app.dues.record_payment(
        RecordPayment(party_id=anne, paid_on=APRIL, amount=Decimal(150), allocation={}, keep_credit=True)
    )
    assert read_year(app) == (150, 150, 0)

    app.dues.reserve_credit(ReserveCredit(**get_id_and_version(app, payment_id), year=2027))
    assert read_year(app) == (0, 300, 150)
    (hold,) = (debtor.held for debtor in app.dues.debts_detail().rows if debtor.id == anne)
    assert hold is not None
    assert hold.hold is ReminderHoldReason.CREDIT

    app.dues.enrol([anne], 2027)
    assert [due.paid for due in app.dues.member_dues(anne)] == [150, 0]


def test_an_advance_pays_a_june_renewal_in_june_though_both_are_typed_in_october(app: Application, anne: int) -> None:
    app.dues.save_enrolment(SaveEnrolment(party_ids=(anne,), year=2027, changed_on=date(2027, 6, 15)))

    pay(app, anne, 185)

    report = app.ledger.report(2026)
    assert (report.credits, report.advance_dues) == (0, 35)


def test_a_change_can_be_dated_before_one_that_was_typed_earlier(app: Application, anne: int) -> None:
    adjust(app, anne, 200, changed_on=app.today)

    adjust(app, anne, 180, changed_on=APRIL)

    # The correction of −20 applies to the 150 of April, and to today's 200.
    assert [app.dues.member_dues(anne, day)[0].called for day in (APRIL, app.today)] == [130, 180]
