"""Add what the ledger needs to receive all money in one way."""

import sqlalchemy as sa
from alembic import op

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    _add_claim_receipts_and_gift_natures()
    _keep_locked_openings()
    _add_event_costs_category()
    _add_report_comments()
    _add_online_orders()
    _add_invoice_items()
    _add_receipt_means()
    _add_refunded_expenses()


def _add_invoice_items() -> None:
    """Let an invoice cover several receivables. Each existing one gets a single item with its whole amount."""
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    op.create_table(
        "invoice_item",
        sa.Column("id", identifier, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("invoice_id", identifier, sa.ForeignKey("invoice.id"), nullable=False),
        sa.Column("receivable_id", identifier, sa.ForeignKey("due.id"), nullable=False),
        sa.Column("net", sa.BigInteger(), nullable=False),
        sa.Column("tax", sa.BigInteger(), nullable=False),
        sa.UniqueConstraint("invoice_id", "receivable_id", name="uq_invoice_item_invoice_id_receivable_id"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_invoice_item_receivable_id", "invoice_item", ["receivable_id"])
    op.execute(
        "INSERT INTO invoice_item (version, invoice_id, receivable_id, net, tax)"
        " SELECT 1, id, receivable_id, net, tax FROM invoice ORDER BY id"
    )
    op.drop_index("ix_invoice_receivable_id", "invoice")
    with op.batch_alter_table("invoice", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.drop_column("receivable_id")


def _add_claim_receipts_and_gift_natures() -> None:
    op.add_column("due", sa.Column("receipt_name", sa.String(), nullable=False, server_default=""))
    op.add_column("due", sa.Column("receipt_digest", sa.String()))
    for name in ("is_waived", "is_for_child"):
        op.add_column("tax_receipt_line", sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))


def _keep_locked_openings() -> None:
    """Mark the opening balances that a locked period may show before their date, so that its totals stay."""
    op.add_column(
        "bank_account", sa.Column("shows_opening_early", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.execute(
        "UPDATE bank_account SET shows_opening_early = TRUE"
        " WHERE opened_on IS NOT NULL AND EXISTS (SELECT 1 FROM books_lock WHERE unlocked_on IS NULL)"
    )


def _add_event_costs_category() -> None:
    op.execute(
        'INSERT INTO finance_category (version, name, "key", kind, ledger_number, is_hidden)'
        " VALUES (1, '', 'event_costs', 'expense', '604000', FALSE) ON CONFLICT DO NOTHING"
    )


def _add_report_comments() -> None:
    op.create_table(
        "treasurer_comment",
        sa.Column("id", sa.BigInteger().with_variant(sa.Integer(), "sqlite"), primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.UniqueConstraint("year", name="uq_treasurer_comment_year"),
        sqlite_autoincrement=True,
    )


def _add_online_orders() -> None:
    op.add_column("bank_line", sa.Column("payment_reference", sa.String(), nullable=False, server_default=""))
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    op.create_table(
        "order_item",
        sa.Column("id", identifier, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("reference", sa.String(), nullable=False),
        sa.Column("ordered_on", sa.Date(), nullable=False),
        sa.Column("method", sa.String(32), nullable=False),
        sa.Column("party_id", identifier, sa.ForeignKey("party.id", name="fk_order_item_party_id")),
        sa.Column("year", sa.Integer()),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("payment_id", identifier, sa.ForeignKey("payment.id", name="fk_order_item_payment_id")),
        sa.Column("awaited_until", sa.Date()),
        sa.Column("is_refunded", sa.Boolean(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_order_item_party_id", "order_item", ["party_id"])
    op.create_index("ix_order_item_payment_id", "order_item", ["payment_id"])
    op.create_table(
        "order_refund",
        sa.Column("id", identifier, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("reference", sa.String(), nullable=False),
        sa.Column("paid_on", sa.Date(), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("is_recorded", sa.Boolean(), nullable=False),
        sqlite_autoincrement=True,
    )


def _add_receipt_means() -> None:
    op.add_column("tax_receipt_line", sa.Column("means_name", sa.String(), nullable=False, server_default=""))


def _add_refunded_expenses() -> None:
    op.add_column("payment", sa.Column("refunded_expense_id", sa.BigInteger().with_variant(sa.Integer(), "sqlite")))
