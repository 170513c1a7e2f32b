"""« Vos statuts » in the real window: the interview, then one rule later."""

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
def _closed(window: MainWindow) -> Iterator[None]:
    yield
    for dialog in window.findChildren(QDialog):
        dialog.done(0)


@pytest.fixture
def new(window: MainWindow, home: Path) -> MainWindow:
    """Open the window on an empty association."""
    app = bootstrap.new_association(home / "amis.secretariat", Settings())
    app.association.create_association(CreateAssociation(name="Amis"))
    app.store.close()
    open_on_blank_page(window, str(home / "amis.secretariat"))
    return window


def texts(widget: QWidget) -> str:
    return " ".join(" ".join(label.text() for label in widget.findChildren(QLabel) if label.isVisible()).split())


def asked(dialog: StatutesDialog) -> str:
    return dialog.card.question.key if dialog.card is not None else ""


@pytest.mark.parametrize("name", ["S-02", "S-03", "S-08"])  # the others take the same way: test_statute_defaults.py
def test_real_statutes_are_entered_through_the_interview(new: MainWindow, name: str) -> None:
    answer_interview(new, TEXTS[name])
    app = new.context.opened
    meant = [rule for answer in parse_answers(TEXTS[name]) for rule in answer.iter_rule_commands()]
    assert app.statutes.interview().unanswered_keys() == []
    for kind in (*ASSEMBLIES, MeetingKind.BOARD):
        assert app.association.statutes(kind, SINCE) == resolve_statutes(meant, kind, SINCE)


def test_the_note_counts_its_own_table() -> None:
    note = (Path(__file__).parents[4] / "docs" / "statutes.md").read_text(encoding="utf-8")
    marks = re.findall(r"^\| .* \| (rule|program|no) \| .*\|$", note, re.MULTILINE)
    expressed = len(marks) - marks.count("no")
    assert f"**{expressed} of {len(marks)}" in note
    assert expressed >= 0.9 * len(marks)


def test_the_interview_is_answered_by_keys_and_resumed_from_the_first_page(
    new: MainWindow, user: SimulatedUser
) -> None:
    app = new.context.opened
    dialog = open_statutes(new)
    dialog._double_press_timer.setInterval(60_000)  # however slow the computer: it ends when the test says so
    user.press("Down", "Return")
    user.wait()
    user.type("21")
    user.press("Tab", "Down")
    user.wait()
    assert "vingt et un jours francs avant" in texts(dialog.effects).replace("-", " ")
    user.press_twice("Return")
    user.wait()
    assert asked(dialog) == "voters", "a key struck twice confirms one answer"
    dialog._double_press_timer.stop()
    user.press("Alt+N")
    user.wait()
    user.press("Shift+Return")
    user.wait()
    assert dialog.card is not None
    assert (asked(dialog), dialog.card.silent.isChecked()) == ("voters", True)
    user.press("Esc")
    user.wait()
    rules = app.association.statutes(AGO, app.today)
    assert (rules.convening_organ, rules.notice_days, rules.specifies("notice_mode")) == ("board", 21, True)
    with ThreadPoolExecutor(1) as away:
        lines = away.submit(load_todos, app).result()
    (line,) = (row for row in lines if row.route == StatutesRoute())
    assert (line.verb, line.detail.split()[2]) == ("Reprendre", "17")
    assert asked(open_statutes(new)) == "seniority"


def test_what_was_chosen_is_kept_when_the_interview_is_left_and_what_was_proposed_is_not(new: MainWindow) -> None:
    app = new.context.opened
    dialog = open_statutes(new)
    dialog.select_question("cap")
    assert dialog.card is not None
    dialog.card.sentences["cap"].blanks["count"].setCurrentIndex(4)  # type: ignore[union-attr]
    dialog.reject()
    settle(new)
    assert [(row.name, row.value) for row in app.association.statute_rows()] == [("max_proxies", 5)]


def test_useless_questions_are_skipped_until_an_answer_needs_them(new: MainWindow) -> None:
    text = "holder | 1 | personne (pouvoirs interdits)\nextraordinary_quorum | 2 | le tiers au moins"
    order = answer_interview(new, text)
    assert not {"cap", "blank"} & set(order)
    assert order[-1] == "second", order
    assert "Cette question ne vous concerne pas" in open_statutes(new).list.lines["cap"].summary.text()


def test_their_own_pdf_fills_the_blanks_and_records_nothing(new: MainWindow, home: Path) -> None:
    (file := home / "Statuts 2024.pdf").write_bytes(statutes_pdf())
    new.context.ask_open = lambda *_given: file
    dialog = open_statutes(new)
    dialog.file.click()
    settle(new)
    dialog.select_question("quorum")
    card = dialog.card
    assert card is not None
    assert "le quart au moins des membres à jour" in card.passage.text()
    assert card.current_answer().lines["quorum"]["base"] == ("roll_up_to_date",)
    assert card.articles["quorum"].text().split() == ["art.", "12"]
    assert new.context.opened.association.statute_rows() == ()
    assert card.missing_blanks_label.isHidden()
    card.page_requested.emit(2)
    settle(new)
    (shown,) = new.findChildren(PrintPreview)
    assert shown.preview.page == 2
    shown.reject()
    file.write_bytes(statutes_pdf(is_scan=True))
    dialog.file.click()
    settle(new)
    assert "c’est un document scanné" in texts(dialog.strip)


def test_what_was_not_read_in_the_pdf_never_passes_for_its_words(new: MainWindow) -> None:
    app = new.context.opened
    app.statutes.attach_pdf(statutes_pdf(), "Statuts.pdf", SINCE)
    dialog = open_statutes(new)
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


def test_a_show_of_hands_except_for_elections_proposes_secret_elections(new: MainWindow) -> None:
    text = "Article 11 - Votes\nLes délibérations sont prises à main levée, excepté l’élection des membres du conseil."
    new.context.opened.statutes.attach_pdf(statutes_pdf((text,)), "Statuts.pdf", SINCE)
    dialog = open_statutes(new)
    dialog.select_question("secret")
    assert dialog.card is not None
    assert dialog.card.current_answer().lines == {"secret": {"who": (None, None)}, "secret_elections": {"how": (True,)}}


def test_entree_records_no_blank_that_was_not_read(new: MainWindow, user: SimulatedUser) -> None:
    app = new.context.opened
    app.statutes.attach_pdf(statutes_pdf(), "Statuts.pdf", SINCE)
    dialog = open_statutes(new)
    dialog.select_question("change")
    user.wait(1000)
    user.press("Return")
    user.wait()
    assert (asked(dialog), app.association.statute_rows()) == ("change", ())


def to_a_third(window: MainWindow) -> tuple[StatutesDialog, date, Callable[[date], str]]:
    """Set the quorum to 1/3 without saving; return the dialog, the assembly date and a quorum lookup."""
    app = window.context.opened
    held = next(row for row in app.meetings.meetings() if row.kind is AGO and row.state is MeetingState.CLOSED)
    dialog = open_statutes(window, "12", held.id)
    assert dialog.card is not None
    dialog.card.sentences["quorum"].blanks["share"].set_blank_value(("1/3", False, False))  # type: ignore[union-attr]
    settle(window)
    return dialog, held.held_on, lambda day: str(app.association.statutes(AGO, day).quorum)


@pytest.mark.leaves_home
def test_one_rule_is_changed_from_the_assembly_that_voted_it(demo_window: MainWindow) -> None:
    dialog, held_on, quorum = to_a_third(demo_window)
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
def test_a_deposit_slip_is_corrected_without_a_new_day_and_names_the_meetings_it_touches(
    demo_window: MainWindow,
) -> None:
    dialog, _held_on, _quorum = to_a_third(demo_window)
    dialog.select_question("cap")
    assert dialog.list.lines["quorum"].pill.text == "non enregistrée"
    dialog.select_question("quorum")
    assert dialog.change is not None
    dialog.change.correct.click()
    assert "Assemblée générale ordinaire" in dialog.change.hint_label.text()
    dialog.save_and_continue()
    settle(demo_window)
    (only,) = demo_window.context.opened.statutes.interview().histories["quorum"]
    assert only.lines["quorum"]["share"][0] == "1/3"


@pytest.mark.leaves_home
def test_rules_are_found_by_a_word_and_printed(demo_window: MainWindow) -> None:
    dialog = open_statutes(demo_window, "99")
    assert "Aucune règle ne cite" in texts(dialog.strip)
    dialog.list.filter_questions("blanc")
    assert [key for key, line in dialog.list.lines.items() if line.isVisible()] == ["blank"]
    dialog.print_rules()
    settle(demo_window)
    assert demo_window.findChildren(PrintPreview)


def test_an_answer_brings_no_notice_over_the_next_question_and_is_taken_back_by_its_key(
    new: MainWindow, user: SimulatedUser
) -> None:
    open_statutes(new)
    waiting = new.context.opened.statutes.interview().unanswered_keys()
    user.press("Alt+N")
    assert new.context.opened.statutes.interview().unanswered_keys() == waiting[1:]
    assert not new.overlay.notice.isVisible()
    user.press("Ctrl+Z")
    assert new.context.opened.statutes.interview().unanswered_keys() == waiting


def test_what_the_question_gives_is_lit_and_in_sight(new: MainWindow) -> None:
    new.resize(1366, 600)
    dialog = open_statutes(new)
    for key in ("vacancy", "notice"):
        dialog.select_question(key)
        settle(new)
        parts = dialog.effects.findChildren(QWidget)
        (lit,) = (part for part in parts if part.property("current") and part.isVisible())
        assert lit.grab().toImage().pixelColor(4, lit.height() // 2) == theme.current().color("selected")
        assert lit.visibleRegion().boundingRect() == lit.rect()
