"""Units of work: one short read, or one action written, journaled and committed as a whole."""

from __future__ import annotations

import json
from collections.abc import Container, Mapping, Sequence
from datetime import datetime
from importlib import import_module
from typing import Any, TypeVar
from zlib import crc32

from sqlalchemy import Table, event, insert, inspect, text, update
from sqlalchemy.exc import IntegrityError
from sqlalchemy.orm import Mapper, Session, object_session

from secretariat.base.errors import NotFound, Refusal
from secretariat.base.i18n import N_
from secretariat.store.base import Record
from secretariat.store.bulk import Columns, columns_of, filled, insert_columns, runs
from secretariat.store.faults import StillUsed
from secretariat.store.following import changed_since
from secretariat.store.journal import Image, counter, journal_change, journal_entry, pack, plain, touched
from secretariat.store.stretches import take_over

R = TypeVar("R", bound=Record)
_BLOCK = 5_000
_POINTED_TO = N_("This cannot be removed: something that was recorded belongs to it. Remove that first.")
_ENTRY, _CHANGE = insert(journal_entry), insert(journal_change)


class ReadUnit:
    """A short look at one consistent state; nothing it does is kept."""

    def __init__(self, session: Session) -> None:
        self.session = session

    def get(self, kind: type[R], row_id: int) -> R:
        """The row, or :class:`NotFound`."""
        row = self.session.get(kind, row_id)
        if row is None:
            raise NotFound(N_("This record no longer exists: it was deleted elsewhere."))
        return row


class WriteUnit(ReadUnit):
    """One user action: everything it changes is journaled and committed together, or not at all."""

    def __init__(
        self, session: Session, *, now: datetime, actor: str, seat: str, own: Container[int] = frozenset()
    ) -> None:
        super().__init__(session)
        self._own = own
        self._followed: dict[Record, dict[str, tuple[Any, Any]]] = {}
        self.now = now
        self.actor = actor
        self.seat = seat
        self.message = ""
        self.values: Mapping[str, Any] = {}
        self.kind = "do"
        self.undoes: int | None = None
        self.is_undoable = True
        self.is_typing = False
        self.is_followed = True  # by the editors of this window; else they are refused as after a colleague's change
        self.counter: tuple[str, Mapping[str, Any]] | None = None
        self.images: list[Image] = []
        self.journaled_as: int | None = None
        self.operation: str | None = None
        session.info["unit"] = self

    def label(self, message: str, **values: object) -> None:
        """Name the action for the notice and the journal (an ``N_`` message and plain values)."""
        self.message = message
        self.values = {name: plain(value) for name, value in values.items()}

    def tell(self, kind: type[Record]) -> None:
        """Have screens and other seats read a table again, of which rows were written past the journal."""
        self.images.append(Image(kind.__tablename__, 0, 0, "block"))

    def go_on_typing(self) -> None:
        """Last in an action that keeps a text at each pause: a stretch of typing is one line of the history and one
        step of undo, and the text stands in the journal once."""
        self.is_typing = True
        self.session.flush()
        if len(self.images) == 1:
            take_over(self.session, self.images[0], message=self.message, seat=self.seat, now=self.now)

    def countered_by(self, name: str, **values: object) -> None:
        """Undoing this action is not a replay: the registered counter-entry ``name`` is made instead."""
        self.counter = (name, {key: plain(value) for key, value in values.items()})

    def load(self, kind: type[R], row_id: int, version: int | None = None) -> R:
        """The row to act on; ``StaleRecord`` when anybody else changed it since the version that was shown.

        What this window did itself in between is no conflict.
        """
        row = self.get(kind, row_id)
        if version is not None and row.version != version:
            changed_since(self.session, row, version, self._own)
        return row

    def edit(self, kind: type[R], row_id: int, version: int | None = None) -> R:
        """The same for an editor, which gives back every field it shows.

        A field that it gives back as it had read it keeps what this window wrote there in between.
        """
        row = self.get(kind, row_id)
        if version is not None and row.version != version:
            shown = changed_since(self.session, row, version, self._own)
            keys = inspect(type(row)).get_property_by_column
            names = {name: keys(column).key for name, column in type(row).__table__.columns.items() if name in shown}
            self._followed[row] = {key: (shown[name], getattr(row, key)) for name, key in names.items()}
        return row

    def keep_followed(self, row: Record) -> None:
        """Before a row is written: give back what :meth:`edit` promised to keep."""
        for key, (shown, present) in self._followed.get(row, {}).items():
            if plain(getattr(row, key)) == shown:
                setattr(row, key, present)

    def add(self, row: R) -> R:
        """Insert a row and give it its id."""
        self.session.add(row)
        self.session.flush()
        return row

    def save(self, kind: type[R], row_id: int | None, request: Any, **others: Any) -> R:
        """Write what a request says, and ``others`` beside it, into the row of this id, or into a new one."""
        row = kind() if row_id is None else self.edit(kind, row_id, request.version)
        for name, value in (kind.told_by(request) | others).items():
            setattr(row, name, value)
        return self.add(row)

    def delete(self, row: Record, *, while_used: Refusal | None = None) -> None:
        """Remove a row. Raises ``while_used``, or ``StillUsed``, while another one points to it."""
        self.session.delete(row)
        try:
            self.session.flush()
        except IntegrityError as error:
            raise while_used or StillUsed(_POINTED_TO) from error

    def touch(self, row: Record) -> None:
        """Count a change of what hangs on the row (its payments, its lines) as a change of the row itself.

        Its version goes up, screens are told to read it again, and an older action on it is no longer undone blindly.
        """
        self.session.flush()
        table: Table = type(row).__table__  # type: ignore[assignment]
        self.session.execute(update(table).where(table.c.id == row.id).values(version=table.c.version + 1))
        self.session.refresh(row, ["version"])
        self.images.append(Image(row.__tablename__, row.id, row.id, "update", {}, {}))

    def changed(self, kind: type[Record], *columns: str) -> dict[int, tuple[Any, Any]]:
        """The rows of a table of which this action wrote one of the columns: their values before and after, by id."""
        found: dict[int, tuple[Any, Any]] = {}
        for image in self.images:
            is_written = image.table == kind.__tablename__ and image.operation in ("insert", "update")
            if is_written and not set(columns).isdisjoint(image.after):
                before, after = found.get(image.first_id, ({}, {}))
                found[image.first_id] = ({**(image.before or {}), **before}, {**after, **image.after})
        return found

    def deleted(self, kind: type[Record]) -> list[Image]:
        """The rows of a table that this action deleted."""
        return [each for each in self.images if each.table == kind.__tablename__ and each.operation == "delete"]

    def take_number(self, series: str, start: int = 1) -> int:
        """The next number of a gapless series; counters never run backwards."""
        dialect = import_module(f"sqlalchemy.dialects.{self.session.get_bind().dialect.name}")
        statement = (
            dialect.insert(counter)
            .values(series=series, next=start + 1)
            .on_conflict_do_update(index_elements=["series"], set_={"next": counter.c.next + 1})
            .returning(counter.c.next)
        )
        return int(self.session.execute(statement).scalar_one()) - 1

    def keep_numbers(self, series: str, last: int) -> None:
        """After :meth:`take_number`, which keeps others waiting: the numbers up to ``last`` are taken too."""
        self.session.execute(update(counter).where(counter.c.series == series).values(next=last + 1))

    def lend_numbers(self, series: str, first: int, last: int) -> None:
        """The same for numbers that undoing the action gives back, unless others were taken since."""
        self.keep_numbers(series, last)
        place = crc32(series.encode()) << 30 | last
        before, after = ({"series": series, "next": number} for number in (first, last + 1))
        self.images.append(Image(counter.name, place, place, "count", before, after))

    def allot_ids(self, kind: type[Record], count: int) -> list[int]:
        """``count`` fresh ids for rows that are inserted in bulk."""
        if not count:
            return []
        table = kind.__tablename__
        if self.session.get_bind().dialect.name == "postgresql":
            sequence = f"{table}_id_seq"
            found = self.session.execute(
                text("SELECT nextval(CAST(:name AS regclass)) FROM generate_series(1, :n)"),
                {"name": f'"{sequence}"', "n": count},
            )
            return sorted(int(value) for value in found.scalars())
        last = self.session.execute(
            text("SELECT seq FROM sqlite_sequence WHERE name = :name"), {"name": table}
        ).scalar()
        first = int(last or 0) + 1
        return list(range(first, first + count))

    def insert_rows(self, kind: type[Record], rows: Sequence[dict[str, Any]]) -> list[int]:
        """Insert many rows (dicts by column), journaled in blocks; their ids.

        They are new ones, unless the rows bring theirs: ascending, from :meth:`allot_ids`.
        """
        if not rows:
            return []
        if "id" not in rows[0]:
            for id_, row in zip(self.allot_ids(kind, len(rows)), rows, strict=True):
                row["id"] = id_
        table: Table = kind.__table__  # type: ignore[assignment]
        ids = [row["id"] for row in rows]
        self._insert(table, columns_of(table, rows), ids)
        return ids

    def insert_by_column(self, kind: type[Record], columns: Mapping[str, list[Any]]) -> None:
        """The same with lists of values by column, ``id`` among them; scalar defaults fill the other columns."""
        if columns["id"]:
            table: Table = kind.__table__  # type: ignore[assignment]
            self._insert(table, filled(table, columns), columns["id"])

    def _insert(self, table: Table, columns: Columns, ids: Sequence[int]) -> None:
        self.session.flush()
        insert_columns(self.session, table, columns)
        # No image: undoing reads the rows before it deletes them, and keeps them for redoing.
        self.images += [Image(table.name, first, last, "block") for first, last in runs(ids, _BLOCK)]

    def write_journal(self) -> int:
        """Write the entry and its images; the entry's id. Called once, before the commit."""
        result = self.session.execute(
            _ENTRY,
            {
                "at": self.now,
                "actor": self.actor,
                "seat": self.seat,
                "kind": self.kind,
                "message": self.message,
                "message_values": json.dumps(self.values, ensure_ascii=False),
                "is_undoable": self.is_undoable,
                "counter": json.dumps(self.counter, ensure_ascii=False) if self.counter else None,
                "undoes": self.undoes,
                "operation": self.operation,
            },
        )
        entry_id = int(result.inserted_primary_key[0])  # type: ignore[attr-defined]
        rows = [
            {
                "entry_id": entry_id,
                "table_name": image.table,
                "first_id": image.first_id,
                "last_id": image.last_id,
                "operation": image.operation,
                "before": pack(image.before),
                "after": pack(image.after),
            }
            for image in self.images
        ]
        if rows:
            self.session.execute(_CHANGE, rows)
        return entry_id

    @property
    def touched(self) -> dict[str, frozenset[int]]:
        return touched(self.images)


def _unit(target: Record) -> WriteUnit:
    session = object_session(target)
    unit = session.info.get("unit") if session is not None else None
    if unit is None:
        raise RuntimeError("records are changed inside a write unit only")
    return unit


def _columns(target: Record) -> dict[str, Any]:
    mapper = inspect(type(target))
    return {column.name: plain(getattr(target, mapper.get_property_by_column(column).key)) for column in mapper.columns}


@event.listens_for(Record, "after_insert", propagate=True)
def _inserted(_mapper: Mapper[Any], _connection: object, target: Record) -> None:
    _unit(target).images.append(Image(target.__tablename__, target.id, target.id, "insert", after=_columns(target)))


@event.listens_for(Record, "before_update", propagate=True)
def _updating(_mapper: Mapper[Any], _connection: object, target: Record) -> None:
    _unit(target).keep_followed(target)


@event.listens_for(Record, "after_update", propagate=True)
def _updated(mapper: Mapper[Any], _connection: object, target: Record) -> None:
    before: dict[str, Any] = {}
    after: dict[str, Any] = {}
    state = inspect(target)
    for column in mapper.columns:
        if column.name == "version":
            continue
        history = state.attrs[mapper.get_property_by_column(column).key].history
        if history.has_changes():
            before[column.name] = plain(history.deleted[0] if history.deleted else None)
            after[column.name] = plain(history.added[0] if history.added else None)
    if after:
        _unit(target).images.append(Image(target.__tablename__, target.id, target.id, "update", before, after))


@event.listens_for(Record, "after_delete", propagate=True)
def _deleted(_mapper: Mapper[Any], _connection: object, target: Record) -> None:
    _unit(target).images.append(Image(target.__tablename__, target.id, target.id, "delete", before=_columns(target)))
