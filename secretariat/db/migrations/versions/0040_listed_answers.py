"""Remember the last answer that an imported list gave for each registration."""

import sqlalchemy as sa
from alembic import op

revision = "0040"
down_revision = "0039"


def upgrade() -> None:
    op.add_column("registration", sa.Column("listed_state", sa.String(32), nullable=True))
    op.add_column("registration", sa.Column("listed_at", sa.DateTime(timezone=True), nullable=True))
