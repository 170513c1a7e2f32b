"""The way of minutes to the register, on screen: what is missing, approved where, signed when, sealed, corrected."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from typing import TypeVar

from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QWidget
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.meetings.commands import RecordPresence, SaveMinutes
from secretariat.meetings.rules import MinutesState, Presence
from secretariat.ui.meetings.meeting_papers import ExtractDialog
from secretariat.ui.meetings.page import MeetingsPage
from secretariat.ui.printing import PrintPreview
from tests.helpers.seats import elsewhere
from tests.ui.held_board import Settle, app, asked, clock, context, meeting, page, said, settle, write_up  # noqa: F401
from tests.ui.looking import assert_accessible, assert_no_cut_text

Dialog = TypeVar("Dialog", bound=QWidget)


def dialog(kind: type[Dialog]) -> Dialog:
    return next(each for each in QApplication.topLevelWidgets() if isinstance(each, kind) and each.isVisible())


def words(widget: QWidget) -> str:
    return " ".join(each.text() for each in widget.findChildren(QLabel) if each.isVisibleTo(widget))


def state(app: Application, meeting: int) -> MinutesState:
    return app.meetings.sheet(meeting).minutes_state


def links(widget: QWidget, text: str) -> list[QPushButton]:
    return [each for each in widget.findChildren(QPushButton) if each.text() == text and each.isVisibleTo(widget)]


def test_what_is_missing_is_listed_and_leads_to_where_it_is_put_right(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    write_up(app, meeting, "Texte trop court")
    settle()
    page.go("minutes")
    settle()
    standing = page.minutes.standing
    assert "points manquants" in words(standing)
    assert "Dans le texte\u00a0: l’heure de clôture" in words(standing)
    assert_accessible(page.minutes)
    assert_no_cut_text(page.minutes, allow_elided=True)
    link = next(
        each for each in links(standing, "Aller à") if "heure de clôture" in each.accessibleName()
    )
    link.click()
    QApplication.processEvents()
    assert page.minutes.text.hasFocus() or QApplication.focusWidget() is None
    page.minutes.text.setPlainText("")
    page.minutes.write.click()
    settle()
    page.minutes.keep()
    settle()
    assert "heure de clôture" not in words(standing)


def test_what_is_typed_before_the_minutes_were_read_is_put_over_them(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    view = page.minutes
    view.open_meeting(app.meetings.sheet(meeting))
    view.chair.setText("Claire Aubert")
    view._typed()
    view.keep_draft()
    settle()
    assert view.chair.text() == "Claire Aubert"


def test_minutes_begin_as_what_was_recorded_and_written_again_they_say_it_once(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    page.go("minutes")
    settle()
    minutes = page.minutes
    assert minutes.signing_names() == ("Mme Alix Renard", "")
    first = minutes.text.markdown()
    assert "levée" in first
    minutes.text.append("Paul remercie l’équipe.")
    for again in (minutes.write, minutes.write, minutes.plan, minutes.plan):
        again.click()
        settle()
    text = minutes.text.toPlainText()
    assert text.count("levée") == first.count("levée")
    assert text.count("Paul remercie") == 1
    minutes.keep()
    settle()
    assert app.meetings.minutes(meeting).chaired_by == "Mme Alix Renard"
    assert state(app, meeting) is MinutesState.DRAFT


def test_the_text_is_corrected_after_a_step_was_taken_in_the_same_window(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, said: list[str]
) -> None:
    """MEETINGS-03: one's own step is not somebody else's change, and neither text nor names are lost."""
    write_up(app, meeting, "Texte")
    settle()
    page.go("minutes")
    settle()
    minutes = page.minutes
    app.meetings.record_presence(RecordPresence(meeting_id=meeting, presence=Presence.PRESENT, name="Yann"))
    settle()
    said.clear()
    minutes.text.insert_draft("Texte corrigé")
    minutes.secretary.setText("Nadia Nasri")
    minutes.text.edited.emit()
    minutes.keep()
    settle()
    kept = app.meetings.minutes(meeting)
    assert (kept.body.strip(), kept.secretary) == ("Texte corrigé", "Nadia Nasri")
    assert not [text for text in said if "ailleurs" in text]


def test_what_a_colleague_writes_in_the_same_minutes_is_joined_with_what_is_typed(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, said: list[str]
) -> None:
    """MEETINGS-03: nobody's text is lost, nor refused for good."""
    write_up(app, meeting, "Un.\n\nDeux.\n\nTrois.\n")
    settle()
    page.go("minutes")
    settle()
    minutes = page.minutes
    minutes.text.insert_draft("Un, dit Paul.\n\nDeux.\n\nTrois.\n")
    minutes.text.edited.emit()
    with elsewhere(app) as colleague:
        shown = colleague.meetings.minutes(meeting)
        colleague.meetings.save_minutes(
            SaveMinutes(meeting_id=meeting, body="Un.\n\nDeux.\n\nTrois voix.\n", chaired_by="Claire Aubert",
                        secretary=shown.secretary, version=shown.version)
        )  # fmt: skip
    minutes.keep()
    settle()
    minutes.keep()
    settle()
    kept = app.meetings.minutes(meeting)
    assert kept.body.split() == ["Un,", "dit", "Paul.", "Deux.", "Trois", "voix."]
    assert kept.chaired_by == "Claire Aubert"
    assert any("réunis" in text for text in said)


def test_minutes_that_nobody_is_typing_in_follow_an_undo(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    """MEETINGS-03: the text on the screen is the one that is recorded."""
    write_up(app, meeting, "Un.")
    settle()
    page.go("minutes")
    settle()
    page.minutes.text.insert_draft("Deux.")
    page.minutes.text.edited.emit()
    page.minutes.keep()
    settle()
    app.undo()
    settle()
    assert page.minutes.text.toPlainText() == "Un."


def test_in_a_small_window_the_checks_turn_over_the_text(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    write_up(app, meeting)
    settle()
    page.resize(911, 460)
    page.go("minutes")
    settle()
    assert page.minutes.text.isVisible()
    assert not page.minutes.standing.isVisible()
    assert_no_cut_text(page.minutes, allow_elided=True)
    page.minutes.points.click()
    settle()
    assert page.minutes.standing.isVisible()
    assert_no_cut_text(page.minutes, allow_elided=True)


def test_an_extract_takes_the_resolutions_that_are_ticked_and_who_certifies(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, qtbot: QtBot
) -> None:
    write_up(app, meeting)
    settle()
    sheet = page.view.sheet
    assert sheet is not None
    page.actions_of.papers.ask_extract(sheet)
    settle()
    extract = dialog(ExtractDialog)
    assert (extract.name.text(), extract.quality.text()) == ("Inès Carlier", "Secrétaire de séance")
    assert not extract.verb.isEnabled()
    extract.boxes[2].setChecked(True)
    extract.boxes[4].setChecked(True)
    assert extract.numbers() == (2, 4)
    settle()
    assert_accessible(extract)
    assert_no_cut_text(extract)
    extract.submit()
    settle()
    preview = dialog(PrintPreview)
    qtbot.waitUntil(lambda: preview.preview.page_count == 1)
    preview.close()


def test_a_meeting_without_election_says_so_instead_of_ballots(
    page: MeetingsPage, settle: Settle, said: list[str]
) -> None:
    sheet = page.view.sheet
    assert sheet is not None
    page.actions_of.papers.ask_election(sheet)
    settle()
    assert [each.replace("\u00a0", " ") for each in said] == [
        "Aucune élection n’est préparée : dans l’ordre du jour, ouvrez « … » sur sa ligne, "
        "puis « Élection et candidats »."
    ]
