"""Date the archiving of records, and keep the rates, activities and discounts that were replaced."""

import sqlalchemy as sa
from alembic import op

revision = "0050"
down_revision = "0049"


def upgrade() -> None:
    op.add_column("party", sa.Column("archived_on", sa.Date(), nullable=True))
    # Archiving is nearly always the last thing done to a record.
    op.execute(
        "UPDATE party SET archived_on = (SELECT DATE(MAX(journal_entry.at)) FROM journal_entry"
        " JOIN journal_change ON journal_change.entry_id = journal_entry.id"
        " WHERE table_name = 'party' AND first_id = party.id) WHERE is_archived"
    )

    identifier = sa.BigInteger().with_variant(sa.Integer(), "sqlite")
    op.create_table(
        "former_choice",
        sa.Column("id", identifier, nullable=False),
        sa.Column("version", sa.Integer(), nullable=False),
        sa.Column("party_id", identifier, sa.ForeignKey("party.id", name="fk_former_choice_party_id"), nullable=False),
        sa.Column("membership_id", sa.Integer(), nullable=False),
        sa.Column("category_id", sa.Integer(), nullable=False),
        sa.Column("year", sa.Integer(), nullable=True),
        sa.Column("activity_ids", sa.Text(), nullable=False),
        sa.Column("discount_percent", sa.Integer(), nullable=True),
        sa.Column("discount_amount", sa.BigInteger(), nullable=True),
        sa.Column("discount_reason", sa.String(), nullable=False),
        sa.Column("discount_year", sa.Integer(), nullable=True),
        sa.Column("changed_on", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name="pk_former_choice"),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_former_choice_party_id", "former_choice", ["party_id"])
