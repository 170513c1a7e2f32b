"""Letters to members and to the people of an event, read as each of them gets them."""

from __future__ import annotations

from datetime import date, time
from decimal import Decimal
from io import BytesIO
from pathlib import Path

import pytest
from pypdf import PdfReader

from secretariat.application import Application
from secretariat.features.association.commands import CreateAssociation, SaveSignatory
from secretariat.features.events.commands.events import CreateEvent, PostponeEvent, RegisterParticipant
from secretariat.features.events.letter_templates import INVITATION
from secretariat.features.events.letter_templates import TEMPLATES as ABOUT_EVENTS
from secretariat.features.events.rules.events import EventMode
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.text.member_templates import TEMPLATES as TO_MEMBERS
from secretariat.features.mail.text.template_engine import EmptyFieldError, TemplateType
from secretariat.features.members.commands import AddMember, EditMember, NewContact
from secretariat.features.members.models import Category
from secretariat.features.members.rules.members import Channel, ContactRoleKind, PartyKind
from tests.helpers.proofreading import extract_pdf_text, proofread_letter
from tests.helpers.setup_cache import cached_setup

CALLS = ("Madame, chère adhérente,", "Monsieur, cher adhérent,", "Madame, chère adhérente,", "Madame, Monsieur, cher")
WOMAN = "Abeille Data"
MAN = "Écume & Fils"
NOBODY = "Orme Conseil"
PERSON = "Inès Hamon"


@pytest.fixture(params=["EUR", "XPF"])
def members(app: Application, request: pytest.FixtureRequest) -> dict[str, int]:
    """Create three companies (female, male and no contact) and an individual; return ids by name."""
    return _members(app, request.param)


@cached_setup
def _members(app: Application, currency: str) -> dict[str, int]:
    app.association.create_association(
        CreateAssociation(
            name="Association Arvenne Numérique",
            street="8, place des Ateliers",
            postcode="63000",
            city="Clairvent",
            email="bonjour@arvenne.example",
            phone="04 73 00 00 00",
            currency=currency,
        )
    )
    app.association.save_signatory(SaveSignatory(name="Hélène Fournier", title="La présidente"))
    with app.store.write("Categories") as unit:
        unit.add(Category(id=1, name="Entreprises"))
    common_fields = {
        "category_id": 1,
        "street": "5 rue Haute",
        "postcode": "63000",
        "city": "Clairvent",
        "joined_on": date(2027, 3, 1),
    }
    people = {WOMAN: ("Madame", "Claire", "Aubert"), MAN: ("Monsieur", "Hugo", "Odin")}
    party_ids = {
        name: app.members.add_member(
            AddMember(
                name=name,
                email=f"{name.split()[0].lower().replace('é', 'e')}@example.org",
                **common_fields,
                contacts=tuple(
                    NewContact(
                        civility=civility, first_name=first, last_name=last, roles=(ContactRoleKind.REPRESENTATIVE,)
                    )
                    for civility, first, last in ([people[name]] if name in people else [])
                ),
            )
        )
        for name in (WOMAN, MAN, NOBODY)
    }
    party_ids[PERSON] = app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            civility="Madame",
            first_name="Inès",
            last_name="Hamon",
            email="ines@example.org",
            **common_fields,
        )
    )
    return party_ids


@pytest.fixture
def event_id(app: Application, members: dict[str, int]) -> int:
    """Create a two-place event with two people registered, and a member and a guest on the waiting list."""
    on = date(2027, 6, 17)
    new_event_id = app.events.create_event(
        CreateEvent(
            title="Les mots de passe",
            starts_on=on,
            starts=time(8, 30),
            ends_on=on,
            ends=time(10),
            capacity=2,
            mode=EventMode.HYBRID,
            place="Amphi Cassin",
            postcode="63000",
            city="Clairvent",
            link="https://visio.example/mots-de-passe?salon=4f7k&cle=2q9d",
            member_price=Decimal(12),
            guest_price=Decimal(20),
            description="Une heure pour en finir avec les mots de passe.",
        )
    )
    for name in ("Claire Aubert", "Hugo Odin", "Inès Hamon"):
        (person,) = app.events.search_people(name)
        app.events.register(
            RegisterParticipant(
                event_id=new_event_id, person_id=person.person_id, organisation_id=person.organisation_id
            )
        )
    app.events.register(RegisterParticipant(event_id=new_event_id, name="Paul Invité", email="paul@example.org"))
    return new_event_id


@pytest.mark.parametrize("kind", TO_MEMBERS, ids=lambda kind: kind.name)
def test_each_letter_to_members_reads_well_for_everybody(
    app: Application, members: dict[str, int], kind: TemplateType
) -> None:
    text = app.member_letters.build_letters(members.values(), kind.name)
    assert [addressee.name for addressee in text.addressees] == [WOMAN, MAN, PERSON, NOBODY]
    first_names = [text.readers[addressee.party_id].first_name for addressee in text.addressees]
    greetings = [f"Bonjour {name}".strip() + "," for name in first_names]
    for addressee, call in zip(text.addressees, greetings if kind.name == "letter" else CALLS, strict=True):
        assert proofread_letter(text, addressee)[1].startswith(call)


def test_a_free_letter_does_not_leave_before_somebody_wrote_it(app: Application, members: dict[str, int]) -> None:
    text = app.member_letters.build_letters(members.values())
    assert text.obstacle.startswith("Votre message est vide")
    assert text.with_body(text.body.replace("Écrivez", "Bonjour. Écrivez")).obstacle
    assert not text.with_body(text.body.replace("Écrivez ici votre message.", "Le café est prêt.")).obstacle


def test_who_would_read_a_gap_is_told_with_what_is_missing(app: Application, members: dict[str, int]) -> None:
    text = app.member_letters.build_letters(members.values())
    text = text.with_body("Bonjour {{ first_name }},")
    first, *_others, nobody = text.addressees
    assert proofread_letter(text, first)[1].startswith("Bonjour Claire,")
    with pytest.raises(EmptyFieldError, match="il manque\u00a0: prénom"):
        text.build_letter(nobody, by_email=True)


def test_readers_of_the_same_passages_have_the_same_version(app: Application, members: dict[str, int]) -> None:
    text = app.member_letters.build_letters(members.values(), "welcome")
    versions = [text.format_variant_name(addressee) for addressee in text.addressees]
    assert versions == ["L’adhérent est une personne morale"] * 2 + ["L’adhérent est une personne"] + versions[:1]
    free = app.member_letters.build_letters(members.values())
    assert {free.format_variant_name(addressee) for addressee in free.addressees} == {""}


def test_an_answer_about_data_brings_all_that_is_kept(app: Application, members: dict[str, int]) -> None:
    text = app.member_letters.build_letters([members[WOMAN]], "data_answer")
    (file,) = text.build_attachments(text.addressees[0], ["data"])
    pages = " ".join(extract_pdf_text(file.content).split())
    assert file.name == "Données conservées au sujet d’Abeille Data.pdf"
    for phrase in ("5 rue Haute", "Entreprises", "01/03/2027", "Claire Aubert", "abeille@example.org"):
        assert phrase in pages


@pytest.mark.parametrize("kind", ABOUT_EVENTS, ids=lambda kind: kind.name)
def test_each_letter_about_an_event_reads_well_for_everybody(
    app: Application, event_id: int, kind: TemplateType
) -> None:
    text = app.event_letters.prepare_mailing(event_id, kind.name)
    reached = [addressee for addressee in text.addressees if addressee.may_be_included]
    texts_by_name = {addressee.name: proofread_letter(text, addressee) for addressee in reached}
    assert all("Les mots de passe" in subject and "(e)" not in body for subject, body in texts_by_name.values())
    if kind != INVITATION:
        assert texts_by_name["Claire Aubert"][1].startswith("Madame,")
        assert texts_by_name["Hugo Odin"][1].startswith("Monsieur,")


def test_people_of_an_event_are_told_what_became_of_their_registration(app: Application, event_id: int) -> None:
    text = app.event_letters.prepare_mailing(event_id, "registration")
    addressees = {addressee.name: addressee for addressee in text.addressees}
    subject, body = proofread_letter(text, addressees["Claire Aubert"])
    assert subject == "Inscription confirmée\u00a0: Les mots de passe"
    assert "https://visio.example/mots-de-passe?salon=4f7k&cle=2q9d" in body
    subject, body = proofread_letter(text, addressees["Inès Hamon"])
    assert subject == "Liste d’attente\u00a0: Les mots de passe"
    assert "visio.example" not in body
    assert proofread_letter(text, addressees["Paul Invité"])[1].startswith("Madame, Monsieur,")
    (date_file,) = text.build_attachments(addressees["Hugo Odin"], ["date"])
    assert date_file.content.startswith(b"BEGIN:VCALENDAR")


def test_an_event_that_is_off_says_so_and_has_no_link(app: Application, event_id: int) -> None:
    app.events.postpone(PostponeEvent(event_id=event_id, version=app.events.detail(event_id).row.version))
    text = app.event_letters.prepare_mailing(event_id, "event_change")
    subject, body = proofread_letter(text, text.addressees[0])
    assert subject.startswith("Report")
    assert "dès que la nouvelle date" in body
    app.events.cancel_event(event_id)
    text = app.event_letters.prepare_mailing(event_id, "event_change")
    subject, body = proofread_letter(text, text.addressees[0])
    assert subject.startswith("Annulation")
    assert "visio" not in body


def test_of_an_event_that_is_off_nothing_else_can_be_written(app: Application, event_id: int) -> None:
    """Its people were told « Notre rendez-vous approche. Vous y êtes attendue »."""
    assert app.event_letters.prepare_mailing(event_id, "").kind == "event_reminder"
    app.events.cancel_event(event_id)
    for kind in ("", "event_reminder", "invitation"):
        text = app.event_letters.prepare_mailing(event_id, kind)
        assert [template_type.name for template_type in text.kinds] == [text.kind] == ["event_change"]
        assert len(text.addressees) == 4
    app.events.open_event(event_id)
    assert app.event_letters.prepare_mailing(event_id, "").kind == "event_reminder"


def test_an_event_without_participants_proposes_its_invitation(app: Application, members: dict[str, int]) -> None:
    on = date(2027, 6, 17)
    event_id = app.events.create_event(
        CreateEvent(title="Loto", starts_on=on, starts=time(9), ends_on=on, ends=time(10))
    )
    text = app.event_letters.prepare_mailing(event_id, "")
    assert (text.kind, bool(text.addressees)) == ("invitation", True)


def test_people_of_an_event_that_was_moved_are_told_first(app: Application, event_id: int) -> None:
    on = date(2027, 6, 18)
    version = app.events.detail(event_id).row.version
    app.events.postpone(
        PostponeEvent(event_id=event_id, version=version, starts_on=on, starts=time(9), ends_on=on, ends=time(10))
    )
    text = app.event_letters.prepare_mailing(event_id, "")
    assert text.kind == "event_change"
    assert app.event_letters.prepare_mailing(event_id, "event_reminder").kind == "event_reminder"
    queue_mailing(app, text, {text.addressees[0].party_id: (Channel.EMAIL,)}, enclosures=(), held_s=0)
    assert app.event_letters.prepare_mailing(event_id, "").kind == "event_reminder"


def test_only_members_who_do_not_come_yet_are_invited(app: Application, event_id: int) -> None:
    text = app.event_letters.prepare_mailing(event_id)
    assert [addressee.name for addressee in text.addressees if addressee.exclusion_reason is None] == [NOBODY]


def test_a_guest_whom_the_file_does_not_know_is_written_to_once(app: Application, event_id: int) -> None:
    text = app.event_letters.prepare_mailing(event_id, "registration")
    guest = next(addressee for addressee in text.addressees if addressee.name == "Paul Invité")
    mailing_id = queue_mailing(
        app, text, {guest.party_id: (Channel.EMAIL,)}, enclosures=(), sender="", letters_to=None, held_s=0
    )
    (message,) = app.outbox.messages(mailing_id)
    assert (message.name, message.address, message.party_id) == ("Paul Invité", "paul@example.org", 0)
    assert app.outbox.mailing(mailing_id).reader_count == 1
    again = app.event_letters.prepare_mailing(event_id, "registration")
    assert [addressee.name for addressee in again.addressees if addressee.exclusion_reason is not None] == [
        "Paul Invité"
    ]


def test_those_who_share_an_address_get_one_message(app: Application, members: dict[str, int]) -> None:
    """The same free letter came there once for each, since one was greeted « Madame » and another « Monsieur »."""
    chosen = [members[name] for name in (WOMAN, MAN, NOBODY)]
    for party_id in chosen:
        version = app.members.member(party_id).version
        app.members.edit_member(EditMember(party_id=party_id, version=version, email="accueil@example.org"))
    text = app.member_letters.build_letters(chosen)
    text = text.with_body(text.body.replace("Écrivez ici votre message", "Nos bureaux déménagent"))
    mailing = queue_mailing(app, text, dict.fromkeys(chosen, (Channel.EMAIL,)), enclosures=(), sender="a@example.org")
    first, *others = app.outbox.messages(mailing)
    assert len(others) == 2
    assert {message.subject for message in others} == {first.subject}
    assert app.outbox.message_content(others[0].id).text.startswith("Bonjour,")
    (alone,) = app.member_letters.build_letters([members[WOMAN]]).addressees
    assert "Bonjour Claire," in proofread_letter(app.member_letters.build_letters([members[WOMAN]]), alone)[1]


def test_a_registered_letter_says_so_on_the_paper_and_in_the_copy_that_is_kept(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    ways = {members[WOMAN]: (Channel.REGISTERED,), members[MAN]: (Channel.PAPER,)}
    text = app.member_letters.build_letters(ways, "welcome")
    mailing = queue_mailing(app, text, ways, enclosures=(), letters_to=tmp_path / "all.pdf")
    letters = app.outbox.messages(mailing)
    assert [message.channel for message in letters] == [Channel.REGISTERED, Channel.PAPER]
    kept = [PdfReader(BytesIO(app.outbox.message_content(message.id).files[0].content)).pages[0] for message in letters]
    for pages in (PdfReader(tmp_path / "all.pdf").pages, kept):
        assert ["recommandée" in page.extract_text() for page in pages] == [True, False]
