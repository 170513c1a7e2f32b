"""Record which optional features an association uses. An existing file starts with those that hold data."""

import json

import sqlalchemy as sa
from alembic import op

revision = "0028"
down_revision = "0027"
branch_labels = None
depends_on = None

# By feature, the FROM clauses of its data.
_DATA = {
    "bank": ("bank_account",),
    "charters": ("pledge", "pledge_approach"),
    "evoting": (
        "online_vote",
        # Votes that the statutes allow in advance can only be counted by importing them.
        "statute_parameter WHERE name IN ('electronic_vote_allowed', 'postal_vote_allowed')"
        " AND CAST(value AS TEXT) = 'true' AND NOT is_silent",
    ),
    "grants": ("subsidy", "expense"),
    "invoices": ("invoice",),
    # A phone is journaled as « Téléphone 2 », at a workstation whose name ends the same way.
    "mobile_checkin": ("journal_entry WHERE actor LIKE 'T_l_phone%' AND seat LIKE '% ' || actor",),
    "newsletter": ("issue", "tender"),
    "press": ("press_contact", "press_release", "press_coverage"),
    "projects": ("project",),
    "related_members": ("guard_limits",),
    "volunteering": ("hours_given", "hour_rate", "body WHERE kind IN ('commission', 'club', 'committee')"),
}


def upgrade() -> None:
    op.add_column("association", sa.Column("enabled_features", sa.Text(), nullable=False, server_default="[]"))
    connection = op.get_bind()
    enabled = [
        name
        for name, sources in _DATA.items()
        if any(connection.scalar(sa.text(f"SELECT 1 FROM {source} LIMIT 1")) for source in sources)
    ]
    connection.execute(sa.text("UPDATE association SET enabled_features = :names"), {"names": json.dumps(enabled)})
