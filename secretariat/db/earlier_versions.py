"""Refuse the associations that only version 1.2.0 can still open. See decision 082.

They are those that are older than 1.2.0, and those of 1.2.0 that hold data which only earlier versions wrote.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from secretariat.core.i18n import N_
from secretariat.db.errors import EarlierVersionError

REVISIONS_OF_1_2_0 = ("0061", "0062")

# A table of 1.2.0 and an SQL condition on its rows, valid on SQLite and PostgreSQL. Version 1.2.0 itself never writes
# a row that meets one: it can only come from the upgrade of an earlier file.
EARLIER_DATA: tuple[tuple[str, str], ...] = (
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
    # Version 1.2.0 can set the next two columns for short minutes, which revision 0063 converts.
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

_OLDER_MESSAGE = N_(
    "“{name}” comes from a version of Secrétariat older than 1.2.0, and was not changed. Keep using version 1.2.0 "
    "to open it."
)
_EARLIER_DATA_MESSAGE = N_(
    "“{name}” holds data from a version of Secrétariat older than 1.2.0, and was not changed. Keep using version "
    "1.2.0 to open it."
)


def check_not_earlier(revision: str, name: str, fetch_row: Callable[[str], Sequence[Any] | None]) -> None:
    """Raise ``EarlierVersionError`` if a database cannot be upgraded. ``fetch_row`` gives a query's first row."""
    if revision.isdecimal() and revision < REVISIONS_OF_1_2_0[0]:
        raise EarlierVersionError(_OLDER_MESSAGE, name=name)
    if revision not in REVISIONS_OF_1_2_0:
        return

    for table, condition in EARLIER_DATA:
        if fetch_row(f'SELECT 1 FROM "{table}" WHERE {condition} LIMIT 1') is not None:
            raise EarlierVersionError(_EARLIER_DATA_MESSAGE, name=name)
