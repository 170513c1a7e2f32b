"""A record under the hands of who answers the telephone."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import QMimeData, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDropEvent
from PySide6.QtWidgets import QApplication

from secretariat.base.formats import phone
from secretariat.directory.places import Home, InJournal, Members, NewTask, NotingCall
from secretariat.directory.rows import JournalLine
from secretariat.members.commands import AddMember, EditMember
from secretariat.notes.commands import AddNote, SaveTask
from secretariat.ui.main_window import MainWindow
from secretariat.ui.members.page import MembersPage
from secretariat.ui.notes.journal import PAGE, JournalView
from secretariat.ui.widgets.lines import Fact
from tests.services.twins_sample import merge
from tests.ui.forms import members
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text, assert_within_reach

pytestmark = pytest.mark.leaves_home


@pytest.fixture
def page(opened: MainWindow, hands: Hands) -> MembersPage:
    """At the second member, of whom nothing is noted."""
    opened.resize(1366, 728)
    opened.go_to(Members())
    hands.wait(300)
    hands.press("Down")
    hands.wait(300)
    return members(opened)


def said(page: MembersPage) -> list[str]:
    return [words.text() for line, words in page.inspector.composer.tasks if line.isVisible()]


def test_a_call_is_noted_once_with_the_task_that_was_shown(opened: MainWindow, page: MembersPage, hands: Hands) -> None:
    row = page.view.shown_rows()[5]
    caller = page.app.members.member(row.id).contacts[-1]
    with hands.slow_computer():  # who types does not wait for the record
        opened.go_to(NotingCall(row.id, caller.person_id))
        hands.type("Rappeler demain")
    assert said(page)[0].endswith(f"rappeler {caller.name}")
    hands.press_twice("Ctrl+Return")
    ((note,), (task,)) = page.app.notes.notes_of(row.id), page.app.notes.tasks(row.id)
    assert (note.kind, note.person, task.due_on) == ("call", caller.name, page.app.today + timedelta(days=1))
    composer = page.inspector.composer
    assert (composer.text.toPlainText(), composer.problem.text(), page.context.drafts.names()) == ("", "", ())
    assert [line.task for line in page.inspector.box.tasks.lines()] == [task]
    hands.press("Ctrl+Z")
    assert (page.app.notes.notes_of(row.id), page.inspector.box.isVisible()) == ((), False)


@pytest.mark.parametrize("size", [(1366, 728), (911, 485)])
def test_the_telephone_is_in_sight_once(
    opened: MainWindow, page: MembersPage, hands: Hands, size: tuple[int, int]
) -> None:
    opened.resize(*size)
    hands.press("Up", "Ctrl+J")
    hands.wait(300)
    assert page.inspector.box.isVisible()
    shown = [each for each in page.findChildren(Fact) if each.visibleRegion().boundingRect() == each.rect()]
    assert [each.text() for each in shown].count(phone(page.sheet.detail.phone)) == 1


@pytest.mark.parametrize("is_typing", [True, False])
def test_a_note_follows_its_record_into_a_merge(page: MembersPage, hands: Hands, is_typing: bool) -> None:
    app = page.app
    kept, absorbed = (
        app.members.add_member(AddMember(name=name, category_id=app.members.categories()[0].id))
        for name in ("Zinc", "Plomb")
    )
    for party_id, text in ((kept, "Devis"), (absorbed, "Un st")):
        page.go_to(NotingCall(party_id))
        hands.wait(300)
        hands.type(text)
    if not is_typing:
        page.go_to(NotingCall(kept))
    merge(app, kept, absorbed)
    hands.wait(500)
    hands.type("and")
    hands.press("Ctrl+Return")
    assert ([each.text for each in app.notes.notes_of(kept)], page.context.drafts.names()) == (["Devis\nUn stand"], ())


def test_a_call_is_recorded_by_a_key_struck_before_the_members_are_read(opened: MainWindow, hands: Hands) -> None:
    app = opened.context.opened
    row = app.directory.rows()[3]
    caller = app.members.member(row.id).contacts[-1]
    with hands.slow_computer():
        opened.go_to(NotingCall(row.id, caller.person_id))
        hands.type("Rappeler demain")
        hands.press("Ctrl+Return", "Ctrl+Return")
    hands.wait(300)
    assert [each.text for each in app.notes.tasks(row.id)] == [f"Rappeler {caller.name}"]


def test_a_draft_stays_with_its_member_and_so_does_a_task_left_out(page: MembersPage, hands: Hands) -> None:
    composer, row = page.inspector.composer, page.view.current_row()
    hands.press("Ctrl+J", "Ctrl+Return")
    assert composer.problem.isVisible(), "an empty note says what is lacking"
    hands.type("Relancer")
    hands.click(composer.tasks[0][0].children()[-1])
    hands.press("Esc", "Down")
    assert (composer.text.toPlainText(), page.split.is_panel_shown) == ("", True)
    hands.press("Up", "Ctrl+J")
    assert (composer.text.toPlainText(), said(page)) == ("Relancer", [])
    hands.press("Ctrl+Return")
    assert (len(page.app.notes.notes_of(row.id)), page.app.notes.tasks(row.id)) == (1, ())


@pytest.mark.parametrize("size", [(1366, 728), (1200, 600), (911, 500)])
def test_a_second_line_enlarges_the_record_and_echap_gives_the_list_back(
    opened: MainWindow, page: MembersPage, hands: Hands, size: tuple[int, int]
) -> None:
    opened.resize(*size)
    hands.wait()
    hands.press("Ctrl+J")
    columns, inspector = page.view.shown_columns(), page.inspector
    hands.type("Rappeler")
    hands.press("Return")
    hands.type("ok")
    assert (inspector.is_large, inspector.composer.text.toPlainText()) == (True, "Rappeler\nok")
    assert [each.key for each in page.view.shown_columns()] == ["number", "name", "status"]
    assert_no_cut_text(opened, allow_elided=True)
    assert_accessible(opened)
    assert_within_reach(opened)
    hands.press("Ctrl+Return")
    assert inspector.journal.view.isVisible()
    page.save_state()
    assert "dues" not in opened.settings.ui["members"]["columns"]["hidden"]
    hands.press("Esc")
    assert (inspector.is_large, page.view.shown_columns(), page.toolbar.isVisible()) == (False, columns, True)
    hands.press("Return", "Down")
    hands.wait(300)
    assert (inspector.is_large, inspector.name.text()) == (True, page.view.shown_rows()[2].name)


def test_the_journal_is_narrowed_and_a_note_changed_and_removed_by_keys(
    opened: MainWindow, page: MembersPage, hands: Hands
) -> None:
    party_id = page.view.current_row().id
    note_id = page.app.notes.add_note(AddNote(party_id=party_id, text="Titre\nveut le vidéoprojecteur"))
    opened.go_to(InJournal(party_id, note_id=note_id))
    hands.wait(300)
    pane = page.inspector.journal
    assert pane.view.current_line().note.id == note_id
    hands.press("Ctrl+F")
    hands.type("videop")
    counts = [pane.chips.chip(key).text() for key in ("all", "exchanges", "money")]
    assert counts == ["Tout 1", "Échanges 1", "Argent 0"]
    hands.press("Down", "F2")
    hands.type("s")
    hands.press("Ctrl+Return")
    assert page.app.notes.notes_of(party_id)[0].text.endswith("vidéoprojecteurs")
    next(call for words, _icon, call in page.noting.offers(pane.view.current_line()) if words == "Épingler")()
    hands.wait()
    assert page.inspector.box.note.first.text().startswith("Titre")
    hands.press("Del")
    assert page.app.notes.notes_of(party_id) == ()


def test_a_payment_of_the_journal_is_opened_to_be_read(opened: MainWindow, page: MembersPage, hands: Hands) -> None:
    line = next(each for each in page.inspector.record.journal if each.key.startswith("payment"))
    page.noting.open(line)
    hands.wait(300)
    dues: Any = opened.current_page()
    assert dues.payments.list.table.current_row().id == line.place.payment_id
    assert dues.payments.sheet.isVisible()


def test_files_dropped_on_a_record_stay_with_it(page: MembersPage, hands: Hands, tmp_path: Path) -> None:
    (tmp_path / "liste.csv").write_text("Nom\nRoy", encoding="utf-8")
    files, row = QMimeData(), page.view.current_row()
    files.setUrls([QUrl.fromLocalFile(str(tmp_path / "liste.csv"))])
    how = (Qt.DropAction.CopyAction, files, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)
    QApplication.sendEvent(page.inspector, QDragEnterEvent(QPoint(40, 200), *how))
    assert (page.noting.veil.isVisible(), page.noting.veil.accessibleName()) == (True, f"Garder avec {row.name}")
    QApplication.sendEvent(page.inspector, QDropEvent(QPointF(40, 200), *how))
    hands.wait()
    assert not page.noting.veil.isVisible()
    assert "liste.csv" in [line.text() for line in page.inspector.history.lines()]


def test_neither_a_change_of_the_list_nor_the_editor_disturbs_what_is_noted(page: MembersPage, hands: Hands) -> None:
    first, text = page.view.shown_rows()[0], page.inspector.composer.text
    hands.press("Return", "Ctrl+J")
    hands.type("Un ")
    page.app.members.edit_member(EditMember(party_id=first.id, version=first.version, name="Zèbre"))
    hands.wait(300)
    hands.type("stand")
    assert (text.toPlainText(), text.hasFocus()) == ("Un stand", True)
    hands.press("F2")
    assert page.editing.is_open
    hands.press("Esc")
    assert (text.toPlainText(), page.inspector.journal.isVisible()) == ("Un stand", True)
    assert [each.key for each in page.view.shown_columns()] == ["number", "name", "status"]


def test_an_archived_record_takes_no_note(page: MembersPage, hands: Hands) -> None:
    page.app.members.archive_members([page.view.current_row().id])
    page.filtering.show_archived(True)
    hands.wait(300)
    page.view.selectRow(0)
    hands.wait(300)
    text = page.inspector.composer.text
    assert (text.isEnabled(), text.placeholderText()) == (False, "Fiche archivée")


def test_my_tasks_are_typed_and_ticked_on_the_first_page(opened: MainWindow, hands: Hands) -> None:
    app = opened.context.opened
    app.notes.save_task(SaveTask(text="Pour Léa", due_on=app.today, assignee="Léa Roy"))
    app.notes.save_task(SaveTask(text="En retard", due_on=app.today - timedelta(days=1)))
    opened.go_to(NewTask("Poster"))
    hands.wait()
    hands.type(" demain")  # after what the search handed over, not in its place
    hands.press("Ctrl+Return")
    opened.go_to(Home())
    card = opened.current_page().tasks  # type: ignore[attr-defined]
    late, typed, *_others = card.list.lines()
    assert (late.when.text(), late.when.property("tone")) == ("hier", "bad")
    assert (typed.task.text, typed.when.text(), typed.task.assignee) == ("Poster", "demain", app.store.actor)
    hands.double_click(late.box)
    assert [each.text for each in app.notes.tasks(done=True)] == ["En retard"]
    assert (late.task.text, late.box.isChecked()) == ("En retard", True), "nothing slides under the hand"
    hands.press("Ctrl+Z")
    assert not late.box.isChecked()
    card.whose.choose("all")
    assert "Pour Léa, pour Léa Roy" in [line.words.accessibleName() for line in card.list.lines()]


def test_a_long_journal_comes_by_pages_and_a_new_line_moves_nothing(qtbot: Any, page: MembersPage) -> None:
    today, view = page.setting.today, JournalView()
    lines = [JournalLine(str(at), None, "note", "neutral", "Note", "", today - timedelta(at)) for at in range(5_000)]
    qtbot.addWidget(view)
    view.set_lines(lines, today, is_same=False)
    view.show()
    assert view.lines.rowCount() == PAGE
    view.choose("450")
    place = view.visualRect(view.currentIndex())
    view.set_lines([replace(lines[0], key="new"), *lines], today, is_same=True)
    assert (view.current_line().key, view.visualRect(view.currentIndex())) == ("450", place)


def test_the_record_of_the_next_caller_is_shown_from_its_top(
    opened: MainWindow, page: MembersPage, hands: Hands
) -> None:
    bar = page.inspector.panel.scroller.verticalScrollBar()
    bar.setValue(bar.maximum())
    assert bar.value()
    opened.go_to(NotingCall(page.view.shown_rows()[5].id, None))
    hands.wait(300)
    assert bar.value() == 0
