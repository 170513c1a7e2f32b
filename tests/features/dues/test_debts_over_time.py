"""Test that later events never change what was owed on a past day."""

from __future__ import annotations

import shutil
from contextlib import closing, suppress
from datetime import date, datetime, timedelta
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

import pytest
from hypothesis import HealthCheck, example, given, settings
from hypothesis import strategies as st

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError, ValidationError
from secretariat.db.store import Store
from secretariat.features.dues.commands import CallMissingDues, CancelDue, CancelPayment, RecordPayment
from secretariat.features.dues.queries import load_dues_statuses
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.ledger.models import Credit, Split, Transaction
from secretariat.features.ledger.queries.conditions import is_booked, original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import AdjustmentKind
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.models import Membership
from secretariat.features.members.rules.members import State
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.services.dues_sample import (
    add_member,
    build_dues_call,
    find_parties_to_remind,
    prepare,
    prepare_with_dues,
    save_scale,
)
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

PAID_ON = date(2027, 6, 1)
YEAR_END = date(2027, 12, 31)
RETURNED_ON = date(2028, 1, 12)
JANUARY = datetime(2028, 1, 20, 9, tzinfo=ZoneInfo("Europe/Paris"))


def pay(app: Application, party_id: int, amount: str, paid_on: date = PAID_ON, **more: Any) -> int:
    return app.dues.record_payment(RecordPayment(party_id=party_id, paid_on=paid_on, amount=Decimal(amount), **more))


def get_balances_by_name(app: Application, on: date) -> dict[str, Decimal]:
    return {row.name: row.balance for row in app.dues.debts(on)}


def test_a_cheque_that_bounces_in_january_still_counts_as_received_at_the_year_end(
    app: Application, clock: FixedClock
) -> None:
    members = prepare_with_dues(app)
    payment = pay(app, members["Caillou"], "300")

    clock.instant = JANUARY
    command = CancelPayment(id=payment, version=1, reason="Chèque impayé", ended_on=RETURNED_ON)
    assert_undoable(app, lambda: app.dues.cancel_payment(command))

    assert "Caillou & Fils" not in get_balances_by_name(app, YEAR_END)
    assert app.dues.dues_status(members["Caillou"], YEAR_END).standing is DuesStatus.UP_TO_DATE
    assert get_balances_by_name(app, RETURNED_ON)["Caillou & Fils"] == 300
    assert "Caillou & Fils" not in get_balances_by_name(app, RETURNED_ON - timedelta(days=1))
    assert app.dues.campaign_detail(2027, YEAR_END).figures.collected.amount == 300
    assert app.dues.campaign_detail(2027).figures.collected.amount == 0


@pytest.mark.parametrize("ended_on", [PAID_ON - timedelta(days=1), PAID_ON + timedelta(days=1)])
def test_a_payment_cannot_be_cancelled_before_its_date_or_in_the_future(app: Application, ended_on: date) -> None:
    payment = pay(app, prepare_with_dues(app)["Caillou"], "300")
    with pytest.raises(ValidationError) as refused:
        app.dues.cancel_payment(CancelPayment(id=payment, version=1, reason="Impayé", ended_on=ended_on))
    assert set(refused.value.errors) == {"ended_on"}


def test_a_company_left_out_of_a_backdated_call_has_missed_no_deadline(app: Application, clock: FixedClock) -> None:
    prepare(app)
    newcomer = add_member(app, "Altéa", headcount=5, joined_on=date(2027, 5, 20))
    app.dues.call_dues(build_dues_call(save_scale(app)))
    assert app.dues.dues_status(newcomer).called == 0
    assert app.dues.dues_status(newcomer).is_up_to_date

    clock.instant = JANUARY
    assert app.dues.dues_status(newcomer, YEAR_END).is_up_to_date


def test_an_undone_payment_counts_on_no_day(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    before = get_balances_by_name(app, YEAR_END)
    clock.instant = JANUARY

    pay(app, members["Caillou"], "300")
    assert get_balances_by_name(app, YEAR_END) != before

    app.undo()
    assert get_balances_by_name(app, YEAR_END) == before

    app.redo()
    assert "Caillou & Fils" not in get_balances_by_name(app, YEAR_END)


def test_a_reduction_and_a_cancellation_count_only_from_their_date(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    before = get_balances_by_name(app, YEAR_END)
    clock.instant = JANUARY

    (brume,) = app.dues.member_dues(members["Brume"])
    (nacelle,) = app.dues.member_dues(members["Nacelle"])
    for amount, reason in ((450, "Jeune entreprise"), (500, "Effectif")):
        assert_undoable(app, partial(set_due_amount, app, brume, amount, reason, app.today))
    app.dues.cancel_dues(
        [CancelDue(id=nacelle.id, version=nacelle.version, reason="Liquidation", changed_on=app.today)]
    )

    assert get_balances_by_name(app, YEAR_END) == before
    assert get_balances_by_name(app, JANUARY.date()) == {"Atelier Brume": 500, "Caillou & Fils": 300}
    (row,) = app.dues.member_dues(members["Brume"])
    assert (row.called, row.full_amount, row.reason) == (500, 600, "Effectif")
    assert [(line.kind, line.amount, line.noted_on) for line in row.lines] == [
        (AdjustmentKind.REDUCTION, -150, JANUARY.date()),
        (AdjustmentKind.COMPLEMENT, 50, JANUARY.date()),
    ]


def test_correcting_only_the_reason_of_an_adjustment_adds_no_line(app: Application) -> None:
    members = prepare_with_dues(app)
    for reason in ("Jeune entrprise", "Jeune entreprise"):
        (row,) = app.dues.member_dues(members["Brume"])
        set_due_amount(app, row, 450, reason)
    (row,) = app.dues.member_dues(members["Brume"])
    assert row.reason == "Jeune entreprise"
    assert len(row.lines) == 1


def test_a_credit_pays_the_next_dues_on_the_day_that_they_are_called(app: Application, clock: FixedClock) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Caillou"], "350", keep_credit=True)

    clock.instant = JANUARY
    app.dues.call_dues(build_dues_call(1, year=2028, called_on=date(2028, 1, 4)))
    assert app.dues.payment_draft(members["Caillou"]).credit == 0

    with app.store.read() as unit:
        query = select_splits(Credit.id.is_not(None), Split.amount, Transaction.booked_on)
        splits = unit.session.execute(
            query.outerjoin(Credit, Credit.id == Split.receivable_id).order_by(Split.id)
        ).all()

    # The first column says whether the split goes to the credit.
    assert [tuple(row) for row in splits] == [
        (False, 300, PAID_ON),
        (True, 50, PAID_ON),
        (True, -50, date(2028, 1, 4)),
        (False, 50, date(2028, 1, 4)),
    ]
    assert get_balances_by_name(app, JANUARY.date())["Caillou & Fils"] == 250


def test_a_member_who_rejoins_in_the_same_year_is_not_called_twice(app: Application) -> None:
    members = prepare_with_dues(app)
    pay(app, members["Caillou"], "300")
    app.members.change_state(ChangeState(party_id=members["Caillou"], state=State.RESIGNED, since=PAID_ON))
    with app.store.write("Back") as unit:
        unit.add(
            Membership(party_id=members["Caillou"], number="0099", category_id=1, joined_on=PAID_ON, state=State.ACTIVE)
        )

    campaign = app.dues.campaign_detail().campaign
    assert campaign is not None
    assert app.dues.campaign_detail().uncalled_count == 0
    missing = CallMissingDues(campaign_id=campaign.id, called_on=PAID_ON, due_on=PAID_ON)
    assert app.dues.preview_missing_dues(missing).count == 0


def test_a_member_who_resigned_still_owes_and_is_reminded(app: Application) -> None:
    members = prepare_with_dues(app)
    assert len(find_parties_to_remind(app)) == 3

    app.members.change_state(ChangeState(party_id=members["Caillou"], state=State.RESIGNED, since=date(2027, 1, 2)))
    detail = app.dues.campaign_detail()
    assert len(find_parties_to_remind(app)) == 3
    assert detail.figures.late.count == 3


class RandomEvent(NamedTuple):
    """Hold one generated action, and the number of days that pass after it."""

    action: str
    member_index: int
    amount: int
    days: int


ACTIONS = ["pay", "keep", "cancel", "adjust", "drop", "credit", "call", "undo"]
EVENTS = st.lists(
    st.builds(RandomEvent, st.sampled_from(ACTIONS), st.integers(0, 2), st.integers(1, 900), st.integers(1, 40)),
    min_size=4,
    max_size=8,
)


@pytest.mark.release
@settings(max_examples=3, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(events=EVENTS)
@example(events=[RandomEvent("undo", 0, 1, 1), RandomEvent("pay", 0, 1, 1), RandomEvent("call", 0, 1, 1)])
@example(events=[RandomEvent("pay", 2, 113, 13), RandomEvent("cancel", 2, 1, 6)])
def test_random_actions_never_change_a_past_day_and_splits_always_add_up(
    empty_file: Path, tmp_path: Path, events: list[RandomEvent]
) -> None:
    file = tmp_path / "story.secretariat"
    shutil.copy(empty_file, file)
    clock = FixedClock(datetime(2027, 6, 1, 12, tzinfo=ZoneInfo("Europe/Paris")))

    # Each example closes the file, since the next one reuses its path.
    with closing(Application(Store.open(str(file), clock=clock, workstation="seat-1"))) as app:
        _play_events(app, clock, events)


def _play_events(app: Application, clock: FixedClock, events: list[RandomEvent]) -> None:
    """Perform the events, and check after each that the figures of the earlier days are unchanged."""
    members = list(prepare_with_dues(app).values())
    seen: dict[date, object] = {}
    for event in events:
        with suppress(UserError):
            _perform(app, event.action, members[event.member_index], Decimal(event.amount))
        if event.action == "undo":  # an undone action no longer counts on any day
            seen.clear()

        assert {day: _read_figures(app, day) for day in seen} == seen
        seen[clock.today()] = _read_figures(app, clock.today())
        clock.instant += timedelta(days=event.days)


def _read_figures(app: Application, day: date) -> object:
    """Return the debts, statuses and payments of a day, after checking that each transaction equals its splits."""
    with app.store.read() as unit:
        columns = (original_payment_id(), Transaction.id, Transaction.amount, Split.amount)
        splits = unit.session.execute(select_splits(*columns).where(is_booked(day))).all()
        statuses = load_dues_statuses(unit.session, day)

    sums: dict[tuple[int, int], Decimal] = {}
    for payment_id, transaction_id, _whole, part in splits:
        sums[payment_id, transaction_id] = sums.get((payment_id, transaction_id), Decimal(0)) + part
    assert sums == {(payment_id, transaction_id): whole for payment_id, transaction_id, whole, _part in splits}
    return [(row.reference, row.called, row.paid, row.balance) for row in app.dues.debts(day)], statuses, sums


def _perform(app: Application, action: str, party_id: int, amount: Decimal) -> None:
    today = app.today
    dues = [row for row in app.dues.member_dues(party_id) if not row.is_cancelled]
    payments = [row for row in app.dues.payments() if row.party_id == party_id and row.cancelled_on is None]

    if action == "pay":
        pay(app, party_id, str(amount), today, is_another=True)
    elif action == "keep":
        pay(app, party_id, str(amount), today, is_another=True, keep_credit=True)
    elif action == "credit":
        app.dues.use_credit(party_id)
    elif action == "undo":
        app.undo()
    elif action == "call":
        app.dues.call_dues(build_dues_call(1, year=2028, called_on=today))
    elif action == "cancel" and payments:
        row = payments[0]
        app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Impayé", ended_on=today))
    elif action == "adjust" and dues:
        set_due_amount(app, dues[0], amount, "Accord", changed_on=today)
    elif action == "drop" and dues:
        app.dues.cancel_dues([CancelDue(id=dues[0].id, version=dues[0].version, reason="Départ", changed_on=today)])
