"""Test convocations: their recipients, their text and template, and the record of their sending."""

from __future__ import annotations

import hashlib
from datetime import date
from io import BytesIO
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import OperationCancelledError
from secretariat.core.progress import Progress
from secretariat.core.rich_text import MarkdownLine, MarkdownRun, format_markdown, join_run_texts
from secretariat.core.signed_qr_codes import has_valid_signature
from secretariat.features.association.commands import SetStatute, SetTemplate
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.mail.service.spooling import NothingToSendError
from secretariat.features.mail.text.template_engine import CompiledTemplate, InvalidTemplateError, check_template
from secretariat.features.meetings.commands import SaveAgendaItem, SaveDocument
from secretariat.features.meetings.documents.convocation_content import ConvocationBuilder
from secretariat.features.meetings.documents.convocation_values import ConvocationOptions
from secretariat.features.meetings.documents.sample_convocation import build_sample_convocation_values
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.service.convocation_sending import (
    ConvocationChangedError,
    ConvocationIncompleteError,
)
from secretariat.features.meetings.text.letter_templates import CONVOCATION
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.members.commands import AddMember, ChangeState, NewAddress, NewContact
from secretariat.features.members.models import Membership
from secretariat.features.members.rules.members import AddressKind, Channel, ContactRoleKind, PartyKind, State
from secretariat.pdf.atomic_file_output import PdfWriteError
from secretariat.pdf.letter_content import to_plain_text
from tests.helpers.rich_text import parse_line
from tests.helpers.services.convocations import text_of
from tests.helpers.services.meetings_sample import (
    COMPANIES,
    MeetingSample,
    add_company,
    build_assembly,
    convoke,
    list_convocations,
    mark_convocations_sent,
    prepare,
)
from tests.helpers.tables import dump_tables

pytestmark = pytest.mark.both_databases


def list_recipient_ids(app: Application, sample: MeetingSample) -> list[int]:
    return [row.id for row in app.meetings.convocation_draft(sample.meeting_id).recipients]


def issue(app: Application, sample: MeetingSample, target: Path) -> tuple[Path, ...]:
    convoke(app, sample.meeting_id, target)
    return (target,)


def test_every_member_is_a_recipient_and_candidates_only_when_asked(app: Application) -> None:
    sample = prepare(app)
    names = [row.name for row in app.meetings.convocation_draft(sample.meeting_id).recipients]
    assert names == ["Abeille Data", "Atelier Brume", "Doyenne", "L’Amie du numérique", "Société Perdue", "Tramontane"]
    assert app.meetings.recipient_count(sample.meeting_id) == len(names) == 6
    assert "Bocage Logiciel" not in names

    with_candidates = app.meetings.convocation_draft(sample.meeting_id, with_candidates=True).recipients
    (candidate,) = [row for row in with_candidates if row.is_candidate]
    assert (candidate.name, candidate.may_vote) == ("Bocage Logiciel", False)


def test_member_admitted_after_the_roll_is_frozen_is_neither_convened_nor_counted(app: Application) -> None:
    sample = prepare(app)
    app.meetings.freeze_roll(sample.meeting_id)
    with app.store.write("Admitted") as unit:
        for row in unit.session.scalars(select(Membership).where(Membership.party_id == sample.members["Bocage"])):
            row.state = State.ACTIVE
    assert len(app.meetings.convocation_draft(sample.meeting_id).recipients) == 6
    assert app.meetings.recipient_count(sample.meeting_id) == 6


@pytest.mark.parametrize("reference_day", ["meeting", "convocation"])
def test_member_who_leaves_before_the_assembly_is_in_none_of_its_lists(app: Application, reference_day: str) -> None:
    sample = prepare(app)
    app.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.ORDINARY, name="reference_day", value=reference_day, effective_on=date(2020, 1, 1)
        )
    )
    expected = set(list_recipient_ids(app, sample)) - {sample.members["Abeille"]}
    leave = ChangeState(party_id=sample.members["Abeille"], state=State.RESIGNED, since=date(2027, 6, 16))
    app.members.change_state(leave)

    draft = app.meetings.convocation_draft(sample.meeting_id)
    assert {row.id for row in draft.recipients} == expected
    assert {entry.party_id for entry in app.meetings.roll(sample.meeting_id).entries} == expected
    assert {row.party_id for row in app.meetings.attendance(sample.meeting_id)} == expected
    assert app.meetings.recipient_count(sample.meeting_id) == len(expected) == draft.quorum.member_count
    assert [
        (recipient.name, format_reasons((recipient.exclusion_reason,)))
        for recipient in draft.departing
        if recipient.exclusion_reason
    ] == [("Abeille Data", "quitte l’association le 16/06/2027")]


def test_a_member_without_a_usable_address_is_listed_with_the_reason(app: Application) -> None:
    sample = prepare(app)
    rows = {row.name: row for row in app.meetings.convocation_draft(sample.meeting_id).recipients}
    assert rows["Société Perdue"].address_problem is not None
    assert [name for name, row in rows.items() if row.address_problem] == ["Société Perdue"]


def test_member_without_an_email_address_is_convened_on_paper(app: Application) -> None:
    sample = prepare(app)
    party = add_company(app, "Sans Courriel", ("Madame", "Anne", "Petit"), email="")
    rows = {row.id: row for row in app.meetings.convocation_draft(sample.meeting_id).recipients}
    assert rows[party].channel is Channel.PAPER
    assert rows[sample.members["Abeille"]].channel is Channel.EMAIL


def test_letter_prefers_the_convocation_contact_and_the_postal_address(app: Application) -> None:
    sample = prepare(app)
    party = app.members.add_member(
        AddMember(
            name="Deux Adresses",
            category_id=COMPANIES,
            street="1, rue du Siège",
            postcode="63000",
            city="Clermont-Ferrand",
            joined_on=date(2020, 1, 1),
            channel=Channel.PAPER,
            contacts=(
                NewContact(
                    civility="Monsieur", first_name="Jean", last_name="Chef", roles=(ContactRoleKind.REPRESENTATIVE,)
                ),
                NewContact(
                    civility="Madame", first_name="Ève", last_name="Courrier", roles=(ContactRoleKind.CONVOCATIONS,)
                ),
            ),
            addresses=(NewAddress(kind=AddressKind.POSTAL, street="BP 12", postcode="63170", city="Aubière"),),
        )
    )

    row = next(row for row in app.meetings.convocation_draft(sample.meeting_id).recipients if row.id == party)
    assert row.last_name == "Courrier"
    assert row.address_lines == ("Deux Adresses", "Madame Ève COURRIER", "BP 12", "63170 AUBIERE")


def test_a_natural_person_receives_the_letter_by_name(app: Application) -> None:
    sample = prepare(app)
    party = app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            civility="Madame",
            first_name="Inès",
            last_name="Carlier",
            category_id=COMPANIES,
            street="3, rue Haute",
            postcode="63000",
            city="Clermont-Ferrand",
            channel=Channel.PAPER,
            joined_on=date(2020, 1, 1),
        )
    )

    draft = app.meetings.convocation_draft(sample.meeting_id)
    row = next(row for row in draft.recipients if row.id == party)
    assert row.address_lines[0] == "Madame Inès CARLIER"
    letter = ConvocationBuilder(draft, ConvocationOptions()).build_letter(row)
    assert "représentant" not in join_run_texts(letter.giver)


def test_letter_contains_all_mandatory_information(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    app.meetings.save_agenda_item(
        SaveAgendaItem(meeting_id=sample.meeting_id, title="Résolution longue", details="É’ " * 60 + "fin du texte")
    )

    (file,) = issue(app, sample, tmp_path / "convocations.pdf")
    text = text_of(file)
    for phrase in (
        "Arvenne Numérique",
        "Convocation à l’assemblée générale ordinaire",
        "Sur première convocation",
        "jeudi 17 juin 2027 à 18 h 30",
        "Amphi Cassin",
        "visio.example.org/ag2027",
        "Rapport moral",
        "fin du texte",
        "La présidente",
        "Hélène Fournier",
        "Clermont-Ferrand, le 1er juin 2027",
        "Il faut réunir un quart des membres inscrits, présents ou représentés (art. 12 des statuts), soit 2 sur 5",
        "Une personne peut détenir deux pouvoirs au plus",
        "le 15 juin 2027 à 12 h",
        "Madame, chère adhérente,",
        "Vous êtes convoquée à",
        "Vous êtes convoqué à",
        "Vous êtes convoqué(e) à",
        "Claire AUBERT",
        "1 voix",
        "sans droit de vote : cotisation 2027 impayée",
    ):
        assert phrase in text, phrase

    for name in ("Abeille Data", "Atelier Brume", "Doyenne", "L’Amie du numérique", "Société Perdue", "Tramontane"):
        assert name in text


def test_proxy_form_carries_a_code_with_a_valid_signature(app: Application) -> None:
    sample = prepare(app)
    draft = app.meetings.convocation_draft(sample.meeting_id)
    letters = ConvocationBuilder(draft, ConvocationOptions())
    rows = {row.name: letters.build_letter(row) for row in draft.recipients}
    token = rows["Abeille Data"].proxy_token
    assert token.startswith("POUV1|2027-AGO-01|0001|")
    assert has_valid_signature(app.association.detail().card_key, token)
    assert has_valid_signature(app.association.detail().card_key, rows["Atelier Brume"].proxy_token)
    assert rows["L’Amie du numérique"].proxy_token == ""


def test_preparing_the_letters_records_one_convocation_for_each_member(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    issue(app, sample, tmp_path / "convocations.pdf")
    assert app.meetings.detail(sample.meeting_id).issued_count == 6
    rows = list_convocations(app, sample.meeting_id)
    assert len(rows) == 6
    by_name = {row.name: row for row in rows}
    assert {row.channel for row in rows} == {Channel.PAPER}
    assert "63000 CLERMONT FERRAND" in by_name["Tramontane"].address
    assert [path.name for path in tmp_path.glob("*.pdf")] == ["convocations.pdf"]


def test_each_letter_is_kept_with_its_digest(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    issue(app, sample, tmp_path / "convocations.pdf")
    for row in list_convocations(app, sample.meeting_id):
        (letter,) = app.outbox.message_content(row.id).files
        assert hashlib.sha256(letter.content).hexdigest() == row.digest
        assert row.name in text_of(BytesIO(letter.content))


def test_undoing_convocations_marks_them_withdrawn_instead_of_deleting_them(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    issue(app, sample, tmp_path / "a.pdf")
    app.undo()
    detail = app.meetings.detail(sample.meeting_id)
    assert (detail.state, detail.issued_count) == (MeetingState.DRAFT, 0)
    assert {row.state for row in list_convocations(app, sample.meeting_id)} == {MessageState.WITHDRAWN}


def test_undoing_a_second_batch_of_convocations_leaves_the_meeting_convened(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    issue(app, sample, tmp_path / "a.pdf")
    mark_convocations_sent(app, sample.meeting_id)
    issue(app, sample, tmp_path / "b.pdf")
    app.undo()
    detail = app.meetings.detail(sample.meeting_id)
    assert (detail.state, detail.issued_count) == (MeetingState.CONVENED, 6)


@pytest.mark.parametrize("sent_count", [0, 1])
def test_meeting_is_not_convened_when_its_mailing_is_cancelled(app: Application, sent_count: int) -> None:
    sample = prepare(app)
    letters = app.meetings.convocation_letters(sample.meeting_id, with_candidates=False)
    chosen = {row.id: (Channel.EMAIL,) for row in letters.draft.recipients if row.email}
    mailing = queue_mailing(app, letters, chosen, enclosures=(), sender="bureau@asso.example", held_s=0)
    under_way = [app.outbox.claim_next_email("bureau@asso.example") for _index in range(sent_count)]

    app.outbox.cancel_remaining(mailing)
    for claimed in under_way:
        assert claimed is not None
        app.outbox.record_outcome(claimed.number, MessageState.ACCEPTED, "250 ok")

    assert app.meetings.detail(sample.meeting_id).state is MeetingState.DRAFT
    assert app.meetings.recipient_count(sample.meeting_id) == 6 - sent_count
    with pytest.raises(NothingToSendError):
        app.outbox.cancel_remaining(mailing)


def test_convocation_is_refused_without_a_file_if_the_meeting_changed_meanwhile(
    app: Application, tmp_path: Path
) -> None:
    sample = prepare(app)
    text = app.meetings.convocation_letters(sample.meeting_id)
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=sample.meeting_id, title="Point ajouté"))
    before = dump_tables(app.store)
    with pytest.raises(ConvocationChangedError):
        queue_mailing(
            app, text, {sample.members["Abeille"]: (Channel.PAPER,)}, enclosures=(), letters_to=tmp_path / "a.pdf"
        )
    assert dump_tables(app.store) == before
    assert not list(tmp_path.glob("*.pdf"))


def test_an_incomplete_convocation_is_refused_with_what_is_missing(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    app.meetings.save_meeting(
        build_assembly(meeting_id=sample.meeting_id, room="", street="", city="", video_link="", proxies_due_on=None)
    )
    with pytest.raises(ConvocationIncompleteError, match="lieu"):
        issue(app, sample, tmp_path / "a.pdf")
    assert len(app.meetings.detail(sample.meeting_id).gaps) == 1


def test_cancelled_printing_leaves_no_file_and_no_record(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    progress = Progress()
    progress.cancel()
    before = dump_tables(app.store)
    text = app.meetings.convocation_letters(sample.meeting_id)

    with pytest.raises(OperationCancelledError):
        queue_mailing(
            app,
            text,
            {sample.members["Abeille"]: (Channel.PAPER,)},
            enclosures=(),
            letters_to=tmp_path / "a.pdf",
            progress=progress,
        )
    assert dump_tables(app.store) == before
    assert not list(tmp_path.glob("*.pdf"))


def test_printing_to_a_missing_folder_records_no_convocation(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    with pytest.raises(PdfWriteError):
        issue(app, sample, tmp_path / "nulle part" / "a.pdf")
    assert list_convocations(app, sample.meeting_id) == ()


def test_a_returned_letter_is_recorded(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    issue(app, sample, tmp_path / "a.pdf")
    mark_convocations_sent(app, sample.meeting_id)
    line = list_convocations(app, sample.meeting_id)[0]
    app.outbox.record_return(line.id, "n’habite pas à l’adresse")
    assert list_convocations(app, sample.meeting_id)[0].return_reason == "n’habite pas à l’adresse"


def test_board_meeting_convenes_the_board_members(app: Application) -> None:
    sample = prepare(app)
    body = app.committees.save_committee(SaveCommittee(name="CA", kind=CommitteeKind.BOARD))
    person = next(
        choice for choice in app.committees.person_choices() if choice.organisation_id == sample.members["Abeille"]
    )
    app.committees.save_mandate(
        SaveMandate(
            committee_id=body,
            person_id=person.person_id,
            organisation_id=person.organisation_id,
            starts_on=date(2025, 6, 1),
        )
    )

    meeting = app.meetings.save_meeting(build_assembly(kind=MeetingKind.BOARD, proxies_due_on=None))
    draft = app.meetings.convocation_draft(meeting)
    (row,) = draft.recipients
    assert app.meetings.recipient_count(meeting) == 1
    assert row.name == "Claire Aubert"
    assert row.address_lines[0] == "Abeille Data"

    letters = ConvocationBuilder(draft, ConvocationOptions())
    assert letters.build_letter(row).proxy_token == ""
    assert letters.shared_content.title == "Convocation à la réunion du conseil d’administration"


def test_a_changed_template_is_printed(app: Application) -> None:
    sample = prepare(app)
    body = app.association.template("convocation").replace("Vous êtes convoqué", "Chère structure, vous êtes convoqué")
    app.association.set_template(SetTemplate(name="convocation", body=body))
    draft = app.meetings.convocation_draft(sample.meeting_id)
    letter = ConvocationBuilder(draft, ConvocationOptions()).build_letter(draft.recipients[0])
    assert to_plain_text(letter.opening[0]).startswith("Chère structure")
    assert "**jeudi 17 juin 2027" in format_markdown(letter.opening[:1])


def test_template_can_use_a_member_field(app: Application) -> None:
    sample = prepare(app)
    template_text = "Ville : {{ member_city }}.\n\n[ordre du jour]"
    body = app.association.template("convocation").replace("[ordre du jour]", template_text)
    app.association.set_template(SetTemplate(name="convocation", body=body))
    draft = app.meetings.convocation_draft(sample.meeting_id)
    row = next(row for row in draft.recipients if row.address.city)
    city = app.members.member(row.id).city
    assert f"Ville\u00a0: {city}." in map(
        to_plain_text, ConvocationBuilder(draft, ConvocationOptions()).build_letter(row).opening
    )


def test_a_template_elides_before_a_name(app: Application) -> None:
    sample = prepare(app)
    body = app.association.template("convocation").replace("Vous êtes", "À l’attention de {{ member }} : vous êtes")
    app.association.set_template(SetTemplate(name="convocation", body=body))
    draft = app.meetings.convocation_draft(sample.meeting_id)
    opening = {
        row.name: to_plain_text(ConvocationBuilder(draft, ConvocationOptions()).build_letter(row).opening[0])
        for row in draft.recipients
    }
    assert opening["Abeille Data"].startswith("À l’attention d’Abeille Data")
    assert opening["Tramontane"].startswith("À l’attention de Tramontane")


@pytest.mark.parametrize(
    ("removed_field", "named"),
    [
        ("{{ day }}", "jour de la réunion"),
        ("{{ hour }}", "heure de la réunion"),
        ("{{ place }}", "lieu"),
    ],
)
def test_template_without_the_day_hour_or_place_is_refused(
    app: Application, tmp_path: Path, removed_field: str, named: str
) -> None:
    sample = prepare(app)
    text = app.association.template("convocation").replace(removed_field, "")
    with pytest.raises(InvalidTemplateError, match=f": {named}."):
        check_template(CONVOCATION, text, build_sample_convocation_values())

    app.association.set_template(SetTemplate(name="convocation", body=text))
    with pytest.raises(InvalidTemplateError, match=f": {named}."):
        issue(app, sample, tmp_path / "lettres.pdf")
    assert list_convocations(app, sample.meeting_id) == ()
    assert not (tmp_path / "lettres.pdf").exists()


def test_video_only_meeting_needs_its_link_in_the_convocation(app: Application) -> None:
    prepare(app)
    meeting = app.meetings.save_meeting(build_assembly(room="", street="", postcode="", city=""))
    draft = app.meetings.convocation_draft(meeting)
    assert draft.meeting.place == ""
    assert "visioconférence" in format_markdown(
        ConvocationBuilder(draft, ConvocationOptions()).build_letter(draft.recipients[0]).opening
    )

    template_without_link = "Venez le {{ day }} à {{ hour }} !\n[ordre du jour]\n[encadré]\n[fin de l’encadré]"
    with pytest.raises(InvalidTemplateError, match="lien"):
        ConvocationBuilder(draft, ConvocationOptions(), {**draft.templates, "convocation": template_without_link})


@pytest.mark.parametrize(
    ("text", "word"),
    [
        ("{{ salutation }}\n{{ prenom }}\n[ordre du jour]\n[encadré]\n[fin de l’encadré]", "prenom"),
        ("{{ salutation }}\n[ordre du jour]\n[encadré]\n{% if has_quorum %}\n[fin de l’encadré]", "condition"),
        ("[ordre du jour]\n[encadré]\n[fin de l’encadré]\nA\n{{ ''.__class__.x }}", "accolade"),
        ("[ordre du jour]\nperdu\n[encadré]\n[fin de l’encadré]", "imprimé"),
        ("[ordre du jour]\n[encadré]", "fin de l’encadré"),
    ],
)
def test_invalid_template_is_refused_with_its_reason(text: str, word: str) -> None:
    with pytest.raises(InvalidTemplateError) as refused:
        check_template(CONVOCATION, text, {"salutation": "Madame,", "has_quorum": True})
    assert word in str(refused.value)


LOOSELY_TYPED_TEMPLATE = "{{ member }}\n[ORDRE DU JOUR]\n[encadre]\n[fin de l'encadré]\n**Fin.**"


def test_section_markers_ignore_accents_and_case() -> None:
    check_template(CONVOCATION, LOOSELY_TYPED_TEMPLATE, {"member": "x"})
    assert CompiledTemplate(CONVOCATION, LOOSELY_TYPED_TEMPLATE).render_part("closing", {}) == (parse_line("**Fin.**"),)


def test_a_name_cannot_inject_markup_into_a_template() -> None:
    template = CompiledTemplate(CONVOCATION, LOOSELY_TYPED_TEMPLATE)
    name = "<b>Ruse** {{ x }} [a](https://b.example)"
    assert template.render_part("opening", {"member": name}) == (MarkdownLine((MarkdownRun(name),)),)


def test_convocation_separates_available_documents_from_those_to_come(app: Application, tmp_path: Path) -> None:
    sample = prepare(app)
    (file := tmp_path / "comptes.pdf").write_bytes(b"%PDF-1.4")
    app.meetings.save_document(
        SaveDocument(meeting_id=sample.meeting_id, title="Comptes", content=file.read_bytes(), file_name=file.name)
    )
    app.meetings.save_document(SaveDocument(meeting_id=sample.meeting_id, title="Rapport moral"))

    draft = app.meetings.convocation_draft(sample.meeting_id)
    row = next(row for row in draft.recipients if row.id == sample.members["Abeille"])
    for joins_files, expected in ((True, "Documents joints ou consultables"), (False, "Documents consultables")):
        letter = ConvocationBuilder(draft, ConvocationOptions(joins_files=joins_files)).build_letter(row)
        closing = to_plain_text(letter.closing[0]).replace("\u00a0", " ")
        assert closing == f"{expected} sur demande : Comptes. Documents à venir : Rapport moral."
    assert draft.meeting.attached_titles == ("Comptes",)
