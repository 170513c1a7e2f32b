"""Stand for the tables of version 1.2.0, the oldest that can be upgraded. No database is created by migrations."""

revision = "0061"
down_revision = None


def upgrade() -> None:
    pass
