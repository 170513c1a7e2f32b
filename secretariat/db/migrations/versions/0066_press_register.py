"""Reserve a revision of version 2.0."""

revision = "0066"
down_revision = "0065"


def upgrade() -> None:
    pass
