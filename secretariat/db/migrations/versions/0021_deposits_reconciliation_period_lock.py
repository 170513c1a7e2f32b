"""Add deposit slips, bank matches, dues reductions and the accounting period lock."""

import sqlalchemy as sa
from alembic import op

revision = "0021"
down_revision = "0020"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _slips()
    _matches()
    _scales()
    _books()
    op.add_column("due", sa.Column("exchanges", sa.Text(), nullable=True))


def _slips() -> None:
    op.create_table(
        "slip",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("number", sa.String(), nullable=False),
        sa.Column("deposited_on", sa.Date(), nullable=False),
        sa.Column("account", sa.String(), nullable=False),
        sa.Column("cheque_count", sa.Integer(), nullable=False),
        sa.Column("total", sa.BigInteger(), nullable=False),
        sa.Column("cancelled_on", sa.Date(), nullable=True),
        sa.UniqueConstraint("number"),
        sqlite_autoincrement=True,
    )
    with op.batch_alter_table("payment", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("slip_id", _ID, nullable=True))
        batch.create_foreign_key("fk_payment_slip_id", "slip", ["slip_id"], ["id"])
    op.create_index("ix_payment_slip_id", "payment", ["slip_id"])
    # What was received before there were slips is at the bank: only the cheques that are still kept wait for one.
    op.execute(
        "UPDATE payment SET deposit_from = NULL WHERE deposit_from IS NOT NULL"
        " AND id IN (SELECT payment_id FROM allocation WHERE begins_on IS NOT NULL)"
    )


def _matches() -> None:
    op.create_table(
        "bank_match",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("line_id", _ID, sa.ForeignKey("bank_line.id"), nullable=False),
        sa.Column("rank", sa.Integer(), nullable=False),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("payment_id", _ID, sa.ForeignKey("payment.id"), nullable=True),
        sa.Column("slip_id", _ID, sa.ForeignKey("slip.id"), nullable=True),
        sa.Column("heading", sa.String(32), nullable=True),
        sa.Column("label", sa.String(), nullable=False),
        sa.Column("is_recorded", sa.Boolean(), nullable=False),
        sa.Column("is_remembered", sa.Boolean(), nullable=False),
        sa.Column("matched_by", sa.String(), nullable=False),
        sa.Column("matched_on", sa.Date(), nullable=False),
        sa.UniqueConstraint("line_id", "rank"),
        sa.UniqueConstraint("payment_id", "kind"),
        sa.UniqueConstraint("slip_id"),
        sqlite_autoincrement=True,
    )


def _scales() -> None:
    op.create_table(
        "scale_reduction",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("scale_id", _ID, sa.ForeignKey("scale.id"), nullable=False),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("parameter", sa.Integer(), nullable=False),
        sa.Column("percent", sa.Integer(), nullable=False),
        sa.Column("is_applied", sa.Boolean(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_scale_reduction_scale_id", "scale_reduction", ["scale_id"])
    op.add_column("scale", sa.Column("resolution_id", sa.Integer(), nullable=True))
    op.add_column("due", sa.Column("reduction_percent", sa.Integer(), nullable=True))
    op.add_column("due_line", sa.Column("former_headcount", sa.Integer(), nullable=True))


def _books() -> None:
    op.create_table(
        "books_lock",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("until", sa.Date(), nullable=False),
        sa.Column("locked_on", sa.Date(), nullable=False),
        sa.Column("locked_by", sa.String(), nullable=False),
        sa.Column("last_line_id", _ID, nullable=False),
        sa.Column("unlocked_on", sa.Date(), nullable=True),
        sa.Column("reason", sa.String(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "books_account",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("account", sa.String(32), nullable=False),
        sa.Column("number", sa.String(), nullable=False),
        sa.UniqueConstraint("account"),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "books_file",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("first_on", sa.Date(), nullable=False),
        sa.Column("last_on", sa.Date(), nullable=False),
        sa.Column("made_on", sa.Date(), nullable=False),
        sa.Column("made_by", sa.String(), nullable=False),
        sa.Column("contents", sa.String(), nullable=False),
        sa.Column("digest", sa.String(), nullable=False),
        sa.Column("figures", sa.String(), nullable=False),
        sa.Column("words", sa.String(), nullable=False),
        sa.Column("is_withdrawn", sa.Boolean(), nullable=False),
        sqlite_autoincrement=True,
    )
