"""Test that a payment is recorded once: retried operations, duplicate payments and lost connections.

The last test checks that a read on a server is isolated from the writes of other workstations.
"""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from typing import Any

import pytest
from sqlalchemy import event
from sqlalchemy.exc import OperationalError

from secretariat.application import Application
from secretariat.core.errors import DuplicatePaymentError, InfrastructureError, UserError
from secretariat.db.idempotency import RetryableOperation
from secretariat.db.store import Store
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.members.models import Party
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases

TODAY = date(2027, 6, 1)


def build_payment(party_id: int, amount: int = 100, **more: Any) -> RecordPayment:
    return RecordPayment(party_id=party_id, paid_on=TODAY, amount=Decimal(amount), **more)


def test_retried_operation_returns_the_same_result_and_is_carried_out_once(app: Application) -> None:
    members = prepare_with_dues(app)
    operation = RetryableOperation()

    def work() -> tuple[int, int, int]:
        first = app.dues.record_payment(build_payment(members["Caillou"]))
        second = app.dues.record_payment(build_payment(members["Nacelle"]))
        return first, second, len(app.dues.payments())

    with operation.activate():
        answer = work()
    with operation.activate():
        assert work() == answer
    _first, _second, payment_count = answer
    assert payment_count == 2


def test_separate_operations_record_separate_payments(app: Application) -> None:
    members = prepare_with_dues(app)
    for is_another in (False, True):  # the second payment is confirmed as not being a duplicate
        with RetryableOperation().activate():
            app.dues.record_payment(build_payment(members["Nacelle"], is_another=is_another))
    assert len(app.dues.payments()) == 2


def test_refused_operation_runs_again_when_retried(app: Application) -> None:
    members = prepare_with_dues(app)
    operation = RetryableOperation()
    with operation.activate(), pytest.raises(UserError):
        app.dues.record_payment(build_payment(members["Caillou"], 9_000))  # more than is owed
    with operation.activate():
        app.dues.record_payment(build_payment(members["Caillou"]))
    assert len(app.dues.payments()) == 1


def test_second_payment_with_the_same_payer_amount_and_day_needs_confirmation(app: Application) -> None:
    members = prepare_with_dues(app)
    app.dues.record_payment(build_payment(members["Nacelle"]))
    with pytest.raises(DuplicatePaymentError, match="PAI-2027-0001"):
        app.dues.record_payment(build_payment(members["Nacelle"]))

    # Accepted: the same payment once confirmed, another amount, another payer.
    app.dues.record_payment(build_payment(members["Nacelle"], is_another=True))
    app.dues.record_payment(build_payment(members["Nacelle"], 90))
    app.dues.record_payment(build_payment(members["Caillou"]))
    assert len(app.dues.payments()) == 4


def test_payment_with_a_known_cheque_number_is_a_duplicate(app: Application) -> None:
    members = prepare_with_dues(app)
    app.dues.record_payment(build_payment(members["Nacelle"], cheque_number="4471208"))
    app.dues.record_payment(build_payment(members["Nacelle"], cheque_number="4471209"))

    with pytest.raises(DuplicatePaymentError):  # the form proposes what is still owed
        app.dues.record_payment(build_payment(members["Nacelle"], 90, cheque_number="4471208"))
    with pytest.raises(DuplicatePaymentError):
        app.dues.record_payment(
            RecordPayment(
                party_id=members["Nacelle"], paid_on=date(2027, 5, 3), amount=Decimal(100), cheque_number="4471208"
            )
        )


@pytest.fixture
def server_app(server: str, clock: Any) -> Any:
    """Open the application on a fresh PostgreSQL database."""
    import psycopg

    with psycopg.connect(server.format(name="postgres"), autocommit=True) as connection:
        connection.execute("DROP DATABASE IF EXISTS cut WITH (FORCE)")
        connection.execute("CREATE DATABASE cut TEMPLATE empty")
    application = Application(Store.open(server.format(name="cut"), clock=clock, workstation="seat-1"))
    yield application
    application.close_without_backup()


def drop_connection_at_commit(app: Application, is_committed: bool, then: Callable[[], None] = lambda: None) -> None:
    """Drop the connection at the next commit, after committing if ``is_committed``."""

    def drop_connection(connection: Any) -> None:
        event.remove(app.store.engine, "commit", drop_connection)
        raw = connection.connection.driver_connection
        if is_committed:
            raw.commit()
        raw.close()
        then()
        raise OperationalError("COMMIT", {}, Exception("server closed the connection unexpectedly"))

    event.listen(app.store.engine, "commit", drop_connection)


@pytest.mark.postgresql
def test_connection_lost_just_after_the_commit_records_one_payment(server_app: Application) -> None:
    members = prepare_with_dues(server_app)
    drop_connection_at_commit(server_app, is_committed=True)
    assert server_app.dues.record_payment(build_payment(members["Caillou"])) == server_app.dues.payments()[0].id
    assert len(server_app.dues.payments()) == 1


@pytest.mark.postgresql
def test_connection_lost_just_before_the_commit_raises_and_the_retry_records_the_payment(
    server_app: Application,
) -> None:
    members = prepare_with_dues(server_app)
    operation = RetryableOperation()
    drop_connection_at_commit(server_app, is_committed=False)
    with operation.activate(), pytest.raises(InfrastructureError):
        server_app.dues.record_payment(build_payment(members["Caillou"]))
    assert server_app.dues.payments() == ()

    with operation.activate():
        server_app.dues.record_payment(build_payment(members["Caillou"]))
    assert len(server_app.dues.payments()) == 1


@pytest.mark.postgresql
@pytest.mark.parametrize("is_committed", [True, False], ids=["lost after the commit", "lost before the commit"])
def test_retry_fails_until_the_server_can_confirm_the_commit_then_leaves_one_payment(
    server_app: Application, monkeypatch: pytest.MonkeyPatch, is_committed: bool
) -> None:
    members = prepare_with_dues(server_app)
    operation = RetryableOperation()
    is_journaled = server_app.store._is_journaled

    def fail_lookup(_number: str) -> bool:
        raise InfrastructureError("away")

    drop_connection_at_commit(
        server_app, is_committed, lambda: monkeypatch.setattr(server_app.store, "_is_journaled", fail_lookup)
    )

    with operation.activate(), pytest.raises(InfrastructureError):
        server_app.dues.record_payment(build_payment(members["Caillou"]))
    with operation.activate(), pytest.raises(InfrastructureError):
        server_app.dues.record_payment(build_payment(members["Caillou"]))

    monkeypatch.setattr(server_app.store, "_is_journaled", is_journaled)
    with operation.activate():
        answer = server_app.dues.record_payment(build_payment(members["Caillou"]))
    assert [row.id for row in server_app.dues.payments()] == [answer]


@pytest.mark.postgresql
def test_read_on_a_server_does_not_see_rows_added_meanwhile(server_app: Application) -> None:
    with server_app.store.read() as unit:
        before = unit.session.query(Party).count()
        with other_workstation(server_app) as other:
            # Run the actions themselves: copying a prepared database would wait for the open read.
            prepare_with_dues.__wrapped__(other)  # type: ignore[attr-defined]
        assert unit.session.query(Party).count() == before

    with server_app.store.read() as unit:
        assert unit.session.query(Party).count() > before
