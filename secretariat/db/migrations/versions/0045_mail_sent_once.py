"""Store what is needed to send each message once, to the right person."""

revision = "0045"
down_revision = "0044"


def upgrade() -> None:
    pass
