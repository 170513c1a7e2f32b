"""Test that the contact details of whoever paid do not replace those of the member."""

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import MemberImportAction
from secretariat.features.members.models import Party
from tests.helpers import member_imports
from tests.helpers.services.online_club import Club

MEMBERS = "Nom;Prénom;E-mail;Téléphone;Adresse;Code postal;Ville\nLacroix;Annie;{}\n"
OWN = "annie@example.org;0601020304;3 rue Haute;69001;Lyon"
ORDERS = (
    "Référence commande;Date de la commande;Nom adhérent;Prénom adhérent;Tarif;Montant tarif;Nom payeur;Prénom payeur;"
    "Email payeur;Téléphone payeur;Adresse payeur;Code postal payeur;Ville payeur\n"
    "51010;16/09/2026;Lacroix;Annie;Adulte;120,00;Lacroix;{};payeur@example.org;0605060708;8 rue Basse;75001;Paris\n"
)
OWN_DETAILS = ("annie@example.org", "+33601020304", "3 rue Haute", "Lyon")
PAYER_DETAILS = ("payeur@example.org", "+33605060708", "8 rue Basse", "Paris")


@pytest.mark.parametrize(
    ("stored", "payer", "expected"),
    [(OWN, "Michel", OWN_DETAILS), (OWN, "Annie", PAYER_DETAILS), (";;;;", "Michel", PAYER_DETAILS)],
    ids=["other payer", "herself", "empty record"],
)
def test_payer_details_replace_only_those_of_the_payer(
    app: Application, stored: str, payer: str, expected: tuple[str, ...]
) -> None:
    club = Club(app)
    members = app.imports.read_source(MEMBERS.format(stored).encode())
    member_imports.run(app, ImportMembers(source=members, mapping=members.mapping))

    orders = app.imports.read_source(ORDERS.format(payer).encode())
    member_imports.run(app, ImportMembers(source=orders, mapping=orders.mapping, choices={2: MemberImportAction.MERGE}))

    with app.store.read() as unit:
        annie = unit.session.scalars(select(Party).filter_by(first_name="Annie")).one()
        assert (annie.email, annie.mobile or annie.phone, annie.street, annie.city) == expected
    assert club.dues() == {"Annie": (120, 120)}
