"""Give the home page the dues to call and to collect, the cheques to deposit and the share collected."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, datetime
from typing import TYPE_CHECKING

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    NOTHING,
    format_money,
    format_percent,
    format_short_day_month,
    join_details,
)
from secretariat.core.routes import DuesRoute, NewPaymentRoute, Route
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues import FEATURE
from secretariat.features.dues.routes import (
    CallMissingDuesRoute,
    CollectReceivableRoute,
    HeadcountsRoute,
    LateDuesRoute,
    NewCampaignRoute,
    NewDepositSlipRoute,
    SendDuesCallRoute,
    SendFormalNoticeRoute,
    SendReceivableRemindersRoute,
    SendRemindersRoute,
    SendRenewalLettersRoute,
)
from secretariat.features.dues.rows.campaigns import CampaignDetail, CampaignRow
from secretariat.features.dues.rows.debts import DebtRow, DebtsDetail, count_owing_members
from secretariat.features.dues.rows.deposits import UndepositedCheques
from secretariat.features.dues.rows.headcounts import HeadcountTally
from secretariat.features.dues.rows.season_list import SeasonTotals
from secretariat.features.dues.rules.headcount_corrections import REQUEST
from secretariat.features.dues.rules.reminder_schedule import CALL
from secretariat.features.dues.rules.season_change import is_ending
from secretariat.features.dues.text.dues_phrases import format_held_cheque, format_signed_money
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.mail.rows import MailingRow
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    ChartShare,
    KeyFigure,
    ShareChart,
    TodoItem,
    Urgency,
)

if TYPE_CHECKING:
    from secretariat.application import Application


_PREPARE_DAYS = 45
_MAX_NAMES = 3
_CHEQUE_URGENT_DAYS = 7  # a cheque that has waited this long is to be deposited today
_HELD_CHEQUE_NOTICE_DAYS = 7  # a held cheque is announced this long before its date


def iter_debt_todos(debts: DebtsDetail) -> Iterator[TodoItem]:
    """Yield to-do items for today's reminders and formal notices, or else one that counts late members."""
    to_remind = debts.list_debtors_to_remind(is_notice=False)
    to_warn = debts.list_debtors_to_remind(is_notice=True)
    newcomers = [row for row in to_remind if row.is_newcomer]
    others = [row for row in to_remind if not row.is_newcomer]

    if others:
        title = ngettext("{count} late member to remind", "{count} late members to remind", count_owing_members(others))
        route = SendRemindersRoute(tuple(row.id for row in others) if newcomers else ())
        yield _build_letters_todo("late", title, others, debts, pgettext("dues", "Remind"), route)
    if newcomers:
        yield _build_newcomers_todo(newcomers, debts)
    if to_warn:
        title = ngettext("{count} formal notice to send", "{count} formal notices to send", len(to_warn))
        yield _build_letters_todo("notice", title, to_warn, debts, _("Write"), SendFormalNoticeRoute())

    if not to_remind and not to_warn:
        late = [row for row in debts.rows if row.late]
        if late:
            yield _build_no_reminder_todo(late, debts)


def _build_newcomers_todo(newcomers: Sequence[DebtRow], debts: DebtsDetail) -> TodoItem:
    overdue = sum((row.late for row in newcomers), ZERO)
    return TodoItem(
        key="newcomers",
        urgency=Urgency.WEEK,
        icon="euro",
        tone="info",
        title=ngettext(
            "{count} new member has not paid yet",
            "{count} new members have not paid yet",
            count_owing_members(newcomers),
        ),
        detail=_("{amount} left to pay", amount=format_money(overdue, debts.currency)),
        verb=pgettext("dues", "Remind"),
        route=SendRemindersRoute(tuple(row.id for row in newcomers)),
    )


def _build_no_reminder_todo(late: Sequence[DebtRow], debts: DebtsDetail) -> TodoItem:
    next_reminder = ""
    if debts.next_on:
        next_reminder = _("Next reminder from {day}", day=format_short_day_month(debts.next_on, debts.on))

    return TodoItem(
        key="late",
        urgency=Urgency.WEEK,
        icon="clock",
        tone="neutral",
        title=ngettext(
            "{count} late member, no reminder today",
            "{count} late members, no reminder today",
            count_owing_members(late),
        ),
        detail=join_details(_format_overdue_total(late, debts), next_reminder),
        verb=_("See"),
        route=LateDuesRoute(),
    )


def iter_other_debt_todos(debts: DebtsDetail, *, has_list: bool) -> Iterator[TodoItem]:
    """Yield a to-do item for the places and sales that are late; ``has_list`` is whether « À encaisser » exists."""
    late = [debt for row in debts.others for debt in row.dues if debt.overdue]
    if not late:
        return

    route: Route
    to_remind = debts.list_others_to_remind()
    if to_remind:
        verb = pgettext("dues", "Remind")
        route = SendReceivableRemindersRoute()
    elif has_list:
        verb = _("See")
        route = LateDuesRoute()
    else:
        verb = _("Record a payment")
        route = CollectReceivableRoute(late[0].id)

    names = list(dict.fromkeys(debt.name or debt.label for debt in late))
    yield TodoItem(
        key="other-debts",
        urgency=Urgency.TODAY if to_remind else Urgency.WEEK,
        icon="euro",
        tone="warn" if to_remind else "neutral",
        title=_(
            "{amount} to collect besides dues",
            amount=format_money(sum((debt.overdue for debt in late), ZERO), debts.currency),
        ),
        detail=", ".join(names[:_MAX_NAMES]) + ("…" if len(names) > _MAX_NAMES else ""),
        verb=verb,
        route=route,
        when=_("since {day}", day=format_short_day_month(min(debt.due_on for debt in late), debts.on)),
    )


def _build_letters_todo(
    key: str, title: str, rows: Sequence[DebtRow], debts: DebtsDetail, verb: str, route: Route
) -> TodoItem:
    years = sorted({due.label for row in rows for due in row.dues if due.overdue and not due.is_automatic})
    return TodoItem(
        key=key,
        urgency=Urgency.URGENT,
        icon="alert",
        tone="bad",
        title=title,
        detail=join_details(_format_overdue_total(rows, debts), ", ".join(years)),
        is_late=True,
        verb=verb,
        route=route,
        when=_("since {day}", day=format_short_day_month(min(row.since for row in rows), debts.on)),
    )


def _format_overdue_total(rows: Iterable[DebtRow], debts: DebtsDetail) -> str:
    """Format the overdue total as the list of dues does.

    A club's debts of earlier seasons are given apart. They are summed over all debtors, not only over ``rows``.
    """
    earlier_dues = debts.earlier_balances
    earlier = sum(earlier_dues.values(), ZERO)
    running = sum((due.overdue for row in rows for due in row.dues if due.id not in earlier_dues), ZERO)
    return join_details(
        _("{amount} late", amount=format_money(running, debts.currency)) if running else "",
        _("Earlier debts: {amount}", amount=format_money(earlier, debts.currency)) if earlier else "",
    )


def load_campaign_todos(app: Application, today: date) -> Iterator[TodoItem]:
    """Yield to-do items for the calls for dues and for the headcounts that they depend on."""
    detail = app.dues.campaign_detail(None, today)
    mailings = app.outbox.mailings()
    if not app.member_kind.has_organisations:
        yield from _iter_season_todos(app, detail, today)
        yield from _iter_renewal_todos(app)
        return
    yield from iter_call_todos(detail, app.association.period(), mailings, today)
    yield from _iter_headcount_todos(detail, app.dues.headcount_tally(), mailings, today)


def _iter_season_todos(app: Application, detail: CampaignDetail, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item in the months around a change of season, until the new season has its own rates."""
    season = app.dues.season_draft()
    is_time = is_ending(season.previous.ends_on, today) and (today - season.period.starts_on).days <= _PREPARE_DAYS
    if not (detail.has_members and season.rates and is_time):
        return
    if any(scale.effective_on >= season.period.starts_on for scale in app.dues.scale_detail().scales):
        return

    if season.has_begun:
        title = _("Check the rates of {year}", year=season.period.label)
    else:
        title = _("Open the {year} season", year=season.period.label)
    yield TodoItem(
        key="season",
        urgency=Urgency.WEEK,
        icon="euro",
        tone="info",
        title=title,
        detail=_("The rates of {year} apply until you change them", year=season.previous.label),
        verb=_("See"),
        route=NewCampaignRoute(),
    )


def _iter_renewal_todos(app: Application) -> Iterator[TodoItem]:
    """Yield a to-do item for the members to renew: for the next season once it is open, else for the current one."""
    next_season = app.dues.next_season()
    totals = app.dues.season_totals(next_season.year if next_season else None)
    if totals.expected.count:
        expected = _("{amount} expected", amount=format_money(totals.expected.amount, totals.currency))
        yield TodoItem(
            key="renewals",
            urgency=Urgency.WEEK,
            icon="people",
            tone="info",
            title=_format_renewal_count(totals),
            detail=join_details(totals.label, expected),
            verb=_("Write"),
            route=SendRenewalLettersRoute(totals.year),
        )


def _format_renewal_count(totals: SeasonTotals) -> str:
    return ngettext("{count} member to renew", "{count} members to renew", totals.expected.count)


def iter_call_todos(
    detail: CampaignDetail, period: MembershipPeriod, mailings: Iterable[MailingRow], today: date
) -> Iterator[TodoItem]:
    """Yield to-do items for the campaign to open, the call letters to write and the members not called yet."""
    if detail.campaign is not None:
        yield from _iter_current_campaign_todos(detail, detail.campaign, mailings, today)
    if detail.has_members:
        yield from _iter_new_campaign_todos(detail, period, today)


def _iter_current_campaign_todos(
    detail: CampaignDetail, campaign: CampaignRow, mailings: Iterable[MailingRow], today: date
) -> Iterator[TodoItem]:
    unsent = _describe_unsent_calls(detail)
    if unsent and _needs_call_letters(campaign, mailings, today):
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

    if detail.uncalled_count and campaign.is_open:
        yield TodoItem(
            key="uncalled",
            urgency=Urgency.WEEK,
            icon="user",
            tone="info",
            title=ngettext("{count} due not requested yet", "{count} dues not requested yet", detail.uncalled_count),
            detail=campaign.label,
            verb=_("Request dues"),
            route=CallMissingDuesRoute(),
        )


def _iter_new_campaign_todos(detail: CampaignDetail, period: MembershipPeriod, today: date) -> Iterator[TodoItem]:
    """Yield a to-do item to call this season's dues or, near its end, to prepare the next season's."""
    latest_year = max((campaign.year for campaign in detail.campaigns), default=0)
    if latest_year > period.year:
        return

    if latest_year < period.year and not is_ending(period.ends_on, today):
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
    elif latest_year < period.year or (period.ends_on - today).days <= _PREPARE_DAYS:
        yield TodoItem(
            key="call-next",
            urgency=Urgency.WEEK,
            icon="euro",
            tone="info",
            title=_("Prepare next year’s dues"),
            detail=_("The year ends on {day}", day=format_short_day_month(period.ends_on)),
            verb=_("Prepare"),
            route=NewCampaignRoute(),
        )


def _describe_unsent_calls(detail: CampaignDetail) -> str:
    """Say who is left to write to while no call letter was written; empty if invoices took the place of them all."""
    if not any(due.is_invoice_mailed for due in detail.rows):
        return _("No request has been sent yet")
    count = sum(due.unpaid > 0 and not (due.is_invoice_mailed or due.has_left) for due in detail.rows)
    if not count:
        return ""
    return ngettext(
        "{count} member was sent no request or invoice", "{count} members were sent no request or invoice", count
    )


def _needs_call_letters(campaign: CampaignRow, mailings: Iterable[MailingRow], today: date) -> bool:
    """Return whether an open campaign is not yet past its due date and no call letter was written."""
    is_written = any(mailing.kind == CALL and mailing.about_id == campaign.id for mailing in mailings)
    return campaign.is_open and campaign.sent_on is None and today <= campaign.due_on and not is_written


def _iter_headcount_todos(
    campaign_detail: CampaignDetail, headcounts: HeadcountTally, mailings: Iterable[MailingRow], today: date
) -> Iterator[TodoItem]:
    """Yield a to-do item for dues to correct after headcount changes, or else for missing headcounts.

    Headcounts arrive with payments, so they count as missing from the due date until a request is sent.
    """
    if (campaign := campaign_detail.campaign) is None:
        return

    to_correct = headcounts.to_correct
    missing_count = headcounts.silent_count
    is_request_sent = any(mailing.kind == REQUEST and mailing.about_id == campaign.id for mailing in mailings)

    if to_correct.count:
        title = ngettext(
            "{count} due to correct: the headcount changed",
            "{count} dues to correct: the headcounts changed",
            to_correct.count,
        )
        detail = join_details(format_signed_money(to_correct.amount, campaign_detail.currency), campaign.label)
    elif missing_count and campaign.is_open and campaign.due_on < today <= campaign.ends_on and not is_request_sent:
        title = ngettext("{count} headcount was not confirmed", "{count} headcounts were not confirmed", missing_count)
        detail = _("The {year} dues use the previous headcounts", year=campaign.label)
    else:
        return

    yield TodoItem(
        key="headcounts",
        urgency=Urgency.TODAY if to_correct.count else Urgency.WEEK,
        icon="people",
        tone="info",
        title=title,
        detail=detail,
        verb=_("See"),
        route=HeadcountsRoute(),
    )


def iter_newcomer_call_todos(app: Application) -> Iterator[TodoItem]:
    """Yield a to-do item for each season whose calls were sent before some members were added."""
    if not app.member_kind.has_organisations:
        return
    dues = app.dues_letters.newcomers_to_call()
    for year, label in {due.year: due.label for due in dues}.items():
        party_ids = tuple(due.party_id for due in dues if due.year == year)
        yield TodoItem(
            key=f"newcomer-calls-{year}",
            urgency=Urgency.WEEK,
            icon="send",
            tone="info",
            title=ngettext("{count} dues request to send", "{count} dues requests to send", len(party_ids)),
            detail=label,
            verb=_("Write"),
            route=SendDuesCallRoute(year, party_ids),
        )


def iter_cheque_todos(waiting: UndepositedCheques, today: date) -> Iterator[TodoItem]:
    """Yield to-do items for the cheques to deposit and for those kept until a date that is near."""
    if waiting.since is not None:
        yield TodoItem(
            key="cheques",
            urgency=Urgency.TODAY if (today - waiting.since).days >= _CHEQUE_URGENT_DAYS else Urgency.WEEK,
            icon="cheque",
            tone="warn",
            title=ngettext("{count} cheque to deposit", "{count} cheques to deposit", len(waiting.ids)),
            detail=format_money(waiting.total, waiting.currency),
            when=_("since {day}", day=format_short_day_month(waiting.since, today)),
            verb=_("Make the slip"),
            route=NewDepositSlipRoute(),
        )

    for cheque in waiting.kept:
        is_coming = cheque.id not in waiting.ids and (cheque.until - today).days <= _HELD_CHEQUE_NOTICE_DAYS
        if cheque.spare or is_coming:
            yield TodoItem(
                key=f"kept:{cheque.id}",
                urgency=Urgency.TODAY if cheque.until <= today else Urgency.WEEK,
                icon="clock",
                tone="warn" if cheque.spare else "info",
                title=_("Deferred cheque from {name}", name=cheque.name),
                detail=format_held_cheque(cheque, today, waiting.currency),
                verb=_("See"),
                route=NewPaymentRoute(),
                when=format_short_day_month(cheque.until, today),
            )


def build_dues_figure(totals: SeasonTotals, *, has_calls: bool) -> KeyFigure:
    """Build the card that shows how much of a season's dues is collected."""
    figures = totals.figures
    currency = totals.currency

    if not figures.called.count:
        sentence = _("No dues have been requested yet")
        if totals.expected.count and not has_calls:
            sentence = _format_renewal_count(totals)
        chart = ShareChart(total=1, description=sentence)
        return KeyFigure(title=_("Dues"), figure=NOTHING, sentence=sentence, chart=chart, route=DuesRoute())

    sentence = _(
        "{collected} of {called}",
        collected=format_money(totals.received, currency),
        called=format_money(totals.asked, currency),
    )
    if totals.advances:
        sentence = _("{text} (+ {amount} in advance)", text=sentence, amount=format_money(totals.advances, currency))
    elif totals.credit and not has_calls:
        sentence = _("{text} (+ {amount} of credit)", text=sentence, amount=format_money(totals.credit, currency))

    remainder = _("{amount} left to pay", amount=format_money(totals.owed, currency)) if totals.owed else ""
    if has_calls and figures.late.amount:
        remainder = _("{amount} late", amount=format_money(figures.late.amount, currency))
    elif has_calls:
        remainder = _("{amount} to come", amount=format_money(totals.owed, currency))

    shares = (
        ChartShare(value=float(totals.received), token="ok_fill"),
        ChartShare(
            value=float(figures.to_come.amount), token="info_fill", text="" if figures.late.amount else remainder
        ),
        ChartShare(value=float(figures.late.amount), token="bad_fill", text=remainder if figures.late.amount else ""),
    )
    return KeyFigure(
        title=_("Dues {year}", year=totals.label),
        figure=format_percent(figures.share),
        sentence=sentence,
        chart=ShareChart(shares=shares, description=join_details(sentence, remainder)),
        route=DuesRoute(),
    )


@TODO_ITEMS.implement(FEATURE, order=20)
def _load_debt_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    debts = app.dues.debts_detail(now.date())
    return (*iter_debt_todos(debts), *iter_other_debt_todos(debts, has_list=app.member_kind.has_organisations))


@TODO_ITEMS.implement(FEATURE, order=21)
def _load_campaign_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return load_campaign_todos(app, now.date())


@TODO_ITEMS.implement(FEATURE, order=21)
def _load_newcomer_todos(app: Application, _now: datetime) -> Iterable[TodoItem]:
    return iter_newcomer_call_todos(app)


@TODO_ITEMS.implement(FEATURE, order=23)
def _load_cheque_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_cheque_todos(app.dues.undeposited_cheques(), now.date())


def load_dues_figure(app: Application) -> KeyFigure:
    """Load the card of the current season's dues."""
    return build_dues_figure(app.dues.season_totals(), has_calls=app.member_kind.has_organisations)
