"""The names of tables and columns that revision 0094 changed; none of the former ones is in use.

Copies that are read without being upgraded still have them.
"""

from __future__ import annotations

import sqlite3
from typing import Any

TABLES = {
    "agenda_item": "meeting_agenda_item",
    "bank_account": "account",
    "body": "committee",
    "books_account": "account_number",
    "books_file": "accountant_export",
    "books_lock": "period_lock",
    "decision": "meeting_decision",
    "due": "receivable",
    "due_line": "receivable_adjustment",
    "due_share": "stored_share",
    "event_kind": "custom_event_kind",
    "hours_given": "volunteer_hours",
    "mail_account": "stored_mail_account",
    "minutes": "meeting_minutes",
    "not_twins": "non_duplicate_pair",
    "own_field": "custom_field",
    "payment": "ledger_transaction",
    "pledge": "charter",
    "pledge_signature": "charter_signature",
    "presence": "half_day_attendance",
    "proxy_handing": "proxy_assignment",
    "report": "report_version",
    "reprieve": "retention_extension",
    "signed_paper": "signed_document",
    "subsidy": "funding_grant",
    "subsidy_file": "grant_file",
    "wording": "customised_template",
}
"""The current name of each renamed table, by its former name."""

COLUMNS: dict[str, dict[str, str]] = {
    "accountant_export": {"figures": "entries_hash", "words": "fingerprint"},
    "charter_signature": {"pledge_id": "charter_id"},
    "custom_event_kind": {"family": "event_group", "delivered": "builtin_kind"},
    "election": {"body_id": "committee_id"},
    "event": {"body_id": "committee_id"},
    "event_option": {"is_tariff": "is_ticket_type"},
    "grant_file": {"subsidy_id": "grant_id"},
    "mailing": {"seat": "workstation"},
    "mandate": {"body_id": "committee_id"},
    "meeting": {"body_id": "committee_id", "convened_way": "convocation_channel"},
    "meeting_decision": {"body_id": "committee_id"},
    "message": {"seat": "workstation"},
    "postponement": {"convened_way": "convocation_channel"},
    "registration": {"tariff": "ticket_type"},
    "retention": {"tie": "relationship"},
    "volunteer_hours": {"body_id": "committee_id"},
}
"""For the current name of a table, the current name of each renamed column by its former name."""


def get_current_table_name(table: str) -> str:
    return TABLES.get(table, table)


def get_current_column_name(table: str, column: str) -> str:
    """Return the current name of a column; its table may be given by either name."""
    return COLUMNS.get(get_current_table_name(table), {}).get(column, column)


def get_former_table_name(table: str) -> str:
    return next((former for former, current in TABLES.items() if current == table), table)


def get_former_column_name(table: str, column: str) -> str:
    """Return the former name of a column; its table is given by its current name."""
    return next((former for former, current in COLUMNS.get(table, {}).items() if current == column), column)


def build_table_subquery(connection: sqlite3.Connection, table: str) -> str:
    """Return SQL for a ``FROM`` clause that reads a table under the current names, whichever ones the file has.

    Raises ``sqlite3.OperationalError`` if the file lacks the table.
    """
    is_current = connection.execute("SELECT 1 FROM sqlite_master WHERE name = ?", (table,)).fetchall()
    stored_name = table if is_current else get_former_table_name(table)
    stored_columns = {
        name for name, *_details in connection.execute(f'SELECT * FROM "{stored_name}" LIMIT 0').description
    }

    aliases = [f'"{old}" AS "{new}"' for old, new in COLUMNS.get(table, {}).items() if old in stored_columns]
    return f'(SELECT {", ".join(["*", *aliases])} FROM "{stored_name}")'


def rename_journal_values(table: str, operation: str, values: Any) -> Any:
    """Return the journal's values for a row, or for a block of rows, under the current names of the columns."""
    names = COLUMNS.get(table)
    if values is None or not names:
        return values
    if operation == "block":
        return values | {"columns": [names.get(name, name) for name in values["columns"]]}
    return {names.get(name, name): value for name, value in values.items()}
