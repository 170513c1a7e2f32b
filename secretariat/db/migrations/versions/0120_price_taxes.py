"""Store the tax that was added to prices typed before tax."""

import sqlalchemy as sa
from alembic import op

revision = "0120"
down_revision = "0119"


def upgrade() -> None:
    for table in ("scale", "event", "receivable"):
        op.add_column(table, sa.Column("taxation", sa.String(32)))
