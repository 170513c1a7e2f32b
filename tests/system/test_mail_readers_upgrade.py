"""Test that the upgrade removes from an organisation the e-mail address of a contact who has left."""

from datetime import date
from pathlib import Path

import pytest
import sqlalchemy as sa

from secretariat.db.change_journal import RowChange
from secretariat.db.store import Store
from tests.helpers.revisions import create_at_revision

pytestmark = pytest.mark.gate

_DEFAULTS_BY_TYPE = {bool: False, int: 1, str: ""}


def test_only_personal_addresses_of_former_contacts_are_cleared(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    file = tmp_path / "old.secretariat"
    create_at_revision("0044", file, tmp_path, monkeypatch)
    left_on = date(2025, 1, 1)
    contacts = {"yann@a.fr": left_on, "contact@b.fr": left_on, "anne@c.fr": None}
    store = Store.open(file)
    with store.write("Contacts imported") as unit:

        def insert(name: str, /, **values: object) -> None:
            table = sa.Table(name, sa.MetaData(), autoload_with=unit.session.connection(), resolve_fks=False)
            needed = {
                column.name: _DEFAULTS_BY_TYPE[column.type.python_type]
                for column in table.columns
                if not column.nullable
            }
            unit.session.execute(table.insert().values(needed | values))

        insert("party", id=9, kind="person", extra="{}")
        for id_, (email, until) in enumerate(contacts.items(), start=1):
            insert("party", id=id_, kind="organisation", email=email, extra="{}")
            insert("contact", id=id_, organisation_id=id_, person_id=9, email=email, until=until)

        # The contact of the fourth organisation was deleted; that of the fifth was only added by mistake and undone.
        insert("party", id=4, kind="organisation", email="luc@d.fr", extra="{}")
        deleted = {"organisation_id": 4, "person_id": 9, "email": "luc@d.fr"}
        unit.row_changes.append(RowChange("contact", 4, 4, "delete", deleted, None))

        insert("party", id=5, kind="organisation", email="eve@e.fr", extra="{}")
    with store.write("Contact added") as unit:
        unit.kind = "undo"
        undone = {"organisation_id": 5, "person_id": 9, "email": "eve@e.fr"}
        unit.row_changes.append(RowChange("contact", 5, 5, "delete", undone, None))
    store.close()

    monkeypatch.undo()
    store = Store.open(file)
    with store.read() as reader:
        emails = reader.session.scalars(sa.text("SELECT email FROM party WHERE id < 9 ORDER BY id")).all()
    store.close()

    assert emails == ["", "contact@b.fr", "anne@c.fr", "", "eve@e.fr"]
