"""The pages of a year as the program writes them, and as the rival does."""

from __future__ import annotations

import gc
import io
from collections.abc import Callable
from pathlib import Path
from typing import Any

from benchmarks.baselines.member_years import write_stories
from benchmarks.measure import processor_seconds
from secretariat.application import Application
from secretariat.documents import flow
from secretariat.documents.member_year import write_years
from secretariat.store.store import Store


def compare(file: str, rounds: int) -> dict[str, Any]:
    """Seconds of each round, after one that loads modules and fonts; no measured line is remembered between two."""
    app = Application(Store.open(Path(file), actor="Camille Morel", seat="benchmark"))

    def read() -> Any:
        found = app.member_years.pages()
        return found.words, [found.page(id_) for id_, each in found.members.items() if each.is_counted]

    words, pages = read()
    sides: dict[str, Callable[[], object]] = {
        "reading": read,
        "ours": lambda: write_years(io.BytesIO(), words, pages),
        "platypus": lambda: write_stories(io.BytesIO(), words, pages),
    }
    write_years(io.BytesIO(), words, pages[:1])
    write_stories(io.BytesIO(), words, pages[:1])
    taken: dict[str, Any] = {"pages": len(pages)}
    for _round in range(rounds):
        for name, work in sides.items():
            flow.break_lines.cache_clear()
            flow._words.cache_clear()
            gc.collect()
            started = processor_seconds()
            work()
            taken.setdefault(name, []).append(processor_seconds() - started)
    app.let_go()
    return taken
