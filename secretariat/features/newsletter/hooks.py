"""Register what the newsletter feature contributes to the rest of the program."""

from __future__ import annotations

from typing import TYPE_CHECKING

from secretariat.core.i18n import N_, _
from secretariat.features.mail.composer_hookspecs import COMPOSER_LETTERS
from secretariat.features.mail.hookspecs import UNSUBSCRIBE_HANDLERS, UnsubscribeHandler
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.routes import NewsletterRoute, WriteNewsletterRoute
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from secretariat.application import Application
    from secretariat.db.store import Store
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.features.mail.routes import ComposerRoute
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.newsletter.ui import NewsletterPage

    return NewsletterPage


PAGES.add(
    FEATURE,
    PageSpec(key="newsletter", tab=Tab.MAIL, label=N_("Newsletter"), routes=(NewsletterRoute,), load=_load_page),
    order=30,
)


@COMPOSER_LETTERS.implement(FEATURE)
def _load_letters(app: Application, route: ComposerRoute, _added: Mapping[int, str]) -> Correspondence | None:
    if not isinstance(route, WriteNewsletterRoute):
        return None

    from secretariat.features.newsletter.service import NewsletterService

    return app.service(NewsletterService).build_letters()


def _is_unsubscribe_subject(subject: str) -> bool:
    from secretariat.features.newsletter.text import parse_unsubscribe_subject

    return parse_unsubscribe_subject(subject) is not None


def _unsubscribe(store: Store, content: bytes, is_automatic: bool) -> str:
    from secretariat.core.locale_formatting import format_list
    from secretariat.features.newsletter.service import NewsletterService
    from secretariat.features.newsletter.text import UNSUBSCRIBED_MESSAGES

    ended = NewsletterService(store).process_unsubscribe_reply(content, is_automatic=is_automatic)
    return _(UNSUBSCRIBED_MESSAGES[ended.purpose], name=format_list(ended.names)) if ended else ""


UNSUBSCRIBE_HANDLERS.add(FEATURE, UnsubscribeHandler(matches_subject=_is_unsubscribe_subject, process=_unsubscribe))


@PALETTE_COMMANDS.implement(FEATURE, order=15)
def _list_palette_commands() -> list[PaletteCommand]:
    return [
        PaletteCommand(
            title=N_("Newsletter"), keywords=N_("newsletter calls for tenders"), icon="mail", route=NewsletterRoute()
        )
    ]
