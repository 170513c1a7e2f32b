"""Register what the newsletter feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_, _
from secretariat.features.mail.hookspecs import (
    MAILING_KINDS,
    MAILING_TOPICS,
    UNSUBSCRIBE_HANDLERS,
    MailingKind,
    MailingTopic,
    UnsubscribeHandler,
)
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.routes import NewsletterRoute
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.palette import PALETTE_COMMANDS, PaletteCommand
from secretariat.hookspecs.people import PERSONAL_DATA
from secretariat.hookspecs.search import SEARCH_SOURCES, SearchEntry
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy.orm import Session

    from secretariat.application import Application
    from secretariat.db.personal_data import PersonalDataSpec
    from secretariat.db.store import Store
    from secretariat.demo.context import DemoContext
    from secretariat.ui.context import UiContext
    from secretariat.ui.page_base import Page


@MODELS.implement(FEATURE)
def _import_models() -> list[ModuleType]:
    from secretariat.features.newsletter import models

    return [models]


@REPORT_FIGURES.implement(FEATURE)
def _describe_report_figures() -> ReportContribution:
    from secretariat.features.newsletter.report_figures import REPORT_CONTRIBUTION

    return REPORT_CONTRIBUTION


@PERSONAL_DATA.implement(FEATURE)
def _declare_personal_data() -> Iterable[PersonalDataSpec]:
    from secretariat.features.newsletter.models import PERSONAL_DATA_SPECS

    return PERSONAL_DATA_SPECS


@DEMO_STEPS.implement(FEATURE, order=88)
def _create_demo_newsletter(demo: DemoContext) -> None:
    from secretariat.features.newsletter.demo import create_demo_tenders, send_last_newsletter

    domains = {domain for member in demo.members for domain in member.domains}
    create_demo_tenders(demo.app, demo.profile, demo.today, domains)
    if demo.is_full:
        send_last_newsletter(demo.app, demo.today)


def _load_page() -> Callable[[UiContext], Page]:
    from secretariat.features.newsletter.ui.page import NewsletterPage

    return NewsletterPage


PAGES.add(
    FEATURE,
    PageSpec(key="newsletter", tab=Tab.MAIL, label=N_("Newsletter"), routes=(NewsletterRoute,), load=_load_page),
    order=30,
)


@TODO_ITEMS.implement(FEATURE, order=30)
def _load_newsletter_todos(app: Application, _now: datetime) -> Iterable[TodoItem]:
    from secretariat.features.newsletter.dashboard import iter_newsletter_todos
    from secretariat.features.newsletter.service import NewsletterService

    return iter_newsletter_todos(app.service(NewsletterService).find_unsent_issue())


@MAILING_KINDS.implement(FEATURE, order=100)
def _list_mailing_kinds() -> Sequence[MailingKind]:
    from secretariat.features.mail.rules.message_states import StaleReason
    from secretariat.features.mail.stale_mail import MEMBERS_ONLY
    from secretariat.features.newsletter.service import is_newsletter_opted_out, on_newsletter_queued
    from secretariat.features.newsletter.text import NEWSLETTER

    return [
        MailingKind(
            name=NEWSLETTER.name,
            stale_checks={**MEMBERS_ONLY, is_newsletter_opted_out: StaleReason.CONSENT},
            on_queued=on_newsletter_queued,
            can_unsubscribe=True,
        )
    ]


MAILING_TOPICS.add(FEATURE, MailingTopic(table="issue"))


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
        PaletteCommand(title=N_("Newsletter"), keywords=N_("weekly newsletter"), icon="mail", route=NewsletterRoute())
    ]


@SEARCH_SOURCES.implement(FEATURE, order=90)
def _iter_tender_entries(session: Session, now: datetime, today: date) -> Iterable[SearchEntry]:
    from secretariat.features.newsletter.search import iter_tender_entries

    return iter_tender_entries(session, now, today)
