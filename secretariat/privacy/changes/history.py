"""The journal without the people who become anonymous: its images and its sentences, from the first day on."""

from __future__ import annotations

import json
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Collection
from typing import Any

from sqlalchemy import select, update

from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.privacy.changes.tables import Eraser
from secretariat.privacy.reads.declared import BY_TABLE
from secretariat.privacy.reads.finding import tells
from secretariat.privacy.reads.gone import block_rows, chunks
from secretariat.privacy.reads.holdings import Holding
from secretariat.privacy.rules.traces import texts_in
from secretariat.store.journal import journal_change, journal_entry, pack, unpack

_AT_ONCE = 2_000
_QUOTED = 4  # letters from which a sentence is taken to quote what was erased


def rewrite_history(eraser: Eraser, progress: Progress) -> None:
    """What was done to the rows that changed, or named the people, stays told and can no longer be undone."""
    history = _History(eraser)
    history.rewrite_images(progress)
    history.rewrite_sentences()


class _History:
    def __init__(self, eraser: Eraser) -> None:
        self._eraser, self._session, self._found = eraser, eraser.unit.session, eraser.found
        self._changed = {name: sorted(ids | eraser.found.owners[name].keys()) for name, ids in eraser.changed.items()}
        self._final: set[int] = set()
        self._whose: defaultdict[int, set[int | None]] = defaultdict(set)  # by entry
        self._near: defaultdict[int, set[int]] = defaultdict(set)
        self._erased: defaultdict[int, set[str]] = defaultdict(set)

    def rewrite_images(self, progress: Progress) -> None:
        change, last = journal_change.c, 0
        query = select(journal_change).order_by(change.id).limit(_AT_ONCE)
        while rows := self._session.execute(query.where(change.id > last)).all():
            progress.update(0, 0, _("Erasing in the history"))
            last = rows[-1].id
            for row in (each for each in rows if each.table_name in BY_TABLE):
                changed = self._changed.get(row.table_name, [])
                if bisect_left(changed, row.first_id) < bisect_left(changed, row.last_id + 1):
                    self._final.add(row.entry_id)
                self._rewrite(BY_TABLE[row.table_name], row)

    def rewrite_sentences(self) -> None:
        entry = journal_entry.c
        rows = self._session.execute(select(entry.id, entry.actor, entry.message_values, entry.counter, entry.undoes))
        # The sentence of the first entry is what the backups of an association are known by.
        first = self._session.scalar(select(entry.id).order_by(entry.id).limit(1))
        for row in rows.all():
            was = {
                "actor": row.actor,
                "message_values": json.loads(row.message_values),
                "counter": json.loads(row.counter or "null"),
            }
            near, now = self._near.get(row.undoes or row.id, ()), was
            if tells(self._found.traces, was, near):
                now = {name: self._swept(value, near=near) for name, value in was.items()}
            now = now | {"message_values": self._unquoted(row.undoes or row.id, was["message_values"], now)}
            changes = {name: value for name, value in now.items() if value != was[name]}
            if row.id == first:
                changes.pop("message_values", None)
            if changes:
                plain = {name: value if name == "actor" else _dumped(value) for name, value in changes.items()}
                self._session.execute(update(journal_entry).where(entry.id == row.id).values(plain))
            if row.id in self._final and row.undoes:
                self._final.add(row.undoes)
        for some in chunks(self._final):
            self._session.execute(update(journal_entry).where(entry.id.in_(some)).values(is_undoable=False))

    def _rewrite(self, holding: Holding, row: Any) -> None:
        owner = self._found.owners[holding.name].get(row.first_id) if row.first_id == row.last_id else None
        if owner is not None:
            self._whose[row.entry_id].add(owner)
        images: dict[str, bytes | None] = {}
        for side, packed in (("before", row.before), ("after", row.after)):
            if was := unpack(packed):
                if row.operation == "block":
                    lines = [self._row(holding, each["id"], each, row.entry_id) for each in block_rows(was)]
                    now = was | {"rows": [list(each.values()) for each in lines]}
                else:
                    now = self._row(holding, row.first_id, was, row.entry_id)
                images |= {side: pack(now)} if now != was else {}
        if images:
            self._final.add(row.entry_id)
            self._session.execute(update(journal_change).where(journal_change.c.id == row.id).values(images))

    def _row(self, holding: Holding, row_id: int, values: dict[str, Any], entry_id: int) -> dict[str, Any]:
        """Columns that the table has lost since are erased in their rows, and searched in the others."""
        is_own = row_id in self._found.owners[holding.name]
        if near := self._found.near[holding.name].get(row_id, set()):
            self._near[entry_id] |= near
        if not is_own and not tells(self._found.traces, values, near):
            return values
        now = self._eraser.anonymous(holding, row_id, values)
        now |= {name: None if is_own else self._swept(now[name]) for name in now if name not in holding.table.c}
        self._erased[entry_id].update(texts_in([value for name, value in values.items() if not now[name]]))
        return now

    def _swept(self, value: Any, own: int | None = None, near: Collection[int] = ()) -> Any:
        return self._found.traces.replaced(value, self._eraser.called, own, near)

    def _unquoted(self, entry_id: int, was: dict[str, Any], now: dict[str, Any]) -> dict[str, Any]:
        """In the sentence of an action on one of them, his name is his, and what it quotes was erased."""
        whose = self._whose.get(entry_id, set())
        if len(whose) != 1:
            return dict(now["message_values"])
        values, erased = self._swept(was, next(iter(whose))), self._erased[entry_id]
        for name, value in was.items():
            quoted = value.strip("… ") if isinstance(value, str) and values[name] == value else ""
            if len(quoted) >= _QUOTED and any(quoted in each for each in erased):
                values[name] = _("[erased]")
        return dict(values)


def _dumped(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False)
