"""Add invoices and credit notes, link messages to them, and record the file where a mailing was created."""

import sqlalchemy as sa
from alembic import op

revision = "0019"
down_revision = "0018"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    op.add_column("mailing", sa.Column("written_in", sa.String(), nullable=False, server_default=""))
    op.add_column("message", sa.Column("paper", sa.String(), nullable=False, server_default=""))
    op.create_table(
        "invoice",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("number", sa.String(), nullable=False),
        sa.Column("due_id", _ID, sa.ForeignKey("due.id"), nullable=False),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id"), nullable=False),
        sa.Column("cancels_id", _ID, sa.ForeignKey("invoice.id"), nullable=True),
        sa.Column("issued_on", sa.Date(), nullable=False),
        sa.Column("due_on", sa.Date(), nullable=False),
        sa.Column("taxation", sa.String(32), nullable=False),
        sa.Column("net", sa.BigInteger(), nullable=False),
        sa.Column("tax", sa.BigInteger(), nullable=False),
        sa.Column("order_reference", sa.String(), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
        sa.Column("particulars", sa.Text(), nullable=False),
        sa.UniqueConstraint("number"),
        sa.UniqueConstraint("cancels_id"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_invoice_due_id", "invoice", ["due_id"])
    op.create_index("ix_invoice_party_id", "invoice", ["party_id"])
