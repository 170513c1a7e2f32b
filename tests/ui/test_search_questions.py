"""Sixty everyday questions: the right answer is among the first three at least 57 times.

With ``SECRETARIAT_PROOFS=full`` they are typed at a person's speed on 5 000 members and twenty years of minutes.
"""

from __future__ import annotations

from pathlib import Path

from benchmarks.archive import write_archive
from benchmarks.questions import QUESTIONS
from secretariat.ui.main_window import MainWindow
from tests.helpers.proofs import rounds, takes_its_time
from tests.ui.hands import Hands
from tests.ui.windows import settle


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
