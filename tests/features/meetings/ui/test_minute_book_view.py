"""The register of minutes on screen: its lines, its check, its papers."""

# ruff: noqa: F811  (fixtures are taken by name from the module beside)
from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from secretariat.application import Application
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.ui.pdf_preview_and_printing import PrintPreview
from tests.helpers.minute_book import forge_minute_book, seal_minutes
from tests.helpers.services.minute_book import change
from tests.helpers.ui.closed_board_meeting import (  # noqa: F401
    Settle,
    app,
    asked,
    clock,
    context,
    meeting,
    notice_texts,
    page,
    save_complete_minutes,
    settle,
)
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text


def sealed(app: Application, meeting: int) -> None:
    save_complete_minutes(app, meeting)
    seal_minutes(app, meeting)


def preview() -> PrintPreview:
    return next(
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, PrintPreview) and widget.isVisible()
    )


def test_an_empty_register_says_how_it_fills(page: MeetingsPage, settle: Settle) -> None:
    page.list.minute_book_button.click()
    settle()
    assert page.minute_book.isVisible()
    assert not page.minute_book.print_button.isEnabled()
    assert_accessible(page.minute_book)
    assert_no_cut_text(page.minute_book, allow_elided=True)


def test_the_register_lists_what_is_sealed_and_says_no_more_than_it_knows(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    sealed(app, meeting)
    app.minute_book.add_erratum(meeting, "Lire « 15 voix ».")
    page.show_minute_book()
    settle()
    view = page.minute_book
    assert [line.number for line in view.model.shown_rows()] == [1, 2]
    view.verify()
    settle()
    assert view.result.text.text() == "Le registre est conforme à ce fichier\u00a0: 2 pièces signées vérifiées."
    assert "a pu le réécrire" in view.result.detail.text()
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)


def test_a_changed_text_is_said_in_one_sentence_and_its_line_is_chosen(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle
) -> None:
    sealed(app, meeting)
    change(app, "UPDATE minutes SET body = body || ' Ajout.' WHERE meeting_id = :meeting", meeting=meeting)
    page.show_minute_book()
    settle()
    page.minute_book.verify()
    settle()
    result_text = page.minute_book.result.text.text()
    assert "1" in result_text
    assert "le texte du procès-verbal a été modifié" in result_text
    line = page.minute_book.table.current_row()
    assert line is not None
    assert line.number == 1


def test_a_paper_or_a_typed_fingerprint_is_compared_and_a_seat_forgets_on_request(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, tmp_path: Path
) -> None:
    """MEETINGS-14."""
    sealed(app, meeting)
    app.minute_book.print_minutes(meeting, pdf_path := tmp_path / "PV.pdf")
    page.context.ask_open = lambda *_args: pdf_path
    page.show_minute_book()
    settle()
    view = page.minute_book

    def answer(ask: Callable[[], object]) -> str:
        ask()
        settle()
        return view.result.text.text()

    assert "concorde avec ce fichier" in answer(view.compare.click)
    view.fingerprint_field.setText("abc")
    assert "16 premiers signes" in answer(lambda: QTest.keyClick(view.fingerprint_field, Qt.Key.Key_Return))
    view.fingerprint_field.setText(app.minute_book.entries()[0].fingerprint[:16])
    assert "concorde" in answer(lambda: QTest.keyClick(view.fingerprint_field, Qt.Key.Key_Return))
    forge_minute_book(app, meeting)
    settle()
    assert "que ce fichier ne connaît pas" in answer(view.compare.click)
    assert "Cet ordinateur a vu" in answer(view.check.click)
    assert_no_cut_text(view, allow_elided=True)
    assert "conforme à ce fichier" in answer(view.forget.click)
    assert not view.forget.isVisible()


def test_the_archived_pdf_and_the_printed_register_open_in_the_program(
    page: MeetingsPage, app: Application, meeting: int, settle: Settle, qtbot: QtBot
) -> None:
    sealed(app, meeting)
    page.show_minute_book()
    settle()
    table = page.minute_book.table
    table.setFocus()
    table.select_id(page.minute_book.model.shown_rows()[0].id)
    QTest.keyClick(table, Qt.Key.Key_Return)
    settle()
    shown = preview()
    qtbot.waitUntil(lambda: shown.preview.page_count > 0)
    shown.close()
    page.minute_book.print_button.click()
    settle()
    shown = preview()
    qtbot.waitUntil(lambda: shown.preview.page_count == 1)
    shown.close()
