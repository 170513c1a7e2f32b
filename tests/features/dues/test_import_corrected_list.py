"""Test a list that is imported again, after it or its payments were corrected."""

from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal

import pytest

from secretariat.application.facade import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import EditPayment
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.commands import ImportMembers
from secretariat.features.member_import.rows import ImportAnswers, ImportReport
from tests.helpers.club import create_club

pytestmark = pytest.mark.release

ANSWERS = ImportAnswers(year=2025, changes_protected_dues=True, lowers_dues=True)
HEADER = "Nom;Prénom;Montant dû;Règlement;Payé le\n"
PAUL = "Henry;Paul;{amount};virement;16/10/2025\n"
OTHERS = "Roux;Léa;24;chq;17/10/2025\nBlin;Luc;24;chq;18/10/2025\n"


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    """Create a club in 2025-2026, and go to the next season."""
    app.store.clock = FixedClock(datetime(2025, 9, 25, 10, tzinfo=UTC))
    create_club(app, (Rate(name="Adhésion", amount=Decimal(24)),))
    app.store.clock = FixedClock(datetime(2026, 10, 25, 10, tzinfo=UTC))


def import_list(app: Application, text: str, year: int = 2025) -> ImportReport:
    source = app.imports.read_source(text.encode())
    return app.imports.run(ImportMembers(source=source, mapping=source.mapping, answers=replace(ANSWERS, year=year)))


def list_warnings(report: ImportReport) -> list[str]:
    return [" ".join(warning.split()) for line in report.lines for warning in line.warnings]


@pytest.mark.parametrize(
    "text", [HEADER + PAUL, "Nom;Prénom;Montant dû;Montant payé;Payé le\nHenry;Paul;24;{amount};16/10/2025\n"]
)
def test_a_payment_that_the_list_lowers_is_left_out_until_it_is_corrected(app: Application, text: str) -> None:
    import_list(app, text.format(amount=42))

    report = import_list(app, text.format(amount=24))
    assert [left_out.amount for left_out in report.left_out] == [24]
    assert any("42,00 €" in warning and "Modifier le paiement" in warning for warning in list_warnings(report))

    (payment,) = app.dues.payments()
    app.dues.edit_payment(EditPayment(id=payment.id, amount=Decimal(24)))
    assert not import_list(app, text.format(amount=24)).left_out


def test_an_uncorrected_list_adds_nothing_to_a_corrected_payment(app: Application) -> None:
    text = "Nom;Prénom;Montant dû;Montant payé;Payé le\nHenry;Paul;24;42;16/10/2025\n"
    import_list(app, text)
    (payment,) = app.dues.payments()
    app.dues.edit_payment(EditPayment(id=payment.id, amount=Decimal(24)))

    report = import_list(app, text + "Roux;Léa;24;;\n")

    assert [payment.amount for payment in app.dues.payments()] == [24]
    assert [left_out.amount for left_out in report.left_out] == [42]


def correct_payment(app: Application, **values: object) -> None:
    app.dues.edit_payment(EditPayment(id=min(payment.id for payment in app.dues.payments()), **values))


def list_amounts(app: Application) -> list[Decimal]:
    return sorted(payment.amount for payment in app.dues.payments())


@pytest.mark.parametrize(
    ("titles", "first", "second"),
    [
        ("Montant payé;Payé le", "20;16/10/2026", "20;16/10/2026"),
        ("Montant payé", "20", "20"),
        ("Montant payé", "20", "24"),
        ("Payé", "oui", "oui"),
    ],
    ids=["dated", "undated", "higher total", "yes"],
)
def test_an_edited_list_adds_nothing_to_a_payment_that_was_lowered(app, titles, first, second):
    header = f"Nom;Prénom;Montant dû;{titles}\n"
    import_list(app, f"{header}Henry;Paul;24;{first}\n", year=2026)
    correct_payment(app, amount=Decimal(12))

    report = import_list(app, f"{header}Henry;Paul;24;{second}\nRoux;Léa;24\n", year=2026)

    assert list_amounts(app) == [12]
    assert len(report.left_out) == 1
    assert any("corrigé" in warning for warning in list_warnings(report))


@pytest.mark.parametrize(("listed", "corrected"), [(10, 6), (10, 14), (6, 6)])
def test_a_second_instalment_is_added_whole_beside_a_corrected_one(app, listed, corrected):
    header = "Nom;Prénom;Montant dû;1er versement;2ème versement\n"
    import_list(app, header + "Henry;Paul;24;10;\nRoux;Léa;24;;\n", year=2026)
    correct_payment(app, amount=Decimal(corrected))

    import_list(app, header + f"Henry;Paul;24;{listed};8\nRoux;Léa;24;;\n", year=2026)

    assert list_amounts(app) == sorted([corrected, 8])


def test_a_total_that_ignores_a_correction_adds_none_of_its_parts(app):
    import_list(app, "Nom;Prénom;Montant dû;Montant payé\nHenry;Paul;24;10\n", year=2026)
    correct_payment(app, amount=Decimal(6))

    text = "Nom;Prénom;Montant dû;1er versement;2ème versement\nHenry;Paul;24;8;2\nRoux;Léa;24;;\n"
    assert len(import_list(app, text, year=2026).left_out) == 2
    assert list_amounts(app) == [6]


def test_a_payment_that_was_given_to_another_member_is_not_imported_again(app):
    text = "Nom;Prénom;Montant dû;Montant payé\nHenry;Paul;24;24\nRoux;Léa;24;\n"
    import_list(app, text, year=2026)
    correct_payment(app, party_id=max(row.id for row in app.overview.rows()))

    assert len(import_list(app, text, year=2026).left_out) == 1
    assert list_amounts(app) == [24]


@pytest.mark.parametrize(
    "values", [{"amount": Decimal(4)}, {"paid_on": date(2026, 9, 2)}, {"method": PaymentMethod.CASH}], ids=str
)
def test_a_longer_list_of_payments_does_not_repeat_a_corrected_one(app, values):
    import_list(app, "Nom;Prénom;Montant dû\nHenry;Paul;24\nRoux;Léa;24\n", year=2026)
    text = "Date de paiement;Nom;Prénom;Montant payé;Mode de paiement\n16/10/2026;Henry;Paul;10;Virement\n"
    import_list(app, text, year=2026)
    correct_payment(app, **values)

    import_list(app, text + "20/10/2026;Roux;Léa;24;Virement\n", year=2026)

    assert list_amounts(app) == [values.get("amount", 10), 24]


def test_a_gift_that_a_correction_removed_is_not_imported_again(app, tmp_path):
    path = tmp_path / "liste.csv"
    path.write_text("Nom;Prénom;Montant payé;Don\nHenry;Paul;24;10\n", "utf-8")
    options = {"mapping_overrides": {"Don": str(ColumnRole.GIFT)}, "answers": ImportAnswers(year=2026)}
    app.imports.import_file(path, **options)
    assert list_amounts(app) == [34]
    correct_payment(app, amount=Decimal(24))

    report = app.imports.import_file(path, **options)

    assert list_amounts(app) == [24]
    assert [left_out.amount for left_out in report.left_out] == [10]


def test_lowering_a_payment_to_its_corrected_due_uses_no_advance(app: Application) -> None:
    import_list(app, HEADER + PAUL.format(amount=42))
    import_list(app, HEADER + PAUL.format(amount=24))
    (payment,) = app.dues.payments()

    preview = app.dues.preview_payment_edit(EditPayment(id=payment.id, amount=Decimal(24)))

    assert not any("Une avance" in consequence for consequence in preview.consequences)


@pytest.mark.parametrize(("day", "count"), [(date(2025, 10, 17), 0), (date(2025, 12, 17), 1)])
def test_a_payment_that_took_the_date_of_its_statement_is_recognised(app: Application, day: date, count: int) -> None:
    import_list(app, HEADER + PAUL.format(amount=24))
    (payment,) = app.dues.payments()
    app.dues.edit_payment(EditPayment(id=payment.id, paid_on=day))

    assert len(import_list(app, HEADER + PAUL.format(amount=24) + OTHERS).left_out) == count


def test_a_renewal_typed_with_last_years_date_is_not_taken_for_last_years_payment(app: Application) -> None:
    import_list(app, HEADER + PAUL.format(amount=24))
    text = HEADER + "Henry;Paul;24;virement;20/10/2025\n" + OTHERS.replace("2025", "2026")

    report = app.imports.preview(app.imports.read_source(text.encode()), answers=ImportAnswers(year=2026))

    assert [left_out.amount for left_out in report.left_out] == [24]


def test_only_the_dues_that_existed_are_asked_about_as_mistakes(app: Application) -> None:
    import_list(app, HEADER + PAUL.format(amount=24))
    text = HEADER + PAUL.format(amount=18) + "Diallo;Awa;6;chq;09/06/2026\n"

    report = app.imports.preview(app.imports.read_source(text.encode()), answers=ANSWERS)

    assert ["Paul Henry" in question.text for question in report.form_questions] == [True]


@pytest.mark.parametrize("header", [HEADER, HEADER.replace("Montant dû", "Cotisation")])
def test_members_without_an_amount_explain_a_lower_total_row(app: Application, header: str) -> None:
    report = import_list(app, header + OTHERS + "Vidal;Bruno;;;\nTOTAL;;48;;\n")

    assert "Bruno Vidal" in report.total_warning
    assert "Vérifiez les colonnes" not in report.total_warning


def test_helloasso_in_two_words_is_a_payment_by_card(app: Application) -> None:
    import_list(app, HEADER + OTHERS + "Renard;Emma;24;Hello asso;15/10/2025\n")

    assert [payment.method for payment in app.dues.payments()].count(PaymentMethod.CARD) == 1
