"""Test that a creation cannot be undone while another row refers to it, on both databases."""

from __future__ import annotations

from datetime import time
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.db.errors import UndoDependencyError
from secretariat.db.model_base import Record
from secretariat.db.undo import NothingToUndoError
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.events.commands.events import CreateEvent, RegisterParticipant
from secretariat.features.events.rules.events import EventKind
from secretariat.features.ledger.models import Invoice, InvoiceItem
from secretariat.features.members.commands import AddContact, AddMember, NewContact, SaveCategory
from tests.helpers.services.undo_used import DAY, KINDS, make
from tests.helpers.tables import dump_tables

pytestmark = [pytest.mark.release, pytest.mark.both_databases]  # scenarios across features
# Every foreign key, as (referring model, column, referred table).
LINKS = [
    (kind, column.name, next(iter(column.foreign_keys)).column.table.name)
    for kind in KINDS.values()
    for column in kind.__table__.columns
    if column.foreign_keys
]


def create_and_refer_to_row(app: Application, kind: type[Record], column: str, table: str) -> int | None:
    """Create a row, then a row that refers to it in a second action; return the journal entry of the first."""
    with app.store.write("Created") as unit:
        owner = make(unit, KINDS[table])
    created = app.undo_log.next_undo()
    with app.store.write("Used") as unit:
        make(unit, kind, **{column: owner})
    return created


def test_no_creation_is_undone_while_something_refers_to_it(app: Application) -> None:
    """Test every foreign key but those of invoices, whichever actions write it."""
    assert len(LINKS) > 80
    before = dump_tables(app.store)

    for kind, column, table in LINKS:
        if kind in (Invoice, InvoiceItem):
            continue
        created = create_and_refer_to_row(app, kind, column, table)
        message = "d’autres saisies en dépendent" if app.store.is_server else "Used"
        with pytest.raises(UndoDependencyError, match=message):
            app.undo(created)
        app.undo()
        app.undo(created)

    assert dump_tables(app.store) == before


def test_no_undo_erases_an_invoice_nor_what_it_refers_to(app: Application) -> None:
    for kind, column, table in LINKS:
        if kind not in (Invoice, InvoiceItem):
            continue
        created = create_and_refer_to_row(app, kind, column, table)
        with pytest.raises(NothingToUndoError if table == Invoice.__tablename__ else UndoDependencyError):
            app.undo(created)
        with pytest.raises(NothingToUndoError, match="ne peut pas être supprimé"):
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
    app.events.register(RegisterParticipant(event_id=event, name="Zoé"))

    before = dump_tables(app.store)
    history = app.history()
    for entry in (added, created):
        with pytest.raises(UndoDependencyError):
            app.undo(entry)
        assert dump_tables(app.store) == before
        assert app.history() == history

    app.members.save_category(SaveCategory(name="Écoles"))


def test_undoing_a_new_member_is_refused_after_her_payment_was_undone(app: Application) -> None:
    """Test that the error mentions what the payment left in the file, since the user has nothing to remove."""
    category = app.members.save_category(SaveCategory(name="Entreprises"))
    member = app.members.add_member(AddMember(name="Cobalt", category_id=category))
    added = app.undo_log.next_undo()
    app.dues.record_payment(RecordPayment(party_id=member, paid_on=DAY, amount=Decimal(50), keep_credit=True))
    app.undo()

    with pytest.raises(
        UndoDependencyError,
        match="d’autres saisies en dépendent" if app.store.is_server else "laissé des données dans le fichier",
    ):
        app.undo(added)
