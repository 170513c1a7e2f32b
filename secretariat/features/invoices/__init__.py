"""Issue invoices and credit notes for anything that is owed."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "dues", "ledger", "mail", "members", "members_tab"),
    permission=Permission.MONEY,
    is_optional=True,
    title=N_("Invoices"),
    summary=N_("Issue numbered invoices and credit notes for dues, places and sales."),
)
