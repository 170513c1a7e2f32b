"""What is said of mailings and of their messages."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date, datetime, timedelta

from secretariat.base import formats
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.events.phrases import THANKS
from secretariat.mailing.phrases import return_text
from secretariat.mailing.rows import MailingRow, MessageRow
from secretariat.mailing.rules import ON_THE_WAY, REACHED, TO_REDO, MessageState, Moot, Trouble
from secretariat.members.rules import Channel
from secretariat.press.phrases import RELEASE
from secretariat.ui.draw import PillSpec

Local = Callable[[datetime], datetime]

CHANNEL_PICTURES = {
    Channel.EMAIL: "mail",
    Channel.PAPER: "printer",
    Channel.REGISTERED: "sign",
    Channel.HAND: "usercheck",
}
LEAVING = frozenset({MessageState.WAITING, MessageState.SENDING})
_LEFT_OUT = frozenset({MessageState.WITHDRAWN})


def all_of(counts: Mapping[MessageState, int]) -> int:
    """How many there are, what was taken back left out."""
    return sum(number for state, number in counts.items() if state not in _LEFT_OUT)


def standing(row: MailingRow) -> PillSpec:
    """The one word that says how a mailing stands: what somebody has to do comes first."""
    to_redo, drafted = row.count(TO_REDO), row.count((MessageState.DRAFTED,))
    printed = row.count((MessageState.PRINTED,))
    if to_redo:
        return PillSpec(text=ngettext("{count} to redo", "{count} to redo", to_redo), tone="bad", sign="act")
    if row.count(LEAVING):
        return leaving(row)
    if drafted:
        return PillSpec(text=ngettext("{count} draft left", "{count} drafts left", drafted), tone="warn", sign="part")
    if printed:
        return PillSpec(text=ngettext("{count} to post", "{count} to post", printed), tone="warn", sign="part")
    if row.count(ON_THE_WAY):
        later = row.count(ON_THE_WAY)
        return PillSpec(text=ngettext("{count} to retry", "{count} to retry", later), tone="info", sign="wait")
    if (left := row.count(REACHED)) and (kept := row.count(_LEFT_OUT)):
        return PillSpec(
            text=ngettext("{count} sent of {total}", "{count} sent of {total}", left, total=left + kept), sign="part"
        )
    if row.count(REACHED):
        return PillSpec(text=_("Delivered") if all_of(row.emails) else _("Posted"), tone="ok", sign="done")
    return PillSpec(text=_("Taken back"), sign="none")


def leaving(row: MailingRow) -> PillSpec:
    """How far one is of which e-mails are still to leave."""
    if row.is_paused:
        return PillSpec(text=_("Suspended"), tone="warn", sign="part")
    return PillSpec(text=_("Under way"), tone="info", sign="part")


def is_on_card(row: MailingRow) -> bool:
    """Whether something of a mailing is to leave yet, by itself or by hand."""
    return row.count((*LEAVING, MessageState.DRAFTED)) > 0


def family(row: MailingRow) -> str:
    """What a mailing has to do with."""
    match row.about_table:
        case "meeting":
            return _("Meetings")
        case "campaign":
            return _("Dues")
        case "event":
            return _("Events")
        case "project":
            return _("Labelled projects")
    return _("Mail")


def readers(row: MailingRow) -> str:
    """« À 179 adhérents », « À Dédale Ingénierie »."""
    if row.reader_count == 1:
        return _("To {name}", name=row.reader)
    if row.kind == THANKS.name:
        return ngettext("To {count} who came", "To the {count} who came", row.reader_count)
    if row.about_table == "event":
        return ngettext("To {count} guest", "To {count} guests", row.reader_count)
    if row.about_table and row.kind != RELEASE.name:
        return ngettext("To {count} member", "To {count} members", row.reader_count)
    return ngettext("To {count} reader", "To {count} readers", row.reader_count)


def day_left(day: date, today: date) -> str:
    """« aujourd’hui », « hier », « ven. 4 »; « 18 nov. » before this month."""
    if day == today:
        return _("today")
    if day == today - timedelta(days=1):
        return _("yesterday")
    if (day.year, day.month) == (today.year, today.month):
        return f"{formats.weekday(day)[:3]}.{formats.NO_BREAK}{day.day}"
    return formats.day_month(day, today)


def day_short(day: date, today: date) -> str:
    """« aujourd’hui », « 4 déc. »."""
    return _("today") if day == today else formats.day_month(day, today)


def heading(day: date, today: date) -> tuple[object, str]:
    """The order and the words of the heading that a mailing stands under."""
    if day >= today - timedelta(days=today.weekday()):
        return 0, _("This week")
    if (day.year, day.month) == (today.year, today.month):
        return 1, _("Earlier in {month}", month=_month(day))
    said = formats.month_year(day)
    return 2 - day.replace(day=1).toordinal() / 10**7, said[:1].upper() + said[1:]


def _month(day: date) -> str:
    return formats.month_year(day).rsplit(" ", 1)[0]


def day_of(day: date, today: date) -> str:
    """« 4 décembre »; with its year when it is another one."""
    said = formats.date_text(day)
    return said.rsplit(" ", 1)[0] if day.year == today.year else said


def at_hour(at: datetime, today: date) -> str:
    """« à 10 h 12 » today, « le 4 décembre à 10 h 12 » on another day; ``at`` is local."""
    time = formats.time_text(at.time())
    if at.date() == today:
        return _("at {time}", time=time)
    return _("on {day} at {time}", day=day_of(at.date(), today), time=time)


def icon(message: MessageRow) -> str:
    return CHANNEL_PICTURES[message.channel]


def what_became(message: MessageRow, local: Local, today: date) -> str:
    """What a server or a person said of a message, in one line."""
    state, at = message.state, local(message.state_at)
    day = day_of(message.sent_on or at.date(), today)
    if state in TO_REDO:
        return f"{why(message)} · {message.address}" if message.channel is Channel.EMAIL else why(message)
    match state:
        case MessageState.ACCEPTED:
            return _("Delivered {at} to {address}", at=at_hour(at, today), address=message.address)
        case MessageState.LATER if message.next_at is not None:
            again = _("New attempt {at}", at=at_hour(local(message.next_at), today))
            return f"{again} · {_(message.trouble.label)}" if message.trouble is Trouble.FULL else again
        case MessageState.POSTED if message.channel is Channel.REGISTERED:
            return " · ".join((_("Registered letter posted on {day}", day=day), message.reply or _("number to note")))
        case MessageState.POSTED:
            return _("Letter posted on {day}", day=day)
        case MessageState.HANDED:
            return _("Handed over on {day}", day=day)
        case MessageState.PRINTED if has_moved(message):
            return _("Letter to post, to an address that has changed: {address}", address=_street(message))
        case MessageState.PRINTED:
            return _("Registered letter to post") if message.channel is Channel.REGISTERED else _("Letter to post")
        case MessageState.WITHDRAWN:
            return _(Moot(message.reply).label if message.reply in tuple(Moot) else N_("Taken back before it left"))
    return _(state.label)


def mended(message: MessageRow) -> str:
    """The new address of somebody whom a message did not reach, once there is one."""
    if not message.is_ready or message.present_address in ("", message.address):
        return ""
    return _("New address: {address}", address=_street(message))


def has_moved(message: MessageRow) -> bool:
    """Whether a letter that is still here bears another street or town than its reader's of today."""
    is_here = message.state is MessageState.PRINTED and message.channel.is_posted and bool(message.present_address)
    return is_here and message.present_address.splitlines()[-2:] != message.address.splitlines()[-2:]


def _street(message: MessageRow) -> str:
    return ", ".join(message.present_address.splitlines()[-2:])


def why(message: MessageRow) -> str:
    """Why a message is to be redone."""
    if message.state is MessageState.RETURNED:
        return _("Letter returned: {reason}", reason=return_text(message.return_reason))
    if message.state is MessageState.UNCERTAIN:
        return _("The line was cut while it left") if message.attempts else _("May have left since the backup")
    said = _(message.trouble.label) if message.trouble is not None else _(MessageState.REFUSED.label)
    if message.attempts > 1:
        return ngettext("{said}, {count} attempt", "{said}, {count} attempts", message.attempts, said=said)
    return said


def minutes_left(seconds: float) -> str:
    """« encore 3 min », « moins d’une minute »."""
    minutes = round(seconds / 60)
    if not minutes:
        return pgettext("mailing", "less than a minute left")
    hours, rest = divmod(minutes, 60)
    if hours:
        return _("{time} left", time=f"{hours}{formats.NO_BREAK}h{formats.NO_BREAK}{rest:02d}")
    return _("{time} left", time=f"{minutes}{formats.NO_BREAK}min")
