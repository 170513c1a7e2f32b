"""« Rechercher partout » answers in the words that people use, and leads to where it is done."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QApplication, QDialog

from secretariat.directory.places import MeetingStep, OneMeeting
from secretariat.meetings.commands import SaveMinutes
from secretariat.ui.home.search import KNOWN
from secretariat.ui.main_window import MainWindow
from secretariat.ui.pages import tab_of
from tests.ui.hands import Hands
from tests.ui.screens import an_app, assembly
from tests.ui.windows import settle

ASKED = (
    "cartes", "étiquettes", "convocation", "pouvoir", "relance", "appel cotisation", "paiement", "émargement",
    "extrait", "statuts", "instances", "décisions", "registre", "heures", "sauvegarde", "export",
    "excel", "tableur", "fichier", "liste", "aide", "mode d’emploi", "logo", "clé", "usb", "copie",
    "appel de cotisation", "imprimer les cartes", "importer un relevé", "rapprochement", "banque",
)  # fmt: skip


def test_each_word_of_the_trade_leads_to_what_it_names(opened: MainWindow) -> None:
    """WINDOW-08: three of these sixteen words had an answer."""
    opened.find_everywhere()
    mute = []
    for word in ASKED:
        opened._search(word)
        settle(opened)
        if not any(hit.group == "Actions" for hit in opened._search_popup.hits()):
            mute.append(word)
    assert not mute


def test_an_action_that_bears_the_word_comes_before_those_that_it_only_suggests(opened: MainWindow) -> None:
    opened.find_everywhere()
    opened._search("banque")
    settle(opened)
    assert next(hit.title for hit in opened._search_popup.hits() if hit.group == "Actions") == "Relevé de banque"


def test_whatever_the_search_names_is_there(opened: MainWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    """WINDOW-08: each answer opens its page and does there what it says."""
    for known in KNOWN:
        opened.go_to(known.place)
        settle(opened)
        # Messages and convocations go on from the list to the desk where they are written.
        shown = "writing" if known.title in ("Write to the members", "Convocations") else tab_of(known.place).key
        assert opened.current_page() is opened.page(shown), known.title
        for each in QApplication.topLevelWidgets():
            if isinstance(each, QDialog) and each.isVisible():
                each.reject()
        settle(opened)


def test_a_sentence_of_the_minutes_is_found_with_its_meeting(opened: MainWindow, hands: Hands) -> None:
    """WINDOW-02: « qu’avions-nous décidé ? » is the usual reason to search."""
    app = opened.context.app
    assert app is not None
    meeting = next(each for each in app.meetings.meetings() if each.minutes_state == "none")
    app.meetings.save_minutes(SaveMinutes(
        meeting_id=meeting.id, chaired_by="", secretary="",
        body="## Matériel\n\nLa séance reprend. Le conseil décide d’acheter un **vidéoprojecteur** pour la salle.",
    ))  # fmt: skip
    hands.press("Ctrl+K")
    hands.type("vidéoprojecteur")
    (hit,) = opened._search_popup.hits()
    assert "acheter un vidéoprojecteur" in hit.title
    assert meeting.reference in hit.detail
    hands.press("Return")
    page = opened.page("meetings")
    assert page.view.sheet.id == meeting.id  # type: ignore[attr-defined]
    assert page.right.currentWidget() is page.minutes  # type: ignore[attr-defined]
    hands.press("Esc")  # the minutes take the whole tab
    hands.type("videoproj", into=page.list.search)  # type: ignore[attr-defined]
    assert [each.id for each in page.list.shown_rows()] == [meeting.id]  # type: ignore[attr-defined]
    decision = app.decisions.decisions()[0]
    opened._search(" ".join(decision.text.split()[:4]))
    settle(opened)
    assert any(hit.group == "Décisions" for hit in opened._search_popup.hits())
    for decision in app.decisions.decisions()[:3]:
        opened.context.go_to(OneMeeting(decision.meeting_id, MeetingStep.DECISIONS, decision.id))
        settle(opened)
        assert page.decisions.table.current_row().id == decision.id  # type: ignore[attr-defined]


@pytest.mark.parametrize(("typed", "key", "tab"), [("impayés", "Return", "dues"), ("relancer", "Return", "writing"),
                                                   ("", "Esc", "home")])  # fmt: skip
def test_the_search_gives_the_keys_back(opened: MainWindow, hands: Hands, typed: str, key: str, tab: str) -> None:
    opened.show_tab("home")
    opened.find_everywhere()
    hands.type(typed)
    hands.wait(300)
    hands.press(key)
    assert (opened.current_page(), opened.header.search.hasFocus()) == (opened.page(tab), False)


def test_a_meeting_is_convened_by_its_name(opened: MainWindow) -> None:
    opened.find_everywhere()
    opened._search("convoquer assemblee")
    settle(opened)
    assert opened._search_popup.current().place == OneMeeting(assembly(an_app(opened)), MeetingStep.CONVENE)
