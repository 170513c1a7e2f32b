"""List the gifts of the book with their donors, and issue tax receipts (COT-12)."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "committees", "dues", "ledger", "mail", "members", "members_tab", "privacy"),
    permission=Permission.MONEY,
    is_optional=True,
    is_off_by_default=True,
    title=N_("Gifts"),
    summary=N_("Record gifts and issue tax receipts."),
)
