"""Manage charters and manifestos, their editions and their signatures."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "closing", "ledger", "mail", "meetings", "members", "reports", "tasks"),
    permission=Permission.SECRETARIAT,
    is_optional=True,
    title=N_("Charters"),
    summary=N_("Have a charter signed and see who has signed it."),
)
