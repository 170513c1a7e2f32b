"""Load, print or enclose members' yearly summaries (« Votre année avec nous »)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection
from datetime import date, datetime, timedelta
from functools import cache, cached_property, partial
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.errors import UserError
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.progress import Progress
from secretariat.core.text_normalization import split_words
from secretariat.db.store import Store
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries as association
from secretariat.features.association.base_service import BaseService
from secretariat.features.association.queries import load_enabled_features, load_time_zone
from secretariat.features.association.rows import Stationery
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.rules import is_mandate_active
from secretariat.features.dues.queries import load_year_dues
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules import OCCUPYING_STATES, EventState, RegistrationState
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.mail.rows import Enclosure, MailAttachment
from secretariat.features.members.models import CompetenceDomain, Membership, Party, PartyDomain
from secretariat.features.members.queries import select_current_memberships
from secretariat.features.members.rules import PartyKind
from secretariat.features.reports.hookspecs import TIME_GIVEN
from secretariat.features.reports.queries.attendance_and_membership_sql import (
    load_membership_periods,
    load_participations,
    load_publication_opt_outs,
    load_year_span,
    members_on,
)
from secretariat.features.reports.rows import AllMembersYear, MemberEventVisit, MemberYear, OpenEvent
from secretariat.features.reports.year_summary_documents import (
    YearSummaryPage,
    YearSummaryTexts,
    YearSummaryWriter,
    build_member_year_page,
    build_summary_labels,
    build_year_summary_pdfs,
    write_year_summaries,
)
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.bulk_letter_writer import ExtraPageWriter
from secretariat.pdf.writer import PdfWriter

_POSTAL_DELAY = timedelta(days=3)


def load_member_years(
    session: Session, year: int, now: datetime, party_ids: Collection[int] | None = None
) -> AllMembersYear:
    """Load visits, hours and dues of all or some members for the association year from ``year``."""
    zone, span = ZoneInfo(load_time_zone(session)), load_year_span(session, year)
    today, periods = now.astimezone(zone).date(), load_membership_periods(session)
    last_on = min(span.last_on, today)
    member_ids = {
        period.party_id
        for period in periods
        if period.covers(max(period.joined_on or span.first_on, span.first_on))
        and (period.joined_on or span.first_on) <= last_on
    }
    earlier_member_ids = {
        period.party_id for period in periods if period.joined_on is None or period.joined_on < span.first_on
    }
    counted, unnamed = members_on(periods, last_on), load_publication_opt_outs(session)
    visits = _load_visits(session, span, now, unnamed)
    hours, domains, groups = defaultdict(list), defaultdict(list), defaultdict(set)
    for list_time in TIME_GIVEN.enabled(load_enabled_features(session)):
        for line in list_time(session, span.first_on, last_on):
            hours[line.organisation_id or line.person_id].append(
                line._replace(person="") if line.person_id in unnamed else line
            )
    tagged = select(PartyDomain.party_id, CompetenceDomain.name).join(CompetenceDomain)
    for party_id, name in session.execute(tagged.order_by(CompetenceDomain.folded_name)):
        domains[party_id].append(name)
    for seat in session.scalars(select(Mandate)):
        if is_mandate_active(today, seat.starts_on, seat.planned_end_on, seat.ended_on):
            groups[seat.organisation_id or seat.person_id].add(seat.body_id)
    attendee_query = select(func.coalesce(Registration.organisation_id, Registration.person_id)).distinct()
    seen = set(session.scalars(attendee_query.where(Registration.state == RegistrationState.PRESENT)))
    year_dues = (due for due in load_year_dues(session, year, today) if not due.is_cancelled)
    dues = {party_id: due.called for due in year_dues for party_id in due.party_ids}
    member_query = select_current_memberships(Party.id, Party.name, Party.kind, Party.civility, Membership.number)
    member_query = member_query.join_from(Membership, Party, Party.id == Membership.party_id)
    members = tuple(
        MemberYear(
            party_id=id_,
            name=name,
            number=number,
            is_person=kind is PartyKind.PERSON,
            civility=civility,
            is_first_year=id_ not in earlier_member_ids,
            is_counted=id_ in counted,
            was_seen=id_ in seen,
            visits=tuple(visits.get(id_, ())),
            hours=tuple(hours[id_]),
            dues=dues.get(id_),
            domains=tuple(domains[id_]),
            groups=frozenset(groups[id_]),
        )
        for id_, name, kind, civility, number in session.execute(member_query.order_by(Party.sort_key, Party.id))
        if id_ in member_ids and (party_ids is None or id_ in party_ids)
    )
    return AllMembersYear(
        span=span,
        today=today,
        has_presences=bool(visits),
        members=members,
        coming=_load_upcoming_events(session, now, zone),
    )


def _load_visits(
    session: Session, span: AccountingPeriod, now: datetime, unnamed: set[int]
) -> dict[int | None, list[MemberEventVisit]]:
    by_member: dict[int | None, list[MemberEventVisit]] = defaultdict(list)
    attendance = load_participations(session, span, now)
    ids = {entry.event.id for entry in attendance}
    held = select(Event.id, Event.guest_price, Committee.name).outerjoin(Committee, Committee.id == Event.body_id)
    names_clubs = "volunteering" in load_enabled_features(session)
    events = {
        id_: (price, group if group and names_clubs else "")
        for id_, price, group in session.execute(held.where(Event.id.in_(ids)))
    }
    for entry in attendance:
        event = entry.event
        guest_price, group = events[event.id]
        by_member[entry.member_id].append(
            MemberEventVisit(
                event.id,
                event.title,
                event.held_on,
                event.kind,
                event.kind_name,
                group,
                entry.who,
                "" if entry.person_id in unnamed else entry.name,
                entry.price,
                guest_price,
            )
        )
    return by_member


def _load_upcoming_events(session: Session, now: datetime, zone: ZoneInfo) -> tuple[OpenEvent, ...]:
    taken = select(func.count()).where(Registration.event_id == Event.id, Registration.state.in_(OCCUPYING_STATES))
    query = (
        select(Event, Committee.is_by_admission, taken.scalar_subquery())
        .outerjoin(Committee, Committee.id == Event.body_id)
        .where(Event.starts_at > now + _POSTAL_DELAY, Event.state == EventState.OPEN)
        .order_by(Event.starts_at, Event.id)
    )
    return tuple(
        OpenEvent(
            title=event.title,
            city=event.city,
            starts_at=event.starts_at.astimezone(zone),
            body_id=event.body_id,
            is_by_admission=bool(is_closed),
            words=f" {' '.join(split_words(f'{event.title} {event.description}'))} ",
            registered=count,
        )
        for event, is_closed, count in session.execute(query)
        if event.capacity is None or count < event.capacity
    )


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
                N_("No attendance is recorded for {year}. Record attendance at your events first."),
                year=summaries.labels.year,
            )
        member_ids = [id_ for id_, member in summaries.members.items() if member.is_counted or party_id is not None]
        if not member_ids:
            raise YearSummaryUnavailableError(
                N_("This summary is only available for members in {year}."), year=summaries.labels.year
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
