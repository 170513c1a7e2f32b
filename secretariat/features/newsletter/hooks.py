"""Register what the newsletter feature contributes to the rest of the program."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import datetime
from types import ModuleType
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.routes import NewsletterRoute
from secretariat.features.newsletter import FEATURE
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.hookspecs.dashboard import TODO_ITEMS, TodoItem
from secretariat.hookspecs.database import MODELS
from secretariat.hookspecs.demo import DEMO_STEPS
from secretariat.hookspecs.people import PERSONAL_DATA
from secretariat.hookspecs.window import PAGES, PageSpec, Tab

if TYPE_CHECKING:
    from collections.abc import Callable

    from secretariat.application import Application
    from secretariat.db.personal_data import PersonalDataSpec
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
