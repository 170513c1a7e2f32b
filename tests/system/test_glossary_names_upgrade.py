"""Test the upgrade that renames tables and columns, and the reading of copies that still have the former names."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from secretariat.db.change_journal import pack_row_values, unpack_row_values
from secretariat.db.former_names import COLUMNS, TABLES
from secretariat.db.journal_actions import JournalAction, read_action_values
from secretariat.db.new_schema import load_declared_tables
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.sharing.typed_values import read_typed_values
from secretariat.db.store import Store
from tests.helpers.version_1_2_0 import unpack_file

pytestmark = pytest.mark.upgrade

LAST_ID = 90_000
PAYMENT_ENTRY = 80_000


def build_change(entry_id: int, table: str, operation: str, values: dict[str, Any]) -> str:
    packed = pack_row_values(values)
    assert packed is not None
    return (
        'INSERT INTO journal_change (entry_id, table_name, first_id, last_id, operation, "after")'
        f" VALUES ({entry_id}, '{table}', 1, 1, '{operation}', x'{packed.hex()}')"
    )


STATEMENTS = (
    f"UPDATE sqlite_sequence SET seq = {LAST_ID} WHERE name IN ('payment', 'body', 'minutes')",
    """UPDATE association SET enabled_features = '["related_members"]'""",
    "UPDATE mailing SET about_table = 'payment', about_id = 1 WHERE id = 1",
    "INSERT INTO journal_entry (id, at, actor, seat, kind, message, message_values, is_undoable)"
    f" VALUES ({PAYMENT_ENTRY}, '2026-12-30 09:00:00.000000', 'Anne', 'desk', 'do', 'Payment recorded', '{{}}', 1)",
    build_change(PAYMENT_ENTRY, "payment", "insert", {"payer": "Zoé Martin"}),
    build_change(PAYMENT_ENTRY, "mailing", "update", {"about_table": "payment"}),
    build_change(PAYMENT_ENTRY, "mandate", "update", {"body_id": 1}),
)


@pytest.fixture(scope="module")
def former(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return unpack_file("cluster", tmp_path_factory.mktemp("former"), *STATEMENTS)


@pytest.fixture(scope="module")
def upgraded(tmp_path_factory: pytest.TempPathFactory) -> Path:
    file = unpack_file("cluster", tmp_path_factory.mktemp("upgraded"), *STATEMENTS)
    Store.open(file).close()
    return file


def select(file: Path, query: str) -> list[Any]:
    with raw_connection(file) as connection:
        return connection.execute(query).fetchall()


def test_no_former_name_is_in_use() -> None:
    tables = load_declared_tables()

    assert not TABLES.keys() & tables.keys()
    assert not [(table, name) for table, names in COLUMNS.items() for name in names if name in tables[table].c]


def test_a_renamed_table_keeps_its_last_id(upgraded: Path) -> None:
    last_ids = dict(select(upgraded, "SELECT name, seq FROM sqlite_sequence"))

    assert [last_ids[name] for name in ("ledger_transaction", "committee", "meeting_minutes")] == [LAST_ID] * 3


def test_stored_names_are_renamed(upgraded: Path) -> None:
    [(switches,)] = select(upgraded, "SELECT enabled_features FROM association")
    [(packed,)] = select(
        upgraded, f"SELECT after FROM journal_change WHERE entry_id = {PAYMENT_ENTRY} AND table_name = 'mailing'"
    )

    assert json.loads(switches) == ["takeover_guard"]
    assert select(upgraded, "SELECT about_table FROM mailing WHERE id = 1") == [("ledger_transaction",)]
    assert unpack_row_values(packed) == {"about_table": "ledger_transaction"}


def test_the_upgraded_journal_names_only_current_tables_and_columns(upgraded: Path) -> None:
    tables = load_declared_tables()
    changes = select(upgraded, "SELECT table_name, operation, before, after FROM journal_change")

    assert {table for table, *_rest in changes} <= tables.keys()
    for table, operation, *sides in changes:
        for values in filter(None, map(unpack_row_values, sides)):
            names = values["columns"] if operation == "block" else values
            assert not COLUMNS.get(table, {}).keys() & {*names}


def test_a_copy_with_the_former_names_tells_the_same_missing_action(former: Path, upgraded: Path) -> None:
    load_declared_tables()
    told = []
    for file in (former, upgraded):
        with raw_connection(file) as connection:
            values, *_later = read_action_values(connection, until=lambda key: key[0] < PAYMENT_ENTRY)
            told.append((JournalAction.from_values(values).records, read_typed_values(connection, PAYMENT_ENTRY)))

    records, typed_values = told[0]
    assert [record.table for record in records] == ["ledger_transaction"]
    assert "Zoé Martin" in [value.text for value in typed_values]
    assert len(typed_values) == 3  # the payer, the changed mandate and its committee
    assert told[0] == told[1]
