"""Test charters and manifestos: versions, signatures, who is asked again, and what may be published."""

from __future__ import annotations

import io
import json
from collections.abc import Callable
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import pytest
from sqlalchemy import delete

from secretariat.application import Application
from secretariat.core.errors import StaleRecordError, UserError, ValidationError
from secretariat.features.charters.commands import RecordLobbyingApproach, RecordSignatures, WithdrawSignature
from secretariat.features.charters.letters import CharterDocumentsService
from secretariat.features.charters.rows import SignatoryLine
from secretariat.features.charters.rules import CharterKind, SignatureStatus
from secretariat.features.charters.service import ChartersService
from secretariat.features.charters.text import format_signature_rate
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.commands import AddMember, NewMemberData
from secretariat.features.members.models import Consent
from secretariat.features.members.rules.members import Channel, Purpose
from tests.helpers.services.charters import FIRST, SECOND, TODAY, sign, write
from tests.helpers.services.convocations import text_of
from tests.helpers.services.newsletter_sample import CANDIDATE, MAN, PAPER, WOMAN, add_newsletter_readers
from tests.helpers.services.privacy_sample import find_person, find_values_in_tables, resign_member
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


def collapse_spaces(text: str) -> str:
    return " ".join(text.split())


def load_lines_by_name(app: Application, pledge_id: int, on: date | None = None) -> dict[str, SignatoryLine]:
    return {line.name: line for line in app.service(ChartersService).detail(pledge_id, on).lines}


def read_pdf_text(write_pdf: Callable[..., object], pledge_id: int, *more: Any) -> str:
    page = io.BytesIO()
    write_pdf(pledge_id, page, *more)
    return collapse_spaces(text_of(page))


def test_after_a_new_version_members_who_have_not_signed_it_are_asked_once(app: Application) -> None:
    charters = app.service(ChartersService)
    documents = app.service(CharterDocumentsService)
    add_newsletter_readers(app)
    app.members.add_members_in_bulk(
        [
            NewMemberData(
                category_id=1, name=f"Société {rank:03}", email=f"a@s{rank}.example", joined_on=date(2020, 1, 1)
            )
            for rank in range(181)
        ]
    )

    # Of 184 members, 150 sign the first version and 121 the second.
    charter = write(app)
    ids = tuple(line.id for line in charters.detail(charter).lines)
    charters.record_signatures(RecordSignatures(pledge_id=charter, line_ids=ids[:150], signed_on=FIRST, is_public=True))
    write(app, charter)
    assert len(charters.detail(charter).to_ask) == 184
    assert charters.record_signatures(RecordSignatures(pledge_id=charter, line_ids=ids[40:161], signed_on=TODAY)) == 121

    detail = charters.detail(charter)
    assert collapse_spaces(format_signature_rate(detail)) == "121 signataires sur 184 adhérents (65,8 %)"
    signed = [[signature.number for signature in line.signatures] for line in detail.lines]
    assert signed == [[1]] * 40 + [[2, 1]] * 110 + [[2]] * 11 + [[]] * 23
    assert [line.id for line in detail.to_ask] == [*ids[:40], *ids[161:]]

    # A queued request is pending: the member counts as asked only once it is sent.
    letters = documents.build_requests(charter)
    chosen = {
        addressee.party_id: (addressee.channel,)
        for addressee in letters.addressees
        if addressee.exclusion_reason is None
    }
    mailing = queue_mailing(app, letters, chosen, enclosures=["sheet"], held_s=0)
    assert not any(line.asked_on for line in charters.detail(charter).lines)
    assert {line.id for line in charters.detail(charter).lines if line.has_pending_request} == chosen.keys()

    app.outbox.mark_sent(mailing)
    assert not any(line.has_pending_request for line in charters.detail(charter).lines)
    sent = {row.party_id: row for row in app.outbox.messages(mailing)}
    asked_ids = {line.id for line in charters.detail(charter).lines if line.asked_on}
    assert sent.keys() == {*ids[:40], *ids[161:]} == asked_ids

    # Only a member who signed the first version is reminded of it.
    renewal = app.outbox.message_content(sent[ids[0]].id)
    assert "Le 10 janvier 2026, vous avez signé la version 1" in collapse_spaces(renewal.text)
    assert f"{WOMAN} s’engage à respecter la charte, version 2" in collapse_spaces(
        text_of(io.BytesIO(renewal.files[0].content))
    )
    first_request = app.outbox.message_content(sent[ids[-1]].id)
    assert collapse_spaces(first_request.subject) == "À signer : Charte"
    assert "vous avez signé" not in first_request.text

    assert app.outbox.message_content(sent[ids[2]].id).channel is Channel.PAPER
    paper_letter = io.BytesIO()
    letters.write_pages(paper_letter, letters.addressees[2:3], ["sheet"])
    assert f"{PAPER} s’engage" in collapse_spaces(text_of(paper_letter))

    # Nobody is asked twice.
    assert all(addressee.exclusion_reason for addressee in documents.build_requests(charter).addressees)


def test_a_correction_keeps_signatures_valid_and_a_new_version_outdates_them_until_undone(app: Application) -> None:
    """Test rule NET-42."""
    ids = add_newsletter_readers(app)
    charter = write(app)
    sign(app, charter, ids[WOMAN])

    write(app, charter, text="Nous payons à l’heure.", dated_on=FIRST, is_correction=True)
    editions = app.service(ChartersService).charters()[0].editions
    assert [edition.text for edition in editions] == ["Nous payons à l’heure."]
    assert load_lines_by_name(app, charter)[WOMAN].commitment is SignatureStatus.SIGNED

    write(app, charter, dated_on=TODAY)
    assert load_lines_by_name(app, charter)[WOMAN].commitment is SignatureStatus.OUTDATED
    assert "à l’heure" in read_pdf_text(app.service(CharterDocumentsService).write_signing_forms, charter, (), 1)

    app.undo()
    assert load_lines_by_name(app, charter)[WOMAN].commitment is SignatureStatus.SIGNED


def test_a_new_version_is_refused_when_another_workstation_has_just_saved_one(app: Application) -> None:
    add_newsletter_readers(app)
    charter = write(app)
    seen = app.service(ChartersService).charters()[0].version
    with other_workstation(app) as colleague:
        write(colleague, charter)

    with pytest.raises(StaleRecordError):
        write(app, charter, version=seen, text="Autre chose.")


def test_signatories_are_counted_as_they_were_on_a_day(app: Application) -> None:
    charters = app.service(ChartersService)
    ids = add_newsletter_readers(app)
    charter = write(app)
    sign(app, charter, ids[WOMAN], signed_on=date(2026, 3, 1))
    sign(app, charter, ids[MAN], signed_on=date(2026, 9, 1))
    resign_member(app, ids[MAN], date(2026, 12, 1))
    write(app, charter)

    days = (date(2025, 12, 31), date(2026, 6, 1), date(2026, 10, 1), date(2026, 12, 31), SECOND)
    assert [[signatory.name for signatory in charters.signatories(on)] for on in days] == [
        [],
        [WOMAN],
        [WOMAN, MAN],
        [WOMAN],
        [],
    ]
    assert MAN not in [line.name for line in charters.detail(charter).to_ask]


def test_a_member_who_withdrew_is_neither_published_nor_asked_and_may_sign_again(app: Application) -> None:
    charters = app.service(ChartersService)
    ids = add_newsletter_readers(app)
    charter = write(app)
    charters.withdraw(
        WithdrawSignature(id=sign(app, charter, ids[WOMAN], is_public=True), withdrawn_on=date(2027, 3, 1))
    )
    line = load_lines_by_name(app, charter)[WOMAN]
    assert line.commitment == SignatureStatus.WITHDRAWN
    assert not line.is_published
    assert not line.is_to_ask

    # No signature may be dated before the withdrawal, nor may the withdrawn one be moved after it.
    with pytest.raises(ValidationError, match="plus ancienne"):
        charters.record_signatures(RecordSignatures(pledge_id=charter, line_ids=(ids[WOMAN],), signed_on=SECOND))
    with pytest.raises(ValidationError, match="signature antérieure"):
        sign(app, charter, ids[WOMAN], id=line.signatures[0].id, signed_on=TODAY)

    sign(app, charter, ids[WOMAN], signed_on=TODAY)
    assert [(line.commitment, len(line.signatures)) for _text, line in charters.party_charters(ids[WOMAN])] == [
        ("signed", 2)
    ]


def test_invalid_charter_actions_are_refused_on_the_right_field_and_write_nothing(app: Application) -> None:
    ids = add_newsletter_readers(app)
    charter = write(app)
    signature_id = sign(app, charter, ids[WOMAN])
    later = TODAY + timedelta(days=1)
    charters = app.service(ChartersService)
    signed_today = {"pledge_id": charter, "signed_on": TODAY}

    # Each case gives the field in error ("" for none), a part of the message, and the action.
    cases: list[tuple[str, str, Callable[[], object]]] = [
        ("title", "titre", lambda: write(app, title=" ")),
        ("text", "dépasse", lambda: write(app, text="x" * 20_001)),
        ("dated_on", "dans le futur", lambda: write(app, dated_on=later)),
        ("dated_on", "plus ancienne", lambda: write(app, charter, dated_on=date(2025, 1, 1))),
        ("dated_on", "plus récente", lambda: write(app, charter, dated_on=TODAY, is_correction=True)),
        ("text", "Conserver les signatures", lambda: write(app, charter, text=" Nous payons  à temps.")),
        ("kind", "type d’un texte déjà signé", lambda: write(app, charter, kind=CharterKind.MANIFESTO)),
        ("name", "déjà signé", lambda: sign(app, charter, ids[WOMAN], signed_on=TODAY)),
        ("name", "déjà signé", lambda: sign(app, charter, name="SAS Abeille-Data")),
        ("name", "pas adhérent", lambda: sign(app, charter, name="Club du Port")),
        ("name", "pas adhérent", lambda: sign(app, charter, ids[CANDIDATE])),
        ("name", "Saisissez le nom", lambda: sign(app, charter)),
        ("number", "pas de version 2", lambda: sign(app, charter, ids[MAN], number=2)),
        ("signed_on", "dans le futur", lambda: sign(app, charter, ids[MAN], signed_on=later)),
        ("signed_on", "signée avant", lambda: sign(app, charter, ids[MAN], signed_on=date(2025, 1, 1))),
        ("is_signer_public", "cochez aussi", lambda: sign(app, charter, ids[MAN], is_signer_public=True)),
        (
            "withdrawn_on",
            "retirée avant",
            lambda: charters.withdraw(WithdrawSignature(id=signature_id, withdrawn_on=FIRST)),
        ),
        (
            "withdrawn_on",
            "dans le futur",
            lambda: charters.withdraw(WithdrawSignature(id=signature_id, withdrawn_on=later)),
        ),
        (
            "made_on",
            "dans le futur",
            lambda: charters.record_approach(
                RecordLobbyingApproach(pledge_id=charter, made_on=later, made_by="A", official="B")
            ),
        ),
        (
            "",
            "déjà tous signé",
            lambda: charters.record_signatures(RecordSignatures(line_ids=(ids[WOMAN],), **signed_today)),
        ),
        (
            "",
            "pas un adhérent actuel",
            lambda: charters.record_signatures(RecordSignatures(line_ids=(ids[MAN], ids[CANDIDATE]), **signed_today)),
        ),
        ("", "être supprimée", lambda: charters.remove_edition(charter)),
        ("", "Aucun signataire", lambda: app.service(CharterDocumentsService).write_poster(charter, io.BytesIO())),
        (
            "",
            "Enregistrez d’abord",
            lambda: app.service(CharterDocumentsService).write_certificates(charter, io.BytesIO(), [ids[MAN]]),
        ),
        (
            "",
            "se termine par",
            lambda: app.service(CharterDocumentsService).export_for_website(charter, Path("liste.exe")),
        ),
    ]

    before = app.history(limit=1)
    for field, message, action in cases:
        with pytest.raises(UserError) as refused:
            action()
        assert message in collapse_spaces(str(refused.value.errors[field] if field else refused.value))  # type: ignore[attr-defined]
    assert app.history(limit=1) == before


def test_an_unsigned_version_can_be_removed_and_removing_the_last_deletes_the_charter(app: Application) -> None:
    charters = app.service(ChartersService)
    add_newsletter_readers(app)
    charter = write(app, write(app))

    charters.remove_edition(charter)
    assert charters.charters()[0].edition.number == 1

    charters.remove_edition(charter)
    assert charters.charters() == ()


def test_a_non_member_who_signs_a_manifesto_is_asked_again_and_keeps_her_signatures_on_joining(
    app: Application,
) -> None:
    charters = app.service(ChartersService)
    add_newsletter_readers(app)
    manifesto = write(app, kind=CharterKind.MANIFESTO)
    sign(app, manifesto, name="Club du Port", email="bureau@port.example", signer="Maëlle Roche")
    write(app, manifesto, kind=CharterKind.MANIFESTO)

    letters = app.service(CharterDocumentsService).build_requests(manifesto)
    club = next(addressee for addressee in letters.addressees if addressee.name == "Club du Port")
    text = str(letters.build_letter(club, by_email=True).parts)
    assert club.email == "bureau@port.example"
    assert "vous avez signé" in text
    assert "adhérent" not in text

    charters.record_signatures(RecordSignatures(pledge_id=manifesto, line_ids=(club.party_id,), signed_on=TODAY))
    assert collapse_spaces(format_signature_rate(charters.detail(manifesto))) == "1 signataire (adhérents : 0)"

    joined = app.members.add_member(AddMember(category_id=1, name="Club du Port SAS"))
    assert [(line.id, len(line.signatures)) for line in charters.detail(manifesto).signatories] == [(joined, 2)]
    assert charters.party_charters(joined)[0][1].is_signatory


def test_a_person_signs_a_manifesto_with_express_consent_and_can_be_erased(app: Application, tmp_path: Path) -> None:
    """Test rule NET-43."""
    charters = app.service(ChartersService)
    add_newsletter_readers(app)
    manifesto = write(app, kind=CharterKind.MANIFESTO)
    person_fields = {"name": "Ysaline Quervel", "is_person": True, "email": "yq@ailleurs.example"}
    with pytest.raises(ValidationError) as refused:
        sign(app, manifesto, **person_fields)
    assert "opinion" in str(refused.value.errors["has_consented"])

    proof = tmp_path / "feuille.txt"
    proof.write_text("Signé : Ysaline Quervel", encoding="utf-8")
    charters.attach_proof(sign(app, manifesto, **person_fields, has_consented=True), proof)
    (line,) = charters.detail(manifesto).signatories
    assert charters.load_attachment(line.signatures[0].digest or "") == ("feuille.txt", proof.read_bytes())
    assert charters.signatories(TODAY) == (), "the report counts organisations"

    assert find_values_in_tables(app, ("Quervel", "yq@ailleurs"))
    app.anonymise([find_person(app, "Ysaline Quervel").id])
    assert not find_values_in_tables(app, ("Quervel", "yq@ailleurs"))


def test_the_erasure_preview_lists_the_proof_of_another_signatory_by_its_file_name(
    app: Application, tmp_path: Path
) -> None:
    add_newsletter_readers(app)
    manifesto = write(app, kind=CharterKind.MANIFESTO)
    sign(app, manifesto, name="Ysaline Quervel", is_person=True, has_consented=True)
    proof = tmp_path / "feuille.txt"
    proof.write_text("Témoin : Ysaline Quervel", encoding="utf-8")
    app.service(ChartersService).attach_proof(sign(app, manifesto, name="SARL Brume"), proof)

    (title,) = app.privacy.plan_erasure([find_person(app, "Ysaline Quervel").id]).documents

    assert title.startswith("feuille.txt · ")


def test_poster_and_website_list_only_the_names_allowed_for_publication(app: Application, tmp_path: Path) -> None:
    """Test rule NET-43, and that names are sorted without their legal form."""
    ids = add_newsletter_readers(app)
    text = write(app, is_open=True)
    sign(app, text, ids[WOMAN], signer="Claire Aubert", capacity="gérante", is_public=True, is_signer_public=True)
    sign(app, text, ids[MAN], signer="Hugo Odin", is_public=True)
    sign(app, text, ids[PAPER], signer="Paul Orme")
    sign(app, text, name="SARL Brume <script>", email="secret@brume.example", is_public=True)

    outputs = {"wall": read_pdf_text(app.service(CharterDocumentsService).write_poster, text)}
    for ending in ("html", "json", "csv"):
        file = tmp_path / f"site.{ending}"
        assert app.service(CharterDocumentsService).export_for_website(text, file) == 3
        outputs[ending] = collapse_spaces(file.read_text(encoding="utf-8-sig"))

    for output in outputs.values():
        assert (
            output.index(WOMAN) < output.index("Claire Aubert, gérante") < output.index("Brume") < output.index("Écume")
        )
        assert not [hidden for hidden in ("Odin", "Orme", "secret@") if hidden in output]
    assert "<script>" not in outputs["html"]
    assert json.loads(outputs["json"])["count"] == 4
    assert all(
        phrase in outputs["wall"] for phrase in ("Version 1 du 10 janvier 2026", "4 signataires", "ne figure pas")
    )

    # A signatory's certificate names the organisation and who signed for it.
    certificate_text = read_pdf_text(app.service(CharterDocumentsService).write_certificates, text, [ids[WOMAN]])
    assert f"{WOMAN} a signé le 15 janvier 2027" in certificate_text
    assert "signé par Claire Aubert, gérante" in certificate_text


def test_a_poster_of_400_signatories_prints_each_name_once(app: Application) -> None:
    charters = app.service(ChartersService)
    add_newsletter_readers(app)
    names = [f"Compagnie {rank:03} {'des ateliers réunis ' * (rank % 3)}".strip() for rank in range(400)]
    app.members.add_members_in_bulk([NewMemberData(category_id=1, name=name) for name in names])
    charter = write(app)
    ids = tuple(line.id for line in charters.detail(charter).lines)
    charters.record_signatures(RecordSignatures(pledge_id=charter, line_ids=ids, signed_on=TODAY, is_public=True))

    poster = read_pdf_text(app.service(CharterDocumentsService).write_poster, charter)
    assert [poster.count(name[: len("Compagnie 000")]) for name in names] == [1] * 400


def test_the_hatvp_threshold_is_near_at_eight_approaches_and_passed_at_eleven(app: Application) -> None:
    """Test rule NET-44."""
    charters = app.service(ChartersService)
    add_newsletter_readers(app)
    manifesto = write(app, kind=CharterKind.MANIFESTO)
    seen = []
    for rank in range(11):
        last = charters.record_approach(
            RecordLobbyingApproach(pledge_id=manifesto, made_on=TODAY, made_by="Léa", official=str(rank))
        )
        lobbying = charters.lobbying()
        seen.append((lobbying.is_near_limit, lobbying.is_over_limit))
    assert seen == [(False, False)] * 7 + [(True, False)] * 3 + [(True, True)]
    assert lobbying.declare_by == date(2028, 3, 31)

    charters.remove_approach(last)
    assert not charters.lobbying().is_over_limit


def test_consent_withdrawn_in_the_member_record_ends_the_publication_of_an_earlier_signature(app: Application) -> None:
    ids = add_newsletter_readers(app)
    text = write(app)
    early = sign(app, text, ids[WOMAN], is_public=True)
    sign(app, text, ids[MAN], is_public=True)
    with app.store.write("Sample") as unit:
        for name, day in ((WOMAN, TODAY), (MAN, FIRST)):
            unit.session.execute(delete(Consent).filter_by(party_id=ids[name], purpose=Purpose.PUBLICATION))
            unit.add(Consent(party_id=ids[name], purpose=Purpose.PUBLICATION, given_on=FIRST, withdrawn_on=day))

    detail = app.service(ChartersService).detail(text)
    assert [line.name for line in detail.published] == [MAN]
    assert len(detail.signatories) == 2

    with pytest.raises(ValidationError) as refused:
        sign(app, text, ids[WOMAN], id=early, is_public=True)
    assert set(refused.value.errors) == {"is_public"}
