"""Test the scales that go by turnover, and the turnovers on the records."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.questions import answering
from secretariat.features.dues.commands import SaveEnrolment, SaveScale
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.members.commands import SetHeadcount
from secretariat.features.members.fields.cell_parsers import InvalidMemberCellError, parse_turnover
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.features.merge.commands import MergeRecords
from tests.helpers import member_imports
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import read_letter_texts
from tests.helpers.services.dues_sample import COMPANIES, JANUARY, build_dues_call, prepare
from tests.helpers.services.invoices import settle

BRACKETS = ((0, 499_999, 200), (500_000, 2_999_999_999, 800), (3_000_000_000, None, 5000))
DECEMBER = date(2026, 12, 31)


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    """Call the dues by turnover. Brume has 12 employees, Caillou 9 and Nacelle 51."""
    party_ids = prepare(app)
    for name, turnover in (("Brume", 499_999), ("Caillou", 3_000_000_000)):
        record_size(app, party_ids[name], turnover, DECEMBER)

    lines = tuple(
        ScaleLineRow(category_id=COMPANIES, from_headcount=low, to_headcount=high, amount=Decimal(amount))
        for low, high, amount in BRACKETS
    )
    scale = SaveScale(name="Barème 2027", effective_on=date(2027, 1, 1), measure=SizeMeasure.TURNOVER, lines=lines)
    app.dues.call_dues(build_dues_call(app.dues.save_scale(scale)))
    return party_ids


def record_size(
    app: Application, party_id: int, count: int, on: date, measure: SizeMeasure = SizeMeasure.TURNOVER
) -> None:
    with answering(lambda question: question.highlights_alternative):
        app.members.set_headcount(SetHeadcount(party_id=party_id, measure=measure, count=count, counted_on=on))


def list_amounts(app: Application, party_id: int) -> list[Decimal]:
    return [due.called for due in app.dues.member_dues(party_id)]


@pytest.mark.both_databases
def test_a_call_goes_by_turnover_and_leaves_out_a_member_who_has_only_a_headcount(
    app: Application, members: dict[str, int]
) -> None:
    assert [list_amounts(app, members[name]) for name in ("Brume", "Caillou", "Nacelle")] == [[200], [5000], []]


@pytest.mark.parametrize(
    ("measure", "on", "amount"),
    [
        (SizeMeasure.TURNOVER, JANUARY, 800),
        (SizeMeasure.TURNOVER, date(2027, 3, 1), 200),
        (SizeMeasure.HEADCOUNT, JANUARY, 200),
    ],
)
def test_only_a_turnover_dated_by_the_call_corrects_its_due(
    app: Application, members: dict[str, int], measure: SizeMeasure, on: date, amount: int
) -> None:
    record_size(app, members["Brume"], 500_000, on, measure)

    assert list_amounts(app, members["Brume"]) == [amount]


def test_the_enrolment_form_corrects_the_turnover_and_refuses_a_headcount(
    app: Application, members: dict[str, int]
) -> None:
    with pytest.raises(UserError, match="chiffre d’affaires"):
        app.dues.save_enrolment(SaveEnrolment(party_ids=(members["Brume"],), year=2027, headcount=600_000))

    app.dues.save_enrolment(SaveEnrolment(party_ids=(members["Brume"],), year=2027, turnover=600_000))

    detail = app.members.member(members["Brume"])
    assert (detail.turnovers[0].count, detail.headcounts[0].count) == (600_000, 12)
    assert list_amounts(app, detail.id) == [800]


def test_the_letters_speak_of_turnover_and_not_of_employees(app: Application, members: dict[str, int]) -> None:
    settle(app, email="secretariat@arvenne.example")

    for letters in (app.dues_letters.prepare_calls(2027), app.dues_letters.prepare_headcount_requests()):
        for text in read_letter_texts(letters, members["Brume"]):
            assert "499 999 €" in flat(text)
            assert "chiffre d’affaires" in text
            assert "effectif" not in text.lower()


def test_an_imported_turnover_takes_its_year_and_unit_from_its_header_and_corrects_the_due(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    path = tmp_path / "liste.csv"
    name = app.members.member(members["Brume"]).name
    path.write_text(f"Raison sociale;CA 2026 (k€)\n{name};850,5", encoding="utf-8")

    with answering(lambda question: question.highlights_alternative):
        member_imports.import_file(app, path)

    assert [(row.counted_on, row.count) for row in app.members.member(members["Brume"]).turnovers] == [
        (DECEMBER, 850_500)
    ]


@pytest.mark.parametrize(
    ("cell", "bracket", "turnovers"), [("Moins de 2 M€", "Moins de 2 M€", []), ("1,2 M€", "", [1_200_000])]
)
def test_a_column_of_turnovers_gives_figures_or_else_brackets(
    app: Application, tmp_path: Path, cell: str, bracket: str, turnovers: list[int]
) -> None:
    prepare(app)
    path = tmp_path / "liste.csv"
    path.write_text(f"Raison sociale;Chiffre d’affaires\nZinc Industrie;{cell}", encoding="utf-8")

    member_imports.import_file(app, path)

    detail = app.members.member(next(row.id for row in app.overview.rows() if row.name == "Zinc Industrie"))
    assert (detail.turnover_bracket, [row.count for row in detail.turnovers]) == (bracket, turnovers)


def test_merged_records_keep_the_chosen_turnover_of_a_date(app: Application) -> None:
    members = prepare(app)
    record_size(app, members["Brume"], 100_000, DECEMBER)
    record_size(app, members["Caillou"], 200_000, DECEMBER)

    sources = {"turnover": members["Caillou"]}
    app.merge.merge(MergeRecords(kept_id=members["Brume"], absorbed_id=members["Caillou"], sources=sources))

    assert [row.count for row in app.members.member(members["Brume"]).turnovers] == [200_000]


@pytest.mark.parametrize(
    ("cell", "header", "turnover"),
    [
        ("1 250 000,60 €", "", 1_250_000),
        ("850k€", "", 850_000),
        ("1,250 M€ HT", "", 1_250_000),
        ("2 millions d’euros", "", 2_000_000),
        ("12 000 000 F CFP", "", 12_000_000),
        ("1.2", "Chiffre d’affaires en M€", 1_200_000),
        ("850 000 €", "CA (k€)", 850_000),
        ("850", "CA du membre", 850),
    ],
)
def test_a_turnover_is_read_with_its_unit(cell: str, header: str, turnover: int) -> None:
    assert parse_turnover(cell, header) == turnover


@pytest.mark.parametrize("cell", ["-5", "1 à 2 M€", "< 2 M€", "oui", "9999 Md€", "M€"])
def test_a_range_or_a_text_is_no_turnover(cell: str) -> None:
    with pytest.raises(InvalidMemberCellError):
        parse_turnover(cell)
