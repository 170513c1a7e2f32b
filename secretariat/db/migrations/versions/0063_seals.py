"""Compare the seals of 1.2.0 with the tables for the last time, then drop the columns that nothing reads any more.

Those seals hold the rows of a meeting under the names of their tables and columns, so this revision must come before
any other change of the schema. Its comparison is that of 1.2.0 (decision 050).
"""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from datetime import UTC, date, datetime, time
from hashlib import sha256
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_operations import drop_columns

revision = "0063"
down_revision = "0062"

Row = dict[str, Any]

# For each table that a seal covers, the column that leads to its meeting and the table to which that column refers.
_SEALED_TABLES = {
    "agenda_item": ("meeting_id", "meeting"),
    "postponement": ("meeting_id", "meeting"),
    "annex": ("meeting_id", "meeting"),
    "attendance": ("meeting_id", "meeting"),
    "roll": ("meeting_id", "meeting"),
    "roll_line": ("roll_id", "roll"),
    "proxy": ("meeting_id", "meeting"),
    "proxy_handing": ("proxy_id", "proxy"),
    "sitting": ("meeting_id", "meeting"),
    "officers_change": ("meeting_id", "meeting"),
    "sitting_pause": ("meeting_id", "meeting"),
    "movement": ("meeting_id", "meeting"),
    "sitting_note": ("meeting_id", "meeting"),
    "resolution": ("meeting_id", "meeting"),
    "vote_count": ("resolution_id", "resolution"),
    "named_vote": ("resolution_id", "resolution"),
    "recusal": ("resolution_id", "resolution"),
    "online_vote": ("meeting_id", "meeting"),
    "online_box": ("online_vote_id", "online_vote"),
    "election": ("meeting_id", "meeting"),
    "candidate": ("election_id", "election"),
    "election_round": ("election_id", "election"),
    "candidate_votes": ("round_id", "election_round"),
}

_JSON_COLUMNS = {
    "meeting": ("statutes", "attendance_totals"),
    "minutes": ("links",),
    "roll": ("college_weights",),
    "roll_line": ("reasons", "history"),
    "proxy": ("instructions",),
    "resolution": ("figures", "stated"),
    "online_vote": ("meanings",),
    "online_box": ("counts", "voters"),
    "election": ("stated", "leaving_ids", "staying_ids"),
    "candidate": ("functions",),
    "election_round": ("figures",),
}

# What 1.2.0 added to its seals in the shape of earlier versions. It computed them from other sealed values.
_COMPUTED_TABLES = ("office_election", "elected_officer")
_COMPUTED_COLUMNS = {
    "proxy": ("assigned_id", "assigned_at"),
    "resolution": ("question", "earlier", "settled"),
    "vote_count": ("boxes",),
}

_DROPPED_COLUMNS = {
    "meeting": ("quorum_counts_voters_only", "quorum_counts_proxies_apart", "quorum_counts_list_only"),
    "minutes": ("rewordings", "submitted_on", "signed_on"),  # Each version has its own date.
    "proxy": ("holder_name",),
    "resolution": ("result_text", "former_columns"),
    "election": ("former_ids",),
}


def upgrade() -> None:
    op.add_column("signed_paper", sa.Column("upgrade_fault", sa.String(32), nullable=True))
    op.execute("UPDATE minutes SET correction_hash = NULL")

    tables = _reflect_tables()
    for document in _load_last_versions():
        if document.minutes_state != "draft":
            _keep_fault(tables, document)
        elif document.kind == "minutes":
            _hash_records_before_correction(document)

    _convert_proxies_of_short_minutes()
    for table, columns in _DROPPED_COLUMNS.items():
        drop_columns(table, *columns)


def _reflect_tables() -> Mapping[str, sa.Table]:
    metadata = sa.MetaData()
    metadata.reflect(op.get_bind(), only=["meeting", "minutes", "ballot_mark", *_SEALED_TABLES], resolve_fks=False)
    return metadata.tables


def _load_last_versions() -> list[sa.Row[Any]]:
    """Load the last version of each meeting's minutes, except a damaged one, which its fingerprint reports."""
    query = sa.text(
        "SELECT signed_paper.*, meeting.minutes_state FROM signed_paper JOIN meeting ON meeting.id = meeting_id"
        " WHERE pdf_digest IN (SELECT pdf_digest FROM seal WHERE id IN (SELECT MAX(id) FROM seal GROUP BY meeting_id))"
    )
    documents = op.get_bind().execute(query).all()
    return [row for row in documents if _hash(f"{row.previous}\n{row.content}") == row.fingerprint]


def _hash(text: str) -> str:
    return sha256(text.encode()).hexdigest()


def _keep_fault(tables: Mapping[str, sa.Table], document: sa.Row[Any]) -> None:
    if (fault := _find_fault(tables, document)) is not None:
        update = sa.text("UPDATE signed_paper SET upgrade_fault = :fault WHERE id = :id")
        op.execute(update.bindparams(fault=fault, id=document.id))


def _find_fault(tables: Mapping[str, sa.Table], document: sa.Row[Any]) -> str | None:
    """Return "text" or "records" if the tables differ from what a version sealed, else None."""
    sealed = _read_sealed_facts(document)
    load_facts = _load_short_facts if document.kind == "short" else _load_formal_facts
    try:
        current = load_facts(tables, document.meeting_id)
    except (ValueError, TypeError, AttributeError):  # A date or a JSON value was changed into something unreadable.
        return "records"

    # Version 1.2.0 could give a roll to minutes that were finished without one.
    if sealed.get("roll") == [] and not any(line["correction"] for line in current["roll_line"]):
        current |= {"roll": [], "roll_line": []}

    if not _matches(sealed["minutes"], current["minutes"]):
        return "text"
    return None if _matches(sealed, current) else "records"


def _read_sealed_facts(document: sa.Row[Any]) -> Row:
    facts = _omit(json.loads(document.content)["facts"], _COMPUTED_TABLES)
    for table, columns in _COMPUTED_COLUMNS.items():
        if table in facts:
            facts[table] = [_omit(row, columns) for row in facts[table]]
    return facts


def _omit(values: Mapping[str, Any], names: Collection[str]) -> Row:
    return {name: value for name, value in values.items() if name not in names}


def _matches(sealed: Any, current: Any) -> bool:
    """Return whether all sealed values are unchanged. The columns that were not sealed are ignored."""
    if isinstance(sealed, dict) and isinstance(current, dict):
        return all(name in current and _matches(value, current[name]) for name, value in sealed.items())
    if isinstance(sealed, list) and isinstance(current, list):
        return len(sealed) == len(current) and all(map(_matches, sealed, current))
    return bool(sealed == current)


def _load_formal_facts(tables: Mapping[str, sa.Table], meeting_id: int) -> Row:
    """Load all the rows of a meeting, by table."""
    rows = {"meeting": _load_rows(tables["meeting"], "id", [meeting_id])}
    for table, (column, parent) in _SEALED_TABLES.items():
        rows[table] = _load_rows(tables[table], column, [row["id"] for row in rows[parent]])

    marks = _load_rows(tables["ballot_mark"], "resolution_id", [row["id"] for row in rows["resolution"]])
    marks += _load_rows(tables["ballot_mark"], "round_id", [row["id"] for row in rows["election_round"]])
    rows["ballot_mark"] = sorted(marks, key=lambda row: int(row["id"]))

    # A seal holds the text that was put to the vote, which may be that of the agenda item.
    for resolution in rows["resolution"]:
        if resolution["has_item_text"]:
            for item in _load_rows(tables["agenda_item"], "id", [resolution["agenda_item_id"]]):
                resolution["text"] = item["details"]

    minutes = _load_rows(tables["minutes"], "meeting_id", [meeting_id])
    return {**rows, "meeting": rows["meeting"][0], "minutes": minutes[0] if minutes else None}


def _load_short_facts(tables: Mapping[str, sa.Table], meeting_id: int) -> Row:
    """Load what the seal of short minutes covers."""
    (meeting,) = _load_rows(tables["meeting"], "id", [meeting_id])
    stored = _load_rows(tables["minutes"], "meeting_id", [meeting_id])
    minutes: Row = stored[0] if stored else {"body": "", "links": None}
    people = _load_rows(tables["attendance"], "meeting_id", [meeting_id])
    return {
        "minutes": {"body": minutes["body"]},
        "followed": (minutes["links"] or {}).get("followed", []),
        "held_on": meeting["held_on"],
        "starts": meeting["starts"],
        "place": ", ".join(filter(None, (meeting["room"], meeting["street"], meeting["city"]))),
        "people": [
            [row["name"], row["title"], not row["votes"], row["presence"], row["represented_by"]] for row in people
        ],
    }


def _load_rows(table: sa.Table, column: str, ids: list[int]) -> list[Row]:
    """Load the rows whose ``column`` is one of ``ids``, in order, with their values as a seal writes them."""
    query = sa.select(table).where(table.c[column].in_(ids)).order_by(table.c.id)

    rows = []
    for stored in op.get_bind().execute(query).mappings().all():
        row = {name: _to_sealed_value(value) for name, value in stored.items()}
        for name in _JSON_COLUMNS.get(table.name, ()):
            row[name] = None if row[name] is None else json.loads(row[name])
        rows.append(row)
    return rows


def _to_sealed_value(value: Any) -> Any:
    if isinstance(value, datetime):
        # SQLite stores UTC without saying so, and a server answers in the time zone of its session.
        instant = value.replace(tzinfo=UTC) if value.tzinfo is None else value.astimezone(UTC)
        return instant.isoformat()
    if isinstance(value, date | time):
        return value.isoformat()
    return value


def _hash_records_before_correction(document: sa.Row[Any]) -> None:
    """Hash the sealed records without the dropped columns, so that a correction under way can still be discarded."""
    records = _omit(_read_sealed_facts(document), ["minutes"])
    records["meeting"] = _omit(records["meeting"], _DROPPED_COLUMNS["meeting"])
    for table in _DROPPED_COLUMNS.keys() & _SEALED_TABLES.keys():
        records[table] = [_omit(row, _DROPPED_COLUMNS[table]) for row in records[table]]

    digest = _hash(json.dumps(records, ensure_ascii=False, sort_keys=True, separators=(",", ":")))
    update = sa.text("UPDATE minutes SET correction_hash = :digest WHERE meeting_id = :id")
    op.execute(update.bindparams(digest=digest, id=document.meeting_id))


def _convert_proxies_of_short_minutes() -> None:
    """Keep the meaning of two dropped columns, which 1.2.0 could set after discarding a correction of short minutes."""
    # The flag made whoever is listed as represented count, even through a void proxy.
    op.execute(
        "UPDATE proxy SET overruled_at = received_at WHERE overruled_at IS NULL AND EXISTS ("
        "SELECT 1 FROM attendance JOIN meeting ON meeting.id = attendance.meeting_id WHERE quorum_counts_list_only"
        " AND meeting.id = proxy.meeting_id AND party_id = proxy.giver_id AND presence = 'represented')"
    )

    # A proxy to a mere name must not become blank. Failing its holder, it goes to its giver, which leaves it void.
    op.execute(
        "UPDATE proxy SET holder_id = COALESCE(("
        "SELECT MIN(party.id) FROM attendance JOIN party ON party.id = attendance.party_id"
        " WHERE attendance.meeting_id = proxy.meeting_id AND proxy.holder_name IN (attendance.name, party.name)"
        "), giver_id) WHERE holder_name <> '' AND holder_id IS NULL"
    )
