"""Define the route to volunteer hours."""

from secretariat.core.routes import CommitteeRoute


class VolunteerHoursRoute(CommitteeRoute):
    """Show the volunteer hours."""
