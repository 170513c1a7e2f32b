"""Give the home page the mail that failed or still has to be sent or posted."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime, timedelta

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext
from secretariat.features.mail import FEATURE
from secretariat.features.mail.routes import FailedDeliveriesRoute, LettersToPostRoute, MailRoute
from secretariat.features.mail.rows import MailingRow
from secretariat.features.mail.rules.message_states import NEEDS_REVIEW_STATES, QUEUED_STATES, MessageState
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    TodoItem,
    Urgency,
)

_SENDING_GRACE_PERIOD = timedelta(minutes=15)  # newer mailings may still be sending automatically


def iter_mailing_todos(all_mailings: Sequence[MailingRow], now: datetime) -> Iterator[TodoItem]:
    """Yield to-do items for waiting, failed, printed and drafted messages.

    Failures are counted in mailings, to agree with the page that the item opens.
    """

    def summarize(*states: MessageState, created_before: datetime = now) -> tuple[int, str, int]:
        matching = [row for row in all_mailings if row.is_paused or row.hold or row.created_at <= created_before]
        matching = [mailing for mailing in matching if mailing.count(states)]
        title = matching[0].title if matching else ""
        if len(matching) > 1:
            title += "…"
        return sum(mailing.count(states) for mailing in matching), title, len(matching)

    count, titles, _mailings = summarize(*QUEUED_STATES)
    if count:
        is_late = summarize(MessageState.WAITING, created_before=now - _SENDING_GRACE_PERIOD)[0] > 0
        title = ngettext("{count} e-mail has not been sent yet", "{count} e-mails have not been sent yet", count)
        yield TodoItem(
            key="mail-waiting",
            urgency=Urgency.URGENT if is_late else Urgency.TODAY,
            icon="mail",
            tone="bad" if is_late else "warn",
            title=title,
            detail=titles,
            is_late=is_late,
            verb=_("See"),
            route=MailRoute(),
        )
    count, titles, mailings = summarize(*NEEDS_REVIEW_STATES)
    if count:
        title = ngettext("{count} mailing has messages to check", "{count} mailings have messages to check", mailings)
        detail = ngettext("{count} recipient: {title}", "{count} recipients: {title}", count, title=titles)
        yield TodoItem(
            key="mail-redo",
            urgency=Urgency.TODAY,
            icon="mail",
            tone="bad",
            title=title,
            detail=detail,
            verb=_("See"),
            route=FailedDeliveriesRoute(),
        )
    count, titles, _mailings = summarize(MessageState.PRINTED)
    if count:
        title = ngettext("{count} letter to post", "{count} letters to post", count)
        yield TodoItem(
            key="mail-post",
            urgency=Urgency.TODAY,
            icon="printer",
            tone="warn",
            title=title,
            detail=titles,
            verb=_("See"),
            route=LettersToPostRoute(),
        )
    count, titles, _mailings = summarize(MessageState.DRAFTED)
    if count:
        title = ngettext("{count} draft to send", "{count} drafts to send", count)
        yield TodoItem(
            key="mail-send",
            urgency=Urgency.TODAY,
            icon="send",
            tone="warn",
            title=title,
            detail=titles,
            verb=_("See"),
            route=MailRoute(),
        )


@TODO_ITEMS.implement(FEATURE, order=31)
def _load_mailing_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    return iter_mailing_todos(app.outbox.mailings(), now)
