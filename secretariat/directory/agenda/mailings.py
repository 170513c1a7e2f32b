"""What the outbox leaves to people: what did not arrive, and what lies made on the desk."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime, timedelta

from secretariat.base.i18n import _, ngettext
from secretariat.directory.agenda import Facts, TodayLine, Urgency
from secretariat.directory.places import LettersToPost, Mail, MailToRedo, WeeklyLetter
from secretariat.mailing.rules import TO_REDO, MessageState

_UNDER_WAY = timedelta(minutes=15)  # what was written since may be leaving by itself


def mailing_lines(facts: Facts) -> Iterable[TodayLine]:
    """The letter of the week, then one line for each kind, with the first mailing that it comes from.

    What is to be redone is counted in mailings, as the page that it leads to does.
    """
    if facts.letter is not None:
        readers = ngettext("{count} reader", "{count} readers", facts.letter.reader_count)
        yield TodayLine(
            key="letter",
            urgency=Urgency.TODAY,
            icon="mail",
            tone="info",
            title=_("The letter is ready"),
            detail=readers,
            verb=_("Read again"),
            place=WeeklyLetter(),
        )

    def found(*states: MessageState, made_before: datetime = facts.now) -> tuple[int, str, int]:
        there = [each for each in facts.mailings if each.is_paused or each.created_at <= made_before]
        there = [each for each in there if each.count(states)]
        titles = [each.title for each in there]
        return sum(each.count(states) for each in there), ", ".join(titles[:1]) + "…" * (len(titles) > 1), len(there)

    count, titles, _mailings = found(MessageState.WAITING, made_before=facts.now - _UNDER_WAY)
    if count:
        title = ngettext("{count} e-mail has not left yet", "{count} e-mails have not left yet", count)
        yield TodayLine(
            key="mail-waiting",
            urgency=Urgency.URGENT,
            icon="mail",
            tone="bad",
            title=title,
            detail=titles,
            is_late=True,
            verb=_("See"),
            place=Mail(),
        )
    count, titles, mailings = found(*TO_REDO)
    if count:
        title = ngettext("{count} mailing to redo", "{count} mailings to redo", mailings)
        detail = ngettext("{count} reader: {title}", "{count} readers: {title}", count, title=titles)
        yield TodayLine(
            key="mail-redo",
            urgency=Urgency.TODAY,
            icon="mail",
            tone="bad",
            title=title,
            detail=detail,
            verb=_("See"),
            place=MailToRedo(),
        )
    count, titles, _mailings = found(MessageState.PRINTED)
    if count:
        title = ngettext("{count} letter to post", "{count} letters to post", count)
        yield TodayLine(
            key="mail-post",
            urgency=Urgency.TODAY,
            icon="printer",
            tone="warn",
            title=title,
            detail=titles,
            verb=_("See"),
            place=LettersToPost(),
        )
    count, titles, _mailings = found(MessageState.DRAFTED)
    if count:
        title = ngettext("{count} draft to send", "{count} drafts to send", count)
        yield TodayLine(
            key="mail-send",
            urgency=Urgency.TODAY,
            icon="send",
            tone="warn",
            title=title,
            detail=titles,
            verb=_("See"),
            place=Mail(),
        )
