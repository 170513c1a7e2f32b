"""The page of the minutes as somebody works in it."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QCoreApplication, QPoint
from PySide6.QtGui import QTextCursor
from shiboken6 import isValid

from secretariat.ui.meetings.minutes import MinutesView
from secretariat.ui.meetings.minutes_dialog import FactDialog
from secretariat.ui.meetings.minutes_paint import box_of, ends_of
from secretariat.ui.widgets.form import write
from tests.ui.hands import Hands
from tests.ui.signing import dialog


def shown(view: MinutesView) -> str:
    """The words of the page, with plain spaces."""
    return " ".join(view.text.toPlainText().split())


def look_at(view: MinutesView, words: str) -> QTextCursor:
    """Scroll to the first line that holds these words, the cursor at its end."""
    cursor = view.text.document().find(words)
    assert not cursor.isNull(), shown(view)
    cursor.clearSelection()
    cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
    view.window().activateWindow()
    QCoreApplication.processEvents()
    view.text.go(cursor, share=3)
    view.text.setFocus()
    return cursor


def click_below(view: MinutesView, hands: Hands, words: str) -> None:
    """Click between the fact that holds these words and what follows it."""
    last = ends_of(look_at(view, words).block())[1]
    hands.click(view.text.viewport(), QPoint(200, round(box_of(view.text, last).bottom()) + 3))


def write_below(view: MinutesView, hands: Hands, words: str, said: str) -> None:
    """Type under a fact, and pause until it is kept."""
    click_below(view, hands, words)
    hands.type(said)
    hands.wait(600)


def answer(settle: Callable[[], object], **values: object) -> FactDialog:
    """Fill the sheet of a fact that is open, and record it."""
    settle()
    asking = dialog(FactDialog)
    for key, value in values.items():
        write(asking.form.fields[key].control, value)
    behind = asking.parentWidget()
    asking.verb.click()
    settle()
    if behind is not None and not (isValid(asking) and asking.isVisible()):
        behind.activateWindow()  # as a desktop does
        QCoreApplication.processEvents()
    return asking


def name_officers(view: MinutesView, settle: Callable[[], object], chair: str, secretary: str) -> None:
    """« Corriger dans la séance » on the opening: who chaired, who kept the minutes."""
    settle()
    view.text.go_to_fact("opening")
    view.actions_.correct()
    answer(settle, chaired_by=chair, secretary=secretary)
