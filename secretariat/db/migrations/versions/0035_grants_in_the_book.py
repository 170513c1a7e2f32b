"""Make awarded grants, their payments and their expenses receivables and transactions."""

revision = "0035"
down_revision = "0034"
branch_labels = None
depends_on = None


def upgrade() -> None:
    pass
