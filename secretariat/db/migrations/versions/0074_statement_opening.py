"""Record whether an account had its opening balance before a statement. For earlier statements, nobody knows."""

import sqlalchemy as sa
from alembic import op

revision = "0074"
down_revision = "0073"


def upgrade() -> None:
    op.add_column(
        "bank_statement", sa.Column("had_opening_balance", sa.Boolean(), nullable=False, server_default=sa.false())
    )
