"""Reserve a revision of version 2.0."""

revision = "0070"
down_revision = "0069"


def upgrade() -> None:
    pass
