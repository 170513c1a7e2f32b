"""Reads the report of a year: a draft is counted anew, a frozen one is what was kept."""

from __future__ import annotations

from dataclasses import fields, replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row, time_zone
from secretariat.association.rules import MeetingKind, Territory
from secretariat.base.dates import add_months
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.i18n import N_, _
from secretariat.books.rules.periods import DAY, Span
from secretariat.events.records import Event
from secretariat.meetings.records import AgendaItem, Meeting, MeetingDocument
from secretariat.meetings.rules import ENDINGS
from secretariat.meetings.rules.subjects import Subject, subject_of, year_named
from secretariat.members.records import Party
from secretariat.reports.phrases import version_name, year_label
from secretariat.reports.phrases.sentences import proposed
from secretariat.reports.reads.counting import Ground
from secretariat.reports.reads.figures import count
from secretariat.reports.reads.participations import objecting, span_of
from secretariat.reports.records import ReportFigure, ReportText, ReportVersion
from secretariat.reports.rows import Assembly, Figure, Line, Report, ReportSheet, Sentence
from secretariat.reports.rules import SAID, Card

HEARS_REPORTS = (MeetingKind.ORDINARY, MeetingKind.MIXED)
_YEARS_OFFERED = 6


def day_of(session: Session, at: datetime) -> date:
    """Which day an instant is for the association."""
    return at.astimezone(ZoneInfo(time_zone(session))).date()


def year_holding(session: Session, day: date) -> int:
    """The association's year that a day belongs to."""
    return day.year - (day < span_of(session, day.year).first_on)


def versions_of(session: Session, year: int) -> list[ReportVersion]:
    """The first one first; only the last may be a draft. None until something was typed or frozen."""
    return list(session.scalars(select(ReportVersion).where(ReportVersion.year == year).order_by(ReportVersion.number)))


def is_whole(version: ReportVersion) -> bool:
    """Whether it is frozen, with all the days of its year."""
    return version.first_on is not None and version.last_on == Span.of_months(version.first_on, 12).last_on


def standing_version(session: Session, year: int) -> ReportVersion | None:
    """What stands for a year: the last whole version that an assembly approved; before any was, the last frozen."""
    frozen = [each for each in versions_of(session, year) if is_whole(each)]
    chosen = [each for each in frozen if each.approved_on is not None] or frozen
    return chosen[-1] if chosen else None


def begun_span(session: Session, year: int, today: date) -> Span:
    """The days of a year up to today. Raises ``Refusal`` for one that has not begun."""
    span = span_of(session, year)
    if today < span.first_on:
        raise Refusal(N_("{year} has not begun: choose this year or an earlier one."), year=year_label(span.first_on))
    return Span(span.first_on, min(span.last_on, today))


def counted_report(
    session: Session, now: datetime, year: int, compared_year: int | None = None, version: ReportVersion | None = None
) -> tuple[Report, dict[str, tuple[Line, ...]]]:
    """A year as it is counted now, with its lines: over the days of a frozen ``version``, with the words of a draft."""
    if version is not None and version.first_on and version.last_on:
        span, compared_year = Span(version.first_on, version.last_on), version.compared_year
    else:
        span = begun_span(session, year, day_of(session, now))
    compared_year = year - 1 if compared_year is None else compared_year
    if compared_year >= year:
        raise Refusal(N_("A year is compared with an earlier one: choose one before {year}."), year=year)
    ground = Ground(session, now, counts_managers=bool(version and version.counts_managers))
    figures, lines = count(ground, span, _earlier(span, year - compared_year))
    unwilling = objecting(session)
    persons = {f"firm:{id_}" for id_ in ground.parties if ground.is_person(id_) or id_ in unwilling}
    report = _report(session, year, span, compared_year, figures, version, persons & lines.keys())
    sentences = {card: Sentence(proposed(report, card)) for card in Card if card in SAID and report.of(card)}
    if version is not None and version.frozen_at is None:
        sentences |= _sentences(session, version)
    return replace(report, sentences=sentences), lines


def frozen_report(session: Session, version: ReportVersion) -> Report:
    """What a frozen version keeps; people are named as their records are today."""
    assert version.frozen_at and version.first_on and version.last_on and version.compared_year  # noqa: PT018
    query = select(*(getattr(ReportFigure, each.name) for each in fields(Figure)))
    found = session.execute(query.where(ReportFigure.report_id == version.id).order_by(ReportFigure.id))
    figures = [Figure(**row._mapping) for row in found]
    persons = {each.key for each in figures if each.indicator.card is Card.FIRMS and not each.name}
    if persons:
        names = {f"firm:{id_}": name for id_, name in session.execute(select(Party.id, Party.name))}
        gone = _("Record since deleted")
        figures = [replace(each, name=names.get(each.key, gone)) if each.key in persons else each for each in figures]
    span = Span(version.first_on, version.last_on)
    report = _report(session, version.year, span, version.compared_year, tuple(figures), version, persons)
    return replace(report, sentences=_sentences(session, version), frozen_on=day_of(session, version.frozen_at))


def report(
    session: Session, now: datetime, year: int, compared_year: int | None = None, number: int | None = None
) -> Report:
    """One version of a year's report, the latest unless told. Raises ``NotFound``, ``Refusal``."""
    version = _version(versions_of(session, year), year, number)
    if version is not None and version.frozen_at is not None:
        return frozen_report(session, version)
    return counted_report(session, now, year, compared_year, version)[0]


def report_sheet(
    session: Session, now: datetime, year: int | None, compared_year: int | None = None, number: int | None = None
) -> ReportSheet:
    """The same with all that its screen shows; of the year in hand unless one is named."""
    today = day_of(session, now)
    assembly = coming_assembly(session, today)
    year = year_in_hand(session, today) if year is None else year
    versions = versions_of(session, year)
    version = _version(versions, year, number)
    counted, lines = counted_report(session, now, year, compared_year, version)
    shown = frozen_report(session, version) if version is not None and version.frozen_at else counted
    kept, found = ({each.key: (each.value, each.whole or 0) for each in it.figures} for it in (shown, counted))
    return ReportSheet(
        report=shown,
        today=counted,
        lines=lines,
        changed=tuple(key for key in kept | found if kept.get(key, (0, 0)) != found.get(key, (0, 0))),
        years=_years(session, year, today),
        versions=tuple((each.number, each.frozen_at and day_of(session, each.frozen_at)) for each in versions)
        or ((1, None),),
        assembly=assembly if assembly is not None and assembly.year == year else None,
    )


def year_in_hand(session: Session, today: date) -> int:
    """That of the coming assembly; without one, last year for the six months in which its report is written."""
    this_year = year_holding(session, today)
    if (assembly := coming_assembly(session, today)) is not None and assembly.year <= this_year:
        return assembly.year
    return this_year - (today < add_months(span_of(session, this_year).first_on, 6))


def year_heard(session: Session, meeting: Meeting, item: AgendaItem | None = None) -> int:
    """The year that an assembly hears about, or one ``item`` of it: that which its agenda names, else that of the
    report joined to it, else the last one that ended before."""
    ended = year_holding(session, meeting.held_on) - 1
    query = select(AgendaItem).where(AgendaItem.meeting_id == meeting.id, AgendaItem.subject == Subject.ACTIVITY)
    items, began_on = [item] if item else session.scalars(query).all(), span_of(session, ended).first_on
    if named := [year for each in items if (year := year_named(each.title, began_on))]:
        return max(named)
    joined = joined_version(session, meeting)
    return joined.year if joined is not None else ended


def joined_version(session: Session, meeting: Meeting, year: int | None = None) -> ReportVersion | None:
    """The version that was joined to an assembly, or to its first call; of one year, if told."""
    ids = [meeting.id, *filter(None, [meeting.first_meeting_id])]
    query = select(ReportVersion).where(ReportVersion.meeting_id.in_(ids))
    query = query if year is None else query.where(ReportVersion.year == year)
    return session.scalar(query.order_by(ReportVersion.meeting_id.desc()).limit(1))


def report_document(session: Session, meeting_id: int) -> MeetingDocument | None:
    """The document of a meeting that is its activity report, expected or attached."""
    query = select(MeetingDocument).where(MeetingDocument.meeting_id == meeting_id).order_by(MeetingDocument.position)
    return next((each for each in session.scalars(query) if subject_of(each.title) is Subject.ACTIVITY), None)


def coming_assembly(session: Session, today: date) -> Assembly | None:
    """The next one that hears a report."""
    query = select(Meeting).where(Meeting.kind.in_(HEARS_REPORTS), Meeting.state.not_in(ENDINGS))
    meeting = session.scalar(query.where(Meeting.held_on >= today).order_by(Meeting.held_on, Meeting.id).limit(1))
    return None if meeting is None else assembly_of(session, meeting)


def assembly_of(session: Session, meeting: Meeting) -> Assembly:
    """What a meeting has of a report."""
    year = year_heard(session, meeting)
    version, document = joined_version(session, meeting, year), report_document(session, meeting.id)
    attached = document.file_name if document is not None and document.digest else ""
    is_ours = bool(version and version.first_on and attached == f"{version_name(version.first_on, version.number)}.pdf")
    return Assembly(
        id=meeting.id,
        held_on=meeting.held_on,
        year=year,
        is_joined=is_ours and version is not None and version.assembly_on == meeting.held_on,
        other_file="" if is_ours else attached,
    )


def _earlier(span: Span, years: int) -> Span:
    """The same days so many years before; to the end of its month where the period ends with one."""
    ends_a_month = (span.last_on + DAY).day == 1
    last = add_months(span.last_on + DAY, -12 * years) - DAY if ends_a_month else add_months(span.last_on, -12 * years)
    return Span(add_months(span.first_on, -12 * years), last)


def _version(versions: list[ReportVersion], year: int, number: int | None) -> ReportVersion | None:
    if number is None or (number == 1 and not versions):
        return versions[-1] if versions else None
    if not 1 <= number <= len(versions):
        raise NotFound(N_("The report of {year} has no version {number}."), year=year, number=number)
    return versions[number - 1]


def _report(
    session: Session,
    year: int,
    span: Span,
    compared_year: int,
    figures: tuple[Figure, ...],
    version: ReportVersion | None,
    persons: set[str],
) -> Report:
    association = association_row(session)
    kept = {each.name for each in fields(Report) if hasattr(version, each.name)} - {"year", "compared_year"}
    return Report(
        year=year,
        label=year_label(span.first_on),
        span=span,
        is_whole=span == Span.of_months(span.first_on, 12),
        compared_year=compared_year,
        compared_label=year_label(span.first_on.replace(year=compared_year)),
        currency=association.currency,
        has_provinces=association.territory is Territory.CALEDONIE,
        figures=figures,
        restated=_restated(session, _earlier(span, year - compared_year), figures),
        persons=frozenset(persons),
        **{name: getattr(version, name) for name in kept},
    )


def _restated(session: Session, compared: Span, figures: tuple[Figure, ...]) -> tuple[Figure, ...]:
    version = standing_version(session, compared.first_on.year)
    if version is None or (version.first_on, version.last_on) != tuple(compared):
        return ()
    before = {each.key: each.before for each in figures if each.indicator.card is Card.HEAD and each.before is not None}
    query = select(ReportFigure).where(ReportFigure.report_id == version.id, ReportFigure.key.in_(before))
    kept = session.scalars(query.order_by(ReportFigure.id))
    return tuple(Figure(key=it.key, value=it.value, whole=it.whole) for it in kept if it.value != before[it.key])


def _sentences(session: Session, version: ReportVersion) -> dict[Card, Sentence]:
    found = session.scalars(select(ReportText).where(ReportText.report_id == version.id))
    return {each.card: Sentence(each.text, each.is_typed) for each in found}


def _years(session: Session, shown: int, today: date) -> tuple[tuple[int, str], ...]:
    this_year = year_holding(session, today)
    known = [this_year - _YEARS_OFFERED + 1, shown - 1, session.scalar(select(func.min(ReportVersion.year)))]
    if (first_event := session.scalar(select(func.min(Event.starts_at)))) is not None:
        known.append(year_holding(session, day_of(session, first_event)))
    years = range(this_year, min(filter(None, known)) - 1, -1)
    return tuple((year, year_label(span_of(session, year).first_on)) for year in years)
