"""Add the users and their roles, and record in the journal which permission each action needed."""

import sqlalchemy as sa
from alembic import op

revision = "0038"
down_revision = "0037"


def upgrade() -> None:
    op.create_table(
        "user_account",
        sa.Column("id", sa.BigInteger().with_variant(sa.Integer(), "sqlite"), primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("role", sa.String(32), nullable=False),
        sa.Column("login", sa.String(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.add_column("journal_entry", sa.Column("permission", sa.String(16), nullable=True))
