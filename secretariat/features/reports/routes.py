"""Define the routes to the screens of the reports feature."""

from __future__ import annotations

from secretariat.core.routes import YearReportRoute


class YearPortraitRoute(YearReportRoute):
    """Show the annual report's one-page summary for the press and the region."""
