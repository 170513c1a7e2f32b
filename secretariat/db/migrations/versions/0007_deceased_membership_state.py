"""Change the state of deceased persons from dissolved to deceased."""

from alembic import op

revision = "0007"
down_revision = "0006"
branch_labels = None
depends_on = None


def upgrade() -> None:
    persons = "SELECT id FROM party WHERE kind = 'person'"
    memberships = f"SELECT id FROM membership WHERE party_id IN ({persons})"
    for table, key in (("membership", "id"), ("membership_state", "membership_id")):
        op.execute(f"UPDATE {table} SET state = 'deceased' WHERE state = 'dissolved' AND {key} IN ({memberships})")
