"""Produce the annual activity report and each member's yearly summary."""

from secretariat.core.registry import Feature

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
)
