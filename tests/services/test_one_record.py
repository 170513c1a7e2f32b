"""What concerns one member is found without going through those of all the others: a filter comes before a sum."""

from __future__ import annotations

import re
import shutil
from pathlib import Path
from typing import Any

from sqlalchemy import event

from secretariat.base.settings import Settings
from secretariat.bootstrap import open_association
from secretariat.dues.commands import RecordPayment
from secretariat.dues.rules import PaymentMethod
from secretariat.store.base import Base
from secretariat.store.plain import raw_connection


def _growing() -> set[str]:
    """The table of members, and all that lead to it."""
    found = {"party"}
    for table in Base.metadata.sorted_tables:
        if any(key.column.table.name in found and not key.parent.nullable for key in table.foreign_keys):
            found.add(table.name)
    found.remove("instalment")  # its first row is looked at, to learn whether there is any
    return found | {"payment", "allocation", "message"}  # of nobody known at times


def test_a_record_and_a_payment_go_through_no_whole_table(demonstration: Path, tmp_path: Path) -> None:
    file = Path(shutil.copy(demonstration, tmp_path))
    app = open_association(file, Settings())
    sheet = app.dues.campaign_sheet(None)
    due = next(row for row in sheet.rows if row.balance > 0)
    asked: dict[str, Any] = {}
    event.listen(app.store.engine, "before_cursor_execute", lambda *told: asked.setdefault(told[2], told[3]))
    app.directory.record(due.party_id)
    app.dues.payment_draft(due.party_id)
    app.dues.record_payment(
        RecordPayment(party_id=due.party_id, amount=due.balance, paid_on=sheet.on, method=PaymentMethod.TRANSFER)
    )
    app.dues.campaign_after(sheet, {due.id})
    app.let_go()
    growing, walked = _growing(), {}
    with raw_connection(file) as connection:
        for statement in (each for each in asked if each.startswith("SELECT")):
            plan = "\n".join(row[-1] for row in connection.execute(f"EXPLAIN QUERY PLAN {statement}", asked[statement]))
            walked |= dict.fromkeys(growing.intersection(re.findall(r"^SCAN (\w+?)(?:_\d+)?\b", plan, re.M)), statement)
    assert len(asked) > 20
    assert not walked
