"""Statutes told through « Vos statuts », as somebody who reads them would."""

from __future__ import annotations

from secretariat.directory.places import YourStatutes
from secretariat.ui.main_window import MainWindow
from secretariat.ui.statutes.dialog import StatutesDialog
from secretariat.ui.statutes.sentence import BlankField
from tests.helpers.real_statutes import SINCE, answers
from tests.ui.windows import settle


def open_statutes(window: MainWindow, article: str = "", meeting_id: int | None = None) -> StatutesDialog:
    window.go_to(YourStatutes(article, meeting_id))
    settle(window)
    dialog = next(each for each in window.findChildren(StatutesDialog) if each.isVisible())
    dialog.activateWindow()
    return dialog


def answer_interview(window: MainWindow, text: str) -> list[str]:
    """Answer what the interview asks by a text such as those of ``real_statutes``, and close; what was asked."""
    dialog, told, asked = open_statutes(window), {each.question: each for each in answers(text)}, []
    dialog.since.set_value(SINCE)
    dialog.since.editingFinished.emit()
    while dialog.card is not None:
        card = dialog.card
        answer = told[card.question.key]
        asked.append(card.question.key)
        assert len(asked) < 40, asked
        card.silent.setChecked(card.question.main.key not in answer.lines)
        for key, filled in answer.lines.items():
            if key not in card.sentences:
                card.add_line(key)
            card.articles[key].setText(answer.articles[key])
            for name, value in filled.items():
                field = card.sentences[key].blanks[name]
                if isinstance(field, BlankField):
                    field.fill(value)
                else:
                    field.setText(value[0])
        dialog.go_on()
        settle(window)
    dialog.leave()
    settle(window)
    return asked
