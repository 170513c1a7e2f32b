"""Somebody is calling: what is needed is in sight, in the caller's words, and the next call loses nothing."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QLabel

from secretariat.directory.places import (
    Candidates,
    DataRequests,
    NewMember,
    NotingCall,
    OneEvent,
    OneMember,
    WritingToMembers,
)
from secretariat.members.commands import AddMember, EditMember
from secretariat.members.rules import Channel, PartyKind, State
from secretariat.search.rules import Group
from secretariat.ui.main_window import MainWindow
from secretariat.ui.members import words
from secretariat.ui.members.foot import counted
from secretariat.ui.widgets.fields import FieldRow
from tests.ui.hands import Hands
from tests.ui.screens import an_app
from tests.ui.test_search_everywhere import ask, titles
from tests.ui.windows import settle, until

pytestmark = pytest.mark.leaves_home


def shown_member(window: MainWindow) -> int:
    row = next(each for each in an_app(window).directory.rows() if each.state is State.ACTIVE and each.email)
    window.go_to(OneMember(row.id))
    settle(window)
    return row.id


def test_a_prospect_is_typed_on_the_first_screen_and_called_so(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(NewMember(phone="04 65 71 00 99", is_prospect=True))
    settle(opened)
    page = opened.current_page()
    editor = page.editing.editor
    assert (editor.title.text(), editor.record.text()) == ("Nouveau prospect", "Créer le prospect")
    for key in ("name", "phone", "rep_last_name", "notes"):
        assert not editor.form.fields[key].control.visibleRegion().isEmpty(), key
    hands.type("Lumen")
    editor.form.fields["rep_last_name"].control.setText("Roy")
    hands.press("Ctrl+Return")
    settle(opened)
    row = page.view.current_row()
    assert (row.name, row.state, row.phone) == ("Lumen", State.PROSPECT, "+33465710099")
    assert [each.last_name for each in page.app.members.member(row.id).contacts] == ["Roy"]
    assert "Prospect Lumen ajouté" in [each.text() for each in opened.overlay.notice.findChildren(QLabel)]
    assert " candidats et 1 prospect" in " ".join(counted(page.view.shown_rows())[0].split())
    assert words.dues_text(row, "EUR") == "pas de demande"
    assert page.view.visualRect(page.view.currentIndex()).bottom() < page.view.height() * 2 / 3, "not under the message"
    page.go_to(Candidates())
    settle(opened)
    assert {each.state for each in page.view.shown_rows()} == {State.CANDIDATE}


def test_the_record_in_hand_answers_the_words_of_users(opened: MainWindow, hands: Hands, tmp_path: Path) -> None:
    assert titles(ask(opened, "deces"), Group.ACTIONS) == ["Décès d’un contact", "Changer le statut d’un adhérent"]
    opened.search_sheet.leave()
    party_id = shown_member(opened)
    for text in ("demission", "radier"):
        assert ask(opened, text).lines.hits[0].title.text == "Changer le statut", text
    hands.press("Return")
    state = QApplication.activeModalWidget().form.fields["state"].control
    assert (state.value(), state.hasFocus()) == (None, True), "nothing grave is chosen for the user"
    before = an_app(opened).history()
    hands.press("Ctrl+Return")
    assert (QApplication.activeModalWidget().form.wrong_keys(), an_app(opened).history()) == (("state",), before)
    hands.press("Escape")
    (file := tmp_path / "plan.txt").write_text("Stand 12", encoding="utf-8")
    opened.context.ask_open = lambda *_asked: file
    ask(opened, "joindre")
    hands.press("Return")
    settle(opened)
    journal = an_app(opened).directory.record(party_id).journal
    assert "plan.txt" in [each.name for line in journal for each in line.files]


def test_a_death_at_a_firm_is_that_of_a_contact(opened: MainWindow, hands: Hands, qtbot: Any) -> None:
    app = an_app(opened)
    firm = next(each for each in app.directory.rows() if each.kind is PartyKind.ORGANISATION and each.representative)
    opened.go_to(OneMember(firm.id))
    page = opened.current_page()
    until(opened, lambda: page.sheet is not None and page.sheet.detail.id == firm.id, qtbot)
    she = next(each for each in page.sheet.detail.contacts if each.is_present(app.today))
    for text in ("mort", "deces"):
        found = titles(ask(opened, text), Group.ACTIONS)
        assert (found[0], "Changer le statut" in found) == (f"Décès d’un contact\xa0: {she.name}", False)
    hands.press("Return")
    until(opened, lambda: QApplication.activeModalWidget() is not None, qtbot)
    hands.press("Ctrl+Return")
    until(opened, lambda: app.history(limit=1)[0].label == f"Décès de {she.name} noté", qtbot)
    assert she.id not in [each.id for each in app.members.member(firm.id).contacts if each.is_present(app.today)]


@pytest.mark.parametrize("is_wanted", [True, False])
def test_what_is_promised_in_the_notes_of_a_record_is_a_task(opened: MainWindow, qtbot: Any, is_wanted: bool) -> None:
    opened.go_to(NewMember(is_prospect=True))
    app, page = an_app(opened), opened.current_page()

    def record(notes: str) -> list[str]:
        until(opened, lambda: page.editing.is_open, qtbot)
        editor = page.editing.editor
        editor.form.fields["name"].control.setText("Lumen")
        editor.form.fields["notes"].control.setPlainText(notes)
        assert editor.form.fields["notes"].message.count("À faire") == 1
        if not is_wanted:
            editor.promises.leave_out.click()
        editor.submit()
        until(opened, lambda: not page.editing.is_open and page.view.current_row().name == "Lumen", qtbot)
        return sorted(each.text for each in app.directory.record(page.view.current_row().id).tasks)

    assert record("Rappeler mercredi") == ["Rappeler Lumen"] * is_wanted
    page.edit_record()
    assert record("Rappeler mercredi. Envoyer le plan demain") == ["Envoyer le plan", "Rappeler Lumen"] * is_wanted


def test_no_passage_scrolls_above_an_empty_panel(opened: MainWindow, hands: Hands) -> None:
    sheet = ask(opened, "demission")
    for _hit in sheet.lines.hits:
        text = sheet.reading.text
        assert not text.isVisible() or text.height() < text.maximumHeight() or not text.verticalScrollBar().maximum()
        hands.press("Down")


def test_the_next_call_loses_neither_a_form_nor_the_call_before(opened: MainWindow, hands: Hands) -> None:
    first = shown_member(opened)
    page = opened.current_page()
    page.actions_.record_headcount()
    hands.wait()
    hands.type("37")
    hands.press("Ctrl+K")
    assert (QApplication.activeModalWidget(), opened.search_sheet.isVisible()) == (None, True)
    assert f"headcount:{first}" in opened.context.drafts.names()
    opened.search_sheet.leave()
    opened.go_to(NotingCall(first))
    opened.activateWindow()
    hands.wait()
    hands.type("Rappeler jeudi")
    opened.go_to(OneMember(next(row.id for row in page.view.shown_rows() if row.id != first)))
    settle(opened)
    assert any("pas encore notée" in each.text() for each in opened.overlay.notice.findChildren(QLabel))


def test_a_click_on_an_address_writes_to_that_address(opened: MainWindow) -> None:
    app, party_id = an_app(opened), shown_member(opened)
    version = app.members.member(party_id).version
    app.members.edit_member(EditMember(party_id=party_id, version=version, channel=Channel.PAPER))
    settle(opened)
    opened.current_page().inspector._mail.click()
    settle(opened)
    desk = opened.current_page()
    assert [desk.readers.ways(each) for each in desk.list.table.shown_rows()] == [(Channel.EMAIL,)]


def test_an_address_that_would_get_two_messages_is_told(opened: MainWindow) -> None:
    app = an_app(opened)
    ids = tuple(
        app.members.add_member(
            AddMember(
                name=name,
                email="accueil@zinc.example",
                state=State.PROSPECT,
                category_id=app.members.categories()[0].id,
            )
        )
        for name in ("Zinc", "Plomb")
    )
    for chosen, said in ((ids, "1 adresse reçoit plusieurs messages"), (ids[:1], "Un message par personne")):
        opened.go_to(WritingToMembers(chosen))
        settle(opened)
        assert opened.current_page().options.alone.text.text() == said


def test_an_ampersand_in_the_title_of_a_field_is_no_mark_of_a_key(opened: MainWindow) -> None:
    assert [FieldRow(text, QLabel(), parent=opened).title.buddy() is None for text in ("R&D", "Nom")] == [True, False]


def test_one_who_is_registered_does_not_hide_his_namesakes(opened: MainWindow) -> None:
    app = an_app(opened)
    coming = app.events.rows(app.today, app.today.replace(year=app.today.year + 1, day=1))
    opened.go_to(OneEvent(next(each.id for each in coming if each.starts_on > app.today and each.counts.taken > 1)))
    settle(opened)
    door = opened.current_page().panel.door
    assert not door.others.isVisible()
    door.field.setText(door.model.rows[0].name)
    assert door.others.isVisible()
    assert ask(opened, "helloasso").lines.hits[0].detail.text == opened.current_page().panel.sheet.row.title


def test_who_clicks_the_section_of_one_person_types_the_name(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(DataRequests())
    hands.wait()
    dialog = QApplication.activeModalWidget()
    hands.click(dialog._buttons["people"])
    hands.type("roy")
    assert dialog.section("people").search.text() == "roy"
    dialog.reject()
