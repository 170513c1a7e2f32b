"""Give the global search the members, their contacts and remarks, and the saved lists."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from datetime import date, datetime
from typing import TYPE_CHECKING, Any

from sqlalchemy import select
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


@SEARCH_SOURCES.implement(FEATURE, order=5)
def iter_party_entries(session: Session, _now: datetime, today: date) -> Iterator[SearchEntry]:
    """Yield search entries for members, then the guardians who are no members, then contacts.

    The numbers and addresses of a merged record lead to the surviving one.
    """
    party = Party.__table__.c
    columns = select(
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
    parties_by_id = {row.id: row for row in session.execute(columns.order_by(party.sort_key, party.id))}
    ranks = {id_: rank for rank, id_ in enumerate(parties_by_id)}
    names: defaultdict[int, list[str]] = defaultdict(list)
    for party_id, name in session.execute(select(PartyName.party_id, PartyName.name).order_by(PartyName.id)):
        names[party_id].append(name)
    numbers: defaultdict[int, list[str]] = defaultdict(list)
    merged = select(PartyMerge.kept_id, Membership.number).where(Membership.party_id == PartyMerge.absorbed_id)
    for party_id, number in session.execute(merged):
        numbers[party_id].append(number)
    # calls still come from the absorbed record's numbers
    absorbed: defaultdict[int, list[Any]] = defaultdict(list)
    for party_id, absorbed_id in session.execute(select(PartyMerge.kept_id, PartyMerge.absorbed_id)):
        absorbed[party_id] += filter(None, [parties_by_id.get(absorbed_id)])
    domains: defaultdict[int, list[str]] = defaultdict(list)
    for party_id, name in session.execute(select(PartyDomain.party_id, CompetenceDomain.name).join(CompetenceDomain)):
        domains[party_id].append(name)
    members: dict[int, tuple[str, SearchRank]] = {}
    memberships = session.execute(
        select_current_memberships(Membership.party_id, Membership.number, Membership.state)
    ).all()
    towns = {city: town_key(normalize(city)) for city in {row.city for row in parties_by_id.values()}}
    about = _("member number")
    for party_id, number, state in sorted(memberships, key=lambda membership: ranks[membership[0]]):
        row = parties_by_id[party_id]
        if row.is_archived:
            search_rank = SearchRank.PUT_AWAY
        elif state in ENDED:
            search_rank = SearchRank.FORMER
        else:
            search_rank = SearchRank.PRESENT
        number_text = _("No. {number}", number=number) if number else ""
        members[party_id] = number_text, search_rank
        if row.is_archived:
            status = _("Archived record")
        elif state is State.ACTIVE:
            status = ""
        else:
            status = _(state.label)
        detail = join_details(number_text, row.city, status)
        rows = (row, *absorbed.get(party_id, ()))
        codes = (
            number,
            *numbers.get(party_id, ()),
            *(code for record in rows for code in (record.siret, record.ridet)),
        )
        phones = dict(phone for record in rows for phone in _list_phones(record))
        emails = "".join(f" {record.email}" for record in rows[1:] if record.email)
        yield SearchEntry(
            SearchGroup.PEOPLE,
            MemberRoute(party_id),
            SearchEntrySource(row.name, detail),
            row.name,
            detail=detail,
            names=tuple(names.get(party_id, ())),
            codes=tuple(dict.fromkeys(filter(None, codes))),
            text=join_details(*sorted(domains.get(party_id, ()))),
            facts=f"{row.short_name} {towns[row.city]} {row.postcode}{emails}",
            about=about,
            phones=tuple(phones.items()),
            email=row.email,
            rank=search_rank,
        )
    wards = select(Guardianship.guardian_id, Guardianship.minor_id).order_by(Guardianship.id.desc())
    for guardian_id, minor_id in dict(session.execute(wards).all()).items():
        if guardian_id not in members and minor_id in members:
            row = parties_by_id[guardian_id]
            detail = _("Legal guardian of {name}", name=parties_by_id[minor_id].name)
            yield SearchEntry(
                SearchGroup.PEOPLE,
                MemberRoute(minor_id),
                SearchEntrySource(row.name, detail),
                row.name,
                detail=detail,
                phones=_list_phones(row),
                email=row.email,
                rank=members[minor_id][1],
            )
    contact = Contact.__table__.c
    contacts = select(
        contact.organisation_id,
        contact.person_id,
        contact.function,
        contact.email,
        contact.phone,
        contact.since,
        contact.until,
    )
    for firm_id, person_id, function, email, phone, since, until in sorted(
        session.execute(contacts), key=lambda relation: (ranks[relation[1]], ranks[relation[0]])
    ):
        if firm_id not in members:
            continue
        row = parties_by_id[person_id]
        firm = parties_by_id[firm_id]
        number, search_rank = members[firm_id]
        has_left = until is not None and until < today
        is_coming = since is not None and since > today
        when = _("former contact") if has_left else until and _("until {day}", day=format_short_day_month(until, today))
        when = _("from {day} on", day=format_short_day_month(since, today)) if is_coming else when
        detail = join_details(function, firm.name, when)
        yield SearchEntry(
            SearchGroup.PEOPLE,
            MemberRoute(firm_id, person_id),
            SearchEntrySource(row.name, join_details(detail, number)),
            row.name,
            detail=detail,
            names=tuple(names.get(person_id, ())),
            facts=f"{function} {row.email if email else ''}",
            about=f"{firm.name} {towns[firm.city]} contact",
            phones=_list_phones(row, phone),
            email=email or row.email,
            rank=max(search_rank, SearchRank.FORMER) if has_left or is_coming else search_rank,
        )


def _list_phones(row: Any, work_phone: str = "") -> tuple[tuple[str, str], ...]:
    labels: dict[str, str] = {}
    for number in (row.mobile, work_phone, row.phone):
        if number:
            is_mobile = number == row.mobile or number.startswith(("+336", "+337"))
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
