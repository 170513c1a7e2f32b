"""Count as finished the minutes that were signed but not yet numbered. Nothing is added to the minute book."""

import sqlalchemy as sa
from alembic import op

revision = "0100"
down_revision = "0099"

_SIGNED = "minutes_state IN ('signed', 'approved')"


def upgrade() -> None:
    # Revision 0063 adds this column, but not in the databases that version 2.0.0 made or upgraded.
    if "upgrade_fault" not in {column["name"] for column in sa.inspect(op.get_bind()).get_columns("seal")}:
        op.add_column("seal", sa.Column("upgrade_fault", sa.String(32), nullable=True))

    op.add_column(
        "meeting_minutes", sa.Column("is_outside_book", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.execute(
        "UPDATE meeting_minutes SET is_outside_book = TRUE"
        f" WHERE meeting_id IN (SELECT id FROM meeting WHERE {_SIGNED})"
    )

    # The first versions let minutes be signed before their meeting was recorded as held.
    op.execute(f"UPDATE meeting SET state = 'closed' WHERE {_SIGNED} AND state IN ('draft', 'convened')")
    op.execute(f"UPDATE meeting SET minutes_state = 'sealed' WHERE {_SIGNED}")
