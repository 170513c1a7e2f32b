"""Test that what each released version stored opens whole. Every new migration must pass.

See docs/design/storage.md#schema.
"""

from __future__ import annotations

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

import pytest
import sqlalchemy as sa
from alembic import command
from alembic.config import Config

from secretariat.db.engines import create_server_engine
from secretariat.db.migrate import get_head_revision, get_migrations_folder, read_revision
from secretariat.db.store import Store
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.rows.book import ReceivableFilter
from tests.helpers.cli.runner import Run
from tests.helpers.stored_formats import (
    FOLDER,
    TYPED_PREFIX,
    find_lost_texts,
    load_figures,
    read_attached_files,
    read_texts,
    unpack_stored_file,
)
from tests.helpers.version_1_2_0 import edit_file, restore_dump

pytestmark = pytest.mark.gate(postgresql=True)

CURRENT_YEAR = 2026
NAMES = sorted(path.name.removesuffix(".secretariat.xz") for path in FOLDER.glob("*.secretariat.xz"))

# What only the versions before 1.2.0 wrote: a table of revision 0062, and a condition on its rows.
EARLIER_DATA = (
    # Members and mail
    # A merge that moved payments before the single book, and so cannot be reverted with them.
    (
        "journal_change",
        "table_name = 'allocation'"
        " AND entry_id IN (SELECT entry_id FROM journal_change WHERE table_name = 'party_merge')",
    ),
    # An e-mail shared by several members, whose text and files were all stored with the first. An erased one is blank.
    (
        "message",
        "number != '' AND address != '' AND subject != '' AND id NOT IN (SELECT message_id FROM message_file)"
        " AND number IN (SELECT number FROM message JOIN message_file ON message_file.message_id = message.id)",
    ),
    # Money
    ("bank_account", "shows_opening_early"),
    ("due", "NOT is_accrued"),
    ("due", "earned_on IS NOT NULL"),
    ("due", "former_rules_until IS NOT NULL"),
    ("due", "NOT allows_advance"),
    ("payment", "kind = 'memo'"),
    ("registration", "price_source IS NULL"),
    # Meetings
    ("meeting", "quorum_counts_voters_only OR quorum_counts_proxies_apart"),
    ("meeting", "quorum_counts_list_only AND id NOT IN (SELECT meeting_id FROM minutes WHERE is_short)"),
    ("proxy", "holder_name <> '' AND meeting_id NOT IN (SELECT meeting_id FROM minutes WHERE is_short)"),
    ("meeting", "minutes_state IN ('signed', 'approved')"),
    ("minutes", "submitted_on IS NOT NULL OR rewordings <> ''"),
    ("minutes", "body LIKE '%{{closing}}%' OR body LIKE '%{{offices %}}%'"),
    ("resolution", "result_text <> '' OR former_columns IS NOT NULL"),
    ("election", "former_ids IS NOT NULL"),
    ("seal", """content LIKE '%"format":1,%'"""),
    ("signed_paper", """content NOT LIKE '%"printed":{%'"""),  # minutes without their passages, and errata
    ("signed_paper", "content LIKE '%{{closing}}%'"),  # in the draft from which a correction starts
    ("journal_change", "table_name = 'signed_paper' AND operation = 'delete'"),  # a signature that was undone
    # Other features
    ("report_figure", "\"key\" IN ('budget', 'funding')"),
)

# The column comes back empty, because the program refuses a file that lacks a column of its models.
DROPPING_MIGRATION = """
import sqlalchemy as sa
from alembic import op

revision = "9999"
down_revision = "{head}"

def upgrade():
    op.drop_column("registration", "note")
    op.add_column("registration", sa.Column("note", sa.Text(), nullable=False, server_default=""))
"""

START_AND_LIST_MODULES = """
import sys
from secretariat.__main__ import main

assert main(["--db", sys.argv[1], "check"]) == 0
print([name for name in sys.modules if name == "alembic" or name.startswith("secretariat.db.migration")])
"""


@contextmanager
def connect(target: Path | str) -> Iterator[sa.Connection]:
    """Connect to a file or a server without upgrading it."""
    engine = sa.create_engine(f"sqlite:///{target}") if isinstance(target, Path) else create_server_engine(target)
    try:
        with engine.begin() as connection:
            yield connection
    finally:
        engine.dispose()


def read_figures(run: Run, target: Path | str, question: str) -> Any:
    if question == "debts":
        with closing(Store.open(target)) as store, store.read() as unit:
            rows = load_receivable_rows(unit.session, ReceivableFilter())
        return {row.reference: f"{row.balance:.2f}" for row in rows if row.balance}

    result = run("--db", target, *question.split(), "--json")
    assert result.code == 0, result.out + result.err
    return json.loads(result.out)


def check_opens_whole(run: Run, target: Path | str, name: str) -> None:
    with connect(target) as connection:
        assert read_revision(connection) == name[-4:]
        texts = read_texts(connection)
        files = read_attached_files(connection, texts)
    assert files
    assert any(line.startswith(TYPED_PREFIX) for lines in texts.values() for line in lines)

    summary = read_figures(run, target, "check")
    assert (summary["schema"], summary["integrity"], summary["register"]) == (get_head_revision(), "ok", "ok")
    assert summary["unbalanced_transactions"] == 0
    verification = run("--db", target, "register", "verify")
    assert "Aucune anomalie dans le registre" in verification.out

    with connect(target) as connection:
        upgraded_texts = read_texts(connection)
        upgraded_files = read_attached_files(connection, upgraded_texts)
    lost = find_lost_texts(texts, upgraded_texts)
    assert not lost, f"texts lost from {list(lost)}"
    assert [file_name for digest, file_name in files.items() if digest not in upgraded_files] == []

    for revision, figures in load_figures(name).items():
        for question, expected in figures.items():
            actual = select_totals(revision, question, read_figures(run, target, question))
            assert actual == select_totals(revision, question, expected), (revision, question)


def select_totals(revision: str, question: str, answer: Any) -> Any:
    """Select what every version must agree on. They differ in wording, and in the empty rows that they list."""
    if question == "check":
        return [answer[key] for key in ("members", "up_to_date", "late", "events", "meetings", "register_sealed")]
    if question == "members list":
        rows = [row for row in answer if row["status"] == "active" or row["balance"] != "0.00"]
        return {row["number"]: (row["name"], row["joined_on"], row["up_to_date"], row["balance"]) for row in rows}
    if question.startswith("dues list"):
        rows = [row for row in answer if (row["paid"], row["balance"]) != ("0.00", "0.00")]
        return {row["reference"]: (row["called"], row["paid"], row["balance"]) for row in rows}
    if question == "register list":
        return [(row["number"], row["fingerprint"], row["pdf_digest"]) for row in answer]
    if question.startswith("finance report"):
        return select_report_totals(revision, answer)
    return answer


def select_report_totals(revision: str, report: dict[str, Any]) -> Any:
    if revision >= "0048":
        return [report[key] for key in ("income", "expenses", "owed", "to_pay", "credits", "categories", "accounts")]

    # Version 1.0.0 had other accounting rules, so only its debts and today's balances must remain.
    balances = [account["closing"] for account in report["accounts"] if report["year"] == CURRENT_YEAR]
    return [report["owed"], report["to_pay"], report["credits"], balances]


def test_every_released_format_is_stored() -> None:
    assert {name[-4:] for name in NAMES} >= {"0004", "0026", "0041", "0048", "0062", "0096", "0122"}


@pytest.mark.parametrize("name", NAMES)
def test_stored_file_opens_with_its_totals_minute_book_texts_and_files(run: Run, tmp_path: Path, name: str) -> None:
    check_opens_whole(run, unpack_stored_file(name, tmp_path), name)


@pytest.mark.postgresql
def test_stored_server_opens_with_its_totals_minute_book_texts_and_files(run: Run, server: str) -> None:
    check_opens_whole(run, restore_dump(server, archive=FOLDER / "server-0026.sql.xz"), "server-0026")


def test_stored_files_hold_every_kind_of_data_that_only_earlier_versions_wrote(tmp_path: Path) -> None:
    config = Config()
    config.set_main_option("script_location", str(get_migrations_folder()))

    missing = list(EARLIER_DATA)
    for name in ("cluster-0004", "email-0019", "cluster-0041", "continued-0062"):
        with connect(unpack_stored_file(name, tmp_path)) as connection:
            config.attributes["connection"] = connection
            command.upgrade(config, "0062")
            missing = [
                (table, condition)
                for table, condition in missing
                if connection.exec_driver_sql(f"SELECT 1 FROM {table} WHERE {condition}").first() is None
            ]
    assert missing == []


def test_migration_that_drops_a_column_of_text_fails_the_comparison(
    run: Run, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    folder = shutil.copytree(get_migrations_folder(), tmp_path / "migrations")
    script = DROPPING_MIGRATION.format(head=get_head_revision())
    (folder / "versions" / "9999_drop.py").write_text(script, encoding="utf-8")
    monkeypatch.setattr("secretariat.db.migrate.get_migrations_folder", lambda: folder)

    with pytest.raises(AssertionError, match=r"texts lost from \['registration.note'\]"):
        check_opens_whole(run, unpack_stored_file("cluster-0096", tmp_path), "cluster-0096")


@pytest.mark.parametrize(("name", "seal_format"), [("cluster-0004", 1), ("cluster-0048", 2)])
def test_seal_changed_before_the_upgrade_is_detected(run: Run, tmp_path: Path, name: str, seal_format: int) -> None:
    file = unpack_stored_file(name, tmp_path)
    with connect(file) as connection:
        content = connection.exec_driver_sql("SELECT content FROM seal WHERE id = 2").scalar_one()
    assert json.loads(content)["format"] == seal_format
    edit_file(file, "UPDATE seal SET content = replace(content, '2026', '2025') WHERE id = 2")

    verification = run("--db", file, "register", "verify")
    assert verification.code != 0
    assert "Le document n° 2 du registre" in verification.err
    assert "le contenu a changé" in verification.err


def test_start_on_an_upgraded_file_loads_no_migration(run: Run, tmp_path: Path) -> None:
    file = unpack_stored_file("cluster-0096", tmp_path)
    assert run("--db", file, "check").code == 0

    arguments = [sys.executable, "-c", START_AND_LIST_MODULES, str(file)]
    output = subprocess.check_output(arguments, cwd=Path(__file__).parents[2], encoding="utf-8")
    assert output.splitlines()[-1] == "[]"


def test_note_of_former_rules_lists_the_part_of_a_due_that_was_paid_before_its_season(tmp_path: Path) -> None:
    file = unpack_stored_file("cluster-0041", tmp_path)
    Store.open(file).close()

    with connect(file) as connection:
        note = connection.exec_driver_sql(
            "SELECT text FROM kept_item WHERE title LIKE 'Anciennes règles%'"
        ).scalar_one()
    assert "comptées dès leur paiement\n2027\u00a0: 50,05\u00a0€" in note
