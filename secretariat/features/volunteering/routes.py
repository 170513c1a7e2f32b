"""Define the route to volunteer hours."""

from secretariat.core.routes import Route


class VolunteerHoursRoute(Route):
    """Show the volunteer hours."""
