"""Track grants from the application to the final payment."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "committees", "finance", "meetings", "members", "reports", "tasks"),
    is_optional=True,
    title=N_("Subsidies"),
    summary=N_("Follow your applications, their expenses and their deadlines."),
)
