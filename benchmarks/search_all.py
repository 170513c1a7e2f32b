"""« Rechercher partout » among 5 000 members and twenty years of minutes: from a key until its answers are painted."""

from __future__ import annotations

import time
from collections import defaultdict
from statistics import median

from benchmarks.archive import write_archive
from benchmarks.measure import Bench, Result, processor_seconds
from benchmarks.questions import QUESTIONS


def measure(bench: Bench) -> Result:
    """Both sides in one process, in turns, on the last key of each of the sixty questions.

    That key is often foreseen in the pause before it, and has little to paint: the note tells of earlier keys, and of
    the same key when nothing is prepared.
    """
    members, years = bench.size(5_000, 200), bench.size(20, 2)
    file = bench.folder / "archive.secretariat"
    write_archive(file, members=members, years=years)
    taken = bench.child("benchmarks.search_all:compare", str(file), bench.size(1, 6)).answer
    ours, theirs = median(taken["ours"]), median(taken["theirs"])
    way, cold = (median(taken[f"theirs{each}"]) / median(taken[f"ours{each}"]) for each in (" before", " unforeseen"))
    slowest = max(taken["ours"] + taken["ours before"] + taken["ours unforeseen"])
    return Result(
        name="search_all",
        value=ours * 1_000,
        unit="ms",
        baseline=theirs * 1_000,
        ratio=theirs / ours,
        target=20,
        note=f"{members} members, {years} years; {way:.1f} × on the way there, {cold:.1f} × when no key is foreseen;"
        f" slowest key {slowest * 1_000:.0f} ms; after the first Ctrl+K,"
        f" names are there in {taken['first'][0]:.1f} s and everything in {taken['first'][1]:.1f} s",
    )


def compare(file: str, step: int) -> dict[str, list[float]]:
    """Seconds of each key on both sides; of the first opening, until a name and until everything is found."""
    from PySide6.QtCore import QEvent, QEventLoop, Qt
    from PySide6.QtGui import QKeyEvent
    from PySide6.QtWidgets import QApplication

    from benchmarks.baselines.like import PlainSearch
    from benchmarks.ours.program import settle, show_window

    window, theirs = show_window(), PlainSearch(file)
    window.open_target(file)
    settle(window)
    taken: dict[str, list[float]] = defaultdict(list)
    start = time.perf_counter()
    window.find_everywhere("khelifi")
    sheet = window.search_sheet
    assert sheet is not None
    for is_there in (lambda: sheet.lines.hits, lambda: not sheet.finder.is_reading):
        while not is_there():
            QApplication.processEvents(QEventLoop.ProcessEventsFlag.WaitForMoreEvents)
        taken["first"].append(time.perf_counter() - start)
    asked = [text for text, _answer in QUESTIONS[::step]]
    begun = [text[:length] for text in asked for length in range(1, len(text))][::5]
    rounds = {"": asked, " before": begun, " unforeseen": asked}
    for name, text in ((name, text) for name, texts in rounds.items() for text in texts):
        if name == " unforeseen":
            sheet.ahead.keys = 0
        sheet.field.setText(text[:-1])
        settle(window)
        key = QKeyEvent(QEvent.Type.KeyPress, 0, Qt.KeyboardModifier.NoModifier, text[-1])
        start = processor_seconds()  # a key is answered in its own thread, and waits for nothing
        QApplication.sendEvent(sheet.field, key)
        QApplication.sendPostedEvents()  # lays out, and paints
        taken[f"ours{name}"].append(processor_seconds() - start)
        taken[f"theirs{name}"].append(theirs.search(text))
    window.context.runner.close()
    return taken
