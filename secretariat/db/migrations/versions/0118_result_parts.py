"""Store the class and the grant that money is for, the sums of cash counts, and the parts of locked results."""

import sqlalchemy as sa
from alembic import op

revision = "0118"
down_revision = "0117"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    for table in ("split", "receivable"):
        with op.batch_alter_table(table, table_kwargs={"sqlite_autoincrement": True}) as batch:
            batch.add_column(sa.Column("activity_id", _ID, nullable=True))
            batch.create_foreign_key(f"fk_{table}_activity_id", "activity", ["activity_id"], ["id"])
            batch.create_index(f"ix_{table}_activity_id", ["activity_id"])

    op.add_column("ledger_transaction", sa.Column("grant_id", _ID, nullable=True))
    op.add_column("ledger_transaction", sa.Column("counted_balance", sa.BigInteger(), nullable=True))
    op.create_index("ix_ledger_transaction_counted_balance", "ledger_transaction", ["counted_balance"])

    op.create_table(
        "locked_part",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("ends_on", sa.Date(), nullable=False),
        sa.Column("event_id", _ID, nullable=True),
        sa.Column("activity_id", _ID, nullable=True),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("income", sa.BigInteger(), nullable=False),
        sa.Column("expenses", sa.BigInteger(), nullable=False),
        sa.Column("supplement_count", sa.Integer(), nullable=True),
        sa.PrimaryKeyConstraint("id", name="pk_locked_part"),
        sqlite_autoincrement=True,
    )
