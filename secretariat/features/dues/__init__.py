"""Manage membership dues: scales, campaigns and payments."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "ledger", "mail", "member_import", "members", "tasks"),
    permission=Permission.MONEY,
)
