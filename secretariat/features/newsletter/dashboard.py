"""Give the home page the week's newsletter while it waits to be sent."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import _, ngettext
from secretariat.features.newsletter.routes import NewsletterRoute
from secretariat.features.newsletter.rows import IssueDetail
from secretariat.hookspecs.dashboard import (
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
