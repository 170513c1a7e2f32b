"""Add what minutes typed after a meeting need, and the chapters of the activity report."""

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
    _clear_default_presenters()
    _add_stated_results()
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


def _add_stated_results() -> None:
    for table in ("resolution", "election"):
        op.add_column(table, sa.Column("stated", sa.Text(), nullable=True))


def _add_convocation_way_and_rewordings() -> None:
    op.add_column("meeting", sa.Column("convened_way", sa.String(), nullable=False, server_default=""))
    op.add_column("minutes", sa.Column("rewordings", sa.Text(), nullable=False, server_default=""))


def _clear_default_presenters() -> None:
    """Remove the presenters that the usual agendas filled in, except where signed minutes cover them."""
    op.execute(
        "UPDATE agenda_item SET presenter = '' WHERE presenter IN"
        " ('Président', 'Secrétaire', 'Trésorier', 'President', 'Secretary', 'Treasurer')"
        " AND meeting_id IN (SELECT id FROM meeting WHERE minutes_state IN ('none', 'draft'))"
    )


def _make_meeting_hour_optional() -> None:
    with op.batch_alter_table("meeting", table_kwargs={"sqlite_autoincrement": True}) as batch:
        batch.alter_column("starts", existing_type=sa.Time(), nullable=True)
