"""Test press releases, their recipients and embargoes, and the articles published."""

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


def collapse_spaces(text: str) -> str:
    return " ".join(text.split())


def add_article(app: Application, medium: str = "Écho", **overrides: Any) -> int:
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


def test_a_new_release_has_todays_figures_and_an_about_text_from_the_last_frozen_report(app: Application) -> None:
    """Test rule NET-73."""
    documents = app.service(PressDocumentsService)
    with on_day(app, date(2026, 12, 1)):
        add_newsletter_readers(app, recently=date(2027, 5, 20))
    start = documents.build_release_defaults()
    assert collapse_spaces(start.figures).startswith(
        "Au 1er juin 2027, l’association Arvenne Numérique représente 3 adhérents"
    )
    assert start.about == "", "there is no report yet, and the text has today’s figures"

    app.reports.freeze(2026)
    later = documents.build_release_defaults()
    assert later.figures == start.figures
    assert collapse_spaces(later.about).startswith(
        "Au 31 décembre 2026, l’association Arvenne Numérique représentait 2 adh"
    )


def test_an_embargoed_release_goes_only_to_contacts_who_accept_embargoes_and_never_to_those_who_refuse(
    app: Application,
) -> None:
    """Test rules NET-71 and NET-74."""
    press = app.service(PressService)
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
    accepts_embargo, no_embargo, refuses, stale = listed
    assert not accepts_embargo.exclusion_reason
    assert accepts_embargo.may_be_included
    for addressee in (no_embargo, refuses):
        assert addressee.exclusion_reason
        assert not addressee.may_be_included

    # A contact not heard from for over three years is left out, but may be added by hand.
    assert stale.exclusion_reason
    assert stale.may_be_included

    mailing = send(app, release_id)
    assert [(row.sent, row.waiting) for row in press.releases()] == [(0, 1)]

    app.outbox.mark_sent(mailing)
    (message,) = (app.outbox.message_content(row.id) for row in app.outbox.messages(mailing))
    assert collapse_spaces(message.subject) == "Sous embargo : Quarante entreprises testent"
    for text in (collapse_spaces(message.text), collapse_spaces(text_of(io.BytesIO(message.files[0].content)))):
        assert (
            text.index("jusqu’au mercredi 2 juin 2027 à 6 h, heure de Paris") < text.index("Du 9") < text.index("06 39")
        )
        assert "{{ 7*7 }}" in text
    assert "ne plus recevoir" in collapse_spaces(message.text)
    assert "adhérent" not in message.text
    assert "<img" not in message.page
    assert "<b>texte" not in message.page

    # After the embargo, the contact who does not accept embargoes gets the release.
    app.store.clock = FixedClock(NOON + timedelta(days=1))
    (message,) = (app.outbox.message_content(row.id) for row in app.outbox.messages(send(app, release_id)))
    assert message.address == "desk@brise.example"
    assert "embargo" not in message.text + message.subject
    assert [(row.sent, row.sent_on) for row in press.releases()] == [(1, TODAY)]

    # A release that was sent cannot be deleted.
    with pytest.raises(UserError, match="ne peut pas être supprimé"):
        press.remove_release(release_id)


def test_a_release_cannot_be_sent_until_its_quotation_is_approved(app: Application) -> None:
    """Test rule NET-72."""
    documents = app.service(PressDocumentsService)
    add_newsletter_readers(app)
    quote_fields = {"quote": "« C’est utile. »", "quoted": "Léa Ursin"}
    release_id = release(app, **quote_fields)
    assert "citation" in documents.build_letters(release_id).obstacle

    release(app, id=release_id, is_quote_approved=True, **quote_fields)
    assert not documents.build_letters(release_id).obstacle

    page = io.BytesIO()

    # The quotation marks that were typed are not doubled on the page.
    assert documents.write_release(release_id, page) == 1
    assert collapse_spaces(text_of(page)).count("«") == 1


def test_a_dispatch_in_three_papers_counts_as_three_articles_and_a_repeated_link_is_refused(app: Application) -> None:
    press = app.service(PressService)
    add_newsletter_readers(app)
    release_id = release(app)
    for medium in ("Aube", "Brise", "Cri"):
        add_article(
            app, medium, link=f"https://{medium}.example/test", dispatch="Agence, 1er juin", release_id=release_id
        )

    with pytest.raises(ValidationError) as refused:
        add_article(app, link="https://aube.example/test?utm_source=lettre")
    assert "déjà enregistré" in str(refused.value.errors["link"])

    assert collapse_spaces(format_coverage_counts(press.coverage())) == "3 articles parus · 1 dépêche d’agence"
    assert press.releases()[0].coverage == 3
    assert press.coverage(date(2026, 1, 1), date(2026, 12, 31)) == ()

    # The articles outlive their release.
    press.remove_release(release_id)
    assert [row.release_id for row in press.coverage()] == [None] * 3


def test_a_recent_article_keeps_its_author_from_being_a_stale_contact(app: Application) -> None:
    press = app.service(PressService)
    add_newsletter_readers(app)
    contact(app, "Aube", name="Noémie Varlet", heard_on=date(2023, 1, 1))
    assert press.contacts()[0].is_stale

    written = add_article(app, author="noemie varlet")
    assert not press.contacts()[0].is_stale
    assert press.contacts()[0].last_on == TODAY

    press.remove_coverage(written)
    assert press.contacts()[0].is_stale


def test_invalid_contacts_releases_and_articles_are_refused_on_the_right_field(app: Application) -> None:
    add_newsletter_readers(app)
    contact(app, "Aube")
    add_article(app)
    later = TODAY + timedelta(days=1)
    cases: list[tuple[str, Callable[[], object]]] = [
        ("medium", lambda: contact(app, " ", email="")),
        ("email", lambda: contact(app, "Autre", email="DESK@aube.example")),  # that of another contact
        ("phone", lambda: contact(app, "Brise", phone="12")),
        ("heard_on", lambda: contact(app, "Brise", heard_on=later)),
        ("title", lambda: release(app, title="")),
        ("lead", lambda: release(app, lead="")),
        ("embargo_time", lambda: release(app, embargo_on=later)),
        ("embargo_on", lambda: release(app, embargo_time=time(6))),
        ("quoted", lambda: release(app, quote="Oui.")),
        ("text", lambda: release(app, text="x" * 10_001)),
        ("title", lambda: add_article(app)),  # already recorded
        ("published_on", lambda: add_article(app, published_on=later)),
        ("note", lambda: add_article(app, "Aube", note="mot " * 100)),
        ("link", lambda: add_article(app, link="javascript:1")),
    ]

    before = app.history(limit=1)
    for field, action in cases:
        with pytest.raises(ValidationError) as refused:
            action()
        assert [*refused.value.errors] == [field]
    assert app.history(limit=1) == before


@pytest.mark.parametrize("is_deleted", [False, True])
def test_a_journalist_is_among_the_people_whose_data_can_be_erased(app: Application, is_deleted: bool) -> None:
    press = app.service(PressService)
    add_newsletter_readers(app)
    contact_id = contact(app, "Aube", name="Noémie Varlet", email="nv@aube.example")
    app.outbox.mark_sent(send(app, release(app)))
    if is_deleted:
        press.remove_contact(contact_id)

    assert find_values_in_tables(app, ("Varlet", "nv@aube"))
    app.anonymise([find_person(app, "Noémie Varlet").id])
    assert not find_values_in_tables(app, ("Varlet", "nv@aube"))
    assert press.contacts() == ()
    assert not [person for person in app.privacy.people() if person.other_rows]
