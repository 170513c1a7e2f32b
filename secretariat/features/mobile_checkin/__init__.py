"""Check participants in from phones on the local network."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=("events",),
    permission=Permission.SECRETARIAT,
    is_optional=True,
    title=N_("Check-in on phones"),
    summary=N_("Check participants in with phones at the entrance of an event."),
)
