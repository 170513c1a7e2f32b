"""Drop the office closures, which only the former season planner read."""

from alembic import op

revision = "0048"
down_revision = "0047"


def upgrade() -> None:
    # The actions stay in the history, but their changes have no table to be replayed in.
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN"
        " (SELECT entry_id FROM journal_change WHERE table_name = 'office_closing')"
    )
    op.execute("DELETE FROM journal_change WHERE table_name = 'office_closing'")
    op.drop_table("office_closing")
