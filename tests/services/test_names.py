"""One comparison of names, wherever somebody is looked for: « ndiaye » is « N’Diaye » (MEMBERS-01)."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.base.text import is_found
from secretariat.meetings.sitting.rules import Elector
from secretariat.members.commands import SaveCategory
from secretariat.members.transfer.rows import LineStatus
from secretariat.ui.sitting.finder import Finder
from tests.services.import_files import counts, csv_file, found

pytestmark = pytest.mark.both_databases

WRITTEN = [("Awa", "N'Diaye"), ("Paul", "De La Tour"), ("Kate", "O’Brien"), ("Anne", "Belle-Rive"), ("Yann", "Le Goff")]
TYPED = ["NDIAYE", "DELATOUR", "OBRIEN", "BELLERIVE", "LEGOFF"]
HEADERS = ["Nom", "Prénom", "Code postal"]


@pytest.fixture
def known(app: Application, tmp_path: Path) -> Application:
    found(app)
    rows = [HEADERS, *([last, first, "79000"] for first, last in WRITTEN)]
    app.imports.import_file(csv_file(tmp_path / "known.csv", rows))
    assert len(app.directory.rows()) == len(WRITTEN)
    return app


def _finder(app: Application, text: str) -> list[str]:
    electors = [
        Elector(
            party_id=row.id,
            number=row.number,
            name=row.name,
            sort_key=row.sort_key,
            representative="",
            college="",
            votes=1,
            may_vote=True,
        )
        for row in app.directory.rows()
    ]
    return [each.name for each in Finder(electors).find(text)]


def _everywhere(app: Application, text: str) -> list[str]:
    return [each.passage.title for each in app.search.find(text).answers]


PLACES: dict[str, Callable[[Application, str], list[str]]] = {
    "the list": lambda app, text: [row.name for row in app.directory.rows() if is_found(text, row.search_key)],
    "the search everywhere": _everywhere,
    "the door of an event": lambda app, text: [row.name for row in app.events.people(text)],
    "the door of an assembly": _finder,
    "the payment of a due": lambda app, text: [row.name for row in app.dues.payers() if is_found(text, row.search_key)],
    "the warning of twins": lambda app, text: [row.name for row in app.members.similar(text)],
}


@pytest.mark.parametrize("place", PLACES)
def test_a_name_is_found_without_its_apostrophe_hyphen_and_spaces(known: Application, place: str) -> None:
    for (first, last), typed in zip(WRITTEN, TYPED, strict=True):
        text = f"{first} {typed}" if place == "the warning of twins" else typed.lower()
        assert PLACES[place](known, text) == [f"{first} {last}"], typed
        assert PLACES[place](known, f"{first} {last}") == [f"{first} {last}"], last


def test_an_import_takes_the_same_names_for_the_same_members(known: Application, tmp_path: Path) -> None:
    rows = [HEADERS, *([typed, first, "79000"] for (first, _last), typed in zip(WRITTEN, TYPED, strict=True))]
    report = known.imports.import_file(csv_file(tmp_path / "again.csv", rows))
    assert counts(report) == {str(LineStatus.UNCHANGED): len(WRITTEN)}
    assert len(known.directory.rows()) == len(WRITTEN)


def test_a_name_brought_back_by_undo_is_found_as_before(known: Application) -> None:
    row = next(row for row in known.directory.rows() if row.name == "Yann Le Goff")
    known.members.delete_members([row.id])
    assert _everywhere(known, "legoff") == []
    known.undo()
    assert _everywhere(known, "legoff") == ["Yann Le Goff"]


def test_a_plural_makes_no_other_category(app: Application, tmp_path: Path) -> None:
    """IMPORT-16: members of honour, who pay nothing, stayed so only when the file wrote the category as the program."""
    app.members.save_category(SaveCategory(name="Membre d’honneur", is_honorary=True))
    written = ("Membres d’honneur", "Membre d'honneur", "MEMBRES D HONNEUR")
    rows = [["Raison sociale", "Catégorie"], *([f"Sage {at}", name] for at, name in enumerate(written))]
    for _time in range(2):
        report = app.imports.import_file(csv_file(tmp_path / f"{_time}.csv", [*rows, *[["", ""]] * _time]))
    assert counts(report) == {str(LineStatus.UNCHANGED): len(written)}
    assert {row.category for row in app.directory.rows()} == {"Membre d’honneur"}


def test_the_search_everywhere_finds_a_town_and_a_number_as_people_type_them(app: Application, tmp_path: Path) -> None:
    rows = [
        ["Numéro", "Raison sociale", "Code postal", "Ville"],
        ["0042", "Quai Libre", "86100", "Châtellerault"],
        ["A-7", "Abeille IA", "16400", "La Couronne"],
    ]
    app.imports.import_file(csv_file(tmp_path / "towns.csv", rows))
    for typed in ("chatellerault", "Châtellerault", "42", "0042"):
        assert _everywhere(app, typed) == ["Quai Libre"], typed
    for typed in ("la couronne", "a-7", "A7"):
        assert _everywhere(app, typed) == ["Abeille IA"], typed
