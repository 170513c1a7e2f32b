"""Build the home page's to-do items that lead to a season's dues being asked for, with the card of dues."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from functools import partial
from typing import TYPE_CHECKING

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_money,
    format_short_day_month,
    join_details,
)
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.dues_figure import build_dues_figure, format_renewal_count, format_with_lapsed
from secretariat.features.dues.queries.campaigns import has_active_members, load_campaign_status
from secretariat.features.dues.queries.due_balances import load_year_dues
from secretariat.features.dues.queries.letter_recipients import load_newcomers_to_call
from secretariat.features.dues.queries.rates import load_rates
from secretariat.features.dues.queries.scales import load_scale_rows
from secretariat.features.dues.queries.season_list import load_season_totals
from secretariat.features.dues.queries.season_periods import find_open_next_season, load_period
from secretariat.features.dues.queries.seasons import load_season_to_prepare
from secretariat.features.dues.routes import (
    CallMissingDuesRoute,
    NewCampaignRoute,
    SendDuesCallRoute,
    SendRenewalLettersRoute,
)
from secretariat.features.dues.rows.campaigns import CampaignRow, CampaignStatus
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rows.season_list import SeasonTotals
from secretariat.features.dues.rules.reminder_schedule import CALL
from secretariat.features.dues.rules.season_change import is_ending
from secretariat.features.mail.queries.mailings import load_mailings
from secretariat.features.mail.rows import MailingRow
from secretariat.hookspecs.dashboard import (
    KeyFigure,
    TodoItem,
    Urgency,
)

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from secretariat.application import Application

_PREPARE_DAYS = 45  # how near to a change of season the user is asked to prepare it


def load_dues_card(app: Application, today: date) -> KeyFigure:
    """Load the card of the season's dues, with the to-do items of a club's change of season or else of the calls."""
    has_calls = app.member_kind.has_organisations
    with app.store.read() as unit:
        session = unit.session
        totals = load_season_totals(session, None, today)
        if has_calls:
            status = load_campaign_status(session, None, today)
            load_dues = partial(load_year_dues, session, totals.year, today)
            todos = tuple(
                iter_call_todos(status, load_period(session, today), load_mailings(session), today, load_dues)
            )
        else:
            todos = (*_iter_season_todos(session, today), *_iter_renewal_todos(session, totals, today))
    return replace(build_dues_figure(totals, has_calls=has_calls), todos=todos)


def _iter_season_todos(session: Session, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item in the months around a change of season, until the new season has its own rates."""
    season = load_season_to_prepare(session, today)
    previous = load_period(session, season.starts_on - timedelta(days=1))
    has_just_begun_or_is_ahead = (today - season.starts_on).days <= _PREPARE_DAYS
    is_around_change = is_ending(previous.ends_on, today) and has_just_begun_or_is_ahead
    if not (is_around_change and has_active_members(session) and load_rates(session, season.starts_on)):
        return
    if any(scale.effective_on >= season.starts_on for scale in load_scale_rows(session)):
        return

    if season.starts_on <= today:
        title = _("Check the rates of {year}", year=season.label)
    else:
        title = _("Open the {year} season", year=season.label)
    yield TodoItem(
        key="season",
        urgency=Urgency.UPCOMING,
        icon="euro",
        tone="info",
        title=title,
        detail=_("The rates of {year} apply until you change them", year=previous.label),
        verb=_("See"),
        route=NewCampaignRoute(),
    )


def _iter_renewal_todos(session: Session, totals: SeasonTotals, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item for the members to renew: for the next season once it is open, else for the current one."""
    if next_season := find_open_next_season(session, today):
        totals = load_season_totals(session, next_season.year, today)
    if totals.expected.count:
        expected = _("{amount} expected", amount=format_money(totals.expected.amount, totals.currency))
        has_just_begun = (today - load_period(session, today).starts_on).days <= _PREPARE_DAYS
        yield TodoItem(
            key="renewals",
            urgency=Urgency.TODAY if has_just_begun else Urgency.UPCOMING,
            icon="people",
            tone="info",
            title=format_renewal_count(totals),
            detail=join_details(totals.label, format_with_lapsed(expected, totals)),
            verb=_("Write"),
            route=SendRenewalLettersRoute(totals.year),
        )


def iter_call_todos(
    status: CampaignStatus,
    period: MembershipPeriod,
    mailings: Iterable[MailingRow],
    today: date,
    load_dues: Callable[[], Sequence[DueRow]],
) -> Iterator[TodoItem]:
    """Yield to-do items for the campaign to open, the call letters to write and the members not called yet.

    ``load_dues`` gives the campaign's dues, which are needed only until its letters are written.
    """
    if status.campaign is not None:
        if _needs_call_letters(status.campaign, mailings, today):
            yield from _iter_letter_todos(status.campaign, load_dues())
        yield from _iter_uncalled_todos(status.campaign, status.uncalled_count)
    if status.has_members:
        yield from _iter_new_campaign_todos(status, period, today)


def _iter_letter_todos(campaign: CampaignRow, dues: Sequence[DueRow]) -> Iterator[TodoItem]:
    if unsent := _describe_unsent_calls(dues):
        yield TodoItem(
            key="calls",
            urgency=Urgency.TODAY,
            icon="send",
            tone="warn",
            title=_("Send the {year} dues requests", year=campaign.label),
            detail=unsent,
            verb=_("Write"),
            route=SendDuesCallRoute(campaign.year),
        )


def _iter_uncalled_todos(campaign: CampaignRow, count: int) -> Iterator[TodoItem]:
    if count and campaign.is_open:
        yield TodoItem(
            key="uncalled",
            urgency=Urgency.UPCOMING,
            icon="user",
            tone="info",
            title=ngettext("{count} due not requested yet", "{count} dues not requested yet", count),
            detail=campaign.label,
            verb=_("Request dues"),
            route=CallMissingDuesRoute(),
        )


def _iter_new_campaign_todos(status: CampaignStatus, period: MembershipPeriod, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item to call this season's dues or, near its end, to prepare the next season's."""
    is_next_season_called = any(campaign.year > period.year for campaign in status.campaigns)
    if is_next_season_called:
        return

    is_called = any(campaign.year == period.year for campaign in status.campaigns)
    if not is_called and not is_ending(period.ends_on, today):
        yield TodoItem(
            key="call",
            urgency=Urgency.TODAY,
            icon="euro",
            tone="warn",
            title=_("Request the {year} dues", year=period.label),
            detail=_(
                "The membership year began on {day}",
                day=format_short_day_month(period.starts_on),
            ),
            verb=_("Prepare"),
            route=NewCampaignRoute(),
        )
    elif not is_called or (period.ends_on - today).days <= _PREPARE_DAYS:
        yield TodoItem(
            key="call-next",
            urgency=Urgency.UPCOMING,
            icon="euro",
            tone="info",
            title=_("Prepare next year’s dues"),
            detail=_("The year ends on {day}", day=format_short_day_month(period.ends_on)),
            verb=_("Prepare"),
            route=NewCampaignRoute(),
        )


def _describe_unsent_calls(dues: Sequence[DueRow]) -> str:
    """Say who is left to write to while no call letter was written; empty if invoices took the place of them all."""
    if not any(due.is_invoice_mailed for due in dues):
        return _("No request has been sent yet")
    count = sum(due.unpaid > 0 and not (due.is_invoice_mailed or due.has_left) for due in dues)
    if not count:
        return ""
    return ngettext(
        "{count} member was sent no request or invoice", "{count} members were sent no request or invoice", count
    )


def _needs_call_letters(campaign: CampaignRow, mailings: Iterable[MailingRow], today: date) -> bool:
    """Return whether an open campaign is not yet past its due date and no call letter was written."""
    is_written = any(mailing.kind == CALL and mailing.about_id == campaign.id for mailing in mailings)
    return campaign.is_open and campaign.sent_on is None and today <= campaign.due_on and not is_written


def iter_newcomer_call_todos(app: Application, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item for each season whose calls were sent, but not to all who owe its dues."""
    if not app.member_kind.has_organisations:
        return
    dues = app.store.query(load_newcomers_to_call, today)
    for year, label in {due.year: due.label for due in dues}.items():
        party_ids = tuple(due.party_id for due in dues if due.year == year)
        yield TodoItem(
            key=f"newcomer-calls-{year}",
            urgency=Urgency.UPCOMING,
            icon="send",
            tone="info",
            title=ngettext("{count} dues request to send", "{count} dues requests to send", len(party_ids)),
            detail=label,
            verb=_("Write"),
            route=SendDuesCallRoute(year, party_ids),
        )
