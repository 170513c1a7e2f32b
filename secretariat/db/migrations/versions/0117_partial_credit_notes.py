"""Link a partial credit note to the invoice that it lowers."""

import sqlalchemy as sa
from alembic import op

revision = "0117"
down_revision = "0116"


def upgrade() -> None:
    with op.batch_alter_table("invoice", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("lowers_id", sa.BigInteger().with_variant(sa.Integer(), "sqlite")))
        batch.create_foreign_key("fk_invoice_lowers_id", "invoice", ["lowers_id"], ["id"])
        batch.create_index("ix_invoice_lowers_id", ["lowers_id"])
