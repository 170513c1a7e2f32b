"""Test the « Vos statuts » dialog: the interview, and changing one rule later."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtWidgets import QDialog, QLabel, QWidget

from secretariat import bootstrap
from secretariat.core.routes import StatutesRoute
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind, resolve_statutes
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.ui.statutes.questionnaire_dialog import StatutesDialog
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui import theme
from secretariat.ui.pdf_output import PrintPreview
from tests.helpers.dashboard import load_todos
from tests.helpers.real_statutes import SINCE, TEXTS, parse_answers
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.statutes_interview import answer_interview, open_statutes
from tests.helpers.ui.windows import open_on_blank_page, settle

AGO = MeetingKind.ORDINARY


@pytest.fixture(autouse=True)
def _close_dialogs(window: MainWindow) -> Iterator[None]:
    yield
    for dialog in window.findChildren(QDialog):
        dialog.done(0)


@pytest.fixture
def empty_window(window: MainWindow, home: Path) -> MainWindow:
    """Open the window on an empty association."""
    app = bootstrap.new_association(home / "amis.secretariat", Settings())
    app.association.create_association(CreateAssociation(name="Amis"))
    app.store.close()
    open_on_blank_page(window, str(home / "amis.secretariat"))
    return window


def texts(widget: QWidget) -> str:
    return " ".join(" ".join(label.text() for label in widget.findChildren(QLabel) if label.isVisible()).split())


def current_question(dialog: StatutesDialog) -> str:
    return dialog.card.question.key if dialog.card is not None else ""


@pytest.mark.parametrize("name", ["S-02", "S-03", "S-08"])  # the others take the same way: test_statute_defaults.py
def test_real_statutes_are_entered_through_the_interview(empty_window: MainWindow, name: str) -> None:
    answer_interview(empty_window, TEXTS[name])
    app = empty_window.context.opened
    expected_rules = [rule for answer in parse_answers(TEXTS[name]) for rule in answer.iter_rule_commands()]
    assert app.statutes.interview().unanswered_keys() == []
    for kind in (*ASSEMBLIES, MeetingKind.BOARD):
        assert app.association.statutes(kind, SINCE) == resolve_statutes(expected_rules, kind, SINCE)


def test_statutes_documentation_states_the_total_of_its_own_table() -> None:
    note = (Path(__file__).parents[4] / "docs" / "statutes.md").read_text(encoding="utf-8")
    marks = re.findall(r"^\| .* \| (rule|program|no) \| .*\|$", note, re.MULTILINE)
    expressed = len(marks) - marks.count("no")
    assert f"**{expressed} of {len(marks)}" in note
    assert expressed >= 0.9 * len(marks)


def test_interview_is_answered_by_keyboard_and_resumed_from_the_dashboard(
    empty_window: MainWindow, user: SimulatedUser
) -> None:
    app = empty_window.context.opened
    dialog = open_statutes(empty_window)
    dialog._double_press_timer.setInterval(60_000)  # however slow the computer: it ends when the test says so

    # Answer who convenes, then type a notice of 21 days.
    user.press("Down", "Return")
    user.wait()
    user.type("21")
    user.press("Tab", "Down")
    user.wait()
    assert "vingt et un jours francs avant" in texts(dialog.effects).replace("-", " ")

    user.press_twice("Return")
    user.wait()
    assert current_question(dialog) == "voters", "a key struck twice confirms one answer"

    # Alt+N says that the statutes are silent, and Shift+Enter goes back to that question.
    dialog._double_press_timer.stop()
    user.press("Alt+N")
    user.wait()
    user.press("Shift+Return")
    user.wait()
    assert dialog.card is not None
    assert current_question(dialog) == "voters"
    assert dialog.card.silent.isChecked()

    # Leaving keeps the answers given.
    user.press("Esc")
    user.wait()
    rules = app.association.statutes(AGO, app.today)
    assert rules.convening_organ == "board"
    assert rules.notice_days == 21
    assert rules.specifies("notice_mode")

    # The dashboard offers to resume, at the first unanswered question.
    with ThreadPoolExecutor(1) as executor:
        lines = executor.submit(load_todos, app).result()
    (line,) = (row for row in lines if row.route == StatutesRoute())
    assert line.verb == "Reprendre"
    assert line.detail.split()[2] == "17"
    assert current_question(open_statutes(empty_window)) == "seniority"


def test_leaving_the_interview_saves_a_chosen_value_but_not_a_proposed_one(empty_window: MainWindow) -> None:
    app = empty_window.context.opened
    dialog = open_statutes(empty_window)
    dialog.select_question("cap")
    assert dialog.card is not None
    dialog.card.sentences["cap"].blanks["count"].setCurrentIndex(4)  # type: ignore[union-attr]
    dialog.reject()
    settle(empty_window)
    assert [(row.name, row.value) for row in app.association.statute_rows()] == [("max_proxies", 5)]


def test_useless_questions_are_skipped_until_an_answer_needs_them(empty_window: MainWindow) -> None:
    text = "holder | 1 | personne (pouvoirs interdits)\nextraordinary_quorum | 2 | le tiers au moins"
    order = answer_interview(empty_window, text)
    assert not {"cap", "blank"} & set(order)
    assert order[-1] == "second", order
    assert "Cette question ne vous concerne pas" in open_statutes(empty_window).list.lines["cap"].summary.text()


def test_attached_pdf_fills_the_blanks_without_recording_a_rule(empty_window: MainWindow, home: Path) -> None:
    (file := home / "Statuts 2024.pdf").write_bytes(statutes_pdf())
    empty_window.context.ask_open = lambda *_given: file
    dialog = open_statutes(empty_window)
    dialog.file.click()
    settle(empty_window)

    dialog.select_question("quorum")
    card = dialog.card
    assert card is not None
    assert "le quart au moins des membres à jour" in card.passage.text()
    assert card.current_answer().lines["quorum"]["base"] == ("roll_up_to_date",)
    assert card.articles["quorum"].text().split() == ["art.", "12"]
    assert empty_window.context.opened.association.statute_rows() == ()
    assert card.missing_blanks_label.isHidden()

    # The passage links to its page of the PDF.
    card.page_requested.emit(2)
    settle(empty_window)
    (shown,) = empty_window.findChildren(PrintPreview)
    assert shown.preview.page == 2
    shown.reject()

    # Attaching a scan instead gives a warning.
    file.write_bytes(statutes_pdf(is_scan=True))
    dialog.file.click()
    settle(empty_window)
    assert "c’est un document scanné" in texts(dialog.strip)


def test_blank_not_found_in_the_pdf_is_flagged_and_not_prefilled(empty_window: MainWindow) -> None:
    app = empty_window.context.opened
    app.statutes.attach_pdf(statutes_pdf(), "Statuts.pdf", SINCE)
    dialog = open_statutes(empty_window)
    dialog.select_question("tie")
    assert dialog.card is not None
    assert "n’a pas été trouvée dans votre PDF" in dialog.card.note.text()

    dialog.select_question("change")
    card = dialog.card
    assert card.missing_blanks_label.isVisibleTo(card)
    assert "Une information n’a pas été trouvée" in card.missing_blanks_label.text()
    assert "extraordinaire" not in card.sentences["change"].blanks["where"].currentText()  # type: ignore[union-attr]

    card.sentences["change"].blanks["where"].set_blank_value((False,))  # type: ignore[union-attr]
    assert card.missing_blanks_label.isHidden()


def test_a_show_of_hands_except_for_elections_proposes_secret_elections(empty_window: MainWindow) -> None:
    text = "Article 11 - Votes\nLes délibérations sont prises à main levée, excepté l’élection des membres du conseil."
    empty_window.context.opened.statutes.attach_pdf(statutes_pdf((text,)), "Statuts.pdf", SINCE)
    dialog = open_statutes(empty_window)
    dialog.select_question("secret")
    assert dialog.card is not None
    assert dialog.card.current_answer().lines == {"secret": {"who": (None, None)}, "secret_elections": {"how": (True,)}}


def test_enter_does_not_record_an_answer_with_a_blank_not_found_in_the_pdf(
    empty_window: MainWindow, user: SimulatedUser
) -> None:
    app = empty_window.context.opened
    app.statutes.attach_pdf(statutes_pdf(), "Statuts.pdf", SINCE)
    dialog = open_statutes(empty_window)
    dialog.select_question("change")
    user.wait(1000)
    user.press("Return")
    user.wait()
    assert current_question(dialog) == "change"
    assert app.association.statute_rows() == ()


def set_quorum_to_a_third(window: MainWindow) -> tuple[StatutesDialog, date, Callable[[date], str]]:
    """Set the quorum to 1/3 without saving; return the dialog, the assembly date and a quorum lookup."""
    app = window.context.opened
    assembly = next(row for row in app.meetings.meetings() if row.kind is AGO and row.state is MeetingState.CLOSED)
    dialog = open_statutes(window, "12", assembly.id)
    assert dialog.card is not None
    dialog.card.sentences["quorum"].blanks["share"].set_blank_value(("1/3", False, False))  # type: ignore[union-attr]
    settle(window)
    return dialog, assembly.held_on, lambda day: str(app.association.statutes(AGO, day).quorum)


@pytest.mark.leaves_home
def test_one_rule_is_changed_from_the_assembly_that_voted_it(demo_window: MainWindow) -> None:
    dialog, held_on, quorum = set_quorum_to_a_third(demo_window)
    assert dialog.change is not None
    assert dialog.change.day.value() == held_on
    assert "Assemblée du" in dialog.change.hint_label.text()
    assert re.search(r"\d+ adhérents → \d+ adhérents.*garde les règles", texts(dialog.effects))

    dialog.change.day.setText("01/01/1999")
    dialog.change.save.click()
    assert "Choisissez une date plus tardive" in texts(dialog.list)

    dialog.change.day.set_value(held_on)
    dialog.save_and_continue()
    settle(demo_window)
    assert [quorum(day) for day in (date.fromordinal(held_on.toordinal() - 1), held_on)] == ["1/4", "1/3"]
    assert "le tiers au moins" in dialog.list.lines["quorum"].summary.text()


@pytest.mark.leaves_home
def test_mistyped_rule_is_corrected_without_a_new_date_and_names_the_meetings_affected(
    demo_window: MainWindow,
) -> None:
    dialog, _held_on, _quorum = set_quorum_to_a_third(demo_window)
    dialog.select_question("cap")
    assert dialog.list.lines["quorum"].pill.text == "non enregistrée"

    dialog.select_question("quorum")
    assert dialog.change is not None
    dialog.change.correct.click()
    assert "Assemblée générale ordinaire" in dialog.change.hint_label.text()

    dialog.save_and_continue()
    settle(demo_window)
    (answer,) = demo_window.context.opened.statutes.interview().histories["quorum"]
    assert answer.lines["quorum"]["share"][0] == "1/3"


@pytest.mark.leaves_home
def test_rules_not_found_by_their_article_are_found_by_a_word_and_printed(demo_window: MainWindow) -> None:
    dialog = open_statutes(demo_window, "99")
    assert "Aucune règle ne cite" in texts(dialog.strip)

    dialog.list.filter_questions("blanc")
    assert [key for key, line in dialog.list.lines.items() if line.isVisible()] == ["blank"]

    dialog.print_rules()
    settle(demo_window)
    assert demo_window.findChildren(PrintPreview)


def test_answer_shows_no_notice_and_is_undone_with_ctrl_z(empty_window: MainWindow, user: SimulatedUser) -> None:
    open_statutes(empty_window)
    waiting = empty_window.context.opened.statutes.interview().unanswered_keys()
    user.press("Alt+N")
    assert empty_window.context.opened.statutes.interview().unanswered_keys() == waiting[1:]
    assert not empty_window.overlay.notice.isVisible()

    user.press("Ctrl+Z")
    assert empty_window.context.opened.statutes.interview().unanswered_keys() == waiting


def test_effect_of_the_current_question_is_highlighted_and_visible(empty_window: MainWindow) -> None:
    empty_window.resize(1366, 600)
    dialog = open_statutes(empty_window)
    for key in ("vacancy", "notice"):
        dialog.select_question(key)
        settle(empty_window)
        parts = dialog.effects.findChildren(QWidget)
        (highlighted,) = (part for part in parts if part.property("current") and part.isVisible())
        # Four pixels from the left edge, only the background is painted.
        background = highlighted.grab().toImage().pixelColor(4, highlighted.height() // 2)
        assert background == theme.current().color("selected")
        assert highlighted.visibleRegion().boundingRect() == highlighted.rect()
