"""Create the demo press data: media contacts, a sent release with its coverage, and one under embargo."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import Any

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.demo.association_profiles import DemoProfile
from secretariat.demo.context import DemoContext
from secretariat.demo.schedule import compute_report_year, find_next_thursday
from secretariat.features.association.rules import Territory
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.press import FEATURE
from secretariat.features.press.letters import PressDocumentsService
from secretariat.features.press.records import (
    ContactKind,
    ReleaseDefaults,
    SavePressContact,
    SavePressCoverage,
    SavePressRelease,
)
from secretariat.features.press.service import PressService
from secretariat.hookspecs.demo import DEMO_STEPS

_RELEASE_AGE = 45  # days ago
_PEOPLE = (
    ("Noémie Varlet", "économie, emploi", "Quotidien, bouclage à 18 h"),
    ("Gaspard Thuillier", "entreprises, innovation", "Hebdomadaire, bouclage le mardi"),
    ("Salomé Kerbrat", "matinale, initiatives locales", "Journaux de 7 h et de 12 h"),
    ("", "toute l’actualité locale", "Quotidien"),
    ("Ismaël Daubrac", "sport, vie associative", "Mensuel, bouclage le 15"),
    ("Capucine Orsoni", "lettre aux entreprises", "Mensuelle"),
)
_MEDIA = {
    True: (
        ("Le Courrier des Marais", "Deux-Sèvres"),
        ("L’Éco des Quatre Rives", "Poitou-Charentes"),
        ("Radio Angélique", "Niort"),
        ("La Gazette du Clain", "Vienne"),
        ("Pertuis Magazine", "Charente-Maritime"),
        ("Agence régionale Essor", "Nouvelle-Aquitaine"),
    ),
    False: (
        ("Le Courrier du Lagon", "Grand Nouméa"),
        ("L’Éco du Caillou", "Nouvelle-Calédonie"),
        ("Radio Niaouli", "Province Sud"),
        ("La Gazette de la Côte Est", "Province Nord"),
        ("Atolls Magazine", "Îles Loyauté"),
        ("Agence Essor Pacifique", "Nouvelle-Calédonie"),
    ),
}
# (month, index of the medium, headline in even years, headline in odd years)
_EARLIER_COVERAGE = (
    (2, 1, "Le numérique cherche ses alternants", "Ces petites entreprises qui recrutent des développeurs"),
    (4, 0, "Des collégiennes à la rencontre des codeuses", "Le salon du numérique a fait le plein"),
    (5, 2, "Cyberattaques : les bons réflexes", "L’intelligence artificielle entre à l’atelier"),
    (7, 1, "Le cluster du numérique grandit encore", "Concurrents le matin, partenaires l’après-midi"),
    (10, 3, "Ils répondent à plusieurs aux marchés publics", "Une seconde vie pour les ordinateurs"),
)


def create_earlier_coverage(services: Application, profile: DemoProfile, today: date) -> None:
    """Create two years of press articles that are not linked to a release."""
    media = _MEDIA[profile.territory is Territory.METROPOLE]
    for year in (compute_report_year(today) - 1, compute_report_year(today)):
        for month, rank, *titles in _EARLIER_COVERAGE:
            services.service(PressService).save_coverage(
                SavePressCoverage(
                    medium=media[rank][0],
                    title=titles[year % 2],
                    published_on=find_next_thursday(date(year, month, 15)),
                )
            )


def create_demo_press(services: Application, profile: DemoProfile, today: date, *, is_full_demo: bool) -> None:
    """Create press contacts, coverage and a release under embargo.

    Only the full demo includes key figures and a sent release.
    """
    press = services.service(PressService)
    media = _MEDIA[profile.territory is Territory.METROPOLE]
    sent_on = today - timedelta(days=_RELEASE_AGE)
    store = services.store
    original_clock = store.clock
    store.clock = FixedClock(datetime.combine(sent_on, time(9, 20), services.zone))
    try:
        _save_contacts(press, media, sent_on)
        release_id = _send_release(services, profile, sent_on) if is_full_demo else None
    finally:
        store.clock = original_clock
    for rank, title in enumerate(
        (
            "Le numérique local se donne une nouvelle charte",
            "Six engagements pour les entreprises du numérique",
            "L’invitée de la matinale : faire durer nos ordinateurs",
            "Une charte pour un numérique plus durable",
        )
    ):
        press.save_coverage(
            SavePressCoverage(
                release_id=release_id,
                medium=media[rank][0],
                title=title,
                published_on=sent_on + timedelta(days=1 + 2 * rank),
                link="" if rank == 2 else f"https://www.media-{rank + 1}.example/economie/charte-du-numerique",
                author="" if rank in (0, 3) else _PEOPLE[rank][0],
                dispatch="Agence, charte" if rank in (0, 3) else "",
                note="Une demi-page, avec la photo du conseil." if rank == 1 else "",
            )
        )
    if is_full_demo:
        start = services.service(PressDocumentsService).build_release_defaults()
    else:
        start = ReleaseDefaults(figures="", about=f"{profile.tagline}.", contact="")
    press.save_release(
        replace(
            _build_release(start, profile, today),
            title="Quarante petites entreprises vont tester leurs défenses contre les cyberattaques",
            lead="Pendant quatre jours, quarante entreprises de moins de vingt salariés subiront une fausse attaque informatique, préparée par des adhérents du réseau. Chacune repartira avec trois mesures à prendre dans le mois.",
            text=f"L’exercice est gratuit et ne touche à aucune donnée réelle.\n{start.figures}",
            quote="Une petite entreprise se croit trop petite pour être attaquée, jusqu’au matin où elle ne peut plus facturer.",
            embargo_on=today + timedelta(days=9),
            embargo_time=time(6),
        )
    )


def _build_release(start: ReleaseDefaults, profile: DemoProfile, on: date) -> SavePressRelease:
    return SavePressRelease(
        title="Les entreprises du numérique s’engagent à faire durer leur matériel",
        dated_on=on,
        lead=f"{profile.name} a adopté la deuxième version de sa charte. Ses signataires s’engagent désormais à concevoir des services utilisables par tous et à faire durer le matériel.",
        text=start.figures,
        quote="Une charte ne vaut que par ce que chacun en fait le lundi matin.",
        quoted="La coprésidente",
        is_quote_approved=True,
        about=start.about,
        contact=f"Le secrétariat, secretariat@{profile.domain}",
    )


def _send_release(services: Application, profile: DemoProfile, on: date) -> int:
    """Create a release with the figures of its date, record it as sent, and return its id."""
    release_id = int(
        services.service(PressService).save_release(
            _build_release(services.service(PressDocumentsService).build_release_defaults(), profile, on)
        )
    )
    letters = services.service(PressDocumentsService).build_letters(release_id)
    channels = {
        addressee.party_id: (addressee.channel,)
        for addressee in letters.addressees
        if addressee.exclusion_reason is None
    }
    services.outbox.mark_sent(
        queue_mailing(
            services, letters, channels, enclosures=[enclosure.key for enclosure in letters.enclosures], held_s=0
        )
    )
    return release_id


def _save_contacts(press: Any, media: tuple[tuple[str, str], ...], sent_on: date) -> None:
    for rank, ((medium, area), (name, subjects, rhythm)) in enumerate(zip(media, _PEOPLE, strict=True)):
        press.save_contact(
            SavePressContact(
                kind=ContactKind.PARTNER if rank == 5 else ContactKind.JOURNALIST,
                name=name,
                medium=medium,
                area=area,
                subjects=subjects,
                rhythm=rhythm,
                email=f"redaction@media-{rank + 1}.example",
                accepts_embargo=rank in (0, 1, 5),
                refuses=rank == 4,
                heard_on=sent_on - timedelta(days=30 * rank),
            )
        )


@DEMO_STEPS.implement(FEATURE, order=63)
def _create_earlier_demo_coverage(demo: DemoContext) -> None:
    if demo.is_full:
        create_earlier_coverage(demo.app, demo.profile, demo.today)


@DEMO_STEPS.implement(FEATURE, order=87)
def _create_demo_press(demo: DemoContext) -> None:
    create_demo_press(demo.app, demo.profile, demo.today, is_full_demo=demo.is_full)
