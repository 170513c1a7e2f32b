"""Summarise the charters for the dashboard, the search, the annual report and member lists."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _
from secretariat.core.text_normalization import name_key
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.charters.models import Charter, CharterEdition
from secretariat.features.charters.queries import load_signatory_organisations
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.charters.rows import LobbyingSummary
from secretariat.features.charters.text import format_lobbying_status
from secretariat.features.reports.hookspecs import ReportContribution
from secretariat.features.reports.queries.figure_builders import (
    CountedFigure,
    ReportContext,
    build_count_figure,
    group_by_key,
)
from secretariat.features.reports.rules import FigureSourceLine, Indicator, ReportCard
from secretariat.hookspecs.dashboard import TodoItem, Urgency
from secretariat.hookspecs.search import SearchEntry, build_work_entry


def iter_lobbying_todos(lobbying: LobbyingSummary | None, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item once a person nears or exceeds the HATVP lobbying threshold."""
    if lobbying is not None and lobbying.is_near_limit:
        yield TodoItem(
            key="lobbying",
            icon="sign",
            tone="warn",
            urgency=Urgency.WEEK,
            detail=format_lobbying_status(lobbying)[0],
            title=_("See to the registration with the HATVP")
            if lobbying.is_over_limit
            else _("The threshold of the HATVP is near"),
            when=_("until {date}", date=locale_formatting.format_short_day_month(lobbying.declare_by, today))
            if lobbying.is_over_limit
            else "",
            verb=_("See"),
            route=ChartersRoute(lobbying.rows[0].pledge_id),
        )


def iter_charter_entries(session: Session, _now: datetime, _today: date) -> Iterator[SearchEntry]:
    """Yield a search entry for each charter, with the text of its latest edition."""
    texts = dict(
        session.execute(select(CharterEdition.pledge_id, CharterEdition.text).order_by(CharterEdition.number)).all()
    )
    for id_, title, kind in session.execute(select(Charter.id, Charter.title, Charter.kind)):
        yield build_work_entry(ChartersRoute(id_), title, _(kind.label), text=texts.get(id_, ""))


def count_signatories(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of distinct organisations with a valid charter signature at the period's end."""
    signed = group_by_key(
        load_signatory_organisations(context.session, span.last_on),
        lambda signatory: signatory.party_id or name_key(signatory.name),
    )
    yield build_count_figure(
        "signatories",
        (FigureSourceLine(signatures[0].name, "pledge", signatures[0].pledge_id) for signatures in signed.values()),
    )


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "signatories": Indicator(
            ReportCard.NETWORK,
            N_("Signatories of the charters"),
            N_("The organisations that had signed, on the last day, the version in force of one text at least."),
        ),
    },
    sources=(count_signatories,),
    links={"pledge": (N_("See the signatories"), ChartersRoute)},
)
