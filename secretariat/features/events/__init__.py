"""Manage events, registrations and attendance."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "dues", "ledger", "mail", "member_import", "members"),
    permission=Permission.SECRETARIAT,
)
