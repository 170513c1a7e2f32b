"""Test the weekly newsletter: its readers, what each of them gets, and how it follows events and tenders."""

from __future__ import annotations

import io
from datetime import date, time, timedelta
from email import message_from_bytes
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pypdf
import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rows import Addressee
from secretariat.features.members.commands import AddConsent
from secretariat.features.members.rules.members import Purpose
from secretariat.features.newsletter.commands import AddBlock, SaveTender, SetBlock
from secretariat.features.newsletter.documents import NewsletterLetters
from secretariat.features.newsletter.issues import IssueChangedError, IssueSentError
from secretariat.features.newsletter.rows import TenderRow
from secretariat.features.newsletter.rules import BlockKind, IssueState, standard_block_id
from secretariat.features.newsletter.service import NewsletterService, UnknownReaderError
from secretariat.formats.eml_writer import Attachment, ComposedMail, build_eml_bytes
from secretariat.pdf.letter_to_email import render_letter_html, render_letter_text
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.association import image
from tests.helpers.services.newsletter import event, tender
from tests.helpers.services.newsletter_sample import MAN, PAPER, SAFETY, WEB, WOMAN, add_newsletter_readers
from tests.helpers.tables import assert_undoable
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases

WEEK = date(2027, 5, 31)
GREETING = standard_block_id(BlockKind.GREETING)
TENDERS = standard_block_id(BlockKind.TENDERS)


@pytest.fixture
def reader_ids(app: Application) -> dict[str, int]:
    return add_newsletter_readers(app)


def find_reader(letters: NewsletterLetters, name: str) -> Addressee:
    return next(addressee for addressee in letters.addressees if addressee.name == name)


def newsletter_text(letters: NewsletterLetters, name: str) -> str:
    return " ".join(render_letter_text(letters.build_letter(find_reader(letters, name), by_email=True)).split())


def send(app: Application, letters: NewsletterLetters) -> int:
    chosen = {addressee.party_id: (addressee.channel,) for addressee in letters.addressees}
    return queue_mailing(app, letters, chosen, enclosures=(), sender="bonjour@arvenne.example", held_s=20)


def build_reply(sender: str, subject: str) -> bytes:
    return f"From: {sender}\nDate: Sun, 30 May 2027 10:00:00 +0200\nSubject: {subject}\n\nMerci\n".encode()


def test_each_reader_gets_a_letter_with_her_own_registrations_and_tenders(
    app: Application, reader_ids: dict[str, int]
) -> None:
    breakfast = event(app, "Les mots de passe", date(2027, 6, 17))
    event(app, "Après les vacances", date(2027, 9, 7))
    (claire,) = app.events.search_people("Claire Aubert")
    app.events.register(
        RegisterParticipant(event_id=breakfast, person_id=claire.person_id, organisation_id=reader_ids[WOMAN])
    )
    tender(app)

    letters = app.service(NewsletterService).letters()
    assert [(addressee.name, letters.format_variant_name(addressee)) for addressee in letters.addressees] == [
        (WOMAN, "1 appel d’offres"),
        (MAN, "Sans appel d’offres"),
        (PAPER, "Sans appel d’offres"),
    ]

    woman = newsletter_text(letters, WOMAN)
    man = newsletter_text(letters, MAN)
    assert woman.startswith("Bonjour Claire, ")
    assert "jeu. 17 juin Les mots de passe, 8 h 30 · vous êtes inscrite" in woman
    assert "Un appel d’offres pour vous Audit du CHU Réponse avant le 15 juin · pour votre domaine" in woman
    assert "vacances" not in woman
    assert "Audit" not in man
    assert "s’inscrire (par e-mail, avec l’objet « Inscription : Les mots de passe »)" in man
    assert newsletter_text(letters, PAPER).startswith("Bonjour, ")


def test_the_html_and_the_pdf_show_the_tender_with_its_link(app: Application, reader_ids: dict[str, int]) -> None:
    event(app, "Les mots de passe", date(2027, 6, 17))
    tender(app)
    letters = app.service(NewsletterService).letters()
    woman = find_reader(letters, WOMAN)
    page = render_letter_html(letters.build_letter(woman, by_email=True))
    assert '<a href="https://marches.example/audit">Audit du CHU</a>' in page
    unsubscribe = "mailto:bonjour@arvenne.example?subject=Ne%20plus%20recevoir%20la%20lettre"
    assert f'<a href="{unsubscribe}">la lettre d’information</a>' in page

    file = io.BytesIO()
    letters.write_pages(file, letters.addressees, ())
    assert len(pypdf.PdfReader(file).pages) == 3
    printed = " ".join(extract_pdf_text(file.getvalue(), 1).split())
    assert "Un appel d’offres pour vous Audit du CHU" in printed
    assert "marches.example/audit" in printed
    assert "s’inscrire (" not in printed


def test_an_unsubscribe_reply_stops_the_tenders_or_the_whole_newsletter(
    app: Application, reader_ids: dict[str, int]
) -> None:
    newsletter = app.service(NewsletterService)
    tender(app, (WEB,))
    assert newsletter.issue().tenders[0].reader_count == 2

    ended = assert_undoable(
        app,
        lambda: newsletter.process_unsubscribe_reply(
            build_reply("Claire <CLAIRE@abeille.example>", "Re: Ne plus recevoir les appels d'offres")
        ),
    )
    assert (ended.names, ended.purpose, ended.on) == ((WOMAN,), Purpose.TENDERS, date(2027, 5, 30))
    letters = newsletter.letters()
    assert [letters.format_variant_name(addressee) for addressee in letters.addressees] == [
        "Sans appel d’offres",
        "1 appel d’offres",
        "Sans appel d’offres",
    ]

    newsletter.process_unsubscribe_reply(build_reply("claire@abeille.example", "Ne plus recevoir la lettre"))
    issue = newsletter.issue()
    assert (issue.reader_count, issue.refusing_count) == (2, 1)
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


def test_a_contact_who_consents_gets_his_own_copy_besides_his_company(
    app: Application, reader_ids: dict[str, int]
) -> None:
    newsletter = app.service(NewsletterService)
    tender(app, (WEB,))
    (hugo,) = app.events.search_people("Hugo Odin")
    assert hugo.person_id
    app.members.add_consent(AddConsent(party_id=hugo.person_id, purpose=Purpose.NEWSLETTER, given_on=WEEK))
    letters = newsletter.letters()
    assert [addressee.name for addressee in letters.addressees] == [WOMAN, MAN, "Hugo Odin", PAPER]
    assert letters.format_variant_name(letters.addressees[2]) == "1 appel d’offres"
    assert newsletter.issue().reader_count == 4


def test_a_cancelled_event_is_dropped_from_the_issue(app: Application, reader_ids: dict[str, int]) -> None:
    newsletter = app.service(NewsletterService)
    workshop = event(app, "Atelier Export", date(2027, 6, 17))
    assert [entry.title for entry in newsletter.issue().dates] == ["Atelier Export"]

    app.events.cancel_event(workshop)
    issue = newsletter.issue()
    assert issue.dates == ()
    assert issue.dropped == ("Atelier Export",)
    assert issue.next_on is None

    # With no event in the issue, the date of the next one is given.
    event(app, "La rentrée", date(2027, 9, 7))
    assert newsletter.issue().next_on == date(2027, 9, 7)


def test_an_event_of_today_is_not_announced(app: Application, reader_ids: dict[str, int]) -> None:
    """Test the rule that keeps an issue from changing hour by hour, which would have it refused when sent."""
    event(app, "Ce soir", date(2027, 6, 1), starts=time(18), ends=time(20))
    event(app, "Demain", date(2027, 6, 2))
    assert [entry.title for entry in app.service(NewsletterService).issue().dates] == ["Demain"]


def test_letters_built_before_an_event_was_cancelled_are_refused(app: Application, reader_ids: dict[str, int]) -> None:
    newsletter = app.service(NewsletterService)
    workshop = event(app, "Atelier Export", date(2027, 6, 17))
    letters = newsletter.letters()
    app.events.cancel_event(workshop)
    with pytest.raises(IssueChangedError):
        send(app, letters)
    assert send(app, newsletter.letters())


def test_a_call_for_tenders_goes_to_readers_of_its_domain_until_its_deadline(
    app: Application, clock: FixedClock
) -> None:
    newsletter = app.service(NewsletterService)
    add_newsletter_readers(app)
    tender_id = assert_undoable(app, lambda: tender(app))
    assert [member.name for member in newsletter.list_tender_readers(tender_id)] == [WOMAN]
    assert [member.name for member in newsletter.list_readers_without_domains()] == [PAPER]

    clock.instant += timedelta(days=15)
    assert not newsletter.issue().tenders

    assert_undoable(app, lambda: newsletter.remove_tender(tender_id))


def test_a_member_gets_the_tenders_of_his_domains_by_nearest_deadline(
    app: Application, reader_ids: dict[str, int]
) -> None:
    """Only domains and deadlines count (decision 036)."""
    newsletter = app.service(NewsletterService)
    for title, domain, days in (("c", SAFETY, 28), ("a", WEB, 7)):
        newsletter.save_tender(
            SaveTender(
                title=title,
                link=f"https://marches.example/{title}",
                domains=(domain,),
                answer_by=app.today + timedelta(days=days),
            )
        )

    letters = newsletter.letters()
    tenders_by_reader = {
        addressee.name: [call.title for call, _own in letters.find_tenders(addressee)]
        for addressee in letters.addressees
    }
    assert tenders_by_reader == {WOMAN: ["a", "c"], MAN: ["a"], PAPER: []}


def test_a_call_for_tenders_needs_a_title_and_a_link() -> None:
    with pytest.raises(ValidationError) as refused:
        SaveTender(title=" ", link="le site")
    assert refused.value.errors.keys() == {"title", "link"}


def test_a_call_for_tenders_with_an_unknown_domain_is_refused(app: Application, reader_ids: dict[str, int]) -> None:
    with pytest.raises(NotFoundError, match="Plomberie"):
        tender(app, ("Plomberie",))


def test_the_next_issue_keeps_the_order_and_greeting_but_not_added_blocks_dates_or_subject(
    app: Application, clock: FixedClock
) -> None:
    add_newsletter_readers(app)
    event(app, "Les mots de passe", date(2027, 6, 17))
    newsletter = app.service(NewsletterService)
    (line,) = newsletter.issue().dates
    assert_undoable(app, lambda: newsletter.set_block(SetBlock(week=WEEK, block_id=GREETING, text="Bonjour.")))
    newsletter.set_block(SetBlock(week=WEEK, block_id=TENDERS, is_on=False))
    newsletter.move_block(WEEK, TENDERS, 0)
    added = newsletter.add_block(AddBlock(week=WEEK, kind=BlockKind.TEXT, text="Le café est prêt."))
    newsletter.choose_dates(WEEK, ())
    newsletter.set_subject(WEEK, "Une semaine de juin")

    issue = newsletter.issue()
    assert [(block.kind, block.is_on) for block in issue.blocks] == [
        ("tenders", False),
        ("greeting", True),
        ("programme", True),
        ("newcomers", False),
        ("text", True),
    ]
    assert newsletter_text(newsletter.letters(), MAN).startswith("Bonjour. Le café est prêt. ")
    assert not issue.chosen_dates
    assert (
        newsletter.letters().build_letter(find_reader(newsletter.letters(), MAN), by_email=True).subject
        == "Une semaine de juin"
    )

    # A week later.
    clock.instant += timedelta(weeks=1)
    event(app, "Les cartes", date(2027, 6, 18))
    later = newsletter.issue()
    assert [block.kind for block in later.blocks] == ["tenders", "greeting", "programme", "newcomers"]
    assert [block.text for block in later.blocks if block.is_last_weeks][1] == "Bonjour."
    assert [entry.title for entry in later.chosen_dates] == ["Les cartes"]
    assert later.subject == "La lettre d’Arvenne Numérique, semaine 23"
    assert line.key in {entry.key for entry in later.dates}

    # Only an added block can be removed, and only once.
    newsletter.remove_block(WEEK, added)
    with pytest.raises(UserError, match="Décochez-la"):
        newsletter.remove_block(WEEK, GREETING)
    with pytest.raises(NotFoundError):
        newsletter.remove_block(WEEK, added)


def test_a_block_edited_at_another_workstation_names_its_author_for_five_minutes(
    app: Application, clock: FixedClock
) -> None:
    newsletter = app.service(NewsletterService)
    add_newsletter_readers(app)
    newsletter.set_block(SetBlock(week=WEEK, block_id=TENDERS, is_on=False))
    with other_workstation(app) as other:
        other.service(NewsletterService).set_block(SetBlock(week=WEEK, block_id=GREETING, text="Bonjour."))
        assert {block.typed_by for block in other.service(NewsletterService).issue().blocks} == {"", "Camille Morel"}
    at_work = {block.kind: block.typed_by for block in newsletter.issue().blocks if block.typed_by}
    assert at_work == {BlockKind.GREETING: "Basile Cordier"}
    clock.instant += timedelta(minutes=6)
    assert not any(block.typed_by for block in newsletter.issue().blocks)


def test_a_standard_block_cannot_be_added_again() -> None:
    with pytest.raises(ValidationError, match="Cochez-la"):
        AddBlock(week=WEEK, kind=BlockKind.PROGRAMME)


def test_an_issue_is_sent_once_unless_its_mailing_is_withdrawn(app: Application, clock: FixedClock) -> None:
    add_newsletter_readers(app)
    newsletter = app.service(NewsletterService)
    mailing_id = send(app, newsletter.letters())
    issue = newsletter.issue()
    assert (issue.state, issue.mailing_id) == (IssueState.SENT, mailing_id)
    assert app.outbox.mailing(mailing_id).title == "Lettre d’information, semaine 22"

    with pytest.raises(IssueSentError, match="semaine 22"):
        send(app, newsletter.letters())
    with pytest.raises(IssueSentError):
        newsletter.skip(WEEK)

    app.outbox.withdraw(mailing_id)
    assert newsletter.issue().state is IssueState.DRAFT
    again = send(app, newsletter.letters())

    # The next issue can be prepared early, and that can be undone.
    clock.instant += timedelta(days=3)
    assert newsletter.issue().mailing_id == again
    assert newsletter.prepare_next() == WEEK + timedelta(weeks=1)
    assert newsletter.issue().week == WEEK + timedelta(weeks=1)
    app.undo()
    assert newsletter.issue().week == WEEK


def test_an_unsent_issue_is_pending_from_friday_unless_skipped(app: Application, clock: FixedClock) -> None:
    add_newsletter_readers(app)
    newsletter = app.service(NewsletterService)
    clock.instant += timedelta(days=3)
    assert newsletter.find_unsent_issue() is None  # nobody ever sent one

    send(app, newsletter.letters())

    # The Thursday of the next week, then its Friday.
    clock.instant += timedelta(days=6)
    assert newsletter.find_unsent_issue() is None

    clock.instant += timedelta(days=1)
    pending = newsletter.find_unsent_issue()
    assert pending is not None
    assert pending.number == 23

    newsletter.skip(pending.week)
    assert newsletter.find_unsent_issue() is None
    newsletter.resume(pending.week)
    assert newsletter.find_unsent_issue() == pending


def test_newcomers_are_named_if_they_agreed(app: Application, reader_ids: dict[str, int]) -> None:
    newsletter = app.service(NewsletterService)
    assert [member.name for member in newsletter.issue().newcomers] == [PAPER]
    newsletter.set_block(SetBlock(week=WEEK, block_id=standard_block_id(BlockKind.NEWCOMERS), is_on=True))
    assert "Nouveaux adhérents Orme Conseil · Clairvent" in newsletter_text(newsletter.letters(), MAN)


def test_each_answer_of_a_poll_is_a_prepared_email(app: Application, reader_ids: dict[str, int]) -> None:
    newsletter = app.service(NewsletterService)
    newsletter.add_block(AddBlock(week=WEEK, kind=BlockKind.POLL, text="Quel jour ?\nmardi\njeudi"))
    assert "Quel jour ? mardi (par e-mail, avec l’objet « Quel jour ? mardi ») · jeudi (" in newsletter_text(
        newsletter.letters(), MAN
    )


def test_a_picture_is_embedded_in_the_letter_and_a_document_is_attached(
    app: Application, reader_ids: dict[str, int]
) -> None:
    newsletter = app.service(NewsletterService)
    picture = AddBlock(week=WEEK, kind=BlockKind.IMAGE, text="Le nouveau local", file_name="local.png", content=image())
    newsletter.add_block(picture)
    newsletter.add_block(AddBlock(week=WEEK, kind=BlockKind.DOCUMENT, file_name="Plan.pdf", content=b"%PDF-1.7"))

    letters = newsletter.letters()
    woman = find_reader(letters, WOMAN)
    postal_reader = find_reader(letters, PAPER)
    assert "Le nouveau local Pièce jointe : Plan.pdf" in newsletter_text(letters, WOMAN)
    names = [file.name for file in letters.attached_files]
    assert [file.name for file in letters.build_attachments(woman, names)] == names
    assert letters.build_attachments(postal_reader, names) == ()

    # In the e-mail, the picture is shown in the page and only the document is an attachment.
    page = render_letter_html(letters.build_letter(woman, by_email=True))
    files = tuple(
        Attachment(name=file.name, content=file.content, kind=file.media_type) for file in letters.attached_files
    )
    sent = message_from_bytes(
        build_eml_bytes(ComposedMail(name=WOMAN, email=woman.email, subject="", text="", page=page, attachments=files))
    )
    (shown,) = (part for part in sent.walk() if part["Content-ID"])
    assert f"cid:{shown['Content-ID'].strip('<>')}" in page
    assert [part.get_filename() for part in sent.walk() if part.get_content_disposition() == "attachment"] == names[1:]

    # The letter can be printed too.
    letters.write_pages(io.BytesIO(), [postal_reader], ())


@pytest.mark.usefixtures("reader_ids")
def test_a_picture_in_an_unsupported_format_is_refused(app: Application) -> None:
    newsletter = app.service(NewsletterService)
    with pytest.raises(UserError, match="PNG"):
        newsletter.add_block(
            AddBlock(week=WEEK, kind=BlockKind.IMAGE, text="Le nouveau local", file_name="local.png", content=b"GIF89a")
        )


def test_a_pasted_address_proposes_title_deadline_and_domains(app: Application, reader_ids: dict[str, int]) -> None:
    newsletter = app.service(NewsletterService)
    page = """<html><head><title>Portail des marchés</title><style>h1 {}</style></head><body>
        <h1>Refonte du site du <b>Val d’Arvenne</b></h1><p>Publié le 2 mai 2027.</p>
        <p>Date limite de remise des offres&nbsp;: 29 juin 2027 à 12&nbsp;h</p><p>Développement web</p>"""

    class Page(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "text/html; charset=utf-8")
            self.end_headers()
            self.wfile.write(page.encode())

        def log_message(self, *_args: object) -> None:
            return

    with HTTPServer(("127.0.0.1", 0), Page) as server:
        Thread(target=server.handle_request, daemon=True).start()
        link = f"http://127.0.0.1:{server.server_port}/avis"
        preview = newsletter.suggest_tender_from_link(link)
    assert (preview.title, preview.answer_by, preview.domains) == (
        "Refonte du site du Val d’Arvenne",
        date(2027, 6, 29),
        (WEB,),
    )

    # Neither the server, now closed, nor a local file gives a suggestion.
    for nowhere in (link, "file:///etc/hostname"):
        assert newsletter.suggest_tender_from_link(nowhere) == TenderRow(id=0, title="", link=nowhere)


def list_served_names(app: Application) -> list[str]:
    letters = app.service(NewsletterService).letters()
    return [addressee.name for addressee in letters.addressees if addressee.exclusion_reason is None]


@pytest.mark.usefixtures("reader_ids")
def test_a_reader_with_nothing_to_read_is_left_out_until_there_is_news_for_all(app: Application) -> None:
    tender(app)
    assert list_served_names(app) == [WOMAN]
    app.service(NewsletterService).set_block(SetBlock(week=WEEK, block_id=GREETING, text="Le local déménage."))
    assert list_served_names(app) == [WOMAN, MAN, PAPER]
    app.undo()
    assert list_served_names(app) == [WOMAN]
    event(app, "Matinale", date(2027, 6, 8))
    assert list_served_names(app) == [WOMAN, MAN, PAPER]


@pytest.mark.usefixtures("reader_ids")
def test_a_call_for_tenders_without_a_domain_is_for_every_reader(app: Application) -> None:
    tender(app, domains=())
    letters = app.service(NewsletterService).letters()
    assert letters.issue.tenders[0].reader_count == len(list_served_names(app)) == 3
    assert "Audit du CHU" in newsletter_text(letters, PAPER)
    assert "domaine" not in newsletter_text(letters, PAPER)
