"""Reserve a revision of version 2.0."""

revision = "0068"
down_revision = "0067"


def upgrade() -> None:
    pass
