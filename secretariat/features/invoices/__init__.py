"""Issue invoices and credit notes for anything that is owed."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "dues", "finance", "mail", "member_directory", "members"),
    is_optional=True,
    title=N_("Invoices"),
    summary=N_("Issue numbered invoices and credit notes for dues, places and sales."),
)
