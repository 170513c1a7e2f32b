"""Test the tax receipts of gifts that come from HelloAsso's list of payments."""

import pytest

from secretariat.application import Application
from secretariat.features.bank.service import BankService
from secretariat.features.gifts.rules import ReceiptNeed
from secretariat.features.gifts.service import GiftsService
from tests.helpers.services.bank_sample import accept_first_proposals
from tests.helpers.services.dues_sample import prepare
from tests.helpers.services.gifts import confirm_entitlement

pytestmark = pytest.mark.both_databases


@pytest.fixture
def gifts(app: Application) -> GiftsService:
    prepare(app)
    confirm_entitlement(app)
    return app.service(GiftsService)


def import_gift(app: Application, *, receipt: str = "", country: str = "FRA", company: str = "") -> None:
    content = (
        "Référence commande;Référence paiement;Montant total;Date du paiement;Statut du paiement;Nom payeur;"
        "Prénom payeur;Email payeur;Raison sociale;Campagne;Type de campagne;Numéro de reçu;Adresse payeur;"
        "Code Postal payeur;Ville payeur;Pays payeur\n"
        f"16001;70001;150,00;15/03/2027 10:00:00;Payé;Garnier;Odile;odile@example.org;{company};Soutenir le club;Don;"
        f"{receipt};8 rue des Tilleuls;79000;Niort;{country}\n"
    )
    bank = app.service(BankService)
    bank.import_file(content.encode(), file_name="paiements.csv")
    for row in bank.unmatched_lines():
        accept_first_proposals(app, row)


def test_a_gift_receipted_by_helloasso_needs_no_receipt_and_is_declared(app: Application, gifts: GiftsService) -> None:
    import_gift(app, receipt="000012")

    book = gifts.book()
    assert book.donors[0].pending == ()
    assert book.gifts[0].receipt_numbers == "HelloAsso 000012"
    assert (book.declaration.count, book.declaration.total) == (1, 150)


def test_a_gift_that_turns_out_to_have_two_receipts_is_declared_once(app: Application, gifts: GiftsService) -> None:
    import_gift(app)
    gifts.issue_yearly_receipts(2027)

    import_gift(app, receipt="000012")

    book = gifts.book()
    assert book.gifts[0].receipt_numbers == "RF-2027-0001, HelloAsso 000012"
    assert (book.declaration.count, book.declaration.total) == (1, 150)


@pytest.mark.parametrize(("country", "ending"), [("FRA", ""), ("BEL", ", Belgique")])
def test_a_receipt_takes_the_address_of_the_online_payer(
    app: Application, gifts: GiftsService, country: str, ending: str
) -> None:
    import_gift(app, country=country)

    gifts.issue_yearly_receipts(2027)

    assert gifts.receipts()[0].donor.address == f"8 rue des Tilleuls, 79000 Niort{ending}"


def test_the_gift_of_a_company_is_not_ready_for_a_personal_receipt(app: Application, gifts: GiftsService) -> None:
    import_gift(app, company="Tilleuls SARL")

    assert gifts.book().gifts[0].need is ReceiptNeed.DETAILS
