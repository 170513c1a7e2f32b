"""What was created and serves elsewhere by now is not taken back, whatever it is, on both databases."""

from __future__ import annotations

from datetime import UTC, date, datetime, time
from decimal import Decimal
from itertools import count
from typing import Any

import pytest
from sqlalchemy import Column, inspect

from secretariat.application import Application
from secretariat.dues.commands import RecordPayment
from secretariat.dues.records import Invoice
from secretariat.events.commands import CreateEvent, Register
from secretariat.events.rules import EventKind
from secretariat.members.commands import AddContact, AddMember, NewContact, SaveCategory
from secretariat.store.base import Base, Record
from secretariat.store.faults import StillUsed
from secretariat.store.types import Json, Word
from secretariat.store.undo import NothingToUndo
from secretariat.store.units import WriteUnit
from tests.helpers.tables import tables_of

pytestmark = pytest.mark.both_databases

DAY = date(2027, 6, 1)
_PLAIN = {
    datetime: datetime(2027, 6, 1, tzinfo=UTC),
    date: DAY,
    time: time(9),
    Decimal: Decimal(1),
    bytes: b"x",
    bool: False,
}
_numbers = count(1)  # many a name or year is there once
KINDS: dict[str, type[Record]] = {each.class_.__tablename__: each.class_ for each in Base.registry.mappers}
LINKS = [
    (kind, column.name, next(iter(column.foreign_keys)).column.table.name)
    for kind in KINDS.values()
    for column in kind.__table__.columns
    if column.foreign_keys
]


def value(column: Column[Any]) -> Any:
    if isinstance(column.type, Word):
        return next(iter(column.type.words))
    if isinstance(column.type, Json):
        return {}
    kind = column.type.python_type
    return next(_numbers) if kind is int else _PLAIN.get(kind, f"x{next(_numbers)}")


def make(unit: WriteUnit, kind: type[Record], **given: int) -> int:
    """A row of any table with what it cannot do without."""
    values: dict[str, Any] = {}
    for column in kind.__table__.columns:
        key = inspect(kind).get_property_by_column(column).key
        if column.name in given:
            values[key] = given[column.name]
        elif column.nullable or column.primary_key or column.default is not None or column.name == "version":
            continue
        elif column.foreign_keys:
            values[key] = make(unit, KINDS[next(iter(column.foreign_keys)).column.table.name])
        else:
            values[key] = value(column)
    return unit.add(kind(**values)).id


def created_and_used(app: Application, kind: type[Record], column: str, table: str) -> int | None:
    """Make a row, and in a second action one that refers to it; the entry of the first."""
    with app.store.write("Created") as unit:
        owner = make(unit, KINDS[table])
    created = app.undo_log.next_undo()
    with app.store.write("Used") as unit:
        make(unit, kind, **{column: owner})
    return created


def test_no_creation_is_undone_while_something_refers_to_it(app: Application) -> None:
    """Every link between two tables, whichever actions write them."""
    assert len(LINKS) > 80
    for link in (each for each in LINKS if each[0] is not Invoice):
        created = created_and_used(app, *link)
        with pytest.raises(StillUsed, match="sert maintenant ailleurs" if app.store.is_server else "Used"):
            app.undo(created)
        app.undo()
        app.undo(created)
    assert not any(tables_of(app.store).values())


def test_no_undo_erases_an_invoice_nor_what_it_refers_to(app: Application) -> None:
    for kind, column, table in (each for each in LINKS if each[0] is Invoice):
        created = created_and_used(app, kind, column, table)
        with pytest.raises(NothingToUndo if table == Invoice.__tablename__ else StillUsed):
            app.undo(created)
        with pytest.raises(NothingToUndo, match="ne s’efface pas"):
            app.undo()


def test_a_refused_undo_leaves_everything_as_it_was_and_the_next_action_works(app: Application) -> None:
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    member = app.members.add_member(AddMember(name="Cobalt", category_id=category))
    added = app.undo_log.next_undo()
    contact = NewContact(first_name="Nadia", last_name="Nasri")
    app.members.add_contact(AddContact(organisation_id=member, contact=contact))
    event = app.events.create_event(
        CreateEvent(title="Visite", kind=EventKind.BREAKFAST, starts_on=DAY, starts=time(9), ends_on=DAY, ends=time(10))
    )
    created = app.undo_log.next_undo()
    app.events.register(Register(event_id=event, name="Zoé"))
    before, told = tables_of(app.store), app.history()
    for entry in (added, created):
        with pytest.raises(StillUsed):
            app.undo(entry)
        assert (tables_of(app.store), app.history()) == (before, told)
    app.members.save_category(SaveCategory(name="Écoles"))


def test_a_payment_taken_back_is_named_as_what_keeps_its_member(app: Application) -> None:
    """Nothing was left that anybody could have removed « first »."""
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    member = app.members.add_member(AddMember(name="Cobalt", category_id=category))
    added = app.undo_log.next_undo()
    app.dues.record_payment(RecordPayment(party_id=member, paid_on=DAY, amount=Decimal(50), keep_credit=True))
    app.undo()
    with pytest.raises(StillUsed, match="sert maintenant ailleurs" if app.store.is_server else "garde son numéro"):
        app.undo(added)
