"""Test the page of minutes in the main window, and count the clicks and command keys that it takes."""

from __future__ import annotations

import re
from datetime import date, time, timedelta
from functools import partial
from pathlib import Path

import docx
import pytest
from PySide6.QtCore import QMimeData
from PySide6.QtWidgets import QApplication, QPushButton

from secretariat import bootstrap
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_
from secretariat.core.questions import ActionQuestion
from secretariat.db.store import Store
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import MandateFunction
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.minutes_text import split_paragraphs
from secretariat.features.meetings.rules.states import AttendanceStatus, Ballot, MinutesKind
from secretariat.features.meetings.ui.ballot_dialog import BallotDialog
from secretariat.features.meetings.ui.minutes.editor_screen import MinutesView
from secretariat.features.meetings.ui.minutes.finish_dialog import FinishDialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.meetings.ui.prefecture_pack_dialog import PrefecturePackDialog
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui import theme
from secretariat.ui.pdf_output import PrintPreview
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.ui.counting_user import CountingUser
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.minutes_editor_steps import (
    choose_in_menu,
    click_passage,
    editor_text,
    name_officers,
    scroll_to_text,
    submit_fact_dialog,
)
from tests.helpers.ui.signing_steps import dialog, sign_minutes, visible_text
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page, settle
from tests.helpers.workstations import other_workstation

NAMES = ("Françoise Allain", "Michel Barbier", "Catherine Bertin", "Yves Briand", "Denise Caron")
OFFICES = (MandateFunction.PRESIDENT, MandateFunction.TREASURER, MandateFunction.SECRETARY)
LINES = (
    "1. Concert",
    "Décision : louer le piano.",
    "À faire : Catherine demande le devis, avant le 15/01.",
    "2. Comptes",
    "Tout va bien.",
    "3. Divers",
)


@pytest.fixture
def club(window: MainWindow, home: Path) -> MainWindow:
    app = bootstrap.new_association(home / "club.secretariat", window.settings)
    create_club(app)
    for index, name in enumerate(NAMES):
        civility = "M." if index % 2 else "Mme"
        add_person(app, name, email=f"membre{index}@example.org", civility=civility, joined_on=date(2020, 1, 1))
    app.mail_accounts.choose_sender("drafts")
    app.close()
    window.resize(1366, 768)
    open_on_blank_page(window, str(home / "club.secretariat"))
    return window


def get_page(window: MainWindow) -> MeetingsPage:
    page = window.current_page()
    assert isinstance(page, MeetingsPage)
    return page


def get_view(window: MainWindow) -> MinutesView:
    page = get_page(window)
    assert page.right.currentWidget() is page.minutes
    return page.minutes


def open_minutes(window: MainWindow, kind: MeetingKind, days_ago: int = 0) -> MinutesView:
    app = window.context.opened
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=app.today - timedelta(days_ago)))
    settle(window)
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(window)
    return get_view(window)


def name_bureau(window: MainWindow) -> None:
    app = window.context.opened
    person_ids = {row.name: row.person_id for row in app.committees.person_choices()}
    officers = tuple((office, person_ids[name]) for office, name in zip(OFFICES, NAMES, strict=False))
    enter_officers(app, officers)


@pytest.fixture
def view(club: MainWindow) -> MinutesView:
    """Return the empty minutes of today's meeting of a bureau of three, all present."""
    name_bureau(club)
    minutes = open_minutes(club, MeetingKind.BUREAU)
    minutes.people.tick_all.click()
    settle(club)
    return minutes


def read_stored(club: MainWindow) -> list[str]:
    text = club.context.opened.minutes.page(get_view(club).meeting_id).text
    return split_paragraphs(text.replace("\\", "").replace("\u00a0", " "))


def write_and_send(window: MainWindow, counting_user: CountingUser) -> None:
    view = get_view(window)
    counting_user.press("Ctrl+A")  # over the proposed headings
    counting_user.write(*LINES)
    counting_user.click(view.people.tick_all)
    counting_user.click(view.people.ticks[3].present)
    counting_user.click(view.people.ticks[3].excused)
    counting_user.click(view.review)
    counting_user.click(window.current_page().foot.send)


@pytest.mark.quick
def test_monthly_minutes_take_at_most_15_clicks_and_25_the_first_time(club: MainWindow, user: SimulatedUser) -> None:
    app = club.context.opened

    def start(day: str, *, chooses_kind: bool) -> CountingUser:
        counting_user = CountingUser(user)
        counting_user.click("Réunions")
        counting_user.click("Nouvelle réunion")
        form = get_page(club).editor.form
        if chooses_kind:
            form.kind.set_value(MeetingKind.BUREAU)
            counting_user.count += 2
        counting_user.click(form.fields["held_on"].control)
        counting_user.press("Ctrl+A")
        user.type(day)
        counting_user.click("Créer la réunion")
        return counting_user

    # The first time, the members of the bureau have to be named.
    counting_user = start("01/12/2026", chooses_kind=True)
    counting_user.click(get_view(club).name_members)
    for name in NAMES:
        user.type(name)
        counting_user.press("Return")
    counting_user.click("Enregistrer")
    write_and_send(club, counting_user)
    assert counting_user.count <= 25

    # The next time, they are known.
    club.page("meetings").show_meeting()
    club.show_page("home")
    counting_user = start("hier", chooses_kind=False)
    write_and_send(club, counting_user)
    assert counting_user.count <= 15

    meeting_id = app.meetings.meetings()[0].id
    latest = app.minutes.page(meeting_id)
    assert [line for line in latest.text.replace("\\", "").splitlines() if line.startswith("#")] == [
        "## 1. Concert",
        "## 2. Comptes",
        "## 3. Divers",
    ]
    presences = [person.presence for person in app.meetings.attendance(meeting_id)]
    assert sorted(presences) == [AttendanceStatus.EXCUSED, *[AttendanceStatus.PRESENT] * 4]
    assert len(latest.followed) == 1
    assert len(app.decisions.decisions()) == 2
    assert [(task.assignee, task.due_on.day) for task in app.tasks.tasks()] == [("Catherine Bertin", 15)] * 2
    assert [mailing.reader_count for mailing in app.outbox.mailings()] == [5, 5]


def test_pasted_notes_give_topics_and_can_be_finished_then_corrected(
    club: MainWindow, view: MinutesView, user: SimulatedUser
) -> None:
    app = club.context.opened
    notes = QMimeData()
    notes.setText("1. Concert\nDeux choix :\n1. piano\n2. orgue\nDécision : le piano.\n2. Comptes\nRien.")
    view.text.insertFromMimeData(notes)
    user.click(view.todo)
    user.type("ranger")
    user.click(view.topic)
    user.type("Divers")
    user.click(view.people.add_guest)
    CountingUser(user).write("Paul Durand")
    user.wait(600)

    assert read_stored(club) == [
        *("## 1. Concert", "Deux choix :", "1. piano", "2. orgue", "**✓ Décision :** le piano."),
        *("## 2. Comptes", "Rien.", "**→ À faire :** ranger", "## 3. Divers"),
    ]
    assert "Paul Durand" in editor_text(view)
    assert view.text.height() > 400
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)

    sign_minutes(get_page(club), partial(settle, club))
    assert view.text.isReadOnly()

    user.click(view.correct)
    scroll_to_text(view, "Rien.")
    user.type(" Ou presque.")
    sign_minutes(get_page(club), partial(settle, club))
    assert "Rien. Ou presque." in editor_text(view)
    assert len(app.minute_book.entries()) == 2
    assert app.minute_book.verify() is None


def test_an_absent_secretary_is_not_proposed_and_both_signatories_can_be_chosen(
    club: MainWindow, view: MinutesView, user: SimulatedUser
) -> None:
    assert (view.header.chair.text(), view.header.secretary.text()) == ("Françoise Allain", "Catherine Bertin")

    user.click(next(tick.present for tick in view.people.ticks if "Bertin" in tick.present.text()))
    assert view.header.secretary.text() == ""

    user.type("barb", into=view.header.secretary)
    user.press("Tab")
    assert "Secrétaire de séance M. Michel Barbier" in editor_text(view)


def test_the_header_rewrites_the_opening_and_a_sentence_is_left_out_then_restored(
    club: MainWindow, user: SimulatedUser
) -> None:
    view = open_minutes(club, MeetingKind.ORDINARY, days_ago=11)
    user.type("20h", into=view.header.hour)
    user.press("Tab")
    user.type("Salle des fêtes")
    user.press("Tab")
    assert "à 20 h" in editor_text(view)
    assert "salle des fêtes" in editor_text(view)

    user.type("22h15")
    user.press("Tab")
    user.type("Léa Roux", into=view.header.scrutineers)
    user.press("Tab")
    club.context.opened.minutes.save_text(view.meeting_id, None, "## 1. Budget")
    settle(club)
    view.header.lists_agenda.click()
    settle(club)
    for words in ("La séance est levée à 22 h 15.", "Scrutateur : Léa Roux.", "Ordre du jour :"):
        assert words in editor_text(view)

    click_passage(view, "meeting")
    menu = QApplication.activePopupWidget()
    menu.actions()[1].trigger()
    menu.close()
    settle(club)
    assert "salle des fêtes" not in editor_text(view)

    choose_in_menu(view.build_menu(), "Rétablir une phrase", "La réunion")
    settle(club)
    assert "salle des fêtes" in editor_text(view)


def test_a_task_of_the_last_meeting_is_ticked_as_done(club: MainWindow, view: MinutesView, user: SimulatedUser) -> None:
    app = club.context.opened
    earlier = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BUREAU, held_on=date(2026, 11, 24)))
    app.minutes.save_text(earlier, None, "À faire : écrire à la mairie\n")
    settle(club)

    user.click(view.followed.boxes[0])

    assert "Fait : Écrire à la mairie" in editor_text(view)
    assert app.minutes.page(view.meeting_id).followed[0].is_done


def test_a_place_being_typed_is_saved_when_the_page_is_left(
    club: MainWindow, view: MinutesView, user: SimulatedUser
) -> None:
    user.type("Mairie", into=view.header.place)
    user.press("Esc")

    assert get_page(club).list.isVisible()
    assert club.context.opened.minutes.page(view.meeting_id).header.place == "Mairie"


def test_the_page_fits_a_small_window(club: MainWindow, view: MinutesView) -> None:
    club.resize(911, 600)
    settle(club)

    assert club.width() == 911
    assert view.text.height() > 150
    assert_no_cut_text(view, allow_elided=True)


def test_a_refused_date_is_explained_and_put_back(view: MinutesView, user: SimulatedUser) -> None:
    user.click(view.header.day)
    user.press("Ctrl+A")
    user.type("05/01/2027")
    user.press("Tab")

    assert "futur" in visible_text(view.header.warning)
    assert view.header.day.value() == date(2026, 12, 31)


def test_blocks_go_to_the_cursor_open_on_a_click_and_move_by_their_menu(
    club: MainWindow, view: MinutesView, user: SimulatedUser, tmp_path: Path
) -> None:
    wait = partial(settle, club)
    CountingUser(user).write("1. Piano", "On discute.", "2. Salle")
    scroll_to_text(view, "On discute.")
    user.click(view.vote)
    submit_fact_dialog(wait, title="Achat", for_0=2, against_0=1)
    user.type("Merci.")

    file = tmp_path / "Plan_de_salle.pdf"
    file.write_bytes(b"%PDF")
    club.context.ask_open = lambda *_given: file
    scroll_to_text(view, "2. Salle")
    user.click(view.annex)
    assert read_stored(club) == ["## 1. Piano", "On discute.", "{{vote 1}}", "Merci.", "## 2. Salle", "{{annex 1}}"]

    click_passage(view, "vote 1")
    submit_fact_dialog(wait, for_0=1, against_0=2)
    assert "rejetée" in editor_text(view)

    click_passage(view, "annex 1")
    submit_fact_dialog(wait, title="Plan")
    assert "Annexe 1 : Plan" in editor_text(view)

    for key, *entry in (("vote 1", "Descendre"), ("annex 1", "Déplacer", "1. Piano"), ("annex 1", "Monter")):
        choose_in_menu(view.passages.build_menu(key), *entry)
        wait()
    assert read_stored(club) == ["## 1. Piano", "On discute.", "Merci.", "{{annex 1}}", "{{vote 1}}", "## 2. Salle"]


def test_a_first_vote_goes_under_the_proposed_heading_and_belongs_to_its_item(
    club: MainWindow, view: MinutesView, user: SimulatedUser
) -> None:
    app = club.context.opened
    item_ids = [
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=view.meeting_id, title=title)) for title in "ABC"
    ]
    settle(club)

    scroll_to_text(view, "2. B")
    user.click(view.vote)
    submit_fact_dialog(partial(settle, club), for_0=3)

    assert read_stored(club) == ["## 1. A", "## 2. B", "{{vote 1}}", "## 3. C"]
    assert [row.agenda_item_id for row in app.voting.resolutions(view.meeting_id)] == [item_ids[1]]


@pytest.mark.parametrize(
    ("clicked", "typed_over"), [("Caron comme", "Denise Caron"), ("Briand comme", "Yves Briand"), ("Élection du", "")]
)
def test_a_click_in_an_election_selects_only_the_name_that_was_clicked(
    club: MainWindow, view: MinutesView, user: SimulatedUser, clicked: str, typed_over: str
) -> None:
    view.election.click()
    elected = {"person_0": "Yves Briand", "office_0": "Archiviste", "person_1": "Denise Caron", "office_1": "Webmestre"}
    submit_fact_dialog(partial(settle, club), **elected)

    cursor = view.text.document().find(clicked)
    cursor.setPosition(cursor.selectionStart() + 2)
    view.text.scroll_to(cursor)
    user.double_click(view.text.viewport(), view.text.cursorRect().center())

    assert dialog(BallotDialog).focusWidget().selectedText() == typed_over
    dialog(BallotDialog).reject()


def test_removing_an_election_names_the_mandate_that_it_undoes(club: MainWindow, view: MinutesView) -> None:
    questions: list[ActionQuestion] = []
    view.election.click()
    submit_fact_dialog(partial(settle, club), person_0="Denise Caron", office_0="Trésorier")
    club.context.choose = lambda _parent, question: questions.append(question)

    choose_in_menu(view.passages.build_menu("election 1"), "Supprimer")
    settle(club)

    assert "Denise Caron" in questions[0].text
    assert "Denise Caron" in editor_text(view)


def test_notes_that_elect_a_treasurer_offer_the_papers_and_can_be_corrected_at_once(
    club: MainWindow, view: MinutesView
) -> None:
    app = club.context.opened
    wait = partial(settle, club)
    view.election.click()
    submit_fact_dialog(wait, person_0="Denise Caron", office_0="Trésorier")
    sign_minutes(get_page(club), wait)

    view.correct.click()
    wait()
    click_passage(view, "election 1")
    submit_fact_dialog(wait, person_0="Yves Briand", office_0="Trésorier")
    sign_minutes(get_page(club), wait)

    assert view.next_steps.buttons["pack"].isVisible()
    assert view.next_steps.buttons["extract"].isVisible()
    assert len(app.minutes.page(view.meeting_id).versions) == 2
    files = app.minute_book.build_filing_pack(view.meeting_id).files
    _guide, notes, extract, officers = (flat(" ".join(texts(content))) for _name, content in files)
    assert "Yves Briand comme trésorier" in notes
    assert "Yves Briand comme trésorier" in extract
    assert "BRIAND" in officers
    assert "CARON" not in officers


def test_on_the_night_the_attendance_list_is_one_click_away_each_way(club: MainWindow, user: SimulatedUser) -> None:
    set_rule(club.context.opened, "quorum", "1/2", MeetingKind.ORDINARY)
    view = open_minutes(club, MeetingKind.ORDINARY)
    attendance = get_page(club).attendance
    user.type("Bon")

    user.click(view.attendance_button)
    user.click(attendance.tick_all)
    user.click(attendance.back)
    user.type("soir.")

    assert "5 membres présents. Le quorum est atteint : 5 sur 5" in visible_text(view)
    assert "Bonsoir." in editor_text(view)


def test_finishing_names_what_is_required_and_then_only_contradictions(club: MainWindow, user: SimulatedUser) -> None:
    view = open_minutes(club, MeetingKind.ORDINARY)
    attendance = get_page(club).attendance
    name_officers(view, partial(settle, club), "Françoise Allain", "Michel Barbier")

    user.click(view.finish)
    assert not dialog(FinishDialog).submit_button.isVisible()
    user.click(dialog(FinishDialog).complete)
    user.type("allain", into=attendance.search)
    user.press("Return")
    user.click(attendance.next_button)

    user.click(view.finish)
    assert "Michel Barbier" in visible_text(dialog(FinishDialog))
    user.click(dialog(FinishDialog).submit_button)
    assert view.text.isReadOnly()


def test_pasted_text_is_saved_reopened_and_exported_as_written(
    club: MainWindow, view: MinutesView, user: SimulatedUser, tmp_path: Path
) -> None:
    pasted = QMimeData()
    target = tmp_path / "pv.docx"
    pasted.setHtml(
        '<p>Une <i>nouvelle </i>aide : <a href="https://ville.example/a">voir</a></p>'
        "<ul><li>Formation<ul><li>payée</li></ul></li></ul>"
    )
    view.text.insertFromMimeData(pasted)
    user.wait(600)
    assert read_stored(club) == ["Une *nouvelle* aide : [voir](https://ville.example/a)", "- Formation\n  - payée"]

    theme.current().changed.emit()  # lays the stored text out again
    user.press("Return")
    user.type("en mai")
    club.context.ask_save = lambda *_arguments: target
    view.word.click()
    settle(club)

    assert read_stored(club)[-1] == "- Formation\n  - payée\n  - en mai"
    paragraphs = {paragraph.text for paragraph in docx.Document(str(target)).paragraphs}
    assert {"Une nouvelle aide : voir (https://ville.example/a)", "en mai"} <= paragraphs


def test_a_colleagues_change_keeps_the_typed_text_until_the_user_chooses(
    club: MainWindow, view: MinutesView, user: SimulatedUser
) -> None:
    user.type("Un")
    user.wait(600)

    for button, stays in ((view.conflict_strip.keep_mine, "Un ici"), (view.conflict_strip.take_theirs, "Autre")):
        user.type(" ici")
        with other_workstation(club.context.opened) as other:
            other.minutes.save_text(view.meeting_id, None, "Autre\n")
        user.wait(600)
        assert "Un ici" in editor_text(view)
        assert read_stored(club) == ["Autre"]

        user.click(button)
        settle(club)
        assert read_stored(club) == split_paragraphs(view.text.body()) == [stays]
        assert view.conflict_strip.isHidden()

    # The text that the user gave up is on the clipboard.
    assert "Un ici ici" in QApplication.clipboard().text()


@pytest.mark.expects_warnings  # a system failure is logged
def test_text_is_kept_as_a_local_draft_while_saving_fails(
    club: MainWindow, view: MinutesView, user: SimulatedUser
) -> None:
    def fail_to_write(*_given: object, **_values: object) -> None:
        raise InfrastructureError(N_("Close"))

    drafts = club.context.drafts
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Store, "write", fail_to_write)
        user.type("Un")
        user.wait(600)
    assert "Un" in (drafts.get(f"minutes:{view.meeting_id}") or {})["body"]
    assert view.status.whole_text() == "Enregistré seulement sur cet ordinateur"

    user.type(" mot")
    user.wait(600)
    assert read_stored(club) == ["Un mot"]
    assert drafts.names() == ()


@pytest.mark.quick
def test_a_second_years_assembly_with_an_election_takes_at_most_25_clicks(
    club: MainWindow, user: SimulatedUser
) -> None:
    app = club.context.opened
    name_bureau(club)
    last_year = app.meetings.add_held_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=date(2025, 12, 6), starts=time(18), room="Salle des fêtes")
    )
    app.minutes.save_text(last_year, None, "## 1. Comptes 2025\n\nUn déficit.\n\n## 2. Élection du bureau\n")

    counting_user = CountingUser(user)
    counting_user.click("Réunions")
    counting_user.click("Nouvelle réunion")
    counting_user.click(get_page(club).editor.form.fields["held_on"].control)
    user.type("12/12/2026")
    counting_user.click("Créer la réunion")
    view = get_view(club)
    counting_user.click(view.attendance_button)
    user.type("4")
    counting_user.press("Tab")
    user.type("1")
    counting_user.click("Enregistrer")

    user.type("Le trésorier présente un excédent.")
    counting_user.click(view.vote)
    user.type("4")
    counting_user.press("Tab")
    user.type("1")
    counting_user.click("Enregistrer")

    counting_user.count += 1  # a click at the end of the heading
    scroll_to_text(view, "2. Élection")
    counting_user.click(view.election)
    counting_user.click("Tous réélus")
    counting_user.click("Continuer")
    counting_user.click("Enregistrer")

    counting_user.click(view.header.chair)
    user.type("allain")
    counting_user.press("Tab")
    user.type("bertin")
    counting_user.click(view.finish)
    counting_user.click(dialog(FinishDialog).submit_button)
    counting_user.click(view.pdf)

    assert counting_user.count <= 25
    printed = editor_text(view)
    assert view.text.isReadOnly()
    assert re.search(
        "12 décembre 2026 à 18 h.*salle des fêtes.*présidée par Mme Françoise Allain.*4 membres présents"
        ".*Comptes 2026 Le trésorier présente un excédent. Mise aux voix, la résolution « Comptes 2026 » est"
        " adoptée par 4 voix pour et une contre"
        ".*Élection du bureau.*Michel Barbier",
        printed,
    )
    assert "déficit" not in printed
    dialog(PrintPreview).close()


def test_a_vote_announced_on_the_agenda_has_its_block_when_the_page_opens(club: MainWindow) -> None:
    app = club.context.opened
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today))
    for title, ballot in (("Budget", Ballot.OPEN), ("Fête", Ballot.NONE)):
        app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title, ballot=ballot))
    settle(club)

    club.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(club)

    assert get_view(club).text.body() == "## 1. Budget\n\n{{vote 1}}\n\n## 2. Fête\n"


@pytest.mark.parametrize(
    ("is_ticked", "headings"),
    [
        (True, "1. Moral Bien. 2. Projets 2.1 Fête 3. Divers Rien. Fait"),
        (False, "1. Moral Bien. 2. Budget 3. Projets 3.1 Fête 4. Divers Rien. 5. Cotisations Fait"),
    ],
)
def test_finishing_offers_to_remove_the_headings_without_text(
    club: MainWindow, view: MinutesView, is_ticked: bool, headings: str
) -> None:
    paragraphs = ("## 1. Moral", "Bien.", "## 2. Budget", "## 3. Projets", "### 3.1 Fête", "## 4. Divers", "Rien.")
    club.context.opened.minutes.save_text(view.meeting_id, None, "\n\n".join((*paragraphs, "## 5. Cotisations")))
    settle(club)

    view.finish.click()
    settle(club)
    finish = dialog(FinishDialog)
    assert "2. Budget, 5. Cotisations" in visible_text(finish)
    removes_headings = finish.form.fields["removes_empty_headings"].control
    assert removes_headings.isChecked()
    assert_no_cut_text(finish)
    removes_headings.setChecked(is_ticked)
    finish.submit_button.click()
    settle(club)

    assert headings in editor_text(view)
    assert club.context.opened.minute_book.verify() is None


def test_the_place_of_signing_is_proposed_again_for_a_correction_and_for_the_next_minutes(club: MainWindow) -> None:
    app = club.context.opened
    name_bureau(club)

    def start_minutes() -> MinutesView:
        view = open_minutes(club, MeetingKind.BUREAU)
        view.people.tick_all.click()
        view.header.kind.set_value(MinutesKind.MINUTES)
        view.header.save()
        settle(club)
        return view

    view = start_minutes()
    app.minute_book.finish(view.meeting_id, place="Saint-Flour")
    app.minute_book.correct(view.meeting_id)
    settle(club)
    sign_minutes(get_page(club), partial(settle, club))
    assert "Fait à Saint-Flour" in editor_text(view)

    view = start_minutes()
    sign_minutes(get_page(club), partial(settle, club))
    assert "Fait à Saint-Flour" in editor_text(view)


def test_any_member_is_suggested_as_chair_after_the_officers(club: MainWindow, user: SimulatedUser) -> None:
    name_bureau(club)
    view = open_minutes(club, MeetingKind.ORDINARY)

    user.type("Den", into=view.header.chair)
    user.press("Return")

    assert "présidée par Mme Denise Caron" in editor_text(view)
    assert set(list(view.header.chair.choices)[:3]) == set(NAMES[:3])


def test_two_clicks_on_a_block_open_one_dialog(club: MainWindow, view: MinutesView) -> None:
    add_resolution(club.context.opened, view.meeting_id)
    settle(club)

    # The second click can be delivered after the first dialog has opened.
    for _click in range(2):
        view.text.block_clicked.emit("vote 1", "", 0)
        settle(club)

    opened = [widget for widget in club.findChildren(BallotDialog) if widget.isVisible()]
    assert len(opened) == 1
    opened[0].reject()


def test_the_empty_agenda_of_a_past_assembly_says_nothing_of_votes_to_come(club: MainWindow) -> None:
    view = open_minutes(club, MeetingKind.ORDINARY, days_ago=30)

    view.back.click()
    settle(club)

    assert "Aucun ordre du jour n’a été saisi." in visible_text(get_page(club))


def test_signatures_without_a_civility_both_name_a_function(club: MainWindow, view: MinutesView) -> None:
    name_officers(view, partial(settle, club), "Camille Roy", "Claude Petit")

    assert "Présidence de séance Camille Roy Secrétariat de séance Claude Petit" in editor_text(view)


def open_assembly_minutes(window: MainWindow, title: str, **item_values: object) -> MinutesView:
    """Open the minutes of yesterday's assembly, whose agenda has one item; all were present."""
    name_bureau(window)
    app = window.context.opened
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today - timedelta(1)))
    app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title=title, **item_values))
    present = [row.person_id for row in app.committees.person_choices()]
    presence = RecordPresence(meeting_id=meeting_id, presence=AttendanceStatus.PRESENT, party_id=present[0])
    app.meetings.record_presences(present, presence)
    settle(window)
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(window)
    name_officers(get_view(window), partial(settle, window), NAMES[0], NAMES[2])
    return get_view(window)


def complete_first_issue(window: MainWindow) -> str:
    """Click « Terminer », then the button that leads to the first issue, and return what was listed."""
    get_view(window).finish.click()
    settle(window)
    listed = visible_text(dialog(FinishDialog))
    dialog(FinishDialog).complete.click()
    settle(window)
    return listed


def test_an_announced_election_has_a_block_to_fill_in_like_the_other_votes(club: MainWindow) -> None:
    view = open_assembly_minutes(club, "Renouvellement du Comité directeur")
    app = club.context.opened
    assert [block.is_missing for block in app.minutes.page(view.meeting_id).blocks.values()] == [True]

    assert "Renouvellement du Comité directeur" in complete_first_issue(club)
    submit_fact_dialog(partial(settle, club), person_0=NAMES[3], is_unanimous=True)

    assert "élit à l’unanimité au conseil d’administration M. Yves Briand." in editor_text(view)
    assert len(app.voting.elections(view.meeting_id)) == 1
    assert not app.minutes.page(view.meeting_id).issues


def test_the_election_button_replaces_the_empty_block_of_its_item(club: MainWindow) -> None:
    view = open_assembly_minutes(club, "Renouvellement du Comité directeur")

    view.election.click()
    submit_fact_dialog(partial(settle, club), person_0=NAMES[3], is_unanimous=True)

    blocks = club.context.opened.minutes.page(view.meeting_id).blocks
    assert [block.is_missing for block in blocks.values()] == [False]


def test_finishing_says_that_dues_are_adopted_without_an_amount(club: MainWindow) -> None:
    view = open_assembly_minutes(club, "Cotisations 2027-2028", subject=AgendaSubject.DUES)
    complete_first_issue(club)
    submit_fact_dialog(partial(settle, club), is_unanimous=True)

    assert "n’indique aucun montant" in complete_first_issue(club)
    submit_fact_dialog(partial(settle, club), text="La cotisation reste à 10 €.")

    assert not club.context.opened.minutes.page(view.meeting_id).issues


def test_a_task_that_names_nobody_first_says_how_to_assign_it(view: MinutesView, user: SimulatedUser) -> None:
    view.text.setFocus()
    view.todo.click()
    user.type("Salle : Catherine")
    user.wait(1000)

    assert "sans responsable" not in view.todos.text()
    assert "commencez par le prénom" in view.todos.text()


def test_the_filing_pack_leads_to_the_record_of_an_officer_and_back(club: MainWindow, user: SimulatedUser) -> None:
    view = open_assembly_minutes(club, "Questions", ballot=Ballot.NONE)
    club.context.opened.minute_book.finish(view.meeting_id)
    settle(club)
    view.next_steps.buttons["pack"].click()
    settle(club)

    links = dialog(PrefecturePackDialog).findChildren(QPushButton)
    next(link for link in links if NAMES[1] in link.text()).click()
    user.wait(1000)
    club.activateWindow()
    settle(club)
    user.type("Potier")
    user.press("Ctrl+S")
    user.wait(1000)

    assert dialog(PrefecturePackDialog).isVisible()
    officers = club.context.opened.committees.officers(None)
    assert [row.last_name for row in officers if row.profession == "Potier"] == ["Barbier"]
    dialog(PrefecturePackDialog).reject()
