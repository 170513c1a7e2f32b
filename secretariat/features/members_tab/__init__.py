"""Show the list and the records of members, joined with their dues, events, meetings and mail.

These screens cannot be in ``members``, which all those features depend on.
"""

from secretariat.core.registry import Feature

FEATURE = Feature(
    package=__name__,
    depends_on=(
        "association",
        "classes",
        "committees",
        "dues",
        "events",
        "ledger",
        "mail",
        "meetings",
        "member_import",
        "members",
        "merge",
        "privacy",
        "tasks",
    ),
)
