"""Test the convocation as a mailing: its recipients, the letter for each of them, and the enclosures."""

from __future__ import annotations

from datetime import date
from io import BytesIO
from pathlib import Path

import pytest
from icalendar import Calendar

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.rich_text import format_markdown
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.rows import Addressee
from secretariat.features.mail.text.template_engine import InvalidTemplateError
from secretariat.features.meetings.commands import SaveAgendaItem, SaveDocument
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.members.commands import AddContact, ChangeState, NewContact
from secretariat.features.members.rules.members import ContactRoleKind, State
from secretariat.pdf.letter_content import Letter, LetterLink, LetterList, LetterParagraphs
from secretariat.pdf.letter_to_email import render_letter_text
from tests.helpers.proofreading import proofread_letter
from tests.helpers.services.convening import board, issue, page_count, pdf
from tests.helpers.services.convocations import text_of
from tests.helpers.services.meetings_sample import build_assembly, mark_convocations_sent, prepare


def find_addressee(letters: Correspondence, name: str) -> Addressee:
    return next(addressee for addressee in letters.addressees if addressee.name.startswith(name))


def exclusion_reasons(letters: Correspondence) -> dict[str, str]:
    """Return the reason for each excluded addressee, by name."""
    return {
        addressee.name: format_reasons((addressee.exclusion_reason,))
        for addressee in letters.addressees
        if addressee.exclusion_reason
    }


def letter_text(letter: Letter) -> str:
    """Return the whole text of a letter, with ordinary spaces."""
    fragments = [letter.subject]
    for part in letter.parts:
        if isinstance(part, LetterParagraphs):
            fragments.append(format_markdown(part.parts))
        elif isinstance(part, LetterList):
            fragments += [point.title for point in part.points]
        elif isinstance(part, LetterLink):
            fragments.append(part.address)
    return "\n".join(fragments).replace("\u00a0", " ").replace("\u202f", " ")


def test_excluded_addressees_are_listed_with_the_reason(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    app.members.change_state(
        ChangeState(party_id=sample.members["Doyenne"], state=State.RESIGNED, since=date(2027, 6, 16))
    )
    assert exclusion_reasons(app.meetings.convocation_letters(sample.meeting_id)) == {
        "Bocage Logiciel": "candidat",
        "Doyenne": "quitte l’association le 16/06/2027",
        "Société Perdue": "L’adresse n’a pas de ville\u00a0: ajoutez-la.",
    }

    issue(app, sample.meeting_id, tmp_path / "a.pdf")
    assert (
        "pas encore envoyée" in exclusion_reasons(app.meetings.convocation_letters(sample.meeting_id))["Abeille Data"]
    )

    mark_convocations_sent(app, sample.meeting_id)
    letters = app.meetings.convocation_letters(sample.meeting_id)
    assert exclusion_reasons(letters)["Abeille Data"] == "convoqué le 01/06/2027"
    may_be_included = {
        addressee.name for addressee in letters.addressees if addressee.exclusion_reason and addressee.may_be_included
    }
    assert may_be_included == {"Abeille Data", "Atelier Brume", "L’Amie du numérique", "Tramontane", "Bocage Logiciel"}


def test_corrected_convocation_goes_to_those_who_have_the_first_one(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    issue(app, sample.meeting_id, tmp_path / "a.pdf")
    letters = app.meetings.convocation_letters(sample.meeting_id, is_erratum=True)
    assert "Abeille Data" not in exclusion_reasons(letters)
    abeille = find_addressee(letters, "Abeille")
    assert letters.build_letter(abeille, by_email=True).subject.startswith("Rectificatif")
    assert "rectificative" in letters.build_letter(abeille, by_email=False).subtitle


def test_email_has_the_content_of_the_letter_without_references_to_pages(app: Application) -> None:
    sample = prepare(app)
    letters = app.meetings.convocation_letters(sample.meeting_id)
    abeille = find_addressee(letters, "Abeille")
    mail, printed = (letter_text(letters.build_letter(abeille, by_email=by_email)) for by_email in (True, False))

    for phrase in (
        "jeudi 17 juin 2027 à 18 h 30",
        "Amphi Cassin",
        "Rapport moral",
        "**Quorum.**",
        "**Majorité.**",
        "**Pouvoir.**",
        "chère adhérente",
    ):
        assert phrase in mail
        assert phrase in printed

    assert "https://visio.example.org/ag2027" in mail
    assert "dans la convocation jointe" in mail
    assert "lien ci-après" in printed
    assert "page" not in mail


def test_every_variant_of_the_convocation_passes_proofreading(app: Application) -> None:
    """Cover each kind of addressee, for a first meeting, a second meeting and a board meeting."""
    sample = prepare(app)
    second = app.meetings.save_meeting(build_assembly(rank=2, candidacy_text="Les candidatures sont reçues au siège."))
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=second, title="Rapport moral"))
    for meeting in (sample.meeting_id, second, board(app, sample)):
        for is_erratum in (False, True):
            letters = app.meetings.convocation_letters(meeting, is_erratum=is_erratum)
            for addressee in letters.addressees:
                proofread_letter(letters, addressee, 1)


def test_an_e_mail_is_signed_by_the_association(app: Application) -> None:
    letters = app.meetings.convocation_letters(prepare(app).meeting_id)
    text = render_letter_text(letters.build_letter(find_addressee(letters, "Abeille"), by_email=True))
    assert "Hélène Fournier\nLa présidente\n" in text
    assert "Arvenne Numérique\n" in text
    assert "secretariat@arvenne.example.org" in text


def test_each_email_attaches_the_personal_convocation_the_documents_and_a_calendar_file(app: Application) -> None:
    sample = prepare(app)
    app.meetings.save_document(
        SaveDocument(meeting_id=sample.meeting_id, title="Comptes 2026", content=pdf(3), file_name="comptes.pdf")
    )
    app.meetings.save_document(SaveDocument(meeting_id=sample.meeting_id, title="Rapport moral"))

    letters = app.meetings.convocation_letters(sample.meeting_id)
    assert [enclosure.label for enclosure in letters.enclosures] == [
        "Convocation et pouvoir",
        "Comptes 2026",
        "Date pour votre agenda",
        "Carte d’adhérent 2027",
    ]

    keys = [enclosure.key for enclosure in letters.enclosures[:-1]]  # all but the membership card
    for name, other in (("Abeille", "Tramontane"), ("Tramontane", "Abeille")):
        convocation, accounts, calendar_file = letters.build_attachments(find_addressee(letters, name), keys)
        text = text_of(BytesIO(convocation.content))
        assert name in convocation.name
        assert name in text
        assert other not in text
        assert accounts.name == "comptes.pdf"
        (event,) = Calendar.from_ical(calendar_file.content).walk("VEVENT")
        assert str(event["url"]) == "https://visio.example.org/ag2027"

    assert letters.build_attachments(find_addressee(letters, "Abeille"), ()) == ()


def test_letters_are_printed_in_the_order_of_the_envelopes_with_the_documents_behind(app: Application) -> None:
    meeting = board(app, prepare(app))
    app.meetings.save_document(
        SaveDocument(meeting_id=meeting, title="Projets", content=pdf(1), file_name="projets.pdf")
    )
    letters = app.meetings.convocation_letters(meeting)
    chosen = letters.addressees[::-1]
    plain = BytesIO()
    with_enclosures = BytesIO()

    letters.write_pages(plain, chosen, ())
    letters.write_pages(with_enclosures, chosen, [enclosure.key for enclosure in letters.enclosures])
    assert text_of(plain).index("Enveloppe 1 : lettre 1 sur 2") < text_of(plain).index("Enveloppe 1 : lettre 2 sur 2")
    assert page_count(with_enclosures) == page_count(plain) + 1


def test_voters_and_non_voters_get_different_variants(app: Application) -> None:
    letters = app.meetings.convocation_letters(prepare(app).meeting_id)
    versions = {
        addressee.name: letters.format_variant_name(addressee)
        for addressee in letters.addressees
        if not addressee.exclusion_reason
    }
    assert versions["Abeille Data"] == "Votants"
    assert versions["Atelier Brume"] == "Sans droit de vote"


def test_status_warns_once_the_notice_period_is_missed(app: Application, clock: FixedClock) -> None:
    sample = prepare(app)
    assert app.meetings.convocation_letters(sample.meeting_id).format_status(()) == ("Dans les délais", "ok")

    clock.instant = clock.instant.replace(day=3)  # 1 June was the last day for sending
    assert app.meetings.convocation_letters(sample.meeting_id).format_status(()) == (
        "Délai d’envoi dépassé de 2 jours",
        "warn",
    )


def test_edited_body_must_keep_the_day(app: Application) -> None:
    sample = prepare(app)
    letters = app.meetings.convocation_letters(sample.meeting_id)
    with pytest.raises(InvalidTemplateError, match="jour de la réunion"):
        letters.with_body(letters.body.replace("{{ day }}", ""))


def test_edited_body_is_used_in_the_email_and_the_pdf(app: Application) -> None:
    letters = app.meetings.convocation_letters(prepare(app).meeting_id)
    changed = letters.with_body(letters.body.replace("Vous êtes", "Voici : vous êtes"))
    assert "Voici" in letter_text(changed.build_letter(find_addressee(changed, "Abeille"), by_email=True))
    assert "Voici" in text_of(
        BytesIO(changed.build_enclosures(find_addressee(changed, "Abeille"), ["convocation"])[0].content)
    )


def test_proxy_form_does_not_name_a_reader_who_is_not_the_representative(app: Application) -> None:
    sample = prepare(app)
    reader = NewContact(last_name="Accueil", email="accueil@example.org", roles=(ContactRoleKind.CONVOCATIONS,))
    app.members.add_contact(AddContact(organisation_id=sample.members["Abeille"], contact=reader))
    letters = app.meetings.convocation_letters(sample.meeting_id)

    def read_form(name: str) -> str:
        return text_of(BytesIO(letters.build_enclosures(find_addressee(letters, name), ["convocation"])[0].content))

    assert "Je soussigné(e) ………" in read_form("Abeille")
    assert "Je soussignée Odette ROY" in read_form("Doyenne")


def test_meeting_without_a_place_cannot_be_convened(app: Application) -> None:
    sample = prepare(app)
    assert app.meetings.convocation_letters(sample.meeting_id).obstacle == ""

    app.meetings.save_meeting(
        build_assembly(meeting_id=sample.meeting_id, room="", street="", city="", video_link="", proxies_due_on=None)
    )
    assert "lieu" in app.meetings.convocation_letters(sample.meeting_id).obstacle
