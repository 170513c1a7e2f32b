"""The letter of a week as it stands at this moment."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime, timedelta
from hashlib import sha256
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.base.fields import made_from
from secretariat.mailing.phrases.wordings import one_line
from secretariat.mailing.records import Mailing, Message
from secretariat.mailing.rules import MessageState
from secretariat.members.reads import joined
from secretariat.members.records import CompetenceDomain, Membership, Party
from secretariat.members.rules import Purpose, State
from secretariat.newsletter.phrases import NEWSLETTER
from secretariat.newsletter.reads.audience import Audience, audience, consents
from secretariat.newsletter.reads.programme import called_off, dates, next_date
from secretariat.newsletter.records import Issue, IssueBlock, Tender
from secretariat.newsletter.rows import BlockRow, IssueSheet, Newcomer, TenderRow
from secretariat.newsletter.rules import AHEAD, STANDING, BlockKind, IssueState, monday, standing_id
from secretariat.store.journal import journal_change, journal_entry
from secretariat.store.statements import record_with

_WORKING = timedelta(minutes=5)


def issue_of(session: Session, week: date) -> Issue | None:
    """What was written to the file of the letter of a week, if anything was."""
    return record_with(session, Issue.week, week)


def latest_issue(session: Session, week: date) -> Issue | None:
    """The same, or that of the last letter before."""
    return session.scalar(select(Issue).where(Issue.week <= week).order_by(Issue.week.desc()).limit(1))


def mailing_of(session: Session, *which: ColumnElement[bool]) -> Mailing | None:
    """The latest letter that left or waits to leave, of these issues; nothing of one that was held back."""
    is_there = select(Message.id).where(Message.mailing_id == Mailing.id, Message.state != MessageState.WITHDRAWN)
    query = select(Mailing).join(Issue, Issue.id == Mailing.about_id).where(Mailing.kind == NEWSLETTER.name, *which)
    return session.scalar(query.where(is_there.exists()).order_by(Mailing.id.desc()).limit(1))


def present_week(session: Session, today: date) -> date:
    """The week whose letter is shown: this one, until its letter is out of the way and the next one begun."""
    week = monday(today)
    following, present = week + timedelta(weeks=1), issue_of(session, week)
    is_over = present is not None and (present.is_skipped or mailing_of(session, Issue.id == present.id) is not None)
    return following if is_over and issue_of(session, following) is not None else week


def stamp_of(sheet: IssueSheet) -> str:
    """Return the week and a digest of its announcements, which changes when one is added or cancelled."""
    told = (sheet.chosen_dates, [(each.title, each.answer_by, each.domains) for each in sheet.tenders])
    return f"{sheet.week} {sha256(repr(told).encode()).hexdigest()}"


def block_rows(session: Session, week: date, *, seat: str = "", now: datetime | None = None) -> tuple[BlockRow, ...]:
    """The parts of the letter of a week in their order: until somebody changes one, those of the letter before.

    With ``now``, who works on them at another seat than this one is told.
    """
    issue = latest_issue(session, week)
    if issue is None:
        greeting = association_reads.wording(session, NEWSLETTER.name)
        return tuple(
            BlockRow(
                id=standing_id(kind),
                kind=kind,
                is_on=kind is not BlockKind.NEWCOMERS,
                text=greeting if kind is BlockKind.GREETING else "",
                is_last_weeks=True,
            )
            for kind in STANDING
        )
    query = select(IssueBlock).where(IssueBlock.issue_id == issue.id).order_by(IssueBlock.position, IssueBlock.id)
    blocks = [each for each in session.scalars(query) if issue.week == week or each.kind in STANDING]
    typing = _at_work(session, {each.id for each in blocks}, seat, now) if now and issue.week == week else {}
    return tuple(
        made_from(
            BlockRow,
            each,
            id=standing_id(each.kind) if each.kind in STANDING else each.id,
            is_last_weeks=issue.week < week or each.version == 1,
            typed_by=typing.get(each.id, ""),
        )
        for each in blocks
    )


def _at_work(session: Session, ids: Collection[int], seat: str, now: datetime) -> dict[int, str]:
    """Who changed which of these parts just now, at another seat."""
    entry, change = journal_entry.c, journal_change.c
    recent = (
        select(change.first_id, entry.actor)
        .join(journal_change, change.entry_id == entry.id)
        .where(entry.at >= now - _WORKING, entry.seat != seat, change.table_name == IssueBlock.__tablename__)
        .where(change.operation == "update", change.first_id.in_(ids))
        .order_by(entry.id)
    )
    return {row.first_id: row.actor for row in session.execute(recent)}


def domain_names(session: Session) -> dict[int, str]:
    """The domains of competence by id, in alphabetical order."""
    query = select(CompetenceDomain.id, CompetenceDomain.name).order_by(CompetenceDomain.folded_name)
    return {row.id: row.name for row in session.execute(query)}


def tender_rows(session: Session, on: date, readers: Audience) -> tuple[TenderRow, ...]:
    """The calls for tenders that can still be answered on a day, the nearest deadline first."""
    names = domain_names(session)
    query = select(Tender).where(Tender.answer_by.is_(None) | (Tender.answer_by >= on))
    rows = [
        made_from(
            TenderRow,
            each,
            domains=tuple(name for id_, name in names.items() if id_ in each.domain_ids),
            reader_count=len(readers.concerned(each.domain_ids)),
        )
        for each in session.scalars(query.order_by(Tender.id))
    ]
    return tuple(sorted(rows, key=lambda each: each.answer_by or date.max))


def newcomers(session: Session, since: date, on: date, readers: Audience) -> tuple[Newcomer, ...]:
    """The members who joined after a day and agreed to be published, in the order of names."""
    agreed = {party_id for party_id, agrees in consents(session, Purpose.PUBLICATION).items() if agrees}
    names = domain_names(session)
    recent = joined(on, Membership.party_id).where(Membership.state == State.ACTIVE, Membership.joined_on > since)
    query = select(Party.id, Party.name, Party.city).where(Party.id.in_(recent)).order_by(Party.sort_key)
    return tuple(
        Newcomer(
            party_id=party_id,
            name=name,
            city=city,
            domains=tuple(said for id_, said in names.items() if id_ in readers.domains.get(party_id, ())),
        )
        for party_id, name, city in session.execute(query)
        if party_id in agreed
    )


def issue_sheet(
    session: Session, week: date, now: datetime, *, seat: str = "", readers: Audience | None = None
) -> IssueSheet:
    """The letter of a week; one that was sent as it stood at that moment."""
    zone = ZoneInfo(association_reads.time_zone(session))
    latest = latest_issue(session, week)
    issue = latest if latest is not None and latest.week == week else None
    sent = mailing_of(session, Issue.week == week)
    at = (sent.created_at if sent else now).astimezone(zone)
    today = at.date()
    first = max(today + timedelta(days=1), week)  # what begins today may be over when the letter is read
    readers = readers or audience(session, today)
    before = mailing_of(session, Issue.week < week)
    since = before.created_at.astimezone(zone) if before else at - AHEAD
    coming = dates(session, first, at, latest.left_out if latest else ())
    association = association_reads.association_sheet(session).name
    state = IssueState.SENT if sent else IssueState.SKIPPED if issue and issue.is_skipped else IssueState.DRAFT
    template = (issue.subject if issue else "") or association_reads.subject(session, NEWSLETTER.name)
    return IssueSheet(
        week=week,
        subject=one_line(template, {"association": association, "week": str(week.isocalendar().week)}),
        state=state,
        sent_at=at if sent else None,
        mailing_id=sent.id if sent else None,
        blocks=block_rows(session, week, seat=seat, now=now),
        dates=coming,
        tenders=tender_rows(session, max(today, week), readers),
        newcomers=newcomers(session, since.date(), today, readers),
        reader_count=len(readers.readers),
        refusing_count=len(readers.refusing),
        without_domains_count=len(readers.without_domains),
        next_on=None if coming else next_date(session, first + AHEAD, at),
        dropped=() if sent else tuple(called_off(session, first, max(since, at - timedelta(weeks=1)))),
    )
