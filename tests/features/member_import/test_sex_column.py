"""Test the civility that an import takes from a « Sexe » column."""

from pathlib import Path

from secretariat.application import Application
from tests.helpers import member_imports
from tests.helpers.club import create_club
from tests.helpers.services.import_files import csv_file


def test_sex_gives_the_civility_where_none_is_written(app: Application, tmp_path: Path) -> None:
    create_club(app)
    rows = [
        ("Civilité", "Nom", "Prénom", "Sexe"),
        ("", "Aubert", "Claire", "F"),
        ("", "Benali", "Karim", "Masculin"),
        ("Dr", "Collet", "Anne", "F"),
        ("", "Dumas", "Camille", "autre"),
    ]
    member_imports.import_file(app, csv_file(tmp_path / "list.csv", rows))

    assert [app.members.member(row.id).civility for row in app.overview.rows()] == ["Mme", "M.", "Dr", ""]
