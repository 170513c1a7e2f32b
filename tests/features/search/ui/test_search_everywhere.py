"""« Rechercher partout » answers in the words that people use, and leads to where it is done."""

from __future__ import annotations

import re
import threading

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QDialog, QLabel, QPushButton
from pytestqt.qtbot import QtBot

from secretariat.core.routes import LogCallRoute, MemberRoute, Route, WindowRoute
from secretariat.features.meetings.commands import SaveMinutes
from secretariat.features.meetings.minutes.commands import AddAnnex
from secretariat.features.meetings.routes import (
    ConveneMeetingRoute,
    DecisionsRoute,
    LiveMeetingRoute,
)
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.rules.members import State
from secretariat.hookspecs.palette import PALETTE_COMMANDS
from secretariat.hookspecs.search import SearchGroup
from secretariat.startup.ui.main_window import MainWindow
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.ui.form_navigation import put_away
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.screen_reader import listen
from tests.helpers.ui.screens import assembly, get_app
from tests.helpers.ui.search_everywhere import ask, titles
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import get_page_key, list_page_keys, preview_shown, settle

pytestmark = pytest.mark.leaves_home

ASKED = (
    "cartes", "étiquettes", "convocation", "pouvoir", "relance", "appel cotisation", "paiement", "émargement",
    "extrait", "statuts", "instances", "décisions", "registre", "heures", "sauvegarde", "export",
    "excel", "tableur", "fichier", "liste", "aide", "mode d’emploi", "logo", "clé", "usb", "copie",
    "appel de cotisation", "imprimer les cartes", "importer un relevé", "rapprochement", "banque", "vos statuts",
)  # fmt: skip


def test_each_word_of_the_trade_leads_to_what_it_names(demo_window: MainWindow) -> None:
    """Three of these sixteen words had an answer."""
    assert not [word for word in ASKED if not titles(ask(demo_window, word), SearchGroup.ACTIONS)]
    assert titles(ask(demo_window, "banque"), SearchGroup.ACTIONS)[0] == "Relevé bancaire", (
        "before what it only suggests"
    )
    assert "Sauvegardes" in titles(ask(demo_window, "sauvegar"))
    assert ask(demo_window, "convoquer assemblee").results_view.hits[0].route == ConveneMeetingRoute(
        assembly(get_app(demo_window))
    )
    remind, near = ask(demo_window, "relance").results_view.sections[0].hits[:2]
    assert re.fullmatch(r"\d+ adhérents, .*€", remind.detail.text)
    assert near.format_side_note(demo_window.context.today()) == "résultat approchant"


def test_every_part_of_a_tab_and_its_main_button_are_found_by_their_words(demo_window: MainWindow) -> None:
    mute = []
    for tab in list_page_keys():
        demo_window.show_page(tab)
        if demo_window.subtabs is not None:
            name = demo_window.subtabs._tabs[tab].text()
            palette = ask(demo_window, re.sub(r"\d", "", name))
            palette.dismiss()
            for route in filter(None, (hit.route for hit in palette.results_view.hits[:3] if hit.result is None)):
                demo_window.go_to(route)
                settle(demo_window)
                put_away(demo_window)
                if demo_window.page_key == tab:
                    break
            else:
                mute.append(name)
        if tab in ("projects", "report"):  # their main button is the next step of the record shown
            continue
        demo_window.show_page(tab)
        settle(demo_window)
        buttons = [widget for widget in demo_window.current_page().findChildren(QPushButton) if widget.isVisible()]
        for button_text in [widget.text() for widget in buttons if widget.property("kind") == "primary"][:1]:
            if button_text and not titles(ask(demo_window, re.sub(r"\d.*", "", button_text)), SearchGroup.ACTIONS):
                mute.append(button_text)
    assert not mute


def test_whatever_the_search_names_is_there(demo_window: MainWindow) -> None:
    """Each answer opens its page and does there what it says."""
    for command in (command for list_commands in PALETTE_COMMANDS.all() for command in list_commands()):
        demo_window.go_to(command.route)
        settle(demo_window)
        # Messages and convocations go on from the list to the desk where they are written.
        if isinstance(command.route, WindowRoute):
            assert QApplication.activeModalWidget() is not None, command.title
        else:
            shown = (
                "writing" if command.title in ("Write to the members", "Convocations") else get_page_key(command.route)
            )
            assert demo_window.current_page() is demo_window.page(shown), command.title
        for widget in QApplication.topLevelWidgets():
            if isinstance(widget, QDialog) and widget.isVisible():
                widget.reject()
        settle(demo_window)


def test_a_line_of_a_table_of_the_minutes_is_opened_at_its_place(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    meeting = next(row for row in app.meetings.meetings() if row.minutes_state == "none")
    table = "## Achats\n\n| N° | Quoi |\n|---|---|\n| 1 | Acheter un vidéoprojecteur |\n"
    app.meetings.save_minutes(SaveMinutes(meeting_id=meeting.id, chaired_by="", secretary="", body=table))
    user.press("Ctrl+K")
    user.type("videoproj")
    ask(demo_window)
    user.press("Return")
    text = demo_window.page("meetings").minutes.text  # type: ignore[attr-defined]
    assert [selection.cursor.selectedText() for selection in text.extraSelections()] == ["vidéoprojecteur"]


def test_a_sentence_of_the_minutes_is_read_copied_and_opened_at_its_place(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    """« qu’avions-nous décidé ? » is the usual reason to search."""
    app = get_app(demo_window)
    meeting = next(row for row in app.meetings.meetings() if row.minutes_state == "none")
    sentence = "Le conseil décide d’acheter un vidéoprojecteur pour la salle."
    app.meetings.save_minutes(
        SaveMinutes(
            meeting_id=meeting.id,
            chaired_by="",
            secretary="",
            body="On parle.\n\n" * 60 + f"## Matériel\n\nLa séance reprend. {sentence}\n\nC’est voté.",
        )
    )
    user.press("Ctrl+K")
    user.type("videoproj")
    palette = ask(demo_window)
    assert titles(palette) == [sentence]
    assert palette.preview.text.toPlainText().splitlines() == [
        "Matériel",
        "La séance reprend.",
        sentence,
        "C’est voté.",
    ]
    assert meeting.reference in palette.preview.subtitle.text()
    user.press("Down", "Ctrl+C", "Return")
    assert sentence in QApplication.clipboard().text()
    assert meeting.reference in QApplication.clipboard().text()
    page = demo_window.page("meetings")
    assert page.view.detail.id == meeting.id  # type: ignore[attr-defined]
    text = page.minutes.text  # type: ignore[attr-defined]
    assert text.hasFocus()
    assert [selection.cursor.selectedText() for selection in text.extraSelections()] == ["vidéoprojecteur"]
    assert text.textCursor().block().text().endswith(sentence)
    assert text.viewport().rect().contains(text.cursorRect())
    user.press("Esc")  # the minutes take the whole tab
    user.type("videoproj", into=page.list.search)  # type: ignore[attr-defined]
    assert [row.id for row in page.list.shown_rows()] == [meeting.id]  # type: ignore[attr-defined]
    decision = app.decisions.decisions()[0]
    assert decision.text in titles(ask(demo_window, " ".join(decision.text.split()[:4])), SearchGroup.DECISIONS)
    palette.dismiss()
    for decision in app.decisions.decisions()[:3]:
        demo_window.context.go_to(DecisionsRoute(decision.id))
        settle(demo_window)
        assert demo_window.page("decisions").list.table.current_row().id == decision.id  # type: ignore[attr-defined]


def test_who_calls_is_shown_with_what_to_know_and_the_call_is_noted(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    gone = list[Route]()
    debtor = app.members.member(app.dues.debts()[0].party_id)
    app.members.edit_member(EditMember(party_id=debtor.id, version=debtor.version, mobile="06 39 98 77 01"))
    demo_window.context.go_to = gone.append
    user.press("Ctrl+K")
    user.type("06 39 98 77")
    palette = demo_window.search_palette
    assert palette is not None
    assert (palette.results_view.sections[0].heading, palette.preview.title.text()) == (
        "Ce numéro de téléphone",
        debtor.name,
    )
    assert any(
        "à payer" in widget.text() for widget in palette.preview.briefing.findChildren(QLabel) if widget.isVisible()
    )
    assert_no_cut_text(palette.frame, allow_elided=True)
    assert_accessible(palette.frame)
    user.press("Ctrl+Return", "Ctrl+K")
    assert palette.field.selectedText() == "06 39 98 77", "the last search is there again"
    user.press("Return")
    assert gone == [LogCallRoute(debtor.id), MemberRoute(debtor.id)]
    user.wait(61_000)  # a clock of a minute is only right to the second
    user.press("Ctrl+K")
    assert [part.heading for part in palette.results_view.sections] == ["Utilisés récemment", "Souvent utilisés"]
    assert titles(palette)[0] == debtor.name


def test_a_call_that_is_typed_before_the_members_are_read_is_not_lost(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    caller = app.overview.rows()[3].id
    with user.slow_computer():
        demo_window.go_to(LogCallRoute(caller))
        user.type("Un stanf")
        user.press("Backspace")
        user.type("d")
    settle(demo_window)
    user.type(" de 9 m")
    user.press("Ctrl+Return")
    assert app.notes.notes_of(caller)[0].text == "Un stand de 9 m"


def test_echap_gives_the_keyboard_back_while_the_members_are_read(demo_window: MainWindow, user: SimulatedUser) -> None:
    caller = get_app(demo_window).overview.rows()[3].id
    with user.slow_computer():
        demo_window.go_to(LogCallRoute(caller))
        user.type("Un")
        user.press("Esc")
        search = demo_window.current_page().toolbar.search
        search.setFocus()
        user.type("a")
        assert search.text() == "a"


def test_a_call_is_noted_on_the_record_with_who_called(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    palette = ask(demo_window, "gérant")
    caller = palette.results_view.hits[0].member
    assert caller is not None
    user.press("Ctrl+Return")
    user.type("Stand")
    user.press("Ctrl+Return")
    note = app.notes.notes_of(caller.party_id)[0]
    assert (note.text, note.kind, note.person_id) == ("Stand", "call", caller.person_id)


def test_arrows_choose_tab_filters_and_a_line_stays_while_answers_arrive(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    palette = ask(demo_window, "conseil")
    first = palette.results_view.current
    user.press("Down", "Down", "Up")
    chosen = palette.results_view.current
    assert chosen is not None
    assert (chosen is first, palette.results_view.current_index) == (False, 1)
    app.members.add_member(AddMember(name="Conseil", category_id=app.members.categories()[0].id))
    user.wait(200)
    assert titles(palette, SearchGroup.PEOPLE)[0] == "Conseil"
    assert palette.results_view.hits[palette.results_view.current_index].identity == chosen.identity
    counts = {part.group: part.count for part in palette.results_view.sections}
    assert len(titles(palette, SearchGroup.MINUTES)) == 5 < counts[SearchGroup.MINUTES]
    for group in (group for group in SearchGroup if group in counts):
        user.press("Tab")
        assert (palette.chips.current(), len(titles(palette)), palette.field.hasFocus()) == (group, counts[group], True)
    user.press("Tab")
    assert len(palette.results_view.sections) == len(counts)


def test_in_a_narrow_window_the_passage_takes_the_place_of_the_answers(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.resize(911, 500)
    palette = ask(demo_window, "quorum atteint")
    for key, is_read in (("End", False), ("Right", True), ("Left", False)):
        user.press(key)
        assert (palette.preview.isVisible(), palette.results_view.isVisible()) == (is_read, not is_read)
        assert demo_window.rect().contains(palette.frame.geometry())
        assert_no_cut_text(palette.frame, allow_elided=True)


def test_nothing_found_says_where_it_looked_and_entree_begins_nothing(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    palette = ask(demo_window, "zzzyx")
    user.press("Return")
    assert re.match(r"Aucun résultat pour .*zzzyx.*procès-verbaux", palette.message.text())
    assert (palette.isVisible(), titles(palette)[0]) == (True, "Créer un adhérent")


def test_entree_typed_before_the_first_answer_opens_it(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    gone = list[Route]()
    gate = threading.Event()
    wanted = app.overview.rows()[0]
    demo_window.context.go_to = gone.append
    for _index in range(2):
        demo_window.context.runner._pools["files"].start(lambda: gate.wait(60))
    demo_window.find_everywhere(wanted.name)
    assert demo_window.search_palette is not None
    assert demo_window.search_palette.message.text() == "Recherche…"
    demo_window.search_palette.open_selected()
    gate.set()
    user.wait()
    assert gone == [MemberRoute(wanted.id)]


def test_nothing_is_undone_from_the_search_and_no_key_reaches_the_page(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    app.members.add_member(AddMember(name="Quai Libre", category_id=app.members.categories()[0].id))
    demo_window.go_to(LiveMeetingRoute(assembly(app)))
    before = app.history()
    user.press("Ctrl+K", "Ctrl+Z", "Ctrl+2", "F2")
    user.type("défaire")
    palette = demo_window.search_palette
    assert palette is not None
    assert (palette.field.text(), titles(palette)[0]) == ("défaire", "Défaire")
    assert demo_window.current_page() is demo_window.page("sitting")
    user.press("Return")
    assert app.history() == before
    assert QApplication.activeModalWidget() is not None
    user.press("Esc")


def test_the_field_of_the_header_opens_it_and_the_keys_come_back(demo_window: MainWindow, user: SimulatedUser) -> None:
    demo_window.resize(1_700, 768)
    demo_window.show_tab("members")
    field = demo_window.current_page().search_field()
    assert field is not None
    user.click(field)
    user.click(demo_window.header.search)
    user.type("ab")
    palette = demo_window.search_palette
    assert palette is not None
    user.press("Esc")
    assert (palette.isVisible(), palette.field.text()) == (True, "")
    user.press("Esc")
    assert (palette.isVisible(), field.hasFocus()) == (False, True)
    demo_window.header.search.setFocus()
    user.type("impayés")
    user.press("Return")
    assert (demo_window.current_page(), palette.isVisible()) == (demo_window.page("dues"), False)
    assert demo_window.current_page().isAncestorOf(demo_window.focusWidget())
    user.press("Ctrl+K")
    user.click(palette, QPoint(4, 700))
    assert not palette.isVisible()


def test_a_pdf_is_opened_at_the_page_that_was_found(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    app.minutes.add_annex(AddAnnex(meeting_id=assembly(app), title="Projet", file_name="p.pdf", content=statutes_pdf()))
    palette = ask(demo_window, "projet scrutin secret")
    palette.chips.choose(SearchGroup.DOCUMENTS)
    page = int(palette.results_view.hits[0].detail.text.rpartition(" ")[2])
    user.press("Return")
    assert preview_shown().preview.page == page > 1
    user.press("Esc")


@pytest.mark.parametrize(
    ("typed", "line", "key", "state"),
    [("Tartempion Zorglub", 1, "name", State.ACTIVE), ("04 65 71 00 99", 2, "phone", State.PROSPECT)],
)
def test_what_was_not_found_stands_in_the_form_that_creates_it(
    demo_window: MainWindow, user: SimulatedUser, typed: str, line: int, key: str, state: State
) -> None:
    ask(demo_window, typed)
    user.press(*["Down"] * line, "Return")
    form = demo_window.current_page().editing.editor.form
    assert (form.get_raw_input()[key], form.get_raw_input()["state"]) == (typed, state)


def test_an_unknown_number_stands_in_the_note_about_it(demo_window: MainWindow, user: SimulatedUser) -> None:
    ask(demo_window, "04 65 71 00 99")
    user.press("Up", "Return")
    assert "04 65 71 00 99" in QApplication.activeModalWidget().form.get_raw_input()["text"]
    user.press("Escape")


def test_what_is_done_to_one_record_is_found_from_anywhere(demo_window: MainWindow) -> None:
    for text, expected in (
        ("change d’entreprise", "Un contact change"),
        ("prospect", "Nouveau prospect"),
        ("séparer", "Séparer"),
        ("importer des inscrits", "Coller ou importer"),
        ("helloasso", "Coller ou importer"),
        ("traiteur", "Exporter les participants"),
        ("ajouter un contact", "Ajouter un contact"),
        ("désinscrire", "Inscrits et"),
        ("liste d'attente", "Inscrits et"),
        ("places impayées", "Places à payer"),
        ("attestation", "Certificats"),
        ("saisir des p", "Saisir un paiement"),
    ):
        assert any(title.startswith(expected) for title in titles(ask(demo_window, text), SearchGroup.ACTIONS)[:3]), (
            text
        )
    assert titles(ask(demo_window, "demandes sur"))[0] == "Demandes sur les données personnelles"


def test_the_menu_of_the_record_in_hand_is_searched_and_nothing_is_removed_at_once(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    firm = next(detail for row in app.overview.rows() if (detail := app.members.member(row.id)).contacts)
    demo_window.go_to(MemberRoute(firm.id))
    settle(demo_window)
    palette = ask(demo_window, "archiver")
    palette.results_view.select_row([hit.detail.text for hit in palette.results_view.hits].index(firm.name))
    before = app.history()
    user.press("Return")
    assert (QApplication.activeModalWidget().windowTitle(), app.history()) == (f"Retirer {firm.name}", before)
    user.press("Escape")
    palette = ask(demo_window, "copier pour excel")
    palette.results_view.select_row([hit.detail.text for hit in palette.results_view.hits].index(firm.name))
    user.press("Return")
    menu = QApplication.activePopupWidget()
    assert menu.activeAction().text() == "Copier pour Excel"
    menu.close()
    assert ask(demo_window, "change d’entreprise").results_view.hits[0].title.text.endswith(firm.contacts[0].name)
    user.press("Return")
    assert firm.contacts[0].name in QApplication.activeModalWidget().windowTitle()
    user.press("Escape")


@pytest.mark.parametrize("is_left", [False, True])
def test_a_member_added_between_two_keys_is_found(demo_window: MainWindow, user: SimulatedUser, is_left: bool) -> None:
    app = get_app(demo_window)
    palette = ask(demo_window, "quor")
    user.wait(200)
    if is_left:
        palette.dismiss()
    app.members.add_member(AddMember(name="Quorum Conseil", category_id=app.members.categories()[0].id))
    user.wait()
    ask(demo_window).field.setText("quoru")
    assert titles(palette, SearchGroup.PEOPLE) == ["Quorum Conseil"]


def test_everyday_questions_are_answered_among_the_first_three(demo_window: MainWindow) -> None:
    missed = []
    debtor = get_app(demo_window).members.member(get_app(demo_window).dues.debts()[0].party_id).name
    for question, answer in (
        ("qui n’a pas payé", "en retard"),
        ("prochaine AG", "^Assemblée générale"),
        ("changer d’ordinateur", "^Changer d’ordinateur"),
        ("qui vient à la formation", "^Formation"),
        ("subvention région", "Subvention · Région"),
        (f"facture {debtor}", f"€ / {debtor}.*(Facture|Cotisation)"),
        ("qui n’a pas signé la charte", "^Charte"),
        ("supprimer les données d’une personne", "^Données personnelles"),
        ("relancez les quotisassions", "^Relancer"),
        ("comment j’envoie un mail à tous les adérents", "^Écrire aux adhérents"),
        ("combien reste-t-il sur le compte ?", "^Soldes"),
        ("contacter les journalistes", "^Presse"),
    ):
        hits = ask(demo_window, question).results_view.hits[:3]
        if not any(re.search(answer, f"{hit.title.text} / {hit.detail.text}") for hit in hits):
            missed.append(question)
    assert missed == []


def test_a_question_without_an_answer_offers_the_help_and_no_new_member(demo_window: MainWindow) -> None:
    assert titles(ask(demo_window, "où est le zzzyx ?")) == ["Aide de cet écran", "Écrire une note"]


def test_a_name_that_is_half_known_says_so_and_can_still_be_created(demo_window: MainWindow) -> None:
    name = get_app(demo_window).overview.rows()[0].name
    palette = ask(demo_window, f"{name} Zzzyx")
    assert " ".join(palette.message.text().split()) == "La recherche a été faite sans le mot « Zzzyx »."
    assert titles(palette)[0] == name
    assert "Créer un adhérent" in titles(palette)


def test_a_word_that_a_top_row_answers_is_not_called_ignored(demo_window: MainWindow) -> None:
    town = next(row.city for row in get_app(demo_window).overview.rows() if row.city)
    assert town not in ask(demo_window, f"les adhérents de {town}").message.text()


def test_a_screen_reader_hears_the_results_and_each_selected_one(
    demo_window: MainWindow, user: SimulatedUser, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    heard = listen(monkeypatch)
    palette = ask(demo_window, "cartes")
    first, second = titles(palette)[:2]
    qtbot.waitUntil(lambda: bool(heard) and first in heard[-1])
    assert re.match(r"\d+ résultats\. ", heard[-1])
    heard.clear()
    user.press("Down")
    qtbot.wait(150)
    assert [text.startswith(second) for text in heard] == [True]
    ask(demo_window, "zzzzqq")
    qtbot.waitUntil(lambda: palette.message.text() in heard[-1])
