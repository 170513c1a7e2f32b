"""Drive the « Vos statuts » interview."""

from __future__ import annotations

from secretariat.core.routes import StatutesRoute
from secretariat.features.meetings.ui.statutes.fill_in_blanks import BlankField
from secretariat.features.meetings.ui.statutes.questionnaire_dialog import StatutesDialog
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.real_statutes import parse_answers
from tests.helpers.ui.windows import settle


def open_statutes(window: MainWindow, article: str = "", meeting_id: int | None = None) -> StatutesDialog:
    window.go_to(StatutesRoute(article, meeting_id))
    settle(window)
    dialog = next(child for child in window.findChildren(StatutesDialog) if child.isVisible())
    dialog.activateWindow()
    return dialog


def answer_interview(window: MainWindow, text: str) -> list[str]:
    """Answer the interview from a ``real_statutes`` text, close it and return the question keys asked."""
    dialog = open_statutes(window)
    by_question = {command.question: command for command in parse_answers(text)}
    asked = []

    while dialog.card is not None:
        card = dialog.card
        answer = by_question[card.question.key]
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
                    field.set_blank_value(value)
                else:
                    field.setText(value[0])

        dialog.save_and_continue()
        settle(window)

    dialog.request_close()
    settle(window)
    return asked
