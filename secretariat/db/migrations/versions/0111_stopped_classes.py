"""Store the day on which a whole class was stopped."""

import sqlalchemy as sa
from alembic import op

revision = "0111"
down_revision = "0110"


def upgrade() -> None:
    op.add_column("class_schedule", sa.Column("stopped_on", sa.Date(), nullable=True))
