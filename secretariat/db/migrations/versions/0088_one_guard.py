"""Drop the thresholds of the page of links between voters. The guard that remains has none to set."""

from secretariat.db.migration_keeping import format_fields, keep_item, read_rows
from secretariat.db.migration_operations import drop_tables

revision = "0088"
down_revision = "0087"


def upgrade() -> None:
    for row in read_rows("SELECT * FROM guard_limits"):
        text = format_fields(
            ("Part des voix d’un groupe", f"{row.group_percent}\u00a0%"),
            ("Part des voix des nouveaux adhérents", f"{row.newcomers_percent}\u00a0%"),
            ("Admission récente, en jours", row.days),
            ("Adhérents parrainés par une même personne", row.sponsored),
            ("Pouvoirs détenus par une même personne", row.proxies),
        )
        keep_item("Statuts", "Seuils d’alerte des liens entre votants", text)
    drop_tables("guard_limits")
