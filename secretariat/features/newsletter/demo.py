"""Create the demo calls for tenders and last week's newsletter."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from secretariat.application import Application
from secretariat.core.locale_formatting import format_day_month
from secretariat.core.working_days import previous_working_day
from secretariat.demo.association_profiles import DemoProfile
from secretariat.demo.backdating import backdated
from secretariat.demo.context import DemoContext
from secretariat.demo.schedule import compute_next_assembly_date
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.commands import SaveTender
from secretariat.features.newsletter.service import NewsletterService
from secretariat.hookspecs.demo import DEMO_STEPS


class _SampleTender(NamedTuple):
    title: str
    page: str
    weeks_to_answer: int
    domains: tuple[str, ...]


_TENDERS = (
    _SampleTender(
        "CHU Sainte-Ondine : audit de sécurité",
        page="sainte-ondine/audit",
        weeks_to_answer=4,
        domains=("Cybersécurité", "Réseaux et télécoms"),
    ),
    _SampleTender(
        "Haut-Estuaire : capteurs connectés",
        page="haut-estuaire/capteurs",
        weeks_to_answer=5,
        domains=("Objets connectés", "Science des données"),
    ),
    _SampleTender(
        "Val d’Arvenne : site accessible",
        page="val-d-arvenne/site",
        weeks_to_answer=6,
        domains=("Accessibilité", "Développement web"),
    ),
)
_NEWS = "L’assemblée générale approche : pensez à rendre votre pouvoir avant le {day}."


def create_demo_tenders(app: Application, profile: DemoProfile, today: date, member_domains: Collection[str]) -> None:
    """Create three calls for tenders, due in four weeks or more.

    Only domains in ``member_domains`` are used, because a small demo does not have all of them.
    """
    for tender in _TENDERS:
        app.service(NewsletterService).save_tender(
            SaveTender(
                title=profile.localize(tender.title),
                link=f"https://marches.example/{profile.localize(tender.page)}",
                answer_by=today + timedelta(weeks=tender.weeks_to_answer),
                domains=tuple(domain for domain in tender.domains if domain in member_domains),
            )
        )


def send_last_newsletter(app: Application, today: date) -> None:
    """Record a newsletter as sent last week on Friday at ten, or on the previous working day."""
    friday = today - timedelta(days=today.weekday() + 3)
    day = previous_working_day(friday, app.association.detail().territory.value)

    with backdated(app.store, datetime.combine(day, time(10, 4), app.zone)):
        letters = app.service(NewsletterService).build_letters()
        greeting, _usual_news, *lists = letters.body.split("\n\n")
        news = _NEWS.format(day=format_day_month(compute_next_assembly_date(today) - timedelta(days=2)))
        letters = letters.with_body("\n\n".join((greeting, news, *lists)))

        channels = {
            addressee.party_id: (addressee.channel,)
            for addressee in letters.addressees
            if addressee.exclusion_reason is None
        }
        app.outbox.mark_sent(queue_mailing(app, letters, channels, enclosures=(), held_s=0))


@DEMO_STEPS.implement(FEATURE, order=88)
def _create_demo_newsletter(demo: DemoContext) -> None:
    domains: set[str] = set()
    for member in demo.members:
        domains.update(member.domains)
    create_demo_tenders(demo.app, demo.profile, demo.today, domains)
    if demo.is_full:
        send_last_newsletter(demo.app, demo.today)
