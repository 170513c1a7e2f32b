"""Test which amounts an imported sheet asks of its members, and which prices the import proposes."""

from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application.facade import Application
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.rows import ImportAnswers, ImportReport, RateAnswer, RateQuestion
from secretariat.features.members.queries.dues_options import load_discounts
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.club_lists import GYM, write_workbook

DANCE = GYM.with_name("dance.xlsx")
JUDO = GYM.with_name("judo.xlsx")
MUSIC = GYM.with_name("music.xlsx")
NAMES = ("Roy|Anne", "Blin|Luc", "Sol|Eve", "Marc|Tom", "Faure|Léa", "Petit|Zoé")


@pytest.fixture(autouse=True)
def _new_club(app: Application) -> None:
    create_club(app, ())


def write_sheet(folder: Path, headers: str, lines: str, footer: str = "") -> Path:
    rows = [f"{name}|{line}" for name, line in zip(NAMES, lines.split(), strict=False)]
    return write_workbook(folder / "liste.xlsx", "\n".join((f"Nom|Prénom|{headers}", *rows, footer)))


def import_sheet(app: Application, path: Path, roles: dict[str, str] | None = None) -> ImportReport:
    """Import with the proposed prices, and 180 where there is none."""

    def answer(question: RateQuestion) -> RateAnswer:
        amount = Decimal(180) if question.proposed_amount is None else question.proposed_amount
        return RateAnswer(name=question.name, amount=amount, is_per_household=question.is_per_household)

    preview = member_imports.import_file(app, path, roles, dry_run=True)
    answers = ImportAnswers(
        rates={question.name: answer(question) for question in preview.rate_questions},
        activities={question.name: answer(question) for question in preview.activity_questions},
    )
    return member_imports.import_file(app, path, roles, answers=answers)


def count_discounts(app: Application) -> int:
    with app.store.read() as unit:
        return len(load_discounts(unit.session))


def get_asked(report: ImportReport) -> Decimal:
    assert report.totals is not None
    return report.totals.asked


def test_the_total_column_is_found_by_its_sum_whatever_the_headers(app: Application) -> None:
    source = app.imports.read_source(MUSIC)
    assert source.mapping.roles[source.table.headers.index("Dû année")] is ColumnRole.AMOUNT_DUE
    asked = [source.table.headers[position] for position in sorted(source.mapping.asked)]
    assert asked == ["Prix / trim.", "Adh.", "T1", "T2", "T3"]

    report = import_sheet(app, MUSIC, dict.fromkeys(asked, "payment") | {"Prix / trim.": "information"})
    assert report.totals is not None
    assert report.totals.asked == 10185
    assert report.totals.received == 7288
    assert count_discounts(app) == 0


def test_plus_sign_stays_in_a_name_whose_parts_never_come_alone(app: Application) -> None:
    report = member_imports.import_file(app, MUSIC, {"Formule": "activities"}, dry_run=True)
    prices = {question.name: question.proposed_amount for question in report.activity_questions}
    assert prices == {"FM + instr. 30 min": None, "FM + instr. 45 min": None, "Collectif seul": None, "Chorale": 63}


@pytest.mark.parametrize(
    ("title", "footer"), [("Saison complète", ""), ("Année", "Total||1100|100")], ids=["no total row", "total row"]
)
def test_unexplained_amounts_are_asked_about(app: Application, tmp_path: Path, title: str, footer: str) -> None:
    path = write_sheet(tmp_path, f"{title}|Payé", "100|100 150| 200| 250| 400|", footer)
    report = member_imports.import_file(app, path, dry_run=True)
    assert [(question.position, question.is_open) for question in report.open_columns] == [(2, True)]


def test_unknown_price_is_an_activity_if_it_was_paid_with_the_dues(app: Application, tmp_path: Path) -> None:
    for paid, meaning in ((95, "one_activity"), (60, "")):
        path = write_sheet(tmp_path, "Cotisation|Stage|Payé", f"60|35|{paid} 60|| 40|35|")
        columns = member_imports.import_file(app, path, dry_run=True).figure_columns
        assert (columns[1].header, columns[1].total, columns[1].meaning) == ("Stage", 70, meaning)


def test_section_titles_that_explain_the_prices_become_rates(app: Application) -> None:
    assert not member_imports.import_file(app, JUDO, dry_run=True).activity_questions

    report = import_sheet(app, JUDO)
    assert [question.proposed_amount for question in report.rate_questions] == [169, 169, 185, 185, 149]
    assert get_asked(report) == 7319
    assert count_discounts(app) == 1
    assert not report.total_warning

    # A second import changes nothing.
    assert not import_sheet(app, JUDO).to_change


def test_a_column_of_vouchers_gives_voucher_payments(app: Application, tmp_path: Path) -> None:
    import_sheet(app, write_sheet(tmp_path, "Dû|Bon CAF / coupons|Réglé|Mode", "169|50|119|chq"))
    assert {payment.amount: str(payment.method) for payment in app.dues.payments()} == {50: "voucher", 119: "cheque"}


def test_the_column_that_explains_the_prices_is_preferred_to_another_such_as_belt_colours(
    app: Application, tmp_path: Path
) -> None:
    lines = "blanche|Éveil|169| blanche|Éveil|169| blanche|Judo|185| jaune|Judo|185| jaune|Judo|185|9 jaune|Judo|185|"
    report = member_imports.import_file(app, write_sheet(tmp_path, "Ceinture|Section|Dû|Payé", lines), dry_run=True)
    questions = (*report.rate_questions, *report.activity_questions)
    assert {item.name: item.proposed_amount for item in questions if item.proposed_amount} == {
        "Éveil": 169,
        "Judo": 185,
    }


@pytest.mark.release
def test_no_price_is_proposed_for_an_activity_whose_price_varies_with_the_rate(app: Application) -> None:
    preview = member_imports.import_file(app, DANCE, dry_run=True)
    assert {question.proposed_amount for question in preview.rate_questions} == {15}
    assert {question.proposed_amount for question in preview.activity_questions} == {None, 180}
    assert get_asked(import_sheet(app, DANCE)) == 7850


def test_fee_written_once_per_family_is_proposed_per_household(app: Application) -> None:
    report = import_sheet(app, GYM)
    assert get_asked(report) == Decimal("15372.5")
    assert count_discounts(app) == 1
    assert "Licence" not in [candidate.header for candidate in report.activity_candidates]


@pytest.mark.parametrize(("total", "is_reported"), [(180, False), (120, True)])
def test_total_row_that_differs_is_reported(app: Application, tmp_path: Path, total: int, is_reported: bool) -> None:
    report = import_sheet(app, write_sheet(tmp_path, "Dû|Payé", "60|60 60| 60|", f"TOTAL||{total}|60"))
    assert any("ligne de total" in note for note in report.problems()) is is_reported


def test_price_that_is_paid_on_top_of_the_amount_is_added(app: Application, tmp_path: Path) -> None:
    path = write_sheet(tmp_path, "Montant|Adhésion|Payé", "100|15|115 150|15|165 100|15|")
    assert get_asked(import_sheet(app, path)) == 395
