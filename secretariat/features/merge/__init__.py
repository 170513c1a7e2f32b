"""Merge and unmerge duplicate records, and handle a contact's change of employer or death."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=(
        "association",
        "committees",
        "dues",
        "events",
        "ledger",
        "mail",
        "meetings",
        "members",
        "tasks",
    ),
    permission=Permission.SECRETARIAT,
)
