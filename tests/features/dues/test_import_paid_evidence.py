"""Test that an import books only the money that the list shows as received, and asks about the rest."""

from pathlib import Path

import pytest

from secretariat.application.facade import Application
from secretariat.features.member_import.rows import ImportAnswers
from tests.helpers import member_imports
from tests.helpers.dues_sheets import create_school, format_dues, write_sheet

pytestmark = pytest.mark.release

# Each sheet gives its headers after « Total dû », its lines, what is asked and paid, and its number of questions.
SHEETS = {
    "ticked means": ("Chèque;Espèces;Payé", "80;x;;non|80;;x;oui|80;x;;", "80/0 80/80 80/0", 0),
    "ticked means and nobody paid": ("Chèque;Payé", "80;x;non|80;x;non", "80/0 80/0", 0),
    "ticked means alone": ("Chèque", "80;x|80;", "80/0 80/0", 1),
    "balance paid": ("Versement 1;Solde réglé", "80;30;50|80;30;50|80;30;", "80/80 80/80 80/30", 0),
    "balance not paid": ("Acompte;Solde non réglé", "80;30;50|80;20;60", "80/30 80/20", 0),
    "balance after one instalment": ("Versement 1;Solde", "80;30;50|80;30;", "80/30 80/30", 1),
    "schedule": ("Échéance 1;Échéance 2", "90;45;45|60;30;30", "90/0 60/0", 1),
    "monthly amount": ("Mensualité;Payé", "100;10;non|100;10;oui", "100/0 100/100", 1),
    "schedule with a balance": ("Échéance 1;Échéance 2;Reste", "90;45;45;0|60;30;;30", "90/90 60/30", 0),
    "schedule ahead of payments": ("Éch 1;Éch 2;Payé", "90;45;45;90|60;30;30;60|60;30;30;", "90/90 60/60 60/0", 1),
    "cheque number": ("Payé;Chèque n°", "80;80;4521|80;40;7812", "80/80 80/40", 0),
    "untitled cheque number": ("Payé;Chèque", "80;80;4521|80;40;7812", "80/80 80/40", 1),
    "deposit for a trip": ("Payé;Acompte voyage", "80;80;100|80;;100", "80/80 80/0", 1),
    "negative debts": ("Solde", "80;-20|80;0|80;-30", "80/60 80/80 80/50", 0),
    "yes with a means": ("Acompte;Payé;Mode", "80;30;oui;chèque|80;30;oui;|80;30;non;chèque", "80/80 80/80 80/30", 0),
    "unclear status": ("Acompte;Payé", "80;30;à voir|80;30;oui|80;;non", "80/30 80/80 80/0", 1),
}


@pytest.fixture(autouse=True)
def _school(app: Application) -> None:
    create_school(app)


def list_payments(app: Application) -> list[str]:
    return sorted(f"{payment.method.name} {payment.amount:.0f}" for payment in app.dues.payments())


@pytest.mark.parametrize("name", SHEETS)
def test_sheet_books_only_what_it_proves(app: Application, tmp_path: Path, name: str) -> None:
    headers, lines, expected, question_count = SHEETS[name]
    path = write_sheet(tmp_path, f"Total dû;{headers}", lines)
    columns = member_imports.import_file(app, path, dry_run=True).open_columns
    report = member_imports.import_file(app, path, {column.header: "information" for column in columns[:1]})

    assert format_dues(app) == expected
    assert app.dues.season_totals().credit == 0
    questions = (*columns[:1], *report.value_questions)
    assert len(questions) == question_count
    assert report.activity_candidates == ()


def test_tick_gives_the_means_of_a_payment(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(app, write_sheet(tmp_path, "Total dû;Chèque;Espèces;Payé", "80;;x;oui|70;x;;oui"))
    assert list_payments(app) == ["CASH 80", "CHEQUE 70"]


@pytest.mark.parametrize(
    ("headers", "lines", "expected"),
    [
        ("Espèces", "80;x|80;", ["CASH 80"]),
        ("Prélèvement 1;Prélèvement 2", "90;50;40|60;30;", ["DEBIT 30", "DEBIT 40", "DEBIT 50"]),
    ],
)
def test_one_answer_books_the_payments(
    app: Application, tmp_path: Path, headers: str, lines: str, expected: list[str]
) -> None:
    path = write_sheet(tmp_path, f"Total dû;{headers}", lines)
    column = member_imports.import_file(app, path, dry_run=True).open_columns[0]

    member_imports.import_file(app, path, {column.header: "paid_mark" if column.is_count else "instalment"})
    assert not member_imports.import_file(app, path).open_columns
    assert list_payments(app) == expected


def test_bounced_or_refunded_cheques_are_reported_and_not_booked(app: Application, tmp_path: Path) -> None:
    lines = "80;40;40;rejeté|80;40;;remboursé|80;40;40;chèque rejeté|80;40;40;oui"
    report = member_imports.import_file(app, write_sheet(tmp_path, "Total dû;Chèque 1;Chèque 2;Payé", lines))

    assert format_dues(app) == "80/0 80/0 80/0 80/80"
    assert [len(line.warnings) for line in report.lines] == [1, 1, 1, 0]


@pytest.mark.both_databases
def test_updated_list_adds_the_payments_that_are_new(app: Application, tmp_path: Path) -> None:
    for lines in ("80;;30;|90;;10;|95;;;70", "80;50;30;|90;10;25;|95;25;;70"):
        member_imports.import_file(app, write_sheet(tmp_path, "Total dû;Chèque;Espèces;Pass'Sport", lines))
    assert list_payments(app) == ["CASH 10", "CASH 15", "CASH 30", "CHEQUE 10", "CHEQUE 25", "CHEQUE 50", "VOUCHER 70"]


def test_negative_balance_among_debts_is_an_overpayment(app: Application, tmp_path: Path) -> None:
    member_imports.import_file(app, write_sheet(tmp_path, "Total dû;Reste à payer", "80;-20|80;0|80;30"))
    assert format_dues(app) == "80/80 80/80 80/50"
    assert app.dues.season_totals().credit == 20


def test_blank_balance_is_asked_about(app: Application, tmp_path: Path) -> None:
    path = write_sheet(tmp_path, "Total dû;Reste à payer", "80;|80;30")
    (question,) = member_imports.import_file(app, path).value_questions
    assert format_dues(app) == "80/0 80/50"

    member_imports.import_file(app, path, answers=ImportAnswers(values={question.key: "paid"}))
    assert format_dues(app) == "80/80 80/50"


def test_declining_the_payments_lists_the_debts_that_would_remain(app: Application, tmp_path: Path) -> None:
    path = write_sheet(tmp_path, "Tarif;Payé", "Adulte;oui|Enfant;non")
    assert [debt.amount for debt in member_imports.import_file(app, path, dry_run=True, records_dues=False).debts] == [
        60,
        40,
    ]
