"""Remember what a payment was for, so that it can be split again after a correction."""

import sqlalchemy as sa
from alembic import op

revision = "0059"
down_revision = "0058"


def upgrade() -> None:
    # Nothing says what the earlier payments were for, so they keep their splits.
    op.add_column("payment", sa.Column("season_year", sa.Integer(), nullable=True))
    op.add_column("payment", sa.Column("is_split_automatic", sa.Boolean(), nullable=False, server_default=sa.false()))
