"""Store the family discount of price lists, and the date and the family reduction of enrolments. No amount changes."""

import sqlalchemy as sa
from alembic import op

revision = "0077"
down_revision = "0076"


def upgrade() -> None:
    op.add_column("scale", sa.Column("family_percent", sa.Integer(), nullable=True))
    op.add_column("scale", sa.Column("family_amount", sa.BigInteger(), nullable=True))
    op.add_column("scale", sa.Column("family_third_percent", sa.Integer(), nullable=True))
    op.add_column("scale", sa.Column("family_third_amount", sa.BigInteger(), nullable=True))

    op.add_column("enrolment", sa.Column("enrolled_on", sa.Date(), nullable=True))
    op.add_column("enrolment", sa.Column("family_reduction", sa.BigInteger(), nullable=False, server_default="0"))
    op.add_column(
        "enrolment", sa.Column("is_family_reduction_fixed", sa.Boolean(), nullable=False, server_default=sa.false())
    )
    op.add_column("enrolment", sa.Column("former_household_id", sa.BigInteger(), nullable=True))
    op.create_index("ix_enrolment_former_household_id", "enrolment", ["former_household_id"])
    op.execute(
        """
        UPDATE enrolment
        SET enrolled_on = (SELECT coalesce(due.renewed_on, due.called_on) FROM due WHERE due.id = enrolment.due_id)
        """
    )
