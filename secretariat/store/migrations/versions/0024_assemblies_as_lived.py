"""The assembly as it is lived: statutes that are silent, votes from elsewhere, ways to vote, minutes and their register."""

import sqlalchemy as sa
from alembic import op

revision = "0024"
down_revision = "0023"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _statutes()
    _online_votes()
    _ways_to_vote()
    _minutes()
    _register()
    _agenda()


def _statutes() -> None:
    pass


def _online_votes() -> None:
    pass


def _ways_to_vote() -> None:
    pass


def _minutes() -> None:
    pass


def _register() -> None:
    pass


def _agenda() -> None:
    pass
