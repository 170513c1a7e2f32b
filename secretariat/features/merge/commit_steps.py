"""Declare the check that keeps absorbed records unchanged."""

from __future__ import annotations

from secretariat.db.pipeline import EVERY_MODEL
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.merge import FEATURE
from secretariat.hookspecs.database import check


@check(FEATURE, follows=EVERY_MODEL)  # any of them may refer to a party
def keep_absorbed_records(unit: WriteUnit) -> None:
    from secretariat.features.merge.merged_record_write_check import check_no_write_to_absorbed

    check_no_write_to_absorbed(unit)
