"""What an import holds in memory grows with the lines of a list, not with its bytes."""

from __future__ import annotations

import tracemalloc
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.features.member_import import apply_import, exact_matching, importer
from secretariat.features.member_import.rows import ImportMembers
from secretariat.formats import large_csv_reader
from tests.helpers.services.import_files import counts, create_association

pytestmark = pytest.mark.slow

# far more lines than the columns are told by
LINES = 1_200
LETTERS = 20_000


def test_a_long_list_is_imported_and_compared_without_being_held(
    app: Application, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(large_csv_reader, "_MAX_IN_MEMORY", 0)
    for module, name in (
        (large_csv_reader, "_BLOCK"),
        (exact_matching, "_BLOCK"),
        (importer, "MAX_IDS_IN_QUERY"),
        (apply_import, "_DEFERRED_CHUNK_SIZE"),
    ):
        monkeypatch.setattr(module, name, 10)
    monkeypatch.setattr("secretariat.features.member_import.row_parser.REPORT_EVERY", 10)
    long = "x" * (LETTERS // 2)
    lines = (f"Atelier {at};Niort;{at} {long};{long} {at}" for at in range(LINES))
    (tmp_path / "a.csv").write_text("\n".join(("Société;Ville;Remarque;Histoire", *lines, "")), encoding="utf-8")
    source = create_association(app).imports.read_source(tmp_path / "a.csv")
    app.store._idle_tasks.stop()  # a file at rest is read whole, by another thread
    app.imports.preview(source)  # what is loaded once is no part of it
    for status in ("new", "unchanged"):
        tracemalloc.start()
        try:
            report = app.imports.run(ImportMembers(source=source, mapping=source.mapping))
            _now, most = tracemalloc.get_traced_memory()
        finally:
            tracemalloc.stop()
        assert counts(report) == {status: LINES}
        assert most < LINES * LETTERS / 3
    last = app.members.member(max(row.id for row in app.overview.rows()))
    assert (last.notes, last.extra) == (f"{LINES - 1} {long}", {"Histoire": f"{long} {LINES - 1}"})
