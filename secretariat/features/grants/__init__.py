"""Track grants from the application to the final payment."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "committees", "dues", "ledger", "meetings", "members", "reports", "tasks"),
    permission=Permission.MONEY,
    is_optional=True,
    title=N_("Grants"),
    summary=N_("Follow your applications, their expenses and their deadlines."),
)
