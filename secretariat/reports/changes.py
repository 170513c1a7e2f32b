"""Writes the versions of a report, inside an action."""

from __future__ import annotations

from dataclasses import asdict

from sqlalchemy import select

from secretariat.association.records import Association
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.reports.reads import versions
from secretariat.reports.records import ReportFigure, ReportText, ReportVersion
from secretariat.reports.rules import Card
from secretariat.store.units import WriteUnit


class Frozen(Refusal):
    """The report is frozen: only another version may say something else."""


def latest_version(unit: WriteUnit, year: int) -> ReportVersion:
    """That of a year that has begun; a first draft where it has none. Seats take turns."""
    session = unit.session
    session.execute(select(Association.id).with_for_update())
    if found := versions.versions_of(session, year):
        return found[-1]
    versions.begun_span(session, year, versions.day_of(session, unit.now))
    return unit.add(ReportVersion(year=year, number=1))


def draft(unit: WriteUnit, year: int) -> ReportVersion:
    """The same, to be changed. Raises :class:`Frozen`."""
    version = latest_version(unit, year)
    if version.frozen_at is not None:
        raise Frozen(N_("The report of {year} is frozen. Choose “Make the report again” to change it."), year=year)
    return version


def texts(unit: WriteUnit, version: ReportVersion) -> dict[Card, ReportText]:
    """The sentences that a version keeps."""
    found = unit.session.scalars(select(ReportText).where(ReportText.report_id == version.id))
    return {each.card: each for each in found}


def next_version(unit: WriteUnit, last: ReportVersion) -> ReportVersion:
    """A draft behind a frozen version, with its options and the sentences that were typed."""
    version = unit.add(
        ReportVersion(
            year=last.year, number=last.number + 1, names_firms=last.names_firms, counts_managers=last.counts_managers
        )
    )
    for each in texts(unit, last).values():
        if each.is_typed:
            unit.add(ReportText(report_id=version.id, card=each.card, text=each.text))
    return version


def is_outrun(unit: WriteUnit, version: ReportVersion) -> bool:
    """Whether it was frozen while its year ran, and that year is over now."""
    if version.frozen_at is None or versions.is_whole(version):
        return False
    return versions.year_holding(unit.session, versions.day_of(unit.session, unit.now)) > version.year


def freeze(unit: WriteUnit, version: ReportVersion, compared_year: int | None = None) -> None:
    """Keep the figures and the sentences of a draft as they are now."""
    report, _lines = versions.counted_report(unit.session, unit.now, version.year, compared_year, version)
    unit.insert_rows(
        ReportFigure,
        [
            {**asdict(figure), "report_id": version.id, "name": "" if figure.key in report.persons else figure.name}
            for figure in report.figures
        ],
    )
    unit.session.add_all(
        ReportText(report_id=version.id, card=card, text=sentence.text, is_typed=False)
        for card, sentence in report.sentences.items()
        if not sentence.is_typed
    )
    version.frozen_at, version.compared_year = unit.now, report.compared_year
    version.first_on, version.last_on = report.span
    unit.session.flush()
