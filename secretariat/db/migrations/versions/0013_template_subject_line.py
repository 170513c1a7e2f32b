"""Add a subject line to letter templates."""

import sqlalchemy as sa
from alembic import op

revision = "0013"
down_revision = "0012"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("wording", sa.Column("subject", sa.Text(), nullable=False, server_default=""))
