"""Drop the columns of bank matches that transactions replace."""

from alembic import op

from secretariat.db.migration_keeping import format_cents, format_fields, keep_item, read_rows

revision = "0036"
down_revision = "0035"
branch_labels = None
depends_on = None

# Revision 0033 gave every other label to its transaction.
_SELECT_UNUSED_LABELS = """
    SELECT label, bank_line.text, bank_line.booked_on, bank_line.amount
    FROM bank_match JOIN bank_line ON bank_line.id = line_id
    WHERE label != '' AND (kind != 'classed' OR transaction_id IS NULL) ORDER BY bank_match.id
"""


def upgrade() -> None:
    for line in read_rows(_SELECT_UNUSED_LABELS):
        text = format_fields(("Ligne", line.text), ("Montant", format_cents(line.amount)))
        keep_item("Comptes", f"Libellé d’une ligne de relevé\u00a0: {line.label}", text, on=line.booked_on)

    with op.batch_alter_table("books_lock", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.drop_column("last_line_id")
    op.drop_index("ix_bank_match_registration_id", "bank_match")
    with op.batch_alter_table("bank_match", table_kwargs={"sqlite_autoincrement": True}) as batch:
        for name in ("kind", "amount", "payment_id", "registration_id", "heading", "label", "counts_on"):
            batch.drop_column(name)
