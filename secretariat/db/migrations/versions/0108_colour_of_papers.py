"""Store the association's colour and card design, and the look with which each paper was issued."""

import sqlalchemy as sa
from alembic import op

revision = "0108"
down_revision = "0107"

_BLUE = "#2746A6"
_KEEP_LOGO = "UPDATE {table} SET logo_digest = (SELECT logo_digest FROM association)"


def upgrade() -> None:
    op.add_column("association", sa.Column("is_colour_chosen", sa.Boolean(), nullable=False, server_default=sa.false()))
    op.add_column("association", sa.Column("card_design", sa.String(32), nullable=False, server_default="plain"))
    op.add_column("association", sa.Column("card_picture_digest", sa.String(), nullable=True))
    op.add_column("association", sa.Column("card_line", sa.String(), nullable=False, server_default=""))
    op.add_column("association", sa.Column("card_back_text", sa.Text(), nullable=False, server_default=""))
    op.add_column("association", sa.Column("card_has_code", sa.Boolean(), nullable=False, server_default=sa.true()))

    for table in ("association", "invoice", "tax_receipt", "report_version"):
        op.add_column(table, sa.Column("colour", sa.String(), nullable=False, server_default=_BLUE))
    for table in ("invoice", "tax_receipt", "report_version", "signed_document"):
        op.add_column(table, sa.Column("logo_digest", sa.String(), nullable=True))

    # Until now, these papers were printed again with the logo of the day. They keep the one that they show now.
    for table in ("invoice", "tax_receipt", "signed_document"):
        op.execute(_KEEP_LOGO.format(table=table))
    op.execute(_KEEP_LOGO.format(table="report_version") + " WHERE frozen_at IS NOT NULL")
