"""Test that every statement of account has the balance of the other screens, and that its lines add up to it."""

import shutil
from pathlib import Path
from random import Random

import pytest

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.ledger.rules.kinds import AccountingBasis
from tests.helpers.account_statements import check_statements_agree
from tests.helpers.histories.club_life import ClubLife, FamilyClubLife
from tests.helpers.histories.treasurer import Bookkeeping, Treasurer
from tests.helpers.stress_rounds import rounds

SEEDS = [pytest.param(seed, marks=pytest.mark.release) if seed else seed for seed in range(rounds(10, 100))]


@pytest.mark.parametrize("life", [ClubLife, FamilyClubLife])
@pytest.mark.parametrize("seed", SEEDS)
def test_statements_agree_with_the_screens_after_a_generated_history(
    app: Application, life: type[ClubLife], seed: int
) -> None:
    treasurer = Treasurer(app, Bookkeeping(AccountingBasis.CASH, False))
    life(Random(f"statement {seed}"), treasurer).live()

    assert check_statements_agree(app)


@pytest.mark.release
@pytest.mark.parametrize("name", ["small_demonstration", "club_demonstration"])
def test_statements_agree_with_the_screens_in_the_demonstrations(
    name: str, request: pytest.FixtureRequest, tmp_path: Path
) -> None:
    app = Application(Store.open(shutil.copy(request.getfixturevalue(name), tmp_path / "demo.secretariat")))
    try:
        assert check_statements_agree(app)
    finally:
        app.close_without_backup()
