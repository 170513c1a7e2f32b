"""Add an operation id to journal entries, so that a retried action is not applied twice."""

import sqlalchemy as sa
from alembic import op

revision = "0005"
down_revision = "0004"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("journal_entry", sa.Column("operation", sa.String(length=48), nullable=True))
    op.create_index("ix_journal_entry_operation", "journal_entry", ["operation"], unique=True)
