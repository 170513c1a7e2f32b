"""Count the projects examined and labelled for the activity report, and name those that were labelled."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_day_month
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.projects import FEATURE
from secretariat.features.projects.models import Project
from secretariat.features.projects.queries import load_aids_between, load_examined_between
from secretariat.features.projects.routes import ProjectRoute
from secretariat.features.projects.rules import ProjectStopReason
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ChapterSource, ReportContribution
from secretariat.features.reports.queries.figure_builders import (
    CountedFigure,
    build_count_figure,
    build_sum_figure,
    to_hundredths,
)
from secretariat.features.reports.queries.report_context import ReportContext
from secretariat.features.reports.rules import FigureSourceLine, FigureUnit, Indicator, ReportCard
from secretariat.features.reports.text import format_bullets, format_entry


def count_projects(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the numbers of projects examined and labelled in a period, and the funding notified."""
    opinions = load_examined_between(context.session, *span)
    presented = []
    labelled = []
    for opinion in opinions:
        line = FigureSourceLine(opinion.title, "project", opinion.project_id, opinion.given_on)
        presented.append(line)
        if opinion.is_label:
            labelled.append(line)

    yield build_count_figure("presented", presented)
    yield build_count_figure("labelled", labelled)
    yield build_count_figure("label_rate", labelled, whole=len(presented))

    aids = load_aids_between(context.session, *span)
    yield build_sum_figure(
        "aids",
        (FigureSourceLine(aid.title, "project", aid.id, aid.aid_on, to_hundredths(aid.aid)) for aid in aids),
    )


def list_labelled_projects(context: ReportContext, span: AccountingPeriod) -> str:
    """List the projects that hold a label given in a period.

    The others are confidential, as is the content of every application: they are only counted (NET-35, NET-36).
    """
    opinions = load_examined_between(context.session, *span)
    withdrawn_ids = set(context.session.scalars(select(Project.id).where(Project.stop == ProjectStopReason.WITHDRAWN)))
    labelled = [opinion for opinion in opinions if opinion.is_label]

    entries = [
        format_entry(
            opinion.title,
            "" if opinion.carrier_id in context.unpublished_ids else _("project led by {name}", name=opinion.carrier),
            note=_("labelled on {day}", day=format_day_month(opinion.given_on)),
        )
        for opinion in labelled
        if opinion.project_id not in withdrawn_ids
    ]
    if not entries:
        return ""
    if len(labelled) == len(opinions):
        return format_bullets(entries)

    summary = ngettext(
        "{count} project received the label, out of {total} examined.",
        "{count} projects received the label, out of {total} examined.",
        len(labelled),
        total=len(opinions),
    )
    return f"{summary}\n\n{format_bullets(entries)}"


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "presented": Indicator(
            ReportCard.NETWORK,
            N_("Projects presented"),
            N_("Number of opinions that the committee gave on projects during the period."),
        ),
        "labelled": Indicator(
            ReportCard.NETWORK,
            N_("Projects awarded the label"),
            N_("Number of projects labelled during the period, with or without reservations."),
        ),
        "label_rate": Indicator(
            ReportCard.NETWORK,
            N_("Labelling rate"),
            N_("Share of the projects presented that received the label."),
            FigureUnit.RATE,
        ),
        "aids": Indicator(
            ReportCard.NETWORK,
            N_("Aid obtained by the projects"),
            N_("Total aid notified to labelled projects during the period, as reported by their leaders."),
            FigureUnit.MONEY,
        ),
    },
    sources=(count_projects,),
    links={"project": (N_("See the project"), ProjectRoute)},
    chapters=(ChapterSource("projects", N_("Labelled projects"), list_labelled_projects, order=20),),
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION, order=10)
