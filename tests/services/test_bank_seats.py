"""Two seats on a server accept the same lines, the second while the first has written all and not yet committed."""

from __future__ import annotations

from concurrent.futures import Future, ThreadPoolExecutor
from decimal import Decimal

import pytest
from sqlalchemy import text

from secretariat.application import Application
from secretariat.bank.service.explaining import MatchedMeanwhile
from secretariat.store.units import WriteUnit
from tests.helpers.seats import elsewhere
from tests.services.bank_sample import BRUME, CAILLOU, arrive, take
from tests.services.dues_sample import called


@pytest.mark.parametrize("target", [pytest.param("postgresql", marks=pytest.mark.postgresql)], indirect=True)
def test_the_second_seat_waits_for_the_first_and_is_told_who_was_quicker(
    app: Application, monkeypatch: pytest.MonkeyPatch
) -> None:
    called(app)
    rows, second = arrive(app, BRUME, CAILLOU), list[Future[Decimal]]()

    def before_the_commit(unit: WriteUnit) -> None:
        second.append(seats.submit(take, other, *rows))
        while not unit.session.scalar(text("SELECT count(*) FROM pg_locks WHERE NOT granted")):
            assert not second[0].done(), "it did not wait"

    with elsewhere(app) as other, ThreadPoolExecutor() as seats:
        monkeypatch.setattr(app.store, "checks", (*app.store.checks, before_the_commit))
        assert take(app, *rows) == 900
        with pytest.raises(MatchedMeanwhile, match="Camille Morel"):
            second[0].result()
    assert (len(app.dues.payments()), app.bank.waiting()) == (2, ())
