"""Keep the rate of what was ordered online, make tickets items of their orders, and link a code to its payment."""

import sqlalchemy as sa
from alembic import op

revision = "0056"
down_revision = "0055"


def upgrade() -> None:
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    with op.batch_alter_table("order_item", table_kwargs={"sqlite_autoincrement": True}) as batch:
        for name in ("rate", "ticket"):
            batch.add_column(sa.Column(name, sa.String(), nullable=False, server_default=""))
        for name in ("is_activity", "is_full_price", "has_enrolled"):
            batch.add_column(sa.Column(name, sa.Boolean(), nullable=False, server_default=sa.false()))
        batch.add_column(sa.Column("price", sa.BigInteger()))
        batch.add_column(sa.Column("receivable_id", identifier))
        batch.create_foreign_key("fk_order_item_receivable_id", "due", ["receivable_id"], ["id"])
        batch.create_index("ix_order_item_receivable_id", ["receivable_id"])

    with op.batch_alter_table("due_line", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("payment_id", identifier))
        batch.create_foreign_key("fk_due_line_payment_id", "payment", ["payment_id"], ["id"])
        batch.create_index("ix_due_line_payment_id", ["payment_id"])

    # An order's date became the joining date of the members whom it added.
    op.execute(
        "UPDATE order_item SET has_enrolled = EXISTS (SELECT 1 FROM membership"
        " WHERE membership.party_id = order_item.party_id AND membership.joined_on = order_item.ordered_on)"
    )
    op.execute(
        "INSERT INTO order_item"
        " (version, reference, ticket, ordered_on, method, amount, payment_id, receivable_id, is_refunded)"
        " SELECT 1, payment.reference, payment.ticket, payment.paid_on, payment.method, split.amount, payment.id,"
        " due.id, false FROM payment"
        " JOIN split ON split.transaction_id = payment.id JOIN due ON due.id = split.receivable_id"
        " WHERE payment.kind = 'payment' AND payment.method = 'card' AND payment.booked_on IS NOT NULL"
        " AND payment.reference <> '' AND payment.ticket <> '' AND due.kind = 'ticket' ORDER BY payment.id"
    )
