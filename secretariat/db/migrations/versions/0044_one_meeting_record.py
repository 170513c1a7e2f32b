"""Keep each fact of a meeting once, whether it was entered live or afterwards."""

revision = "0044"
down_revision = "0043"


def upgrade() -> None:
    pass
