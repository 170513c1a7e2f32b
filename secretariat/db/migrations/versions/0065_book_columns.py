"""Reserve a revision of version 2.0."""

revision = "0065"
down_revision = "0064"


def upgrade() -> None:
    pass
