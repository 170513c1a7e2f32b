"""Add events and calls for tenders, and write a newsletter."""

from __future__ import annotations

from datetime import date, time

from secretariat.application import Application
from secretariat.features.events.commands.events import CreateEvent
from secretariat.features.newsletter.commands import SaveTender
from secretariat.features.newsletter.documents import NewsletterLetters
from secretariat.features.newsletter.service import NewsletterService
from tests.helpers.services.newsletter_sample import SAFETY


def event(app: Application, title: str, on: date, **hours: time) -> int:
    values = {"starts": time(8, 30), "ends": time(10), **hours}
    return app.events.create_event(CreateEvent(title=title, starts_on=on, ends_on=on, **values))


def tender(app: Application, domains: tuple[str, ...] = (SAFETY,)) -> int:
    return app.service(NewsletterService).save_tender(
        SaveTender(
            title="Audit du CHU", link="https://marches.example/audit", answer_by=date(2027, 6, 15), domains=domains
        )
    )


def write_newsletter(app: Application) -> NewsletterLetters:
    """Return today's newsletter, with a sentence of news for every reader."""
    letters = app.service(NewsletterService).build_letters()
    return letters.with_body(f"{letters.body}\nLe local déménage.")
