"""Test importing a real list again, shuffled or after a manual correction, and undoing the imports."""

from __future__ import annotations

import csv
import random
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.member_import.errors import NoNameColumnError, NotMemberListError
from secretariat.features.members.commands import EditMember
from tests.helpers import member_imports
from tests.helpers.real_files import REAL_FILES, needs_real_files
from tests.helpers.services.import_files import create_association
from tests.helpers.tables import dump_tables

LISTS = sorted(REAL_FILES.glob("members/*.csv"))
pytestmark = [
    pytest.mark.release,
    needs_real_files("real member lists as members/*.csv", "members"),
]  # imports of whole files


def _list_members(app: Application) -> list[tuple[str, str, str, str]]:
    return sorted((row.name, row.number, row.email, row.city) for row in app.overview.rows())


def _write_shuffled(app: Application, path: Path, target: Path) -> Path:
    table = app.imports.read_source(path).table
    lines = [row.cells for row in table.rows]
    random.Random(7).shuffle(lines)
    with target.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file, delimiter=";").writerows([table.headers, *lines] if table.has_header else lines)
    return target


@pytest.mark.parametrize("path", LISTS, ids=lambda path: path.stem)
def test_a_real_list_imported_again_creates_nobody_keeps_corrections_and_can_be_undone(
    app: Application, path: Path, tmp_path: Path
) -> None:
    create_association(app)
    before = dump_tables(app.store)
    try:
        report = member_imports.import_file(app, path)
    except (NotMemberListError, NoNameColumnError):
        assert dump_tables(app.store) == before  # tickets, and the streets of a quarter
        return

    assert report.to_create
    members = _list_members(app)
    for again in (path, _write_shuffled(app, path, tmp_path / "mixed.csv")):
        assert member_imports.import_file(app, again).to_create == 0, again.name
        assert _list_members(app) == members

    row = app.overview.rows()[0]
    app.members.edit_member(EditMember(party_id=row.id, version=None, city="Saint-Corrigé", notes="Écrit à la main"))
    for again in (path, tmp_path / "mixed.csv"):
        member_imports.import_file(app, again)
    corrected = app.members.member(row.id)
    assert (corrected.city, corrected.notes) == ("Saint-Corrigé", "Écrit à la main")

    # Undoing every step restores the file.
    while app.overview.rows():
        app.undo()
    assert dump_tables(app.store) == before
