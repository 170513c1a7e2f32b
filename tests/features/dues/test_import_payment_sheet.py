"""Test importing a workbook that keeps its payments on a second sheet."""

from datetime import date
from pathlib import Path

import pytest
from xlsxwriter import Workbook

from secretariat.application.facade import Application
from tests.helpers.dues_sheets import create_school, format_dues, import_as_proposed

MEMBERS = "Nom;Prénom;Dû;Soldé ?|Roy;Anne;60;oui|Blin;Luc;60;partiel|Sol;Eve;40;non"
PAYMENTS = (
    "Date;Membre;Mode;N° chèque;Montant;Objet|02/09/2026;ROY, Anne;Chèque;1234567;30"
    "|03/09/2026;Anne Roy;Virement;;30|03/09/2026;Blin Luc;Espèces;;20;Cotisation"
)


def write_two_sheets(folder: Path, members: str, payments: str) -> Path:
    """Write the sheets of members and of payments; ``|`` separates the rows and ``;`` the cells."""
    path = folder / "club.xlsx"
    with Workbook(str(path)) as book:
        for name, text in (("Adhérents", members), ("Encaissements", payments)):
            sheet = book.add_worksheet(name)
            for index, line in enumerate(text.split("|")):
                sheet.write_row(index, 0, line.split(";"))
    return path


def test_payments_are_recorded_once_as_the_sheet_grows(app: Application, tmp_path: Path) -> None:
    create_school(app)
    path = write_two_sheets(tmp_path, MEMBERS, f"{PAYMENTS}|;Total;;;80")
    for _import in ("first", "repeated"):
        report = import_as_proposed(app, path)
        assert format_dues(app) == "60/60 60/20 40/0"
        assert (report.total_warning, report.left_out) == ("", ())
    assert (date(2026, 9, 2), "1234567") in [
        (payment.paid_on, payment.cheque_number) for payment in app.dues.payments()
    ]

    import_as_proposed(app, write_two_sheets(tmp_path, MEMBERS, f"{PAYMENTS}|03/09/2026;Blin Luc;Espèces;;20"))
    assert format_dues(app) == "60/60 60/40 40/0"
    assert len(app.dues.payments()) == 4


@pytest.mark.parametrize("means", ["Pass92", "Aide du CE", "3 chèques", "Mairie + région"])
def test_payment_by_an_unknown_means_is_recorded_once(app: Application, tmp_path: Path, means: str) -> None:
    create_school(app)
    path = write_two_sheets(tmp_path, MEMBERS, f"{PAYMENTS}|04/09/2026;Blin Luc;{means};;15")

    for _import in ("first", "repeated"):
        report = import_as_proposed(app, path)
        assert format_dues(app) == "60/60 60/35 40/0"
        assert (report.total_warning, report.left_out) == ("", ())


@pytest.mark.parametrize(
    "line",
    [
        pytest.param("Sol Zoé;;;15", id="unknown member"),
        pytest.param("Sol Eve;;;15;Repas", id="not for dues"),
        pytest.param("Sol Eve;Chèque rejeté;;15", id="bounced"),
        pytest.param("Sol Eve;;;-15", id="negative"),
        pytest.param("Sol Eve;Offert;;15", id="waived"),
        pytest.param("Sol Eve;À venir;;15", id="still to come"),
    ],
)
def test_doubtful_payment_is_named_and_left_out(app: Application, tmp_path: Path, line: str) -> None:
    create_school(app)
    report = import_as_proposed(app, write_two_sheets(tmp_path, MEMBERS, f"{PAYMENTS}|03/09/2026;{line}"))
    assert format_dues(app) == "60/60 60/20 40/0"
    name = line.partition(";")[0]
    assert [amount.name for amount in report.left_out] == [name]


@pytest.mark.parametrize("title", ["Payé", "Chèque 1"])
def test_money_on_both_sheets_counts_once(app: Application, tmp_path: Path, title: str) -> None:
    create_school(app)
    import_as_proposed(
        app, write_two_sheets(tmp_path, f"Nom;Prénom;Dû;{title}|Roy;Anne;60;60|Blin;Luc;60;20", PAYMENTS)
    )
    assert format_dues(app) == "60/60 60/20"
    assert app.dues.season_totals().credit == 0


def test_settled_column_alone_says_who_paid(app: Application, tmp_path: Path) -> None:
    create_school(app)
    import_as_proposed(app, write_two_sheets(tmp_path, MEMBERS.replace("partiel", "ok"), ""))
    assert format_dues(app) == "60/60 60/60 40/0"


def test_payment_of_an_earlier_season_is_reported_and_left_out(app: Application, tmp_path: Path) -> None:
    create_school(app)
    report = import_as_proposed(app, write_two_sheets(tmp_path, MEMBERS, f"{PAYMENTS}|03/02/2025;Blin Luc;;;15"))
    assert format_dues(app) == "60/60 60/20 40/0"
    assert "03/02/2025" in " ".join(report.problems())
