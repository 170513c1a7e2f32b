"""Tell a debt given up from a correction, and keep the dates of the cheques that a bank match moves."""

import sqlalchemy as sa
from alembic import op

revision = "0058"
down_revision = "0057"


def upgrade() -> None:
    op.add_column("bank_match", sa.Column("cheque_dates", sa.Text(), nullable=True))
    op.add_column("due", sa.Column("is_corrected", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("due_line", sa.Column("is_waiver", sa.Boolean(), nullable=False, server_default=sa.false()))

    # What counted as given up still does, so that no total changes.
    op.execute(
        "UPDATE due_line SET is_waiver = true"
        " WHERE kind = 'reduction' AND NOT is_automatic AND former_headcount IS NULL"
    )
