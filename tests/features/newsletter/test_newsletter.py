"""Test the calls for tenders and the newsletter: its readers, and what each of them gets."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, time, timedelta
from decimal import Decimal

import pypdf
import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.template_markdown import OFF_END, OFF_START
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.service.activities import write_activities
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_engine import EmptyFieldError
from secretariat.features.members.commands import AddConsent, ChangeState, EditMember
from secretariat.features.members.rules.members import Purpose, State
from secretariat.features.newsletter.commands import SaveTender
from secretariat.features.newsletter.documents import NewsletterLetters
from secretariat.features.newsletter.service import NewsletterService, UnknownReaderError
from secretariat.pdf.letter_to_email import render_letter_html, render_letter_text
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.events import draft
from tests.helpers.services.newsletter import event, tender, write_newsletter
from tests.helpers.services.newsletter_sample import MAN, PAPER, SAFETY, WEB, WOMAN, add_newsletter_readers
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

AUDIT = "Audit du CHU"
NO_TENDER = "Sans appel d’offres"


@pytest.fixture
def reader_ids(app: Application) -> dict[str, int]:
    return add_newsletter_readers(app)


def find_reader(letters: NewsletterLetters, name: str) -> Addressee:
    return next(addressee for addressee in letters.addressees if addressee.name == name)


def read_letter(letters: NewsletterLetters, name: str) -> str:
    return " ".join(render_letter_text(letters.build_letter(find_reader(letters, name), by_email=True)).split())


def list_versions(letters: NewsletterLetters) -> dict[str, str]:
    return {addressee.name: letters.format_variant_name(addressee) for addressee in letters.addressees}


def build_reply(sender: str, subject: str) -> bytes:
    return f"From: {sender}\nDate: Sun, 30 May 2027 10:00:00 +0200\nSubject: {subject}\n\nMerci\n".encode()


@pytest.mark.usefixtures("reader_ids")
def test_each_reader_gets_the_coming_events_and_the_tenders_of_her_domains(app: Application) -> None:
    event(app, "Les mots de passe", date(2027, 6, 17))
    tender(app)

    letters = app.service(NewsletterService).build_letters()
    assert list_versions(letters) == {WOMAN: AUDIT, MAN: NO_TENDER, PAPER: NO_TENDER}
    assert [addressee.detail for addressee in letters.addressees] == [AUDIT, "", ""]

    events = "Prochains événements • Les mots de passe, jeudi 17 juin 2027 à 8 h 30"
    tenders = f"Appels d’offres pour vous • {AUDIT} (date limite : 15 juin 2027) https://marches.example/audit"
    assert read_letter(letters, WOMAN).startswith("Bonjour Claire, ")
    assert f"{events} {tenders}" in read_letter(letters, WOMAN)
    assert events in read_letter(letters, MAN)
    assert "offres" not in read_letter(letters, MAN)


@pytest.mark.usefixtures("reader_ids")
def test_only_the_events_from_tomorrow_to_six_weeks_that_still_stand_are_announced(app: Application) -> None:
    event(app, "Ce soir", date(2027, 6, 1), starts=time(18), ends=time(20))
    event(app, "Après les vacances", date(2027, 9, 7))
    app.events.cancel_event(event(app, "Annulé", date(2027, 6, 17)))
    assert "événements" not in read_letter(write_newsletter(app), MAN)

    event(app, "Demain", date(2027, 6, 2))
    assert [row.title for row in write_newsletter(app).events] == ["Demain"]


@pytest.mark.usefixtures("reader_ids")
@pytest.mark.parametrize(
    ("typed", "href"),
    [
        ("www.marches.example/avis?id=3&org=a", "https://www.marches.example/avis?id=3&amp;org=a"),
        ("https://marches.example/marché_(2027)", "https://marches.example/march%C3%A9_(2027%29"),
        ("https://marches.example/" + "a-" * 150 + "z", "https://marches.example/" + "a-" * 150 + "z"),
    ],
    ids=["without a scheme", "with an accent and brackets", "long"],
)
def test_the_link_of_a_tender_is_whole_and_clickable(app: Application, typed: str, href: str) -> None:
    app.service(NewsletterService).save_tender(SaveTender(title="R&D <web>", link=typed))
    letters = write_newsletter(app)
    letter = letters.build_letter(find_reader(letters, WOMAN), by_email=True)
    assert f'pour vous</b><br>\n• R&amp;D &lt;web&gt;<br>\n<a href="{href}">' in render_letter_html(letter)
    assert href.replace("&amp;", "&") in render_letter_text(letter).splitlines()


@pytest.mark.usefixtures("reader_ids")
def test_an_email_ends_with_links_to_unsubscribe_whatever_its_text(app: Application) -> None:
    tender(app)
    letters = write_newsletter(app)
    link = '<a href="mailto:bonjour@arvenne.example?subject=Ne%20plus%20recevoir%20'
    assert render_letter_html(letters.build_letter(find_reader(letters, WOMAN), by_email=True)).count(link) == 2

    without_tenders = letters.with_body("Bonne année.")
    page = render_letter_html(without_tenders.build_letter(find_reader(letters, WOMAN), by_email=True))
    assert page.count(link) == 1
    assert f'{link}la%20lettre">Ne plus recevoir la lettre</a>' in page
    assert set(list_versions(without_tenders).values()) == {NO_TENDER}


@pytest.mark.usefixtures("reader_ids")
def test_a_printed_letter_shows_the_tender_with_its_link(app: Application) -> None:
    tender(app)
    letters = write_newsletter(app)
    file = io.BytesIO()
    letters.write_pages(file, letters.addressees, ())
    assert len(pypdf.PdfReader(file).pages) == 3

    printed = " ".join(extract_pdf_text(file.getvalue(), 1).split())
    assert f"Appels d’offres pour vous • {AUDIT}" in printed
    assert "marches.example/audit" in printed
    assert "ne plus recevoir cette lettre" in printed


@pytest.mark.usefixtures("reader_ids")
def test_a_reader_with_nothing_to_read_gets_no_letter_until_there_is_news_for_all(app: Application) -> None:
    tender(app)
    letters = app.service(NewsletterService).build_letters()
    assert AUDIT in read_letter(letters, WOMAN)
    with pytest.raises(UserError, match="à annoncer"):
        read_letter(letters, MAN)

    assert "Le local déménage." in read_letter(write_newsletter(app), MAN)


@pytest.mark.usefixtures("reader_ids")
def test_without_its_paragraph_of_events_the_usual_text_goes_to_the_readers_of_a_tender_only(app: Application) -> None:
    event(app, "Matinale", date(2027, 6, 8))
    tender(app)
    letters = app.service(NewsletterService).build_letters()
    (events,) = (paragraph for paragraph in letters.body.split("\n\n") if "coming_events" in paragraph)

    letters = letters.with_body(letters.body.replace(events, OFF_START + events + OFF_END))
    assert AUDIT in read_letter(letters, WOMAN)
    with pytest.raises(UserError, match="à annoncer"):
        read_letter(letters, MAN)


def test_an_event_for_one_activity_is_not_announced(app: Application) -> None:
    create_club(app)
    with app.store.write("Activités") as unit:
        write_activities(unit, [PricedActivity(name="U11", amount=Decimal(0))], 2026)
    (team,) = app.events.activities(2026)
    app.events.create_event(draft("Entraînement", date(2027, 6, 24), activity_id=team.activity_id))
    app.events.create_event(draft("Fête du club", date(2027, 6, 26)))
    assert [row.title for row in write_newsletter(app).events] == ["Fête du club"]


@pytest.mark.usefixtures("reader_ids")
def test_a_text_that_always_prints_the_tenders_is_only_for_those_who_have_one(app: Application) -> None:
    tender(app)
    letters = write_newsletter(app).with_body("À saisir : {{ tenders }}")
    assert read_letter(letters, WOMAN).startswith(f"À saisir : • {AUDIT}")
    with pytest.raises(EmptyFieldError):
        read_letter(letters, MAN)


def test_the_text_of_a_club_does_not_mention_tenders(app: Application) -> None:
    create_club(app)
    add_person(app, "Yves Briand", email="yves@example.org")
    body = app.service(NewsletterService).build_letters().body
    assert "coming_events" in body
    assert "tenders" not in body


def test_former_members_and_the_dead_are_not_readers(app: Application) -> None:
    create_club(app)
    names = ("Yves Briand", "Anne Leroy", "Paul Morvan")
    _stays, leaver, dead = (add_person(app, name, email=f"{name.split()[0]}@example.org") for name in names)
    app.members.change_state(ChangeState(party_id=leaver, state=State.RESIGNED, since=app.today))
    app.members.change_state(ChangeState(party_id=dead, state=State.DECEASED, since=app.today))
    assert [addressee.name for addressee in write_newsletter(app).addressees] == ["Yves Briand"]


def test_an_unsubscribe_reply_stops_the_tenders_or_the_whole_newsletter(
    app: Application, reader_ids: dict[str, int]
) -> None:
    newsletter = app.service(NewsletterService)
    tender(app, (WEB,))
    assert list_versions(newsletter.build_letters()) == {WOMAN: AUDIT, MAN: AUDIT, PAPER: NO_TENDER}

    reply = build_reply("Claire <CLAIRE@abeille.example>", "Re: Ne plus recevoir les appels d'offres")
    ended = assert_undoable(app, lambda: newsletter.process_unsubscribe_reply(reply))
    assert (ended.names, ended.purpose, ended.on) == ((WOMAN,), Purpose.TENDERS, date(2027, 5, 30))
    assert list_versions(newsletter.build_letters()) == {WOMAN: NO_TENDER, MAN: AUDIT, PAPER: NO_TENDER}

    newsletter.process_unsubscribe_reply(build_reply("claire@abeille.example", "Ne plus recevoir la lettre"))
    assert list(list_versions(newsletter.build_letters())) == [MAN, PAPER]
    (opt_out, _tenders) = sorted(app.members.member(reader_ids[WOMAN]).consents, key=lambda consent: consent.purpose)
    assert opt_out.withdrawn_on == date(2027, 5, 30)


@pytest.mark.usefixtures("reader_ids")
def test_an_unsubscribe_reply_from_an_unknown_sender_is_refused(app: Application) -> None:
    reply = build_reply("ami@ailleurs.example", "Ne plus recevoir la lettre")
    with pytest.raises(UnknownReaderError, match="ami@ailleurs"):
        app.service(NewsletterService).process_unsubscribe_reply(reply)


@pytest.mark.usefixtures("reader_ids")
@pytest.mark.parametrize(
    ("sender", "subject"),
    [("claire@abeille.example", "Merci pour la lettre"), ("", "Ne plus recevoir la lettre")],
    ids=["another subject", "no sender"],
)
def test_a_reply_with_another_subject_or_no_sender_unsubscribes_nobody(
    app: Application, sender: str, subject: str
) -> None:
    assert app.service(NewsletterService).process_unsubscribe_reply(build_reply(sender, subject)) is None


@pytest.mark.usefixtures("reader_ids")
def test_a_contact_who_consents_gets_his_own_copy_besides_his_company(app: Application) -> None:
    tender(app, (WEB,))
    (hugo,) = app.events.search_people("Hugo Odin")
    assert hugo.person_id
    app.members.add_consent(AddConsent(party_id=hugo.person_id, purpose=Purpose.NEWSLETTER, given_on=app.today))
    assert list_versions(write_newsletter(app)) == {WOMAN: AUDIT, MAN: AUDIT, "Hugo Odin": AUDIT, PAPER: NO_TENDER}


def test_a_call_for_tenders_goes_to_readers_of_its_domain_until_its_deadline(
    app: Application, clock: FixedClock
) -> None:
    newsletter = app.service(NewsletterService)
    add_newsletter_readers(app)
    tender_id = assert_undoable(app, lambda: tender(app))

    clock.instant += timedelta(days=14)  # the day of the deadline
    assert [list(row.readers.values()) for row in newsletter.list_tenders()] == [[WOMAN]]

    clock.instant += timedelta(days=1)
    assert [row.is_open for row in newsletter.list_tenders()] == [False]
    assert AUDIT not in read_letter(write_newsletter(app), WOMAN)

    assert_undoable(app, lambda: newsletter.remove_tender(tender_id))


@pytest.mark.usefixtures("reader_ids")
def test_a_member_gets_the_tenders_of_his_domains_and_those_for_all_by_nearest_deadline(app: Application) -> None:
    for title, domains, days in (("c", (SAFETY,), 28), ("b", (), 14), ("a", (WEB,), 7)):
        deadline = app.today + timedelta(days=days)
        app.service(NewsletterService).save_tender(SaveTender(title=title, domains=domains, answer_by=deadline))

    versions = {name: version.split() for name, version in list_versions(write_newsletter(app)).items()}
    assert versions == {WOMAN: ["a", "·", "b", "·", "c"], MAN: ["a", "·", "b"], PAPER: ["b"]}


def test_a_new_domain_is_created_and_reaches_the_members_who_get_it_later(
    app: Application, reader_ids: dict[str, int]
) -> None:
    newsletter = app.service(NewsletterService)
    assert_undoable(app, lambda: tender(app, ("Plomberie",)))
    assert [(row.domains, row.readers) for row in newsletter.list_tenders()] == [(("Plomberie",), {})]

    app.members.edit_member(EditMember(party_id=reader_ids[PAPER], version=None, domains=("plomberie",)))
    assert [list(row.readers.values()) for row in newsletter.list_tenders()] == [[PAPER]]


@pytest.mark.parametrize("link", ["le site", "file:///c:/a.exe"])
def test_a_call_for_tenders_without_a_title_or_with_a_false_link_is_refused(link: str) -> None:
    with pytest.raises(ValidationError) as refused:
        SaveTender(title=" ", link=link)
    assert refused.value.errors.keys() == {"title", "link"}


@pytest.mark.usefixtures("reader_ids")
def test_the_report_counts_each_newsletter_that_was_sent(app: Application) -> None:
    letters = write_newsletter(app)
    channels = {addressee.party_id: (addressee.channel,) for addressee in letters.addressees}
    first, second, _unsent = (queue_mailing(app, letters, channels, enclosures=(), held_s=0) for _letter in range(3))
    app.outbox.mark_sent(first)
    app.outbox.mark_sent(second)
    assert app.annual_report.report(2027).value("letters") == 2


@pytest.mark.usefixtures("reader_ids")
def test_readers_with_different_tenders_are_in_different_batches(app: Application) -> None:
    tender(app)
    letters = write_newsletter(app)
    channels = {addressee.party_id: (addressee.channel,) for addressee in letters.addressees}

    rows = app.outbox.messages(queue_mailing(app, letters, channels, enclosures=(), prefers_bcc=True))

    assert {row.name: row.batch for row in rows} == {WOMAN: 1, MAN: 2, PAPER: None}
    assert [row.name for row in rows if AUDIT in app.outbox.message_content(row.id).text] == [WOMAN]


@pytest.mark.usefixtures("reader_ids")
def test_the_outbox_lists_a_newsletter_under_its_subject(app: Application) -> None:
    letters = replace(write_newsletter(app), subject="La lettre de juin de {{ association }}")
    reader = find_reader(letters, MAN)

    mailing_id = queue_mailing(app, letters, {reader.party_id: (reader.channel,)}, enclosures=())

    assert app.outbox.mailing(mailing_id).title == app.outbox.messages(mailing_id)[0].subject
