"""End undo for the actions of 1.2.0, rename the switches of features, and drop what only earlier versions used."""

import json

import sqlalchemy as sa
from alembic import op

from secretariat.db.change_journal import ENDED_BY_UPGRADE
from secretariat.db.migration_operations import drop_columns, drop_tables

revision = "0064"
down_revision = "0063"


def upgrade() -> None:
    connection = op.get_bind()
    _end_undo(connection)
    _rename_switches(connection)
    drop_tables("conversion_note")
    drop_columns("association", "season_start_month")
    drop_columns("event", "copied_from_id")


def _end_undo(connection: sa.Connection) -> None:
    """Refuse to undo or redo any earlier action, since the next revisions remove what it may have written."""
    connection.execute(
        sa.text("UPDATE journal_entry SET is_undoable = FALSE, counter = :ended WHERE is_undoable"),
        {"ended": ENDED_BY_UPGRADE},
    )


def _rename_switches(connection: sa.Connection) -> None:
    for association_id, stored in connection.execute(sa.text("SELECT id, enabled_features FROM association")).all():
        names = {"accounts_tab" if name == "bookkeeping" else name for name in json.loads(stored)}
        connection.execute(
            sa.text("UPDATE association SET enabled_features = :names WHERE id = :id"),
            {"names": json.dumps(sorted(names - {"mobile_checkin"})), "id": association_id},
        )
