"""Drop the columns of bank matches that transactions replace."""

from alembic import op

revision = "0036"
down_revision = "0035"
branch_labels = None
depends_on = None


def upgrade() -> None:
    with op.batch_alter_table("books_lock", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.drop_column("last_line_id")
    op.drop_index("ix_bank_match_registration_id", "bank_match")
    with op.batch_alter_table("bank_match", table_kwargs={"sqlite_autoincrement": True}) as batch:
        for name in ("kind", "amount", "payment_id", "registration_id", "heading", "label", "counts_on"):
            batch.drop_column(name)
