"""Define the routes to the screens of the accounting feature."""

from __future__ import annotations

from secretariat.core.routes import Route


class AccountingRoute(Route):
    """Open the page that exports and locks the accounts."""
