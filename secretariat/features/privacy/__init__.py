"""Handle personal data: access, retention, erasure and the register of GDPR requests."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=(
        "association",
        "closing",
        "committees",
        "dues",
        "events",
        "kept_items",
        "ledger",
        "mail",
        "meetings",
        "members",
        "tasks",
    ),
    permission=Permission.SECRETARIAT,
)
