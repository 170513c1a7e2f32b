"""Test that a program killed while calling dues saves either the whole campaign or none of it."""

from __future__ import annotations

import os
import shutil
import subprocess
import sys
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import func, select

from secretariat.application import Application
from secretariat.db.change_journal import counter
from secretariat.db.store import Store
from secretariat.features.dues.commands import SaveScale
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.members.models import Category, Membership, Party

pytestmark = pytest.mark.release

MEMBERS = 6_000
CAMPAIGN_SCRIPT = Path(__file__).with_name("kill_campaign.py")


@pytest.fixture(scope="module")
def large_file(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Create a file with some thousand members and a scale."""
    file = tmp_path_factory.mktemp("kill") / "large.secretariat"
    app = Application(Store.create(file, workstation="seat-1"))
    with app.store.write("Members") as unit:
        unit.add(Category(id=1, name="Entreprises"))
        ids = unit.allocate_ids(Party, MEMBERS)
        names = [f"Adhérent {id_:05d}" for id_ in ids]
        unit.insert_rows(
            Party,
            [_build_party_row(id_, name) for id_, name in zip(ids, names, strict=True)],
        )
        unit.insert_rows(
            Membership,
            [
                {"id": membership, "party_id": id_, "category_id": 1, "number": f"{id_:05d}"}
                for membership, id_ in zip(unit.allocate_ids(Membership, MEMBERS), ids, strict=True)
            ],
        )

    app.dues.save_scale(
        SaveScale(
            name="Barème",
            effective_on=date(2027, 1, 1),
            lines=(ScaleLineRow(category_id=1, amount=Decimal(300)),),
        )
    )
    app.close()
    return file


def _build_party_row(id_: int, name: str) -> dict[str, Any]:
    return {"id": id_, "name": name, "sort_key": name.lower(), "folded_name": name.lower(), "extra": {}}


@pytest.mark.parametrize("milliseconds", [20, 90, 180, 300, 450, 1500])
def test_killed_campaign_is_saved_completely_or_not_at_all(large_file: Path, tmp_path: Path, milliseconds: int) -> None:
    file = tmp_path / "killed.secretariat"
    shutil.copy(large_file, file)
    process = subprocess.Popen(
        [sys.executable, str(CAMPAIGN_SCRIPT), str(file)],
        stdout=subprocess.PIPE,
        text=True,
        env={**os.environ, "PYTHONPATH": str(CAMPAIGN_SCRIPT.parents[2])},
    )

    assert process.stdout is not None
    assert process.stdout.readline() == "ready\n"
    try:
        process.wait(timeout=milliseconds / 1000)
    except subprocess.TimeoutExpired:
        process.kill()
    process.communicate()

    store = Store.open(file, workstation="seat-1")
    assert store.check_integrity() == "ok"
    with store.read() as unit:
        campaigns = unit.session.scalar(select(func.count(Campaign.id)))
        dues = unit.session.scalar(select(func.count(Due.id)))
        next_number = unit.session.scalar(select(counter.c.next).where(counter.c.series == "COT-2027"))
    store.close()

    assert (campaigns, dues, next_number) in {(0, 0, None), (1, MEMBERS, MEMBERS + 1)}
