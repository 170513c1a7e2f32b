"""Define the routes to the screens of the association feature."""

from __future__ import annotations

from secretariat.core.routes import WindowRoute


class IdentitySettingsRoute(WindowRoute):
    """Edit the association's name, address and hours."""


class SignatoriesRoute(WindowRoute):
    """Edit the association's signatories."""
