"""Build the dashboard's to-do list, most urgent items first."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta

from secretariat.core import locale_formatting
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import _, ngettext
from secretariat.core.routes import (
    ApplicantsRoute,
    BackupsRoute,
    BankLinesRoute,
    CallMissingDuesRoute,
    DuplicatesRoute,
    EventRoute,
    LiveMeetingRoute,
    MeetingRoute,
    MeetingStep,
    MembersImportRoute,
    NewCampaignRoute,
    NewDepositSlipRoute,
    NewPaymentRoute,
    SendDuesCallRoute,
    UnreachableMembersRoute,
)
from secretariat.features.dashboard.todos import (
    IGNORED_EVENT_STATUSES,
    AssemblyFigures,
    DashboardContext,
    DashboardDetail,
    TodoItem,
    TodoOwner,
    Urgency,
)
from secretariat.features.dashboard.todos.gdpr_todos import iter_privacy_todos
from secretariat.features.dashboard.todos.grant_deadline_todos import iter_grant_todos
from secretariat.features.dashboard.todos.headcount_declaration_todos import iter_headcount_todos
from secretariat.features.dashboard.todos.key_figures import compute_event_figures
from secretariat.features.dashboard.todos.lobbying_threshold_todos import iter_lobbying_todos
from secretariat.features.dashboard.todos.meeting_and_statutes_todos import iter_preparation_todos, iter_statutes_todos
from secretariat.features.dashboard.todos.overdue_dues_todos import iter_debt_todos
from secretariat.features.dashboard.todos.prefecture_declaration_todos import iter_prefecture_todos
from secretariat.features.dashboard.todos.project_and_objective_todos import iter_project_todos
from secretariat.features.dashboard.todos.ticket_refund_todos import iter_refund_todos
from secretariat.features.dashboard.todos.unsent_mail_todos import iter_mailing_todos
from secretariat.features.dashboard.todos.upcoming_dates import (
    format_event_summary,
    format_upcoming_date,
    join_details,
    list_upcoming_dates,
)
from secretariat.features.dues.rows import CampaignRow
from secretariat.features.dues.rules.reminder_schedule import CALL
from secretariat.features.dues.text import format_held_cheque
from secretariat.features.events.rules import EventStatus
from secretariat.features.meetings.rules import MeetingState, MinutesState
from secretariat.features.meetings.text import format_notice_period

BACKUP_REMINDER_DAYS = 14
_SOON_DAYS = 2
_AHEAD_DAYS = 60
_PREPARE_DAYS = 45
_UPCOMING_STATES = (MeetingState.DRAFT, MeetingState.CONVENED)
_MAX_EVENTS_TO_PREPARE = 2  # the others appear under the upcoming dates


def build_todo_list(context: DashboardContext) -> tuple[TodoItem, ...]:
    """Return all to-do items by urgency, late ones first.

    Within a group, meetings come before dues, mail, events, members and the backup.
    """
    items = [
        *_iter_live_meeting_todos(context),
        *_iter_convocation_todos(context),
        *iter_preparation_todos(context),
        *iter_debt_todos(context),
        *_iter_dues_todos(context),
        *_iter_bank_todos(context),
        *_iter_cheque_todos(context),
        *iter_refund_todos(context),
        *iter_grant_todos(context),
        *iter_headcount_todos(context),
        *iter_mailing_todos(context),
        *_iter_event_todos(context),
        *_iter_minutes_todos(context),
        *iter_project_todos(context),
        *iter_prefecture_todos(context),
        *_iter_member_todos(context),
        *iter_privacy_todos(context),
        *iter_lobbying_todos(context),
        *iter_statutes_todos(context),
        *_iter_backup_todos(context),
    ]
    order = list(Urgency)
    return tuple(sorted(items, key=lambda line: (order.index(line.urgency), not line.is_late)))


def _iter_live_meeting_todos(context: DashboardContext) -> Iterable[TodoItem]:
    for meeting in context.meetings:
        is_open = meeting.state is MeetingState.OPEN
        if not is_open and (meeting.held_on != context.today or meeting.state not in _UPCOMING_STATES):
            continue
        yield TodoItem(
            key=f"sitting:{meeting.id}",
            urgency=Urgency.TODAY,
            icon="vote",
            tone="info",
            title=(_("Go on with the sitting: {title}") if is_open else _("Hold the sitting: {title}")).format(
                title=meeting.title
            ),
            detail=meeting.place or (_("by video") if meeting.has_video else ""),
            when=locale_formatting.format_time(meeting.starts),
            verb=_("Open"),
            route=LiveMeetingRoute(meeting.id),
        )


def _iter_convocation_todos(context: DashboardContext) -> Iterable[TodoItem]:
    for meeting in context.drafts:
        days_left = meeting.sending.days_left
        if days_left > _AHEAD_DAYS or meeting.held_on < context.today:
            continue
        if days_left < 0 and meeting.sending.is_advised:
            when, urgency = _("without waiting"), Urgency.URGENT
        elif days_left < 0:
            when, urgency = (
                _("too late since {day}", day=locale_formatting.format_short_day_month(meeting.sending.last_on)),
                Urgency.URGENT,
            )
        elif days_left == 0:
            when, urgency = _("last day"), Urgency.URGENT
        else:
            when = _("until {date}", date=locale_formatting.format_short_day_month(meeting.sending.last_on))
            urgency = Urgency.URGENT if days_left <= _SOON_DAYS else Urgency.TODAY if days_left <= 7 else Urgency.WEEK
        count = context.recipient_counts.get(meeting.id)
        notice = (
            ngettext("{count} clear day", "{count} clear days", meeting.sending.notice_days)
            if meeting.sending.is_clear
            else ngettext("{count} day of notice", "{count} days of notice", meeting.sending.notice_days)
        )
        if meeting.sending.is_advised or meeting.sending.months:
            notice = format_notice_period(meeting.sending)
            notice = _("{text} (advised)", text=notice) if meeting.sending.is_advised else notice
        recipients_text = (
            "" if count is None else ngettext("{count} member to convene", "{count} members to convene", count)
        )
        is_late = urgency is Urgency.URGENT
        yield TodoItem(
            key=f"convene:{meeting.id}",
            urgency=urgency,
            icon="send",
            tone="bad" if is_late else "warn",
            title=_("Convene: {title}", title=meeting.title),
            detail=join_details(recipients_text, notice),
            when=when,
            is_late=is_late,
            verb=_("Convene"),
            route=MeetingRoute(meeting.id, MeetingStep.CONVENE),
        )


def _iter_minutes_todos(context: DashboardContext) -> Iterable[TodoItem]:
    steps = {
        MinutesState.NONE: (_("Write the minutes: {title}"), _("Nothing has been written yet"), _("Write")),
        MinutesState.DRAFT: (_("Finish the minutes: {title}"), _("A draft waits"), _("Go on")),
    }
    oldest = context.today - timedelta(days=365)
    for meeting in context.meetings:
        is_over = meeting.state is MeetingState.CLOSED or (meeting.is_past and meeting.state is MeetingState.CONVENED)
        if not is_over or meeting.minutes_state not in steps or meeting.held_on < oldest:
            continue
        title, reason, verb = steps[meeting.minutes_state]
        days = (context.today - meeting.held_on).days
        yield TodoItem(
            key=f"minutes:{meeting.id}",
            urgency=Urgency.TODAY if days <= 31 else Urgency.WEEK,
            icon="sign",
            tone="warn",
            title=title.format(title=meeting.title),
            detail=join_details(
                reason,
                _("meeting of {day}", day=locale_formatting.format_short_day_month(meeting.held_on, context.today)),
            ),
            verb=verb,
            route=MeetingRoute(meeting.id, MeetingStep.MINUTES),
        )


def _iter_bank_todos(context: DashboardContext) -> Iterable[TodoItem]:
    if days := context.bank_days:
        yield TodoItem(
            key="bank",
            urgency=Urgency.TODAY,
            owner=TodoOwner.TREASURER,
            icon="bank",
            tone="warn",
            title=ngettext("{count} bank line not explained", "{count} bank lines not explained", len(days)),
            detail=_("Until then, what is owed may be wrong"),
            verb=_("Explain"),
            route=BankLinesRoute(),
            when=_("since {day}", day=locale_formatting.format_short_day_month(days[0], context.today)),
        )


def _iter_cheque_todos(context: DashboardContext) -> Iterable[TodoItem]:
    if (waiting := context.cheques) is None:
        return
    if waiting.since is not None:
        yield TodoItem(
            key="cheques",
            urgency=Urgency.TODAY if (context.today - waiting.since).days >= 7 else Urgency.WEEK,
            owner=TodoOwner.TREASURER,
            icon="cheque",
            tone="warn",
            title=ngettext(
                "{count} cheque to bring to the bank", "{count} cheques to bring to the bank", len(waiting.ids)
            ),
            detail=locale_formatting.format_money(waiting.total, waiting.currency),
            when=_("since {day}", day=locale_formatting.format_short_day_month(waiting.since, context.today)),
            verb=_("Make the slip"),
            route=NewDepositSlipRoute(),
        )
    for cheque in waiting.kept:
        if cheque.spare or (cheque.until - context.today).days <= 7:
            yield TodoItem(
                key=f"kept:{cheque.id}",
                urgency=Urgency.TODAY if cheque.until <= context.today else Urgency.WEEK,
                owner=TodoOwner.TREASURER,
                icon="clock",
                tone="warn" if cheque.spare else "info",
                title=_("Kept cheque of {name}", name=cheque.name),
                detail=format_held_cheque(cheque, context.today, waiting.currency),
                verb=_("See"),
                route=NewPaymentRoute(),
                when=locale_formatting.format_short_day_month(cheque.until, context.today),
            )


def _iter_dues_todos(context: DashboardContext) -> Iterable[TodoItem]:
    detail = context.campaign
    if detail is None:
        return
    latest = max((campaign.year for campaign in detail.campaigns), default=None)
    if (campaign := detail.campaign) is not None and _needs_call_letters(campaign, context):
        title = _("Send the calls for the {year} dues", year=campaign.label)
        yield TodoItem(
            key="calls",
            urgency=Urgency.TODAY,
            owner=TodoOwner.TREASURER,
            icon="send",
            tone="warn",
            title=title,
            detail=_("Nobody was told yet"),
            verb=_("Write"),
            route=SendDuesCallRoute(campaign.year),
        )
    if detail.campaign is not None and detail.uncalled_count and detail.campaign.is_open:
        yield TodoItem(
            key="uncalled",
            urgency=Urgency.WEEK,
            owner=TodoOwner.TREASURER,
            icon="user",
            tone="info",
            title=ngettext("{count} member not called yet", "{count} members not called yet", detail.uncalled_count),
            detail=detail.campaign.label,
            verb=_("Call"),
            route=CallMissingDuesRoute(),
        )
    if detail.has_members and (latest is None or latest < context.period.year):
        yield TodoItem(
            key="call",
            urgency=Urgency.TODAY,
            owner=TodoOwner.TREASURER,
            icon="euro",
            tone="warn",
            title=_("Call the dues of {year}", year=context.period.label),
            detail=_(
                "The membership year began on {day}",
                day=locale_formatting.format_short_day_month(context.period.starts_on),
            ),
            verb=_("Prepare"),
            route=NewCampaignRoute(),
        )
    elif detail.has_members and latest == context.period.year:
        days_left = (context.period.ends_on - context.today).days
        if days_left <= _PREPARE_DAYS:
            yield TodoItem(
                key="call-next",
                urgency=Urgency.WEEK,
                owner=TodoOwner.TREASURER,
                icon="euro",
                tone="info",
                title=_("Prepare the call of dues of next year"),
                detail=_(
                    "The year ends on {day}", day=locale_formatting.format_short_day_month(context.period.ends_on)
                ),
                verb=_("Prepare"),
                route=NewCampaignRoute(),
            )


def _needs_call_letters(campaign: CampaignRow, context: DashboardContext) -> bool:
    """Return whether an open campaign is not yet past its due date and no call letter was written."""
    is_written = any(mailing.kind == CALL and mailing.about_id == campaign.id for mailing in context.mailings)
    return campaign.is_open and campaign.sent_on is None and context.today <= campaign.due_on and not is_written


def _iter_event_todos(context: DashboardContext) -> Iterable[TodoItem]:
    week = context.today + timedelta(days=7)
    prepared = 0
    for event in sorted(context.events, key=lambda row: row.starts_at):
        if event.status in IGNORED_EVENT_STATUSES or event.ends_on < context.today or event.starts_on > week:
            continue
        is_today = event.starts_on <= context.today <= event.ends_on
        if is_today and event.status is not EventStatus.HELD:
            yield TodoItem(
                key=f"event:{event.id}",
                urgency=Urgency.TODAY,
                icon="scan",
                tone="info",
                title=_("Check people in: {title}", title=event.title),
                detail=format_event_summary(event),
                when=locale_formatting.format_time(event.starts_at.time()),
                verb=_("Check people in"),
                route=EventRoute(event.id),
            )
        elif not is_today and event.counts.expected + event.counts.waiting and prepared < _MAX_EVENTS_TO_PREPARE:
            prepared += 1
            yield TodoItem(
                key=f"event:{event.id}",
                urgency=Urgency.WEEK,
                icon="calendar",
                tone="info",
                title=_("Prepare: {title}", title=event.title),
                detail=format_event_summary(event),
                when=format_upcoming_date(event.starts_on, context.today),
                verb=_("Open"),
                route=EventRoute(event.id),
            )


def _iter_member_todos(context: DashboardContext) -> Iterable[TodoItem]:
    members = context.members
    if members.candidates:
        count = len(members.candidates)
        names = ", ".join(members.candidates[:2]) + ("…" if count > 2 else "")
        yield TodoItem(
            key="candidates",
            urgency=Urgency.WEEK,
            icon="usercheck",
            tone="plum",
            title=ngettext(
                "{count} application to present to the board", "{count} applications to present to the board", count
            ),
            detail=names,
            verb=_("See"),
            route=ApplicantsRoute(),
        )
    if members.unreachable_count:
        yield TodoItem(
            key="unreachable",
            urgency=Urgency.WEEK,
            icon="pin",
            tone="warn",
            title=ngettext(
                "{count} member without a usable address or e-mail",
                "{count} members without a usable address or e-mail",
                members.unreachable_count,
            ),
            detail=_("No convocation can reach them"),
            verb=_("Complete"),
            route=UnreachableMembersRoute(),
        )
    if context.duplicates:
        title = ngettext(
            "{count} record seems to be there twice", "{count} records seem to be there twice", len(context.duplicates)
        )
        names = ", ".join(duplicate.name for duplicate in context.duplicates[:2]) + (
            "…" if len(context.duplicates) > 2 else ""
        )
        yield TodoItem(
            key="twins",
            urgency=Urgency.WEEK,
            icon="people",
            tone="info",
            title=title,
            detail=names,
            verb=_("Compare"),
            route=DuplicatesRoute(),
        )
    if not members.count and not members.candidates:
        yield TodoItem(
            key="import",
            urgency=Urgency.TODAY,
            icon="upload",
            tone="accent",
            title=_("Take over the file of your members"),
            detail=_("A workbook, a CSV file or contact cards; nothing is written before you have seen the result"),
            verb=_("Import…"),
            route=MembersImportRoute(),
        )


def _iter_backup_todos(context: DashboardContext) -> Iterable[TodoItem]:
    if not context.is_file:
        return
    since = context.copied_on or context.first_used_on
    days = (context.today - since).days if since is not None else 0
    if days < BACKUP_REMINDER_DAYS:
        return
    detail = (
        ngettext("The last copy is {count} day old", "The last copy is {count} days old", days)
        if context.copied_on is not None
        else _("No copy outside this computer has been made yet")
    )
    yield TodoItem(
        key="copy",
        urgency=Urgency.WEEK,
        icon="download",
        tone="neutral",
        title=_("Copy the file to another place"),
        detail=detail,
        verb=_("Copy…"),
        route=BackupsRoute(),
    )


def build_dashboard(context: DashboardContext, assembly: AssemblyFigures | None) -> DashboardDetail:
    """Build the dashboard's to-do list, figures and upcoming dates."""
    return copy_fields(
        DashboardDetail,
        context,
        lines=build_todo_list(context),
        events=compute_event_figures(context.events, context.today),
        assembly=assembly,
        dates=list_upcoming_dates(context),
    )
