"""Test that a list of members is read by the shared readers of cells, and within the limits."""

from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.member_import.amount_cells import sum_cell
from secretariat.features.members.fields.cell_parsers import parse_headcount
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.services.import_files import csv_file


def test_headcount_is_read_as_spreadsheets_write_it() -> None:
    assert list(map(parse_headcount, ("1\u00a0250", "8.0", "-"))) == [1250, 8, None]


def test_spreadsheet_number_is_a_date_but_a_birthday_needs_its_year(app: Application, tmp_path: Path) -> None:
    create_club(app)
    rows = [("Nom", "Prénom", "Date de naissance"), ("Aubert", "Claire", "29469"), ("Benali", "Karim", "5 sept.")]
    member_imports.import_file(app, csv_file(tmp_path / "list.csv", rows))

    assert [app.members.member(row.id).born_on for row in app.overview.rows()] == [date(1980, 9, 5), None]


def test_percentages_under_remise_are_discounts(app: Application, tmp_path: Path) -> None:
    create_club(app)
    rows = [("Nom", "Prénom", "Remise"), ("Aubert", "Claire", "10%"), ("Benali", "Karim", "")]

    assert app.imports.read_source(csv_file(tmp_path / "list.csv", rows)).mapping.roles == {2: "discount"}


def test_club_named_on_every_line_without_headers_is_not_the_family_name(app: Application) -> None:
    create_club(app)
    people = ("HELENE;LEFEVRE", "JEAN NOEL;GARNIER", "LOIC;MORVAN")
    text = "".join(f"01395{number} Z;BILLARD DU LOIRET;{person};R2\n" for number, person in enumerate(people))

    assert app.imports.read_source(text.encode()).mapping.keys[2:4] == ("first_name", "last_name")


def test_list_with_an_endless_name_is_refused_with_the_limit(app: Application, tmp_path: Path) -> None:
    create_club(app)
    with pytest.raises(UserError, match=r"Ligne 2.*200"):
        member_imports.import_file(app, csv_file(tmp_path / "list.csv", [("Nom", "Prénom"), ("A" * 201, "Claire")]))


def test_form_has_the_same_limit_for_a_name() -> None:
    with pytest.raises(ValidationError, match="200"):
        CreateAssociation(name="A" * 201)


@pytest.mark.parametrize("cell", ["#DIV/0!", "Err:502", "6.050E+01", "1/2"])
def test_error_or_fraction_is_no_sum(cell: str) -> None:
    assert sum_cell(cell) is None


def test_sum_is_read_with_any_separator_of_thousands() -> None:
    assert [str(sum_cell(cell)) for cell in ("1,250.50", "1 250,50 €", "3 x 20 + 0,5")] == ["1250.50"] * 2 + ["60.50"]
