"""Load the current state of a weekly newsletter issue."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from hashlib import sha256
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.db.change_journal import journal_change, journal_entry, load_journal_history
from secretariat.db.statement_cache import find_record_by
from secretariat.features.association import queries as association_queries
from secretariat.features.association.queries import load_member_kind
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.events import load_event_rows
from secretariat.features.events.rules.events import OCCUPYING_STATES, EventState, EventStatus, RegistrationState
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import UNSENT_STATES, MessageState
from secretariat.features.mail.text.template_engine import render_subject
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.members_to_convene import load_convened_ids
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.members.models import CompetenceDomain, Contact, Party, PartyDomain
from secretariat.features.members.queries.addressees import (
    AddressBook,
    FamilyDirectory,
    load_addressees,
)
from secretariat.features.members.queries.consents import load_consent_states
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import ContactRoleKind, Purpose, State
from secretariat.features.newsletter.models import Issue, IssueBlock, Tender
from secretariat.features.newsletter.rows import BlockRow, IssueDetail, Newcomer, NewsletterProgrammeLine, TenderRow
from secretariat.features.newsletter.rules import (
    PROGRAMME_HORIZON,
    SECOND_PARENT_PURPOSE,
    STANDARD_BLOCKS,
    BlockKind,
    IssueState,
    get_block_row_id,
    monday_of_week,
    standard_block_id,
)
from secretariat.features.newsletter.text import NEWSLETTER

_ADDRESSED_TO = (ContactRoleKind.COMMUNICATION, ContactRoleKind.CONVOCATIONS)
_ANNOUNCED_EVENT_STATUSES = frozenset({EventStatus.OPEN, EventStatus.FULL})
_UPCOMING_MEETING_STATES = (MeetingState.DRAFT, MeetingState.CONVENED)
_CALLED_OFF_STATES = (EventState.CANCELLED, EventState.POSTPONED)
_YEAR = timedelta(days=365)
_ACTIVE_EDIT_WINDOW = timedelta(minutes=5)


@dataclass(frozen=True, slots=True, kw_only=True)
class Audience:
    """Hold the newsletter's readers on a date and the ids of their competence domains.

    ``subscribed_contacts`` maps each person who subscribed individually to the member they work for. ``refusing`` holds
    the members who opted out, and ``without_tenders`` the parties who opted out of tenders.
    """

    members: frozenset[int]
    subscribed_contacts: Mapping[int, int]
    refusing: frozenset[int]
    without_tenders: frozenset[int]
    domains: Mapping[int, frozenset[int]]

    @property
    def readers(self) -> frozenset[int]:
        return self.members | self.subscribed_contacts.keys()

    @property
    def without_domains(self) -> frozenset[int]:
        """Return the ids of the members without a competence domain, whom no call for tenders can reach."""
        return frozenset(party_id for party_id in self.members if not self.domains.get(party_id))

    def domains_of(self, party_id: int) -> frozenset[int]:
        """Return the ids of a reader's competence domains. A contact has those of the employer."""
        return self.domains.get(self.subscribed_contacts.get(party_id, party_id), frozenset())

    def find_tender_readers(self, domain_ids: Collection[int]) -> frozenset[int]:
        """Return the ids of the readers who accept calls for tenders and have one of these domains, if any."""
        return frozenset(
            party_id
            for party_id in self.readers - self.without_tenders
            if not domain_ids or not self.domains_of(party_id).isdisjoint(domain_ids)
        )


def _load_join_dates(session: Session, on: date) -> dict[int, date]:
    """Load by party id when the active members of a date joined. Those who joined for next season read it already."""
    join_dates = {}
    for party_id, member in load_members_on(session, on).items():
        joined_on = member.joined_on or date.min
        if member.state is State.ACTIVE and not member.is_archived and joined_on <= on:
            join_dates[party_id] = joined_on
    return join_dates


def load_newsletter_audience(session: Session, on: date) -> Audience:
    """Load the newsletter's readers, opt-outs and competence domains on a date."""
    members = frozenset(_load_join_dates(session, on))
    consent_states = load_consent_states(session, Purpose.NEWSLETTER)
    opted_out = {party_id for party_id, agrees in consent_states.items() if not agrees}
    if opted_out:  # an address that unsubscribed gets no newsletter for a spouse or a child either
        opted_out |= FamilyDirectory(session, on).find_mailbox_borrowers(opted_out)
    refusing = members & opted_out

    domains: dict[int, set[int]] = defaultdict(set)
    for party_id, domain_id in session.execute(select(PartyDomain.party_id, PartyDomain.domain_id)):
        domains[party_id].add(domain_id)

    # Somebody who subscribed without being a member reads it as the contact of a member.
    subscribed_contacts = {}
    if agreed := {party_id for party_id, agrees in consent_states.items() if agrees} - members:
        works_for = select(Contact.person_id, Contact.organisation_id).where(
            Contact.person_id.in_(agreed), Contact.until.is_(None) | (Contact.until >= on)
        )
        subscribed_contacts = {person: member for person, member in session.execute(works_for) if member in members}

    return Audience(
        members=members - refusing,
        subscribed_contacts=subscribed_contacts,
        refusing=refusing,
        without_tenders=frozenset(
            party_id for party_id, agrees in load_consent_states(session, Purpose.TENDERS).items() if not agrees
        ),
        domains={party_id: frozenset(domain_ids) for party_id, domain_ids in domains.items()},
    )


def load_newsletter_recipients(session: Session, on: date, audience: Audience) -> dict[int, MemberAddressee]:
    """Load the name and address of each reader, by party id.

    An organisation is addressed through its communication contact if it has one.
    """
    recipients = load_addressees(session, on, _ADDRESSED_TO, audience.members)
    for party_id, agrees in load_consent_states(session, SECOND_PARENT_PURPOSE).items():
        child = recipients.get(party_id)
        if not agrees and child and child.family:
            recipients[party_id] = replace(child, family=replace(child.family, second_parent_email=""))

    if not audience.subscribed_contacts:
        return recipients
    ids = {*audience.subscribed_contacts, *audience.subscribed_contacts.values()}
    parties = {party.id: party for party in session.scalars(select(Party).where(Party.id.in_(ids)))}
    book = AddressBook(session, on, ids)
    for person_id, member_id in audience.subscribed_contacts.items():
        recipients[person_id] = book.find_reader(parties[person_id], employer=parties[member_id])
    return recipients


def load_programme(
    session: Session, first: date, now: datetime, left_out: Collection[str], ahead: timedelta = PROGRAMME_HORIZON
) -> tuple[NewsletterProgrammeLine, ...]:
    """Load the events and meetings from ``first`` to ``first + ahead``, earliest first.

    Lines whose key is in ``left_out`` are marked as not chosen.
    """
    last = first + ahead
    lines = []
    for event in load_event_rows(session, first, last, now=now):
        if event.status in _ANNOUNCED_EVENT_STATUSES and event.starts_on >= first:
            key = _build_event_key(event.id)
            line = NewsletterProgrammeLine(
                key=key,
                event_id=event.id,
                on=event.starts_on,
                at=event.starts_at.time(),
                title=event.title,
                is_chosen=key not in left_out,
            )
            lines.append(line)

    coming = select(Meeting).where(Meeting.held_on.between(first, last), Meeting.state.in_(_UPCOMING_MEETING_STATES))
    for meeting in session.scalars(coming):
        key = _build_meeting_key(meeting.id)
        line = NewsletterProgrammeLine(
            key=key,
            meeting_id=meeting.id,
            on=meeting.held_on,
            at=meeting.starts,
            title=meeting.title,
            is_chosen=key not in left_out,
            is_for_all=meeting.kind in ASSEMBLIES,
        )
        lines.append(line)

    return tuple(sorted(lines, key=lambda line: (line.on, line.at or time.min, line.title)))


def _build_event_key(event_id: int) -> str:
    return f"event:{event_id}"


def _build_meeting_key(meeting_id: int) -> str:
    return f"meeting:{meeting_id}"


def find_next_public_date(session: Session, after: date, now: datetime) -> date | None:
    """Return the date of the first event or general assembly in the year from ``after``, or None."""
    return next((line.on for line in load_programme(session, after, now, (), _YEAR) if line.is_for_all), None)


def iter_cancelled_titles(session: Session, first: date, since: datetime) -> Iterator[str]:
    """Yield the titles of upcoming events and meetings that were cancelled or postponed since an instant."""
    last = first + PROGRAMME_HORIZON
    events = select(Event.title, Event.starts_at).where(Event.state.in_(_CALLED_OFF_STATES), Event.changed_at >= since)
    yield from (
        title
        for title, starts_at in session.execute(events.order_by(Event.starts_at))
        if first <= starts_at.date() <= last
    )

    cancelled = select(Meeting).where(Meeting.state == MeetingState.CANCELLED, Meeting.held_on.between(first, last))
    for meeting in session.scalars(cancelled.order_by(Meeting.held_on)).all():
        changes = load_journal_history(session, table=Meeting.__tablename__, row_id=meeting.id)
        if any(change.at >= since and Meeting.state.key in change.changed for change in changes):
            yield meeting.title


def load_convened_by_meeting(
    session: Session, lines: Collection[NewsletterProgrammeLine]
) -> Mapping[str, frozenset[int]]:
    """Load the ids of the parties convened to each meeting of the programme, by line key."""
    ids = [line.meeting_id for line in lines if line.meeting_id is not None]
    meetings = session.scalars(select(Meeting).where(Meeting.id.in_(ids))).all()
    return {_build_meeting_key(meeting.id): load_convened_ids(session, meeting) for meeting in meetings}


def load_programme_registrations(
    session: Session, lines: Collection[NewsletterProgrammeLine]
) -> Mapping[int, Mapping[str, Mapping[str, bool]]]:
    """Load the registrations for the programme's events as ``{party id: {line key: {name: has place}}}``.

    The flag is False for a person on the waiting list.
    """
    ids = [line.event_id for line in lines if line.event_id is not None]
    states = OCCUPYING_STATES | {RegistrationState.WAITING}
    query = select(Registration).where(Registration.event_id.in_(ids), Registration.state.in_(states))

    registrations: dict[int, dict[str, dict[str, bool]]] = defaultdict(lambda: defaultdict(dict))
    for row in session.scalars(query.order_by(Registration.id)):
        key = _build_event_key(row.event_id)
        for party_id in filter(None, (row.organisation_id, row.person_id)):
            registrations[party_id][key][row.name] = row.state is not RegistrationState.WAITING
    return registrations


def find_issue(session: Session, week: date) -> Issue | None:
    """Return the stored issue of the week starting on Monday ``week``, or None."""
    return find_record_by(session, Issue.week, week)


def find_latest_issue(session: Session, week: date) -> Issue | None:
    """Return the most recent stored issue up to and including ``week``, or None."""
    return session.scalar(select(Issue).where(Issue.week <= week).order_by(Issue.week.desc()).limit(1))


def find_issue_mailing(session: Session, *conditions: ColumnElement[bool]) -> Mailing | None:
    """Return the latest sent or queued mailing of the issues that match the conditions, or None.

    Mailings whose messages were all withdrawn are ignored.
    """
    active_messages = select(Message.id).where(
        Message.mailing_id == Mailing.id, Message.state != MessageState.WITHDRAWN
    )
    query = (
        select(Mailing).join(Issue, Issue.id == Mailing.about_id).where(Mailing.kind == NEWSLETTER.name, *conditions)
    )
    return session.scalar(query.where(active_messages.exists()).order_by(Mailing.id.desc()).limit(1))


def find_current_issue_week(session: Session, today: date) -> date:
    """Return the Monday of the issue to display.

    This is the current week, unless its issue is sent or skipped and the next issue has been started.
    """
    week = monday_of_week(today)
    following = week + timedelta(weeks=1)
    present = find_issue(session, week)
    is_over = present is not None and (
        present.is_skipped or find_issue_mailing(session, Issue.id == present.id) is not None
    )
    return following if is_over and find_issue(session, following) is not None else week


def compute_issue_stamp(detail: IssueDetail) -> str:
    """Return the week and a digest of its announcements, which changes when one is added or cancelled."""
    announcements = (
        detail.chosen_dates,
        [(tender.title, tender.answer_by, tender.domains) for tender in detail.tenders],
    )
    return f"{detail.week} {sha256(repr(announcements).encode()).hexdigest()}"


def parse_stamp_week(stamp: str) -> date:
    """Return the week of a stamp from :func:`compute_issue_stamp`, which is all that ``mail`` hands back."""
    week, _space, _digest = stamp.partition(" ")
    return date.fromisoformat(week)


def load_block_rows(
    session: Session, week: date, *, workstation: str = "", now: datetime | None = None
) -> tuple[BlockRow, ...]:
    """Load the ordered blocks of an issue. An unedited issue inherits the previous one's standard blocks.

    With ``now``, also report who is editing each block on another workstation.
    """
    issue = find_latest_issue(session, week)
    has_tenders = load_member_kind(session).has_organisations

    if issue is None:
        return _load_default_blocks(session, has_tenders=has_tenders)

    query = select(IssueBlock).where(IssueBlock.issue_id == issue.id).order_by(IssueBlock.position, IssueBlock.id)
    blocks = [block for block in session.scalars(query) if issue.week == week or block.kind in STANDARD_BLOCKS]
    editors = {}
    if now and issue.week == week:
        editors = _find_active_editors(session, {block.id for block in blocks}, workstation, now)

    rows = tuple(
        copy_fields(
            BlockRow,
            block,
            id=get_block_row_id(block.kind, block.id),
            is_last_weeks=issue.week < week or block.version == 1,
            typed_by=editors.get(block.id, ""),
        )
        for block in blocks
    )

    if has_tenders and issue.week < week and all(row.kind is not BlockKind.TENDERS for row in rows):
        # The association had only persons when the last issue was written.
        tenders = BlockKind.TENDERS
        rows += (BlockRow(id=standard_block_id(tenders), kind=tenders, is_on=True, text="", is_last_weeks=True),)
    return rows


def _load_default_blocks(session: Session, *, has_tenders: bool) -> tuple[BlockRow, ...]:
    """Load the blocks of the first issue."""
    greeting = association_queries.load_template_body(session, NEWSLETTER.name)
    return tuple(
        BlockRow(
            id=standard_block_id(kind),
            kind=kind,
            is_on=kind is not BlockKind.NEWCOMERS,
            text=greeting if kind is BlockKind.GREETING else "",
            is_last_weeks=True,
        )
        for kind in STANDARD_BLOCKS
        if kind is not BlockKind.TENDERS or has_tenders
    )


def _find_active_editors(session: Session, ids: Collection[int], workstation: str, now: datetime) -> dict[int, str]:
    """Return who changed each block on another workstation in the last five minutes, by block id."""
    entry = journal_entry.c
    change = journal_change.c
    recent = (
        select(change.first_id, entry.actor)
        .join(journal_change, change.entry_id == entry.id)
        .where(
            entry.at >= now - _ACTIVE_EDIT_WINDOW,
            entry.seat != workstation,
            change.table_name == IssueBlock.__tablename__,
        )
        .where(change.operation == "update", change.first_id.in_(ids))
        .order_by(entry.id)
    )
    return {row.first_id: row.actor for row in session.execute(recent)}


def load_domain_names(session: Session) -> dict[int, str]:
    """Load the names of the competence domains by id, in alphabetical order."""
    query = select(CompetenceDomain.id, CompetenceDomain.name).order_by(CompetenceDomain.folded_name)
    return {row.id: row.name for row in session.execute(query)}


def load_open_tenders(session: Session, on: date, readers: Audience) -> tuple[TenderRow, ...]:
    """Load the calls for tenders still open on a date with their reader counts, nearest deadline first."""
    names = load_domain_names(session)
    query = select(Tender).where(Tender.answer_by.is_(None) | (Tender.answer_by >= on))
    rows = [
        copy_fields(
            TenderRow,
            tender,
            domains=tuple(name for id_, name in names.items() if id_ in tender.domain_ids),
            is_for_all=not tender.domain_ids,
            reader_count=len(readers.find_tender_readers(tender.domain_ids)),
        )
        for tender in session.scalars(query.order_by(Tender.id))
    ]
    return tuple(sorted(rows, key=lambda tender: tender.answer_by or date.max))


def load_newcomers(session: Session, since: date, on: date, readers: Audience) -> tuple[Newcomer, ...]:
    """Load the active members who joined after ``since`` and consented to publication, sorted by name."""
    agreed = {party_id for party_id, agrees in load_consent_states(session, Purpose.PUBLICATION).items() if agrees}
    names = load_domain_names(session)
    recent = [id_ for id_, joined_on in _load_join_dates(session, on).items() if joined_on > since and id_ in agreed]
    query = select(Party.id, Party.name, Party.city).where(Party.id.in_(recent)).order_by(Party.sort_key)
    return tuple(
        Newcomer(
            party_id=party_id,
            name=name,
            city=city,
            domains=tuple(domain for id_, domain in names.items() if id_ in readers.domains.get(party_id, ())),
        )
        for party_id, name, city in session.execute(query)
        if party_id in agreed
    )


def load_issue_detail(
    session: Session, week: date, now: datetime, *, workstation: str = "", readers: Audience | None = None
) -> IssueDetail:
    """Load a week's issue with its blocks, programme, tenders and reader counts.

    A sent issue is computed as of its sending time.
    """
    zone = ZoneInfo(association_queries.load_time_zone(session))
    latest = find_latest_issue(session, week)
    issue = latest if latest is not None and latest.week == week else None
    sent = find_issue_mailing(session, Issue.week == week)

    as_of = (sent.created_at if sent else now).astimezone(zone)
    today = as_of.date()
    first = max(today + timedelta(days=1), week)  # today's events may be over when the letter is read

    readers = readers or load_newsletter_audience(session, today)
    previous_mailing = find_issue_mailing(session, Issue.week < week)
    since = previous_mailing.created_at.astimezone(zone) if previous_mailing else as_of - PROGRAMME_HORIZON
    coming = load_programme(session, first, as_of, latest.left_out if latest else ())
    association = association_queries.load_association_detail(session).name

    if sent:
        state = IssueState.SENT
    elif issue and issue.is_skipped:
        state = IssueState.SKIPPED
    else:
        state = IssueState.DRAFT

    template = (issue.subject if issue else "") or association_queries.load_template_subject(session, NEWSLETTER.name)
    return IssueDetail(
        week=week,
        subject=render_subject(template, {"association": association, "week": str(week.isocalendar().week)}),
        state=state,
        sent_at=as_of if sent else None,
        mailing_id=sent.id if sent else None,
        unsent_count=_count_unsent_messages(session, sent.id) if sent else 0,
        blocks=load_block_rows(session, week, workstation=workstation, now=now),
        dates=coming,
        tenders=load_open_tenders(session, max(today, week), readers),
        newcomers=load_newcomers(session, since.date(), today, readers),
        reader_count=len(readers.readers),
        refusing_count=len(readers.refusing),
        without_domains_count=len(readers.without_domains),
        next_on=None if coming else find_next_public_date(session, first + PROGRAMME_HORIZON, as_of),
        dropped=() if sent else tuple(iter_cancelled_titles(session, first, max(since, as_of - timedelta(weeks=1)))),
    )


def _count_unsent_messages(session: Session, mailing_id: int) -> int:
    query = select(func.count(Message.id)).where(Message.mailing_id == mailing_id, Message.state.in_(UNSENT_STATES))
    return session.execute(query).scalar_one()
