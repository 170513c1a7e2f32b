"""Mark the meetings already opened or held, whose quorum counted voters only, so that they keep their figures."""

import sqlalchemy as sa
from alembic import op

revision = "0027"
down_revision = "0026"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column(
        "meeting", sa.Column("quorum_counts_voters_only", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.execute(
        "UPDATE meeting SET quorum_counts_voters_only = TRUE"
        " WHERE state IN ('open', 'closed', 'quorum_failed')"
        " OR minutes_state IN ('signed', 'approved', 'sealed')"
        " OR id IN (SELECT meeting_id FROM sitting WHERE opened_at IS NOT NULL)"
    )
