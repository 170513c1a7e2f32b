"""Store who signs a mailing, how to make it again, and whether it leaves out those who unsubscribe."""

import sqlalchemy as sa
from alembic import op

revision = "0113"
down_revision = "0112"

_ID = sa.BigInteger().with_variant(sa.Integer(), "sqlite")


def upgrade() -> None:
    op.create_table(
        "mailing_source",
        sa.Column("id", _ID, primary_key=True),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("mailing_id", _ID, sa.ForeignKey("mailing.id"), nullable=False, index=True),
        sa.Column("party_id", _ID, sa.ForeignKey("party.id"), nullable=True, index=True),
        sa.Column("signers", sa.Text(), nullable=False),
        sa.Column("recipe", sa.Text(), nullable=True),
        sqlite_autoincrement=True,
    )

    op.add_column(
        "mailing", sa.Column("leaves_out_unsubscribed", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.execute(
        "UPDATE mailing SET leaves_out_unsubscribed = TRUE"
        " WHERE (kind IN ('letter', 'invitation', 'event_reminder', 'thanks') OR substr(kind, 1, 7) = 'letter:')"
        " AND id IN (SELECT mailing_id FROM message GROUP BY mailing_id HAVING COUNT(*) > 1)"
    )
