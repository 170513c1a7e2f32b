"""Add enrolments, activities and discounts. Each due gives its members an enrolment; no amount changes."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0042"
down_revision = "0041"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    _create_tables()
    op.execute("ALTER TABLE scale DROP COLUMN resolution_id")
    op.add_column("scale", sa.Column("late_percent", sa.Integer()))
    op.add_column("scale", sa.Column("late_from", sa.Date()))


def _create_tables() -> None:
    _create_table(
        "activity",
        ("name",),
        sa.Column("name", sa.String(), nullable=False),
        sa.Column("position", sa.Integer(), nullable=False),
    )
    _create_table(
        "activity_price",
        ("activity_id", "year"),
        _build_reference("activity_price", "activity"),
        sa.Column("year", sa.Integer(), nullable=False),
        sa.Column("amount", sa.BigInteger()),
    )
    _create_table(
        "member_activity",
        ("party_id", "activity_id"),
        _build_reference("member_activity", "party"),
        _build_reference("member_activity", "activity"),
    )
    _create_table(
        "member_discount",
        ("party_id",),
        _build_reference("member_discount", "party"),
        sa.Column("percent", sa.Integer()),
        sa.Column("amount", sa.BigInteger()),
        sa.Column("reason", sa.String(), nullable=False),
        sa.Column("year", sa.Integer()),
    )
    _create_table(
        "enrolment",
        ("party_id", "year"),
        _build_reference("enrolment", "party"),
        sa.Column("year", sa.Integer(), nullable=False),
        _build_reference("enrolment", "category"),
        _build_reference("enrolment", "due", nullable=True),
        sa.Column("discount_percent", sa.Integer()),
        sa.Column("discount_amount", sa.BigInteger()),
        sa.Column("discount_reason", sa.String(), nullable=False),
        sa.Column("surcharge", sa.BigInteger(), nullable=False),
        sa.Column("is_from_payment", sa.Boolean(), nullable=False),
    )
    _create_table(
        "enrolment_activity",
        ("enrolment_id", "activity_id"),
        _build_reference("enrolment_activity", "enrolment"),
        _build_reference("enrolment_activity", "activity"),
        sa.Column("amount", sa.BigInteger(), nullable=False),
    )
    op.create_index("ix_member_activity_activity_id", "member_activity", ["activity_id"])
    op.create_index("ix_enrolment_due_id", "enrolment", ["due_id"])
    op.create_index("ix_enrolment_activity_activity_id", "enrolment_activity", ["activity_id"])


def _create_table(name: str, unique: tuple[str, ...], *columns: sa.Column[Any]) -> None:
    op.create_table(
        name,
        sa.Column("id", _ID, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        *columns,
        sa.PrimaryKeyConstraint("id", name=f"pk_{name}"),
        sa.UniqueConstraint(*unique, name=f"uq_{name}_{'_'.join(unique)}"),
        sqlite_autoincrement=True,
    )


def _build_reference(table: str, target: str, *, nullable: bool = False) -> sa.Column[Any]:
    key = sa.ForeignKey(f"{target}.id", name=f"fk_{table}_{target}_id")
    return sa.Column(f"{target}_id", _ID, key, nullable=nullable)
