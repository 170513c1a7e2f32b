"""Reserve a revision of version 2.0."""

revision = "0071"
down_revision = "0070"


def upgrade() -> None:
    pass
