"""Reserve a revision of version 2.0."""

revision = "0067"
down_revision = "0066"


def upgrade() -> None:
    pass
