"""Store the association's own text for the paper enrolment form."""

import sqlalchemy as sa
from alembic import op

revision = "0116"
down_revision = "0115"


def upgrade() -> None:
    op.add_column("association", sa.Column("sheet_text", sa.Text(), nullable=False, server_default=""))
