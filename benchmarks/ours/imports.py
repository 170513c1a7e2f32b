"""Importing a CSV file as the program does it."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any

from benchmarks.measure import processor_seconds


def run(source: str, target: str) -> dict[str, Any]:
    """Import into a new association; what the import alone took, members made, lines told apart by status."""
    from secretariat.association.commands import CreateAssociation
    from secretariat.base.settings import Settings
    from secretariat.bootstrap import new_association

    Path(target).unlink(missing_ok=True)
    app = new_association(target, Settings())
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    app.load()  # as in the window, and as the libraries of the baseline are before its clock starts
    start, before = time.perf_counter(), processor_seconds()
    report = app.imports.import_file(Path(source))
    seconds, processor = time.perf_counter() - start, processor_seconds() - before
    members = len(app.directory.rows())
    app.store.close()
    return {
        "seconds": seconds,
        "processor": processor,
        "members": members,
        "counts": {status.value: count for status, count in report.counts.items()},
    }
