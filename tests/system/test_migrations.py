"""Test that the migrations stay frozen and keep the data; ``test_new_schema`` compares them with the models."""

from __future__ import annotations

import hashlib
import shutil
from pathlib import Path

import pytest
from alembic.script import ScriptDirectory

from secretariat.db.backups.backup import list_backups
from secretariat.db.migrate import get_head_revision, get_migrations_folder, list_revisions, needs_migration
from secretariat.db.model_base import Base, Record
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.store import Store
from tests.helpers.encrypted_files import FILE_KINDS, copy_as

pytestmark = pytest.mark.gate(postgresql=True)

# A script that has created files is never edited: a change needs a new script. List each such script here.
FROZEN = {
    "0001_initial_schema.py": "c8c00c331e989f32",
    "0002_votes_proxies_and_minute_book.py": "eaa3f1e52f1bfdfb",
    "0003_drop_unused_indexes.py": "db9ac1982d2574e9",
    "0004_proxy_and_officer_history.py": "b1675b4d22695d36",
    "0005_journal_idempotency_key.py": "f07dbe9880f2fa76",
    "0006_normalize_name_punctuation.py": "7f65e75cde26f18b",
    "0007_deceased_membership_state.py": "1ae6475bdf0a7405",
    "0008_convocation_sent_date.py": "e4a026f0aa18fbc8",
    "0009_custom_fields.py": "e2770642d81ebb22",
    "0010_mailing_outbox.py": "7840a4717dd93a98",
    "0011_move_convocations_to_outbox.py": "832e21d410eb5aaa",
    "0012_bank_account_holder.py": "dcbbfcf1912a396c",
    "0013_template_subject_line.py": "e176a1948be06340",
    "0014_messages_to_guests.py": "b2bc4633cbff5343",
    "0015_newsletter.py": "f17983c97e2b1e31",
    "0016_bank_statements.py": "59063a87db22d853",
    "0017_dated_allocations_and_adjustments.py": "621d667ecedfae2c",
    "0018_payers_held_cheques_instalments.py": "d21c47f318db83cd",
    "0019_invoices.py": "ba803c9a3dd3f710",
    "0020_message_recipient_contact.py": "68b05767c2f198a9",
    "0021_deposits_reconciliation_period_lock.py": "b3bb7bd6b998eccc",
    "0022_refunds_and_statement_overlap.py": "520242ad850f042d",
    "0023_reminder_cycle.py": "3e8c1620c83ea9f1",
    "0024_statutes_evoting_signed_minutes.py": "ef5e3988878a3124",
    "0025_notes_tickets_privacy.py": "a464f0c4b75fc44a",
    "0026_reports_grants_projects_press.py": "e4b7ae8c62fe67d2",
    "0027_quorum_members.py": "82dfa771f1288de9",
    "0028_enabled_features.py": "8d777113c5410d93",
    "0029_actions_become_tasks.py": "af73c44478b02f23",
    "0030_charter_dates_to_signatures.py": "9bfc1f957daba6b4",
    "0031_associations_of_persons.py": "6af95886f5b5e6a8",
    "0032_minutes_typed_afterwards.py": "867a079d1ef799a9",
    "0033_one_book.py": "14aa45cee105e32d",
    "0034_tickets_in_the_book.py": "d127e4bc775b8af1",
    "0035_grants_in_the_book.py": "9f33290e588ac0e1",
    "0036_bank_lines_confirm_transactions.py": "3d6e0b2a9293a556",
    "0037_tax_receipts.py": "6553560b03d2b4bf",
    "0038_user_accounts.py": "640a01082fa636d7",
    "0039_mail_accounts.py": "b9708997b91653b5",
    "0040_listed_answers.py": "da948a8d1c17f2a6",
    "0041_projects_without_call.py": "72c455d2e1dc5fa8",
    "0042_enrolments.py": "ba362cd09a43d769",
    "0043_money_received.py": "21fdf9b55bbd483a",
    "0044_one_meeting_record.py": "c09e69f5b8e67fac",
    "0045_mail_sent_once.py": "86c2a98329e4f93f",
    "0046_member_photos.py": "693ff624bc43a186",
    "0047_event_series.py": "6f49bd0bde54311b",
    "0048_drop_office_closing.py": "822696766f83f4ed",
    "0049_due_shares.py": "b2cb032011433404",
    "0050_record_history.py": "c808817a1942d99f",
    "0051_place_price_source.py": "f7f8db151e3e3841",
    "0052_financial_years.py": "ee4693bc217a18ad",
    "0053_online_payment_details.py": "1772d4904c8e3e28",
    "0054_advances.py": "5c1781a8eb4180cd",
    "0055_payer_name.py": "a7ffebe398c732f8",
    "0056_ordered_items.py": "7654850e178fbfb2",
    "0057_renewal_dates.py": "d6ab00ef8c27a2d3",
    "0058_corrections.py": "3603be21e940b4d0",
    "0059_payment_purpose.py": "39ca5e907eca29e4",
    "0060_meeting_facts.py": "90c46184a94b46a8",
    "0061_enrolment.py": "baafda2b7da3a29b",
    "0062_unnumbered_dues.py": "0563cfd72360e0d9",
    "0063_seals.py": "041df100e7dbd0dc",
    "0064_stored_names.py": "2a7fd4327b005638",
    "0065_book_columns.py": "865492a8c1ecdf1c",
    "0066_press_register.py": "65dce4087d4be81b",
    "0067_charter_register.py": "3238fa348f6738d4",
    "0068_project_register.py": "feeab3501ddc7389",
    "0069_grant_register.py": "68fb422d387d0257",
    "0070_hours_register.py": "cd7b229afa18c833",
    "0071_tender_register.py": "795ad7c356bf4386",
    "0072_due_rises.py": "d2b2a83b14d068da",
    "0073_reminded_debts.py": "33d20e24a588ddf3",
    "0074_statement_opening.py": "6bf294b6a68b672f",
    "0075_amount_index.py": "91226f5fc131912e",
    "0076_headcount_corrections.py": "adba8cd8bca34fb8",
    "0077_family_discount.py": "a5a66845f4706f0e",
    "0078_event_attendance.py": "14fbdb37c2d0ae4c",
    "0079_family_review.py": "b181e59a45206bd3",
    "0080_message_batch.py": "03464462e75f21ef",
    "0081_signatures.py": "05062fe41e7971ac",
    "0082_receipt_signatories.py": "71ebad7dcce949a0",
    "0083_drop_signatories.py": "aed64c9faeb4de20",
    "0084_deceased_contacts.py": "51f17c86ecb74ab2",
    "0085_latecomers.py": "97a5810da7ddfca5",
    "0086_decision_subject.py": "7f6a4aea5b2f0f9b",
    "0087_vote_totals.py": "b9e15efd2150d3ff",
    "0088_one_guard.py": "f596cd1bf9bceb24",
    "0089_minutes_page.py": "7554489d2747a1f8",
    "0090_vote_remarks.py": "759b9fd1b0c1e540",
    "0091_sittings.py": "80463153de7bf154",
    "0092_open_votes.py": "ce19e350f3a2251c",
    "0093_drop_sittings.py": "0b03179aa2f4c046",
    "0094_glossary_names.py": "a75633b1e301c63b",
    "0095_departure_adjustments.py": "f69f536535322bbd",
    "0096_dues_taxation.py": "37104881ac44820e",
    "0097_kept_items.py": "e6128a89907dcd7c",
    "0098_memos.py": "eb1e1e24c0a1a130",
    "0099_shared_emails.py": "792c2771ad8c5760",
    "0100_minutes_outside_book.py": "5b81ccc62ff49498",
    "0101_former_quorums.py": "d71d0ad110796bcc",
    "0102_former_statute_rules.py": "f2cf181fa4143094",
    "0103_listed_discounts.py": "04ba366a2a14feb8",
    "0104_dues_letter_sentences.py": "8e4a6d2e09414595",
    "0105_payment_sharing.py": "18db5db4c5330e8f",
    "0106_order_lists.py": "4b1147773f4307de",
    "0107_classes.py": "804caa5216ffdb3c",
    "0108_colour_of_papers.py": "f10e6df9277a4268",
    "0109_enrolment_sheet_fields.py": "d42dfda852b12519",
    "0110_class_changes.py": "2abf7407a5426a6c",
    "0111_stopped_classes.py": "353e5606053fb4a0",
    "0112_meeting_papers.py": "53bd2acd64834106",
    "0113_mailing_sources.py": "0d515a29794c8f46",
    "0114_attending_persons.py": "bffd557b02520c37",
    "0115_markdown_templates.py": "412fce05c578669a",
    "0116_enrolment_sheet_text.py": "e4cf750f9d4e5461",
    "0117_partial_credit_notes.py": "216e62f019c393c6",
    "0118_result_parts.py": "75dffc646057cfa1",
    "0119_illustrated_report.py": "3da8f2b3476d3d22",
    "0120_price_taxes.py": "1219bc56d624d1d8",
    "0121_turnovers.py": "a9d8fb52bd269a56",
}


def _hash_migration_scripts() -> dict[str, str]:
    return {
        path.name: hashlib.sha256(path.read_text(encoding="utf-8").encode()).hexdigest()[:16]
        for path in sorted((get_migrations_folder() / "versions").glob("0*.py"))
    }


def test_frozen_migration_scripts_are_unchanged() -> None:
    """A file created by an earlier state of an edited script would open, then fail on a missing column."""
    digests = _hash_migration_scripts()
    assert {name: digests.get(name) for name in FROZEN} == FROZEN


def test_every_migration_script_but_the_newest_is_frozen() -> None:
    digests = _hash_migration_scripts()
    missing = {name: digest for name, digest in list(digests.items())[:-1] if name not in FROZEN}
    assert not missing, f"all but the newest script have made files: add {missing} to FROZEN"


def test_no_table_reuses_an_id(tmp_path: Path) -> None:
    file = tmp_path / "new.secretariat"
    Store.create(file).close()
    with raw_connection(file) as connection:
        definitions = dict(connection.execute("SELECT name, sql FROM sqlite_master WHERE type = 'table'"))

    records = [mapper.local_table.name for mapper in Base.registry.mappers if issubclass(mapper.class_, Record)]
    assert len(records) > 30
    assert [name for name in records if "AUTOINCREMENT" not in definitions[name]] == []


def test_head_and_revisions_listed_without_alembic_match_those_of_alembic() -> None:
    directory = ScriptDirectory(str(get_migrations_folder()))
    assert directory.get_heads() == [get_head_revision()]
    assert sorted(script.revision for script in directory.walk_revisions()) == list_revisions()


def test_new_file_needs_no_migration(tmp_path: Path) -> None:
    store = Store.create(tmp_path / "new.secretariat")
    assert not needs_migration(store.engine, store.target)
    store.close()


@pytest.mark.parametrize("kind", FILE_KINDS)
def test_an_upgrade_keeps_the_data_of_every_table_and_a_copy_of_the_file(
    demonstration: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, kind: str
) -> None:
    file = tmp_path / "old.secretariat"
    copy_as(demonstration, file, kind)

    folder = tmp_path / "migrations"
    shutil.copytree(get_migrations_folder(), folder)
    (folder / "versions" / "9999_next.py").write_text(_build_next_script(), encoding="utf-8")
    monkeypatch.setattr("secretariat.db.migrate.get_migrations_folder", lambda: folder)

    # A counter above the highest id must survive the rebuilding of its table.
    with raw_connection(file, mode="rw") as connection:
        connection.execute("UPDATE sqlite_sequence SET seq = 40 WHERE name = 'category'")
        connection.commit()
    before = _read_tables(file)

    store = Store.open(file)
    store.close()
    after = _read_tables(file)

    # Only the revision and the new column differ.
    assert dict(after.pop("sqlite_sequence")) == dict(before.pop("sqlite_sequence"))
    assert after.pop("alembic_version") == [("9999",)]
    monkeypatch.undo()
    assert before.pop("alembic_version") == [(get_head_revision(),)]
    assert [column[-1] for column in after.pop("category")] == [""] * len(before.pop("category"))

    (copy,) = (backup.path for backup in list_backups(file) if backup.is_before_upgrade)
    assert after == before
    assert _read_tables(copy)["alembic_version"] == [(get_head_revision(),)]
    assert read_file_key(copy) == store.key


@pytest.mark.parametrize("kind", FILE_KINDS)
def test_a_failed_upgrade_leaves_the_file_as_it_was(
    demonstration: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, kind: str
) -> None:
    file = tmp_path / "old.secretariat"
    copy_as(demonstration, file, kind)
    folder = tmp_path / "migrations"
    shutil.copytree(get_migrations_folder(), folder)
    broken = _build_next_script() + '    raise RuntimeError("after the change")\n'
    (folder / "versions" / "9999_next.py").write_text(broken, encoding="utf-8")
    monkeypatch.setattr("secretariat.db.migrate.get_migrations_folder", lambda: folder)
    before = _read_tables(file)

    with pytest.raises(RuntimeError):
        Store.open(file)
    assert _read_tables(file) == before


def _read_tables(file: Path) -> dict[str, list[tuple[object, ...]]]:
    with raw_connection(file) as connection:
        names = [row[0] for row in connection.execute("SELECT name FROM sqlite_master WHERE type = 'table'")]
        return {name: connection.execute(f'SELECT * FROM "{name}" ORDER BY 1').fetchall() for name in names}


def _build_next_script() -> str:
    return NEXT_SCRIPT.replace("{down}", get_head_revision())


NEXT_SCRIPT = '''"""A later schema, for tests: batch mode rebuilds a table that others point to."""

import sqlalchemy as sa
from alembic import op

revision = "9999"
down_revision = "{down}"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("category", recreate="always") as batch:
        batch.add_column(sa.Column("short_name", sa.String(), nullable=False, server_default=""))
'''
