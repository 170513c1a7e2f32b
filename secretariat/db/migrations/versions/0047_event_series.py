"""Let an event belong to a series, and be meant for one activity."""

import sqlalchemy as sa
from alembic import op

revision = "0047"
down_revision = "0046"


def upgrade() -> None:
    with op.batch_alter_table("event", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("series_uid", sa.String()))
        batch.add_column(sa.Column("activity_id", sa.BigInteger().with_variant(sa.Integer(), "sqlite")))
        batch.create_foreign_key("fk_event_activity_id", "activity", ["activity_id"], ["id"])
        batch.create_index("ix_event_activity_id", ["activity_id"])
    # The dates of a series were written by one action. One that was changed since then stays on its own.
    op.execute(
        "UPDATE event SET series_uid = (SELECT min(other.uid) FROM event AS other"
        " WHERE other.title = event.title AND other.place = event.place AND other.changed_at = event.changed_at)"
    )
