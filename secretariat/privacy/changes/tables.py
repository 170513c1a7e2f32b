"""The rows of people once they are anonymous, and all rows that told them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from typing import Any

from sqlalchemy import delete, update

from secretariat.base.errors import StaleRecord
from secretariat.base.text import bare, fold
from secretariat.dues.records import Invoice
from secretariat.members.records import Membership, Party
from secretariat.members.rules import State
from secretariat.privacy.reads.declared import HOLDINGS, holding_of
from secretariat.privacy.reads.finding import Finding, rows_of
from secretariat.privacy.reads.gone import Values, chunks
from secretariat.privacy.reads.holdings import Fate, Holding, blank
from secretariat.store.journal import Image
from secretariat.store.units import WriteUnit

_CALLING = (Party.civility.key, Party.first_name.key, Party.folded_name.key)


class Eraser:
    """Writes past the journal, whose images would keep what is erased; ``changed`` are the ids by table.

    ``called`` gives the pseudonym of each person.
    """

    def __init__(self, unit: WriteUnit, found: Finding, called: Mapping[int, str]) -> None:
        self.unit, self.found, self.called = unit, found, called
        self.changed: defaultdict[str, set[int]] = defaultdict(set)

    def anonymous(self, holding: Holding, row_id: int, values: Values) -> dict[str, Any]:
        """Some columns of a row, of now or of the journal, as they are to be."""
        owner = self.found.owners[holding.name].get(row_id)
        near = self.found.near[holding.name].get(row_id, ())
        now = {name: self._value(holding, name, value, owner, near) for name, value in values.items()}
        if owner is None and now.get("folded_name") and now.get("name") != values.get("name"):
            now["folded_name"] = bare(now["name"])  # it has no words in which a trace would be seen
        return now

    def rewrite_rows(self) -> None:
        """Every row that is theirs or tells them, but those that the law keeps and those that go."""
        members = {
            row["party_id"]
            for row in self.found.rows[Membership.__tablename__].values()
            if row["state"] is not State.PROSPECT
        }
        for holding in HOLDINGS:
            own = self.found.rows[holding.name]
            for row_id, row in self.found.touched(holding).items():
                if not self.found.is_kept(holding, row) and not (holding.goes and row_id in own):
                    values = self.anonymous(holding, row_id, row)
                    if holding.kind is Party and row_id in own and row_id not in members:  # who counts stays in lists
                        values["is_archived"] = True
                    self.write(holding, row, values)

    def write(self, holding: Holding, row: Values, values: Values) -> None:
        """Raises ``StaleRecord`` when another seat wrote the row meanwhile."""
        table = holding.table
        if changes := {name: value for name, value in values.items() if value != row[name]}:
            as_read = update(table).filter_by(id=row["id"], version=row["version"])  # as the mapper writes a record
            statement = as_read.values(changes | {"version": row["version"] + 1})
            done: Any = self.unit.session.execute(statement)
            if done.rowcount != 1:
                raise StaleRecord
            self.changed[holding.name].add(row["id"])
            self.unit.images.append(Image(holding.name, row["id"], row["id"], "update", {}, {}))

    def remove(self, holding: Holding, ids: Collection[int]) -> None:
        """Delete rows; those that named them name nothing."""
        for other in HOLDINGS if ids else ():
            for column in (key.parent for key in other.table.foreign_keys if key.column.table is holding.table):
                for row in rows_of(self.unit.session, other.table, ids, column.name).values():
                    self.write(other, row, {column.name: None})
        for some in chunks(ids):
            self.unit.session.execute(delete(holding.table).where(holding.table.c.id.in_(some)))
            self.unit.tell(holding.kind)
        self.changed[holding.name].update(ids)

    def _value(self, holding: Holding, name: str, value: Any, owner: int | None, near: Collection[int]) -> Any:
        fact = holding.fates.get(name) if owner is not None else None
        if fact is None or owner is None or fact.fate is Fate.STAYS or not value:
            is_swept = name in holding.texts and not name.endswith("digest")
            return self.found.traces.replaced(value, self.called, owner, near) if is_swept else value
        is_name = fact.fate is Fate.NAMED or (holding is holding_of(Party) and name in _CALLING)
        if is_name and owner in self.found.named and holding.kind is not Invoice:
            return self.found.traces.replaced(value, self.called, owner)
        if fact.fate is Fate.ERASED:
            return blank(fact.column)
        if holding.kind is Invoice:
            return {"name": self.called[owner], "parties": [], "lines": value["lines"]}
        return fold(self.called[owner]) if name == Party.sort_key.key else self.called[owner]
