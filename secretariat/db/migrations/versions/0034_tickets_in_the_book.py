"""Make the prices and payments of event tickets receivables and transactions."""

revision = "0034"
down_revision = "0033"
branch_labels = None
depends_on = None


def upgrade() -> None:
    pass
