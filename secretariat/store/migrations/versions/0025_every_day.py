"""Every day: what is searched, notes and tasks, the lives of members, seasons, tickets, the door, personal data."""

import sqlalchemy as sa
from alembic import op

revision = "0025"
down_revision = "0024"
branch_labels = None
depends_on = None

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _notes()
    _lives()
    _seasons()
    _tickets()
    _sessions()
    _personal_data()
    _passages()


def _notes() -> None:
    pass


def _lives() -> None:
    pass


def _seasons() -> None:
    op.add_column("association", sa.Column("season_start_month", sa.Integer(), nullable=False, server_default="9"))
    op.create_table(
        "event_kind",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("family", sa.String(32), nullable=False),
        sa.Column("delivered", sa.String(32), nullable=True),
        sa.Column("is_offered", sa.Boolean(), nullable=False),
        sa.UniqueConstraint("delivered", name=op.f("uq_event_kind_delivered")),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "office_closing",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        *(sa.Column(name, sa.Date(), nullable=False) for name in ("starts_on", "ends_on")),
        sqlite_autoincrement=True,
    )
    named = {"kind_id": "event_kind", "body_id": "body", "copied_from_id": "event"}
    with op.batch_alter_table("event", table_kwargs={"sqlite_autoincrement": True}) as batch:
        for name, table in named.items():
            batch.add_column(sa.Column(name, _ID, nullable=True))
            batch.create_foreign_key(f"fk_event_{name}", table, [name], ["id"])
    for name in named:
        op.create_index(f"ix_event_{name}", "event", [name])


def _tickets() -> None:
    pass


def _sessions() -> None:
    op.create_table(
        "half_day",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("event_id", _ID, sa.ForeignKey("event.id"), nullable=False, index=True),
        sa.Column("day", sa.Integer(), nullable=False),
        *(sa.Column(name, sa.Time(), nullable=False) for name in ("starts", "ends")),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "presence",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("half_day_id", _ID, sa.ForeignKey("half_day.id"), nullable=False),
        sa.Column("registration_id", _ID, sa.ForeignKey("registration.id"), nullable=False, index=True),
        sa.UniqueConstraint("half_day_id", "registration_id", name=op.f("uq_presence_half_day_id_registration_id")),
        sqlite_autoincrement=True,
    )


def _personal_data() -> None:
    pass


def _passages() -> None:
    pass
