"""The papers that are asked for from a meeting that was held: an extract, ballots."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.ui.meetings.meeting_papers import ExtractDialog
from secretariat.ui.meetings.page import MeetingsPage
from secretariat.ui.printing import PrintPreview
from tests.ui.held_board import Settle, app, asked, clock, context, meeting, page, said, settle, write_up  # noqa: F401
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.signing import dialog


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
