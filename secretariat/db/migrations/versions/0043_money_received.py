"""Add what the ledger needs to receive all money in one way."""

import sqlalchemy as sa
from alembic import op

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    pass
