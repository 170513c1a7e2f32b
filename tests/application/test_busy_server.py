"""Test that on a server nobody waits long for a computer that has stopped, and that imports take turns."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from decimal import Decimal

import psycopg
import pytest
from sqlalchemy import text

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.errors import InfrastructureError, OperationCancelledError
from secretariat.core.member_kind import MemberKind
from secretariat.core.progress import Progress
from secretariat.db import server_limits
from secretariat.db.migrate import lock_server_schema
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import Territory
from secretariat.features.bank.service import BankService
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.events.commands.tickets import ImportParticipants
from tests.helpers.commit_steps import run_before_commits
from tests.helpers.services.bank_sample import BRUME, CAILLOU, import_bank_lines
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.services.online_orders import import_members_list
from tests.helpers.services.tickets_sample import prepare_workshop
from tests.helpers.workstations import other_workstation

pytestmark = [
    pytest.mark.gate(postgresql=True),
    pytest.mark.parametrize("target", [pytest.param("postgresql", marks=pytest.mark.postgresql)], indirect=True),
]

MEMBERS = "Nom;Prénom;Tarif;Cotisation;Montant payé;Date de paiement\n".encode() + (
    b"Costa;Carla;Adulte;40;40;01/05/2027\nLeroy;Marc;Adulte;40;40;02/05/2027\n"
)
SILENCE = text("SHOW idle_in_transaction_session_timeout")


@pytest.fixture
def other(app: Application) -> Iterator[Application]:
    with other_workstation(app) as colleague:
        yield colleague


def take_number(app: Application) -> int:
    with app.store.write("A number is taken") as unit:
        return unit.take_number("PAI-2027")


def test_an_action_that_waits_too_long_says_that_another_computer_is_busy(
    app: Application, other: Application, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(server_limits, "LOCK_WAIT_MS", 1)
    other.store.engine.dispose()  # its new connections take the limit

    with app.store.write("The lid closes") as unit:
        unit.take_number("PAI-2027")
        with pytest.raises(InfrastructureError, match="Un autre ordinateur"):
            take_number(other)
    assert take_number(other) == 2


def test_the_server_ends_a_silent_action_which_saves_nothing_and_says_so(
    app: Application, other: Application, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(server_limits, "LOCK_WAIT_MS", 0)  # so the colleague goes on only if the server ends it
    other.store.engine.dispose()
    numbers = []

    def sleep_before_commit() -> None:
        with app.store.write("The lid closes") as unit:
            unit.take_number("PAI-2027")
            assert unit.session.scalar(SILENCE) == "1min"
            unit.session.execute(text("SET LOCAL idle_in_transaction_session_timeout = 1"))
            numbers.append(take_number(other))

    with pytest.raises(InfrastructureError, match="rien n’a été perdu"):
        sleep_before_commit()
    assert [*numbers, take_number(app)] == [1, 2]


def test_an_import_may_compute_for_minutes_and_a_copy_or_an_upgrade_without_limit(app: Application) -> None:
    prepare_with_dues(app)
    limits = []
    run_before_commits(app, lambda unit: limits.append(unit.session.scalar(SILENCE)))
    import_members_list(app, MEMBERS)
    assert limits == ["30min"]

    with app.store.engine.begin() as connection:
        lock_server_schema(connection)
        assert (connection.scalar(SILENCE), connection.scalar(text("SHOW lock_timeout"))) == ("0", "0")


def import_twice_at_once(app: Application, other: Application, run: Callable[[Application], object]) -> None:
    """Start an import on a second computer while the first has written everything but not committed."""
    second = list[Future[object]]()
    is_waiting = "SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'SELECT pg_try_advisory%'"

    def start_second(_unit: WriteUnit) -> None:
        second.append(pool.submit(run, other))
        with psycopg.connect(app.store.target, autocommit=True) as observer:
            while observer.execute(is_waiting).fetchone() == (0,):
                assert not second[0].done(), "it did not wait"

    with ThreadPoolExecutor() as pool:
        run_before_commits(app, start_second)
        run(app)
        second[0].result()


def test_a_list_imported_twice_at_once_creates_its_members_and_payments_once(
    app: Application, other: Application
) -> None:
    rates = (Rate(name="Adulte", amount=Decimal(40)),)
    InitialSetup.from_answers("Club", MemberKind.PERSONS, 1, Territory.METROPOLE, rates).perform(app)
    import_twice_at_once(app, other, lambda importer: import_members_list(importer, MEMBERS))
    assert (len(app.overview.rows()), len(app.dues.payments())) == (2, 2)


def test_a_statement_imported_twice_at_once_gives_its_lines_once(app: Application, other: Application) -> None:
    prepare_with_dues(app)
    import_twice_at_once(app, other, lambda importer: import_bank_lines(importer, BRUME, CAILLOU))
    assert len(app.service(BankService).unmatched_lines()) == 2


def test_participants_imported_twice_at_once_are_registered_once(app: Application, other: Application) -> None:
    command = ImportParticipants(event_id=prepare_workshop(app), text="Carla Costa\nMarc Leroy")
    added: list[int] = []
    import_twice_at_once(app, other, lambda each: added.extend(each.tickets.import_participants(command).added_ids))
    assert len(added) == 2


def test_waiting_for_another_import_is_shown_and_can_be_cancelled(app: Application, other: Application) -> None:
    texts = []

    def cancel(_done: int, _total: int, step: str) -> None:
        texts.append(step)
        progress.cancel()

    progress = Progress(cancel)
    with app.store.rehearse() as first, other.store.rehearse() as second:
        server_limits.wait_for_other_imports(first.session.connection())
        with pytest.raises(OperationCancelledError):
            server_limits.wait_for_other_imports(second.session.connection(), progress)
    assert texts == ["Attente de la fin d’un import sur un autre ordinateur"]
