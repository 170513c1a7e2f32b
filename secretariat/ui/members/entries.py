"""What a record says in one line of a contact, a due, a meeting, a letter, or of what its journal holds."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from zoneinfo import ZoneInfo

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.directory.rows import AttendedRow, JournalLine, Occasion, WholeRecord
from secretariat.dues.rows import DueRow
from secretariat.dues.rules import Standing
from secretariat.mailing.rows import MessageRow
from secretariat.mailing.rules import TO_REDO
from secretariat.members.rows import ContactRow
from secretariat.members.rules import ROLE_LABELS
from secretariat.ui.draw import PillSpec, tone_text
from secretariat.ui.mailing import words as mailing_words
from secretariat.ui.members import words
from secretariat.ui.members.setting import Setting
from secretariat.ui.notes.journal import when_text
from secretariat.ui.widgets.lines import Entry

_LATEST = 4
_DUE_LOOKS = {
    Standing.UP_TO_DATE: ("checkcircle", "ok_fill"),
    Standing.EXEMPT: ("checkcircle", "text2"),
    Standing.LATE: ("alert", "bad"),
    Standing.PARTLY: ("clock", "warn"),
}


def contact_entry(contact: ContactRow, today: date) -> Entry:
    """Who is still to come, or about to leave, is said so."""
    pills = tuple(PillSpec(text=_(ROLE_LABELS[role]), tone=words.ROLE_TONES[role]) for role in contact.roles)
    detail = contact.function or contact.email or (formats.phone(contact.phone) if contact.phone else "")
    if contact.since is not None and contact.since > today:
        detail = _("from {day} on", day=formats.day_month(contact.since, today))
    elif contact.until is not None:
        detail = " · ".join(filter(None, (_("until {day}", day=formats.day_month(contact.until, today)), detail)))
    return Entry(title=contact.name, detail=detail, pills=pills, avatar=True, tip=_("Open the contact"))


def due_entry(due: DueRow, setting: Setting) -> Entry:
    icon, tone = _DUE_LOOKS.get(due.standing, ("clock", "info"))
    money = setting.currency
    if due.is_cancelled:
        detail = _("cancelled")
    elif due.balance <= 0:
        detail = _("paid on {date}", date=formats.short_date(due.last_paid_on)) if due.last_paid_on else ""
    else:
        detail = _(
            "{paid} paid of {called}", paid=formats.money(due.paid, money), called=formats.money(due.called, money)
        )
    amount = due.called if due.balance <= 0 or due.is_cancelled else due.balance
    right = formats.money(amount, money)
    if due.balance > 0 and not due.is_cancelled:
        right = _("{amount} left", amount=right)
    return Entry(
        title=f"{due.year} · {due.reference}",
        detail=detail,
        right=right,
        icon=icon,
        icon_tone=tone,
        tip=_("See the dues"),
    )


def attended_entry(each: AttendedRow, member: str, today: date) -> Entry:
    parts = (formats.day_month(each.held_on, today), each.presence, each.person if each.person != member else "")
    icon = "calendar" if each.occasion is Occasion.EVENT else "meeting"
    return Entry(title=each.title, detail=" · ".join(filter(None, parts)), icon=icon, tip=_("Open"))


def written_entry(message: MessageRow, setting: Setting) -> Entry:
    """What did not arrive tells so by its colour."""
    day = message.state_at.astimezone(ZoneInfo(setting.time_zone)).date()
    return Entry(
        title=message.title,
        detail=_became(message, setting),
        icon=mailing_words.icon(message),
        right=mailing_words.day_short(day, setting.today),
        icon_tone="bad" if message.state in TO_REDO else "text2",
        tip=_("See what was sent"),
    )


def journal_entry(line: JournalLine, today: date) -> Entry:
    return Entry(
        title=line.title,
        detail=line.detail,
        right=when_text(line, today),
        icon=line.icon,
        icon_tone=tone_text(line.tone),
        tip=_("Open"),
    )


def latest(record: WholeRecord) -> list[JournalLine]:
    """The first lines of the journal, but the one that is pinned; the last thing said is always among them."""
    pinned = record.pinned
    lines = [line for line in record.journal if line is not pinned]
    said = next((line for line in lines if line.note is not None), None)
    return lines[:_LATEST] if said is None or said in lines[:_LATEST] else [*lines[: _LATEST - 1], said]


def told(lines: Sequence[JournalLine], setting: Setting) -> list[JournalLine]:
    """The same lines, those of letters with what became of them."""
    return [replace(line, detail=_became(line.message, setting)) if line.message else line for line in lines]


def _became(message: MessageRow, setting: Setting) -> str:
    zone = ZoneInfo(setting.time_zone)
    return mailing_words.what_became(message, lambda at: at.astimezone(zone), message.state_at.astimezone(zone).date())
