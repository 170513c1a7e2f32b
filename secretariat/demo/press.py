"""Invented media, a release that left and what they made of it, and one that waits under embargo."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import Any

from secretariat.association.rules import Territory
from secretariat.base.clock import FixedClock
from secretariat.demo.figures import Profile
from secretariat.demo.programme import thursday, year_heard
from secretariat.press.commands import SaveCoverage, SavePressContact, SaveRelease
from secretariat.press.rows import ReleaseStart
from secretariat.press.rules import ContactKind

_SENT = 45  # days ago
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
# Month, medium, and what it wrote in even years and in odd ones.
_EARLIER = (
    (2, 1, "Le numérique cherche ses alternants", "Ces petites entreprises qui recrutent des développeurs"),
    (4, 0, "Des collégiennes à la rencontre des codeuses", "Le salon du numérique a fait le plein"),
    (5, 2, "Cyberattaques : les bons réflexes", "L’intelligence artificielle entre à l’atelier"),
    (7, 1, "Le cluster du numérique grandit encore", "Concurrents le matin, partenaires l’après-midi"),
    (10, 3, "Ils répondent à plusieurs aux marchés publics", "Une seconde vie pour les ordinateurs"),
)


def save_earlier_coverage(services: Any, figures: Profile, today: date) -> None:
    """What the media told of their own accord, year after year."""
    media = _MEDIA[figures.territory is Territory.METROPOLE]
    for year in (year_heard(today) - 1, year_heard(today)):
        for month, rank, *titles in _EARLIER:
            services.press.save_coverage(
                SaveCoverage(
                    medium=media[rank][0],
                    title=titles[year % 2],
                    published_on=thursday(date(year, month, 15)),
                )
            )


def save_press(services: Any, figures: Profile, today: date, *, is_whole: bool) -> None:
    """Only a demonstration that ``is_whole`` counts its figures and has a release in its outbox."""
    press, media = services.press, _MEDIA[figures.territory is Territory.METROPOLE]
    sent_on, store = today - timedelta(days=_SENT), services.store
    present, store.clock = store.clock, FixedClock(datetime.combine(sent_on, time(9, 20), services.zone))
    try:
        _save_contacts(press, media, sent_on)
        release_id = _send(services, figures, sent_on) if is_whole else None
    finally:
        store.clock = present
    for rank, title in enumerate(
        (
            "Le numérique local se donne une nouvelle charte",
            "Six engagements pour les entreprises du numérique",
            "L’invitée de la matinale : faire durer nos ordinateurs",
            "Une charte pour un numérique plus durable",
        )
    ):
        press.save_coverage(
            SaveCoverage(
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
    start = (
        services.press_papers.start() if is_whole else ReleaseStart(figures="", about=f"{figures.tagline}.", contact="")
    )
    press.save_release(
        replace(
            _release(start, figures, today),
            title="Quarante petites entreprises vont tester leurs défenses contre les cyberattaques",
            lead="Pendant quatre jours, quarante entreprises de moins de vingt salariés subiront une fausse attaque informatique, préparée par des adhérents du réseau. Chacune repartira avec trois mesures à prendre dans le mois.",
            text=f"L’exercice est gratuit et ne touche à aucune donnée réelle.\n{start.figures}",
            quote="Une petite entreprise se croit trop petite pour être attaquée, jusqu’au matin où elle ne peut plus facturer.",
            embargo_on=today + timedelta(days=9),
            embargo_time=time(6),
        )
    )


def _release(start: ReleaseStart, figures: Profile, on: date) -> SaveRelease:
    return SaveRelease(
        title="Les entreprises du numérique s’engagent à faire durer leur matériel",
        dated_on=on,
        lead=f"{figures.name} a adopté la deuxième version de sa charte. Ses signataires s’engagent désormais à concevoir des services utilisables par tous et à faire durer le matériel.",
        text=start.figures,
        quote="Une charte ne vaut que par ce que chacun en fait le lundi matin.",
        quoted="La coprésidente",
        is_quote_approved=True,
        about=start.about,
        contact=f"Le secrétariat, secretariat@{figures.domain}",
    )


def _send(services: Any, figures: Profile, on: date) -> int:
    """Written with the figures of its day."""
    release_id = int(services.press.save_release(_release(services.press_papers.start(), figures, on)))
    letters = services.press_papers.letters(release_id)
    chosen = {each.party_id: (each.channel,) for each in letters.addressees if each.aside is None}
    services.outbox.record_left(
        services.write_out(letters, chosen, enclosures=[each.key for each in letters.enclosures], held_s=0)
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
