"""Compare the seals of 1.2.0 and of earlier versions with the tables for the last time.

Those seals hold the rows of a meeting under the names of their tables and columns, so this revision must come before
any other change of the schema. Its comparison is that of 1.2.0 (decision 050).
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import UTC, date, datetime, time
from hashlib import sha256
from typing import Any

import sqlalchemy as sa
from alembic import op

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
    "resolution": ("figures", "stated", "former_columns"),
    "online_vote": ("meanings",),
    "online_box": ("counts", "voters"),
    "election": ("stated", "leaving_ids", "staying_ids", "former_ids"),
    "candidate": ("functions",),
    "election_round": ("figures",),
}

_APPROVAL_COLUMNS = ("approved_on", "approved_in_id")


def upgrade() -> None:
    tables = _reflect_tables()
    for name in ("signed_paper", "seal"):
        op.add_column(name, sa.Column("upgrade_fault", sa.String(32), nullable=True))
        for document in _load_last_versions(name):
            if (fault := _find_fault(tables, document)) is not None:
                update = sa.text(f"UPDATE {name} SET upgrade_fault = :fault WHERE id = :id")
                op.execute(update.bindparams(fault=fault, id=document.id))


def _reflect_tables() -> Mapping[str, sa.Table]:
    metadata = sa.MetaData()
    metadata.reflect(op.get_bind(), only=["meeting", "minutes", "ballot_mark", *_SEALED_TABLES], resolve_fks=False)
    return metadata.tables


def _load_last_versions(table: str) -> list[sa.Row[Any]]:
    """Load the seal or the signed document of each meeting's last version, unless it is being corrected.

    A damaged one is left out, since its fingerprint reports it.
    """
    connection = op.get_bind()
    last_digests: dict[int, str] = {}
    for name in ("signed_paper", "seal"):
        versions = sa.text(f"SELECT meeting_id, pdf_digest FROM {name} WHERE kind <> 'erratum' ORDER BY id")
        last_digests |= {row.meeting_id: row.pdf_digest for row in connection.execute(versions)}

    query = f"SELECT * FROM {table} WHERE meeting_id IN (SELECT id FROM meeting WHERE minutes_state <> 'draft')"
    return [
        row
        for row in connection.execute(sa.text(query))
        if row.pdf_digest == last_digests.get(row.meeting_id)
        and sha256(f"{row.previous}\n{row.content}".encode()).hexdigest() == row.fingerprint
    ]


def _find_fault(tables: Mapping[str, sa.Table], document: sa.Row[Any]) -> str | None:
    """Return "text" or "records" if the tables differ from what a version sealed, else None."""
    sealed = json.loads(document.content).get("facts")
    if sealed is None:  # A seal may leave all the facts to the document that it quotes.
        return None

    load_facts = _load_short_facts if document.kind == "short" else _load_formal_facts
    try:
        current = load_facts(tables, document.meeting_id)
    except (ValueError, TypeError, AttributeError, KeyError):  # A date or a JSON value was made unreadable.
        return "records"

    # Version 1.2.0 could give a roll to minutes that were finished without one.
    if sealed.get("roll") == [] and not any(line["correction"] for line in current["roll_line"]):
        current |= {"roll": [], "roll_line": []}

    # An approval may have been added since.
    minutes = {name: value for name, value in sealed["minutes"].items() if value or name not in _APPROVAL_COLUMNS}
    if "body" in minutes and not _matches(minutes, current["minutes"]):
        return "text"
    return None if _matches(sealed | {"minutes": minutes}, current) else "records"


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

    # Earlier seals cover tables and columns that have moved since.
    _add_last_holders(rows)
    _add_former_vote_columns(rows)
    _restore_office_elections(rows)

    minutes = _load_rows(tables["minutes"], "meeting_id", [meeting_id])
    convocations = sa.text(
        "SELECT COUNT(*) FROM message JOIN mailing ON mailing.id = mailing_id WHERE mailing.kind = 'convocation'"
        " AND about_table = 'meeting' AND about_id = :id AND NOT is_parent_copy"
    )
    return {
        **rows,
        "meeting": rows["meeting"][0],
        "minutes": minutes[0] if minutes else None,
        "convocations": op.get_bind().scalar(convocations, {"id": meeting_id}),
    }


def _add_last_holders(rows: dict[str, list[Row]]) -> None:
    """Copy into each proxy its last change of holder."""
    for proxy in rows["proxy"]:
        handings = [row for row in rows["proxy_handing"] if row["proxy_id"] == proxy["id"]]
        last = max(handings, key=lambda row: (row["at"], row["id"]), default={"holder_id": None, "at": None})
        proxy.update(assigned_id=last["holder_id"], assigned_at=last["at"])


def _add_former_vote_columns(rows: dict[str, list[Row]]) -> None:
    """Add the columns of the votes between several texts."""
    boxes: Row = {}
    for row in rows["resolution"]:
        former = row["former_columns"] or {}
        row.update(question=former.get("question"), earlier=former.get("earlier"), settled=former.get("settled", ""))
        boxes |= former.get("boxes", {})
    for row in rows["vote_count"]:
        row["boxes"] = boxes.get(str(row["id"]))


def _restore_office_elections(rows: dict[str, list[Row]]) -> None:
    """Move the elections of officers made by version 1.0 back to the tables in which it stored them."""
    rows["office_election"] = []
    officers = []
    for election in [row for row in rows["election"] if row["former_ids"] is not None]:
        former_id = election["former_ids"]["election"]
        is_unanimous = (election["stated"] or {}).get("is_unanimous")
        rows["election"].remove(election)
        rows["office_election"].append(election | {"id": former_id, "is_unanimous": is_unanimous})

        # An elected candidate had one row for each of her offices.
        officer_ids = iter(election["former_ids"]["officers"])
        for candidate in list(rows["candidate"]):
            if candidate["election_id"] == election["id"] and candidate["elected_in"] and candidate["functions"]:
                rows["candidate"].remove(candidate)
                officers += [
                    candidate | {"id": next(officer_ids, 0), "office_election_id": former_id, "function": office}
                    for office in candidate["functions"]
                ]

    rows["elected_officer"] = sorted(officers, key=lambda officer: officer["id"])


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
