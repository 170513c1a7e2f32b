"""Manage press and partner contacts, press releases and media coverage."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("association", "closing", "ledger", "mail", "reports"),
    permission=Permission.SECRETARIAT,
    is_optional=True,
    title=N_("Press"),
    summary=N_("Send press releases to journalists and keep the articles published."),
)
