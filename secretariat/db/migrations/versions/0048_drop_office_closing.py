"""Drop the office closures, which only the former season planner read."""

from alembic import op

from secretariat.db.migration_keeping import format_day, keep_item, read_rows

revision = "0048"
down_revision = "0047"


def upgrade() -> None:
    for row in read_rows("SELECT starts_on, ends_on FROM office_closing ORDER BY starts_on"):
        period = f"Du {format_day(row.starts_on)} au {format_day(row.ends_on)}"
        keep_item("Événements", "Fermeture du secrétariat", period, on=row.starts_on)

    # The actions stay in the history, but their changes have no table to be replayed in.
    op.execute(
        "UPDATE journal_entry SET is_undoable = FALSE WHERE id IN"
        " (SELECT entry_id FROM journal_change WHERE table_name = 'office_closing')"
    )
    op.execute("DELETE FROM journal_change WHERE table_name = 'office_closing'")
    op.drop_table("office_closing")
