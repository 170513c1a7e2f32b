"""Once the accounts are locked, nothing changes what was true on a locked day: no action, no undoing, no redoing."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, datetime
from decimal import Decimal
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import Date, select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.core.i18n import _
from secretariat.db.column_types import Cents
from secretariat.db.model_base import Record
from secretariat.db.store import Store
from secretariat.db.undo import NothingToUndoError
from secretariat.features.accounting.commands import UnlockAccounts
from secretariat.features.accounting.commit_hooks import LOCKED_TABLES
from secretariat.features.accounting.models import BankLine, BankMatch, BankStatement
from secretariat.features.accounting.rules import LockedDateError, PeriodLockedError
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.accounting.service import InvalidLockDateError
from secretariat.features.association.models import Association
from secretariat.features.dues.commands import AdjustDue, CancelPayment, RecordPayment
from secretariat.features.dues.models import Due, Instalment
from secretariat.features.finance.models import Account, DepositSlip, Invoice, Payment, ReceivableAdjustment, Refund
from secretariat.features.finance.rules import AdjustmentKind, PaymentMethod
from secretariat.features.finance.rules.invoice_tax import Taxation
from tests.helpers.services.dues_sample import build_dues_call, prepare_with_dues
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.both_databases

JUNE, YEAR_END, TODAY = date(2027, 6, 1), date(2027, 12, 31), date(2028, 1, 20)
JANUARY = datetime(2028, 1, 20, 9, tzinfo=ZoneInfo("Europe/Paris"))
NO_FIGURES = {
    "scale_line",
    "scale_reduction",
    "bank_statement",
    "event",
    "event_option",
    "registration",
    "subsidy",
    "subsidy_step",
    "expense",
    "expense_share",
    "project",
    "hour_rate",
}
"""Tables with amounts that are in no account: prices, what a file said of its own lines, what is noted of places,
subsidies and projects, and what an hour is worth: none of them makes an entry."""


def pay(app: Application, party_id: int, amount: str, paid_on: date = JUNE, **more: Any) -> int:
    return app.dues.record_payment(RecordPayment(party_id=party_id, paid_on=paid_on, amount=Decimal(amount), **more))


def lock(app: Application, clock: FixedClock) -> None:
    clock.instant = JANUARY
    app.accounting.lock(YEAR_END)


def refused(app: Application, action: Callable[[], object]) -> PeriodLockedError:
    before = dump_tables(app.store)
    with pytest.raises(PeriodLockedError) as error:
        action()
    assert dump_tables(app.store) == before
    return error.value


def test_a_locked_year_takes_no_payment_and_gives_none_back(app: Application, clock: FixedClock) -> None:
    """DUES-05: in January a payment of June was cancelled and another recorded, and 31 December changed."""
    members = prepare_with_dues(app)
    payment = pay(app, members["Caillou"], "300")
    lock(app, clock)
    before = app.dues.debts(YEAR_END)
    late = refused(app, lambda: pay(app, members["Brume"], "600", YEAR_END))
    assert isinstance(late, LockedDateError)
    assert set(late.errors) == {"paid_on"}
    assert ("31/12/2027" in str(late), "01/01/2028" in str(late)) == (True, True)
    back = CancelPayment(id=payment, version=1, reason="Impayé", ended_on=JUNE)
    assert refused(app, lambda: app.dues.cancel_payment(back)).payment_id == payment
    app.dues.cancel_payment(CancelPayment(id=payment, version=1, reason="Impayé"))
    pay(app, members["Brume"], "500", date(2028, 1, 1))
    (due,) = app.dues.member_dues(members["Nacelle"])
    app.dues.adjust_due(AdjustDue(id=due.id, version=due.version, amount=Decimal(10), reason="Accord"))
    assert [(row.id, row.balance) for row in app.dues.debts(YEAR_END)] == [(row.id, row.balance) for row in before]


def test_the_lock_wins_over_undo(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    campaign = app.history()[0].id
    lock(app, clock)
    assert "2027" in str(refused(app, lambda: app.undo(campaign)))
    app.accounting.unlock(UnlockAccounts(first_on=date(2027, 1, 1), reason="Un chèque oublié"))
    payment = pay(app, members["Caillou"], "300")
    entry = app.history()[0].id
    app.accounting.lock(YEAR_END)
    assert refused(app, lambda: app.undo(entry)).payment_id == payment


def test_the_lock_wins_over_the_redo_of_another_seat(app: Application, clock: FixedClock, target: str) -> None:
    members = prepare_with_dues(app)
    other = Application(Store.open(target, clock=clock, actor="Yasmine", workstation="seat-2"))
    pay(other, members["Caillou"], "300")
    other.undo()
    lock(app, clock)
    refused(other, other.redo)
    other.close_without_backup()


@pytest.mark.parametrize("target", [pytest.param("postgresql", marks=pytest.mark.postgresql)], indirect=True)
def test_on_a_server_what_was_under_way_when_another_seat_locked_is_refused(
    app: Application, clock: FixedClock, target: str
) -> None:
    members = prepare_with_dues(app)
    other = Application(Store.open(target, clock=clock, actor="Yasmine", workstation="seat-2"))
    with other.store.write("Matching") as unit:  # as it holds the association; two such waits would never end
        unit.session.execute(select(Association.id).with_for_update())
        pay(app, members["Caillou"], "300")
    with pytest.raises(PeriodLockedError), other.store.write("Under way") as unit:
        unit.add(
            ReceivableAdjustment(receivable_id=1, kind=AdjustmentKind.COMPLEMENT, amount=Decimal(1), noted_on=JUNE)
        )
        lock(app, clock)
    other.close_without_backup()


def test_what_is_recorded_in_bulk_is_looked_at_too(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    lock(app, clock)
    days = dict(zip(members.values(), (TODAY, YEAR_END), strict=False))
    commands = [RecordPayment(party_id=id_, paid_on=day, amount=Decimal(10)) for id_, day in days.items()]
    refused(app, lambda: app.dues.record_payments(commands))
    refused(app, lambda: app.dues.call_dues(build_dues_call(1, year=2028, called_on=YEAR_END)))
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=TODAY))
    app.undo()
    app.redo()


def test_no_key_takes_a_lock_back_and_unlocking_keeps_its_reason(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    lock(app, clock)
    with pytest.raises(NothingToUndoError):
        app.undo()
    with pytest.raises(ValidationError):
        UnlockAccounts(first_on=JUNE, reason=" ")
    app.accounting.unlock(UnlockAccounts(first_on=JUNE, reason="Un chèque oublié"))
    assert app.history()[0].label == _(
        "Accounts unlocked from {date} on: {reason}", date="01/06/2027", reason="Un chèque oublié"
    )
    assert app.accounting.locked_until() == date(2027, 5, 31), "what is before stays locked"
    pay(app, members["Caillou"], "300")
    app.accounting.unlock(UnlockAccounts(first_on=date(2027, 1, 1), reason="Tout reprendre"))
    assert app.accounting.locked_until() is None, "nothing was before"


def test_today_is_not_locked_nor_a_day_twice_and_an_open_day_is_not_unlocked(
    app: Application, clock: FixedClock
) -> None:
    prepare_with_dues(app)
    lock(app, clock)
    for action in (
        lambda: app.accounting.lock(TODAY),
        lambda: app.accounting.lock(YEAR_END),
        lambda: app.accounting.unlock(UnlockAccounts(first_on=date(2028, 1, 1), reason="Rien")),
    ):
        with pytest.raises(InvalidLockDateError):
            action()


def test_every_table_with_an_amount_is_held_by_the_lock_or_is_in_no_account() -> None:
    with_money = {
        kind.__tablename__
        for kind in Record.__subclasses__()
        if any(isinstance(column.type, Cents) for column in kind.__table__.columns)
    }
    assert with_money - {kind.__tablename__ for kind in LOCKED_TABLES} <= NO_FIGURES


def _line(number: int) -> BankLine:
    return BankLine(account_id=1, statement_id=1, booked_on=JUNE, amount=Decimal(-5), fingerprint=number)


def _add_all_record_types(app: Application) -> None:
    payment = pay(app, prepare_with_dues(app)["Caillou"], "300", method=PaymentMethod.CHEQUE)
    with app.store.write("All") as unit:
        due, one = unit.get(Due, 1), Decimal(1)
        unit.add(ReceivableAdjustment(receivable_id=1, kind=AdjustmentKind.COMPLEMENT, amount=one, noted_on=JUNE))
        unit.add(Instalment(due_id=1, due_on=JUNE, amount=one, agreed_on=JUNE))
        unit.add(
            Invoice(
                number="FAC",
                due_id=1,
                party_id=due.party_id,
                issued_on=JUNE,
                due_on=JUNE,
                net=one,
                tax=one,
                taxation=Taxation.VAT,
                particulars={},
            )
        )
        unit.get(Payment, payment).slip_id = unit.add(
            DepositSlip(number="R", deposited_on=JUNE, cheque_count=1, total=one)
        ).id
        unit.add(Refund(payment_id=payment, refunded_on=JUNE, amount=one, method=PaymentMethod.CASH))
        unit.add(Account(name="Banque"))
        unit.add(
            BankStatement(account_id=1, file_name="", layout="", first_on=JUNE, last_on=JUNE, line_count=1, total=one)
        )
        unit.add(_line(1))
        unit.add(
            BankMatch(line_id=1, kind=MatchKind.CLASSED, amount=-5 * one, heading=BankCategory.FEES, matched_on=JUNE)
        )


FREE = {
    "campaign": {"ends_on", "due_on", "closed_on", "sent_on"},
    "invoice": {"due_on"},
    "payment": {"cancelled_on"},
    "due": {"starts_on", "ends_on", "promised_on", "debited_on", "full_amount"},
    "bank_line": {"value_on"},
    "bank_match": {"matched_on", "typed_on"},
}
"""Days and amounts from which no figure follows."""


def test_no_amount_and_no_day_of_any_table_moves_and_no_row_goes(app: Application, clock: FixedClock) -> None:
    _add_all_record_types(app)
    lock(app, clock)
    walked = 0
    for kind in LOCKED_TABLES:
        for column in kind.__table__.columns:
            if isinstance(column.type, (Cents, Date)) and column.name not in FREE.get(kind.__tablename__, ()):
                walked += 1
                value = Decimal(7) if isinstance(column.type, Cents) else date(2027, 7, 14)
                with pytest.raises(PeriodLockedError), app.store.write("Changed") as unit:
                    setattr(unit.session.scalar(select(kind).order_by(kind.id)), column.name, value)
    assert walked > 25
    for kind in (ReceivableAdjustment, Instalment, Invoice, Refund, BankMatch):
        with pytest.raises(PeriodLockedError), app.store.write("Removed") as unit:
            unit.delete(unit.get(kind, 1))
    with pytest.raises(PeriodLockedError), app.store.write("Off its slip") as unit:
        unit.get(Payment, 1).slip_id = None


def test_a_line_that_the_bank_tells_too_late_is_kept_but_not_explained(app: Application, clock: FixedClock) -> None:
    _add_all_record_types(app)
    lock(app, clock)
    with app.store.write("Statement") as unit:
        unit.add(_line(2))
    with pytest.raises(PeriodLockedError), app.store.write("Explained") as unit:
        unit.add(BankMatch(line_id=2, kind=MatchKind.IGNORED, amount=Decimal(-5), matched_on=TODAY))
    app.undo()
