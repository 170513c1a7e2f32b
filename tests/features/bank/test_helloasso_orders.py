"""Test how HelloAsso orders become members, dues and payments, and how a later file refunds them."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.bank.rules.proposals import MatchKind
from secretariat.features.bank.service import BankService
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.member_import.commands import ImportMembers
from tests.helpers import member_imports
from tests.helpers.services.bank_sample import accept_first_proposals
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.services.headcounts import correct_headcount

pytestmark = pytest.mark.both_databases

ORDERS = """\
Référence commande;Montant total;Date du paiement;Statut du paiement;Versé;Nom payeur;Prénom payeur;Email payeur;\
Raison sociale;Campagne;Moyen de paiement
1;600,00;15/05/2027 10:12:00;Payé;Non;Martin;Luc;luc@ailleurs.example;Atelier Brume;Adhésion 2027;Carte bancaire
2;300,00;16/05/2027 11:00:00;Refusé;Non;Neuve;Anne;anne@sureau.example;Sureau SAS;Adhésion 2027;Carte bancaire
3;300,00;17/05/2027 11:00:00;Payé;Non;Neuve;Anne;anne@sureau.example;Sureau SAS;Adhésion 2027;Carte bancaire
4;300,00;18/05/2027 11:00:00;Payé;Non;Odin;Hugo;hugo@ecume.example;;Adhésion 2027;Carte bancaire
"""


@pytest.fixture
def orders(app: Application, tmp_path: Path) -> Path:
    prepare_with_dues(app)
    file = tmp_path / "paiements.csv"
    file.write_text(ORDERS, encoding="utf-8")
    app.service(BankService).import_file(file)
    return file


def import_unknown_payers(app: Application, orders: Path) -> None:
    payers = tuple(row.line.email for row in app.service(BankService).detail().accounts[0].unknown_payer_lines)
    source = app.imports.read_source(orders, payers=payers)
    report = member_imports.preview(app, source)
    assert [(line.line, line.name) for line in report.lines] == [(4, "Sureau SAS"), (5, "Hugo Odin")]
    member_imports.run(app, ImportMembers(source=source, mapping=source.mapping))


def test_a_firm_without_a_headcount_is_called_in_the_bracket_that_it_paid(app: Application, orders: Path) -> None:
    import_unknown_payers(app, orders)
    assert app.dues.payments() == (), "the money is the bank's to record"

    row = app.service(BankService).unmatched_lines()[1]
    assert row.proposals[0].shares[0].is_called
    assert not row.is_certain
    accept_first_proposals(app, row)
    (due,) = (row for row in app.dues.campaign_detail().rows if row.name == "Sureau SAS")
    assert (due.called, due.headcount, app.dues.payments()[0].credit) == (300, None, 0)

    # The firm's real headcount, entered later, moves the due to the next bracket.
    correct_headcount(app, due.party_id, 12)
    (due,) = app.dues.member_dues(due.party_id)
    assert (due.called, due.balance, due.headcount) == (600, 300, 12)


def test_an_order_is_not_imported_again_once_paid_out(app: Application, orders: Path) -> None:
    later = ORDERS.replace(";Non;", ";Oui;").replace("Adhésion 2027", "Adhésions")
    assert app.service(BankService).import_file(later.encode()).added_count == 0
    assert app.service(BankService).import_file(ORDERS.replace("\n4;", "\n5;").encode()).added_count == 1, (
        "another order"
    )


def test_a_known_order_marked_refunded_in_a_later_file_adds_one_refund_line(app: Application, orders: Path) -> None:
    accept_first_proposals(app, app.service(BankService).unmatched_lines()[0])
    later = ORDERS.replace("12:00;Payé", "12:00;Remboursé").replace("Refusé", "Remboursé").encode()
    assert app.service(BankService).import_file(later).added_count == 1
    assert app.service(BankService).import_file(later).added_count == 0, "the same file adds nothing again"

    (row,) = (row for row in app.service(BankService).unmatched_lines() if row.line.amount < 0)
    assert (row.line.amount, row.proposals[0].shares[0].kind) == (-600, MatchKind.REFUND)

    accept_first_proposals(app, row)
    assert [due.balance for due in app.dues.debts() if "Brume" in due.name] == [600]


def build_payment_export(campaign_type: str, *, extra_gift: int = 0, price: int = 600) -> bytes:
    """Return a HelloAsso export with one payment by Atelier Brume, which owes 600."""
    return (
        "Référence commande;Montant total;Date du paiement;Statut du paiement;Nom payeur;Prénom payeur;Email payeur;"
        "Raison sociale;Campagne;Type de campagne;Montant du tarif;Don supplémentaire\n"
        f"1;{price + extra_gift},00;15/05/2027 10:12:00;Payé;Martin;Luc;luc@ailleurs.example;"
        f"Atelier Brume;Voile;{campaign_type};{price},00;{extra_gift},00\n"
    ).encode()


@pytest.mark.parametrize(
    ("campaign_type", "category_key"),
    [("Billetterie", CategoryKey.EVENTS), ("Don", CategoryKey.GIFTS), ("Boutique", CategoryKey.SALES)],
)
def test_a_payment_of_another_type_than_membership_is_not_proposed_as_dues(
    app: Application, campaign_type: str, category_key: CategoryKey
) -> None:
    prepare_with_dues(app)
    app.service(BankService).import_file(build_payment_export(campaign_type))
    (row,) = app.service(BankService).unmatched_lines()
    assert [share.category_key for proposal in row.proposals for share in proposal.shares] == [category_key]
    assert not row.is_certain  # even a gift, since its payer owes that amount


@pytest.mark.parametrize(("extra_gift", "gift_shares"), [(0, []), (20, [(CategoryKey.GIFTS, 20)])])
def test_a_membership_payment_settles_dues_and_its_extra_gift_is_a_gift(
    app: Application, extra_gift: int, gift_shares: list[tuple[CategoryKey, int]]
) -> None:
    prepare_with_dues(app)
    app.service(BankService).import_file(build_payment_export("Adhésion", extra_gift=extra_gift))
    dues, *others = app.service(BankService).unmatched_lines()[0].proposals[0].shares
    assert (dues.kind, dues.amount, dues.left) == (MatchKind.PAYMENT, 600, 0)
    assert [(share.category_key, share.amount) for share in others] == gift_shares


def test_a_payment_imported_without_its_type_is_not_imported_twice(app: Application) -> None:
    prepare_with_dues(app)
    without_reference = (build_payment_export(kind).replace(b"\n1;", b"\n;") for kind in ("", "Don"))
    assert [app.service(BankService).import_file(export).added_count for export in without_reference] == [1, 0]


def test_an_extra_gift_is_not_dues_even_when_the_total_is_what_is_owed(app: Application) -> None:
    prepare_with_dues(app)
    app.service(BankService).import_file(build_payment_export("Adhésion", price=580, extra_gift=20))
    (row,) = app.service(BankService).unmatched_lines()
    assert [(share.category_key, share.amount) for share in row.proposals[0].shares] == [
        (None, 580),
        (CategoryKey.GIFTS, 20),
    ]

    accept_first_proposals(app, row)
    assert [due.balance for due in app.dues.debts() if "Brume" in due.name] == [20]


def test_a_firm_without_a_headcount_keeps_its_payment_as_credit_and_is_warned_only_of_the_headcount(
    app: Application,
) -> None:
    prepare_with_dues(app)
    members = (
        "Référence commande;Date de la commande;Statut de la commande;Raison sociale;Moyen de paiement;Montant tarif\n"
        "3;17/05/2027;Validé;Sureau SAS;Carte bancaire;300,00\n"
    )
    source = app.imports.read_source(members.encode())
    (line,) = member_imports.preview(app, source).lines

    member_imports.run(app, ImportMembers(source=source, mapping=replace(source.mapping, records_dues=True)))
    assert [payment.credit for payment in app.dues.payments()] == [300]
    assert line.warnings == ("Le nombre de salariés manque. Saisissez-le sur la fiche de l’adhérent.",)
