"""Record what set the price of a place at an event."""

import sqlalchemy as sa
from alembic import op

revision = "0051"
down_revision = "0050"


def upgrade() -> None:
    op.add_column("registration", sa.Column("price_source", sa.String(32), nullable=True))
    op.execute("UPDATE registration SET price_source = 'order' WHERE ticket <> ''")
