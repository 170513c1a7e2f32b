"""Reserve a revision of version 2.0."""

revision = "0064"
down_revision = "0063"


def upgrade() -> None:
    pass
