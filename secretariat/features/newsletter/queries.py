"""Load a weekly issue of the newsletter, with its blocks, tenders and newcomers."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime, timedelta
from hashlib import sha256
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.db.statement_cache import find_record_by
from secretariat.features.association import queries as association_queries
from secretariat.features.association.queries import load_member_kind
from secretariat.features.association.template_queries import load_template_body, load_template_subject
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import UNSENT_STATES, MessageState
from secretariat.features.mail.text.template_engine import render_subject
from secretariat.features.members.models import CompetenceDomain, Party
from secretariat.features.members.queries.consents import load_consent_states
from secretariat.features.members.rules.members import Purpose
from secretariat.features.newsletter.audience import Audience, load_join_dates, load_newsletter_audience
from secretariat.features.newsletter.models import Issue, IssueBlock, Tender
from secretariat.features.newsletter.programme import find_next_public_date, iter_cancelled_titles, load_programme
from secretariat.features.newsletter.rows import BlockRow, IssueDetail, Newcomer, TenderRow
from secretariat.features.newsletter.rules import (
    PROGRAMME_HORIZON,
    STANDARD_BLOCKS,
    BlockKind,
    IssueState,
    get_block_row_id,
    monday_of_week,
    standard_block_id,
)
from secretariat.features.newsletter.text import NEWSLETTER

_ACTIVE_EDIT_WINDOW = timedelta(minutes=5)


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
            is_last_weeks=issue.week < week or block.version == 1,  # a block starts as a copy of last week's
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
    greeting = load_template_body(session, NEWSLETTER.name)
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
    recent = [id_ for id_, joined_on in load_join_dates(session, on).items() if joined_on > since and id_ in agreed]
    query = select(Party.id, Party.name, Party.city).where(Party.id.in_(recent)).order_by(Party.sort_key)
    return tuple(
        Newcomer(
            party_id=party_id,
            name=name,
            city=city,
            domains=tuple(domain for id_, domain in names.items() if id_ in readers.domains.get(party_id, ())),
        )
        for party_id, name, city in session.execute(query)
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
    subject = _render_issue_subject(session, issue, week)

    return IssueDetail(
        week=week,
        subject=subject,
        state=_get_issue_state(issue, sent),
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


def _render_issue_subject(session: Session, issue: Issue | None, week: date) -> str:
    """Render the issue's own subject, or else the template's."""
    association = association_queries.load_association_detail(session).name
    template = (issue.subject if issue else "") or load_template_subject(session, NEWSLETTER.name)
    return render_subject(template, {"association": association, "week": str(week.isocalendar().week)})


def _get_issue_state(issue: Issue | None, mailing: Mailing | None) -> IssueState:
    if mailing is not None:
        return IssueState.SENT
    if issue is not None and issue.is_skipped:
        return IssueState.SKIPPED
    return IssueState.DRAFT


def _count_unsent_messages(session: Session, mailing_id: int) -> int:
    query = select(func.count(Message.id)).where(Message.mailing_id == mailing_id, Message.state.in_(UNSENT_STATES))
    return session.execute(query).scalar_one()
