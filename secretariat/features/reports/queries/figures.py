"""Compute all figures of a period, each with its value in the comparison period."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import func, select

from secretariat.core.date_parsing import add_months
from secretariat.core.i18n import _, retranslatable
from secretariat.core.locale_formatting import format_month_number
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.association.queries import load_time_zone
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.balance_sql import is_due_active
from secretariat.features.dues.queries.due_balances import load_year_dues
from secretariat.features.dues.queries.dues_status import load_dues_statuses
from secretariat.features.dues.rules.settlement import DuesStatus, DuesStatusResult
from secretariat.features.events.rules.events import EventKind
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod
from secretariat.features.meetings.models.meetings import Attendance, Meeting, Roll, RollLine
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES, AttendanceStatus
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.members.models import Category, CompetenceDomain, Headcount, Party, PartyDomain
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.reports.hookspecs import REPORT_FIGURES
from secretariat.features.reports.indicators import (
    get_all_indicators,
    get_indicator,
    get_indicator_key,
    list_indicators,
)
from secretariat.features.reports.queries.counted_records import (
    EventParticipation,
    HeldEvent,
    load_held_events,
    load_participations,
)
from secretariat.features.reports.queries.enrolment_figures import count_enrolments
from secretariat.features.reports.queries.figure_builders import (
    GUESTS,
    OUTSIDE,
    UNKNOWN,
    CountedFigure,
    FigureSource,
    ReportContext,
    build_balance_figure,
    build_count_figure,
    build_sum_figure,
    format_area_name,
    group_by_key,
    iter_recorded_movements,
    sort_by_amount,
    to_hundredths,
)
from secretariat.features.reports.rows import IndicatorFigure
from secretariat.features.reports.rules import (
    ATTENDANCE_BRACKETS,
    FIXED_ORDER_CARDS,
    HEADCOUNT_BRACKETS,
    FigureSourceLine,
    ReportCard,
    SourceLineKind,
    find_bracket_bound,
)
from secretariat.features.reports.text import (
    format_attendance_bracket,
    format_event_kind_plural,
    format_report_year,
    format_size_bracket,
)
from secretariat.features.tasks.models import Note, Task
from secretariat.features.tasks.queries import IS_PLANNED
from secretariat.features.tasks.rules.tasks import NoteKind

_TREND_YEARS = 6


def _is_settled(status: DuesStatusResult) -> bool:
    if status.standing is DuesStatus.TO_RENEW:
        return not status.renewal
    return status.standing in (DuesStatus.UP_TO_DATE, DuesStatus.CHEQUES_HELD, DuesStatus.EXEMPT)


def count_members(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Count the members of a period, leaving out each figure for which nothing was entered."""
    if not context.knows_members(span):
        return

    members = context.members(span)
    headcounts = _load_headcounts(context, span.last_on)
    lines = {id_: context.build_member_line(id_) for id_ in members}
    with_jobs = {id_: line._replace(amount=headcounts[id_]) for id_, line in lines.items() if id_ in headcounts}

    yield build_count_figure("members", lines.values())
    if with_jobs:
        yield build_sum_figure("jobs", sort_by_amount(with_jobs.values()), aside=len(with_jobs))
        yield build_count_figure("jobs_known", (lines[id_] for id_ in with_jobs))

    if context.enrolled(span) is None:
        yield from _count_movements(context, span)
    else:
        yield from count_enrolments(context, span)
    yield from _count_up_to_date(context, span.last_on, lines)

    if any(context.get_member_area(id_) != UNKNOWN for id_ in members):
        yield from _count_areas(context, lines, with_jobs)
    if with_jobs:
        yield from _count_sizes(lines | with_jobs)

    category_names = dict(context.session.execute(select(Category.id, Category.name)).all())
    for category_id, ids in group_by_key(members, lambda id_: members[id_].category_id).items():
        yield build_count_figure(
            f"category:{category_id}", (lines[id_] for id_ in ids), name=category_names[category_id]
        )
    yield from _count_domains(context, lines)


def _count_up_to_date(context: ReportContext, day: date, lines: dict[int, FigureSourceLine]) -> Iterator[CountedFigure]:
    """Yield the number of members who are up to date, unless no due had been called by that day."""
    if not context.session.scalar(select(Due.id).where(is_due_active(day), Due.called_on <= day).limit(1)):
        return

    statuses = load_dues_statuses(context.session, day)
    if context.member_kind.has_organisations:
        up_to_date = [line for id_, line in lines.items() if statuses[id_].is_up_to_date]
    else:  # in a club, « à jour » means paid, whatever the due date
        up_to_date = [line for id_, line in lines.items() if _is_settled(statuses[id_])]
    yield build_count_figure("up_to_date", up_to_date)


def _count_sizes(lines: dict[int, FigureSourceLine]) -> Iterator[CountedFigure]:
    """Yield the members by size bracket; a line's amount is the headcount, or None if it is unknown."""

    def find_size(line: FigureSourceLine) -> int | None:
        return None if line.amount is None else find_bracket_bound(line.amount, HEADCOUNT_BRACKETS)

    lines_by_size = group_by_key(lines.values(), find_size)
    for size in (*HEADCOUNT_BRACKETS, None):
        if size in lines_by_size:
            key = f"size:{UNKNOWN if size is None else size}"
            yield build_count_figure(key, lines_by_size[size], name=format_size_bracket(size))


def _count_areas(
    context: ReportContext, lines: dict[int, FigureSourceLine], with_jobs: dict[int, FigureSourceLine]
) -> Iterator[CountedFigure]:
    """Yield the members and jobs by area; those of the territory are listed even without a member."""
    areas: dict[str, list[int]] = {code: [] for code in context.territory}
    areas |= group_by_key(lines, context.get_member_area)

    covered = {area: ids for area, ids in areas.items() if ids and area not in (OUTSIDE, UNKNOWN)}
    yield build_count_figure(
        "areas",
        sort_by_amount(FigureSourceLine(format_area_name(area), amount=len(ids)) for area, ids in covered.items()),
    )

    for area, ids in areas.items():
        yield build_count_figure(f"place:{area}", (lines[id_] for id_ in ids), name=format_area_name(area))
        if with_jobs:
            job_lines = [with_jobs[id_] for id_ in ids if id_ in with_jobs]
            yield build_sum_figure(
                f"job:{area}", sort_by_amount(job_lines), name=format_area_name(area), aside=len(job_lines)
            )


def count_members_by_year(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the member count at the end of the period and of each known earlier year.

    Yields nothing if only one year is known.
    """
    earlier_years = [
        AccountingPeriod.from_months(add_months(span.first_on, -12 * years_back), 12)
        for years_back in range(_TREND_YEARS - 1, 0, -1)
    ]

    counts: list[CountedFigure] = []
    for period in (*earlier_years, span):
        if not context.knows_members(period):
            continue
        members = context.members(period)
        if members or counts:  # the trend starts at the first year that had members
            lines = map(context.build_member_line, members)
            name = format_report_year(period.first_on)
            counts.append(build_count_figure(f"year:{period.first_on.year}", lines, name=name))

    if len(counts) > 1 and context.knows_members(span):
        yield from counts


def _count_movements(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    joined, left = context.list_movements(span)
    if not context.knows_movements(span):
        yield from iter_recorded_movements(joined, left)
        return

    first = context.members_on(span.day_before)
    last = context.members(span)
    yield build_count_figure("first_members", map(context.build_member_line, first))
    yield build_count_figure("joined", joined)
    yield build_count_figure("left", left)
    yield build_balance_figure(joined, left)
    yield build_count_figure(
        "loyalty", (context.build_member_line(id_) for id_ in first if id_ in last), whole=len(first)
    )


def _load_headcounts(context: ReportContext, day: date) -> dict[int, int]:
    """Return the latest headcount of each party that is dated ``day`` or earlier; at least 1 if managers count."""
    query = select(Headcount.party_id, Headcount.count).where(Headcount.counted_on <= day)
    rows = context.session.execute(query.order_by(Headcount.counted_on))
    minimum = 1 if context.counts_managers else 0
    return {party_id: max(count, minimum) for party_id, count in rows}


def _count_domains(context: ReportContext, lines: dict[int, FigureSourceLine]) -> Iterator[CountedFigure]:
    query = select(CompetenceDomain.id, CompetenceDomain.name, PartyDomain.party_id).join(PartyDomain)
    result = context.session.execute(query.order_by(CompetenceDomain.folded_name))
    tags = [row for row in result if row.party_id in lines]

    ranks = {party_id: rank for rank, party_id in enumerate(lines)}
    for (domain_id, name), rows in group_by_key(tags, lambda row: (row.id, row.name)).items():
        rows.sort(key=lambda row: ranks[row.party_id])
        yield build_count_figure(f"domain:{domain_id}", (lines[row.party_id] for row in rows), name=name)

    tagged_ids = {row.party_id for row in tags}
    others = [line for id_, line in lines.items() if id_ not in tagged_ids]
    if tagged_ids and others:
        yield build_count_figure(f"domain:{UNKNOWN}", others, name=_("Field not specified"))


def count_events(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield all figures on the events held in a period and their participants."""
    events = load_held_events(context.session, span, context.now)
    attendance = load_participations(context.session, span, context.now)
    present = Counter(entry.event.id for entry in attendance)
    lines = {event.id: _build_event_line(event, present[event.id]) for event in events}
    yield build_count_figure("events", lines.values())
    yield build_sum_figure("participations", sort_by_amount(lines.values()), aside=len(events))

    by_member = group_by_key(attendance, lambda entry: entry.member_id)
    members = {id_: context.build_member_line(id_, amount=len(by_member.get(id_, ()))) for id_ in context.members(span)}
    if not attendance and not context.member_kind.has_organisations:
        members = {}  # a club that ticks nobody does not know who never came
    if members:
        yield build_count_figure(
            "came", sort_by_amount(line for line in members.values() if line.amount), whole=len(members)
        )

    if not events:
        return

    yield from _count_by_kind(events, lines)
    yield from _count_by_month(span, events, lines)
    yield from _count_by_member(context, members, by_member)

    people = group_by_key(attendance, lambda entry: entry.who).values()
    yield build_count_figure(
        "people", sort_by_amount(FigureSourceLine(entries[-1].name, amount=len(entries)) for entries in people)
    )
    yield build_count_figure("organisations", sort_by_amount(_iter_organisation_lines(context, attendance)))
    yield build_sum_figure("presence", (lines[event.id]._replace(whole=event.expected) for event in events))
    yield build_count_figure("trainings", (lines[event.id] for event in events if event.kind == EventKind.TRAINING))


def _count_by_kind(events: Sequence[HeldEvent], lines: dict[int, FigureSourceLine]) -> Iterator[CountedFigure]:
    for kind, of_kind in group_by_key(events, lambda event: event.kind).items():
        kind_lines = sort_by_amount(lines[event.id] for event in of_kind)
        name = format_event_kind_plural(kind, of_kind[0].kind_name)
        yield build_sum_figure(f"kind:{kind}", kind_lines, name=name, aside=len(of_kind))


def _count_by_month(
    span: AccountingPeriod, events: Sequence[HeldEvent], lines: dict[int, FigureSourceLine]
) -> Iterator[CountedFigure]:
    for offset in range(12):
        first_on = add_months(span.first_on, offset)
        if first_on <= span.last_on:
            month_lines = [lines[event.id] for event in events if event.held_on.month == first_on.month]
            name = _format_month_title(first_on.month)
            yield build_sum_figure(f"month:{first_on.month}", month_lines, name=name, aside=len(month_lines))


@retranslatable
def _format_month_title(month: int) -> str:
    return format_month_number(month).capitalize()


def _count_by_member(
    context: ReportContext, members: dict[int, FigureSourceLine], attendance: dict[int | None, list[EventParticipation]]
) -> Iterator[CountedFigure]:
    """Yield participations by area, by member and by frequency.

    A member who left during the year keeps its own line, so that totals add up, but is not in the frequency brackets.
    """
    firms = members | {
        id_: context.build_member_line(id_, amount=len(entries))
        for id_, entries in attendance.items()
        if id_ is not None
    }

    sizes = Counter(map(context.get_member_area, members))
    for area, ids in group_by_key(firms, context.get_member_area).items():
        lines = sort_by_amount(firms[id_] for id_ in ids if firms[id_].amount)
        yield build_sum_figure(
            f"area:{area}", lines, name=format_area_name(area), aside=sizes[area] if members else None
        )
    if None in attendance:
        yield build_sum_figure(
            f"area:{GUESTS}", sort_by_amount(_build_lines_by_event(attendance[None])), name=format_area_name(GUESTS)
        )

    for id_, line in firms.items():
        entries = attendance.get(id_, ())
        people = len({entry.who for entry in entries}) if context.member_kind.has_organisations else None
        yield build_sum_figure(f"firm:{id_}", _build_lines_by_event(entries), name=line.label, aside=people)

    if not members:
        return
    parts = group_by_key(members.values(), lambda line: find_bracket_bound(line.amount or 0, ATTENDANCE_BRACKETS))
    for lower_bound in ATTENDANCE_BRACKETS:
        yield build_count_figure(
            f"comers:{lower_bound}",
            sort_by_amount(parts.get(lower_bound, ())),
            name=format_attendance_bracket(lower_bound),
        )


def _iter_organisation_lines(
    context: ReportContext, attendance: Iterable[EventParticipation]
) -> Iterator[FigureSourceLine]:
    """Yield a line per organisation present: by its record if it has one, else by the name that was typed."""
    groups = group_by_key(attendance, lambda entry: entry.organisation_id or name_key(entry.organisation_name))
    for key, entries in groups.items():
        if isinstance(key, int):
            yield context.build_member_line(key, amount=len(entries))
        elif key:
            yield FigureSourceLine(entries[-1].organisation_name, amount=len(entries))


def _build_lines_by_event(attendance: Iterable[EventParticipation]) -> list[FigureSourceLine]:
    return [
        _build_event_line(entries[0].event, len(entries))
        for entries in group_by_key(attendance, lambda entry: entry.event.id).values()
    ]


def _build_event_line(event: HeldEvent, count: int) -> FigureSourceLine:
    return FigureSourceLine(event.title, SourceLineKind.EVENT, event.id, event.held_on, count)


def count_committees(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the figures of meetings held, board attendance and resolutions adopted in a period."""
    is_held = (Meeting.state.in_(HELD_MEETING_STATES), Meeting.held_on.between(*span))
    query = select(Meeting.id, Meeting.title, Meeting.held_on, Meeting.kind, Meeting.body_id, Committee.name)
    query = query.join(Committee).where(*is_held).order_by(Meeting.held_on, Meeting.id)
    meetings = context.session.execute(query).all()
    lines = {row.id: FigureSourceLine(row.title, SourceLineKind.MEETING, row.id, row.held_on) for row in meetings}

    yield build_count_figure("sittings", lines.values())
    for (committee_id, name), rows in group_by_key(meetings, lambda row: (row.body_id, row.name)).items():
        yield build_count_figure(f"sitting:{committee_id}", (lines[row.id] for row in rows), name=name)

    boards = [lines[row.id] for row in meetings if row.kind is MeetingKind.BOARD]
    yield build_sum_figure("board", _iter_board_attendance(context, boards))

    adopted = select(Resolution.meeting_id, Resolution.title).join(Meeting, Meeting.id == Resolution.meeting_id)
    adopted = adopted.where(*is_held, Resolution.state == ResolutionState.ADOPTED)
    resolutions = context.session.execute(adopted.order_by(Meeting.held_on, Meeting.id, Resolution.number))
    yield build_count_figure("resolutions", (lines[id_]._replace(label=title) for id_, title in resolutions))


def _iter_board_attendance(context: ReportContext, boards: list[FigureSourceLine]) -> Iterator[FigureSourceLine]:
    """Yield present and seated counts per board meeting, skipping those without attendance data."""
    ids = [line.lead_id for line in boards]
    rolls = select(Roll.meeting_id, RollLine.party_id).join(RollLine).where(Roll.meeting_id.in_(ids))
    attendance_query = select(Attendance.meeting_id, Attendance.party_id, Attendance.presence)
    attendance_query = attendance_query.where(Attendance.meeting_id.in_(ids), Attendance.party_id.is_not(None))

    seats: dict[Any, list[Any]] = group_by_key(context.session.execute(rolls), lambda row: row.meeting_id)
    attendances: dict[Any, list[Any]] = group_by_key(
        context.session.execute(attendance_query), lambda row: row.meeting_id
    )

    for line in boards:
        if rows := attendances.get(line.lead_id):
            # Without a roll, the attendance list tells who sat on the board.
            seated = {row.party_id for row in seats.get(line.lead_id, rows)}
            present = {
                row.party_id for row in rows if row.presence in (AttendanceStatus.PRESENT, AttendanceStatus.REMOTE)
            }
            yield line._replace(amount=len(present & seated), whole=len(seated))


def count_dues(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the dues called and collected in the year's campaign, as of the period's last day."""
    day = span.last_on
    lines = []
    paid_by_category = defaultdict(list)
    paid_lines = []
    for due in load_year_dues(context.session, span.first_on.year, day):
        if due.is_cancelled or due.called_on > day or not (due.called or due.paid):
            continue
        line = context.build_member_line(due.party_id, amount=to_hundredths(due.paid), whole=to_hundredths(due.called))
        line = line._replace(lead=SourceLineKind.DUES)
        lines.append(line)
        if line.amount:
            paid_line = line._replace(whole=None)
            paid_lines.append(paid_line)
            paid_by_category[due.category].append(paid_line)

    yield build_sum_figure("called", (line._replace(amount=line.whole, whole=None) for line in lines))
    yield build_sum_figure("collected", paid_lines)
    yield build_sum_figure("collection", lines)

    category_ids = dict(context.session.execute(select(Category.name, Category.id)).all())
    for category, category_lines in paid_by_category.items():
        yield build_sum_figure(f"due:{category_ids[category]}", category_lines, name=category)


def count_actions(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of tasks with an objective or a term that were completed in a period."""
    zone = ZoneInfo(load_time_zone(context.session))
    since, until = _compute_time_bounds(span, zone)
    query = select(Task.text, Task.id, Task.done_at).where(IS_PLANNED)
    query = query.where(~Task.is_dropped, Task.done_at >= since, Task.done_at < until).order_by(Task.done_at, Task.id)

    yield build_count_figure(
        "actions",
        (
            FigureSourceLine(text, SourceLineKind.ACTION, id_, done_at.astimezone(zone).date())
            for text, id_, done_at in context.session.execute(query)
            if done_at
        ),
    )


def count_assisted_organisations(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of organisations with at least one appointment note in a period."""
    zone = ZoneInfo(load_time_zone(context.session))
    since, until = _compute_time_bounds(span, zone)
    query = select(Party.id, func.count()).join(Note, Note.party_id == Party.id).where(Party.kind != PartyKind.PERSON)
    query = query.where(Note.kind == NoteKind.APPOINTMENT, Note.at >= since, Note.at < until)
    rows = context.session.execute(query.group_by(Party.id).order_by(Party.sort_key)).all()
    yield build_count_figure("helped", (context.build_member_line(id_, amount=times) for id_, times in rows))


def _compute_time_bounds(span: AccountingPeriod, zone: ZoneInfo) -> tuple[datetime, datetime]:
    """Return the first instant of a period, and the first one after it."""
    return datetime.combine(span.first_on, time.min, zone), datetime.combine(span.last_on + DAY, time.min, zone)


SOURCES: tuple[FigureSource, ...] = (
    count_members,
    count_events,
    count_actions,
    count_committees,
    count_dues,
    count_assisted_organisations,
)

_CARDS_SHOWING_DISCONTINUED = frozenset(
    {
        ReportCard.KINDS,
        ReportCard.AREAS,
        ReportCard.PLACES,
        ReportCard.JOBS,
        ReportCard.CATEGORIES,
        ReportCard.ACTIVITIES,
        ReportCard.MEETINGS,
        ReportCard.FUNDERS,
    }
)


def compute_report_figures(
    context: ReportContext, span: AccountingPeriod, compared: AccountingPeriod
) -> tuple[tuple[IndicatorFigure, ...], dict[str, tuple[FigureSourceLine, ...]]]:
    """Return the report's figures in card order, and the source lines of each by figure key."""
    indicators = list_indicators(context.features, context.member_kind)
    sources = list(SOURCES)
    for contribution in REPORT_FIGURES.enabled(context.features):
        sources += contribution.sources

    def count(source: FigureSource, period: AccountingPeriod) -> dict[str, CountedFigure]:
        return {figure.key: figure for figure in source(context, period) if get_indicator_key(figure.key) in indicators}

    figures: list[IndicatorFigure] = []
    lines: dict[str, tuple[FigureSourceLine, ...]] = {}
    for source in (*sources, count_members_by_year):
        current = count(source, span)
        before = {} if source is count_members_by_year else count(source, compared)
        if not _has_lines(before):
            before = {}

        if not _has_lines(current):
            if span.first_on <= context.coverage.entered_on:
                continue  # the file was not in use for the whole period: finding nothing does not mean zero
            if not before:
                current = {key: figure for key, figure in current.items() if get_indicator(key).card is ReportCard.HEAD}

        if source is count_members and before:
            # The year in which the file was started is shown as its own report shows it.
            knows_movements = "first_members" in before or context.coverage.entered_on <= compared.last_on
            before = _keep_comparable(before, current, knows_movements=knows_movements)

        current |= _build_discontinued_figures(current, before)
        figures += _compare_figures(current, before)
        lines |= {key: figure.lines for key, figure in current.items()}
    return _sort_figures(figures), lines


def _has_lines(figures: dict[str, CountedFigure]) -> bool:
    return any(figure.lines for figure in figures.values())


def _build_discontinued_figures(
    current: dict[str, CountedFigure], before: dict[str, CountedFigure]
) -> dict[str, CountedFigure]:
    """Build a zero for each item that only the compared period has, on the cards that show such items."""
    cards = _CARDS_SHOWING_DISCONTINUED & {get_indicator(key).card for key in current}
    return {
        key: CountedFigure(key, value=0, lines=(), name=figure.name, aside=None if figure.aside is None else 0)
        for key, figure in before.items()
        if key not in current and figure.value and get_indicator(key).card in cards
    }


def _compare_figures(current: dict[str, CountedFigure], before: dict[str, CountedFigure]) -> Iterator[IndicatorFigure]:
    """Yield each figure with its earlier value, which is unknown if its whole card is missing from ``before``."""
    compared_cards = {get_indicator(key).card for key in before}
    for figure in current.values():
        is_compared = get_indicator(figure.key).card in compared_cards
        yield _add_comparison(figure, before if is_compared else {})


def _keep_comparable(
    before: dict[str, CountedFigure], current: dict[str, CountedFigure], *, knows_movements: bool
) -> dict[str, CountedFigure]:
    """Drop the earlier member figures that are incomplete, so that data entered since does not pass for growth."""
    incomplete = set() if knows_movements else {"joined", "left"}
    without_headcount = _get_party_ids(before.get("members")) - _get_party_ids(before.get("jobs"))
    if without_headcount & _get_party_ids(current.get("jobs")):
        incomplete |= {"jobs", "job", "size"}
    return {key: figure for key, figure in before.items() if get_indicator_key(key) not in incomplete}


def _get_party_ids(figure: CountedFigure | None) -> set[int | None]:
    return {line.lead_id for line in figure.lines} if figure else set()


def _add_comparison(current: CountedFigure, before: dict[str, CountedFigure]) -> IndicatorFigure:
    previous = before.get(current.key)
    if previous:
        previous_value = previous.value
    elif before and current.name:
        previous_value = 0  # a named item of a breakdown, such as a category, that is new
    else:
        previous_value = None

    return IndicatorFigure(
        key=current.key,
        name=current.name,
        value=current.value,
        whole=current.whole,
        aside=current.aside,
        before=previous_value,
        before_whole=previous.whole if previous else None,
        before_aside=previous.aside if previous else None,
    )


def _sort_figures(figures: Iterable[IndicatorFigure]) -> tuple[IndicatorFigure, ...]:
    ranks = {key: rank for rank, key in enumerate(get_all_indicators())}

    def get_sort_key(figure: IndicatorFigure) -> tuple[int, int, str]:
        rank = ranks[get_indicator_key(figure.key)]
        if figure.indicator.card in FIXED_ORDER_CARDS:
            return (rank, 0, "")
        return (rank, -figure.value, normalize(figure.name))

    return tuple(sorted(figures, key=get_sort_key))
