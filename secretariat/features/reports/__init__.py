"""Produce the annual activity report and each member's yearly summary."""

from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=(
        "accounting",
        "association",
        "committees",
        "dues",
        "events",
        "finance",
        "mail",
        "meetings",
        "members",
        "tasks",
    ),
    permission=Permission.COMMON,
)
