"""Add dates to payment allocations, and dated adjustments to dues."""

import sqlalchemy as sa
from alembic import op

revision = "0017"
down_revision = "0016"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")

# Money went to its dues on the day of its payment. What was cancelled so far counted for no day at all: it stays so.
_BEGAN = "UPDATE allocation SET begins_on = (SELECT paid_on FROM payment WHERE payment.id = allocation.payment_id)"
_ENDED = """
    UPDATE allocation SET ends_on = begins_on
    WHERE payment_id IN (SELECT id FROM payment WHERE cancelled_on IS NOT NULL)
"""
_NEVER_ASKED = "UPDATE due SET cancelled_on = called_on WHERE cancelled_on IS NOT NULL"
# What a payment did not give to a due is kept as credit.
_KEPT = """
    INSERT INTO allocation (version, payment_id, due_id, amount, begins_on)
    SELECT 1, payment.id, NULL, payment.amount - COALESCE(SUM(allocation.amount), 0), payment.paid_on
    FROM payment LEFT JOIN allocation ON allocation.payment_id = payment.id
    WHERE payment.cancelled_on IS NULL
    GROUP BY payment.id, payment.amount, payment.paid_on
    HAVING payment.amount > COALESCE(SUM(allocation.amount), 0)
    ORDER BY payment.id
"""


def upgrade() -> None:
    numbered = {"sqlite_autoincrement": True}
    with op.batch_alter_table("allocation", table_kwargs=numbered) as batch:
        batch.alter_column("due_id", existing_type=_ID, nullable=True)
        batch.add_column(sa.Column("begins_on", sa.Date(), nullable=True))
        batch.add_column(sa.Column("ends_on", sa.Date(), nullable=True))
    for statement in (_BEGAN, _ENDED, _NEVER_ASKED, _KEPT):
        op.execute(statement)
    with op.batch_alter_table("allocation", table_kwargs=numbered) as batch:
        batch.alter_column("begins_on", existing_type=sa.Date(), nullable=False)
    op.create_table(
        "due_line",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("due_id", _ID, sa.ForeignKey("due.id"), nullable=False),
        sa.Column("kind", sa.String(32), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("reason", sa.String(), nullable=False),
        sa.Column("noted_on", sa.Date(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_due_line_due_id", "due_line", ["due_id"])
    _keep_from_replay()


def _keep_from_replay() -> None:
    """Replayed now, what moved money would leave it in two places or in none: it stays in the history as it is.

    Payments can still be cancelled, and imports that brought payments undone.
    """
    entry = sa.table(
        "journal_entry",
        sa.column("id", sa.BigInteger),
        sa.column("is_undoable", sa.Boolean),
        sa.column("counter", sa.Text),
        sa.column("undone_by", sa.BigInteger),
    )
    change = sa.table(
        "journal_change",
        sa.column("entry_id", sa.BigInteger),
        sa.column("table_name", sa.String),
        sa.column("operation", sa.String),
    )
    of_payment, is_update = change.c.table_name == "payment", change.c.operation == "update"
    moved = sa.select(change.c.entry_id).where((change.c.table_name == "allocation") | (of_payment & is_update))
    brought = sa.select(change.c.entry_id).where(of_payment & ~is_update)
    is_undone = entry.c.undone_by.is_not(None)
    op.execute(
        entry.update()
        .where(entry.c.id.in_(moved), is_undone | entry.c.id.not_in(brought))
        .values(is_undoable=sa.false())
    )
