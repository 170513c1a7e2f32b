"""Store the turnovers of organisations, and let a scale go by them."""

import sqlalchemy as sa
from alembic import op

revision = "0121"
down_revision = "0120"

_BIG = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    op.create_table(
        "turnover",
        sa.Column("id", _BIG, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", _BIG, sa.ForeignKey("party.id"), nullable=False),
        sa.Column("counted_on", sa.Date(), nullable=False),
        sa.Column("count", _BIG, nullable=False),
        sa.UniqueConstraint("party_id", "counted_on"),
        sqlite_autoincrement=True,
    )
    op.add_column("scale", sa.Column("measure", sa.String(32), nullable=False, server_default="headcount"))
    op.add_column("receivable", sa.Column("turnover", _BIG))

    # A turnover in francs often exceeds 32 bits. The integers of SQLite have 64 already.
    if op.get_bind().dialect.name != "sqlite":
        for bound in ("from_headcount", "to_headcount"):
            op.alter_column("scale_line", bound, type_=sa.BigInteger())
