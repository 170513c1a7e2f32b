"""Add what minutes typed after a meeting need, and the chapters of the activity report."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0032"
down_revision = "0031"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Apply each change in turn."""
    _make_meeting_hour_optional()
    _add_convocation_way_and_rewordings()
    _add_short_minutes()
    _add_stated_results()
    _add_report_chapters()
    _add_office_elections()
    _add_chair_decisions()


def _add_chair_decisions() -> None:
    for name in ("opening_reason", "no_quorum_reason"):
        op.add_column("sitting", sa.Column(name, sa.Text(), nullable=False, server_default=""))
    op.add_column("roll_line", sa.Column("history", sa.Text(), nullable=True))
    op.add_column(
        "meeting", sa.Column("quorum_counts_proxies_apart", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.execute(
        "UPDATE meeting SET quorum_counts_proxies_apart = TRUE"
        " WHERE state IN ('open', 'closed', 'quorum_failed')"
        " OR minutes_state IN ('signed', 'approved', 'sealed')"
    )


def _add_office_elections() -> None:
    id_type = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    tables: dict[str, tuple[Any, ...]] = {
        "office_election": (
            (("meeting_id", "meeting", False), ("agenda_item_id", "agenda_item", True)),
            *(sa.Column(name, sa.Boolean(), nullable=False) for name in ("is_by_board", "is_unanimous", "is_accepted")),
            *(sa.Column(name, sa.Integer()) for name in ("for_count", "against_count", "abstention_count")),
            sa.Column("mandate_changes", sa.Text()),
        ),
        "elected_officer": (
            (("office_election_id", "office_election", False), ("person_id", "party", False)),
            sa.Column("name", sa.String(), nullable=False),
            sa.Column("function", sa.String(32), nullable=False),
            sa.Column("is_newcomer", sa.Boolean(), nullable=False),
        ),
    }
    for table, (keys, *columns) in tables.items():
        op.create_table(
            table,
            sa.Column("id", id_type, nullable=False),
            sa.Column("version", sa.Integer(), nullable=False),
            *(
                sa.Column(name, id_type, sa.ForeignKey(f"{target}.id", name=f"fk_{table}_{name}"), nullable=is_optional)
                for name, target, is_optional in keys
            ),
            *columns,
            sa.PrimaryKeyConstraint("id", name=f"pk_{table}"),
            sqlite_autoincrement=True,
        )
        for name, _target, _is_optional in keys:
            op.create_index(f"ix_{table}_{name}", table, [name])


def _add_report_chapters() -> None:
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    op.create_table(
        "report_chapter",
        sa.Column("id", identifier, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column(
            "report_id", identifier, sa.ForeignKey("report.id", name="fk_report_chapter_report_id"), nullable=False
        ),
        sa.Column("key", sa.String(), nullable=False),
        sa.Column("position", sa.Integer(), nullable=False),
        sa.Column("title", sa.String(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("is_included", sa.Boolean(), nullable=False),
        sa.Column("frozen_title", sa.String(), nullable=False),
        sa.Column("frozen_listing", sa.Text(), nullable=True),
        sa.PrimaryKeyConstraint("id", name="pk_report_chapter"),
        sa.UniqueConstraint("report_id", "key", name="uq_report_chapter_report_id_key"),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "report_photo",
        sa.Column("id", identifier, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column(
            "chapter_id",
            identifier,
            sa.ForeignKey("report_chapter.id", name="fk_report_photo_chapter_id"),
            nullable=False,
        ),
        sa.Column("digest", sa.String(), nullable=False),
        sa.Column("caption", sa.String(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_report_photo"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_report_photo_chapter_id", "report_photo", ["chapter_id"])


def _add_stated_results() -> None:
    for table in ("resolution", "election"):
        op.add_column(table, sa.Column("stated", sa.Text(), nullable=True))


def _add_convocation_way_and_rewordings() -> None:
    op.add_column("meeting", sa.Column("convened_way", sa.String(), nullable=False, server_default=""))
    op.add_column("minutes", sa.Column("rewordings", sa.Text(), nullable=False, server_default=""))


def _add_short_minutes() -> None:
    op.add_column("minutes", sa.Column("is_short", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("minutes", sa.Column("links", sa.Text(), nullable=True))
    op.add_column("body", sa.Column("has_formal_minutes", sa.Boolean(), nullable=False, server_default=sa.false()))


def _make_meeting_hour_optional() -> None:
    with op.batch_alter_table("meeting", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.alter_column("starts", existing_type=sa.Time(), nullable=True)
