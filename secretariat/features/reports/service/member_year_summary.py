"""Print members' yearly summaries (« Votre année avec nous ») or enclose them."""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import date
from functools import cache, cached_property, partial

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.errors import UserError
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.db.store import Store
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries as association
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.rows import Stationery
from secretariat.features.mail.rows import Enclosure, MailAttachment
from secretariat.features.reports.documents.member_year_summary import build_member_year_page, build_summary_labels
from secretariat.features.reports.pdf.member_year_summary import (
    YearSummaryPage,
    YearSummaryTexts,
    YearSummaryWriter,
    build_year_summary_pdfs,
    write_year_summaries,
)
from secretariat.features.reports.queries.attendance_and_membership_sql import load_year_span
from secretariat.features.reports.queries.member_year_summary import load_member_years
from secretariat.features.reports.rows.member_year_summary import AllMembersYear
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.bulk_letter_writer import ExtraPageWriter
from secretariat.pdf.writer import PdfWriter

YEAR_SUMMARY_KEY = "year"
"""Enclosure key of the yearly summary."""
_RENDER_BATCH_SIZE = 100


class YearSummaryUnavailableError(UserError):
    """Raised when no attendance was recorded in the year, or the party was not a member."""


class MemberYearSummaries:
    """Build the yearly summary pages of loaded members on demand."""

    def __init__(self, year: AllMembersYear, stationery: Stationery) -> None:
        self.year, self._stationery = year, stationery
        self.members = {member.party_id: member for member in year.members if year.has_presences}
        self._files: dict[int, bytes] = {}

    @cached_property
    def labels(self) -> YearSummaryTexts:
        return build_summary_labels(self.year, self._stationery)

    def build_page(self, party_id: int) -> YearSummaryPage:
        return build_member_year_page(self.members[party_id], self.year, self._stationery)

    def render_files(self, party_id: int) -> tuple[MailAttachment, ...]:
        """Return a member's summary as a one-PDF tuple, or an empty tuple if there is none.

        The following members' pages are rendered in the same batch, which is much faster.
        """
        if party_id not in self.members:
            return ()
        files = self._files
        if party_id not in files:
            order = list(self.members)
            ids = order[order.index(party_id) :][: _RENDER_BATCH_SIZE if files else 1]
            files = self._files = dict(
                zip(
                    ids,
                    build_year_summary_pdfs(self.labels, [self.build_page(member_id) for member_id in ids]),
                    strict=True,
                )
            )
        name = safe_file_name(f"{self.labels.title} {self.labels.year} - {self.members[party_id].name}")
        return (MailAttachment(name=f"{name}.pdf", content=files[party_id]),)

    def build_page_renderer(self, document: PdfWriter) -> Callable[[int], ExtraPageWriter | None]:
        """Return a function mapping a party id to the callback that draws its page after its letter."""
        pages = YearSummaryWriter(document, self.labels)
        return lambda party_id: partial(pages.write, self.build_page(party_id)) if party_id in self.members else None


class MemberYearsService(BaseService):
    """Load and print members' yearly summaries; only sent copies are ever stored."""

    def load_summaries(self, year: int | None = None, party_ids: Collection[int] | None = None) -> MemberYearSummaries:
        """Load the yearly summaries of all or some members.

        ``year`` defaults to last year, or to this year in its last quarter or if last year has none.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            years = (
                [year]
                if year
                else [_find_association_year(unit, add_months(today, -9)), _find_association_year(unit, today)]
            )
            for candidate_year in dict.fromkeys(years):
                summaries = _load_summaries(self._store, unit, candidate_year, party_ids)
                if summaries.members:
                    break
            return summaries

    def print_pages(
        self, target: Target, year: int | None = None, *, party_id: int | None = None, progress: Progress | None = None
    ) -> int:
        """Write a PDF of the summary of one member, or of all year-end members; return the count.

        Pages are in mailing order. Raises ``YearSummaryUnavailableError``, ``PdfWriteError`` or
        ``OperationCancelledError``.
        """
        summaries = self.load_summaries(year, None if party_id is None else (party_id,))
        if not summaries.year.has_presences:
            raise YearSummaryUnavailableError(
                N_("No presence is noted for {year}: note who came to the events first."), year=summaries.labels.year
            )
        member_ids = [id_ for id_, member in summaries.members.items() if member.is_counted or party_id is not None]
        if not member_ids:
            raise YearSummaryUnavailableError(
                N_("This page is for those who were members in {year}."), year=summaries.labels.year
            )
        return write_year_summaries(
            target, summaries.labels, [summaries.build_page(member_id) for member_id in member_ids], progress
        )


def build_dues_call_enclosures(
    store: Store, unit: ReadUnit, year: int, party_ids: Collection[int]
) -> tuple[Enclosure, ...]:
    """Build the preselected enclosure of the previous year's summaries for a call for dues.

    Returns an empty tuple if no attendance was recorded in that year.
    """
    summaries = _load_summaries(store, unit, year - 1, party_ids)
    if not summaries.members:
        return ()
    attendee_count = sum(bool(member.visits) for member in summaries.members.values())
    details = [
        ngettext(
            "{year}: {count} member who came",
            "{year}: {count} members who came",
            attendee_count,
            year=summaries.labels.year,
        )
    ]
    if short := len(summaries.members) - attendee_count:
        details.append(ngettext("a short page for {count} other", "a short page for the {count} others", short))
    return (
        Enclosure(
            key=YEAR_SUMMARY_KEY,
            label=summaries.labels.title,
            detail=", ".join(details),
            make=summaries.render_files,
            page=summaries.build_page_renderer,
        ),
    )


def build_year_summary_enclosure(store: Store, party_ids: Collection[int]) -> Enclosure:
    """Build the optional yearly summary enclosure for any letter; data is loaded only if it is used."""
    get_summaries = cache(lambda: MemberYearsService(store).load_summaries(None, set(party_ids)))
    return Enclosure(
        key=YEAR_SUMMARY_KEY,
        label=_("Your year with us"),
        is_selected=False,
        make=lambda party: get_summaries().render_files(party),
        page=lambda document: get_summaries().build_page_renderer(document),
    )


def _load_summaries(store: Store, unit: ReadUnit, year: int, party_ids: Collection[int] | None) -> MemberYearSummaries:
    year_data = load_member_years(unit.session, year, store.clock.now(), party_ids)
    return MemberYearSummaries(year_data, association.load_stationery(unit.session, year_data.today, store.person))


def _find_association_year(unit: ReadUnit, day: date) -> int:
    return day.year if load_year_span(unit.session, day.year).contains(day) else day.year - 1
