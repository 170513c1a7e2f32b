"""Test what certificates say of one person, her household and their payments."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import NotFoundError
from secretariat.features.dues.commands import CancelPayment, SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.rules.kinds import PaymentMethod, PaymentReversal
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers import member_imports
from tests.helpers.account_statements import lower_due
from tests.helpers.due_shares import LicenceClub
from tests.helpers.dues_status import reason_text
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import addressee, read_letter_texts
from tests.helpers.services.siblings import Siblings


def read_exclusion(letters: Correspondence, party_id: int) -> str:
    reason = addressee(letters, party_id).exclusion_reason
    return flat(reason_text(reason)) if reason else ""


def read_certificate(app: Application, party_id: int) -> str:
    return read_letter_texts(app.dues_letters.prepare_certificates(2026, [party_id]), party_id)[0]


@pytest.mark.both_databases
def test_a_childs_certificate_gives_her_lines_and_the_households_payments(app: Application) -> None:
    club = LicenceClub(app)
    lou, mia = club.add_sisters()
    club.pay(lou, 270, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 8, 10))
    club.pay(mia, 350)
    text = read_certificate(app, mia)

    assert read_exclusion(app.dues_letters.prepare_certificates(2026), mia) == ""
    assert "Mia Marin Jazz 300,00 € Mia Marin Licence 50,00 € Total 350,00 €" in text
    assert "séparément : 20,00 € pour « Adhésion (Base) »" in text
    assert "Paiements de la famille" in text
    assert "par chèque, à encaisser" in text
    assert "10/08/2027" in text
    assert "Total 620,00 €" in text
    assert not [word for word in ("Lou", "Éveil", "Payé par") if word in text]


def test_a_held_cheque_is_certified_only_for_what_is_still_owed(app: Application) -> None:
    club = LicenceClub(app)
    lou, mia = club.add_sisters()
    club.pay(lou, 270, method=PaymentMethod.CHEQUE, deposit_from=date(2027, 8, 10))
    club.pay(mia, 400, is_another=True)
    assert "Total 620,00 €" in read_certificate(app, mia)


def test_a_familys_certificates_add_up_to_no_more_than_it_paid(app: Application) -> None:
    club = LicenceClub(app)
    lou, mia = club.add_sisters()
    club.pay(lou, 120)
    text = read_certificate(app, mia)
    assert "Il reste 500,00 € à payer" in text
    assert "à jour" not in text

    # With the due lowered to what was paid, the sisters' certificates share that amount.
    club.set_amount(lou, 120)
    assert "Total 50,00 €" in read_certificate(app, lou)
    assert "Total 70,00 €" in read_certificate(app, mia)


def test_a_former_member_gets_a_certificate_only_when_chosen_and_in_the_past_tense(app: Application) -> None:
    club = LicenceClub(app)
    bea = club.add("Bea Noel", joined_on=date(2026, 9, 5))
    club.pay(bea, 20)
    app.members.change_state(
        ChangeState(
            party_id=bea, state=State.EXCLUDED, since=date(2026, 12, 15), decided_by="Le conseil", reason="Motif"
        )
    )

    assert "15 décembre 2026" in read_exclusion(app.dues_letters.prepare_certificates(2026), bea)
    assert read_exclusion(app.dues_letters.prepare_certificates(2026, [bea]), bea) == ""
    text = read_certificate(app, bea)
    assert "a été membre de l’association Chorale La Clé des Champs jusqu’au 15 décembre 2026" in text


def test_a_certificate_dates_an_imported_payment_only_if_the_list_did(app: Application, tmp_path: Path) -> None:
    LicenceClub(app)
    path = tmp_path / "liste.csv"
    lines = [
        "Nom;Prénom;Tarif;Payé;Mode de paiement;Date de paiement",
        "Noel;Bea;Base;20;chèque;",
        "Ozan;Cyril;Base;20;chèque;06/09/2026",
    ]
    path.write_text("\n".join(lines), encoding="utf-8")
    member_imports.import_file(app, path, records_dues=True)
    bea, cyril = app.dues.season_list().rows

    assert "a été réglée par chèque." in read_certificate(app, bea.id)
    assert "a été réglée le 6 septembre 2026 par chèque." in read_certificate(app, cyril.id)


def test_a_certificate_for_a_season_without_a_due_is_refused(app: Application) -> None:
    bea = LicenceClub(app).add("Bea Noel")
    with pytest.raises(NotFoundError, match="2027-2028"):
        app.dues_letters.prepare_certificates(2027, [bea])


def test_a_certificate_shows_a_stopped_class_and_a_partly_refunded_cheque(app: Application) -> None:
    club = LicenceClub(app)
    _lou, mia = club.add_sisters()
    club.pay(mia, 620, method=PaymentMethod.CHEQUE)
    stop = EnrolmentEdit(removed_ids=frozenset({club.activity_ids["Jazz"]}))
    app.dues.save_enrolment(
        SaveEnrolment(
            party_ids=(mia,),
            year=2026,
            edit=stop,
            lowerings=dict.fromkeys(stop.removed_ids, Decimal(200)),
            refund_method=PaymentMethod.CASH,
        )
    )

    text = read_certificate(app, mia)

    assert "Jazz (une partie de la saison) 100,00 €" in text
    assert "par chèque 01/06/2027 620,00 € Remboursement en espèces 01/06/2027 −200,00 €" in text
    assert "Montant net reçu 420,00 €" in text


def test_a_certificate_says_what_was_paid_refunded_and_kept_of_a_single_payment(app: Application) -> None:
    club = LicenceClub(app)
    bea = club.add("Bea Noel")
    club.pay(bea, 20, method=PaymentMethod.CHEQUE)
    lower_due(app, bea, 5)

    text = read_certificate(app, bea)

    assert "par chèque 01/06/2027 20,00 € Remboursement par virement 01/06/2027 −15,00 €" in text
    assert "Montant net reçu 5,00 €" in text
    assert "a été réglée" not in text


@pytest.mark.both_databases
@pytest.mark.parametrize("is_cancelled", [False, True])
def test_a_payment_refunded_in_full_stays_on_the_certificate_of_a_chosen_member(
    app: Application, is_cancelled: bool
) -> None:
    club = LicenceClub(app)
    bea = club.add("Bea Noel")
    club.pay(bea, 20, method=PaymentMethod.TRANSFER)
    if is_cancelled:
        (row,) = app.dues.payments()
        refund = CancelPayment(id=row.id, version=row.version, reason="Motif", ending=PaymentReversal.REFUNDED)
        app.dues.cancel_payment(refund)
    lower_due(app, bea, 0)

    text = read_certificate(app, bea)

    assert "par virement 01/06/2027 20,00 € Remboursement par virement 01/06/2027 −20,00 €" in text
    assert "Montant net reçu 0,00 €" in text
    assert not app.dues_letters.prepare_certificates(2026).addressees


def test_a_certificate_leaves_out_the_refund_of_a_sisters_due(app: Application) -> None:
    club = Siblings(app)
    club.pay(club.leo, 166, 166)
    lower_due(app, club.manon, 100)

    assert "Remboursement" not in read_certificate(app, club.leo)
    assert "(sur 332,00 €) 19/09/2026 166,00 € Remboursement" in read_certificate(app, club.manon)
