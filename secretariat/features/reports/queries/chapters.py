"""Load the chapters of a report, and write the lists of its automatic chapters as Markdown."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import date, datetime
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
    attendance = Counter(entry.event.id for entry in load_participations(context.session, span, context.now))

    all_series = _group_by_title(events)
    if len(all_series) <= _MAX_LISTED_TITLES:
        return format_bullets(
            format_entry(series[0].title, _format_dates(series), note=_format_attendance(series, attendance))
            for series in all_series
        )

    largest_kinds_first = sorted(group_by_key(events, lambda event: event.kind).values(), key=len, reverse=True)
    return "\n\n".join(_format_kind_paragraph(of_kind, attendance) for of_kind in largest_kinds_first)


def _format_attendance(series: Sequence[HeldEvent], attendance: Counter[int]) -> str:
    """Give the attendance of one event, or the mean of a series; events without any attendance do not count."""
    counts = [attendance[event.id] for event in series if attendance[event.id]]
    if not counts:
        return ""
    if len(series) == 1:
        return ngettext("{count} person present", "{count} people present", counts[0])
    mean = round(sum(counts) / len(counts))
    return ngettext("{count} person present on average", "{count} people present on average", mean)


def _format_kind_paragraph(events: Sequence[HeldEvent], attendance: Counter[int]) -> str:
    """Describe the events of one kind: their totals, then each title with its dates."""
    counts = [ngettext("{count} event", "{count} events", len(events))]
    if total := sum(attendance[event.id] for event in events):
        counts.append(format_participations(total))
    kind = format_event_kind_plural(events[0].kind, events[0].kind_name)
    heading = format_entry(kind, note=", ".join(counts))

    all_series = _group_by_title(events)
    titles = _shorten_titles([series[0].title for series in all_series], kind)
    entries = [f"{title} ({_format_dates(series)})" for title, series in zip(titles, all_series, strict=True)]
    separator = " · " if any("," in title for title in titles) else ", "
    text = separator.join(entries).replace(" :", f"{NO_BREAK}:")
    return f"{heading}. {escape_markdown_inline(text)}."


def _shorten_titles(titles: Sequence[str], kind: str) -> list[str]:
    """Remove the opening words that all titles share, if they name the kind; « Club : » stays on the first title."""
    if len(titles) <= 1:
        return list(titles)

    split_titles = [title.split() for title in titles]
    shared_words = []
    for words in zip(*(title[:-1] for title in split_titles), strict=False):  # a title always keeps its last word
        if len(set(words)) > 1:
            break
        shared_words.append(words[0])
    prefix = " ".join(shared_words)
    rests = [" ".join(title[len(shared_words) :]) for title in split_titles]

    if prefix.endswith(":"):
        return [titles[0], *rests[1:]]
    if _split_in_singular(prefix) != _split_in_singular(kind):
        return list(titles)
    is_cut_mid_phrase = any(rest[0].islower() or rest[0].isdigit() for rest in rests)
    return list(titles) if is_cut_mid_phrase else rests


def _split_in_singular(text: str) -> list[str]:
    return [word.removesuffix("s") for word in re.findall(r"\w+", normalize(text))]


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


def format_actions_completed(context: ReportContext, span: AccountingPeriod) -> str:
    """List the planned actions that were completed, by objective."""
    lines = next(count_actions(context, span)).lines
    objectives: dict[Any, str] = dict(context.session.execute(select(Task.id, Objective.title).join(Objective)).all())
    groups = group_by_key(lines, lambda line: objectives.get(line.lead_id, ""))

    parts = []
    for objective in sorted(groups, key=bool):  # the actions without an objective come first
        if objective:
            parts.append(format_entry(_("Objective: {title}", title=objective)))
        parts.append(format_bullets(escape_markdown_inline(line.label) for line in groups[objective]))
    return "\n\n".join(filter(None, parts))


def format_commissions(context: ReportContext, span: AccountingPeriod) -> str:
    """List the commissions, clubs and committees that had members or met, with the people who lead them."""
    session = context.session
    meeting_days = _load_meeting_days(session, span)
    held_ids = {event.id for event in load_held_events(session, span, context.now)}
    organised = session.execute(select(Event.id, Event.body_id).where(Event.body_id.is_not(None)))
    event_counts = Counter(committee_id for event_id, committee_id in organised if event_id in held_ids)

    entries = []
    for committee in load_committee_rows(session, span.last_on):
        if committee.kind not in JOINABLE_KINDS:
            continue
        mandates = load_mandates_in_office(session, committee.id, span.last_on)
        counts = _format_counts(len(mandates), len(meeting_days.get(committee.id, ())), event_counts[committee.id])
        if not counts:
            continue

        leaders = [
            _("{name}: {value}", name=mandate.title, value=_format_holder(mandate))
            for mandate in mandates
            if mandate.function is not MandateFunction.MEMBER and mandate.person_id not in context.unpublished_ids
        ]
        entries.append(format_entry(committee.name, ". ".join((counts, *leaders)) + "."))
    return format_bullets(entries)


def _format_counts(member_count: int, meeting_count: int, event_count: int) -> str:
    counts = []
    if member_count:
        counts.append(ngettext("{count} group member", "{count} group members", member_count))
    if meeting_count:
        counts.append(ngettext("{count} meeting", "{count} meetings", meeting_count))
    if event_count:
        counts.append(ngettext("{count} event", "{count} events", event_count))
    return ", ".join(counts)


def format_governing_bodies(context: ReportContext, span: AccountingPeriod) -> str:
    """List the officers and board members of the period's last day, then the dates of the meetings held."""
    session = context.session
    meeting_days = _load_meeting_days(session, span)
    committees = load_committee_rows(session, span.last_on)
    mandates: list[MandateRow] = []
    for committee in committees:
        if committee.kind in GOVERNING_KINDS:
            mandates += load_mandates_in_office(session, committee.id, span.last_on)

    parts: list[str] = []
    if offices := _format_offices(context, mandates):
        parts += (_("In office on {day}:", day=format_date(span.last_on)), format_bullets(offices))

    meetings = [
        format_entry(committee.name, _format_days(meeting_days[committee.id]))
        for committee in committees
        if committee.kind not in JOINABLE_KINDS and committee.id in meeting_days
    ]
    if meetings:
        parts += (_("Meetings held:"), format_bullets(meetings))
    return "\n\n".join(parts)


def _format_offices(context: ReportContext, mandates: Iterable[MandateRow]) -> list[str]:
    """Return an entry for each office, in protocol order. Those who object to publication are only counted."""
    by_rank = sorted(
        mandates, key=lambda row: (PROTOCOL_ORDER[row.function], row.body_kind is CommitteeKind.BOARD, row.given_title)
    )
    # A person who sits on both bodies is listed once, with the highest office.
    highest = [of_person[0] for of_person in group_by_key(by_rank, lambda mandate: mandate.person_id).values()]

    entries = []
    for label, holders in group_by_key(highest, _format_office_label).items():
        names = [_format_holder(mandate) for mandate in holders if mandate.person_id not in context.unpublished_ids]
        if not names:
            continue
        if unnamed_count := len(holders) - len(names):
            names.append(ngettext("{count} other person", "{count} other people", unnamed_count))
        entries.append(format_entry(label, format_list(names)))
    return entries


def _format_office_label(mandate: MandateRow) -> str:
    if mandate.function is not MandateFunction.MEMBER:
        return mandate.title
    if mandate.body_kind is CommitteeKind.BOARD:
        return _("Other members of the board")
    return _("Other members of the bureau")


def _format_holder(mandate: MandateRow) -> str:
    return f"{mandate.person} ({mandate.organisation})" if mandate.organisation else mandate.person


def _load_meeting_days(session: Session, span: AccountingPeriod) -> dict[int | None, list[date]]:
    """Load the dates of the meetings held in a period, by committee id."""
    query = select(Meeting.body_id, Meeting.held_on).where(
        Meeting.state.in_(HELD_MEETING_STATES), Meeting.held_on.between(*span)
    )
    rows = group_by_key(session.execute(query.order_by(Meeting.held_on)), lambda row: row.body_id)
    return {body_id: [row.held_on for row in held] for body_id, held in rows.items()}


def _format_president_title(session: Session, on: date) -> str:
    """Title the opening chapter after the president's gender, or neutrally unless there is exactly one."""
    committee_ids = session.scalars(select(Committee.id).where(Committee.kind.in_(GOVERNING_KINDS))).all()
    mandates = [mandate for id_ in committee_ids for mandate in load_mandates_in_office(session, id_, on)]
    person_ids = {mandate.person_id for mandate in mandates if mandate.function is MandateFunction.PRESIDENT}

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
    ChapterSource("actions", N_("Actions completed"), format_actions_completed, order=30),
    ChapterSource("commissions", N_("Commissions and working groups"), format_commissions, order=40),
    ChapterSource("bodies", N_("Life of the association"), format_governing_bodies, order=60, card=ReportCard.MEETINGS),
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
        card = source.card if source else None
        row = ReportChapterRow(key=key, default_title=default_title, listing=listing, card=card)
        if record is None:
            return row

        photos = tuple(
            ReportPhotoRow(photo.id, photo.caption, load_attachment_content(session, photo.digest))
            for photo in load_chapter_photos(session, record)
        )
        return replace(row, title=record.title, text=record.text, is_included=record.is_included, photos=photos)

    if version is not None and version.frozen_at is not None:
        frozen_rows = tuple(
            build_row(key, record.frozen_title, record.frozen_listing)
            for key, record in records.items()
            if record.frozen_listing is not None
        )
        return frozen_rows or (build_row(FIGURES_CHAPTER, _(ReportCard.HEAD.label), ""),)

    context = ReportContext(session, now)
    rows = []
    sources = list_chapter_sources(context.features)
    for key in dict.fromkeys((*records, *sources)):
        if is_own_chapter(key):
            rows.append(build_row(key, "", ""))
        elif key == PRESIDENT_CHAPTER:
            rows.append(build_row(key, _format_president_title(session, span.last_on), ""))
        elif key in sources:
            source = sources[key]
            listing = source.write_list(context, span) if source.write_list else ""
            rows.append(build_row(key, _(source.title), listing))
    return tuple(rows)
