"""Add the list of what is kept from an earlier version, to the databases in which nothing was kept."""

from secretariat.db.migration_keeping import create_kept_item_table

revision = "0097"
down_revision = "0096"


def upgrade() -> None:
    create_kept_item_table()
