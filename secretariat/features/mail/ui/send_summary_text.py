"""Describe what a mailing is about to send, for the composer's footer and for the notice that follows."""

from __future__ import annotations

from datetime import datetime, timedelta

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_weekday
from secretariat.ui.chart_painting import BarPart

_MINUTES_PER_HOUR = 60


def build_send_summary(
    emails: int, letters: int, *, duration_text: str, pages: int = 0, is_common: bool = False
) -> tuple[BarPart, ...]:
    """Build the legend entries of a mailing, such as « 152 e-mails, 3 min » and « 31 lettres, 65 pages ».

    An e-mail that ``is_common`` is one message, so its recipients are counted instead.
    """
    parts = []
    if emails:
        sent = ngettext("{count} e-mail", "{count} e-mails", emails)
        if is_common:
            sent = ngettext("{count} recipient", "{count} recipients", emails)
        parts.append(BarPart(value=emails, token="info_fill", text=", ".join(filter(None, (sent, duration_text)))))
    if letters:
        printed = ngettext("{count} letter", "{count} letters", letters)
        if pages == letters:
            printed = ngettext("{count} letter of one page", "{count} letters of one page", letters)
        elif pages:
            printed = ngettext("{letters}, {count} page", "{letters}, {count} pages", pages, letters=printed)
        parts.append(BarPart(value=letters, token="plum_fill", text=printed))
    return tuple(parts)


def format_sending_duration(emails: int, now: datetime, *, max_emails: int = 0, hours: int = 1) -> str:
    """Describe how long sending takes at one e-mail per second, with at most ``max_emails`` per ``hours``."""
    pauses = (emails - 1) // max_emails if max_emails and emails else 0
    total_time = timedelta(seconds=emails, hours=pauses * hours)
    minutes = max(1, round(total_time.total_seconds() / 60))
    if minutes < _MINUTES_PER_HOUR:
        return _("{count} min", count=minutes)
    if (now + total_time).date() == now.date():
        return _("{count} h", count=round(minutes / _MINUTES_PER_HOUR))
    return _("done on {day}", day=format_weekday((now + total_time).date()))


def format_send_label(emails: int, letters: int, *, are_drafts: bool = False, bcc_count: int = 0) -> str:
    """Return the send button's label, with counts unless there is only one message or some e-mails are in Bcc."""
    if emails + letters == 1:
        if letters:
            return _("Print the letter")
        if are_drafts:
            return _("Prepare the draft")
        return _("Send")

    sent = ngettext("{count} e-mail", "{count} e-mails", emails)
    if bcc_count:
        sent = _("the e-mail in Bcc") if bcc_count == 1 else _("the e-mails in Bcc")
    elif are_drafts:
        sent = ngettext("{count} draft", "{count} drafts", emails)
    printed = ngettext("{count} letter", "{count} letters", letters)

    if emails and letters:
        text = _("Prepare {emails} and {letters}") if are_drafts else _("Send {emails} and print {letters}")
        return text.format(emails=sent, letters=printed)
    if letters:
        return _("Print {letters}", letters=printed)
    if not emails:
        return _("Send")
    text = _("Prepare {emails}") if are_drafts else _("Send {emails}")
    return text.format(emails=sent)


def format_queued_notice(emails: int, letters: int, seconds: int) -> str:
    """Describe a queued mailing, such as « 152 e-mails partent dans 18 secondes, 31 lettres à imprimer ».

    With ``seconds`` 0, the e-mails are described as drafts.
    """
    parts = []
    if emails and seconds:
        remaining = ngettext("{count} second", "{count} seconds", seconds)
        parts.append(
            ngettext(
                "{count} e-mail will be sent in {left}",
                "{count} e-mails will be sent in {left}",
                emails,
                left=remaining,
            )
        )
    elif emails:
        parts.append(ngettext("E-mail ready for {count} recipient", "E-mail ready for {count} recipients", emails))
    if letters:
        parts.append(ngettext("{count} letter to print", "{count} letters to print", letters))
    return ", ".join(parts)
