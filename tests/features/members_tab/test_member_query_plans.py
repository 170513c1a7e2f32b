"""What concerns one member is found without going through those of all the others: a filter comes before a sum."""

from __future__ import annotations

import re
import shutil
from pathlib import Path
from typing import Any

from sqlalchemy import event

from secretariat.bootstrap import open_association
from secretariat.core.workstation_settings import Settings
from secretariat.db.model_base import Base
from secretariat.db.raw_sqlite import raw_connection
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.queries.season_members import load_season_members


def _growing() -> set[str]:
    """Return the names of the tables that grow with the number of members."""
    table_names = {"party", "due", "payment", "message"}  # these are of nobody known at times
    for table in Base.metadata.sorted_tables:
        if any(key.column.table.name in table_names and not key.parent.nullable for key in table.foreign_keys):
            table_names.add(table.name)
    table_names.remove("instalment")  # its first row is looked at, to learn whether there is any
    return table_names


def test_a_record_and_a_payment_go_through_no_whole_table(demonstration: Path, tmp_path: Path) -> None:
    file = Path(shutil.copy(demonstration, tmp_path))
    app = open_association(file, Settings())
    detail = app.dues.season_list()
    due = next(row.due for row in detail.rows if row.balance > 0)
    asked: dict[str, Any] = {}
    event.listen(app.store.engine, "before_cursor_execute", lambda *args: asked.setdefault(args[2], args[3]))
    app.overview.load_record(due.party_id)
    app.dues.payment_draft(due.party_id)
    app.dues.record_payment(
        RecordPayment(party_id=due.party_id, amount=due.balance, paid_on=detail.on, method=PaymentMethod.TRANSFER)
    )
    app.dues.refresh_season_list(detail, {due.id})
    app.close_without_backup()
    growing = _growing()
    walked = {}
    with raw_connection(file) as connection:
        for statement in (sql for sql in asked if sql.startswith("SELECT")):
            plan = "\n".join(row[-1] for row in connection.execute(f"EXPLAIN QUERY PLAN {statement}", asked[statement]))
            walked |= dict.fromkeys(growing.intersection(re.findall(r"^SCAN (\w+?)(?:_\d+)?\b", plan, re.M)), statement)
    assert len(asked) > 20
    assert not walked


def test_season_rates_take_work_in_proportion_to_the_members(demonstration: Path, tmp_path: Path) -> None:
    app = open_association(Path(shutil.copy(demonstration, tmp_path)), Settings())
    member_count = len(app.overview.rows())
    last_year = app.today.year - 1
    instructions = []
    with app.store.read() as unit:
        connection = unit.session.connection().connection.driver_connection
        connection.set_progress_handler(lambda: instructions.append(None), 1)
        load_season_members(unit.session, last_year)
        connection.set_progress_handler(None, 1)
    app.close_without_backup()
    # Comparing each member with all the others takes more SQLite instructions than there are pairs.
    assert member_count < len(instructions) < member_count**2
