"""Test that a list's column of gifts is recorded once, apart from the dues."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application.facade import Application
from secretariat.features.gifts.queries import load_gifts
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.member_import.list_kinds import ListKind
from tests.helpers import member_imports
from tests.helpers.dues_sheets import create_school, format_dues, write_sheet
from tests.helpers.services.accounting_sample import pay
from tests.helpers.services.privacy_sample import find_person

pytestmark = pytest.mark.release


@pytest.fixture(autouse=True)
def _two_adults(app: Application, tmp_path: Path) -> None:
    create_school(app)
    member_imports.import_file(app, write_sheet(tmp_path, "Tarif", "Adulte|Adulte"))


def list_gifts(app: Application) -> list[tuple[str, Decimal]]:
    with app.store.read() as unit:
        return sorted((gift.name, gift.amount) for gift in load_gifts(unit.session).values())


def list_payments(app: Application) -> list[Decimal]:
    return sorted(payment.amount for payment in app.dues.payments())


@pytest.mark.parametrize(
    ("headers", "lines", "meanings"),
    [
        ("Payé;Don", "60;15|;", {"Don": "gift"}),
        ("Payé;Don", "oui;15|non;", {"Don": "gift"}),
        ("Payé;Don", "75;15|;", {"Don": "included_gift"}),
        ("Montant dû;Don;Payé", "60;15;75|60;;", {"Don": "included_gift"}),
        ("Don;Total à payer;Payé", "15;75;oui|;60;non", {"Don": "included_gift"}),
        ("Don;Total à payer;Reste à payer", "15;75;0|;60;60", {"Don": "included_gift"}),
        ("Cotisation;Don;Total;Payé", "60;15;75;75|60;10;70;", {}),
    ],
)
def test_a_gift_and_its_dues_are_one_payment_however_the_list_adds_them(
    app: Application, tmp_path: Path, headers: str, lines: str, meanings: dict[str, str]
) -> None:
    path = write_sheet(tmp_path, headers, lines)

    for _time in range(2):
        report = member_imports.import_file(app, path, meanings)
        assert not report.left_out
        assert format_dues(app) == "60/60 60/0"
        assert list_gifts(app) == [("Anne Roy", 15)]
        assert list_payments(app) == [75]


def test_a_column_of_gifts_offers_that_meaning_first(app: Application, tmp_path: Path) -> None:
    (column,) = member_imports.import_file(app, write_sheet(tmp_path, "Payé;Don", "60;15|;"), dry_run=True).open_columns
    assert [meaning.key for meaning in column.meanings[:2]] == ["gift", "included_gift"]


def test_a_later_list_adds_only_the_new_dues_and_gifts(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(app, write_sheet(tmp_path, "Payé;Don", "30;15|;"), {"Don": "gift"})
    member_imports.import_file(app, write_sheet(tmp_path, "Payé", "60|"))
    member_imports.import_file(app, write_sheet(tmp_path, "Payé;Don", "60;20|;"))

    assert format_dues(app) == "60/60 60/0"
    assert list_gifts(app) == [("Anne Roy", 5), ("Anne Roy", 15)]


def test_a_gift_that_was_typed_is_not_recorded_again(app: Application, tmp_path: Path) -> None:
    pay(app, find_person(app, "Anne Roy").id, 75, rest_category=CategoryKey.GIFTS)
    member_imports.import_file(app, write_sheet(tmp_path, "Payé;Don", "60;15|;"), {"Don": "gift"})
    assert list_payments(app) == [75]


def test_a_gift_on_an_unpaid_line_or_that_is_unreadable_is_named_and_not_recorded(
    app: Application, tmp_path: Path
) -> None:
    report = member_imports.import_file(app, write_sheet(tmp_path, "Payé;Don", "non;15|oui;#REF!"), {"Don": "gift"})

    assert [(amount.line, amount.amount) for amount in report.left_out] == [(2, 15), (3, None)]
    assert not list_gifts(app)


def test_a_list_without_payments_of_dues_records_its_gifts(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(app, write_sheet(tmp_path, "Don", "15|"), {"Don": "gift"})

    assert list_gifts(app) == [("Anne Roy", 15)]
    assert format_dues(app) == "60/0 60/0"


def test_a_gift_in_a_list_of_payments_keeps_its_date_and_its_cheque(app: Application, tmp_path: Path) -> None:
    path = write_sheet(
        tmp_path, "Montant payé;Don;Date de paiement;N° de chèque", "75;15;12/09/2026;1234567|20;20;13/09/2026;7654321"
    )
    member_imports.import_file(app, path, {"Don": "included_gift"}, kind=ListKind.PAYMENTS)

    assert sorted((row.paid_on, row.amount, row.cheque_number) for row in app.dues.payments()) == [
        (date(2026, 9, 12), 75, "1234567"),
        (date(2026, 9, 13), 20, "7654321"),
    ]
    assert list_gifts(app) == [("Anne Roy", 15), ("Luc Blin", 20)]


def test_refusing_the_payments_records_no_gift(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(app, write_sheet(tmp_path, "Payé;Don", "60;15|;"), {"Don": "gift"}, records_dues=False)
    assert not list_payments(app)
