"""Give the home page the mail that failed or still has to be sent or posted."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext
from secretariat.features.mail import FEATURE
from secretariat.features.mail.holds import add_holds
from secretariat.features.mail.queries.mailings import announces_past_date, load_mailings
from secretariat.features.mail.routes import FailedDeliveriesRoute, MailingRoute, MailRoute
from secretariat.features.mail.rows import MailingRow
from secretariat.features.mail.rules.message_states import (
    MANUAL_SEND_STATES,
    NEEDS_REVIEW_STATES,
    QUEUED_STATES,
    MessageState,
)
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    TodoItem,
    Urgency,
)

_SENDING_GRACE_PERIOD = timedelta(minutes=15)  # newer mailings may still be sending automatically


class _MessageSummary(NamedTuple):
    """A count of the messages in some states; ``title`` and ``mailing_id`` are those of the newest mailing."""

    message_count: int
    mailing_count: int
    title: str
    mailing_id: int


def _summarize(
    all_mailings: Sequence[MailingRow], states: Collection[MessageState], created_before: datetime
) -> _MessageSummary:
    """Count the messages in ``states``. A mailing newer than ``created_before`` counts only if paused or held."""
    mailings = [row for row in all_mailings if row.is_paused or row.hold or row.created_at <= created_before]
    mailings = [mailing for mailing in mailings if mailing.count(states)]

    title = mailings[0].title if mailings else ""
    if len(mailings) > 1:
        title += "…"
    message_count = sum(mailing.count(states) for mailing in mailings)
    return _MessageSummary(
        message_count=message_count,
        mailing_count=len(mailings),
        title=title,
        mailing_id=mailings[0].id if mailings else 0,
    )


def iter_mailing_todos(all_mailings: Sequence[MailingRow], now: datetime) -> Iterator[TodoItem]:
    """Yield to-do items for the e-mails that the program has not sent, and for failed messages.

    Failures are counted in mailings, to agree with the page that the item opens.
    """
    queued = _summarize(all_mailings, QUEUED_STATES, now)
    if count := queued.message_count:
        overdue = _summarize(all_mailings, (MessageState.WAITING,), now - _SENDING_GRACE_PERIOD)
        is_late = overdue.message_count > 0
        yield TodoItem(
            key="mail-waiting",
            urgency=Urgency.URGENT if is_late else Urgency.TODAY,
            icon="mail",
            tone="bad" if is_late else "warn",
            title=ngettext("{count} e-mail has not been sent yet", "{count} e-mails have not been sent yet", count),
            detail=queued.title,
            is_late=is_late,
            verb=_("See"),
            route=MailRoute(),
        )

    failed = _summarize(all_mailings, NEEDS_REVIEW_STATES, now)
    if count := failed.message_count:
        yield TodoItem(
            key="mail-redo",
            urgency=Urgency.TODAY,
            icon="mail",
            tone="bad",
            title=ngettext(
                "{count} mailing has messages to check", "{count} mailings have messages to check", failed.mailing_count
            ),
            detail=ngettext("{count} recipient: {title}", "{count} recipients: {title}", count, title=failed.title),
            verb=_("See"),
            route=FailedDeliveriesRoute(),
        )


def _iter_manual_todos(all_mailings: Sequence[MailingRow], now: datetime) -> Iterator[TodoItem]:
    """Yield to-do items for the letters and drafts that the user has to send herself."""
    printed = _summarize(all_mailings, (MessageState.PRINTED,), now)
    if count := printed.message_count:
        yield TodoItem(
            key="mail-post",
            urgency=Urgency.TODAY,
            icon="printer",
            tone="warn",
            title=ngettext("{count} letter to post", "{count} letters to post", count),
            detail=printed.title,
            verb=_("See"),
            route=MailingRoute(printed.mailing_id),
        )

    drafted = _summarize(all_mailings, (MessageState.DRAFTED,), now)
    if count := drafted.mailing_count:
        yield TodoItem(
            key="mail-send",
            urgency=Urgency.TODAY,
            icon="send",
            tone="warn",
            title=ngettext(
                "{count} mailing to finish in your mail program",
                "{count} mailings to finish in your mail program",
                count,
            ),
            detail=drafted.title,
            verb=_("See"),
            route=MailingRoute(drafted.mailing_id),
        )


@TODO_ITEMS.implement(FEATURE, order=31)
def _load_mailing_todos(app: Application, now: datetime) -> Iterable[TodoItem]:
    with app.store.read() as unit:
        mailings = add_holds(unit.session, app.store, load_mailings(unit.session))
        unsent = [row for row in mailings if row.count(MANUAL_SEND_STATES)]
        to_send = [row for row in unsent if not announces_past_date(unit.session, row, now)]
    return [*iter_mailing_todos(mailings, now), *_iter_manual_todos(to_send, now)]
