"""The rest of the treasurer's year: lines that are explained under a lock, files that have lines in common."""

import sqlalchemy as sa
from alembic import op

revision = "0022"
down_revision = "0021"
branch_labels = None
depends_on = None


def upgrade() -> None:
    _bank()


def _bank() -> None:
    op.add_column("bank_match", sa.Column("counts_on", sa.Date(), nullable=True))
    op.add_column("bank_match", sa.Column("typed_on", sa.Date(), nullable=True))
    op.add_column("bank_statement", sa.Column("unread_count", sa.Integer(), nullable=True))
    op.add_column("bank_statement", sa.Column("shared", sa.Text(), nullable=True))
