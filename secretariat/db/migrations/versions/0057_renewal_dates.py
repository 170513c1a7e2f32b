"""Keep the date of an enrolment made before its season."""

import sqlalchemy as sa
from alembic import op

revision = "0057"
down_revision = "0056"


def upgrade() -> None:
    op.add_column("due", sa.Column("renewed_on", sa.Date(), nullable=True))
