"""An operation has a number, and the service answers the same operation the same, also after a cut line."""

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


def payment(party_id: int, amount: int = 100, **more: Any) -> RecordPayment:
    return RecordPayment(party_id=party_id, paid_on=TODAY, amount=Decimal(amount), **more)


def test_the_same_operation_is_answered_the_same_and_carried_out_once(app: Application) -> None:
    members = prepare_with_dues(app)
    operation = RetryableOperation()

    def work() -> tuple[int, int, int]:
        first = app.dues.record_payment(payment(members["Caillou"]))
        second = app.dues.record_payment(payment(members["Nacelle"]))
        return first, second, len(app.dues.payments())

    with operation.activate():
        answer = work()
    with operation.activate():
        assert work() == answer
    assert answer[2] == 2


def test_another_operation_is_another_payment(app: Application) -> None:
    members = prepare_with_dues(app)
    for method in ("transfer", "cash"):
        with RetryableOperation().activate():
            app.dues.record_payment(payment(members["Nacelle"], is_another=method == "cash"))
    assert len(app.dues.payments()) == 2


def test_what_was_refused_is_asked_anew(app: Application) -> None:
    members = prepare_with_dues(app)
    operation = RetryableOperation()
    with operation.activate(), pytest.raises(UserError):
        app.dues.record_payment(payment(members["Caillou"], 9_000))
    with operation.activate():
        app.dues.record_payment(payment(members["Caillou"]))
    assert len(app.dues.payments()) == 1


def test_the_same_amount_of_the_same_day_is_asked_about(app: Application) -> None:
    """Also when somebody types it a second time."""
    members = prepare_with_dues(app)
    app.dues.record_payment(payment(members["Nacelle"]))
    with pytest.raises(DuplicatePaymentError, match="PAI-2027-0001"):
        app.dues.record_payment(payment(members["Nacelle"]))
    app.dues.record_payment(payment(members["Nacelle"], is_another=True))
    app.dues.record_payment(payment(members["Nacelle"], 90))
    app.dues.record_payment(payment(members["Caillou"]))
    assert len(app.dues.payments()) == 4


def test_a_cheque_is_known_by_its_number(app: Application) -> None:
    members = prepare_with_dues(app)
    app.dues.record_payment(payment(members["Nacelle"], cheque_number="4471208"))
    app.dues.record_payment(payment(members["Nacelle"], cheque_number="4471209"))
    with pytest.raises(DuplicatePaymentError):  # the form proposes what is still owed
        app.dues.record_payment(payment(members["Nacelle"], 90, cheque_number="4471208"))
    with pytest.raises(DuplicatePaymentError):
        app.dues.record_payment(
            RecordPayment(
                party_id=members["Nacelle"], paid_on=date(2027, 5, 3), amount=Decimal(100), cheque_number="4471208"
            )
        )


@pytest.fixture
def served(server: str, clock: Any) -> Any:
    """Open the application on a fresh PostgreSQL database."""
    import psycopg

    with psycopg.connect(server.format(name="postgres"), autocommit=True) as connection:
        connection.execute("DROP DATABASE IF EXISTS cut WITH (FORCE)")
        connection.execute("CREATE DATABASE cut TEMPLATE empty")
    application = Application(Store.open(server.format(name="cut"), clock=clock, workstation="seat-1"))
    yield application
    application.close_without_backup()


def cut_at_commit(app: Application, is_committed: bool, then: Callable[[], None] = lambda: None) -> None:
    """Drop the connection at the next commit, after committing if ``is_committed``."""

    def cut(connection: Any) -> None:
        event.remove(app.store.engine, "commit", cut)
        raw = connection.connection.driver_connection
        if is_committed:
            raw.commit()
        raw.close()
        then()
        raise OperationalError("COMMIT", {}, Exception("server closed the connection unexpectedly"))

    event.listen(app.store.engine, "commit", cut)


@pytest.mark.postgresql
def test_a_line_cut_just_after_the_commit_makes_one_payment(served: Application) -> None:
    members = prepare_with_dues(served)
    cut_at_commit(served, is_committed=True)
    assert served.dues.record_payment(payment(members["Caillou"])) == served.dues.payments()[0].id
    assert len(served.dues.payments()) == 1


@pytest.mark.postgresql
def test_a_line_cut_just_before_the_commit_is_said_and_tried_again(served: Application) -> None:
    members = prepare_with_dues(served)
    operation = RetryableOperation()
    cut_at_commit(served, is_committed=False)
    with operation.activate(), pytest.raises(InfrastructureError):
        served.dues.record_payment(payment(members["Caillou"]))
    assert served.dues.payments() == ()
    with operation.activate():
        served.dues.record_payment(payment(members["Caillou"]))
    assert len(served.dues.payments()) == 1


@pytest.mark.postgresql
@pytest.mark.parametrize("is_committed", [True, False])
def test_while_the_server_is_away_nobody_knows_and_trying_again_looks_first(
    served: Application, monkeypatch: pytest.MonkeyPatch, is_committed: bool
) -> None:
    members = prepare_with_dues(served)
    operation = RetryableOperation()
    away = InfrastructureError("away")
    look = served.store._is_journaled

    def nobody(_number: str) -> bool:
        raise away

    cut_at_commit(served, is_committed, lambda: monkeypatch.setattr(served.store, "_is_journaled", nobody))
    with operation.activate(), pytest.raises(InfrastructureError):
        served.dues.record_payment(payment(members["Caillou"]))
    with operation.activate(), pytest.raises(InfrastructureError):
        served.dues.record_payment(payment(members["Caillou"]))
    monkeypatch.setattr(served.store, "_is_journaled", look)
    with operation.activate():
        answer = served.dues.record_payment(payment(members["Caillou"]))
    assert [row.id for row in served.dues.payments()] == [answer]


@pytest.mark.postgresql
def test_a_reading_on_a_server_sees_one_moment(served: Application) -> None:
    """A colleague adds members while several tables are read one after the other."""
    with served.store.read() as unit:
        before = unit.session.query(Party).count()
        with other_workstation(served) as other:
            prepare_with_dues.__wrapped__(other)  # type: ignore[attr-defined]  # played: a copy would wait for who reads
        assert unit.session.query(Party).count() == before
    with served.store.read() as unit:
        assert unit.session.query(Party).count() > before
