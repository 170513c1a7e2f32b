"""Define the routes to the screens of the members feature."""

from __future__ import annotations

from secretariat.core.routes import MembersRoute, WindowRoute


class CustomFieldsRoute(WindowRoute, frozen=True):
    """Edit the custom member fields."""


class ActivityMembersRoute(MembersRoute, frozen=True):
    """List the members who take an activity in the season that starts in ``year``, or in the running one."""

    activity_id: int = 0
    year: int | None = None


class TickMembersRoute(MembersRoute, frozen=True):
    """List the members, with some of them ticked."""

    party_ids: tuple[int, ...] = ()
