"""The desk of online votes over a sitting (pictures 30, 30b, 30c)."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from fractions import Fraction
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QTableView, QWidget

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import set_language
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.evoting.rules.voter_list_export import VotingTool
from secretariat.features.evoting.service import EvotingService
from secretariat.features.evoting.ui.export_import_dialog import EvotingDialog
from secretariat.features.evoting.ui.mapping import MappingPromptBar
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.routes import MeetingStep
from secretariat.features.meetings.rules.vote_enums import VoteChannel, VoteProcedure
from secretariat.features.meetings.ui.live_meeting.page import LiveMeetingPage
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.meetings.ui.statutes.questionnaire_dialog import StatutesDialog
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.queries.imported_ballots import describe_vote_imports
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.background_jobs import JobRunner
from secretariat.ui.theme import Theme
from secretariat.ui.widgets.basic_controls import Pill
from tests.helpers.services.evoting_sample import EVENING, FILES, prepare_evoting
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.tables import dump_tables
from tests.helpers.ui.evoting_steps import drop, find_evoting_dialog, press, record
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.live_assembly import check_in_members, set_assembly_rules
from tests.helpers.ui.live_meeting import Held, show_live_meeting
from tests.helpers.ui.menus import list_entries
from tests.helpers.ui.page_setup import show_page
from tests.helpers.ui.windows import settle

pytestmark = pytest.mark.leaves_home

ENTER = Qt.Key.Key_Return
DELETE = Qt.Key.Key_Delete


@pytest.fixture
def held(tmp_path: Path, runner: JobRunner, app_theme: Theme) -> Iterator[Held]:
    """Show an unopened meeting of eight members, keyed by member number."""
    set_language("fr")
    clock = FixedClock(EVENING)
    app = Application(Store.create(tmp_path / "a.secretariat", clock=clock, actor="Camille Morel", workstation="s"))
    sample = prepare_evoting(app, clock)
    clock.instant = EVENING
    people = {str(number): party_id for number, party_id in sample.members.items()}
    for live_meeting in show_live_meeting(Held(app, clock, sample.meeting, people), runner, app_theme, []):
        yield live_meeting
        if (dialog := find_evoting_dialog()) is not None:
            dialog.accept()


def written(folder: Path, *lines: str) -> Path:
    file = folder / "scrutin.csv"
    file.write_text("\n".join((*lines, "")), encoding="utf-8")
    return file


def kept(held: Held) -> list[tuple[int, int, int]]:
    polls = held.app.service(EvotingService).load_import_context(held.meeting).polls
    tallies = [sum((count.tally for count in poll.counted), VoteTally()) for poll in polls if poll.counted]
    return [(tally.for_count, tally.against_count, tally.abstention_count) for tally in tallies]


def texts(part: QWidget) -> str:
    return " ".join(" ".join(widget.text().split()) for widget in part.findChildren(QLabel) if widget.isVisibleTo(part))


def voted_online(held: Held, method: VoteProcedure = VoteProcedure.ELECTRONIC) -> None:
    for row in held.app.voting.resolutions(held.meeting):
        held.app.voting.set_method(row.id, method)
    held.settle()


def is_sound(dialog: EvotingDialog) -> None:
    assert_accessible(dialog)
    assert_no_cut_text(dialog, allow_elided=True)


@pytest.mark.parametrize(
    ("name", "keys", "totals"),
    [
        ("google-forms.csv", (), [(4, 0, 1), (3, 1, 1)]),
        ("framadate-virgule.csv", (ENTER,), [(4, 2, 0), (3, 3, 0)]),
        ("limesurvey-codes.csv", (ENTER,), [(3, 1, 1), (2, 3, 0)]),
        ("nextcloud-forms.csv", (DELETE,), [(2, 1, 1), (2, 1, 0)]),
        ("zoom-sondage.csv", ("f", "kerm", ENTER), [(3, 1, 1)]),
    ],
)
def test_a_file_enters_by_a_drop_and_one_choice(
    held: Held, name: str, keys: tuple[Qt.Key | str, ...], totals: list[tuple[int, int, int]]
) -> None:
    dialog = drop(held.page, held.settle, FILES / name)
    is_sound(dialog)
    assert not keys or not record(dialog, held.settle)
    press(dialog, held.settle, *keys, ENTER)  # one Entrée too many records nothing
    assert (kept(held), "masqué jusqu’au vote en séance" in texts(dialog.import_view.result)) == ([], True)
    assert record(dialog, held.settle)
    assert kept(held) == totals
    held.app.undo()
    assert kept(held) == []


def test_the_result_stands_there_at_once_unless_a_line_may_change_it(held: Held, tmp_path: Path) -> None:
    voted_online(held)
    dialog = drop(held.page, held.settle, FILES / "framadate.csv")
    assert "Cette ligne à vérifier ne change le résultat d’aucun vote" in texts(dialog.import_view.bar)
    assert "4 pour, 1 contre, 0 abstention 3 voix requises" in texts(dialog.import_view.result)
    drop(dialog, held.settle, written(tmp_path, "Nom;Rapport moral", "Lucie Vannier;Pour", "Yann K.;Contre"))
    assert "peut changer le résultat de : Résolution 1" in texts(dialog.import_view.bar)
    assert "pour" not in texts(dialog.import_view.result)
    press(dialog, held.settle, ENTER)
    assert "1 pour, 1 contre" in texts(dialog.import_view.result)
    assert dialog.main.text() == "Enregistrer 2 votes"


@pytest.mark.parametrize("size", [(911, 485), (1366, 720)])
def test_a_list_of_who_voted_asks_for_the_totals(held: Held, tmp_path: Path, size: tuple[int, int]) -> None:
    held.page.resize(*size)
    dialog = drop(held.page, held.settle, written(tmp_path, "Numéro;A voté", "0001;Oui", "0002;Non", "3;Oui", "4;Oui"))
    is_sound(dialog)
    press(dialog, held.settle, "2", ENTER, "r", ENTER, ENTER, "1")
    assert "3 sur 3" in texts(dialog.import_view.totals)
    assert "Encore 2 voix à saisir" in texts(dialog.import_view.totals)
    assert not record(dialog, held.settle)
    press(dialog, held.settle, "r")
    assert record(dialog, held.settle)
    assert kept(held) == [(2, 1, 0), (1, 2, 0)]


def test_the_result_file_fills_the_totals_of_a_secret_ballot(held: Held) -> None:
    voted_online(held, VoteProcedure.SECRET)
    dialog = drop(held.page, held.settle, FILES / "belenios-emargement.txt")
    assert "les votants, mais pas leurs votes" in texts(dialog.import_view.note)
    assert dialog.footnote_label.text().startswith("Le scrutin est secret")
    drop(dialog, held.settle, FILES / "belenios-resultat.json", FILES / "belenios-election.json")
    assert not dialog.import_view.totals.fields  # the room votes later
    assert record(dialog, held.settle)
    assert kept(held) == [(3, 1, 1), (2, 2, 0)]


def test_the_meaning_of_a_column_is_chosen_above_it(held: Held, tmp_path: Path) -> None:
    dialog = drop(held.page, held.settle, written(tmp_path, "ID;Vote A;Vote B", "1;Pour;Contre", "2;Pour;Pour"))
    assert "La colonne des votants n’a pas été trouvée" in texts(dialog.import_view.note)
    assert not record(dialog, held.settle)
    assert dialog.focusWidget() is dialog.import_view.lines.combos[0]
    meanings = "Numéro du votant", "Résolution 2", "Résolution 1"
    for combo, text in zip(dialog.import_view.lines.combos, meanings, strict=True):
        combo.setCurrentIndex(combo.findText(text))
        combo.activated.emit(combo.currentIndex())
    assert record(dialog, held.settle)
    assert kept(held) == [(1, 1, 0), (2, 0, 0)]


def test_votes_cast_in_advance_open_the_sitting_and_are_not_taken_twice(held: Held) -> None:
    set_assembly_rules(held, quorum="1/2", quorum_counts_advance=True, postal_vote_allowed=True)
    check_in_members(held, "8")
    assert not held.page.opening.open.isEnabled()
    held.page.context.ask_open = lambda *_args, **_more: FILES / "google-forms.csv"
    held.page.opening.advance.click()
    held.settle()
    dialog = find_evoting_dialog()
    assert dialog is not None
    press(dialog, held.settle, ENTER)
    assert dialog.import_view.channel.isVisible()
    QTest.keyClick(dialog.main, ENTER, Qt.KeyboardModifier.ControlModifier)
    assert record(dialog, held.settle)
    assert held.page.opening.open.isEnabled()
    dialog = drop(held.page, held.settle, FILES / "limesurvey.csv")
    assert "Déjà importé le 20 mai : 5 votes" in texts(dialog.import_view.note)
    dialog.import_view.note.action.click()
    assert record(dialog, held.settle)
    assert kept(held) == [(4, 1, 1), (3, 2, 1)]


def test_i_takes_a_plain_choice_for_the_vote_in_hand(held: Held, tmp_path: Path) -> None:
    second = held.app.voting.resolutions(held.meeting)[1].id
    check_in_members(held, "1", "2")
    held.page.opening.open.click()
    held.settle()
    held.app.voting.open_vote(second)
    held.page.choose_point(f"resolution:{second}")
    held.settle()
    held.page.setFocus()
    held.key(Qt.Key.Key_I)
    dialog = find_evoting_dialog()
    assert dialog is not None
    assert record(drop(dialog, held.settle, written(tmp_path, "Numéro;Choix", "1;Pour", "2;Contre")), held.settle)
    (count,) = held.app.voting.vote_detail(second).counts
    assert (count.counted_as, count.tally) == (VoteChannel.ELECTRONIC, VoteTally(for_count=1, against_count=1))


def test_no_file_is_offered_where_the_statutes_know_no_vote_in_advance(held: Held) -> None:
    set_assembly_rules(held, electronic_vote_allowed=False)
    check_in_members(held, "1")
    assert held.page.opening.advance.isHidden()
    dialog = drop(held.page, held.settle, FILES / "google-forms.csv")
    assert "vos statuts ne prévoient pas le vote électronique" in texts(dialog.import_view)
    assert (record(dialog, held.settle), kept(held)) == (False, [])


def test_the_step_of_a_meeting_and_a_drop_on_it_open_the_desk(demo_window: MainWindow) -> None:
    app = demo_window.context.opened
    set_rule(app, "electronic_vote_allowed", True, MeetingKind.ORDINARY)
    demo_window.show_tab("meetings")
    settle(demo_window)
    page: Any = demo_window.page("meetings")
    page.show_record(next(row.id for row in page.list.shown_rows() if "AGO" in row.reference and not row.is_past))
    settle(demo_window)
    page.go_to_step(MeetingStep.VOTE)
    settle(demo_window)
    dialog = find_evoting_dialog()
    assert dialog is not None
    assert dialog.export_view.isVisible()
    dialog.reject()
    dialog = drop(page.view, lambda: settle(demo_window), FILES / "tally.csv")
    assert dialog.import_view.about.whole_text() == "Fichier Tally reconnu · 4 lignes"
    dialog.reject()


@pytest.mark.parametrize("where", ["view", "editor", "roll", "list"])
def test_a_file_dropped_anywhere_on_a_meeting_is_of_votes_whatever_the_statutes_say(
    demo_window: MainWindow, where: str
) -> None:
    """A secretary's trial: the import of members opened."""
    for name in ("electronic_vote_allowed", "postal_vote_allowed"):
        set_rule(demo_window.context.opened, name, False, MeetingKind.ORDINARY)
    demo_window.show_tab("meetings")
    settle(demo_window)
    page: Any = demo_window.page("meetings")
    page.show_record(next(row.id for row in page.list.shown_rows() if "AGO" in row.reference and not row.is_past))
    settle(demo_window)
    if where == "editor":
        page.edit_record()
    elif where == "roll":
        page.go_to_step(MeetingStep.ROLL)
    settle(demo_window)
    dialog = drop(getattr(page, where), lambda: settle(demo_window), FILES / "tally.csv")
    assert "statuts" in texts(dialog.import_view)
    dialog.reject()
    page.new_record()
    settle(demo_window)
    assert not page.is_on_meeting()
    page.show_meeting()


def test_a_wrong_file_is_told_where_it_was_dropped(held: Held, tmp_path: Path) -> None:
    before = dump_tables(held.app.store)
    dialog = drop(held.page, held.settle, written(tmp_path, "%PDF-1.7"))
    assert "PDF" in texts(dialog.error_strip)
    assert not dialog.main.isEnabled()
    assert dump_tables(held.app.store) == before


def test_the_voters_and_the_questions_leave_by_a_copy_or_a_file(held: Held, tmp_path: Path) -> None:
    held.page.opening.advance.click()
    held.settle()
    dialog = find_evoting_dialog()
    assert dialog is not None
    dialog.tabs.choose("prepare")
    held.settle()
    is_sound(dialog)
    assert dialog.export_view.proxies.text().startswith("Aucun pouvoir")
    assert dialog.export_view.copy_voters.text() == "Copier les 8 électeurs"
    dialog.export_view.copy_voters.click()
    assert QGuiApplication.clipboard().text().startswith("lucie.vannier@exemple.example,0001,1\n")
    dialog.export_view.copy_questions.click()
    assert "Comptes 2025\nPour\nContre\nAbstention" in QGuiApplication.clipboard().text()
    dialog.export_view.tools[VotingTool.LIMESURVEY].click()
    held.page.context.ask_save = lambda _parent, _title, name, _kinds: tmp_path / name
    assert not record(dialog, held.settle)
    assert next(tmp_path.glob("*.csv")).read_text("utf-8").startswith("firstname,lastname,email,token,attribute_1\n")


def test_the_chair_decides_on_votes_cast_on_a_text_that_changed(held: Held, tmp_path: Path) -> None:
    voting = held.app.voting
    first = voting.resolutions(held.meeting)[0]
    text = SaveResolution(meeting_id=held.meeting, resolution_id=first.id, title=first.title, text="10 €.")
    voting.save_resolution(text)
    dialog = drop(held.page, held.settle, written(tmp_path, "Numéro;Rapport moral", "1;Pour", "2;Pour"))
    assert record(dialog, held.settle)
    held.app.live_meeting.check_in(MeetingCheckIn(meeting_id=held.meeting, party_id=held.people["3"]))
    held.app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=held.meeting))
    voting.save_resolution(replace(text, text="500 €."))
    held.settle()
    strip = held.page.centre.doubt
    assert "Le président de séance" in texts(strip)
    assert strip.isVisible()
    strip.drop.click()
    held.settle()
    assert (strip.isVisible(), kept(held)) == (False, [])


def test_at_150_percent_long_addresses_give_way_and_questions_come_by_rows(held: Held, tmp_path: Path) -> None:
    held.page.resize(910, 485)
    lines = ["Horodateur,Adresse e-mail,Résolution 1,Résolution 2,Résolution 3"]
    lines += [f"2026/05/19 9:03:11,secretariat.gen{at}@une-agglomeration.example,x{at},Pour,Pour" for at in range(6)]
    (tmp_path / "votes.csv").write_text("\n".join(lines), encoding="utf-8")
    dialog = drop(held.page, held.settle, tmp_path / "votes.csv")
    (table,) = (widget for widget in dialog.findChildren(QTableView) if widget.isVisible())
    assert table.horizontalScrollBar().maximum() == 0
    dialog.reject()
    dialog = drop(held.page, held.settle, FILES / "belenios-emargement.txt", FILES / "belenios-resultat.json")
    (asked,) = dialog.findChildren(MappingPromptBar)
    assert len(asked.combos) == 3
    dialog.reject()


def test_on_a_small_window_escape_goes_from_the_result_back_to_the_list(held: Held) -> None:
    held.page.resize(911, 485)
    dialog = drop(held.page, held.settle, FILES / "limesurvey.csv")
    dialog.flip.click()
    press(dialog, held.settle, Qt.Key.Key_Escape)
    assert (find_evoting_dialog(), dialog.flip.text()) == (dialog, "Résultat")


def test_nothing_is_called_adopted_without_the_quorum(held: Held) -> None:
    set_rule(held.app, "quorum", Fraction(1), MeetingKind.ORDINARY)
    voted_online(held)
    dialog = drop(held.page, held.settle, FILES / "google-forms.csv")
    assert {widget.text for widget in dialog.import_view.result.findChildren(Pill)} == {"Quorum non atteint"}


def test_the_search_leads_to_the_desk_which_says_when_the_statutes_have_no_such_vote(demo_window: MainWindow) -> None:
    demo_window.find_everywhere("vote en ligne")
    settle(demo_window)
    assert demo_window.search_palette is not None
    (route,) = (hit.route for hit in demo_window.search_palette.results_view.hits if hit.title.text == "Vote en ligne")
    assert route is not None
    demo_window.search_palette.dismiss()
    demo_window.go_to(route)
    settle(demo_window)
    dialog = find_evoting_dialog()
    assert dialog is not None
    assert "indiquez d’abord si vos statuts autorisent" in dialog.footnote_label.text()
    assert dialog.statutes_link.isVisible()
    dialog.statutes_link.click()
    settle(demo_window)
    (statutes,) = demo_window.findChildren(StatutesDialog)
    assert statutes.isVisible()
    statutes.reject()
    dialog.reject()


def test_a_file_that_replaces_some_votes_only_says_which_and_so_do_the_minutes(held: Held) -> None:
    assert record(drop(held.page, held.settle, FILES / "google-forms.csv"), held.settle)
    dialog = drop(held.page, held.settle, FILES / "microsoft-forms-en.csv")
    dialog.import_view.note.action.click()
    assert "remplace l’import précédent, sauf pour les votes sur : Résolution 2." in texts(dialog.import_view.note)
    assert record(dialog, held.settle)
    with held.app.store.read() as unit:
        sentences = describe_vote_imports(unit.session, unit.get(Meeting, held.meeting), None)
    assert [" ".join(sentence.split()).partition("Ce vote porte sur ")[2] for sentence in sentences] == [
        "« Comptes 2025 ».",
        "« Rapport moral ».",
    ]


def test_a_line_is_not_said_to_change_a_result_that_is_not_known_yet(held: Held) -> None:
    dialog = drop(held.page, held.settle, FILES / "zoom-sondage.csv")
    assert "Le vote n’est pas terminé. Chaque ligne à vérifier peut changer le résultat." in texts(
        dialog.import_view.bar
    )


@pytest.mark.parametrize("is_on", [True, False])
def test_meetings_offer_online_voting_only_if_it_is_switched_on(held: Held, is_on: bool) -> None:
    held.app.association.set_feature_enabled("evoting", is_on)
    context = held.page.context
    context.features = held.app.enabled_features
    for meetings in show_page(MeetingsPage(context), held.settle):
        meetings.show_record(held.meeting)
        held.settle()
        entries = [action.text() for action in list_entries(meetings.record_actions.build_menu())]
        assert (any("en ligne" in entry for entry in entries), meetings.acceptDrops()) == (is_on, is_on)
    for live in show_page(LiveMeetingPage(context), held.settle):
        live.show_record(held.meeting)
        held.settle()
        assert (live.opening.advance.isVisible(), live.acceptDrops()) == (is_on, is_on)
        held.app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=held.meeting, chaired_by="Claire Aubert"))
        held.settle()
        assert (live.vote.card.import_button.isVisible(), live.vote.card.allows_import) == (is_on, is_on)
