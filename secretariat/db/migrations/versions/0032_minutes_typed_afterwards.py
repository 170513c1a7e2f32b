"""Add what minutes typed after a meeting need, and the chapters of the activity report."""

revision = "0032"
down_revision = "0031"
branch_labels = None
depends_on = None


def upgrade() -> None:
    """Apply each change in turn."""
