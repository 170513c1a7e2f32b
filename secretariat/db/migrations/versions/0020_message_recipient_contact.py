"""Record the contact chosen to receive a message instead of the usual addressee."""

import sqlalchemy as sa
from alembic import op

revision = "0020"
down_revision = "0019"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("message", sa.Column("contact_id", sa.Integer(), nullable=True))
