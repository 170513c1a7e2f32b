"""Manage members' projects that apply for a label awarded by a committee."""

from secretariat.core.i18n import N_
from secretariat.core.registry import Feature
from secretariat.core.roles import Permission

FEATURE = Feature(
    package=__name__,
    depends_on=(
        "association",
        "closing",
        "committees",
        "dues",
        "ledger",
        "mail",
        "meetings",
        "members",
        "members_tab",
        "reports",
    ),
    permission=Permission.SECRETARIAT,
    is_optional=True,
    title=N_("Labelled projects"),
    summary=N_("Review the projects of your members and award them a label."),
)
