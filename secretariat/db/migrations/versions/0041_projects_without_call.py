"""Let a project have no call, and record a label that was given without a meeting in the program."""

import sqlalchemy as sa
from alembic import op

revision = "0041"
down_revision = "0040"


def upgrade() -> None:
    with op.batch_alter_table("project", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.alter_column("closes_on", existing_type=sa.Date(), nullable=True)
        batch.add_column(sa.Column("granted_on", sa.Date()))
