"""Count activities other than events: volunteering, projects, charters, press (network 1)."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import datetime, time
from zoneinfo import ZoneInfo

from sqlalchemy import func, select

from secretariat.core.text_normalization import name_key
from secretariat.features.accounting.rules.periods import DAY, AccountingPeriod
from secretariat.features.association.queries import load_time_zone
from secretariat.features.charters.queries import load_signatory_organisations
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.members.models import Party
from secretariat.features.members.rules import PartyKind
from secretariat.features.newsletter.text import NEWSLETTER
from secretariat.features.press.queries import load_coverage
from secretariat.features.projects.queries import load_aids_between, load_opinions_between
from secretariat.features.reports.queries.figure_builders import (
    CountedFigure,
    ReportContext,
    build_count_figure,
    build_sum_figure,
    group_by_key,
    to_hundredths,
)
from secretariat.features.reports.rows import FigureSourceLine
from secretariat.features.reports.rules import SourceLineKind
from secretariat.features.tasks.models import Note, Task
from secretariat.features.tasks.rules import NoteKind
from secretariat.features.volunteering.queries import load_hours_between


def count_hours(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield a period's volunteer time, its full-time equivalent and its monetary value."""
    rows = load_hours_between(context.session, *span)[::-1]
    lines = [FigureSourceLine(row.person, SourceLineKind.HOURS, row.id, row.given_on, row.minutes) for row in rows]
    yield build_sum_figure("hours", lines)
    yield build_sum_figure("full_time", lines)
    valued = [
        line._replace(amount=to_hundredths(row.worth)) for row, line in zip(rows, lines, strict=True) if row.worth
    ]
    if valued:
        yield build_sum_figure("worth", valued)


def count_actions(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of tasks with an objective or a term that were completed in a period."""
    zone = ZoneInfo(load_time_zone(context.session))
    since, until = (datetime.combine(day, time.min, zone) for day in (span.first_on, span.last_on + DAY))
    query = select(Task.text, Task.id, Task.done_at).where(Task.objective_id.is_not(None) | Task.term.is_not(None))
    query = query.where(~Task.is_dropped, Task.done_at >= since, Task.done_at < until).order_by(Task.done_at, Task.id)
    yield build_count_figure(
        "actions",
        (
            FigureSourceLine(text, SourceLineKind.ACTION, id_, done_at.astimezone(zone).date())
            for text, id_, done_at in context.session.execute(query)
        ),
    )


def count_assisted_organisations(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of organisations with at least one appointment note in a period."""
    zone = ZoneInfo(load_time_zone(context.session))
    since, until = (datetime.combine(day, time.min, zone) for day in (span.first_on, span.last_on + DAY))
    query = select(Party.id, func.count()).join(Note, Note.party_id == Party.id).where(Party.kind != PartyKind.PERSON)
    query = query.where(Note.kind == NoteKind.APPOINTMENT, Note.at >= since, Note.at < until)
    rows = context.session.execute(query.group_by(Party.id).order_by(Party.sort_key)).all()
    yield build_count_figure("helped", (context.build_member_line(id_, amount=times) for id_, times in rows))


def count_projects(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the numbers of projects examined and labelled in a period, and the funding notified."""
    opinions = load_opinions_between(context.session, *span)
    lines = [
        (
            FigureSourceLine(opinion.title, SourceLineKind.PROJECT, opinion.project_id, opinion.given_on),
            opinion.is_label,
        )
        for opinion in opinions
    ]
    labelled = [line for line, is_label in lines if is_label]
    yield build_count_figure("presented", (line for line, _is_label in lines))
    yield build_count_figure("labelled", labelled)
    yield build_count_figure("label_rate", labelled, whole=len(lines))
    aids = load_aids_between(context.session, *span)
    yield build_sum_figure(
        "aids",
        (
            FigureSourceLine(aid.title, SourceLineKind.PROJECT, aid.id, aid.aid_on, to_hundredths(aid.aid))
            for aid in aids
        ),
    )


def count_signatories(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of distinct organisations with a valid charter signature at the period's end."""
    signed = group_by_key(
        load_signatory_organisations(context.session, span.last_on),
        lambda signatory: signatory.party_id or name_key(signatory.name),
    )
    yield build_count_figure(
        "signatories",
        (
            FigureSourceLine(signatures[0].name, SourceLineKind.PLEDGE, signatures[0].pledge_id)
            for signatures in signed.values()
        ),
    )


def count_press(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of press mentions in a period."""
    rows = load_coverage(context.session, *span)
    yield build_count_figure(
        "press",
        (
            FigureSourceLine(
                f"{article.medium} · {article.title}", SourceLineKind.PRESS, article.id, article.published_on
            )
            for article in rows
        ),
    )


def count_newsletters(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of newsletter issues sent in a period; a resent issue counts once."""
    first_sent_on = func.min(Message.sent_on)
    query = select(func.min(Mailing.title), func.min(Mailing.id), first_sent_on, func.count()).join(Message)
    query = query.where(Mailing.kind == NEWSLETTER.name, Message.sent_on.between(*span)).group_by(Mailing.about_id)
    rows = context.session.execute(query.order_by(first_sent_on))
    yield build_count_figure(
        "letters",
        (FigureSourceLine(title, SourceLineKind.MAILING, id_, on, readers) for title, id_, on, readers in rows),
    )
