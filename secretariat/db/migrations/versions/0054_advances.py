"""Tell automatic uses of an advance from chosen ones, and let an advance be reserved."""

import sqlalchemy as sa
from alembic import op

revision = "0054"
down_revision = "0053"


def upgrade() -> None:
    # Nothing says who decided the earlier uses, so they count as chosen and keep their dates.
    op.add_column("payment", sa.Column("is_automatic", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("payment", sa.Column("reserved_on", sa.Date(), nullable=True))
    op.add_column("payment", sa.Column("reserved_year", sa.Integer(), nullable=True))
