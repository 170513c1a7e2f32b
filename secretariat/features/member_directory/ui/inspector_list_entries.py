"""Build the member inspector's list entries for contacts, dues, attendance, mail and history."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from zoneinfo import ZoneInfo

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.dues.rows import DueRow
from secretariat.features.dues.rules import DuesStatus
from secretariat.features.mail.rows import MessageRow
from secretariat.features.mail.rules import NEEDS_REVIEW_STATES
from secretariat.features.mail.ui.shared import delivery_status_text as mailing_text
from secretariat.features.member_directory.rows import AttendedRow, FullMemberRecord, GatheringKind, MemberTimelineEntry
from secretariat.features.member_directory.ui import formatters_and_sort_keys
from secretariat.features.member_directory.ui.member_activity_timeline import format_journal_time
from secretariat.features.member_directory.ui.page_data import MemberPageSettings
from secretariat.features.members.rows import ContactRow
from secretariat.features.members.rules import ROLE_LABELS
from secretariat.ui.badge_and_gauge_painting import PillSpec, get_tone_text_token
from secretariat.ui.widgets.inspector_items import ListEntry

_RECENT_LINE_COUNT = 4
_DUE_STYLES = {
    DuesStatus.UP_TO_DATE: ("checkcircle", "ok_fill"),
    DuesStatus.EXEMPT: ("checkcircle", "text2"),
    DuesStatus.LATE: ("alert", "bad"),
    DuesStatus.PARTLY: ("clock", "warn"),
}


def build_contact_entry(contact: ContactRow, today: date) -> ListEntry:
    """Build the list entry of a contact, mentioning a future start date or an end date."""
    pills = tuple(
        PillSpec(text=_(ROLE_LABELS[role]), tone=formatters_and_sort_keys.ROLE_TONES[role]) for role in contact.roles
    )
    detail = (
        contact.function or contact.email or (locale_formatting.format_phone(contact.phone) if contact.phone else "")
    )
    if contact.since is not None and contact.since > today:
        detail = _("from {day} on", day=locale_formatting.format_short_day_month(contact.since, today))
    elif contact.until is not None:
        detail = " · ".join(
            filter(None, (_("until {day}", day=locale_formatting.format_short_day_month(contact.until, today)), detail))
        )
    return ListEntry(title=contact.name, detail=detail, pills=pills, avatar=True, tip=_("Open the contact"))


def build_due_entry(due: DueRow, setting: MemberPageSettings) -> ListEntry:
    """Build the list entry of a due, with its payment status and remaining amount."""
    icon, tone = _DUE_STYLES.get(due.standing, ("clock", "info"))
    currency = setting.currency
    if due.is_cancelled:
        detail = _("cancelled")
    elif due.balance <= 0:
        detail = (
            _("paid on {date}", date=locale_formatting.format_short_date(due.last_paid_on)) if due.last_paid_on else ""
        )
    else:
        detail = _(
            "{paid} paid of {called}",
            paid=locale_formatting.format_money(due.paid, currency),
            called=locale_formatting.format_money(due.called, currency),
        )
    amount = due.called if due.balance <= 0 or due.is_cancelled else due.balance
    right = locale_formatting.format_money(amount, currency)
    if due.balance > 0 and not due.is_cancelled:
        right = _("{amount} left", amount=right)
    return ListEntry(
        title=f"{due.year} · {due.reference}",
        detail=detail,
        right=right,
        icon=icon,
        icon_tone=tone,
        tip=_("See the dues"),
    )


def build_attendance_entry(attendance: AttendedRow, member_name: str, today: date) -> ListEntry:
    """Build the list entry of a member's attendance at a meeting or an event."""
    parts = (
        locale_formatting.format_short_day_month(attendance.held_on, today),
        attendance.presence,
        attendance.person if attendance.person != member_name else "",
    )
    icon = "calendar" if attendance.occasion is GatheringKind.EVENT else "meeting"
    return ListEntry(title=attendance.title, detail=" · ".join(filter(None, parts)), icon=icon, tip=_("Open"))


def build_message_entry(message: MessageRow, setting: MemberPageSettings) -> ListEntry:
    """Build the list entry of a sent message, with a red icon if its delivery failed."""
    day = message.state_at.astimezone(ZoneInfo(setting.time_zone)).date()
    return ListEntry(
        title=message.title,
        detail=_format_delivery_status(message, setting),
        icon=mailing_text.get_channel_icon(message),
        right=mailing_text.format_date_or_today(day, setting.today),
        icon_tone="bad" if message.state in NEEDS_REVIEW_STATES else "text2",
        tip=_("See what was sent"),
    )


def build_history_entry(line: MemberTimelineEntry, today: date) -> ListEntry:
    """Build the list entry of one line of a member's history."""
    return ListEntry(
        title=line.title,
        detail=line.detail,
        right=format_journal_time(line, today),
        icon=line.icon,
        icon_tone=get_tone_text_token(line.tone),
        tip=_("Open"),
    )


def select_recent_history(record: FullMemberRecord) -> list[MemberTimelineEntry]:
    """Return the most recent history lines, without the pinned one and always with the latest note."""
    pinned = record.pinned_line
    lines = [line for line in record.journal if line is not pinned]
    latest_note = next((line for line in lines if line.note is not None), None)
    return (
        lines[:_RECENT_LINE_COUNT]
        if latest_note is None or latest_note in lines[:_RECENT_LINE_COUNT]
        else [*lines[: _RECENT_LINE_COUNT - 1], latest_note]
    )


def add_delivery_status(lines: Sequence[MemberTimelineEntry], setting: MemberPageSettings) -> list[MemberTimelineEntry]:
    """Return the history lines, with the delivery status as the detail of those about a message."""
    return [
        replace(line, detail=_format_delivery_status(line.message, setting)) if line.message else line for line in lines
    ]


def _format_delivery_status(message: MessageRow, setting: MemberPageSettings) -> str:
    zone = ZoneInfo(setting.time_zone)
    return mailing_text.format_delivery_status(
        message, lambda moment: moment.astimezone(zone), message.state_at.astimezone(zone).date()
    )
