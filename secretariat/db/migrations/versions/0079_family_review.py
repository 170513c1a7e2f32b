"""Mark an existing association as having families to review. No family is created, since that could change dues."""

import sqlalchemy as sa
from alembic import op

revision = "0079"
down_revision = "0078"


def upgrade() -> None:
    op.add_column(
        "association", sa.Column("needs_family_review", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.execute(
        sa.table("association", sa.column("needs_family_review", sa.Boolean()))
        .update()
        .values(needs_family_review=True)
    )
