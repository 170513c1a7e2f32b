"""Test that a list is refused rather than priced as usual when a cell about a price is not understood."""

from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError
from tests.helpers import member_imports
from tests.helpers.dues_sheets import create_school, format_dues, import_as_proposed, write_sheet


@pytest.mark.parametrize(
    ("title", "usual", "cell"),
    [
        ("Montant dû", "50", "#REF!"),
        ("Montant dû", "50", "5O"),
        ("Montant dû", "50", "à voir"),
        ("Réduction", "10%", "moitié"),
        ("Piano", "x", "mardi"),
        ("Piano", "x", "1 trim. seulement"),
        ("Piano", "x", "10 séances"),
    ],
)
def test_price_that_is_not_understood_is_refused(
    app: Application, tmp_path: Path, title: str, usual: str, cell: str
) -> None:
    create_school(app)
    path = write_sheet(tmp_path, f"Tarif;{title}", f"Adulte;{usual}|" * 3 + f"Adulte;{cell}")

    assert cell in member_imports.import_file(app, path, dry_run=True).notes[0]
    with pytest.raises(UserError, match=f"ligne 5.*{cell}"):
        import_as_proposed(app, path)
    assert not format_dues(app)


def test_total_of_a_line_stands_for_a_discount_that_is_not_understood(app: Application, tmp_path: Path) -> None:
    create_school(app)
    lines = "Adulte;10%;54|" * 3 + "Adulte;moitié;30"
    import_as_proposed(app, write_sheet(tmp_path, "Tarif;Réduction;Montant dû", lines))
    assert format_dues(app) == "54/0 54/0 54/0 30/0"
