"""Store the imported lists of online orders, and link the line of a refund with that of its payment."""

import sqlalchemy as sa
from alembic import op

revision = "0106"
down_revision = "0105"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    op.create_table(
        "order_list",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("exported_on", sa.Date(), nullable=False),
        sa.Column("valid_references", sa.Text(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=True),
        sa.Column("has_instalments", sa.Boolean(), nullable=True),
        sa.PrimaryKeyConstraint("id", name="pk_order_list"),
        sqlite_autoincrement=True,
    )

    with op.batch_alter_table("bank_line", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.add_column(sa.Column("refunded_line_id", _ID, nullable=True))
        batch.create_foreign_key("fk_bank_line_refunded_line_id", "bank_line", ["refunded_line_id"], ["id"])
        batch.create_index("ix_bank_line_refunded_line_id", ["refunded_line_id"])

    # The link was kept as a negative fingerprint.
    op.execute(
        "UPDATE bank_line SET refunded_line_id = -fingerprint"
        " WHERE fingerprint < 0 AND -fingerprint IN (SELECT id FROM bank_line)"
    )
