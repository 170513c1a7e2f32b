"""Test that every search compares names in the same way, so that « ndiaye » finds « N’Diaye »."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.text_normalization import matches_search_key
from secretariat.features.member_import.rows import LineStatus
from secretariat.features.members.commands import SaveCategory
from tests.helpers import member_imports
from tests.helpers.services.import_files import counts, create_association, csv_file

pytestmark = pytest.mark.both_databases

WRITTEN = [("Awa", "N'Diaye"), ("Paul", "De La Tour"), ("Kate", "O’Brien"), ("Anne", "Belle-Rive"), ("Yann", "Le Goff")]
TYPED = ["NDIAYE", "DELATOUR", "OBRIEN", "BELLERIVE", "LEGOFF"]
HEADERS = ["Nom", "Prénom", "Code postal"]


@pytest.fixture
def app_with_members(app: Application, tmp_path: Path) -> Application:
    create_association(app)
    rows = [HEADERS, *([last, first, "79000"] for first, last in WRITTEN)]
    member_imports.import_file(app, csv_file(tmp_path / "known.csv", rows))
    assert len(app.overview.rows()) == len(WRITTEN)
    return app


def _search_everywhere(app: Application, text: str) -> list[str]:
    return [answer.entry.title for answer in app.search.find(text).results]


SEARCHES: dict[str, Callable[[Application, str], list[str]]] = {
    "the list": lambda app, text: [row.name for row in app.overview.rows() if matches_search_key(text, row.search_key)],
    "the search everywhere": _search_everywhere,
    "check-in at an event": lambda app, text: [row.name for row in app.events.search_people(text)],
    "the payment of a due": lambda app, text: [
        row.name for row in app.dues.payers() if matches_search_key(text, row.search_key)
    ],
    "the duplicate warning": lambda app, text: [row.name for row in app.members.find_similar(text)],
}


@pytest.mark.parametrize("search_name", SEARCHES)
def test_a_name_is_found_without_its_apostrophe_hyphen_and_spaces(
    app_with_members: Application, search_name: str
) -> None:
    for (first, last), typed in zip(WRITTEN, TYPED, strict=True):
        text = f"{first} {typed}" if search_name == "the duplicate warning" else typed.lower()
        assert SEARCHES[search_name](app_with_members, text) == [f"{first} {last}"], typed
        assert SEARCHES[search_name](app_with_members, f"{first} {last}") == [f"{first} {last}"], last


def test_an_import_recognises_names_without_their_apostrophe_hyphen_and_spaces(
    app_with_members: Application, tmp_path: Path
) -> None:
    rows = [HEADERS, *([typed, first, "79000"] for (first, _last), typed in zip(WRITTEN, TYPED, strict=True))]
    report = member_imports.import_file(app_with_members, csv_file(tmp_path / "again.csv", rows))
    assert counts(report) == {str(LineStatus.UNCHANGED): len(WRITTEN)}
    assert len(app_with_members.overview.rows()) == len(WRITTEN)


def test_a_name_brought_back_by_undo_is_found_as_before(app_with_members: Application) -> None:
    row = next(row for row in app_with_members.overview.rows() if row.name == "Yann Le Goff")
    app_with_members.members.delete_members([row.id])
    assert _search_everywhere(app_with_members, "legoff") == []
    app_with_members.undo()
    assert _search_everywhere(app_with_members, "legoff") == ["Yann Le Goff"]


def test_an_import_matches_a_category_whatever_its_plural_case_and_apostrophe(app: Application, tmp_path: Path) -> None:
    app.members.save_category(SaveCategory(name="Membre d’honneur", is_honorary=True))
    written = ("Membres d’honneur", "Membre d'honneur", "MEMBRES D HONNEUR")
    rows = [["Raison sociale", "Catégorie"], *([f"Sage {index}", name] for index, name in enumerate(written))]

    # The second file holds the same members, with a blank row to make it another file.
    for blank_count in range(2):
        blank_rows = [["", ""]] * blank_count
        report = member_imports.import_file(app, csv_file(tmp_path / f"{blank_count}.csv", [*rows, *blank_rows]))

    assert counts(report) == {str(LineStatus.UNCHANGED): len(written)}
    assert {row.category for row in app.overview.rows()} == {"Membre d’honneur"}


def test_the_search_everywhere_finds_a_town_and_a_number_as_people_type_them(app: Application, tmp_path: Path) -> None:
    rows = [
        ["Numéro", "Raison sociale", "Code postal", "Ville"],
        ["0042", "Quai Libre", "86100", "Châtellerault"],
        ["A-7", "Abeille IA", "16400", "La Couronne"],
    ]
    member_imports.import_file(app, csv_file(tmp_path / "towns.csv", rows))
    for typed in ("chatellerault", "Châtellerault", "42", "0042"):
        assert _search_everywhere(app, typed) == ["Quai Libre"], typed
    for typed in ("la couronne", "a-7", "A7"):
        assert _search_everywhere(app, typed) == ["Abeille IA"], typed
