"""The press: a release with its figures, who is sent it and when, and what was published."""

from __future__ import annotations

import io
from collections.abc import Callable
from datetime import date, time, timedelta
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError, ValidationError
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.press.commands import SavePressCoverage
from secretariat.features.press.letters import PressDocumentsService
from secretariat.features.press.service import PressService
from secretariat.features.press.text import format_coverage_counts
from tests.helpers.backdating import on_day
from tests.helpers.services.clock import NOON
from tests.helpers.services.convocations import text_of
from tests.helpers.services.newsletter_sample import add_newsletter_readers
from tests.helpers.services.press import TODAY, contact, release
from tests.helpers.services.privacy_sample import find_person, find_values_in_tables

pytestmark = pytest.mark.both_databases


def plain(text: str) -> str:
    return " ".join(text.split())


def article(app: Application, medium: str = "Écho", **overrides: Any) -> int:
    return app.service(PressService).save_coverage(
        SavePressCoverage(medium=medium, **{"title": "Un test", "published_on": TODAY} | overrides)
    )


def send(app: Application, release_id: int) -> int:
    letters = app.service(PressDocumentsService).build_letters(release_id)
    chosen = {
        addressee.party_id: (addressee.channel,)
        for addressee in letters.addressees
        if addressee.exclusion_reason is None
    }
    return queue_mailing(app, letters, chosen, enclosures=[enclosure.key for enclosure in letters.enclosures], held_s=0)


def test_a_release_has_todays_figures_and_about_it_those_of_the_last_frozen_report(app: Application) -> None:
    """NET-73"""
    with on_day(app, date(2026, 12, 1)):
        add_newsletter_readers(app, recently=date(2027, 5, 20))
    start = app.service(PressDocumentsService).build_release_defaults()
    assert plain(start.figures).startswith("Au 1er juin 2027, l’association Arvenne Numérique représente 3 adhérents")
    assert start.about == "", "there is no report yet, and the text has today’s figures"
    app.reports.freeze(2026)
    later = app.service(PressDocumentsService).build_release_defaults()
    assert later.figures == start.figures
    assert plain(later.about).startswith("Au 31 décembre 2026, l’association Arvenne Numérique représentait 2 adh")


def test_before_its_embargo_a_release_goes_only_to_who_accepted_and_never_to_who_refused(app: Application) -> None:
    """NET-71, NET-74"""
    add_newsletter_readers(app)
    contact(app, "Aube", name="Noémie Varlet", accepts_embargo=True)
    contact(app, "Brise")
    contact(app, "Cri", refuses=True, accepts_embargo=True)
    contact(app, "Dune", accepts_embargo=True, heard_on=date(2024, 1, 1))
    release_id = release(
        app,
        embargo_on=TODAY + timedelta(days=1),
        embargo_time=time(6),
        text="Un <b>texte</b> {{ 7*7 }}",
        contact="Camille, 06 39 98 00 01",
    )
    listed = app.service(PressDocumentsService).build_letters(release_id).addressees
    assert [(not addressee.exclusion_reason, addressee.may_be_included) for addressee in listed] == [
        (True, True),
        *[(False, False)] * 2,
        (False, True),
    ]
    mailing = send(app, release_id)
    assert [(row.sent, row.waiting) for row in app.service(PressService).releases()] == [(0, 1)]
    app.outbox.mark_sent(mailing)
    (message,) = (app.outbox.message_content(row.id) for row in app.outbox.messages(mailing))
    assert plain(message.subject) == "Sous embargo : Quarante entreprises testent"
    for text in (plain(message.text), plain(text_of(io.BytesIO(message.files[0].content)))):
        assert (
            text.index("jusqu’au mercredi 2 juin 2027 à 6 h, heure de Paris") < text.index("Du 9") < text.index("06 39")
        )
        assert "{{ 7*7 }}" in text
    assert "ne plus recevoir" in plain(message.text)
    assert ("adhérent" in message.text, "<img" in message.page, "<b>texte" in message.page) == (False, False, False)

    app.store.clock = FixedClock(NOON + timedelta(days=1))
    (message,) = (app.outbox.message_content(row.id) for row in app.outbox.messages(send(app, release_id)))
    assert (message.address, "embargo" in message.text + message.subject) == ("desk@brise.example", False)
    assert [(row.sent, row.sent_on) for row in app.service(PressService).releases()] == [(1, TODAY)]
    with pytest.raises(UserError, match="ne peut pas être supprimé"):
        app.service(PressService).remove_release(release_id)


def test_a_quotation_waits_for_its_author(app: Application) -> None:
    """NET-72"""
    add_newsletter_readers(app)
    quote_fields = {"quote": "« C’est utile. »", "quoted": "Léa Ursin"}
    release_id = release(app, **quote_fields)
    assert "citation" in app.service(PressDocumentsService).build_letters(release_id).obstacle
    release(app, id=release_id, is_quote_approved=True, **quote_fields)
    assert not app.service(PressDocumentsService).build_letters(release_id).obstacle
    assert app.service(PressDocumentsService).write_release(release_id, page := io.BytesIO()) == 1
    assert plain(text_of(page)).count("«") == 1


def test_one_link_is_one_article_and_a_dispatch_in_three_papers_is_three(app: Application) -> None:
    add_newsletter_readers(app)
    release_id = release(app)
    for medium in ("Aube", "Brise", "Cri"):
        article(app, medium, link=f"https://{medium}.example/test", dispatch="Agence, 1er juin", release_id=release_id)
    with pytest.raises(ValidationError) as refused:
        article(app, link="https://aube.example/test?utm_source=lettre")
    assert "déjà enregistré" in str(refused.value.errors["link"])
    assert (
        plain(format_coverage_counts(app.service(PressService).coverage())) == "3 articles parus · 1 dépêche d’agence"
    )
    assert (
        app.service(PressService).releases()[0].coverage,
        app.service(PressService).coverage(date(2026, 1, 1), date(2026, 12, 31)),
    ) == (3, ())
    app.service(PressService).remove_release(release_id)
    assert [article.release_id for article in app.service(PressService).coverage()] == [None] * 3


def test_an_article_of_his_keeps_a_contact(app: Application) -> None:
    add_newsletter_readers(app)
    contact(app, "Aube", name="Noémie Varlet", heard_on=date(2023, 1, 1))
    assert app.service(PressService).contacts()[0].is_stale
    written = article(app, author="noemie varlet")
    assert (app.service(PressService).contacts()[0].is_stale, app.service(PressService).contacts()[0].last_on) == (
        False,
        TODAY,
    )
    app.service(PressService).remove_coverage(written)
    assert app.service(PressService).contacts()[0].is_stale


def test_what_is_wrong_is_refused_where_it_was_typed(app: Application) -> None:
    add_newsletter_readers(app)
    contact(app, "Aube")
    article(app)
    later = TODAY + timedelta(days=1)
    wrong: list[tuple[str, Callable[[], object]]] = [
        ("medium", lambda: contact(app, " ", email="")),
        ("email", lambda: contact(app, "Autre", email="DESK@aube.example")),
        ("phone", lambda: contact(app, "Brise", phone="12")),
        ("heard_on", lambda: contact(app, "Brise", heard_on=later)),
        ("title", lambda: release(app, title="")),
        ("lead", lambda: release(app, lead="")),
        ("embargo_time", lambda: release(app, embargo_on=later)),
        ("embargo_on", lambda: release(app, embargo_time=time(6))),
        ("quoted", lambda: release(app, quote="Oui.")),
        ("text", lambda: release(app, text="x" * 10_001)),
        ("title", lambda: article(app)),
        ("published_on", lambda: article(app, published_on=later)),
        ("note", lambda: article(app, "Aube", note="mot " * 100)),
        ("link", lambda: article(app, link="javascript:1")),
    ]
    before = app.history(limit=1)
    for field, do in wrong:
        with pytest.raises(ValidationError) as refused:
            do()
        assert [*refused.value.errors] == [field]
    assert app.history(limit=1) == before


@pytest.mark.parametrize("is_deleted", [False, True])
def test_a_journalist_is_among_the_people_whose_data_can_be_erased(app: Application, is_deleted: bool) -> None:
    add_newsletter_readers(app)
    contact_id = contact(app, "Aube", name="Noémie Varlet", email="nv@aube.example")
    app.outbox.mark_sent(send(app, release(app)))
    if is_deleted:
        app.service(PressService).remove_contact(contact_id)
    assert find_values_in_tables(app, ("Varlet", "nv@aube"))
    app.anonymise([find_person(app, "Noémie Varlet").id])
    assert not find_values_in_tables(app, ("Varlet", "nv@aube"))
    assert app.service(PressService).contacts() == ()
    assert not [person for person in app.privacy.people() if person.other_rows]
