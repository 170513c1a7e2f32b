"""Test that a tax receipt is signed by an office, and keeps its names and images once issued."""

import hashlib
import io
import json
from contextlib import closing
from datetime import date

import pytest
from PIL import Image

from secretariat.application import Application
from secretariat.db.store import Store
from secretariat.features.association.signers import select_signers
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.gifts.commands import IssueTaxReceipt
from secretariat.features.gifts.declaration_queries import load_entitlement
from secretariat.features.gifts.rules import TaxReceiptError
from secretariat.features.gifts.service import GiftsService
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.gifts import ADDRESS, DONOR, confirm_entitlement, give, issue, set_signature_image
from tests.helpers.services.office_elections import Club
from tests.helpers.version_1_2_0 import restore_dump, unpack_file


@pytest.fixture
def club(app):
    club = Club(app)
    club.name_first_officers()
    confirm_entitlement(app)
    return club


def load_printed_signatories(app, receipt_id):
    letters = app.service(GiftsService).prepare_receipts([receipt_id])
    return letters.build_letter(letters.addressees[0], by_email=False).signatories


def list_signers(app, receipt_id):
    return [(signatory.name, signatory.role) for signatory in load_printed_signatories(app, receipt_id)]


def test_the_successor_signs_the_next_receipts_and_issued_ones_keep_their_name_and_image(app, club):
    set_signature_image(app, "Alice Zola", "navy")
    first_id = issue(app, give(app, "20"))
    (issued,) = load_printed_signatories(app, first_id)
    assert (issued.name, issued.role, bool(issued.image)) == ("Alice Zola", "Présidente", True)

    set_signature_image(app, "Alice Zola", "red")
    club.elect((Office.PRESIDENT, club.etienne))
    (successor,) = load_printed_signatories(app, issue(app, give(app, "30")))

    assert (successor.name, successor.role, successor.image) == ("Étienne Abeille", "Président", None)
    assert load_printed_signatories(app, first_id) == (issued,)


def test_receipts_can_be_signed_by_another_office_than_the_letters(app, club):
    confirm_entitlement(app, "treasurer")

    assert list_signers(app, issue(app, give(app, "20"))) == [("Bruno Caron", "Trésorier et secrétaire")]


def test_co_presidents_both_sign_and_the_receipt_stays_on_paper_while_one_has_no_image(app):
    club = Club(app)
    officers = ((Office.CO_PRESIDENT, club.alice), (Office.CO_PRESIDENT, club.bruno))
    enter_officers(app, officers)
    confirm_entitlement(app)
    set_signature_image(app, "Alice Zola", "navy")

    receipt_id = issue(app, give(app, "20"), email="od@ailleurs.example")

    assert [name for name, _title in list_signers(app, receipt_id)] == ["Bruno Caron", "Alice Zola"]
    assert app.service(GiftsService).prepare_receipts([receipt_id]).addressees[0].email == ""


def test_a_vacant_office_issues_no_receipt_until_somebody_is_chosen(app, club):
    app.members.change_state(ChangeState(party_id=club.alice, state=State.DECEASED, since=app.today))
    gifts = app.service(GiftsService)
    command = IssueTaxReceipt(gift_keys=((give(app, "20"), app.today),), name=DONOR, **ADDRESS)

    with pytest.raises(TaxReceiptError, match="Personne n’occupe"):
        gifts.issue_receipt(command)

    assert list_signers(app, gifts.issue_receipt(command, "treasurer"))[0][0] == "Bruno Caron"


@pytest.mark.upgrade
@pytest.mark.parametrize(
    ("title", "signs_next"), [("La présidente", "president"), ("Trésorière", "treasurer"), ("Directrice", "president")]
)
def test_the_upgrade_reads_the_office_from_the_title_or_the_mandate_and_receipts_keep_their_image(
    tmp_path, title, signs_next
):
    buffer = io.BytesIO()
    Image.new("RGB", (180, 60), "navy").save(buffer, "PNG")
    image = buffer.getvalue()
    digest = hashlib.sha256(image).hexdigest()
    issuer = dict.fromkeys(("name", "address", "city", "identifier", "purpose", "quality"), "Club")
    issuer |= {"signatory_name": "HELENE BARREAU", "signatory_title": title}
    file = unpack_file(
        "club",
        tmp_path,
        "INSERT INTO attachment (digest, file_name, media_type, size, content)"
        f" VALUES ('{digest}', 'signature.png', 'image/png', {len(image)}, x'{image.hex()}')",
        f"UPDATE signatory SET signature_digest = '{digest}'",
        "INSERT INTO tax_entitlement (version, is_confirmed, quality, decree, signatory_name, signatory_title)"
        f" VALUES (1, 1, 'general_interest', '', 'HELENE BARREAU', '{title}')",
        "INSERT INTO tax_receipt (id, version, number, issued_on, amount, name, is_company, legal_form, siren, street,"
        " postcode, city, country, email, issuer, cancel_reason) VALUES (1, 1, 'RF-2026-0001', '2026-10-01', 2000,"
        f" 'Paul Huet', 0, '', '', '1 rue Haute', '79000', 'Niort', 'FR', '', '{json.dumps(issuer)}', '')",
    )

    with closing(Application(Store.open(file))) as app:
        gifts = app.service(GiftsService)
        (signatory,) = gifts.prepare_receipts([1]).issued_signatories[1]

        assert (signatory.name, signatory.role, signatory.image) == ("HELENE BARREAU", title, image)
        with app.store.read() as unit:
            signed_by = load_entitlement(unit.session, date(2027, 1, 1)).signed_by
        assert signed_by == signs_next


def test_a_receipt_issued_without_an_image_never_gains_one(app, club):
    receipt_id = issue(app, give(app, "20"))
    set_signature_image(app, "Alice Zola")

    assert [signatory.image for signatory in load_printed_signatories(app, receipt_id)] == [None]


@pytest.mark.upgrade
@pytest.mark.parametrize("is_on_server", [False, pytest.param(True, marks=pytest.mark.postgresql)])
def test_the_upgrade_keeps_a_director_who_signed_only_the_receipts(tmp_path, request, is_on_server):
    issuer = dict.fromkeys(("name", "address", "city", "identifier", "purpose", "quality"), "Club")
    issuer |= {"signatory_name": "Zoé Quillec", "signatory_title": "Directrice"}
    statements = (
        "INSERT INTO tax_entitlement (version, is_confirmed, quality, decree, signatory_name, signatory_title)"
        " VALUES (1, true, 'general_interest', '', 'Zoé Quillec', 'Directrice')",
        "INSERT INTO tax_receipt (id, version, number, issued_on, amount, name, is_company, legal_form, siren, street,"
        " postcode, city, country, email, issuer, cancel_reason) VALUES (900, 1, 'RF-2026-0900', '2026-10-01', 2000,"
        f" 'Paul Huet', false, '', '', '1 rue Haute', '79000', 'Niort', 'FR', '', '{json.dumps(issuer)}', '')",
    )
    if is_on_server:
        target = restore_dump(request.getfixturevalue("server"), *statements)
    else:
        target = unpack_file("club", tmp_path, *statements)

    with closing(Application(Store.open(target))) as app:
        gifts = app.service(GiftsService)
        (issued,) = gifts.prepare_receipts([900]).issued_signatories[900]
        with app.store.read() as unit:
            entitlement = load_entitlement(unit.session, date(2027, 1, 1))
    (signer,) = select_signers(entitlement.signers, entitlement.signed_by)

    assert (issued.name, issued.role) == (signer.name, signer.title) == ("Zoé Quillec", "Directrice")
    assert not signer.is_usual
