"""The treasurer's year: slips, what bank lines are, reductions and headcounts, the lock."""


revision = "0021"
down_revision = "0020"
branch_labels = None
depends_on = None


def upgrade() -> None:
    _slips()
    _matches()
    _scales()
    _books()


def _slips() -> None:
    pass


def _matches() -> None:
    pass


def _scales() -> None:
    pass


def _books() -> None:
    pass
