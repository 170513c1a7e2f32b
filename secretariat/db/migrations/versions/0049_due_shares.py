"""Add the lines of dues, and the prices that are never reduced. Existing dues are split when they are read."""

import sqlalchemy as sa
from alembic import op

revision = "0049"
down_revision = "0048"


def upgrade() -> None:
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    op.create_table(
        "due_share",
        sa.Column("id", identifier, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("due_id", identifier, sa.ForeignKey("due.id", name="fk_due_share_due_id"), nullable=False),
        sa.Column("party_id", identifier, sa.ForeignKey("party.id", name="fk_due_share_party_id")),
        sa.Column("activity_id", identifier, sa.ForeignKey("activity.id", name="fk_due_share_activity_id")),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("is_by_hand", sa.Boolean(), nullable=False),
        sqlite_autoincrement=True,
    )
    for column in ("due_id", "party_id", "activity_id"):
        op.create_index(f"ix_due_share_{column}", "due_share", [column])

    for table in ("scale_line", "activity_price"):
        op.add_column(table, sa.Column("is_never_reduced", sa.Boolean(), nullable=False, server_default=sa.false()))
