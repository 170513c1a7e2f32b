"""Define the routes to the screens of the members feature."""

from __future__ import annotations

from secretariat.core.routes import WindowRoute


class CustomFieldsRoute(WindowRoute):
    """Edit the custom member fields."""
