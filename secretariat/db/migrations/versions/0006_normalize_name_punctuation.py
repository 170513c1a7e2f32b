"""Recompute name search keys without apostrophes, hyphens, dots and spaces."""

from alembic import op

revision = "0006"
down_revision = "0005"
branch_labels = None
depends_on = None

LEFT_OUT = (" ", "''", "-", ".")


def upgrade() -> None:
    bare = "folded_name"
    for sign in LEFT_OUT:
        bare = f"replace({bare}, '{sign}', '')"
    for table in ("party", "registration"):
        op.execute(f"UPDATE {table} SET folded_name = {bare}")
