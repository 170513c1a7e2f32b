"""Store the rises of dues. Those that followed a credit note keep the due date that 1.2.0 computed for them."""

from datetime import date, timedelta

import sqlalchemy as sa
from alembic import op

revision = "0072"
down_revision = "0071"

_PAYMENT_TERM = timedelta(days=30)

# A change that instalments followed had no date of its own.
_CHANGES_AFTER_CREDIT_NOTES = sa.text(
    """
    SELECT line.receivable_id, line.amount, line.noted_on, max(note.id) AS note_id
    FROM due_line AS line
    JOIN due ON due.id = line.receivable_id AND due.kind = 'due'
    JOIN invoice_item AS item ON item.receivable_id = due.id
    JOIN invoice AS note ON note.cancels_id = item.invoice_id AND note.issued_on <= line.noted_on
    WHERE NOT EXISTS (
        SELECT 1 FROM instalment
        WHERE instalment.due_id = due.id AND instalment.ended_on IS NULL AND instalment.due_on >= line.noted_on
    )
    GROUP BY line.id, line.receivable_id, line.amount, line.noted_on
    ORDER BY line.noted_on, line.id
    """
).columns(noted_on=sa.Date)


def upgrade() -> None:
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    table = op.create_table(
        "due_rise",
        sa.Column("id", identifier, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("due_id", identifier, nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.Column("noted_on", sa.Date(), nullable=False),
        sa.Column("due_on", sa.Date(), nullable=False),
        sa.Column("planned_on", sa.Date(), nullable=True),
        sa.PrimaryKeyConstraint("id", name="pk_due_rise"),
        sa.ForeignKeyConstraint(["due_id"], ["due.id"], name="fk_due_rise_due_id"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_due_rise_due_id", "due_rise", ["due_id"])

    due_dates: dict[int, date] = {}  # by credit note: 30 days after the first rise that followed it
    for due_id, amount, noted_on, note_id in op.get_bind().execute(_CHANGES_AFTER_CREDIT_NOTES).all():
        if amount > 0:
            due_dates.setdefault(note_id, noted_on + _PAYMENT_TERM)
        due_on = due_dates.get(note_id, noted_on)
        op.execute(sa.insert(table).values(version=1, due_id=due_id, amount=amount, noted_on=noted_on, due_on=due_on))
