"""Test that the upgrade recognises the write-offs of departures by the reason that version 1.2.0 gave them."""

from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.db.store import Store
from secretariat.features.ledger.models import ReceivableAdjustment
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade

ADD_ADJUSTMENT = (
    "INSERT INTO due_line (version, receivable_id, kind, amount, reason, noted_on)"
    " SELECT 1, min(id), 'reduction', -100, '{}', '2026-12-01' FROM due"
)


def test_the_upgrade_marks_only_the_adjustments_of_departures(tmp_path: Path) -> None:
    file = unpack_file("club", tmp_path, *map(ADD_ADJUSTMENT.format, ("N’est plus adhérent", "Geste commercial")))

    with closing(Store.open(file)) as store, store.read() as unit:
        marked = select(ReceivableAdjustment.reason).where(ReceivableAdjustment.is_for_departure)
        assert set(unit.session.scalars(marked)) == {"N’est plus adhérent"}
