"""The place of a year's report; it stands under the first tab."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.directory.places.place import Place


@dataclass(frozen=True)
class YearReport(Place):
    """The report of a year, or of the one that a meeting hears about; without any named, of the year in hand."""

    year: int | None = None
    meeting_id: int | None = None


class YearPortrait(YearReport):
    """Its one page for the press and the region."""
