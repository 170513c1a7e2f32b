"""Test two workstations that accept the same lines, the second before the first has committed."""

from __future__ import annotations

from concurrent.futures import Future, ThreadPoolExecutor
from decimal import Decimal

import pytest
from sqlalchemy import text

from secretariat.application import Application
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.bank.recording import AlreadyMatchedError
from secretariat.features.bank.service import BankService
from tests.helpers.commit_steps import run_before_commits
from tests.helpers.services.bank_sample import BRUME, CAILLOU, accept_first_proposals, import_bank_lines
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.workstations import other_workstation


@pytest.mark.parametrize("target", [pytest.param("postgresql", marks=pytest.mark.postgresql)], indirect=True)
def test_the_second_workstation_waits_for_the_first_and_its_error_names_the_first_user(
    app: Application, monkeypatch: pytest.MonkeyPatch
) -> None:
    prepare_with_dues(app)
    rows = import_bank_lines(app, BRUME, CAILLOU)
    second = list[Future[Decimal]]()

    def start_second_before_commit(unit: WriteUnit) -> None:
        second.append(pool.submit(accept_first_proposals, other, *rows))
        while not unit.session.scalar(text("SELECT count(*) FROM pg_locks WHERE NOT granted")):
            assert not second[0].done(), "it did not wait"

    with other_workstation(app) as other, ThreadPoolExecutor() as pool:
        run_before_commits(app, start_second_before_commit)
        assert accept_first_proposals(app, *rows) == 900
        with pytest.raises(AlreadyMatchedError, match="Camille Morel"):
            second[0].result()
    assert len(app.dues.payments()) == 2
    assert app.service(BankService).unmatched_lines() == ()
