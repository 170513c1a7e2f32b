"""Turn the member field « Charte signée le » into signatures.

The field did not say which text was signed, nor how, so the dates go to a charter of their own.
"""

import json
from datetime import date
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.change_journal import unpack_row_values

revision = "0030"
down_revision = "0029"
branch_labels = None
depends_on = None

_FIELD = "charter_signed_on"


def upgrade() -> None:
    connection = op.get_bind()
    if signatures := _take_dates_from_records(connection):
        _insert_charter(connection, signatures)
    has_lists = _redirect_saved_lists(connection)
    if signatures or has_lists:
        for id_, names in connection.execute(sa.text("SELECT id, enabled_features FROM association")).all():
            connection.execute(
                sa.text("UPDATE association SET enabled_features = :names WHERE id = :id"),
                {"names": json.dumps(sorted({*json.loads(names), "charters"})), "id": id_},
            )
    _forbid_replay(connection)


def _take_dates_from_records(connection: sa.Connection) -> list[dict[str, Any]]:
    """Remove the field from every record and return the signatures to create.

    Imported text that is not a date, and the date of a record merged into another, stay as extra information.
    """
    absorbed_ids = set(connection.scalars(sa.text("SELECT absorbed_id FROM party_merge")))
    parties = sa.text("SELECT id, kind, extra FROM party WHERE extra LIKE :pattern ORDER BY id")
    signatures = []
    for id_, kind, stored in connection.execute(parties, {"pattern": f"%{_FIELD}%"}).all():
        extra = json.loads(stored)
        value = extra.pop(_FIELD, None)
        if (day := _parse_date(value)) and id_ not in absorbed_ids:
            signatures.append({"party_id": id_, "is_person": kind == "person", "day": day})
        elif value:
            title = "Charte signée le"
            extra[_FIELD if title in extra else title] = value
        connection.execute(
            sa.text("UPDATE party SET extra = :extra WHERE id = :id"),
            {"extra": json.dumps(extra, ensure_ascii=False, sort_keys=True), "id": id_},
        )
    return signatures


def _parse_date(value: object) -> date | None:
    try:
        day = date.fromisoformat(str(value))
    except ValueError:
        return None
    return day if day.isoformat() == value else None


def _insert_charter(connection: sa.Connection, signatures: list[dict[str, Any]]) -> None:
    day = sa.bindparam("day", type_=sa.Date())
    charter_id = connection.scalar(
        sa.text("INSERT INTO pledge (version, kind, title, is_open) VALUES (1, 'charter', :title, :no) RETURNING id"),
        {"title": "Charte (dates reprises des fiches)", "no": False},
    )
    text = (
        "Ces signatures viennent de l’ancien champ «\u00a0Charte signée le\u00a0» des fiches. Le texte signé n’est pas"
        " connu, et cette charte porte la date de la première signature."
    )
    edition_id = connection.scalar(
        sa.text(
            "INSERT INTO pledge_edition (version, pledge_id, number, dated_on, adopted_by, text)"
            " VALUES (1, :charter_id, 1, :day, '', :text) RETURNING id"
        ).bindparams(day),
        {"charter_id": charter_id, "day": min(signature["day"] for signature in signatures), "text": text},
    )
    connection.execute(
        sa.text(
            "INSERT INTO pledge_signature (version, edition_id, party_id, is_person, signed_on, means, name, email,"
            " signer, capacity, is_public, is_signer_public, has_consented)"
            " VALUES (1, :edition_id, :party_id, :is_person, :day, 'unknown', '', '', '', '', :no, :no, :no)"
        ).bindparams(day),
        [signature | {"edition_id": edition_id, "no": False} for signature in signatures],
    )


def _redirect_saved_lists(connection: sa.Connection) -> bool:
    """Make the lists that tested the field test the signatures of any charter; return whether there was one."""
    has_lists = False
    for id_, stored in connection.execute(sa.text("SELECT id, criteria FROM saved_list")).all():
        before = json.loads(stored)
        criteria = [["charter" if key == f"extra.{_FIELD}" else key, *rest] for key, *rest in before]
        if criteria != before:
            has_lists = True
            connection.execute(
                sa.text("UPDATE saved_list SET criteria = :criteria WHERE id = :id"),
                {"criteria": json.dumps(criteria, ensure_ascii=False), "id": id_},
            )
    return has_lists


def _forbid_replay(connection: sa.Connection) -> None:
    """Refuse to undo or redo the actions that wrote the field: they would bring it back beside its signature."""
    changes = sa.text(
        "SELECT entry.id, entry.undoes, change.before, change.after FROM journal_change AS change"
        " JOIN journal_entry AS entry ON entry.id = change.entry_id WHERE change.table_name IN ('party', 'saved_list')"
    )
    entry_ids = {
        undone_id or entry_id
        for entry_id, undone_id, before, after in connection.execute(changes)
        if _FIELD in str((unpack_row_values(before), unpack_row_values(after)))
    }
    for id_ in entry_ids:
        connection.execute(
            sa.text("UPDATE journal_entry SET is_undoable = :no WHERE id = :id"), {"no": False, "id": id_}
        )
