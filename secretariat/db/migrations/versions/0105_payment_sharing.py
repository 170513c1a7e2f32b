"""Store who decided how a payment is shared. That is unknown for the payments already recorded."""

import sqlalchemy as sa
from alembic import op

revision = "0105"
down_revision = "0104"


def upgrade() -> None:
    op.add_column("ledger_transaction", sa.Column("sharing", sa.String(32), nullable=True))
