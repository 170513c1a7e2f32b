"""Test the content of a convocation: proxies, the video link, articles of the statutes and the salutation."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, time

import pypdf
import pypdfium2
import pytest

from secretariat.application import Application
from secretariat.core.i18n import set_language
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.commands import SaveAgendaItem, SaveDocument, SaveMeeting
from secretariat.features.meetings.documents.convocation_content import ConvocationBuilder
from secretariat.features.meetings.documents.convocation_values import ConvocationOptions
from secretariat.features.meetings.pdf.convocation import write_convocations
from secretariat.features.members.commands import AddMember
from secretariat.features.members.rules.members import PartyKind
from secretariat.pdf.letter_content import to_plain_text
from secretariat.pdf.letter_to_email import render_letter_text
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.pdf.tagged_pdf import read_tagged_elements
from tests.helpers.services.meetings_sample import COMPANIES, prepare

LINK = "https://visio.example.org/arvenne-numerique/AGE2027-assemblee-extraordinaire"


@pytest.fixture(autouse=True)
def _french() -> None:
    set_language("fr")


def create_assembly(app: Application, kind: MeetingKind, **changes: object) -> int:
    prepare(app)
    values = {"kind": kind, "held_on": date(2027, 6, 24), "starts": time(18, 30), **changes}
    meeting = app.meetings.save_meeting(SaveMeeting(**values))  # type: ignore[arg-type]
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title="Modification des statuts"))
    return meeting


def forbid_proxies(app: Application, kind: MeetingKind) -> None:
    for name, value in (("proxies_allowed", False), ("quorum", "1/4")):
        app.association.set_statute(
            SetStatute(meeting_kind=kind, name=name, value=value, article="12", effective_on=date(2020, 1, 1))
        )


def print_convocation(app: Application, meeting: int, name: str = "Abeille Data") -> bytes:
    draft = app.meetings.convocation_draft(meeting)
    letters = ConvocationBuilder(draft, ConvocationOptions())
    file = io.BytesIO()
    write_convocations(
        file, letters.shared_content, [letters.build_letter(row) for row in draft.recipients if row.name == name]
    )
    return file.getvalue()


def test_letter_mentions_forbidden_proxies_only_to_say_that_they_are_forbidden(app: Application) -> None:
    meeting = create_assembly(app, MeetingKind.EXTRAORDINARY, room="Salle", city="Clermont-Ferrand")
    forbid_proxies(app, MeetingKind.EXTRAORDINARY)
    first, second = (flat(page) for page in texts(print_convocation(app, meeting)))

    # The article was entered as « 12 », and is printed as « art. 12 ».
    forbidden = "Les pouvoirs ne sont pas admis (art. 12)."
    assert forbidden in first
    assert forbidden in second
    assert "(art. 12 des statuts)" in first
    assert "je serai absent(e)" in second

    for word in ("pouvoir", "représenté", "mandataire"):
        rest = f"{first} {second}".replace(forbidden, "").replace("Pouvoir.", "").casefold()
        assert word not in rest


def test_video_link_is_unbroken_and_clickable_in_the_pdf(app: Application) -> None:
    meeting = create_assembly(app, MeetingKind.ORDINARY, video_link=LINK)
    data = print_convocation(app, meeting)

    with pypdfium2.PdfDocument(data) as document:
        assert LINK in document[1].get_textpage().get_text_bounded().splitlines()
    (click,) = pypdf.PdfReader(io.BytesIO(data)).pages[1]["/Annots"]
    assert click["/A"]["/URI"] == LINK
    assert LINK in [element.text for element in read_tagged_elements(data) if element.kind == "Link"]


def test_video_link_is_unbroken_in_the_email(app: Application) -> None:
    meeting = create_assembly(app, MeetingKind.ORDINARY, video_link=LINK)
    letters = app.meetings.convocation_letters(meeting)
    assert LINK in render_letter_text(letters.build_letter(letters.addressees[0], by_email=True)).splitlines()


def test_proxy_deadline_comes_from_the_statutes_when_none_is_entered(app: Application) -> None:
    meeting = create_assembly(app, MeetingKind.ORDINARY, room="Salle")
    assert not app.meetings.detail(meeting).gaps
    text = flat(" ".join(texts(print_convocation(app, meeting))))
    assert text.count("au plus tard le 22 juin 2027") == 3
    assert "avant ." not in text


def test_female_member_is_greeted_in_the_feminine(app: Application) -> None:
    meeting = create_assembly(app, MeetingKind.ORDINARY, room="Salle")
    app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            name="",
            civility="Madame",
            first_name="Ève",
            last_name="Cœur",
            category_id=COMPANIES,
            joined_on=date(2027, 1, 1),
        )
    )

    draft = app.meetings.convocation_draft(meeting)
    letters = ConvocationBuilder(draft, ConvocationOptions())
    salutations = {row.name: flat(to_plain_text(letters.build_letter(row).salutation)) for row in draft.recipients}
    assert salutations["Abeille Data"] == "Madame, chère adhérente,"
    assert next(text for name, text in salutations.items() if "Cœur" in name) == "Madame, chère adhérente,"


@pytest.mark.parametrize(
    ("due_on", "ending"),
    [(None, " au plus tard le 17 juin 2027."), (date(2027, 6, 20), " au plus tard le 20 juin 2027.")],
)
def test_letter_explains_how_to_be_a_candidate_and_consult_the_accounts(
    app: Application, due_on: date | None, ending: str
) -> None:
    meeting = create_assembly(app, MeetingKind.MIXED, room="Salle", candidacies_due_on=due_on)
    assert "adressez-vous" not in " ".join(texts(print_convocation(app, meeting)))

    for title in ("Approbation des comptes", "Élection du conseil"):
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting, title=title))
    letter, reply = map(flat, texts(print_convocation(app, meeting)))
    assert "Pour consulter les comptes, adressez-vous à l’association." in letter
    assert f"Pour présenter votre candidature, adressez-vous à l’association{ending}" in reply

    app.meetings.save_document(SaveDocument(meeting_id=meeting, title="point-financier", content=b"%PDF"))
    assert "Pour consulter les comptes" not in flat(texts(print_convocation(app, meeting))[0])


@pytest.mark.parametrize("is_asked", [True, False])
def test_standard_resolutions_are_printed_on_request(app: Application, is_asked: bool) -> None:
    meeting = create_assembly(
        app, MeetingKind.ORDINARY, room="Salle", with_typical_agenda=True, prints_standard_texts=is_asked
    )
    text = flat(" ".join(texts(print_convocation(app, meeting))))
    assert ("Projet de résolution : L’assemblée générale approuve les comptes" in text) is is_asked


def test_letter_and_email_say_how_to_vote_online_but_not_to_a_second_parent(app: Application) -> None:
    link = "https://vote.example.org/ag-2027"
    meeting = create_assembly(
        app, MeetingKind.ORDINARY, room="Salle", voting_link=link, voting_instructions="du 10 au 23 juin, code 4F7K."
    )
    letters = app.meetings.convocation_letters(meeting)
    member = letters.addressees[0]
    printed = " ".join(texts(print_convocation(app, meeting)))
    for text in (printed, render_letter_text(letters.build_letter(member, by_email=True))):
        assert "Vote en ligne : du 10 au 23 juin, code 4F7K." in flat(text)
        assert link in text

    copy = render_letter_text(letters.build_letter(replace(member, is_second_parent=True), by_email=True))
    assert "vote.example" not in copy
    assert "4F7K" not in copy
