"""Add the settings for the timing and number of dues reminders."""

import sqlalchemy as sa
from alembic import op

revision = "0023"
down_revision = "0022"
branch_labels = None
depends_on = None


def upgrade() -> None:
    for name, usual in (("reminder_after_days", "15"), ("reminder_every_days", "30"), ("reminder_count", "3")):
        op.add_column("association", sa.Column(name, sa.Integer(), nullable=False, server_default=usual))
