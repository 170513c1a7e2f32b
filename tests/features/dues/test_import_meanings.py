"""Test that an import says what a file and its sums are, and asks rather than guesses."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application.facade import Application
from secretariat.core.errors import UserError
from secretariat.features.member_import.errors import UnknownListKindError
from secretariat.features.member_import.list_kinds import ListKind
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.members.models import ImportMapping
from tests.helpers import member_imports
from tests.helpers.dues_sheets import create_school, format_dues, write_sheet

pytestmark = pytest.mark.release

PAYMENTS = "Date;Nom;Prénom;Montant;Mode\n12/09/2026;Roy;Anne;60;Chèque\n13/09/2026;Blin;Luc;25;Espèces"


@pytest.fixture(autouse=True)
def _two_adults(app: Application, tmp_path: Path) -> None:
    create_school(app)
    member_imports.import_file(app, write_sheet(tmp_path, "Tarif", "Adulte|Adulte"))


def write_text(folder: Path, text: str) -> Path:
    path = folder / "paiements.csv"
    path.write_text(text, encoding="utf-8")
    return path


def test_preview_says_what_a_file_with_clear_titles_is(app: Application, tmp_path: Path) -> None:
    for headers, lines, kind in (
        ("E-mail", "anne@example.org|", ListKind.CONTACTS),
        ("Tarif", "Adulte|Enfant", ListKind.ENROLMENTS),
        ("Montant payé;Mode", "60;chèque|;", ListKind.ENROLMENTS),
        ("Montant payé;Mode", "60;chèque|25;espèces", ListKind.PAYMENTS),
        ("Montant;Date de paiement", "60;12/09/2026|25;13/09/2026", ListKind.PAYMENTS),
    ):
        report = member_imports.import_file(app, write_sheet(tmp_path, headers, lines), dry_run=True)
        assert (report.kind, report.is_kind_open, report.open_columns) == (kind, False, ()), headers


def test_dated_amounts_wait_for_their_kind_and_lower_no_due(app: Application, tmp_path: Path) -> None:
    path = write_text(tmp_path, PAYMENTS)
    with pytest.raises(UnknownListKindError):
        member_imports.import_file(app, path)

    member_imports.import_file(app, path, kind=ListKind.PAYMENTS)
    assert format_dues(app) == "60/60 60/25"
    assert sorted(payment.paid_on for payment in app.dues.payments()) == [date(2026, 9, 12), date(2026, 9, 13)]

    member_imports.import_file(app, write_text(tmp_path, f"{PAYMENTS}\n13/10/2026;Blin;Luc;35;Espèces"))
    assert format_dues(app) == "60/60 60/60"


def test_dated_amounts_of_enrolments_wait_for_their_meaning(app: Application, tmp_path: Path) -> None:
    path = write_text(tmp_path, PAYMENTS)
    (amounts,) = member_imports.import_file(app, path, dry_run=True, kind=ListKind.ENROLMENTS).open_columns
    (means,) = member_imports.import_file(app, path, {"Montant": "amount_due"}, dry_run=True).open_columns

    assert (amounts.header, amounts.total) == ("Montant", 85)
    assert (means.header, means.total) == ("Mode", 2)


def test_amount_that_an_earlier_version_took_for_due_is_asked_about_in_the_next_list(
    app: Application, tmp_path: Path
) -> None:
    member_imports.import_file(app, write_text(tmp_path, PAYMENTS), kind=ListKind.PAYMENTS)
    with app.store.write("Layout") as unit:
        for layout in unit.session.query(ImportMapping):
            fields = {key: value for key, value in layout.fields.items() if key != "kind"}
            layout.fields = fields | {"roles": {"3": "amount_due"}}

    assert member_imports.import_file(
        app, write_text(tmp_path, PAYMENTS.replace("25", "20")), dry_run=True
    ).is_kind_open


def test_sums_of_a_file_called_contact_details_are_shown_and_not_read(app: Application, tmp_path: Path) -> None:
    report = member_imports.import_file(app, write_sheet(tmp_path, "Dû;Payé", "50;50|50;"), kind=ListKind.CONTACTS)

    assert format_dues(app) == "60/0 60/0"
    assert [(column.total, column.meaning) for column in report.figure_columns] == [
        (100, "information"),
        (50, "information"),
    ]


def test_sums_for_something_else_than_dues_wait_for_their_meaning(app: Application, tmp_path: Path) -> None:
    for title in ("Montant repas", "Montant remboursé", "Tee-shirt", "Caution", "Repas payé"):
        report = member_imports.import_file(app, write_sheet(tmp_path, f"{title};Payé", "15;60|;20"), dry_run=True)
        assert [column.header for column in report.open_columns] == [title]


def test_an_exemption_cancels_an_existing_due_only_after_a_question_with_its_amount(
    app: Application, tmp_path: Path
) -> None:
    path = write_sheet(tmp_path, "Payé", "exonéré|oui|exonéré")

    report = member_imports.import_file(app, path)
    assert [due.amount for due in report.season.lowered_dues] == [60]
    assert format_dues(app) == "60/0 60/60 0/0"

    member_imports.import_file(app, path, answers=ImportAnswers(lowers_dues=True))
    assert format_dues(app) == "0/0 60/60 0/0"
    assert not member_imports.import_file(app, path, dry_run=True).season.lowered_dues


def test_a_refused_exemption_keeps_the_due_and_is_not_asked_again(app: Application, tmp_path: Path) -> None:
    path = write_sheet(tmp_path, "Payé", "exonéré|oui")
    member_imports.import_file(app, path, answers=ImportAnswers(lowers_dues=False))

    assert format_dues(app) == "60/0 60/60"
    assert not member_imports.import_file(app, path, dry_run=True).season.lowered_dues


def test_gift_waits_with_its_total_and_skipping_it_is_remembered(app: Application, tmp_path: Path) -> None:
    path = write_sheet(tmp_path, "Payé;Don", "60;15|;")
    with pytest.raises(UserError, match="15,00"):
        member_imports.import_file(app, path)
    member_imports.import_file(app, path, {"Don": "skip"})

    report = member_imports.import_file(app, write_sheet(tmp_path, "Payé;Don", "60;15|60;5"))
    assert format_dues(app) == "60/60 60/60"
    assert [(column.total, column.meaning) for column in report.figure_columns] == [(120, "payment"), (20, "skip")]


@pytest.mark.parametrize(
    ("headers", "lines"),
    [
        ("Montant payé;Remarque", "60;chèque rejeté|60;"),
        ("Dû;Chq 1;Chq 2;Suivi;Droit image", "60;30;30;Sans provision;|60;30;30;;refusé"),
        ("Montant payé;Statut du paiement", "60;Refusé|60;Validé"),
    ],
)
def test_payment_that_came_back_waits_for_an_answer(app: Application, tmp_path: Path, headers: str, lines: str) -> None:
    path = write_sheet(tmp_path, headers, lines)
    report = member_imports.import_file(app, path)
    (question,) = report.value_questions
    assert format_dues(app) == "60/0 60/60"
    assert [amount.amount for amount in report.left_out] == [60]

    assert not member_imports.import_file(app, path, answers=ImportAnswers(values={question.key: "unpaid"})).left_out
    member_imports.import_file(app, path, answers=ImportAnswers(values={question.key: "paid"}))
    assert format_dues(app) == "60/60 60/60"


@pytest.mark.parametrize("cell", ["1/2", "#REF!"])
def test_unreadable_amount_is_neither_nothing_nor_a_full_payment(app: Application, tmp_path: Path, cell: str) -> None:
    path = write_sheet(tmp_path, "Date de paiement;Montant payé", f"12/09/2026;{cell}|12/09/2026;60")

    assert [question.value for question in member_imports.import_file(app, path).value_questions] == [cell]
    assert format_dues(app) == "60/0 60/60"


def test_amounts_and_dates_are_read_as_people_and_spreadsheets_write_them(app: Application, tmp_path: Path) -> None:
    report = member_imports.import_file(
        app, write_sheet(tmp_path, "Date de paiement;Montant payé", "46277;30€50|5 sept.;60")
    )

    assert sorted((payment.amount, payment.paid_on) for payment in app.dues.payments()) == [
        (Decimal("30.50"), date(2026, 9, 12)),
        (60, date(2026, 9, 5)),
    ]
    assert not report.warnings


@pytest.mark.parametrize("title", ["Payeur", "Référence"])
def test_equal_payments_with_different_payers_or_references_both_count(
    app: Application, tmp_path: Path, title: str
) -> None:
    lines = [f"12/09/2026;Roy;Anne;30;Virement;{name}" for name in ("Paul Roy", "Marie Vidal")]
    path = write_text(tmp_path, "\n".join((f"Date;Nom;Prénom;Montant payé;Mode;{title}", *lines)))

    for _import in ("first", "repeated"):
        member_imports.import_file(app, path)
        assert [payment.amount for payment in app.dues.payments()] == [30, 30]
