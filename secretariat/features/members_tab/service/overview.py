"""Give read-only access to members joined with the data of other features.

The queries of a single record are imported on first use, so that the list does not wait for them.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.core.i18n import document_language
from secretariat.core.progress import Progress
from secretariat.features.association.base_service import BaseService, query_method, today_query_method
from secretariat.features.dues.queries.call_headcounts import load_default_headcount_date
from secretariat.features.dues.queries.listed_season import load_listed_day, load_season_labels
from secretariat.features.dues.queries.rates import load_activities
from secretariat.features.dues.queries.season_list import load_totals_calculator
from secretariat.features.dues.rows.season_list import SeasonTotalsCalculator
from secretariat.features.members_tab.queries.member_counts import load_member_counts
from secretariat.features.members_tab.queries.member_list import load_member_rows
from secretariat.features.members_tab.rows import FullMemberRecord, MemberOverview, MemberRow, MembershipCounts

if TYPE_CHECKING:
    from secretariat.features.members_tab.member_export import MemberExportResult


class MemberOverviewService(BaseService):
    """List, load, count and export members.

    Dates default to today. A ``year`` is the starting year of a season, by default the running one.
    """

    activities = query_method(load_activities)
    default_headcount_date = today_query_method(load_default_headcount_date)
    season_labels = query_method(load_season_labels)

    def rows(self, on: date | None = None, *, archived: bool = False, year: int | None = None) -> tuple[MemberRow, ...]:
        """Return the members as of a date, or of the season that starts in ``year``, sorted by name.

        With ``archived``, return the archived members instead.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            day = on or load_listed_day(unit.session, today, year)
            return load_member_rows(unit.session, day, archived=archived, is_past=day < today, today=today)

    def detail(self, party_id: int, on: date | None = None) -> MemberOverview:
        """Return a member with its dues, attendance, mail and history. Raises ``NotFoundError`` if unknown."""
        from secretariat.features.members_tab.queries.member_record import load_member_overview

        with self._store.read() as unit:
            return load_member_overview(unit.session, party_id, on or self._today(unit))

    def load_record(self, party_id: int, year: int | None = None) -> FullMemberRecord:
        """Load a member's overview, open tasks and journal as of today, for the season that starts in ``year``.

        Raises ``NotFoundError`` for an unknown party.
        """
        from secretariat.features.members_tab.queries.member_record import load_member_record

        with self._store.read() as unit:
            return load_member_record(unit.session, party_id, self._today(unit), year)

    def describe_changes(self, entry_ids: Sequence[int]) -> dict[int, list[str]]:
        """Return the member fields changed by each journal entry, as texts like « Ville : Niort → Poitiers »."""
        from secretariat.features.members_tab.queries.member_change_history import describe_party_changes

        with self._store.read() as unit:
            return describe_party_changes(unit.session, list(entry_ids))

    def counts(self, on: date | None = None) -> MembershipCounts:
        """Return the key figures: active members, the jobs that they represent, and départements."""
        with self._store.read() as unit:
            return load_member_counts(unit.session, on or self._today(unit))

    def totals_calculator(self, year: int | None = None) -> SeasonTotalsCalculator:
        """Load the season that starts in ``year``, to total it for the listed members."""
        with self._store.read() as unit:
            today = self._today(unit)
            return load_totals_calculator(unit.session, min(today, load_listed_day(unit.session, today, year)), year)

    @document_language()
    def export_members(
        self,
        target: Path,
        search: str = "",
        progress: Progress | None = None,
        only: Collection[int] | None = None,
        *,
        with_former: bool = True,
        year: int | None = None,
    ) -> MemberExportResult:
        """Export members as a re-importable table or as vCards (.vcf).

        Raises ``UnknownExtensionError``, or ``InfrastructureError`` if the file cannot be written.

        Args:
            only: Party ids to export; by default all members that match ``search``.
            year: The starting year of the season to export.
        """
        from secretariat.features.members_tab.member_export import export_members

        with self._store.read() as unit:
            return export_members(
                unit.session,
                target,
                self._today(unit),
                search=search,
                progress=progress,
                only=only,
                with_former=with_former,
                year=year,
            )
