"""Reserve a revision of version 2.0."""

revision = "0069"
down_revision = "0068"


def upgrade() -> None:
    pass
