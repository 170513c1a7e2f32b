"""Store the name of the bank account holder, which may differ from the association's name."""

import sqlalchemy as sa
from alembic import op

revision = "0012"
down_revision = "0011"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("association", sa.Column("account_holder", sa.String(), nullable=False, server_default=""))
