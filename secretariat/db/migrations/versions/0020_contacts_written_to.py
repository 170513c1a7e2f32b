"""The contact whom somebody chose to write to, in the place of the member's usual reader."""

import sqlalchemy as sa
from alembic import op

revision = "0020"
down_revision = "0019"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("message", sa.Column("contact_id", sa.Integer(), nullable=True))
