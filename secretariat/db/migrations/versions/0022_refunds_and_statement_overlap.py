"""Add refunds, bank matches in locked periods, and overlapping statements."""

import sqlalchemy as sa
from alembic import op

revision = "0022"
down_revision = "0021"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _bank()
    _refunds()
    _refunded_lines()
    op.add_column("bank_statement", sa.Column("digest", sa.String(), nullable=True))
    op.add_column("due", sa.Column("debited_on", sa.Date(), nullable=True))


def _bank() -> None:
    op.add_column("bank_match", sa.Column("counts_on", sa.Date(), nullable=True))
    op.add_column("bank_match", sa.Column("typed_on", sa.Date(), nullable=True))
    op.add_column("bank_statement", sa.Column("unread_count", sa.Integer(), nullable=True))
    op.add_column("bank_statement", sa.Column("shared", sa.Text(), nullable=True))


def _refunded_lines() -> None:
    with op.batch_alter_table("bank_match", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("refund_id", _ID, nullable=True))
        batch.create_foreign_key("fk_bank_match_refund_id", "refund", ["refund_id"], ["id"])
    op.create_index("ix_bank_match_refund_id", "bank_match", ["refund_id"])


def _refunds() -> None:
    op.create_table(
        "refund",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("payment_id", _ID, sa.ForeignKey("payment.id"), nullable=False),
        sa.Column("refunded_on", sa.Date(), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("method", sa.String(32), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_refund_payment_id", "refund", ["payment_id"])
    op.add_column("payment", sa.Column("ending", sa.String(32), nullable=True))
    for ending, kind in (("bounced", "bounce"), ("refunded", "refund")):
        op.execute(
            f"UPDATE payment SET ending = '{ending}' WHERE cancelled_on IS NOT NULL"
            f" AND id IN (SELECT payment_id FROM bank_match WHERE kind = '{kind}')"
        )
