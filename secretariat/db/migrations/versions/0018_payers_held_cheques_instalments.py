"""Add third-party and unknown payers, held cheques and instalments."""

import sqlalchemy as sa
from alembic import op

revision = "0018"
down_revision = "0017"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    numbered = {"sqlite_autoincrement": True}
    with op.batch_alter_table("payment", table_kwargs=numbered) as batch:
        batch.alter_column("party_id", existing_type=_ID, nullable=True)
        batch.add_column(sa.Column("payer", sa.String(), nullable=False, server_default=""))
        batch.add_column(sa.Column("operation", sa.String(), nullable=True))
        batch.add_column(sa.Column("deposit_from", sa.Date(), nullable=True))
        batch.create_unique_constraint("uq_payment_operation", ["operation"])
    with op.batch_alter_table("allocation", table_kwargs=numbered) as batch:
        batch.alter_column("begins_on", existing_type=sa.Date(), nullable=True)
    op.create_table(
        "instalment",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("due_id", _ID, sa.ForeignKey("due.id"), nullable=False),
        sa.Column("due_on", sa.Date(), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("agreed_on", sa.Date(), nullable=False),
        sa.Column("ended_on", sa.Date(), nullable=True),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_instalment_due_id", "instalment", ["due_id"])
