"""Drop what the book kept only for the files of versions before 1.2.0. A file that uses it was refused."""

import sqlalchemy as sa
from alembic import op

from secretariat.db.migration_operations import drop_columns

revision = "0065"
down_revision = "0064"


def upgrade() -> None:
    drop_columns("bank_account", "shows_opening_early")
    drop_columns("due", "is_accrued", "earned_on", "former_rules_until", "allows_advance")

    with op.batch_alter_table("registration", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.alter_column("price_source", existing_type=sa.String(32), nullable=False)

    # This prefix told the hashes of the book's entries from those of earlier versions.
    op.execute("UPDATE books_file SET figures = substr(figures, 3) WHERE substr(figures, 1, 2) = '2-'")
