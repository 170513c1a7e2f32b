"""Generate the weekly newsletter from the association's data, personalised for each reader."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "closing", "events", "ledger", "mail", "meetings", "members", "reports"),
    permission=Permission.SECRETARIAT,
    is_optional=True,
    title=N_("Newsletter"),
    summary=N_("Send your news and upcoming dates to your members each week."),
)
