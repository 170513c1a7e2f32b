"""Index transactions by amount, which is how a duplicate is looked for."""

from alembic import op

revision = "0075"
down_revision = "0074"


def upgrade() -> None:
    op.create_index("ix_payment_amount", "payment", ["amount"])
