"""Add what minutes typed after a meeting need, and the chapters of the activity report."""

import sqlalchemy as sa
from alembic import op

revision = "0032"
down_revision = "0031"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Apply each change in turn."""
    _make_meeting_hour_optional()
    _add_stated_results()


def _add_stated_results() -> None:
    for table in ("resolution", "election"):
        op.add_column(table, sa.Column("stated", sa.Text(), nullable=True))


def _make_meeting_hour_optional() -> None:
    with op.batch_alter_table("meeting", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.alter_column("starts", existing_type=sa.Time(), nullable=True)
