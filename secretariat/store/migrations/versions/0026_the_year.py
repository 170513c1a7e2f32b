"""The network's year: its report, hours given, actions, subsidies, labelled projects, pledges, the press."""

import sqlalchemy as sa
from alembic import op

revision = "0026"
down_revision = "0025"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _reports()
    _hours()
    _objectives()
    _subsidies()
    _projects()
    _pledges()
    _press()


def _record(name: str, *parts: sa.schema.SchemaItem) -> None:
    head = (sa.Column("id", _ID, primary_key=True), sa.Column("version", sa.Integer(), nullable=False))
    op.create_table(name, *head, *parts, sqlite_autoincrement=True)


def _reports() -> None:
    """The report of a year, once frozen."""


def _hours() -> None:
    """Hours that were given, and their worth."""


def _objectives() -> None:
    """Objectives and their actions."""


def _subsidies() -> None:
    """Subsidies, their steps, expenses and shares."""


def _projects() -> None:
    """Labelled projects."""


def _pledges() -> None:
    """Texts, their versions and signatures."""


def _press() -> None:
    """Press contacts, releases and coverage."""
