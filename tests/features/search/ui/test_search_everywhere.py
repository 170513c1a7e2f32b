"""Test the « Rechercher partout » palette: what it finds, where each result leads, and its keyboard handling."""

from __future__ import annotations

import re
import threading
from typing import Any

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QDialog, QLabel, QPushButton, QWidget
from pytestqt.qtbot import QtBot

from secretariat.core.routes import LogCallRoute, MemberRoute, Route, WindowRoute
from secretariat.features.meetings.minutes.commands import AddAnnex
from secretariat.features.meetings.routes import (
    ConveneMeetingRoute,
    MeetingRoute,
    MeetingStep,
)
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.members.commands import AddMember, EditMember
from secretariat.features.members.rows import MemberDetail
from secretariat.features.members.rules.members import State
from secretariat.features.search.ui.palette import SearchPalette
from secretariat.hookspecs.palette import PALETTE_COMMANDS
from secretariat.hookspecs.search import SearchGroup
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.ui.form_navigation import put_away
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.screen_reader import listen
from tests.helpers.ui.screens import assembly, get_app
from tests.helpers.ui.search_everywhere import ask, titles
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import get_page_key, list_page_keys, preview_shown, settle

pytestmark = pytest.mark.leaves_home

# Everyday words, each of which must find at least one action.
ACTION_QUERIES = (
    "cartes", "étiquettes", "convocation", "pouvoir", "relance", "appel cotisation", "paiement", "émargement",
    "extrait", "statuts", "instances", "décisions", "registre", "heures", "sauvegarde", "export",
    "excel", "tableur", "fichier", "liste", "aide", "mode d’emploi", "logo", "clé", "usb", "copie",
    "appel de cotisation", "imprimer les cartes", "importer un relevé", "rapprochement", "banque", "vos statuts",
)  # fmt: skip

DECISION_SENTENCE = "Le conseil décide d’acheter un vidéoprojecteur pour la salle."


def add_minutes(window: MainWindow, body: str) -> MeetingRow:
    """Give minutes to a meeting that has none, and return that meeting."""
    app = get_app(window)
    meeting = next(row for row in app.meetings.meetings() if row.minutes_state == "none")
    app.minutes.save_text(meeting.id, None, body)
    return meeting


def add_member(window: MainWindow, name: str) -> None:
    members = get_app(window).members
    members.add_member(AddMember(name=name, category_id=members.categories()[0].id))


def record_routes(window: MainWindow) -> list[Route]:
    """Replace navigation with a list of the requested routes, and return that list."""
    routes = list[Route]()
    window.context.go_to = routes.append
    return routes


def type_in_palette(window: MainWindow, user: SimulatedUser, text: str) -> SearchPalette:
    user.press("Ctrl+K")
    user.type(text)
    assert window.search_palette is not None
    return window.search_palette


def open_result_about(palette: SearchPalette, user: SimulatedUser, name: str) -> None:
    """Open the first result whose detail is ``name``."""
    details = [hit.detail.text for hit in palette.results_view.hits]
    palette.results_view.select_row(details.index(name))
    user.press("Return")


def is_page_found(window: MainWindow, page_key: str, title: str) -> bool:
    """Return whether one of the first three results for ``title`` is an action that opens the page."""
    palette = ask(window, re.sub(r"\d", "", title))
    palette.dismiss()
    for hit in palette.results_view.hits[:3]:
        if hit.result is None and hit.route:
            window.go_to(hit.route)
            settle(window)
            put_away(window)
            if window.page_key == page_key:
                return True
    return False


def read_primary_button(page: QWidget) -> str:
    """Return the text of the page's first visible primary button, or "" if it has none."""
    for button in page.findChildren(QPushButton):
        if button.isVisible() and button.property("kind") == "primary":
            return button.text()
    return ""


@pytest.fixture
def meeting(demo_window: MainWindow) -> MeetingRow:
    """Return a meeting with long minutes, near the end of which is ``DECISION_SENTENCE``."""
    ending = f"## Matériel\n\nLa séance reprend. {DECISION_SENTENCE}\n\nC’est voté."
    return add_minutes(demo_window, "On parle.\n\n" * 60 + ending)


@pytest.fixture
def debtor(demo_window: MainWindow) -> MemberDetail:
    """Return a member who owes dues, and whose mobile number is 06 39 98 77 01."""
    app = get_app(demo_window)
    member = app.members.member(app.dues.debts()[0].party_id)
    app.members.edit_member(EditMember(party_id=member.id, version=member.version, mobile="06 39 98 77 01"))
    return member


@pytest.fixture
def shown_firm(demo_window: MainWindow, qtbot: QtBot) -> MemberDetail:
    """Show the record of a member that has contacts, and return that member."""
    app = get_app(demo_window)
    members = (app.members.member(row.id) for row in app.overview.rows())
    firm = next(member for member in members if member.contacts)
    demo_window.go_to(MemberRoute(firm.id))

    # The record is loaded a moment after its row is selected.
    page = demo_window.page("members")
    qtbot.waitUntil(lambda: page.member is not None and page.member.detail.id == firm.id)
    settle(demo_window)
    return firm


@pytest.fixture
def members_search_field(demo_window: MainWindow, user: SimulatedUser) -> QWidget:
    """Show the members in a wide window, and return that page's own search field, which has the focus."""
    demo_window.resize(1_700, 768)
    demo_window.show_tab("members")
    field = demo_window.current_page().search_field()
    assert field is not None
    user.click(field)
    return field


def test_each_everyday_word_finds_an_action(demo_window: MainWindow) -> None:
    assert not [query for query in ACTION_QUERIES if not titles(ask(demo_window, query), SearchGroup.ACTIONS)]


def test_the_beginning_of_a_word_finds_its_action(demo_window: MainWindow) -> None:
    assert "Sauvegardes" in titles(ask(demo_window, "sauvegar"))


def test_the_action_named_by_the_query_ranks_first(demo_window: MainWindow) -> None:
    assert titles(ask(demo_window, "banque"), SearchGroup.ACTIONS)[0] == "Relevé bancaire"
    assert titles(ask(demo_window, "demandes sur"))[0] == "Demandes sur les données personnelles"


def test_the_action_to_convene_leads_to_the_next_assembly(demo_window: MainWindow) -> None:
    first = ask(demo_window, "convoquer assemblee").results_view.hits[0]

    assert first.route == ConveneMeetingRoute(assembly(get_app(demo_window)))


def test_the_reminder_action_shows_its_totals_and_precedes_approximate_results(demo_window: MainWindow) -> None:
    reminder, approximate = ask(demo_window, "relance").results_view.sections[0].hits[:2]

    assert re.fullmatch(r"\d+ adhérents, .*€", reminder.detail.text)
    assert approximate.format_side_note(demo_window.context.today()) == "résultat approchant"


def test_every_subtab_is_found_by_its_title(demo_window: MainWindow) -> None:
    not_found = []
    for page_key in list_page_keys():
        demo_window.show_page(page_key)
        if demo_window.subtabs is not None:
            title = demo_window.subtabs._tabs[page_key].text()
            if not is_page_found(demo_window, page_key, title):
                not_found.append(title)

    assert not not_found


def test_the_primary_button_of_every_page_is_found_by_its_text(demo_window: MainWindow) -> None:
    not_found = []
    for page_key in list_page_keys():
        if page_key == "report":  # its main button is the next step of the record shown
            continue
        demo_window.show_page(page_key)
        settle(demo_window)
        text = read_primary_button(demo_window.current_page())
        if text and not titles(ask(demo_window, re.sub(r"\d.*", "", text)), SearchGroup.ACTIONS):
            not_found.append(text)

    assert not not_found


def test_every_palette_command_opens_its_page_or_dialog(demo_window: MainWindow) -> None:
    commands = [command for list_commands in PALETTE_COMMANDS.all() for command in list_commands()]
    for command in commands:
        demo_window.go_to(command.route)
        settle(demo_window)

        if isinstance(command.route, WindowRoute):
            assert QApplication.activeModalWidget() is not None, command.title
        elif command.title in ("Write to the members", "Convocations"):
            # These two go on from their list to the mail composer.
            assert demo_window.current_page() is demo_window.page("writing"), command.title
        else:
            assert demo_window.current_page() is demo_window.page(get_page_key(command.route)), command.title

        for widget in QApplication.topLevelWidgets():
            if isinstance(widget, QDialog) and widget.isVisible():
                widget.reject()
        settle(demo_window)


def test_a_match_in_a_table_of_the_minutes_opens_with_the_word_highlighted(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    add_minutes(demo_window, "## Achats\n\n| N° | Quoi |\n|---|---|\n| 1 | Acheter un vidéoprojecteur |\n")
    type_in_palette(demo_window, user, "videoproj")
    ask(demo_window)

    user.press("Return")

    text = demo_window.page("meetings").minutes.text  # type: ignore[attr-defined]
    assert [selection.cursor.selectedText() for selection in text.extraSelections()] == ["vidéoprojecteur"]


def test_a_sentence_of_the_minutes_is_previewed_with_its_context(
    demo_window: MainWindow, user: SimulatedUser, meeting: MeetingRow
) -> None:
    type_in_palette(demo_window, user, "videoproj")
    palette = ask(demo_window)

    assert titles(palette) == [DECISION_SENTENCE]
    preview_lines = palette.preview.text.toPlainText().splitlines()
    assert preview_lines == ["Matériel", "La séance reprend.", DECISION_SENTENCE, "C’est voté."]
    assert meeting.reference in palette.preview.subtitle.text()


def test_copying_a_sentence_of_the_minutes_adds_the_reference_of_its_meeting(
    demo_window: MainWindow, user: SimulatedUser, meeting: MeetingRow
) -> None:
    type_in_palette(demo_window, user, "videoproj")
    ask(demo_window)

    user.press("Down", "Ctrl+C")

    assert DECISION_SENTENCE in QApplication.clipboard().text()
    assert meeting.reference in QApplication.clipboard().text()


def test_opening_a_sentence_scrolls_the_minutes_to_it(
    demo_window: MainWindow, user: SimulatedUser, meeting: MeetingRow
) -> None:
    type_in_palette(demo_window, user, "videoproj")
    ask(demo_window)

    user.press("Down", "Return")

    page: Any = demo_window.page("meetings")
    assert page.view.detail.id == meeting.id
    text = page.minutes.text
    assert text.hasFocus()
    assert [selection.cursor.selectedText() for selection in text.extraSelections()] == ["vidéoprojecteur"]
    assert text.textCursor().block().text().endswith(DECISION_SENTENCE)
    assert text.viewport().rect().contains(text.cursorRect())


def test_the_list_of_meetings_is_also_filtered_by_the_text_of_the_minutes(
    demo_window: MainWindow, user: SimulatedUser, meeting: MeetingRow
) -> None:
    ask(demo_window, "videoproj")
    user.press("Return")
    user.press("Esc")  # leaves the minutes, which cover the list
    page: Any = demo_window.page("meetings")

    user.type("videoproj", into=page.list.search)

    assert [row.id for row in page.list.shown_rows()] == [meeting.id]


def test_a_decision_is_found_by_its_first_words(demo_window: MainWindow) -> None:
    decision = get_app(demo_window).decisions.decisions()[0]
    first_words = " ".join(decision.text.split()[:4])

    assert decision.text in titles(ask(demo_window, first_words), SearchGroup.DECISIONS)


def test_a_phone_number_previews_its_owner_and_what_she_owes(
    demo_window: MainWindow, user: SimulatedUser, debtor: MemberDetail
) -> None:
    palette = type_in_palette(demo_window, user, "06 39 98 77")

    assert palette.results_view.sections[0].heading == "Ce numéro de téléphone"
    assert palette.preview.title.text() == debtor.name
    briefing = [label.text() for label in palette.preview.briefing.findChildren(QLabel) if label.isVisible()]
    assert any("à payer" in line for line in briefing)
    assert_no_cut_text(palette.frame, allow_elided=True)
    assert_accessible(palette.frame)


def test_reopening_the_palette_after_logging_a_call_keeps_the_query(
    demo_window: MainWindow, user: SimulatedUser, debtor: MemberDetail
) -> None:
    routes = record_routes(demo_window)
    palette = type_in_palette(demo_window, user, "06 39 98 77")

    user.press("Ctrl+Return", "Ctrl+K")
    assert palette.field.selectedText() == "06 39 98 77"

    user.press("Return")
    assert routes == [LogCallRoute(debtor.id), MemberRoute(debtor.id)]


def test_after_a_minute_the_palette_opens_on_recently_used_results(
    demo_window: MainWindow, user: SimulatedUser, debtor: MemberDetail
) -> None:
    record_routes(demo_window)
    palette = type_in_palette(demo_window, user, "06 39 98 77")
    user.press("Return")

    user.wait(61_000)  # a timer of one minute is only accurate to the second
    user.press("Ctrl+K")

    assert [section.heading for section in palette.results_view.sections] == ["Utilisés récemment", "Souvent utilisés"]
    assert titles(palette)[0] == debtor.name


def test_a_call_note_typed_before_the_members_are_loaded_is_kept(demo_window: MainWindow, user: SimulatedUser) -> None:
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

    assert app.tasks.notes_of(caller)[0].text == "Un stand de 9 m"


def test_escape_releases_the_keyboard_while_the_members_are_loading(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    caller = get_app(demo_window).overview.rows()[3].id
    with user.slow_computer():
        demo_window.go_to(LogCallRoute(caller))
        user.type("Un")
        user.press("Esc")

        search = demo_window.current_page().toolbar.search
        search.setFocus()
        user.type("a")
        assert search.text() == "a"


def test_ctrl_return_on_a_contact_logs_a_call_from_her(demo_window: MainWindow, user: SimulatedUser) -> None:
    caller = ask(demo_window, "gérant").results_view.hits[0].member
    assert caller is not None

    user.press("Ctrl+Return")
    user.type("Stand")
    user.press("Ctrl+Return")

    note = get_app(demo_window).tasks.notes_of(caller.party_id)[0]
    assert (note.text, note.kind, note.person_id) == ("Stand", "call", caller.person_id)


def test_the_result_chosen_with_the_arrows_stays_selected_when_new_results_arrive(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    palette = ask(demo_window, "conseil")
    view = palette.results_view
    first = view.current
    user.press("Down", "Down", "Up")
    chosen = view.current
    assert chosen is not None
    assert chosen is not first
    assert view.current_index == 1

    add_member(demo_window, "Conseil")
    user.wait(200)

    assert titles(palette, SearchGroup.PEOPLE)[0] == "Conseil"
    assert view.hits[view.current_index].identity == chosen.identity


def test_tab_shows_each_group_of_results_in_full_then_all_groups_again(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    add_member(demo_window, "Conseil")
    palette = ask(demo_window, "conseil")
    counts = {section.group: section.count for section in palette.results_view.sections}
    assert len(titles(palette, SearchGroup.MINUTES)) == 5 < counts[SearchGroup.MINUTES]

    for group in (group for group in SearchGroup if group in counts):
        user.press("Tab")
        assert palette.chips.current() == group
        assert len(titles(palette)) == counts[group]
        assert palette.field.hasFocus()

    user.press("Tab")
    assert len(palette.results_view.sections) == len(counts)


def test_in_a_narrow_window_the_arrows_switch_between_results_and_preview(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.resize(911, 500)
    palette = ask(demo_window, "quorum atteint")

    for key, shows_preview in (("End", False), ("Right", True), ("Left", False)):
        user.press(key)
        assert palette.preview.isVisible() == shows_preview
        assert palette.results_view.isVisible() != shows_preview
        assert demo_window.rect().contains(palette.frame.geometry())
        assert_no_cut_text(palette.frame, allow_elided=True)


def test_without_a_result_return_keeps_the_palette_and_its_message(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    palette = ask(demo_window, "zzzyx")

    user.press("Return")

    assert palette.isVisible()
    assert re.match(r"Aucun résultat pour .*zzzyx.*procès-verbaux", palette.message.text())
    assert titles(palette)[0] == "Créer un adhérent"


def test_opening_before_the_results_arrive_opens_the_first_one(demo_window: MainWindow, user: SimulatedUser) -> None:
    member = get_app(demo_window).overview.rows()[0]
    routes = record_routes(demo_window)

    # Keep the search waiting by occupying the threads of its pool.
    release = threading.Event()
    for _index in range(2):
        demo_window.context.runner._pools["files"].start(lambda: release.wait(60))
    demo_window.find_everywhere(member.name)
    assert demo_window.search_palette is not None
    assert demo_window.search_palette.message.text() == "Recherche…"

    demo_window.search_palette.open_selected()
    release.set()
    user.wait()

    assert routes == [MemberRoute(member.id)]


def test_shortcuts_do_not_reach_the_window_while_the_palette_is_open(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    app = get_app(demo_window)
    add_member(demo_window, "Quai Libre")
    demo_window.go_to(MeetingRoute(assembly(app), MeetingStep.ATTEND))
    before = app.history()

    user.press("Ctrl+K", "Ctrl+Z", "Ctrl+2", "F2")
    user.type("défaire")

    assert demo_window.search_palette is not None
    assert demo_window.search_palette.field.text() == "défaire"
    assert demo_window.current_page() is demo_window.page("meetings")
    assert app.history() == before


def test_the_undo_result_opens_a_dialog_instead_of_undoing(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    add_member(demo_window, "Quai Libre")
    before = app.history()
    assert titles(type_in_palette(demo_window, user, "défaire"))[0] == "Défaire"

    user.press("Return")

    assert app.history() == before
    assert QApplication.activeModalWidget() is not None
    user.press("Esc")


def test_escape_clears_the_query_then_closes_the_palette_and_restores_the_focus(
    demo_window: MainWindow, user: SimulatedUser, members_search_field: QWidget
) -> None:
    user.click(demo_window.header.search)
    user.type("ab")
    palette = demo_window.search_palette
    assert palette is not None

    user.press("Esc")
    assert palette.isVisible()
    assert palette.field.text() == ""

    user.press("Esc")
    assert not palette.isVisible()
    assert members_search_field.hasFocus()


@pytest.mark.usefixtures("members_search_field")
def test_a_query_typed_in_the_header_opens_its_page_with_the_focus(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    demo_window.header.search.setFocus()
    user.type("impayés")
    user.press("Return")

    assert demo_window.search_palette is not None
    assert not demo_window.search_palette.isVisible()
    assert demo_window.current_page() is demo_window.page("dues")
    assert demo_window.current_page().isAncestorOf(demo_window.focusWidget())


def test_a_click_outside_the_palette_closes_it(demo_window: MainWindow, user: SimulatedUser) -> None:
    demo_window.resize(1_700, 768)
    user.press("Ctrl+K")
    palette = demo_window.search_palette
    assert palette is not None
    assert palette.isVisible()

    user.click(palette, QPoint(4, 700))  # on the backdrop, at the left edge of the window

    assert not palette.isVisible()


def test_a_pdf_is_opened_at_the_page_that_was_found(demo_window: MainWindow, user: SimulatedUser) -> None:
    app = get_app(demo_window)
    app.minutes.add_annex(AddAnnex(meeting_id=assembly(app), title="Projet", file_name="p.pdf", content=statutes_pdf()))
    palette = ask(demo_window, "projet scrutin secret")
    palette.chips.choose(SearchGroup.DOCUMENTS)
    page_number = int(palette.results_view.hits[0].detail.text.split()[-1])

    user.press("Return")

    assert preview_shown().preview.page == page_number > 1
    user.press("Esc")


@pytest.mark.parametrize(
    ("typed", "line", "key", "state"),
    [("Tartempion Zorglub", 1, "name", State.ACTIVE), ("04 65 71 00 99", 2, "phone", State.PROSPECT)],
)
def test_an_unknown_name_or_number_prefills_the_form_of_a_new_record(
    demo_window: MainWindow, user: SimulatedUser, typed: str, line: int, key: str, state: State
) -> None:
    ask(demo_window, typed)

    user.press(*["Down"] * line, "Return")

    values = demo_window.current_page().editing.editor.form.get_raw_input()
    assert (values[key], values["state"]) == (typed, state)


def test_an_unknown_number_prefills_a_new_note(demo_window: MainWindow, user: SimulatedUser) -> None:
    ask(demo_window, "04 65 71 00 99")

    user.press("Up", "Return")

    assert "04 65 71 00 99" in QApplication.activeModalWidget().form.get_raw_input()["text"]
    user.press("Escape")


def test_actions_on_a_record_are_found_without_a_record_being_shown(demo_window: MainWindow) -> None:
    for query, expected in (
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
        first_three = titles(ask(demo_window, query), SearchGroup.ACTIONS)[:3]
        assert any(title.startswith(expected) for title in first_three), query


def test_archiving_the_shown_member_from_the_palette_asks_first(
    demo_window: MainWindow, user: SimulatedUser, shown_firm: MemberDetail
) -> None:
    app = get_app(demo_window)
    before = app.history()

    open_result_about(ask(demo_window, "archiver"), user, shown_firm.name)

    assert QApplication.activeModalWidget().windowTitle() == f"Changer l’état d’{shown_firm.name}"
    assert app.history() == before
    user.press("Escape")


def test_a_menu_entry_of_the_shown_member_opens_highlighted_in_its_menu(
    demo_window: MainWindow, user: SimulatedUser, shown_firm: MemberDetail
) -> None:
    open_result_about(ask(demo_window, "copier pour excel"), user, shown_firm.name)

    menu = QApplication.activePopupWidget()
    assert menu.activeAction().text() == "Copier pour Excel"
    menu.close()


def test_a_change_of_employer_is_offered_for_a_contact_of_the_shown_member(
    demo_window: MainWindow, user: SimulatedUser, shown_firm: MemberDetail
) -> None:
    contact = shown_firm.contacts[0]
    assert ask(demo_window, "change d’entreprise").results_view.hits[0].title.text.endswith(contact.name)

    user.press("Return")

    assert contact.name in QApplication.activeModalWidget().windowTitle()
    user.press("Escape")


@pytest.mark.parametrize("is_dismissed", [False, True])
def test_a_member_added_between_two_keystrokes_is_found(
    demo_window: MainWindow, user: SimulatedUser, is_dismissed: bool
) -> None:
    palette = ask(demo_window, "quor")
    user.wait(200)
    if is_dismissed:
        palette.dismiss()

    add_member(demo_window, "Quorum Conseil")
    user.wait()
    ask(demo_window).field.setText("quoru")

    assert titles(palette, SearchGroup.PEOPLE) == ["Quorum Conseil"]


def test_everyday_questions_are_answered_among_the_first_three_results(demo_window: MainWindow) -> None:
    app = get_app(demo_window)
    debtor_name = app.members.member(app.dues.debts()[0].party_id).name

    missed = []
    for question, pattern in (
        ("qui n’a pas payé", "en retard"),
        ("prochaine AG", "^Assemblée générale"),
        ("changer d’ordinateur", "^Changer d’ordinateur"),
        ("qui vient à la formation", "^Formation"),
        ("subvention région", "Subvention · Région"),
        (f"facture {debtor_name}", f"€ / {debtor_name}.*(Facture|Cotisation)"),
        ("qui n’a pas signé la charte", "^Charte"),
        ("supprimer les données d’une personne", "^Données personnelles"),
        ("relancez les quotisassions", "^Relancer"),
        ("comment j’envoie un mail à tous les adérents", "^Écrire aux adhérents"),
        ("combien reste-t-il sur le compte ?", "^Soldes"),
        ("contacter les journalistes", "^Presse"),
    ):
        hits = ask(demo_window, question).results_view.hits[:3]
        if not any(re.search(pattern, f"{hit.title.text} / {hit.detail.text}") for hit in hits):
            missed.append(question)

    assert missed == []


def test_a_question_without_an_answer_offers_the_help_and_no_new_member(demo_window: MainWindow) -> None:
    assert titles(ask(demo_window, "où est le zzzyx ?")) == ["Aide de cet écran", "Écrire une note"]


def test_a_known_name_with_an_unknown_word_finds_the_member_and_offers_a_new_one(demo_window: MainWindow) -> None:
    name = get_app(demo_window).overview.rows()[0].name

    palette = ask(demo_window, f"{name} Zzzyx")

    assert " ".join(palette.message.text().split()) == "La recherche a été faite sans le mot « Zzzyx »."
    assert titles(palette)[0] == name
    assert "Créer un adhérent" in titles(palette)


def test_a_word_that_a_top_result_matches_is_not_reported_as_ignored(demo_window: MainWindow) -> None:
    town = next(row.city for row in get_app(demo_window).overview.rows() if row.city)

    assert town not in ask(demo_window, f"les adhérents de {town}").message.text()


def test_a_screen_reader_is_told_the_result_count_the_selection_and_the_lack_of_results(
    demo_window: MainWindow, user: SimulatedUser, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    announcements = listen(monkeypatch)
    palette = ask(demo_window, "cartes")
    first, second = titles(palette)[:2]
    qtbot.waitUntil(lambda: bool(announcements) and first in announcements[-1])
    assert re.match(r"\d+ résultats\. ", announcements[-1])

    announcements.clear()
    user.press("Down")
    qtbot.wait(150)
    assert [text.startswith(second) for text in announcements] == [True]

    ask(demo_window, "zzzzqq")
    qtbot.waitUntil(lambda: palette.message.text() in announcements[-1])


def test_searching_for_colour_offers_its_setting(demo_window: MainWindow) -> None:
    assert "Couleur de l’association" in titles(ask(demo_window, "couleur"), SearchGroup.ACTIONS)
