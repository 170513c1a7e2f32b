"""Store how to vote online, and the closing hour, the scrutineers and the listed agenda of minutes."""

import sqlalchemy as sa
from alembic import op

revision = "0112"
down_revision = "0111"


def upgrade() -> None:
    op.add_column("meeting", sa.Column("voting_link", sa.String(), nullable=False, server_default=""))
    op.add_column("meeting", sa.Column("voting_instructions", sa.Text(), nullable=False, server_default=""))
    op.add_column(
        "meeting", sa.Column("prints_standard_texts", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.add_column("meeting_minutes", sa.Column("closes", sa.Time(), nullable=True))
    op.add_column("meeting_minutes", sa.Column("scrutineers", sa.String(), nullable=False, server_default=""))
    op.add_column("meeting_minutes", sa.Column("lists_agenda", sa.Boolean(), nullable=False, server_default=sa.false()))
