"""Turn the corrections for a headcount into ordinary changes of price, and their letters into calls."""

from alembic import op

from secretariat.db.migration_keeping import keep_template
from secretariat.db.migration_operations import drop_columns

revision = "0076"
down_revision = "0075"


def upgrade() -> None:
    op.execute("UPDATE due_line SET is_automatic = true WHERE former_headcount IS NOT NULL")
    drop_columns("due_line", "former_headcount")

    op.execute("UPDATE mailing SET kind = 'dues_call' WHERE kind = 'dues_correction'")
    keep_template("Cotisations", "dues_correction", "régularisation de cotisation")
    op.execute("DELETE FROM wording WHERE name = 'dues_correction'")
