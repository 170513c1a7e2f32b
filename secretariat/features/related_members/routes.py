"""Define the route to the report on related voters."""

from __future__ import annotations

from secretariat.core.routes import MeetingsRoute


class RelatedVotersRoute(MeetingsRoute):
    """Show the relations between the voters of the displayed assembly, or else of the next one."""
