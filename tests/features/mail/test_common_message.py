"""Test the drafts that are one message with everybody in Bcc, by parsing their files."""

import email
import email.policy
from collections.abc import Collection
from dataclasses import replace
from datetime import date, time, timedelta
from email.message import EmailMessage
from io import BytesIO
from pathlib import Path

import pytest
from pypdf import PdfReader

from secretariat.application import Application
from secretariat.features.association.commands import CompleteSender, NameSigner
from secretariat.features.association.rules import MeetingKind
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.mail.templates import load_correspondence
from secretariat.features.meetings.commands import RecordPresence, SaveMeeting
from secretariat.features.meetings.routes import SendConvocationRoute
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.members.commands import NewGuardian
from secretariat.features.members.rules.members import Channel
from tests.helpers.club import create_club
from tests.helpers.families import SENDER, add_families, add_person
from tests.helpers.services import press
from tests.helpers.services.events import draft
from tests.helpers.services.holding import prepare_minutes
from tests.helpers.services.voting_sample import set_rule

pytestmark = pytest.mark.release

ADDRESSES = ["anne@example.org", "barbier@example.org", "sophie@example.org"]
CONVENED_ADDRESSES = sorted([*ADDRESSES, "lea@example.org"])  # at 17, Léa votes herself
PRIVATE_WORDS = (*CONVENED_ADDRESSES, "Anne", "Royer", "Barbier", "Chevalier", "Sophie", "Hugo", "Lilas", "N° 0")
NEWS = "{{ greeting }}\n\nPas de cours mercredi."


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    create_club(app)
    add_families(app)
    add_person(app, "Anne Royer", civility="Madame", email="anne@example.org")
    add_person(app, "Paul Girard")


def write_letter(app: Application, body: str = NEWS, kind: str = "letter") -> Correspondence:
    return app.member_letters.build_letters(app.members.active_ids(), kind).with_body(body)


def prepare(app: Application, text: Correspondence, keys: Collection[str] | None = None, sender: str = "") -> int:
    recipients = [addressee for addressee in text.addressees if addressee.exclusion_reason is None]
    channels = {addressee.party_id: (addressee.channel,) for addressee in recipients}
    if keys is None:
        keys = [enclosure.key for enclosure in text.enclosures if enclosure.is_selected]
    return queue_mailing(app, text, channels, enclosures=keys, sender=sender, prefers_bcc=True)


def read_drafts(app: Application, mailing_id: int, folder: Path) -> list[EmailMessage]:
    files = app.draft_files.write(mailing_id, folder / "drafts")
    return [email.message_from_bytes(file.read_bytes(), policy=email.policy.default) for file in files]


def list_bcc(message: EmailMessage) -> list[str]:
    return sorted(address.addr_spec for address in message["Bcc"].addresses)


def read_all_but_bcc(message: EmailMessage) -> str:
    """Return all that a reader can see: the headers, the bodies, and the names and texts of the files."""
    texts = []
    for part in message.walk():
        texts += [str(value) for name, value in part.items() if name != "Bcc"]
        if part.get_content_type() == "application/pdf":
            pdf = PdfReader(BytesIO(part.get_content()))
            texts += [str(pdf.metadata), *(page.extract_text() for page in pdf.pages)]
        elif not part.is_multipart():
            texts.append(part.get_content())
    return " ".join(" ".join(texts).split())


def assert_everybody_is_only_in_bcc(message: EmailMessage, addresses: list[str] = ADDRESSES) -> None:
    assert list_bcc(message) == addresses
    assert (message["To"], message["Cc"], message["X-Unsent"]) == (None, None, "1")
    visible = read_all_but_bcc(message).casefold()
    assert [word for word in PRIVATE_WORDS if word.casefold() in visible] == []


def test_news_is_one_draft_with_every_reader_in_bcc_and_nowhere_else(app: Application, tmp_path: Path) -> None:
    (message,) = read_drafts(app, prepare(app, write_letter(app), keys=("letter",)), tmp_path)

    assert_everybody_is_only_in_bcc(message)
    assert "Bonjour, Pas de cours mercredi." in read_all_but_bcc(message)
    assert len(list(message.iter_attachments())) == 1


def test_each_reader_keeps_a_row_and_a_paper_reader_gets_his_letter(app: Application) -> None:
    rows = app.outbox.messages(prepare(app, write_letter(app)))

    assert {row.name: (row.state, row.batch) for row in rows} == {
        "Anne Royer": (MessageState.DRAFTED, 1),
        "Hugo Chevalier": (MessageState.DRAFTED, 1),
        "Jean-Pierre Barbier": (MessageState.DRAFTED, 1),
        "Léa Chevalier": (MessageState.DRAFTED, 1),
        "Monique Barbier": (MessageState.DRAFTED, 1),
        "Paul Girard": (MessageState.PRINTED, None),
    }


def test_an_invitation_and_its_calendar_entry_name_no_reader(app: Application, tmp_path: Path) -> None:
    text = app.event_letters.prepare_mailing(app.events.create_event(draft("Sortie", date(2027, 6, 20))))

    (message,) = read_drafts(app, prepare(app, text), tmp_path)

    assert_everybody_is_only_in_bcc(message)
    assert "BEGIN:VEVENT" in read_all_but_bcc(message)


def test_a_convocation_has_a_proxy_form_without_name_or_code(app: Application, tmp_path: Path) -> None:
    app.association.complete_sender(
        CompleteSender(city="Riom", signer=NameSigner(person="Françoise Allain", title="Présidente"))
    )
    set_rule(app, "requires_up_to_date", True, MeetingKind.ORDINARY)
    held_on = app.today + timedelta(days=40)
    meeting = SaveMeeting(
        kind=MeetingKind.ORDINARY, held_on=held_on, starts=time(18), room="Salle", with_typical_agenda=True
    )
    text = load_correspondence(app, SendConvocationRoute(app.meetings.save_meeting(meeting)), {})

    (message,) = read_drafts(app, prepare(app, text), tmp_path)

    assert_everybody_is_only_in_bcc(message, CONVENED_ADDRESSES)
    visible = read_all_but_bcc(message)
    assert "Madame, Monsieur, Vous êtes convoqué(e)" in visible
    assert "Je soussigné(e) ………" in visible
    assert "sans droit de vote" not in visible
    assert "pourront assister à l’assemblée, mais pas voter" in visible


@pytest.mark.parametrize("guardian_votes", [True, False])
def test_a_convocation_says_when_guardians_vote_for_children(
    app: Application, tmp_path: Path, guardian_votes: bool
) -> None:
    meeting = SaveMeeting(
        kind=MeetingKind.ORDINARY,
        held_on=app.today + timedelta(days=40),
        starts=time(18),
        room="Salle",
        with_typical_agenda=True,
    )
    set_rule(app, "voting_age", 16, MeetingKind.ORDINARY)
    set_rule(app, "guardian_votes", guardian_votes, MeetingKind.ORDINARY)
    app.association.complete_sender(
        CompleteSender(city="Riom", signer=NameSigner(person="Françoise Allain", title="Présidente"))
    )
    text = load_correspondence(app, SendConvocationRoute(app.meetings.save_meeting(meeting)), {})

    (message,) = read_drafts(app, prepare(app, text), tmp_path)

    visible = read_all_but_bcc(message)
    assert ("le cas échéant responsable légal de ………" in visible) is guardian_votes
    assert ("moins de 16 ans, le responsable légal vote" in visible) is guardian_votes


def test_minutes_are_one_draft_with_the_members_in_bcc(app: Application, tmp_path: Path) -> None:
    meeting_id = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today - timedelta(days=1))
    )
    paul = add_person(app, "Paul Vidal", joined_on=date(2020, 1, 1))
    app.meetings.record_presences(
        [paul], RecordPresence(meeting_id=meeting_id, presence=AttendanceStatus.PRESENT, party_id=paul)
    )
    prepare_minutes(app, meeting_id, "## Questions diverses", "Paul Vidal")
    app.minute_book.finish(meeting_id)

    (message,) = read_drafts(app, prepare(app, app.minute_book.build_minutes_letters(meeting_id)), tmp_path)

    assert_everybody_is_only_in_bcc(message, CONVENED_ADDRESSES)
    assert "Questions diverses" in read_all_but_bcc(message)


def test_a_press_release_has_in_bcc_the_journalists_who_accept_it(app: Application, tmp_path: Path) -> None:
    press.contact(app, "Gazette", name="Inès Faure")
    press.contact(app, "Radio")
    press.contact(app, "Tribune", refuses=True)

    (message,) = read_drafts(app, prepare(app, press.write_message(app)), tmp_path)

    assert list_bcc(message) == ["desk@gazette.example", "desk@radio.example"]
    visible = read_all_but_bcc(message)
    assert "Le forum a lieu le 9 juin." in visible
    assert [word for word in ("desk@", "Gazette", "Radio", "Inès", "Faure") if word in visible] == []


@pytest.mark.release
def test_a_draft_has_at_most_fifty_addresses(app: Application, tmp_path: Path) -> None:
    others = [f"membre{rank}@example.org" for rank in range(48)]
    for rank, address in enumerate(others):
        add_person(app, f"Zoé Nom{rank}", email=address)

    batches = [list_bcc(message) for message in read_drafts(app, prepare(app, write_letter(app)), tmp_path)]

    assert sorted(map(len, batches)) == [1, 50]
    assert sorted(batches[0] + batches[1]) == sorted(ADDRESSES + others)


@pytest.mark.parametrize(
    ("subject", "body"),
    [("Cours", "Chère {{ first_name }},"), ("Pour {{ member }}", NEWS), ("Cours", "N° {{ number }}")],
)
def test_a_personal_field_is_never_blanked(app: Application, tmp_path: Path, subject: str, body: str) -> None:
    messages = read_drafts(app, prepare(app, replace(write_letter(app, body), subject=subject)), tmp_path)

    assert [message["Bcc"] for message in messages] == [None] * 3
    assert sorted(message["To"].addresses[0].addr_spec for message in messages) == ADDRESSES


@pytest.mark.parametrize(
    ("kind", "keys", "sender"), [("letter", ("card",), ""), ("missing_papers", (), ""), ("letter", (), SENDER)]
)
def test_personal_files_personal_kinds_and_accounts_use_no_bcc(
    app: Application, kind: str, keys: tuple[str, ...], sender: str
) -> None:
    text = write_letter(app, kind=kind)
    channels = {addressee.party_id: (Channel.EMAIL,) for addressee in text.addressees if addressee.email}

    mailing_id = queue_mailing(app, text, channels, enclosures=keys, sender=sender, prefers_bcc=True)

    assert {row.batch for row in app.outbox.messages(mailing_id)} == {None}


def test_only_the_reader_of_a_personal_passage_gets_her_own_draft(app: Application, tmp_path: Path) -> None:
    body = "{% if first_name == 'Anne' %}Salle bleue.{% else %}Salle verte.{% endif %}"

    messages = read_drafts(app, prepare(app, write_letter(app, body)), tmp_path)

    by_room = {"Salle bleue" in read_all_but_bcc(message): message for message in messages}
    assert list_bcc(by_room[False]) == ADDRESSES[1:]
    assert by_room[True]["To"].addresses[0].addr_spec == "anne@example.org"


def test_a_second_parent_is_in_the_same_message(app: Application, tmp_path: Path) -> None:
    child = add_person(app, "Maël Roux", born_on=date(2020, 1, 1), extra={"second_email": "pere@example.org"})
    app.members.set_guardian(child, NewGuardian(first_name="Isabelle", last_name="Roux", email="mere@example.org"))

    (message,) = read_drafts(app, prepare(app, write_letter(app)), tmp_path)

    assert list_bcc(message) == sorted([*ADDRESSES, "mere@example.org", "pere@example.org"])


def test_a_second_parent_gets_no_pdf_whose_text_alone_has_a_voting_link(app: Application, tmp_path: Path) -> None:
    child = add_person(app, "Maël Roux", born_on=date(2020, 1, 1), extra={"second_email": "pere@example.org"})
    app.members.set_guardian(child, NewGuardian(first_name="Isabelle", last_name="Roux", email="mere@example.org"))
    body = "Votez {% if by_email %}avec la lettre jointe{% else %}[ici](https://vote.example/jeton){% endif %}."

    messages = read_drafts(app, prepare(app, write_letter(app, body), ["letter"]), tmp_path)

    has_link = {"pere@example.org" in str(message): "jeton" in read_all_but_bcc(message) for message in messages}
    assert has_link == {True: False, False: True}


def test_participants_get_one_reminder_of_their_event(app: Application, tmp_path: Path) -> None:
    event_id = app.events.create_event(draft("Sortie", date(2027, 6, 20)))
    for name, address in zip(("Anne Royer", "Luc Barbier", "Sophie Martin"), ADDRESSES, strict=True):
        app.events.register(RegisterParticipant(event_id=event_id, name=name, email=address))

    (message,) = read_drafts(app, prepare(app, app.event_letters.prepare_mailing(event_id, "event_reminder")), tmp_path)

    assert_everybody_is_only_in_bcc(message)


def test_those_on_the_waiting_list_get_their_own_notice_of_a_change(app: Application, tmp_path: Path) -> None:
    event_id = app.events.create_event(draft("Sortie", date(2027, 6, 20), capacity=2))
    for name, address in zip(("Anne Royer", "Luc Barbier", "Sophie Martin"), ADDRESSES, strict=True):
        app.events.register(RegisterParticipant(event_id=event_id, name=name, email=address))

    messages = read_drafts(app, prepare(app, app.event_letters.prepare_mailing(event_id, "event_change")), tmp_path)

    by_waiting = {"liste d’attente" in read_all_but_bcc(message): list_bcc(message) for message in messages}
    assert by_waiting == {False: ADDRESSES[:2], True: ADDRESSES[2:]}
