"""Add what the ledger needs to receive all money in one way."""

revision = "0043"
down_revision = "0042"


def upgrade() -> None:
    pass
