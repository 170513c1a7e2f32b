"""Define the states of a project and the number of its label."""

from secretariat.core.i18n import N_, TextChoices


class ProjectState(TextChoices):
    """State of a project, as the user chose it."""

    EXAMINED = "examined", N_("Being examined")
    LABELLED = "labelled", N_("Labelled")
    RESERVES = "reserves", N_("Labelled with reservations")
    ADJOURNED = "adjourned", N_("Adjourned")
    REFUSED = "refused", N_("Label refused")
    INADMISSIBLE = "inadmissible", N_("Not admissible")
    FINISHED = "finished", N_("Project completed")
    UNFUNDED = "unfunded", N_("Not funded")
    ABANDONED = "abandoned", N_("Abandoned")
    WITHDRAWN = "withdrawn", N_("Label withdrawn")


# A project in any other state has ended, with or without a label.
STATES_WITH_LABEL = frozenset({ProjectState.LABELLED, ProjectState.RESERVES, ProjectState.WITHDRAWN})
STATES_WITHOUT_LABEL = frozenset(
    {ProjectState.EXAMINED, ProjectState.ADJOURNED, ProjectState.REFUSED, ProjectState.INADMISSIBLE}
)


def format_label_number(year: int, rank: int) -> str:
    """Format the number of a label within a calendar year, such as ``LAB-2027-004`` (NET-36)."""
    return f"LAB-{year:04d}-{rank:03d}"
