"""Sixty everyday questions: the right answer is among the first three at least 57 times.

With ``SECRETARIAT_PROOFS=full`` they are typed at a person's speed on 5 000 members and twenty years of minutes.
"""

from __future__ import annotations

from pathlib import Path

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtGui import QImage
from PySide6.QtWidgets import QApplication

from secretariat.search.rules import Group
from secretariat.search.rules.expressions import Held
from secretariat.search.rules.questions import Question
from secretariat.search.service.vocabulary import Vocabulary
from secretariat.ui.main_window import MainWindow
from tests.helpers.proofs import rounds, takes_its_time
from tests.helpers.search_archive import write_archive
from tests.helpers.search_questions import QUESTIONS
from tests.ui.hands import Hands
from tests.ui.windows import settle

RGB = QImage.Format.Format_RGB32


@takes_its_time
def test_the_right_answer_is_among_the_first_three(window: MainWindow, home: Path, hands: Hands) -> None:
    file = home / "archive.secretariat"
    write_archive(file, members=rounds(200, 5_000), years=rounds(2, 20))
    window.open_target(str(file))
    settle(window)
    hands.press("Ctrl+K")
    sheet, missed = window.search_sheet, {}
    assert sheet is not None
    for question, answer in QUESTIONS:
        by_hand = rounds(0, len(question))
        sheet.field.setText(question[by_hand:])
        hands.type(question[:by_hand])
        first = [" ".join(f"{hit.title.text} / {hit.detail.text}".split()) for hit in sheet.lines.hits[:3]]
        if not any(answer in each for each in first):
            missed[question] = first
    print(f"{len(QUESTIONS) - len(missed)} of {len(QUESTIONS)}", *missed.items(), sep="\n")
    assert len(set(QUESTIONS)) == 60
    assert len(missed) <= 3, missed


def test_what_is_left_out_to_answer_quickly_changes_nothing(
    window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Neither the groups that are not asked, nor the pieces that are not painted again."""
    file = home / "archive.secretariat"
    write_archive(file, members=80, years=1)
    window.open_target(str(file))
    settle(window)
    window.find_everywhere("khelifi")
    settle(window)
    sheet, search = window.search_sheet, window.context.opened.search
    assert sheet is not None
    for text in ("06 39 98", "relancer", "caillou fils"):
        for length in range(1, len(text) + 1):
            sheet.field.setText(text[:length])
            QApplication.sendPostedEvents()
            sheet.lines.step(length % 2)
            QApplication.sendPostedEvents()
            view = sheet.lines.viewport()
            corner = view.mapTo(window, QPoint())
            shown = window.screen().grabWindow(window.winId(), corner.x(), corner.y(), view.width(), view.height())
            assert shown.toImage().convertToFormat(RGB) == view.grab().toImage().convertToFormat(RGB), text[:length]
    begun = [text[:length] for text, _answer in QUESTIONS for length in range(len(text), 0, -3)]
    quickly = [search.answer(text) for text in begun]

    def everything(words: Vocabulary, asked: Question) -> Held:
        return Held(words.times.keys(), [each.text for each in asked.typed], Group, Group, Group)

    monkeypatch.setattr(Vocabulary, "held", everything)
    assert [search.answer(text) for text in begun] == quickly
