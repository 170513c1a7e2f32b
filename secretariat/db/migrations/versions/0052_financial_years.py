"""Let financial years have their own dates. Those of existing files remain the seasons."""

import sqlalchemy as sa
from alembic import op

revision = "0052"
down_revision = "0051"


def upgrade() -> None:
    op.add_column("association", sa.Column("financial_year_starts", sa.Text(), nullable=False, server_default="[]"))
