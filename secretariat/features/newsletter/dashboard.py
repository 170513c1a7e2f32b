"""Give the home page the week's newsletter while it waits to be sent."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.routes import NewsletterRoute
from secretariat.features.newsletter.rows import IssueDetail
from secretariat.features.newsletter.service import NewsletterService
from secretariat.hookspecs.dashboard import (
    TODO_ITEMS,
    TodoItem,
    Urgency,
)


def iter_newsletter_todos(letter: IssueDetail | None) -> Iterator[TodoItem]:
    """Yield a to-do item for an issue that is ready and not sent."""
    if letter is not None:
        readers = ngettext("{count} recipient", "{count} recipients", letter.reader_count)
        yield TodoItem(
            key="letter",
            urgency=Urgency.TODAY,
            icon="mail",
            tone="info",
            title=_("The newsletter is ready"),
            detail=readers,
            verb=_("Proofread"),
            route=NewsletterRoute(),
        )


@TODO_ITEMS.implement(FEATURE, order=30)
def _load_newsletter_todos(app: Application, _now: datetime) -> Iterable[TodoItem]:
    return iter_newsletter_todos(app.service(NewsletterService).find_unsent_issue())
