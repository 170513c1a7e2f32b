"""Keep the receipt, address, promotion code and payout of online payments, and those that were refused."""

import sqlalchemy as sa
from alembic import op

revision = "0053"
down_revision = "0052"


def upgrade() -> None:
    for name in ("receipt_number", "street", "postal_code", "city", "country", "promo_code"):
        op.add_column("bank_line", sa.Column(name, sa.String(), nullable=False, server_default=""))
    op.add_column("bank_line", sa.Column("promo_amount", sa.BigInteger(), nullable=True))
    op.add_column("bank_line", sa.Column("paid_out_on", sa.Date(), nullable=True))

    op.create_table(
        "refused_payment",
        sa.Column("id", sa.BigInteger().with_variant(sa.Integer(), "sqlite"), nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("reference", sa.String(), nullable=False),
        sa.Column("payment_reference", sa.String(), nullable=False),
        sa.Column("refused_on", sa.Date(), nullable=False),
        sa.Column("amount", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_refused_payment"),
        sqlite_autoincrement=True,
    )
