"""What an import holds in memory grows with the lines of a list, not with its bytes."""

from __future__ import annotations

import tracemalloc
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.interchange import long_lists
from secretariat.members.transfer import recognising, work, writing
from secretariat.members.transfer.rows import ImportMembers
from tests.services.import_files import counts, found

pytestmark = pytest.mark.slow

LINES, LETTERS = 1_200, 20_000  # far more lines than the columns are told by


def test_a_long_list_is_imported_and_compared_without_being_held(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(long_lists, "_HELD", 0)
    for module, name in ((long_lists, "_BLOCK"), (recognising, "_BLOCK"), (work, "FEW"), (writing, "_CHUNK_ASIDE")):
        monkeypatch.setattr(module, name, 10)
    monkeypatch.setattr("secretariat.members.transfer.lines.REPORT_EVERY", 10)
    long = "x" * (LETTERS // 2)
    lines = (f"Atelier {at};Niort;{at} {long};{long} {at}" for at in range(LINES))
    (tmp_path / "a.csv").write_text("\n".join(("Société;Ville;Remarque;Histoire", *lines, "")), encoding="utf-8")
    source = found(app).imports.read_source(tmp_path / "a.csv")
    app.store._settler.stop()  # a file at rest is read whole, by another thread
    app.imports.prepare(source)  # what is loaded once is no part of it
    for status in ("new", "unchanged"):
        tracemalloc.start()
        try:
            report = app.imports.run(ImportMembers(source=source, mapping=source.mapping))
            _now, most = tracemalloc.get_traced_memory()
        finally:
            tracemalloc.stop()
        assert counts(report) == {status: LINES}
        assert most < LINES * LETTERS / 3
    last = app.members.member(max(row.id for row in app.directory.rows()))
    assert (last.notes, last.extra) == (f"{LINES - 1} {long}", {"Histoire": f"{long} {LINES - 1}"})
