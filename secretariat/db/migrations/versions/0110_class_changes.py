"""Store the classes that pupils stop or change, and the activity that takes the place of one that ends."""

import sqlalchemy as sa
from alembic import op

revision = "0110"
down_revision = "0109"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    op.create_table(
        "activity_change",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("enrolment_id", _ID, nullable=False),
        sa.Column("activity_id", _ID, nullable=False),
        sa.Column("changed_on", sa.Date(), nullable=False),
        sa.Column("is_stop", sa.Boolean(), nullable=False),
        sa.Column("price", sa.BigInteger(), nullable=False),
        sa.Column("weeks_off", sa.Integer(), nullable=False),
        sa.Column("week_count", sa.Integer(), nullable=False),
        sa.Column("amount_off", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_activity_change"),
        sa.ForeignKeyConstraint(["enrolment_id"], ["enrolment.id"], name="fk_activity_change_enrolment_id"),
        sa.ForeignKeyConstraint(["activity_id"], ["activity.id"], name="fk_activity_change_activity_id"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_activity_change_enrolment_id", "activity_change", ["enrolment_id"])
    op.create_index("ix_activity_change_activity_id", "activity_change", ["activity_id"])

    op.create_table(
        "activity_succession",
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("activity_id", _ID, nullable=False),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("successor_id", _ID, nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_activity_succession"),
        sa.ForeignKeyConstraint(["activity_id"], ["activity.id"], name="fk_activity_succession_activity_id"),
        sa.ForeignKeyConstraint(["successor_id"], ["activity.id"], name="fk_activity_succession_successor_id"),
        sa.UniqueConstraint("activity_id", "year", name="uq_activity_succession_activity_id_year"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_activity_succession_successor_id", "activity_succession", ["successor_id"])
