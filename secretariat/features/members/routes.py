"""Define the routes to the screens of the members feature."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.core.routes import MembersRoute, WindowRoute


class CustomFieldsRoute(WindowRoute):
    """Edit the custom member fields."""


@dataclass(frozen=True)
class ActivityMembersRoute(MembersRoute):
    """List the members who take an activity."""

    activity_id: int = 0
