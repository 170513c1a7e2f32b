"""Reserve a revision of version 2.0."""

revision = "0063"
down_revision = "0062"


def upgrade() -> None:
    pass
