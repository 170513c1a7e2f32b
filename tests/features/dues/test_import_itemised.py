"""Test that a sheet with prices and payments in many columns imports exactly, or raises a question."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application.facade import Application
from secretariat.core.errors import UserError
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.rows import ImportAnswers
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.club_lists import GYM
from tests.helpers.dues_sheets import (
    create_school,
    format_dues,
    import_as_proposed,
    load_dues,
    write_sheet,
)

pytestmark = pytest.mark.release

# Each sheet gives its headers, its lines, and what each member is asked and has paid.
SHEETS = {
    "numbered activities": ("Tarif;Activité 1;Choix B", "Adulte;Piano;Danse|Enfant;Danse + piano;", "300/0 280/0"),
    "ticks": ("Tarif;Piano;Danse;Payé", "Adulte;x;;oui|Enfant;;X;", "210/210 130/0"),
    "ticks under rates": ("Adulte;Enfant;Piano", "x;;x|;x;", "210/0 40/0"),
    "unknown total that most have paid": (
        "Adhésion;Saison complète;Total versé",
        "25;220;220|25;220;90|25;205;205|25;220;220",
        "220/220 220/90 205/205 220/220",
    ),
    "amount paid beside a no": ("Tarif;Payé ?;Montant payé", "Adulte;1;60.00|Adulte;0;40.00", "60/60 60/40"),
    "licence on top of the rate": ("Tarif;Licence;Payé", "Adulte;35;95|Enfant;35;|Enfant;;40", "95/95 75/0 40/40"),
    "amounts per class": (
        "Adhésion;Yoga;Zumba;Remise;Chq 1;Chq 2;Espèces",
        "15;180;;;100;95;|15;180;120;-30;95;95;95|15;;120;10 %;;;|;90;;;;;90",
        "195/195 285/285 121.5/0 90/90",
    ),
    "cheques with their total": (
        "Cotisation;Licence;Total;Chèque 1;Chèque 2;Pass'Sport;Total;Reste dû",
        "160;40;200;65;65;70;200;0|160;40;200;100;;;100;100|120;40;160;;;70;70;90|120;;120;;;;0;120",
        "200/200 200/100 160/70 120/0",
    ),
    "voucher beside the amount paid": ("Dû;Pass'Sport;Réglé", "200;70;130|200;;200|150;70;", "200/200 200/200 150/70"),
    "voucher within the amount paid": ("Dû;Réglé;dont ANCV", "200;200;50|200;100;", "200/200 200/100"),
    "voucher taken off": ("Prix;Pass'Sport;À payer;Payé", "200;70;130;130|200;;200;|90;70;20;", "130/130 200/0 20/0"),
    "ticked voucher": ("Dû;Pass'Sport;Chèque;Reste", "200;x;130;0|200;;100;100", "200/200 200/100"),
    "products": (
        "Montant;Règlement",
        "180;3 x 60|180;2 chq de 45 €|170;100 esp + 70 Pass'Sport|90;doit 90|90;90 (3x30)",
        "180/180 180/90 170/170 90/0 90/90",
    ),
    "only a balance": ("Cotisation;Licence;Reste dû", "60;30;0|60;30;50|40;30;70", "90/90 90/40 70/0"),
    "family paid on one line": ("Dû;Payé", "60;60|60;|60;100|40;", "60/60 60/0 60/60 40/40"),
    "family payment repeated": ("Dû;Payé", "60;60|60;|60;100|40;100", "60/60 60/0 60/60 40/40"),
    "family total on one line": (
        "Cours;Prix;Adhésion;Total famille;Payé",
        "Piano;150;10;160;oui|Danse;90;10;100;|Piano;150;10;240;oui|Danse;90;;;|Danse;90;10;100;non",
        "160/160 100/0 150/150 90/90 100/0",
    ),
    "net price": ("Prix;Remise;Cotisation;Payé", "200;;200;200|200;10 %;180;|90;;90;", "200/200 180/0 90/0"),
    "owes as the amount due": ("Doit;Versé", "165;165|16;16|126;|140;70", "165/165 16/16 126/0 140/70"),
    "owes as the remainder": ("Prix;Versé;Doit", "180;90;90|100;50;50|70;;70", "180/90 100/50 70/0"),
    "months": ("Total;Oct;Janv;Reste", "200;100;100;0|180;90;;90|150;;;150", "200/200 180/90 150/0"),
    "priced titles": ("Tarif;Yoga (180 €);Gym 95€;Versé", "Adulte;x;x;335|Enfant;;1;", "335/335 135/0"),
}
# The true meaning of each column that neither its title nor a sum explains. The other sheets ask nothing.
ANSWERS = {
    "unknown total that most have paid": {"Saison complète": "amount_due"},
    "voucher taken off": {"Pass'Sport": "deduction"},
    "products": {"Montant": "amount_due"},
    "net price": {"Prix": "price", "Cotisation": "amount_due"},
    "owes as the amount due": {"Doit": "amount_due"},
}


@pytest.mark.parametrize("name", SHEETS)
def test_sheet_gives_its_dues_and_payments_and_a_second_import_changes_nothing(
    app: Application, tmp_path: Path, name: str
) -> None:
    create_school(app)
    headers, lines, expected = SHEETS[name]
    path = write_sheet(tmp_path, headers, lines)

    answers = ANSWERS.get(name, {})
    assert [column.header for column in member_imports.import_file(app, path, dry_run=True).open_columns] == list(
        answers
    )

    for columns in (answers, {}):
        report = import_as_proposed(app, path, columns)
        assert format_dues(app) == expected
        assert app.dues.season_totals().credit == 0
        assert report.new_fields == ()
    assert not report.to_change


def sum_asked_and_paid(app: Application) -> list[Decimal]:
    return [sum(amounts) for amounts in zip(*load_dues(app), strict=True)]


@pytest.mark.parametrize("accepts_households", [False, True])
@pytest.mark.parametrize(
    "rates",
    [(), (Rate(name="Famille", amount=Decimal(20), is_per_household=True),)],
    ids=["no rate", "existing household rate"],
)
def test_enrolment_workbook_gives_its_totals_and_prices(
    app: Application, rates: tuple[Rate, ...], accepts_households: bool
) -> None:
    create_club(app, rates)
    import_as_proposed(app, GYM, accepts_households=accepts_households)

    assert sum_asked_and_paid(app) == [Decimal("15372.5"), Decimal("11302.5")]
    assert sorted(activity.amount for activity in app.dues.activities()) == [50, 205, 235, 235, 260, 275, 295, 305]
    assert sum(payment.method is PaymentMethod.TRANSFER for payment in app.dues.payments()) == 6
    assert not import_as_proposed(app, GYM).to_change


@pytest.mark.parametrize("years", [(2011, 2020, 2014), (1985, 1972, 2001)], ids=["children", "adults"])
def test_birth_years_are_kept_on_the_records(app: Application, tmp_path: Path, years: tuple[int, ...]) -> None:
    create_school(app)
    lines = "{};90;payé|{};80;chèque 50 €|{};70;pas encore payé".format(*years)
    report = import_as_proposed(app, write_sheet(tmp_path, "Année;Dû;Règlement", lines))

    assert format_dues(app) == "90/90 80/50 70/0"
    assert report.warnings == 0
    assert "Année" in report.new_fields


def test_two_sheets_with_birth_years_and_head_counts_add_up(app: Application) -> None:
    create_club(app, ())
    for sheet, count in (("Jeunes", 27), ("Adultes", 9)):
        assert import_as_proposed(app, GYM.with_name("tennis.xlsx"), sheet=sheet).member_count == count

    assert sum_asked_and_paid(app) == [6710, 5470]
    assert app.imports.read_source(GYM.with_name("tennis.xlsx"), sheet="Adultes").was_imported


def test_workbook_with_a_price_row_and_untitled_remarks_gives_its_totals(app: Application) -> None:
    create_club(app, ())
    report = import_as_proposed(app, GYM.with_name("village.xlsx"), {"Doit": "amount_due"})

    assert report.member_count == 40
    assert app.dues.season_totals().credit == 4
    assert sum_asked_and_paid(app) == [6964, Decimal("5485.5")]
    assert sorted(activity.amount for activity in app.dues.activities()) == [0, 24, 110, 125, 140]


@pytest.mark.parametrize("label", ["tarifs;", "Prix à l'année;", ";Tarif 2026-2027"])
def test_price_row_gives_prices_and_no_member(app: Application, tmp_path: Path, label: str) -> None:
    create_club(app, ())
    path = tmp_path / "liste.csv"
    lines = ("Nom;Prénom;Carte;Yoga;Chant", f"{label};16;140 €;gratuit", "Prix;Anne;x;x;", "Blin;Luc;x;;x")
    path.write_text("\n".join(lines), encoding="utf-8")

    assert import_as_proposed(app, path).member_count == 2
    assert format_dues(app) == "156/0 16/0"


def test_column_doit_beside_partial_payments_raises_a_question(app: Application, tmp_path: Path) -> None:
    create_school(app)
    report = member_imports.import_file(app, write_sheet(tmp_path, "Doit;Versé", "180;60|90;30|70;"), dry_run=True)

    assert [question.position for question in report.open_columns if question.is_open] == [2]


@pytest.mark.parametrize("header", ["Montant cotisation", "Cotisation", "Total"])
@pytest.mark.parametrize(("answer", "expected"), [("payment", "60/60 40/30"), ("amount_due", "60/0 30/0")])
def test_lone_amount_is_booked_only_once_its_question_is_answered(
    app: Application, tmp_path: Path, header: str, answer: str, expected: str
) -> None:
    create_school(app)
    path = write_sheet(tmp_path, f"Tarif;{header}", "Adulte;60|Enfant;30")

    with pytest.raises(UserError, match="90,00"):
        member_imports.import_file(app, path)
    assert not app.overview.rows()

    member_imports.import_file(app, path, {header: answer}, answers=ImportAnswers(lowers_dues=True))
    assert format_dues(app) == expected
    assert not member_imports.import_file(app, path).open_columns


def test_each_instalment_keeps_its_means_date_and_number(app: Application, tmp_path: Path) -> None:
    create_school(app)
    headers = "Dû;Chèque 1;N° chèque 1;Date 1;Chèque 2;N° chèque 2;Date 2;Pass'Sport"
    import_as_proposed(app, write_sheet(tmp_path, headers, "180;50;1234567;02/09/2026;60;1234568;03/09/2026;70"))

    first, second, voucher = sorted(app.dues.payments(), key=lambda payment: payment.amount)
    assert (first.paid_on, first.cheque_number) == (date(2026, 9, 2), "1234567")
    assert (second.paid_on, second.cheque_number) == (date(2026, 9, 3), "1234568")
    assert (first.method, voucher.method) == (PaymentMethod.CHEQUE, PaymentMethod.VOUCHER)


def test_balance_that_disagrees_with_the_amounts_is_reported(app: Application, tmp_path: Path) -> None:
    create_school(app)
    report = import_as_proposed(app, write_sheet(tmp_path, "Dû;Payé;Reste", "60;20;40|60;20;0"))
    assert [len(line.warnings) for line in report.lines] == [0, 1]


def test_an_aid_named_after_a_card_is_not_a_card_payment(app: Application, tmp_path: Path) -> None:
    create_school(app)
    import_as_proposed(app, write_sheet(tmp_path, "Dû;Pass Région / Carte jeune;Chèque", "100;30;70"))

    assert sorted((row.amount, row.method) for row in app.dues.payments()) == [(30, "voucher"), (70, "cheque")]


def preview_prices(app: Application, path: Path) -> dict[str, Decimal | None]:
    preview = member_imports.import_file(app, path, dry_run=True)
    questions = (*preview.rate_questions, *preview.activity_questions)
    return {question.name: question.proposed_amount for question in questions}


def test_entry_fee_of_a_few_newcomers_is_not_proposed_as_their_rate(app: Application, tmp_path: Path) -> None:
    create_club(app, ())
    lines = "Majeur;;510;510|Majeur;250;510;760|Majeur;;510;510|Mineur;150;280;430|Mineur;;280;280"
    path = write_sheet(tmp_path, "Catégorie;Droit d'adhésion;Cotisation annuelle;Total à régler", lines)

    assert preview_prices(app, path) == {"Majeur": 510, "Mineur": 280}
    import_as_proposed(app, path)
    assert format_dues(app) == "510/0 760/0 510/0 430/0 280/0"


def test_ticks_that_lower_the_price_are_not_proposed_as_an_activity(app: Application, tmp_path: Path) -> None:
    create_club(app, ())
    lines = "250;x;220|250;;250|250;x;220|250;;250|250;x;220"
    path = write_sheet(tmp_path, "Adhésion;Habitant (-30);Net", lines)

    assert preview_prices(app, path) == {"Adhésion": 250}


def test_sections_become_rates_when_discounts_make_the_totals_vary(app: Application, tmp_path: Path) -> None:
    create_club(app, ())
    path = tmp_path / "liste.csv"
    path.write_text(
        "Nom;Prénom;Prix;Remise;A payer\nU11;;;;\nRoy;Anne;80;10 %;72\nBlin;Luc;80;;80\nSol;Eve;80;50 %;40\n"
        "SENIORS;;;;\nFaure;Léa;120;10 %;108\nRey;Tom;120;;120\nDuc;Max;120;50 %;60",
        encoding="utf-8",
    )

    assert preview_prices(app, path) == {"U11": 80, "SENIORS": 120}


def test_club_sheet_with_a_formule_column_and_dated_instalments_is_not_read_as_online_orders(
    app: Application, tmp_path: Path
) -> None:
    create_school(app)
    headers = "Formule;Cotisation;Essai déjà réglé;1er versement;date;2ème versement;date"
    lines = "Adulte;60;;30;10/09/2026;30;02/12/2026|Adulte;60;10;50;11/09/2026;;|Enfant;40;;;;;"
    path = write_sheet(tmp_path, headers, lines)

    (question,) = member_imports.import_file(app, path, dry_run=True).open_columns

    assert question.header == "Essai déjà réglé"
    # As the amount paid, it would stand for the instalments, which are higher.
    assert ColumnRole.PAYMENT not in [choice.key for choice in question.choices]

    member_imports.import_file(app, path, {"Essai déjà réglé": ColumnRole.INSTALMENT})
    assert format_dues(app) == "60/60 60/60 40/0"
    days = sorted(payment.paid_on for payment in app.dues.payments() if payment.amount == 30)
    assert days == [date(2026, 9, 10), date(2026, 12, 2)]


def test_single_column_of_means_applies_to_each_dated_instalment(app: Application, tmp_path: Path) -> None:
    create_school(app)
    lines = "60;30;10/09/2026;30;02/12/2026;chq|60;60;11/09/2026;;;chq"
    import_as_proposed(app, write_sheet(tmp_path, "Dû;1er versement;date;2ème versement;date;Mode", lines))

    assert [payment.method for payment in app.dues.payments()] == [PaymentMethod.CHEQUE] * 3


def test_total_received_under_the_amounts_due_is_not_added_to_them(app: Application, tmp_path: Path) -> None:
    create_school(app)
    path = tmp_path / "liste.csv"
    path.write_text(
        "Nom;Prénom;Dû;Payé\nRoy;Anne;60;60\nBlin;Luc;60;20\nTotal attendu;;120;\nTotal encaissé;;80;", encoding="utf-8"
    )

    assert import_as_proposed(app, path).total_warning == ""
