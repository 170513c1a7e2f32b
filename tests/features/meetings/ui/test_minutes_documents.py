"""Test printing an extract and ballot papers from a meeting that was held."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from dataclasses import replace

import pytest
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.features.meetings.ui.extract_dialog import ExtractDialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.ui.pdf_output import PrintPreview
from tests.helpers.ui.closed_board_meeting import (  # noqa: F401
    Settle,
    app,
    asked,
    clock,
    context,
    meeting,
    name_signatories,
    notice_texts,
    page,
    settle,
)
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.signing_steps import dialog


def test_extract_dialog_takes_the_ticked_resolutions_and_proposes_who_certifies(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, qtbot: QtBot
) -> None:
    name_signatories(app, meeting)
    app.minutes.save_text(meeting, None, "Le **quorum** manque.\n\n## Banque\n\nUn débat.")
    settle()
    detail = page.view.detail
    assert detail is not None

    page.record_actions.print_actions.open_extract_dialog(detail)
    settle()
    extract = dialog(ExtractDialog)
    assert (extract.name.text(), extract.quality.text()) == ("Alix Renard", "Présidente")
    assert not extract.submit_button.isEnabled()
    assert extract.preamble.text() == "Le quorum manque."
    assert [box.isChecked() for box in extract.paragraph_boxes.values() if box.text() == "Un débat."] == [False]

    extract.boxes[2].setChecked(True)
    extract.boxes[4].setChecked(True)
    assert extract.selected_numbers() == (2, 4)
    assert extract.whole_text_warning.isHidden()
    settle()
    assert_accessible(extract)
    assert_no_cut_text(extract)

    extract.submit()
    settle()
    preview = dialog(PrintPreview)
    qtbot.waitUntil(lambda: preview.preview.page_count == 1)
    preview.close()


def test_printing_ballots_without_an_election_shows_a_notice(
    page: MeetingsPage, settle: Settle, notice_texts: list[str]
) -> None:
    detail = page.view.detail
    assert detail is not None
    page.record_actions.print_actions.print_election_ballots(detail)
    settle()
    assert [text.replace("\u00a0", " ") for text in notice_texts] == [
        "Aucune élection n’est préparée. Dans l’ordre du jour, cliquez sur « … » à droite du point, "
        "puis sur « Élection et candidats »."
    ]


@pytest.mark.parametrize("is_election", [False, True])
def test_the_extract_starts_with_its_only_resolution_or_with_the_elections(
    app: Application, meeting: int, qtbot: QtBot, is_election: bool
) -> None:
    minutes = app.minute_book.extract_choices(meeting)
    first, second, *_others = minutes.votes
    votes = (first, replace(second, number=None)) if is_election else (first,)

    extract = ExtractDialog(None, app.meetings.detail(meeting), replace(minutes, votes=votes, decisions=()), ())
    qtbot.addWidget(extract)

    assert extract.submit_button.isEnabled()
    assert extract.selected_numbers() == (() if is_election else (first.number,))
