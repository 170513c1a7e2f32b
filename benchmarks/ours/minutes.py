"""The minutes of three hours in their page and in the former editor: opened, scrolled, typed in."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any

from benchmarks import long_sitting

_TYPED = " Le conseil prend acte de cette remarque et y reviendra."


def compare(file: str, rounds: int) -> dict[str, dict[str, list[float]]]:
    """Seconds of the processor, of all threads, until each thing is painted; by work and by side, in turns."""
    from PySide6.QtGui import QTextCursor
    from PySide6.QtTest import QTest
    from PySide6.QtWidgets import QApplication

    from benchmarks.baselines.minutes import FormerEditor
    from secretariat.base.settings import Settings
    from secretariat.bootstrap import open_association
    from secretariat.ui.app import make_application
    from secretariat.ui.context import make_context
    from secretariat.ui.meetings.minutes import MinutesView
    from secretariat.ui.theme import Theme

    application, look, app = make_application(), Theme("light", 100), open_association(file, Settings())
    look.apply()
    meeting_id = long_sitting.hold(app)
    long_sitting.write_up(app, meeting_id)
    sheet, plain = app.meetings.sheet(meeting_id), app.writing.plain_minutes(meeting_id)
    context = make_context(application, look, app)
    app.changes.subscribe(context.feed.post)
    taken: dict[str, dict[str, list[float]]] = {work: {"ours": [], "former": []} for work in ("open", "scroll", "key")}

    def timed(work: str, side: str, do: Callable[..., object], *given: Any) -> None:
        start = time.process_time()
        do(*given)
        QApplication.processEvents()
        taken[work][side].append(time.process_time() - start)

    def settle() -> None:
        while context.runner.pending():
            context.runner.wait_idle()
            QApplication.processEvents()

    def open_ours(view: MinutesView) -> None:
        view.open_meeting(sheet)
        settle()

    def open_former(editor: FormerEditor) -> None:
        # It read the text, the steps, and what was missing.
        app.meetings.minutes(meeting_id), app.register.approval(meeting_id), app.writing.missing(meeting_id)
        editor.set_markdown(plain)

    for _round in range(rounds + 1):  # the first one loads the modules
        view, editor = MinutesView(context), FormerEditor()
        view.resize(1366, 680)
        editor.resize(752, 616)
        for side, widget, text, opened in (
            ("ours", view, view.text, open_ours),
            ("former", editor, editor, open_former),
        ):
            widget.show()
            QApplication.processEvents()
            timed("open", side, opened, widget)
            text.document().documentLayout().documentSize()
            bar = text.verticalScrollBar()
            for value in range(0, bar.maximum(), 360):
                timed("scroll", side, bar.setValue, value)
            cursor = text.document().find("premier versement", text.document().characterCount() // 2)
            cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
            text.setTextCursor(cursor)
            text.setFocus()
            QApplication.processEvents()
            for letter in _TYPED:
                timed("key", side, QTest.keyClick, text, letter)
            widget.close()
            settle()
            widget.deleteLater()
    app.store.close()
    taken["open"] = {side: found[1:] for side, found in taken["open"].items()}
    return taken
