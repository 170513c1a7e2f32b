"""Test that every amount of an imported list is recorded, or named as left out with its line."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportReport
from tests.helpers import member_imports
from tests.helpers.services.online_club import Club
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_payments_list

HEADER = "Nom;Prénom;Montant payé;Date de paiement;Mode de paiement;N° chèque"
DAY = date(2026, 9, 9)
ORDER = SampleOrder(7001, DAY, "Anaïs Esnault", [OrderedMember("Anaïs Esnault", "Adulte", 120)])


@pytest.fixture
def club(app: Application) -> Club:
    return Club(app)


def import_lines(club: Club, *lines: str, header: str = HEADER) -> ImportReport:
    """Import a list without answering anything, after checking that the preview names the same amounts."""
    source = club.app.imports.read_source("\n".join((header, *lines, "")).encode())
    preview = member_imports.preview(club.app, source, takes_doubtful=False)
    report = member_imports.run(club.app, ImportMembers(source=source, mapping=source.mapping, takes_doubtful=False))
    assert preview.left_out == report.left_out
    return report


def list_left_out(report: ImportReport) -> list[tuple[int, Decimal | None]]:
    return [(amount.line, amount.amount) for amount in report.left_out]


def pay(club: Club, amount: int, method: PaymentMethod) -> None:
    party_id = club.add_adult("Anaïs", "Esnault")
    club.app.dues.record_payment(RecordPayment(party_id=party_id, amount=Decimal(amount), paid_on=DAY, method=method))


@pytest.mark.parametrize("day", ["09/09/2026", ""], ids=["dated", "undated"])
@pytest.mark.parametrize(
    "means",
    [("Espèces;", "Chèque;"), ("Chèque;", "Chèques vacances;"), ("Chèque;1234567", "Chèque;1234568")],
    ids=["cash", "voucher", "numbers"],
)
def test_equal_payments_by_different_means_are_both_recorded_once(club: Club, means: tuple[str, str], day: str) -> None:
    lines = [f"Esnault;Anaïs;30;{day};{cells}" for cells in means]
    for _attempt in range(2):
        report = import_lines(club, *lines)
        assert club.dues() == {"Anaïs": (120, 60)}
        assert [row.amount for row in club.app.dues.payments()] == [30, 30]
        assert not report.left_out


def test_line_that_repeats_a_payment_is_named_and_counts_as_a_warning(club: Club) -> None:
    report = import_lines(club, *["Esnault;Anaïs;30;09/09/2026;Espèces;"] * 2)

    assert club.dues() == {"Anaïs": (120, 30)}
    assert "1 paiement de 30,00 € n’est pas importé : ligne 3 (Anaïs Esnault, 30,00 €)." in [
        " ".join(text.split()) for text in report.problems()
    ]
    assert report.warnings
    assert report.count_left_out() == 1


def test_amounts_of_refused_and_undecided_lines_are_named_but_not_the_total(club: Club) -> None:
    import_lines(club, "Esnault;Anaïs;anais@example.org", header="Nom;Prénom;E-mail")
    report = import_lines(
        club,
        "Esnault;Anaïs;autre@example.org;120;09/09/2026",
        ";;;45;10/09/2026",
        "Roux;Léa;;80;11/09/2026",
        "Total;;;245;",
        header="Nom;Prénom;E-mail;Montant payé;Date de paiement",
    )

    assert list_left_out(report) == [(2, 120), (3, 45)]
    assert any("165,00" in text for text in report.problems())


def test_instalments_of_a_list_without_any_importable_line_are_named(club: Club) -> None:
    import_lines(club, "Esnault;Anaïs;anais@example.org", header="Nom;Prénom;E-mail")
    header = "Nom;Prénom;E-mail;Montant dû;Chèque 1;Chèque 2"
    report = import_lines(club, "Esnault;Anaïs;autre@example.org;120;70;50", header=header)
    assert list_left_out(report) == [(2, 70), (2, 50)]


def test_amount_with_a_remark_that_is_not_understood_is_named(club: Club) -> None:
    lines = ("Roux;Léa;120;120", "Blanc;Bruno;120;120", "Esnault;Anaïs;120;40 pour sa sœur", "Costa;Carla;120;doit 120")
    report = import_lines(club, *lines, header="Nom;Prénom;Montant dû;Montant payé")
    assert list_left_out(report) == [(4, 40)]


@pytest.mark.parametrize("cell", ["-20", "- 20,00 €", "−20"])
def test_negative_amount_is_named_and_is_no_payment(club: Club, cell: str) -> None:
    report = import_lines(club, "Esnault;Anaïs;120;09/09/2026;Chèque;", f"Esnault;Anaïs;{cell};09/10/2026;Virement;")

    assert [row.amount for row in club.app.dues.payments()] == [120]
    assert list_left_out(report) == [(3, -20)]


def test_earlier_years_are_named_without_failing_the_import(club: Club) -> None:
    report = import_lines(club, "Roux;Léa;110;120", "Blanc;Bruno;;120", header="Nom;Prénom;Payé 2024;Payé 2026")

    assert list_left_out(report) == [(2, 110)]
    assert report.count_left_out() == 0


def test_typed_payment_by_other_means_is_not_that_of_the_list(club: Club) -> None:
    pay(club, 30, PaymentMethod.CASH)
    for _attempt in range(2):
        assert not import_lines(club, "Esnault;Anaïs;30;09/09/2026;Chèque;").left_out
        assert club.dues() == {"Anaïs": (120, 60)}


def test_payment_by_other_means_for_a_paid_due_is_named(club: Club) -> None:
    pay(club, 120, PaymentMethod.CASH)
    assert list_left_out(import_lines(club, "Esnault;Anaïs;120;09/09/2026;Chèque;")) == [(2, 120)]
    assert club.dues() == {"Anaïs": (120, 120)}


@pytest.mark.parametrize("is_order", [False, True], ids=["list", "order"])
def test_line_that_repeats_an_income_of_its_payer_is_named(club: Club, is_order: bool) -> None:
    with club.app.store.read() as unit:
        splits = (SplitDraft(Decimal(120), category_id=load_category_id(unit.session, CategoryKey.DUES)),)
    income = SaveTransaction(paid_on=DAY, splits=splits, payer="Anaïs Esnault", method=PaymentMethod.CARD)
    club.app.ledger.save_transaction(income)

    report = club.import_members(ORDER) if is_order else import_lines(club, "Esnault;Anaïs;120;09/09/2026;CB;")
    assert not club.app.dues.payments()
    assert list_left_out(report) == [(2, 120)]


def test_order_that_is_not_understood_is_named_with_its_gift(club: Club) -> None:
    report = club.import_members(ORDER._replace(gift=10, method="Troc"))
    assert list_left_out(report) == [(2, 120), (2, 10)]

    for _attempt in range(2):
        assert not club.import_members(ORDER._replace(gift=10)).left_out


def test_part_of_an_order_beyond_its_typed_payment_is_named(club: Club) -> None:
    pay(club, 100, PaymentMethod.CARD)
    assert list_left_out(club.import_members(ORDER)) == [(2, 20)]


def test_online_order_is_not_the_cash_of_the_same_day_and_amount(club: Club) -> None:
    pay(club, 120, PaymentMethod.CASH)
    club.import_members(ORDER)
    assert sorted(row.method for row in club.app.dues.payments()) == [PaymentMethod.CARD, PaymentMethod.CASH]


def test_list_of_payments_names_the_lines_that_it_leaves_out(club: Club) -> None:
    offline = ORDER._replace(reference=7002, method="Chèque")
    (statement,) = club.bank.import_file(build_payments_list(ORDER, offline)).statements
    assert [(amount.line, amount.name, amount.amount) for amount in statement.left_out] == [(3, "Anaïs Esnault", 120)]


@pytest.mark.parametrize("title", ["Statut", "État", "Statut adhérent", "Situation"])
def test_column_that_says_paid_is_no_state_of_membership(club: Club, title: str) -> None:
    lines = ("Roux;Léa;120;Payé", "Blanc;Bruno;120;En attente", "Costa;Carla;120;Payé")
    report = import_lines(club, *lines, header=f"Nom;Prénom;Cotisation;{title}")

    assert report.new == 3
    assert club.dues() == {"Léa": (120, 120), "Bruno": (120, 0), "Carla": (120, 120)}
