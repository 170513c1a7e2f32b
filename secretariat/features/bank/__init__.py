"""Import bank statements without duplicate lines and reconcile them with the association's records."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "closing", "dues", "events", "ledger", "members"),
    permission=Permission.MONEY,
    is_optional=True,
    title=N_("Bank statements"),
    summary=N_("Import your statements and HelloAsso payments, and match them with your accounts."),
)
