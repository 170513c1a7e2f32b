"""Create the demo press data: media contacts, a sent release with its coverage, and one under embargo."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from typing import NamedTuple

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.demo.association_profiles import DemoProfile
from secretariat.demo.context import DemoContext
from secretariat.demo.schedule import compute_report_year, find_next_thursday
from secretariat.features.association.rules import Territory
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.press import FEATURE
from secretariat.features.press.commands import SavePressContact, SavePressCoverage, SavePressRelease
from secretariat.features.press.letters import PressDocumentsService
from secretariat.features.press.rows import ReleaseDefaults
from secretariat.features.press.rules import ContactKind
from secretariat.features.press.service import PressService
from secretariat.hookspecs.demo import DEMO_STEPS

_DAYS_SINCE_RELEASE = 45
_DAYS_UNTIL_EMBARGO_ENDS = 9


class _Outlet(NamedTuple):
    name: str
    area: str


@dataclass(frozen=True, kw_only=True)
class _Contact:
    name: str = ""  # empty for a newsroom
    subjects: str
    rhythm: str
    kind: ContactKind = ContactKind.JOURNALIST
    accepts_embargo: bool = False
    refuses: bool = False


@dataclass(frozen=True, kw_only=True)
class _Article:
    title: str
    author: str = ""
    dispatch: str = ""
    note: str = ""
    is_online: bool = True


class _YearlyArticle(NamedTuple):
    month: int
    outlet_index: int
    even_year_title: str
    odd_year_title: str


# The outlets, the contacts and the articles on the release go together, in the same order.
_MAINLAND_OUTLETS = (
    _Outlet("Le Courrier des Marais", "Deux-Sèvres"),
    _Outlet("L’Éco des Quatre Rives", "Poitou-Charentes"),
    _Outlet("Radio Angélique", "Niort"),
    _Outlet("La Gazette du Clain", "Vienne"),
    _Outlet("Pertuis Magazine", "Charente-Maritime"),
    _Outlet("Agence régionale Essor", "Nouvelle-Aquitaine"),
)
_CALEDONIAN_OUTLETS = (
    _Outlet("Le Courrier du Lagon", "Grand Nouméa"),
    _Outlet("L’Éco du Caillou", "Nouvelle-Calédonie"),
    _Outlet("Radio Niaouli", "Province Sud"),
    _Outlet("La Gazette de la Côte Est", "Province Nord"),
    _Outlet("Atolls Magazine", "Îles Loyauté"),
    _Outlet("Agence Essor Pacifique", "Nouvelle-Calédonie"),
)
_CONTACTS = (
    _Contact(
        name="Noémie Varlet", subjects="économie, emploi", rhythm="Quotidien, bouclage à 18 h", accepts_embargo=True
    ),
    _Contact(
        name="Gaspard Thuillier",
        subjects="entreprises, innovation",
        rhythm="Hebdomadaire, bouclage le mardi",
        accepts_embargo=True,
    ),
    _Contact(name="Salomé Kerbrat", subjects="matinale, initiatives locales", rhythm="Journaux de 7 h et de 12 h"),
    _Contact(subjects="toute l’actualité locale", rhythm="Quotidien"),
    _Contact(name="Ismaël Daubrac", subjects="sport, vie associative", rhythm="Mensuel, bouclage le 15", refuses=True),
    _Contact(
        name="Capucine Orsoni",
        subjects="lettre aux entreprises",
        rhythm="Mensuelle",
        kind=ContactKind.PARTNER,
        accepts_embargo=True,
    ),
)
_ARTICLES_ON_RELEASE = (
    _Article(title="Le numérique local se donne une nouvelle charte", dispatch="Agence, charte"),
    _Article(
        title="Six engagements pour les entreprises du numérique",
        author="Gaspard Thuillier",
        note="Une demi-page, avec la photo du conseil.",
    ),
    _Article(title="L’invitée de la matinale : faire durer nos ordinateurs", author="Salomé Kerbrat", is_online=False),
    _Article(title="Une charte pour un numérique plus durable", dispatch="Agence, charte"),
)
_YEARLY_ARTICLES = (
    _YearlyArticle(
        2, 1, "Le numérique cherche ses alternants", "Ces petites entreprises qui recrutent des développeurs"
    ),
    _YearlyArticle(4, 0, "Des collégiennes à la rencontre des codeuses", "Le salon du numérique a fait le plein"),
    _YearlyArticle(5, 2, "Cyberattaques : les bons réflexes", "L’intelligence artificielle entre à l’atelier"),
    _YearlyArticle(7, 1, "Le cluster du numérique grandit encore", "Concurrents le matin, partenaires l’après-midi"),
    _YearlyArticle(10, 3, "Ils répondent à plusieurs aux marchés publics", "Une seconde vie pour les ordinateurs"),
)


def create_earlier_coverage(app: Application, profile: DemoProfile, today: date) -> None:
    """Create two calendar years of press articles that are not linked to a release."""
    outlets = _get_outlets(profile)
    report_year = compute_report_year(today)
    for year in (report_year - 1, report_year):
        for article in _YEARLY_ARTICLES:
            command = SavePressCoverage(
                medium=outlets[article.outlet_index].name,
                title=article.even_year_title if year % 2 == 0 else article.odd_year_title,
                published_on=find_next_thursday(date(year, article.month, 15)),
            )
            app.service(PressService).save_coverage(command)


def create_demo_press(app: Application, profile: DemoProfile, today: date, *, is_full_demo: bool) -> None:
    """Create press contacts, coverage and a release under embargo.

    Only the full demo includes key figures and a sent release.
    """
    press = app.service(PressService)
    outlets = _get_outlets(profile)
    sent_on = today - timedelta(days=_DAYS_SINCE_RELEASE)

    # The clock is set back, so that the release has the figures and the sending date of that day.
    original_clock = app.store.clock
    app.store.clock = FixedClock(datetime.combine(sent_on, time(9, 20), app.zone))
    try:
        _save_contacts(press, outlets, sent_on)
        release_id = _send_release(app, profile, sent_on) if is_full_demo else None
    finally:
        app.store.clock = original_clock
    _save_articles(press, outlets, release_id, sent_on)

    if is_full_demo:
        defaults = app.service(PressDocumentsService).build_release_defaults()
    else:
        defaults = ReleaseDefaults(figures="", about=f"{profile.tagline}.", contact="")
    press.save_release(_build_embargoed_release(defaults, profile, today))


def _get_outlets(profile: DemoProfile) -> tuple[_Outlet, ...]:
    return _MAINLAND_OUTLETS if profile.territory is Territory.METROPOLE else _CALEDONIAN_OUTLETS


def _save_contacts(press: PressService, outlets: tuple[_Outlet, ...], sent_on: date) -> None:
    for index, (outlet, contact) in enumerate(zip(outlets, _CONTACTS, strict=True)):
        press.save_contact(
            SavePressContact(
                kind=contact.kind,
                name=contact.name,
                medium=outlet.name,
                area=outlet.area,
                subjects=contact.subjects,
                rhythm=contact.rhythm,
                email=f"redaction@media-{index + 1}.example",
                accepts_embargo=contact.accepts_embargo,
                refuses=contact.refuses,
                heard_on=sent_on - timedelta(days=30 * index),
            )
        )


def _save_articles(press: PressService, outlets: tuple[_Outlet, ...], release_id: int | None, sent_on: date) -> None:
    for index, article in enumerate(_ARTICLES_ON_RELEASE):
        link = f"https://www.media-{index + 1}.example/economie/charte-du-numerique"
        press.save_coverage(
            SavePressCoverage(
                release_id=release_id,
                medium=outlets[index].name,
                title=article.title,
                published_on=sent_on + timedelta(days=1 + 2 * index),
                link=link if article.is_online else "",
                author=article.author,
                dispatch=article.dispatch,
                note=article.note,
            )
        )


def _send_release(app: Application, profile: DemoProfile, on: date) -> int:
    """Create a release with the figures of its date, record it as sent, and return its id."""
    documents = app.service(PressDocumentsService)
    release_id = app.service(PressService).save_release(_build_release(documents.build_release_defaults(), profile, on))

    letters = documents.build_letters(release_id)
    channels = {
        addressee.party_id: (addressee.channel,)
        for addressee in letters.addressees
        if addressee.exclusion_reason is None
    }
    enclosure_keys = [enclosure.key for enclosure in letters.enclosures]
    app.outbox.mark_sent(queue_mailing(app, letters, channels, enclosures=enclosure_keys, held_s=0))
    return release_id


def _build_release(defaults: ReleaseDefaults, profile: DemoProfile, on: date) -> SavePressRelease:
    return SavePressRelease(
        title="Les entreprises du numérique s’engagent à faire durer leur matériel",
        dated_on=on,
        lead=(
            f"{profile.name} a adopté la deuxième version de sa charte. Ses signataires s’engagent désormais à "
            "concevoir des services utilisables par tous et à faire durer le matériel."
        ),
        text=defaults.figures,
        quote="Une charte ne vaut que par ce que chacun en fait le lundi matin.",
        quoted="La coprésidente",
        is_quote_approved=True,
        about=defaults.about,
        contact=f"Le secrétariat, secretariat@{profile.domain}",
    )


def _build_embargoed_release(defaults: ReleaseDefaults, profile: DemoProfile, today: date) -> SavePressRelease:
    return replace(
        _build_release(defaults, profile, today),
        title="Quarante petites entreprises vont tester leurs défenses contre les cyberattaques",
        lead=(
            "Pendant quatre jours, quarante entreprises de moins de vingt salariés subiront une fausse attaque "
            "informatique, préparée par des adhérents du réseau. Chacune repartira avec trois mesures à prendre dans "
            "le mois."
        ),
        text=f"L’exercice est gratuit et ne touche à aucune donnée réelle.\n{defaults.figures}",
        quote=(
            "Une petite entreprise se croit trop petite pour être attaquée, jusqu’au matin où elle ne peut plus "
            "facturer."
        ),
        embargo_on=today + timedelta(days=_DAYS_UNTIL_EMBARGO_ENDS),
        embargo_time=time(6),
    )


@DEMO_STEPS.implement(FEATURE, order=63)
def _create_earlier_demo_coverage(demo: DemoContext) -> None:
    if demo.is_full:
        create_earlier_coverage(demo.app, demo.profile, demo.today)


@DEMO_STEPS.implement(FEATURE, order=87)
def _create_demo_press(demo: DemoContext) -> None:
    create_demo_press(demo.app, demo.profile, demo.today, is_full_demo=demo.is_full)
