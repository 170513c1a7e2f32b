"""Decide for which periods the membership history is complete (docs/design/registers.md#activity-report)."""

from __future__ import annotations

from datetime import date

from secretariat.core.structs import Struct


class MembershipHistoryCoverage(Struct, frozen=True):
    """Tell which periods the list of members covers.

    Joining dates alone do not cover the past: a list of today's members leaves out everyone who has left.

    Attributes:
        entered_on: Day on which the first member was entered in the file.
        earlier_departures: Dates of the departures before ``entered_on``, which show that history was entered too.
    """

    entered_on: date
    earlier_departures: tuple[date, ...] = ()

    def covers(self, first_on: date, last_on: date) -> bool:
        """Return whether the arrivals and departures of a period of at most a year are known."""
        return self.entered_on < first_on or any(first_on <= day <= last_on for day in self.earlier_departures)
