"""Load the chapters of a report, and write the lists of its automatic chapters as Markdown."""

from __future__ import annotations

import operator
import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import date, datetime
from itertools import takewhile
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _, document_language, ngettext, pgettext
from secretariat.core.locale_formatting import NO_BREAK, format_date, format_day_month, format_list, format_number
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.core.text_normalization import normalize
from secretariat.db.attachments import load_attachment_content
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.mandates import load_committee_rows, load_mandates_in_office
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    JOINABLE_KINDS,
    PROTOCOL_ORDER,
    CommitteeKind,
    MandateFunction,
)
from secretariat.features.events.models import Event
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import Gender, infer_gender
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ChapterSource
from secretariat.features.reports.models import ReportChapter, ReportPhoto, ReportVersion
from secretariat.features.reports.queries.counted_records import HeldEvent, load_held_events, load_participations
from secretariat.features.reports.queries.figure_builders import ReportContext, group_by_key
from secretariat.features.reports.queries.figures import count_actions
from secretariat.features.reports.rows import ReportChapterRow, ReportPhotoRow
from secretariat.features.reports.rules import FIGURES_CHAPTER, PRESIDENT_CHAPTER, ReportCard, is_own_chapter
from secretariat.features.reports.text import (
    format_bullets,
    format_entry,
    format_event_kind_plural,
    format_participations,
)
from secretariat.features.tasks.models import Objective, Task

_MAX_LISTED_TITLES = 25  # beyond that, events are grouped by kind
_MAX_LISTED_DATES = 4  # beyond that, a repeated event is counted


def format_events_held(context: ReportContext, span: AccountingPeriod) -> str:
    """List the events held by name and date, a repeated event once."""
    events = load_held_events(context.session, span, context.now)
    present = Counter(entry.event.id for entry in load_participations(context.session, span, context.now))

    def format_attendance(held: Sequence[HeldEvent]) -> str:
        counts = [present[event.id] for event in held if present[event.id]]
        if not counts:
            return ""
        if len(held) == 1:
            return ngettext("{count} person present", "{count} people present", counts[0])
        mean = round(sum(counts) / len(counts))
        return ngettext("{count} person present on average", "{count} people present on average", mean)

    if len(series := _group_by_title(events)) <= _MAX_LISTED_TITLES:
        return format_bullets(
            format_entry(held[0].title, _format_dates(held), note=format_attendance(held)) for held in series
        )
    paragraphs = []
    for held in sorted(group_by_key(events, lambda event: event.kind).values(), key=len, reverse=True):
        total = sum(present[event.id] for event in held)
        counts = (ngettext("{count} event", "{count} events", len(held)), format_participations(total) if total else "")
        kind = format_event_kind_plural(held[0].kind, held[0].kind_name)
        series = _group_by_title(held)
        titles = _shorten_titles([same[0].title for same in series], kind)
        separator = " · " if any("," in title for title in titles) else ", "
        names = separator.join(f"{title} ({_format_dates(same)})" for title, same in zip(titles, series, strict=True))
        heading = format_entry(kind, note=", ".join(filter(None, counts)))
        paragraphs.append(f"{heading}. {escape_markdown_inline(names.replace(' :', NO_BREAK + ':'))}.")
    return "\n\n".join(paragraphs)


def _shorten_titles(titles: Sequence[str], kind: str) -> list[str]:
    """Remove the opening words that all titles share, if they name the kind; « Club : » stays on the first title."""
    words = [title.split() for title in titles]
    shared = list(takewhile(lambda column: len(set(column)) == 1, zip(*(title[:-1] for title in words), strict=False)))
    prefix = " ".join(column[0] for column in shared)
    rests = [" ".join(title[len(shared) :]) for title in words]
    if len(titles) > 1 and prefix.endswith(":"):
        return [titles[0], *rests[1:]]
    singulars = ([word.removesuffix("s") for word in re.findall(r"\w+", normalize(text))] for text in (prefix, kind))
    names_the_kind = len(titles) > 1 and operator.eq(*singulars)
    return (
        rests if names_the_kind and not any(rest[0].islower() or rest[0].isdigit() for rest in rests) else list(titles)
    )


def _group_by_title(events: Iterable[HeldEvent]) -> list[list[HeldEvent]]:
    return list(group_by_key(events, lambda event: normalize(event.title)).values())


def _format_dates(events: Sequence[HeldEvent]) -> str:
    if len(events) <= _MAX_LISTED_DATES:
        return _format_days(event.held_on for event in events)
    return _(
        "{count} sessions, from {first} to {last}",
        count=format_number(len(events)),
        first=_format_day(events[0].held_on),
        last=_format_day(events[-1].held_on),
    )


def _format_days(days: Iterable[date]) -> str:
    return format_list([_format_day(day) for day in dict.fromkeys(days)])


def _format_day(day: date) -> str:
    return format_day_month(day).replace(" ", NO_BREAK)


def list_actions(context: ReportContext, span: AccountingPeriod) -> str:
    """List the planned actions that were completed, by objective."""
    lines = next(count_actions(context, span)).lines
    objectives: dict[Any, str] = dict(context.session.execute(select(Task.id, Objective.title).join(Objective)).all())
    groups = group_by_key(lines, lambda line: objectives.get(line.lead_id, ""))
    parts = []
    for objective, done in sorted(groups.items(), key=lambda group: bool(group[0])):
        parts.append(format_entry(_("Objective: {title}", title=objective)) if objective else "")
        parts.append(format_bullets(escape_markdown_inline(line.label) for line in done))
    return "\n\n".join(filter(None, parts))


def list_commissions(context: ReportContext, span: AccountingPeriod) -> str:
    """List the commissions, clubs and committees that had members or met, with the people who lead them."""
    session = context.session
    meeting_days = _load_meeting_days(context.session, span)
    held_ids = {event.id for event in load_held_events(session, span, context.now)}
    organised = session.execute(select(Event.id, Event.body_id).where(Event.body_id.is_not(None)))
    event_counts = Counter(body_id for event_id, body_id in organised if event_id in held_ids)
    entries = []
    for body in load_committee_rows(session, span.last_on):
        if body.kind not in JOINABLE_KINDS:
            continue
        seats = load_mandates_in_office(session, body.id, span.last_on)
        members = len(seats)
        meetings = len(meeting_days.get(body.id, ()))
        events = event_counts[body.id]
        counts = (
            ngettext("{count} group member", "{count} group members", members) if members else "",
            ngettext("{count} meeting", "{count} meetings", meetings) if meetings else "",
            ngettext("{count} event", "{count} events", events) if events else "",
        )
        leaders = [
            _("{name}: {value}", name=seat.title, value=_format_holder(seat))
            for seat in seats
            if seat.function is not MandateFunction.MEMBER and seat.person_id not in context.unpublished_ids
        ]
        if any(counts):
            entries.append(format_entry(body.name, ". ".join((", ".join(filter(None, counts)), *leaders)) + "."))
    return format_bullets(entries)


def list_governing_bodies(context: ReportContext, span: AccountingPeriod) -> str:
    """List the officers and board members of the period's last day, then the dates of the meetings held."""
    session = context.session
    meeting_days = _load_meeting_days(context.session, span)
    bodies = load_committee_rows(session, span.last_on)
    seats = [
        seat
        for body in bodies
        if body.kind in GOVERNING_KINDS
        for seat in load_mandates_in_office(session, body.id, span.last_on)
    ]
    seats.sort(
        key=lambda seat: (PROTOCOL_ORDER[seat.function], seat.body_kind is CommitteeKind.BOARD, seat.given_title)
    )
    # A person who sits on both bodies is listed once, with the highest office.
    people = [held[0] for held in group_by_key(seats, lambda seat: seat.person_id).values()]

    def get_label(seat: MandateRow) -> str:
        if seat.function is not MandateFunction.MEMBER:
            return seat.title
        if seat.body_kind is CommitteeKind.BOARD:
            return _("Other members of the board")
        return _("Other members of the bureau")

    entries = []
    for label, holders in group_by_key(people, get_label).items():
        names = [_format_holder(seat) for seat in holders if seat.person_id not in context.unpublished_ids]
        if names and (unnamed := len(holders) - len(names)):
            names.append(ngettext("{count} other person", "{count} other people", unnamed))
        if names:
            entries.append(format_entry(label, format_list(names)))
    meetings = [
        format_entry(body.name, _format_days(days))
        for body in bodies
        if body.kind not in JOINABLE_KINDS and (days := meeting_days.get(body.id))
    ]
    parts = [_("In office on {day}:", day=format_date(span.last_on)), format_bullets(entries)] if entries else []
    return "\n\n".join((*parts, *((_("Meetings held:"), format_bullets(meetings)) if meetings else ())))


def _format_holder(seat: MandateRow) -> str:
    return f"{seat.person} ({seat.organisation})" if seat.organisation else seat.person


def _load_meeting_days(session: Session, span: AccountingPeriod) -> dict[int | None, list[date]]:
    """Load the dates of the meetings held in a period, by committee id."""
    query = select(Meeting.body_id, Meeting.held_on).where(
        Meeting.state.in_(HELD_MEETING_STATES), Meeting.held_on.between(*span)
    )
    rows = group_by_key(session.execute(query.order_by(Meeting.held_on)), lambda row: row.body_id)
    return {body_id: [row.held_on for row in held] for body_id, held in rows.items()}


def _format_president_title(session: Session, on: date) -> str:
    """Title the opening chapter after the president's gender, or neutrally unless there is exactly one."""
    body_ids = session.scalars(select(Committee.id).where(Committee.kind.in_(GOVERNING_KINDS))).all()
    seats = [seat for body_id in body_ids for seat in load_mandates_in_office(session, body_id, on)]
    person_ids = {seat.person_id for seat in seats if seat.function is MandateFunction.PRESIDENT}
    if len(person_ids) == 1:
        gender = infer_gender(session.scalar(select(Party.civility).where(Party.id.in_(person_ids))) or "")
        if gender is Gender.WOMAN:
            return pgettext("feminine", "A word from the president")
        if gender is Gender.MAN:
            return _("A word from the president")
    return _("A word from the presidency")


_SOURCES = (
    ChapterSource(PRESIDENT_CHAPTER, N_("A word from the presidency"), None, order=0),
    ChapterSource("events", N_("The year’s events"), format_events_held, order=10, card=ReportCard.KINDS),
    ChapterSource("actions", N_("Actions completed"), list_actions, order=30),
    ChapterSource("commissions", N_("Commissions and working groups"), list_commissions, order=40),
    ChapterSource("bodies", N_("Life of the association"), list_governing_bodies, 60, ReportCard.MEETINGS),
    ChapterSource(FIGURES_CHAPTER, ReportCard.HEAD.label, None, order=100),
)


def list_chapter_sources(features: Collection[str] | None = None) -> dict[str, ChapterSource]:
    """Return the standard chapters by key, in default order: those of all features, or only of the given ones."""
    contributions = REPORT_FIGURES.all() if features is None else REPORT_FIGURES.enabled(features)
    sources = (*_SOURCES, *(source for contribution in contributions for source in contribution.chapters))
    return {source.key: source for source in sorted(sources, key=lambda source: source.order)}


def load_chapter_records(session: Session, version: ReportVersion | None) -> list[ReportChapter]:
    """Load a version's stored chapters in order. A report in which nothing was written has none."""
    if version is None:
        return []
    query = select(ReportChapter).where(ReportChapter.report_id == version.id)
    return list(session.scalars(query.order_by(ReportChapter.position, ReportChapter.id)))


def load_chapter_photos(session: Session, chapter: ReportChapter) -> Sequence[ReportPhoto]:
    return session.scalars(
        select(ReportPhoto).where(ReportPhoto.chapter_id == chapter.id).order_by(ReportPhoto.id)
    ).all()


@document_language()
def load_chapters(
    session: Session, now: datetime, version: ReportVersion | None, span: AccountingPeriod
) -> tuple[ReportChapterRow, ...]:
    """Load a report's chapters in order: a draft's lists follow the data, a frozen version's are read from storage.

    A draft leaves out the chapters of features that are switched off. A version frozen before reports had chapters has
    only its figures.
    """
    records = {row.key: row for row in load_chapter_records(session, version)}
    all_sources = list_chapter_sources()

    def build_row(key: str, default_title: str, listing: str) -> ReportChapterRow:
        source = all_sources.get(key)
        record = records.get(key)
        row = ReportChapterRow(key=key, default_title=default_title, listing=listing, card=source and source.card)
        if record is None:
            return row
        photos = tuple(
            ReportPhotoRow(photo.id, photo.caption, load_attachment_content(session, photo.digest))
            for photo in load_chapter_photos(session, record)
        )
        return replace(row, title=record.title, text=record.text, is_included=record.is_included, photos=photos)

    if version is not None and version.frozen_at is not None:
        return tuple(
            build_row(key, record.frozen_title, record.frozen_listing)
            for key, record in records.items()
            if record.frozen_listing is not None
        ) or (build_row(FIGURES_CHAPTER, _(ReportCard.HEAD.label), ""),)
    context = ReportContext(session, now)
    rows = []
    sources = list_chapter_sources(context.features)
    for key in dict.fromkeys((*records, *sources)):
        if is_own_chapter(key):
            rows.append(build_row(key, "", ""))
        elif key == PRESIDENT_CHAPTER:
            rows.append(build_row(key, _format_president_title(session, span.last_on), ""))
        elif (source := sources.get(key)) is not None:
            rows.append(build_row(key, _(source.title), source.write_list(context, span) if source.write_list else ""))
    return tuple(rows)
