"""What is to be done today, the most urgent first."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import timedelta

from secretariat.base import formats
from secretariat.base.fields import made_from
from secretariat.base.i18n import _, ngettext
from secretariat.directory.agenda import GONE, AssemblyFigures, Desk, Facts, TodayLine, TodaySheet, Urgency
from secretariat.directory.agenda.dates import days_until, event_detail, next_dates, said
from secretariat.directory.agenda.debts import debt_lines
from secretariat.directory.agenda.figures import event_figures
from secretariat.directory.agenda.headcounts import headcount_lines
from secretariat.directory.agenda.mailings import mailing_lines
from secretariat.directory.agenda.pledges import pledge_lines
from secretariat.directory.agenda.prefecture import prefecture_lines
from secretariat.directory.agenda.preparation import preparation_lines, statutes_lines
from secretariat.directory.agenda.privacy import privacy_lines
from secretariat.directory.agenda.projects import project_lines
from secretariat.directory.agenda.refunds import refund_lines
from secretariat.directory.agenda.subsidies import subsidy_lines
from secretariat.directory.places import (
    Backups,
    BankLines,
    CallingDues,
    Candidates,
    DuesCall,
    MeetingStep,
    MembersImport,
    MissingCall,
    NewPayment,
    NewSlip,
    OneEvent,
    OneMeeting,
    Sitting,
    Twins,
    UnreachableMembers,
)
from secretariat.dues.phrases import kept_text
from secretariat.dues.rows import CampaignRow
from secretariat.dues.rules.reminders import CALL
from secretariat.events.rules import EventStatus
from secretariat.meetings.phrases import notice_text
from secretariat.meetings.rules import MeetingState, MinutesState

COPY_DAYS = 14
_SOON_DAYS = 2
_AHEAD_DAYS = 60
_PREPARE_DAYS = 45
_TO_COME = (MeetingState.DRAFT, MeetingState.CONVENED)
_PREPARED_EVENTS = 2  # the others stand among the next dates


def today_lines(facts: Facts) -> tuple[TodayLine, ...]:
    """All lines, urgent ones first, late ones before others.

    Within a group meetings come before dues, mail, events, members and the backup.
    """
    found = [
        *_sitting_lines(facts),
        *_convocation_lines(facts),
        *preparation_lines(facts),
        *debt_lines(facts),
        *_dues_lines(facts),
        *_bank_lines(facts),
        *_cheque_lines(facts),
        *refund_lines(facts),
        *subsidy_lines(facts),
        *headcount_lines(facts),
        *mailing_lines(facts),
        *_event_lines(facts),
        *_minutes_lines(facts),
        *project_lines(facts),
        *prefecture_lines(facts),
        *_member_lines(facts),
        *privacy_lines(facts),
        *pledge_lines(facts),
        *statutes_lines(facts),
        *_copy_lines(facts),
    ]
    order = list(Urgency)
    return tuple(sorted(found, key=lambda line: (order.index(line.urgency), not line.is_late)))


def _sitting_lines(facts: Facts) -> Iterable[TodayLine]:
    for meeting in facts.meetings:
        is_open = meeting.state is MeetingState.OPEN
        if not is_open and (meeting.held_on != facts.today or meeting.state not in _TO_COME):
            continue
        yield TodayLine(
            key=f"sitting:{meeting.id}",
            urgency=Urgency.TODAY,
            icon="vote",
            tone="info",
            title=(_("Go on with the sitting: {title}") if is_open else _("Hold the sitting: {title}")).format(
                title=meeting.title
            ),
            detail=meeting.place or (_("by video") if meeting.has_video else ""),
            when=formats.time_text(meeting.starts),
            verb=_("Open"),
            place=Sitting(meeting.id),
        )


def _convocation_lines(facts: Facts) -> Iterable[TodayLine]:
    for sheet in facts.drafts:
        left = sheet.sending.days_left
        if left > _AHEAD_DAYS or sheet.held_on < facts.today:
            continue
        if left < 0 and sheet.sending.is_advised:
            when, urgency = _("without waiting"), Urgency.URGENT
        elif left < 0:
            when, urgency = _("too late since {day}", day=formats.day_month(sheet.sending.last_on)), Urgency.URGENT
        elif left == 0:
            when, urgency = _("last day"), Urgency.URGENT
        else:
            when = _("until {date}", date=formats.day_month(sheet.sending.last_on))
            urgency = Urgency.URGENT if left <= _SOON_DAYS else Urgency.TODAY if left <= 7 else Urgency.WEEK
        count = facts.recipient_counts.get(sheet.id)
        notice = (
            ngettext("{count} clear day", "{count} clear days", sheet.sending.notice_days)
            if sheet.sending.is_clear
            else ngettext("{count} day of notice", "{count} days of notice", sheet.sending.notice_days)
        )
        if sheet.sending.is_advised or sheet.sending.months:
            notice = notice_text(sheet.sending)
            notice = _("{text} (advised)", text=notice) if sheet.sending.is_advised else notice
        ready = "" if count is None else ngettext("{count} member to convene", "{count} members to convene", count)
        is_late = urgency is Urgency.URGENT
        yield TodayLine(
            key=f"convene:{sheet.id}",
            urgency=urgency,
            icon="send",
            tone="bad" if is_late else "warn",
            title=_("Convene: {title}", title=sheet.title),
            detail=said(ready, notice),
            when=when,
            is_late=is_late,
            verb=_("Convene"),
            place=OneMeeting(sheet.id, MeetingStep.CONVENE),
        )


def _minutes_lines(facts: Facts) -> Iterable[TodayLine]:
    steps = {
        MinutesState.NONE: (_("Write the minutes: {title}"), _("Nothing has been written yet"), _("Write")),
        MinutesState.DRAFT: (_("Finish the minutes: {title}"), _("A draft waits"), _("Go on")),
    }
    oldest = facts.today - timedelta(days=365)
    for meeting in facts.meetings:
        over = meeting.state is MeetingState.CLOSED or (meeting.is_past and meeting.state is MeetingState.CONVENED)
        if not over or meeting.minutes_state not in steps or meeting.held_on < oldest:
            continue
        title, why, verb = steps[meeting.minutes_state]
        days = (facts.today - meeting.held_on).days
        yield TodayLine(
            key=f"minutes:{meeting.id}",
            urgency=Urgency.TODAY if days <= 31 else Urgency.WEEK,
            icon="sign",
            tone="warn",
            title=title.format(title=meeting.title),
            detail=said(why, _("meeting of {day}", day=formats.day_month(meeting.held_on, facts.today))),
            verb=verb,
            place=OneMeeting(meeting.id, MeetingStep.MINUTES),
        )


def _bank_lines(facts: Facts) -> Iterable[TodayLine]:
    if days := facts.bank_days:
        yield TodayLine(
            key="bank",
            urgency=Urgency.TODAY,
            desk=Desk.TREASURER,
            icon="bank",
            tone="warn",
            title=ngettext("{count} bank line not explained", "{count} bank lines not explained", len(days)),
            detail=_("Until then, what is owed may be wrong"),
            verb=_("Explain"),
            place=BankLines(),
            when=_("since {day}", day=formats.day_month(days[0], facts.today)),
        )


def _cheque_lines(facts: Facts) -> Iterable[TodayLine]:
    if (waiting := facts.cheques) is None:
        return
    if waiting.since is not None:
        yield TodayLine(
            key="cheques",
            urgency=Urgency.TODAY if (facts.today - waiting.since).days >= 7 else Urgency.WEEK,
            desk=Desk.TREASURER,
            icon="cheque",
            tone="warn",
            title=ngettext(
                "{count} cheque to bring to the bank", "{count} cheques to bring to the bank", len(waiting.ids)
            ),
            detail=formats.money(waiting.total, waiting.currency),
            when=_("since {day}", day=formats.day_month(waiting.since, facts.today)),
            verb=_("Make the slip"),
            place=NewSlip(),
        )
    for cheque in waiting.kept:
        if cheque.spare or (cheque.until - facts.today).days <= 7:
            yield TodayLine(
                key=f"kept:{cheque.id}",
                urgency=Urgency.TODAY if cheque.until <= facts.today else Urgency.WEEK,
                desk=Desk.TREASURER,
                icon="clock",
                tone="warn" if cheque.spare else "info",
                title=_("Kept cheque of {name}", name=cheque.name),
                detail=kept_text(cheque, facts.today, waiting.currency),
                verb=_("See"),
                place=NewPayment(),
                when=formats.day_month(cheque.until, facts.today),
            )


def _dues_lines(facts: Facts) -> Iterable[TodayLine]:
    sheet = facts.campaign
    if sheet is None:
        return
    latest = max((campaign.year for campaign in sheet.campaigns), default=None)
    if (campaign := sheet.campaign) is not None and _is_unwritten(campaign, facts):
        title = _("Send the calls for the {year} dues", year=campaign.label)
        yield TodayLine(
            key="calls",
            urgency=Urgency.TODAY,
            desk=Desk.TREASURER,
            icon="send",
            tone="warn",
            title=title,
            detail=_("Nobody was told yet"),
            verb=_("Write"),
            place=CallingDues(campaign.year),
        )
    if sheet.campaign is not None and sheet.uncalled_count and sheet.campaign.is_open:
        yield TodayLine(
            key="uncalled",
            urgency=Urgency.WEEK,
            desk=Desk.TREASURER,
            icon="user",
            tone="info",
            title=ngettext("{count} member not called yet", "{count} members not called yet", sheet.uncalled_count),
            detail=sheet.campaign.label,
            verb=_("Call"),
            place=MissingCall(),
        )
    if sheet.has_members and (latest is None or latest < facts.period.year):
        yield TodayLine(
            key="call",
            urgency=Urgency.TODAY,
            desk=Desk.TREASURER,
            icon="euro",
            tone="warn",
            title=_("Call the dues of {year}", year=facts.period.label),
            detail=_("The membership year began on {day}", day=formats.day_month(facts.period.starts_on)),
            verb=_("Prepare"),
            place=DuesCall(),
        )
    elif sheet.has_members and latest == facts.period.year:
        left = (facts.period.ends_on - facts.today).days
        if left <= _PREPARE_DAYS:
            yield TodayLine(
                key="call-next",
                urgency=Urgency.WEEK,
                desk=Desk.TREASURER,
                icon="euro",
                tone="info",
                title=_("Prepare the call of dues of next year"),
                detail=_("The year ends on {day}", day=formats.day_month(facts.period.ends_on)),
                verb=_("Prepare"),
                place=DuesCall(),
            )


def _is_unwritten(campaign: CampaignRow, facts: Facts) -> bool:
    """Whether dues were called, are not late yet, and no call was written."""
    is_written = any(each.kind == CALL and each.about_id == campaign.id for each in facts.mailings)
    return campaign.is_open and campaign.sent_on is None and facts.today <= campaign.due_on and not is_written


def _event_lines(facts: Facts) -> Iterable[TodayLine]:
    week = facts.today + timedelta(days=7)
    prepared = 0
    for event in sorted(facts.events, key=lambda each: each.starts_at):
        if event.status in GONE or event.ends_on < facts.today or event.starts_on > week:
            continue
        is_today = event.starts_on <= facts.today <= event.ends_on
        if is_today and event.status is not EventStatus.HELD:
            yield TodayLine(
                key=f"event:{event.id}",
                urgency=Urgency.TODAY,
                icon="scan",
                tone="info",
                title=_("Check people in: {title}", title=event.title),
                detail=event_detail(event),
                when=formats.time_text(event.starts_at.time()),
                verb=_("Check people in"),
                place=OneEvent(event.id),
            )
        elif not is_today and event.counts.expected + event.counts.waiting and prepared < _PREPARED_EVENTS:
            prepared += 1
            yield TodayLine(
                key=f"event:{event.id}",
                urgency=Urgency.WEEK,
                icon="calendar",
                tone="info",
                title=_("Prepare: {title}", title=event.title),
                detail=event_detail(event),
                when=days_until(event.starts_on, facts.today),
                verb=_("Open"),
                place=OneEvent(event.id),
            )


def _member_lines(facts: Facts) -> Iterable[TodayLine]:
    members = facts.members
    if members.candidates:
        count = len(members.candidates)
        names = ", ".join(members.candidates[:2]) + ("…" if count > 2 else "")
        yield TodayLine(
            key="candidates",
            urgency=Urgency.WEEK,
            icon="usercheck",
            tone="plum",
            title=ngettext(
                "{count} application to present to the board", "{count} applications to present to the board", count
            ),
            detail=names,
            verb=_("See"),
            place=Candidates(),
        )
    if members.unreachable_count:
        yield TodayLine(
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
            place=UnreachableMembers(),
        )
    if facts.twins:
        title = ngettext(
            "{count} record seems to be there twice", "{count} records seem to be there twice", len(facts.twins)
        )
        names = ", ".join(each.name for each in facts.twins[:2]) + ("…" if len(facts.twins) > 2 else "")
        yield TodayLine(
            key="twins",
            urgency=Urgency.WEEK,
            icon="people",
            tone="info",
            title=title,
            detail=names,
            verb=_("Compare"),
            place=Twins(),
        )
    if not members.count and not members.candidates:
        yield TodayLine(
            key="import",
            urgency=Urgency.TODAY,
            icon="upload",
            tone="accent",
            title=_("Take over the file of your members"),
            detail=_("A workbook, a CSV file or contact cards; nothing is written before you have seen the result"),
            verb=_("Import…"),
            place=MembersImport(),
        )


def _copy_lines(facts: Facts) -> Iterable[TodayLine]:
    if not facts.is_file:
        return
    since = facts.copied_on or facts.first_used_on
    days = (facts.today - since).days if since is not None else 0
    if days < COPY_DAYS:
        return
    detail = (
        ngettext("The last copy is {count} day old", "The last copy is {count} days old", days)
        if facts.copied_on is not None
        else _("No copy outside this computer has been made yet")
    )
    yield TodayLine(
        key="copy",
        urgency=Urgency.WEEK,
        icon="download",
        tone="neutral",
        title=_("Copy the file to another place"),
        detail=detail,
        verb=_("Copy…"),
        place=Backups(),
    )


def today_sheet(facts: Facts, assembly: AssemblyFigures | None) -> TodaySheet:
    """The whole first page from its facts."""
    return made_from(
        TodaySheet,
        facts,
        lines=today_lines(facts),
        events=event_figures(facts.events, facts.today),
        assembly=assembly,
        dates=next_dates(facts),
    )
