"""Give the global search the members, their contacts and remarks, and the saved lists."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import date, datetime
from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import Row, Select, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import (
    format_short_day_month,
    join_details,
)
from secretariat.core.routes import (
    MemberRoute,
    SavedListRoute,
)
from secretariat.core.text_normalization import normalize, town_key
from secretariat.features.members import FEATURE
from secretariat.features.members.models import (
    CompetenceDomain,
    Contact,
    Guardianship,
    Membership,
    Party,
    PartyDomain,
    PartyMerge,
    PartyName,
)
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.routes import ActivityMembersRoute
from secretariat.features.members.rules.extra_fields import format_extra_value, get_extra_title
from secretariat.features.members.rules.members import ENDED, State
from secretariat.hookspecs.palette import PaletteSuggestion
from secretariat.hookspecs.search import (
    SEARCH_SOURCES,
    SearchEntry,
    SearchEntrySource,
    SearchGroup,
    SearchRank,
    build_note_entry,
)

if TYPE_CHECKING:
    from secretariat.application import Application

_FRENCH_MOBILE_PREFIXES = ("+336", "+337")


@SEARCH_SOURCES.implement(FEATURE, order=5)
def iter_party_entries(session: Session, _now: datetime, today: date) -> Iterator[SearchEntry]:
    """Yield search entries for members, then the guardians who are no members, then contacts.

    The numbers and addresses of a merged record lead to the surviving one.
    """
    builder = _PartyEntryBuilder(session)
    yield from builder.iter_members()
    yield from builder.iter_guardians()
    yield from builder.iter_contacts(today)


class _IndexedMember(NamedTuple):
    """Hold what the entries of a member's guardian and contacts take from that member."""

    number_text: str
    rank: SearchRank


class _PartyEntryBuilder:
    """Build the search entries of parties. Members come first: guardians and contacts lead to their records."""

    def __init__(self, session: Session) -> None:
        self._session = session
        party = Party.__table__.c
        query = select(
            party.id,
            party.name,
            party.short_name,
            party.city,
            party.postcode,
            party.siret,
            party.ridet,
            party.email,
            party.phone,
            party.mobile,
            party.is_archived,
        )
        self._parties = {row.id: row for row in session.execute(query.order_by(party.sort_key, party.id))}

        self._positions = {party_id: position for position, party_id in enumerate(self._parties)}
        self._towns = {city: town_key(normalize(city)) for city in {row.city for row in self._parties.values()}}
        self._former_names = self._load_lists(select(PartyName.party_id, PartyName.name).order_by(PartyName.id))
        self._members: dict[int, _IndexedMember] = {}

    def iter_members(self) -> Iterator[SearchEntry]:
        merged_numbers = self._load_lists(
            select(PartyMerge.kept_id, Membership.number).where(Membership.party_id == PartyMerge.absorbed_id)
        )
        absorbed_ids = self._load_lists(select(PartyMerge.kept_id, PartyMerge.absorbed_id))
        domains = self._load_lists(select(PartyDomain.party_id, CompetenceDomain.name).join(CompetenceDomain))
        query = select_current_memberships(Membership.party_id, Membership.number, Membership.state)
        memberships = sorted(self._session.execute(query).all(), key=lambda row: self._positions[row.party_id])

        about = _("member number")
        for party_id, number, state in memberships:
            row = self._parties[party_id]
            rank, status = _get_rank_and_status(row.is_archived, state)
            number_text = _("No. {number}", number=number) if number else ""
            detail = join_details(number_text, row.city, status)
            self._members[party_id] = _IndexedMember(number_text, rank)

            # Calls still come from the phone numbers of an absorbed record.
            codes = [number, *merged_numbers.get(party_id, ()), row.siret, row.ridet]
            phones = dict(_list_phones(row))
            facts = f"{row.short_name} {self._towns[row.city]} {row.postcode}"
            for absorbed in filter(None, map(self._parties.get, absorbed_ids.get(party_id, ()))):
                codes += [absorbed.siret, absorbed.ridet]
                phones.update(_list_phones(absorbed))
                if absorbed.email:
                    facts += f" {absorbed.email}"

            yield SearchEntry(
                SearchGroup.PEOPLE,
                MemberRoute(party_id),
                SearchEntrySource(row.name, detail),
                row.name,
                detail=detail,
                names=tuple(self._former_names.get(party_id, ())),
                codes=tuple(dict.fromkeys(filter(None, codes))),
                text=join_details(*sorted(domains.get(party_id, ()))),
                facts=facts,
                about=about,
                phones=tuple(phones.items()),
                email=row.email,
                rank=rank,
            )

    def iter_guardians(self) -> Iterator[SearchEntry]:
        # A guardian of several children leads to the first one recorded.
        query = select(Guardianship.guardian_id, Guardianship.minor_id).order_by(Guardianship.id.desc())
        first_ward_ids = dict(self._session.execute(query).all())

        for guardian_id, minor_id in first_ward_ids.items():
            if guardian_id in self._members or minor_id not in self._members:
                continue
            row = self._parties[guardian_id]
            detail = _("Legal guardian of {name}", name=self._parties[minor_id].name)
            yield SearchEntry(
                SearchGroup.PEOPLE,
                MemberRoute(minor_id),
                SearchEntrySource(row.name, detail),
                row.name,
                detail=detail,
                phones=_list_phones(row),
                email=row.email,
                rank=self._members[minor_id].rank,
            )

    def iter_contacts(self, today: date) -> Iterator[SearchEntry]:
        contact = Contact.__table__.c
        query = select(
            contact.organisation_id,
            contact.person_id,
            contact.function,
            contact.email,
            contact.phone,
            contact.since,
            contact.until,
        )
        contacts = sorted(
            self._session.execute(query),
            key=lambda row: (self._positions[row.person_id], self._positions[row.organisation_id]),
        )

        for firm_id, person_id, function, email, phone, since, until in contacts:
            if firm_id not in self._members:
                continue
            row = self._parties[person_id]
            firm = self._parties[firm_id]
            number_text, firm_rank = self._members[firm_id]
            is_current = (since is None or since <= today) and (until is None or until >= today)
            detail = join_details(function, firm.name, _format_contact_period(since, until, today))

            yield SearchEntry(
                SearchGroup.PEOPLE,
                MemberRoute(firm_id, person_id),
                SearchEntrySource(row.name, join_details(detail, number_text)),
                row.name,
                detail=detail,
                names=tuple(self._former_names.get(person_id, ())),
                facts=f"{function} {row.email if email else ''}",
                about=f"{firm.name} {self._towns[firm.city]} contact",
                phones=_list_phones(row, phone),
                email=email or row.email,
                rank=firm_rank if is_current else max(firm_rank, SearchRank.FORMER),
            )

    def _load_lists(self, query: Select[int, Any]) -> dict[int, list[Any]]:
        """Run a query of (party id, value), and return the values by party id."""
        values = defaultdict(list)
        for party_id, value in self._session.execute(query):
            values[party_id].append(value)
        return values


def _get_rank_and_status(is_archived: bool, state: State) -> tuple[SearchRank, str]:
    """Return a member's rank in the results, and the status to show, which is empty for an active member."""
    if is_archived:
        return SearchRank.ARCHIVED, _("Archived record")
    if state is State.ACTIVE:
        return SearchRank.PRESENT, ""
    rank = SearchRank.FORMER if state in ENDED else SearchRank.PRESENT
    return rank, _(state.label)


def _format_contact_period(since: date | None, until: date | None, today: date) -> str:
    if since is not None and since > today:
        return _("from {day} on", day=format_short_day_month(since, today))
    if until is None:
        return ""
    if until < today:
        return _("former contact")
    return _("until {day}", day=format_short_day_month(until, today))


def _list_phones(row: Row[*tuple[Any, ...]], work_phone: str = "") -> tuple[tuple[str, str], ...]:
    """List (number, label) for the distinct phones of a party, the mobile first."""
    labels: dict[str, str] = {}
    for number in (row.mobile, work_phone, row.phone):
        if number:
            is_mobile = number == row.mobile or number.startswith(_FRENCH_MOBILE_PREFIXES)
            labels[number] = pgettext("phone", "mobile") if is_mobile else pgettext("phone", "landline")
    return tuple(labels.items())


@SEARCH_SOURCES.implement(FEATURE, order=45)
def iter_member_remark_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for the remarks and custom fields of each member."""
    records_query = select(Party.id, Party.name, Party.notes, Party.extra).where(
        (Party.notes != "") | (Party.extra != {}), Party.id.in_(select_current_memberships(Membership.party_id))
    )
    for party_id, name, text, extra in session.execute(records_query):
        fields = (
            _("{name}: {value}", name=get_extra_title(key), value=format_extra_value(value))
            for key, value in extra.items()
        )
        yield build_note_entry(MemberRoute(party_id), name, _("On the record"), "\n".join((text, *fields)))


def iter_list_suggestions(app: Application) -> Iterator[PaletteSuggestion]:
    """Yield a command that opens the list of each activity that somebody takes, and each saved list."""
    for activity_id, name in app.members.taken_activities().items():
        yield PaletteSuggestion(
            title=name, detail=_("Activity"), icon="people", route=ActivityMembersRoute(activity_id)
        )
    for saved_list in app.members.saved_lists():
        yield PaletteSuggestion(
            title=saved_list.name, detail=_("Saved list"), icon="filter", route=SavedListRoute(saved_list.id)
        )
