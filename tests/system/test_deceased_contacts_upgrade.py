"""Test that the upgrade stores the deaths of contacts, which only the journal of 1.2.0 holds."""

from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.db.store import Store
from secretariat.features.members.models import Party
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade

CONTACT = "(SELECT min(id) FROM contact WHERE person_id NOT IN (SELECT party_id FROM membership))"
ENTRY = "(SELECT max(id) FROM journal_entry)"


@pytest.mark.parametrize(("message", "count"), [("Death of {person} recorded", 1), ("Contact removed", 0)])
def test_only_a_contact_ended_by_a_death_is_deceased(tmp_path: Path, message: str, count: int) -> None:
    file = unpack_file(
        "cluster",
        tmp_path,
        f"UPDATE journal_entry SET message = '{message}', kind = 'do', undone_by = NULL WHERE id = {ENTRY}",
        "INSERT INTO journal_change (entry_id, table_name, first_id, last_id, operation, before)"
        f""" VALUES ({ENTRY}, 'contact', {CONTACT}, {CONTACT}, 'update', CAST('j{{"until":null}}' AS BLOB))""",
    )

    with closing(Store.open(file)) as store, store.read() as unit:
        assert len(unit.session.scalars(select(Party.id).where(Party.is_deceased)).all()) == count
