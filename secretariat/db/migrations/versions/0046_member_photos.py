"""Add the members' photographs, and the fields that the association prints on its cards."""

import sqlalchemy as sa
from alembic import op

revision = "0046"
down_revision = "0045"


def upgrade() -> None:
    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    op.create_table(
        "member_photo",
        sa.Column("id", identifier, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", identifier, sa.ForeignKey("party.id", name="fk_member_photo_party_id"), nullable=False),
        sa.Column("digest", sa.String(), nullable=False),
        sa.Column("added_on", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_member_photo"),
        sa.UniqueConstraint("party_id", name="uq_member_photo_party_id"),
        sqlite_autoincrement=True,
    )
    op.add_column("association", sa.Column("card_fields", sa.Text(), nullable=False, server_default="[]"))
