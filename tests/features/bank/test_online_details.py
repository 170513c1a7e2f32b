"""Test the details that HelloAsso's list of payments gives besides the amounts."""

from collections import Counter
from datetime import date

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.bank.rules.proposals import MatchProof
from secretariat.features.bank.service import BankService
from secretariat.features.ledger.bank_models import BankLine, RefusedPayment
from tests.helpers.services.bank_sample import import_bank_lines

HEADER = (
    "Référence commande;Référence paiement;Montant total;Date du paiement;Statut du paiement;Date du versement;"
    "Nom payeur;Prénom payeur;Email payeur;Campagne;Type de campagne;Code Promo;Montant du code promo;"
    "Numéro de reçu;Adresse payeur;Code Postal payeur;Ville payeur;Pays payeur"
)


def build_gift(number: int, amount: int, day: str, *, status: str = "Payé", payout: str = "") -> str:
    return (
        f"1600{number};7000{number};{amount},00;{day} 10:00:00;{status};{payout};Garnier;Odile;odile@example.org;"
        "Soutenir le club;Don;AMI;5,00;000012;8 rue des Tilleuls;79000;Niort;FRA"
    )


def import_payments(app: Application, *lines: str) -> None:
    app.service(BankService).import_file("\n".join((HEADER, *lines, "")).encode(), file_name="paiements.csv")


def test_a_line_keeps_its_details_and_learns_its_payout_from_a_later_export(app: Application) -> None:
    # The last export is an older one again: it must not erase the date of the payout.
    for payout in ("", "10/02/2026", ""):
        import_payments(app, build_gift(1, 20, "15/01/2026", payout=payout))

    with app.store.read() as unit:
        line = unit.session.scalars(select(BankLine)).one()
        assert (line.street, line.postal_code, line.city, line.country) == (
            "8 rue des Tilleuls",
            "79000",
            "Niort",
            "FRA",
        )
        assert (line.receipt_number, line.promo_code, line.promo_amount) == ("000012", "AMI", 5)
        assert line.paid_out_on == date(2026, 2, 10)


def test_a_refused_payment_is_kept_once_until_it_is_paid(app: Application) -> None:
    for status, expected in (("Refusé", [20]), ("Refusé", [20]), ("Payé", []), ("Refusé", [])):
        import_payments(app, build_gift(1, 20, "15/01/2026", status=status))

        with app.store.read() as unit:
            assert unit.session.scalars(select(RefusedPayment.amount)).all() == expected


def test_gifts_and_payouts_are_certain_even_if_payments_are_paid_out_in_another_order(app: Application) -> None:
    import_payments(
        app,
        build_gift(1, 20, "15/01/2026", payout="10/02/2026"),
        build_gift(2, 35, "16/01/2026", payout="10/06/2026"),
        build_gift(3, 50, "17/01/2026", payout="10/02/2026"),
    )
    rows = import_bank_lines(app, "13/02/2026;VIR HELLOASSO;;70,00", "13/06/2026;VIR HELLOASSO;;35,00")

    assert [row.proposals[0].proof for row in rows if row.proposals[0].is_certain] == ["gift"] * 3 + ["payout"] * 2


def test_amounts_that_rise_by_the_promotion_code_are_not_read_as_balances(app: Application) -> None:
    amounts = [10, 15, 20, 25]

    import_payments(app, *(build_gift(amount, amount, f"{amount}/01/2026") for amount in amounts))

    assert [row.line.amount for row in app.service(BankService).unmatched_lines()] == amounts


@pytest.mark.gate
def test_every_monthly_payout_of_four_years_is_certain(app: Application) -> None:
    days = [date(2022 + month // 12, month % 12 + 1, 10) for month in range(47)]
    gifts = []
    payouts = dict.fromkeys(days[1:], 0)
    for number in range(322):
        month, rank = divmod(number, 7)
        amount = 10 + number % 5 * 5
        # One gift of each month is paid out two months after the others.
        paid_out_on = days[min(month + (3 if rank == 3 else 1), 46)]
        payouts[paid_out_on] += amount
        gifts.append(build_gift(number, amount, f"{12 + rank}/{days[month]:%m/%Y}", payout=f"{paid_out_on:%d/%m/%Y}"))

    import_payments(app, *gifts)
    rows = import_bank_lines(app, *(f"13/{day:%m/%Y};VIR HELLOASSO;;{total},00" for day, total in payouts.items()))

    proofs = Counter(row.proposals[0].proof for row in rows if row.proposals[0].is_certain)
    assert proofs == {MatchProof.GIFT: 322, MatchProof.PAYOUT: 46}


def test_a_report_of_till_sales_is_refused(app: Application) -> None:
    sales = (
        "Date,Type,Réf. transaction,Moyen de paiement,Quantité,Description,SKU,Prix (TTC)\n"
        "10 oct. 2026 11:02,Vente,TAA2,Espèces,4,Crêpe,,10\n"
    )
    with pytest.raises(UserError, match="versements SumUp"):
        app.service(BankService).import_file(sales.encode(), file_name="ventes.csv")


def test_the_link_to_an_online_card_is_not_imported(app: Application) -> None:
    members = "Nom adhérent;Prénom adhérent;Carte d'adhérent\nRenaud;Alice;https://example.org/carte?id=1\n"
    assert app.imports.read_source(members.encode()).mapping.keys[2] == ""
