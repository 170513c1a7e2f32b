"""Store which custom fields the paper enrolment form asks for, and which of them it prefills."""

import sqlalchemy as sa
from alembic import op

revision = "0109"
down_revision = "0108"


def upgrade() -> None:
    op.add_column("custom_field", sa.Column("sheet_use", sa.String(32), nullable=True))
