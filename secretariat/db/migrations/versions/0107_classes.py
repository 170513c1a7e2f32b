"""Store the schedules and waiting lists of classes, and mark the activities that are supplements."""

import sqlalchemy as sa
from alembic import op

revision = "0107"
down_revision = "0106"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    op.add_column("activity", sa.Column("is_supplement", sa.Boolean(), nullable=False, server_default=sa.false()))

    op.create_table(
        "class_schedule",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("activity_id", _ID, nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("starts_on", sa.Date(), nullable=True),
        sa.Column("ends_on", sa.Date(), nullable=True),
        sa.Column("teacher", sa.String(), nullable=False),
        sa.Column("capacity", sa.Integer(), nullable=True),
        sa.PrimaryKeyConstraint("id", name="pk_class_schedule"),
        sa.ForeignKeyConstraint(["activity_id"], ["activity.id"], name="fk_class_schedule_activity_id"),
        sa.UniqueConstraint("activity_id", "year", name="uq_class_schedule_activity_id_year"),
        sqlite_autoincrement=True,
    )

    op.create_table(
        "class_slot",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("schedule_id", _ID, nullable=False),
        sa.Column("weekday", sa.Integer(), nullable=False),
        sa.Column("starts", sa.Time(), nullable=True),
        sa.Column("ends", sa.Time(), nullable=True),
        sa.Column("place", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_class_slot"),
        sa.ForeignKeyConstraint(["schedule_id"], ["class_schedule.id"], name="fk_class_slot_schedule_id"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_class_slot_schedule_id", "class_slot", ["schedule_id"])

    op.create_table(
        "waiting_pupil",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", _ID, nullable=False),
        sa.Column("activity_id", _ID, nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("since", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_waiting_pupil"),
        sa.ForeignKeyConstraint(["party_id"], ["party.id"], name="fk_waiting_pupil_party_id"),
        sa.ForeignKeyConstraint(["activity_id"], ["activity.id"], name="fk_waiting_pupil_activity_id"),
        sa.UniqueConstraint("party_id", "activity_id", "year", name="uq_waiting_pupil_party_id_activity_id_year"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_waiting_pupil_activity_id", "waiting_pupil", ["activity_id"])
