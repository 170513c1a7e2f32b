"""Load a year's report: drafts are recomputed, frozen versions are read from storage.

Every ``year`` is the starting year of a season; without fixed seasons, it is the calendar year.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime, time

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, for_document
from secretariat.features.annual_report.card_sentences import suggest_card_sentence
from secretariat.features.annual_report.indicators import get_all_indicators, get_indicator_key, list_indicators
from secretariat.features.annual_report.models import ReportFigure, ReportText, ReportVersion, TypedFigure
from secretariat.features.annual_report.queries.counted_records import load_year_span
from secretariat.features.annual_report.queries.figures import compute_report_figures
from secretariat.features.annual_report.queries.report_assemblies import find_next_report_assembly
from secretariat.features.annual_report.queries.report_context import ReportContext
from secretariat.features.annual_report.queries.report_periods import (
    find_association_year,
    load_elapsed_span,
    load_last_typable_year,
    to_association_date,
)
from secretariat.features.annual_report.rows import (
    AnnualReport,
    CardSentence,
    IndicatorFigure,
    ReportDetail,
    ReportVersionChoice,
)
from secretariat.features.annual_report.rules import (
    CARDS_WITH_SENTENCE,
    CHARTED_YEARS,
    ENROLMENT_INDICATORS,
    FINANCIAL_TOTALS,
    FigureSourceLine,
    ReportCard,
)
from secretariat.features.annual_report.text import format_report_year
from secretariat.features.association.queries import (
    load_association,
    load_enabled_features,
    load_member_kind,
    load_year_starting_in,
)
from secretariat.features.association.rules import Territory
from secretariat.features.dues.models import Campaign
from secretariat.features.events.models import Event
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.membership_history_completeness import load_member_coverage

_YEARS_OFFERED = 6
_MONTHS_REPORTING_ON_LAST_YEAR = 6


def load_report_versions(session: Session, year: int) -> list[ReportVersion]:
    """Load a year's report versions, oldest first; only the last can be a draft.

    The list is empty until the report is edited or frozen.
    """
    return list(session.scalars(select(ReportVersion).where(ReportVersion.year == year).order_by(ReportVersion.number)))


def is_frozen_full_year(version: ReportVersion) -> bool:
    """Return whether a report version is frozen and covers its whole year."""
    if version.first_on is None:
        return False
    return version.last_on == AccountingPeriod.from_months(version.first_on, 12).last_on


def _find_official_version(session: Session, year: int, as_of: datetime | None) -> ReportVersion | None:
    """Return a year's last approved full-year version, else the last frozen one; by an instant, if one is given."""
    frozen = [version for version in load_report_versions(session, year) if is_frozen_full_year(version)]
    last_day = date.max
    if as_of is not None:
        frozen = [version for version in frozen if version.frozen_at and version.frozen_at <= as_of]
        last_day = to_association_date(session, as_of)
    chosen = [version for version in frozen if version.approved_on and version.approved_on <= last_day] or frozen
    return chosen[-1] if chosen else None


def compute_report(
    session: Session, now: datetime, year: int, compared_year: int | None = None, version: ReportVersion | None = None
) -> tuple[AnnualReport, dict[str, tuple[FigureSourceLine, ...]]]:
    """Compute a year's report from current data; return it with each figure's source lines.

    A frozen ``version`` supplies the dates; a draft supplies its typed sentences. Raises ``UserError`` if the year has
    not begun, or if ``compared_year`` is not earlier.
    """
    if version is not None and version.first_on and version.last_on:
        span = AccountingPeriod(version.first_on, version.last_on)
        compared_year = version.compared_year
    else:
        span = load_elapsed_span(session, year, to_association_date(session, now))

    compared_year = year - 1 if compared_year is None else compared_year
    if compared_year >= year:
        message = N_("Choose a year before {year} for the comparison.")
        raise UserError(message, year=format_report_year(span.first_on))

    context = ReportContext(session, now, counts_managers=bool(version and version.counts_managers))
    figures, lines = compute_report_figures(context, span, _shift_years_back(span, year - compared_year))
    persons = {f"firm:{id_}" for id_ in context.parties if context.is_person(id_) or id_ in context.unpublished_ids}
    report = _build_report(session, year, span, compared_year, figures, version, persons & lines.keys())

    printed_report = for_document(report)
    sentences = {
        card: CardSentence(suggest_card_sentence(printed_report, card))
        for card in ReportCard
        if card in CARDS_WITH_SENTENCE and report.get_card_figures(card)
    }
    if version is not None and version.frozen_at is None:
        sentences |= _load_sentences(session, version)
    return replace(report, sentences=sentences), lines


def load_frozen_report(session: Session, version: ReportVersion) -> AnnualReport:
    """Load the stored figures and sentences of a frozen version, with people's current names.

    The figures of a feature that is no longer installed stay stored but are left out, since their unit is unknown.
    """
    assert version.frozen_at and version.first_on and version.last_on and version.compared_year  # noqa: PT018
    query = select(
        ReportFigure.key,
        ReportFigure.name,
        ReportFigure.value,
        ReportFigure.whole,
        ReportFigure.aside,
        ReportFigure.before,
        ReportFigure.before_whole,
        ReportFigure.before_aside,
        ReportFigure.is_typed,
        ReportFigure.is_before_typed,
    )
    rows = session.execute(query.where(ReportFigure.report_id == version.id).order_by(ReportFigure.id))
    figures = [IndicatorFigure(**row._mapping) for row in rows if get_indicator_key(row.key) in get_all_indicators()]

    persons = {figure.key for figure in figures if figure.indicator.card is ReportCard.FIRMS and not figure.name}
    if persons:
        names = {f"firm:{id_}": name for id_, name in session.execute(select(Party.id, Party.name))}
        deleted_label = _("Record since deleted")
        figures = [
            replace(figure, name=names.get(figure.key, deleted_label)) if figure.key in persons else figure
            for figure in figures
        ]

    span = AccountingPeriod(version.first_on, version.last_on)
    report = _build_report(session, version.year, span, version.compared_year, tuple(figures), version, persons)
    return replace(
        report, sentences=_load_sentences(session, version), frozen_on=to_association_date(session, version.frozen_at)
    )


def load_report(
    session: Session, now: datetime, year: int, compared_year: int | None = None, number: int | None = None
) -> AnnualReport:
    """Load version ``number`` (default: the latest) of a year's report.

    Raises ``NotFoundError`` for an unknown version, or ``UserError`` for an invalid year.
    """
    version = _pick_version(session, load_report_versions(session, year), year, number)
    if version is not None and version.frozen_at is not None:
        return load_frozen_report(session, version)
    report, _lines = compute_report(session, now, year, compared_year, version)
    return report


def find_report_version(session: Session, report: AnnualReport) -> ReportVersion | None:
    """Return the stored version that a report was loaded from, or None if nothing is stored for its year."""
    return _pick_version(session, load_report_versions(session, report.year), report.year, report.number)


def load_report_detail(
    session: Session, now: datetime, year: int | None, compared_year: int | None = None, number: int | None = None
) -> ReportDetail:
    """Load a report with its source lines, versions and changes since freezing, for its page.

    ``year`` defaults to the year currently being reported on. Raises ``NotFoundError`` for an unknown version, or
    ``UserError`` for an invalid year.
    """
    today = to_association_date(session, now)
    assembly = find_next_report_assembly(session, today)
    if year is None:
        year = find_reporting_year(session, today)

    versions = load_report_versions(session, year)
    version = _pick_version(session, versions, year, number)
    recomputed, lines = compute_report(session, now, year, compared_year, version)
    displayed = load_frozen_report(session, version) if version is not None and version.frozen_at else recomputed
    counted_keys = frozenset(list_indicators(load_enabled_features(session), load_member_kind(session)))

    return ReportDetail(
        report=displayed,
        today=recomputed,
        lines=lines,
        counted_keys=counted_keys,
        changed=tuple(_iter_changed_keys(displayed, recomputed, counted_keys)),
        years=_list_selectable_years(session, year, today),
        versions=_list_version_choices(session, versions),
        assembly=assembly if assembly is not None and assembly.year == year else None,
        typable_years=_list_typable_years(session, now, displayed),
        typed_figures={(row.year, row.key): row.value for row in session.scalars(select(TypedFigure))},
    )


def _list_typable_years(session: Session, now: datetime, report: AnnualReport) -> tuple[tuple[int, str], ...]:
    last_year = load_last_typable_year(session, now)
    years = sorted({report.compared_year, *range(report.year - CHARTED_YEARS + 1, report.year + 1)}, reverse=True)
    first_on = report.span.first_on
    return tuple((year, format_report_year(first_on.replace(year=year))) for year in years if year <= last_year)


def _iter_changed_keys(
    displayed: AnnualReport, recomputed: AnnualReport, counted_keys: frozenset[str]
) -> Iterator[str]:
    """Yield the keys of the figures that differ between the two reports; a missing figure counts as zero."""
    displayed_values = {figure.key: (figure.value, figure.whole or 0) for figure in displayed.figures}
    current_values = {figure.key: (figure.value, figure.whole or 0) for figure in recomputed.figures}

    # A version frozen before some figures existed has not changed for lack of them.
    compared_keys = counted_keys if displayed.counts_enrolments else counted_keys - ENROLMENT_INDICATORS
    compared_keys -= {*FINANCIAL_TOTALS, "source", "age_band"} - set(map(get_indicator_key, displayed_values))
    for key in displayed_values | current_values:
        if get_indicator_key(key) not in compared_keys:
            continue
        if displayed_values.get(key, (0, 0)) != current_values.get(key, (0, 0)):
            yield key


def _list_version_choices(session: Session, versions: list[ReportVersion]) -> tuple[ReportVersionChoice, ...]:
    if not versions:  # the first draft is stored only once it is edited
        return (ReportVersionChoice(number=1, frozen_on=None),)

    choices = []
    for version in versions:
        frozen_on = to_association_date(session, version.frozen_at) if version.frozen_at else None
        choices.append(ReportVersionChoice(version.number, frozen_on))
    return tuple(choices)


def find_reporting_year(session: Session, today: date) -> int:
    """Return the year to report on: the coming assembly's, else last year for the first six months."""
    this_year = find_association_year(session, today)
    assembly = find_next_report_assembly(session, today)
    if assembly is not None and assembly.year <= this_year:
        return assembly.year
    if _find_first_offered_year(session, this_year) == this_year:
        return this_year

    switch_on = add_months(load_year_span(session, this_year).first_on, _MONTHS_REPORTING_ON_LAST_YEAR)
    return this_year - 1 if today < switch_on else this_year


def _shift_years_back(span: AccountingPeriod, years: int) -> AccountingPeriod:
    """Shift a span back by whole years; a span ending on a month's last day still does."""
    ends_a_month = (span.last_on + DAY).day == 1
    if ends_a_month:
        last_on = add_months(span.last_on + DAY, -12 * years) - DAY
    else:
        last_on = add_months(span.last_on, -12 * years)
    return AccountingPeriod(add_months(span.first_on, -12 * years), last_on)


def _pick_version(
    session: Session, versions: list[ReportVersion], year: int, number: int | None
) -> ReportVersion | None:
    """Return the version with a number, by default the latest; None for a first draft that is not stored yet.

    Raises ``NotFoundError`` if there is no such version.
    """
    if not versions and number in (None, 1):
        return None
    if number is None:
        return versions[-1]
    if not 1 <= number <= len(versions):
        raise NotFoundError(
            N_("The report of {year} has no version {number}."),
            year=load_year_starting_in(session, year).label,
            number=number,
        )
    return versions[number - 1]


def _build_report(
    session: Session,
    year: int,
    span: AccountingPeriod,
    compared_year: int,
    figures: tuple[IndicatorFigure, ...],
    version: ReportVersion | None,
    persons: set[str],
) -> AnnualReport:
    association = load_association(session)
    report = AnnualReport(
        year=year,
        label=format_report_year(span.first_on),
        span=span,
        is_whole=span == AccountingPeriod.from_months(span.first_on, 12),
        compared_year=compared_year,
        compared_label=format_report_year(span.first_on.replace(year=compared_year)),
        currency=association.currency,
        has_provinces=association.territory is Territory.CALEDONIE,
        member_kind=association.member_kind,
        figures=figures,
        restated=_find_restated_figures(session, _shift_years_back(span, year - compared_year), figures, version),
        persons=frozenset(persons),
    )
    if version is None:
        return report

    return replace(
        report,
        number=version.number,
        cover=version.cover,
        names_firms=version.names_firms,
        counts_managers=version.counts_managers,
        approved_on=version.approved_on,
        meeting_id=version.meeting_id,
        assembly_on=version.assembly_on,
    )


def _find_restated_figures(
    session: Session, compared: AccountingPeriod, figures: tuple[IndicatorFigure, ...], shown: ReportVersion | None
) -> tuple[IndicatorFigure, ...]:
    """Return the main figures that the compared year's frozen report gives differently from the version shown."""
    version = _find_official_version(session, compared.first_on.year, shown.frozen_at if shown else None)
    if version is None or (version.first_on, version.last_on) != tuple(compared):
        return ()

    before = {
        figure.key: figure.before
        for figure in figures
        if figure.indicator.card is ReportCard.HEAD and figure.before is not None
    }

    query = select(ReportFigure).where(ReportFigure.report_id == version.id, ReportFigure.key.in_(before))
    frozen = session.scalars(query.order_by(ReportFigure.id))
    return tuple(
        IndicatorFigure(key=record.key, value=record.value, whole=record.whole)
        for record in frozen
        if record.value != before[record.key]
    )


def _load_sentences(session: Session, version: ReportVersion) -> dict[ReportCard, CardSentence]:
    records = session.scalars(select(ReportText).where(ReportText.report_id == version.id))
    return {record.card: CardSentence(record.text, record.is_typed) for record in records}


def _find_first_offered_year(session: Session, this_year: int) -> int:
    """Return the earliest year with a report, an event or typed figures, and six years at least.

    An association of persons is offered only the years of which the file knows something.
    """
    years = [
        this_year,
        session.scalar(select(func.min(ReportVersion.year))),
        session.scalar(select(func.min(TypedFigure.year))),
    ]
    if (first_event := session.scalar(select(func.min(Event.starts_at)))) is not None:
        years.append(find_association_year(session, to_association_date(session, first_event)))

    if load_member_kind(session).has_organisations:
        years.append(this_year - _YEARS_OFFERED + 1)
    else:
        year_end = datetime.combine(load_year_span(session, this_year).last_on, time(12), UTC)
        days = (
            load_member_coverage(session, year_end).entered_on,
            session.scalar(select(func.min(Membership.left_on))),
            session.scalar(select(func.min(Meeting.held_on))),
        )
        years += (find_association_year(session, day) for day in days if day)
        years.append(session.scalar(select(func.min(Campaign.year))))
    return min(filter(None, years))


def _list_selectable_years(session: Session, shown_year: int, today: date) -> tuple[tuple[int, str], ...]:
    this_year = find_association_year(session, today)
    earliest_needed = shown_year - 1 if load_member_kind(session).has_organisations else shown_year
    first = min(_find_first_offered_year(session, this_year), earliest_needed)
    return tuple((year, load_year_starting_in(session, year).label) for year in range(this_year, first - 1, -1))
