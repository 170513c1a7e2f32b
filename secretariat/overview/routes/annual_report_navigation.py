"""Define the routes of the annual report, which is under the home tab."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.overview.routes.base import Route


@dataclass(frozen=True)
class YearReportRoute(Route):
    """Show the report of a year, or the one presented at a meeting; by default that of the current report year."""

    year: int | None = None
    meeting_id: int | None = None


class YearPortraitRoute(YearReportRoute):
    """Show the annual report's one-page summary for the press and the region."""
