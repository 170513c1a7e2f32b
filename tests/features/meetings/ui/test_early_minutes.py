"""Test what the window offers for minutes that were finished before 1.2.0."""

# ruff: noqa: F811  (fixtures are taken by name from the helpers)
from __future__ import annotations

import pytest
from PySide6.QtWidgets import QMenu

from secretariat.application import Application
from secretariat.features.meetings.ui.page import MeetingsPage
from tests.helpers.early_minutes import (  # noqa: F401
    BOARD_WITH_ERRATUM,
    BOARD_WITHOUT_PDF,
    FIRST_CLUSTER,
    OpenEarly,
    open_early,
)
from tests.helpers.ui.closed_board_meeting import Settle, asked, context, notice_texts, page, settle  # noqa: F401
from tests.helpers.ui.signing_steps import sign_minutes

pytestmark = pytest.mark.upgrade


@pytest.fixture
def app(open_early: OpenEarly) -> Application:
    return open_early(FIRST_CLUSTER)


@pytest.fixture
def meeting() -> int:
    return BOARD_WITH_ERRATUM


def list_documents(page: MeetingsPage) -> str:
    page.record_menus.open_documents_menu(page)
    menus = [menu for menu in page.findChildren(QMenu) if menu.isVisible()]
    labels = [action.text() for menu in (*menus, *menus[0].findChildren(QMenu)) for action in menu.actions()]
    menus[0].close()
    return " ".join(labels)


def test_early_minutes_offer_an_extract_and_a_word_copy_only_once_corrected(page: MeetingsPage, settle: Settle) -> None:
    documents = list_documents(page)
    assert ("PDF" in documents, "Word" in documents, "Extrait" in documents) == (True, False, False)

    page.go_to_step("minutes")
    settle()
    view = page.minutes
    assert (view.pdf.isVisible(), view.word.isVisible(), "extract" in view.next_steps.buttons) == (True, False, False)
    assert view.next_steps.buttons["document 1"].text().startswith("Rectificatif du")

    view.correct.click()
    settle()
    sign_minutes(page, settle)

    assert view.word.isVisible()
    assert "extract" in view.next_steps.buttons


@pytest.mark.parametrize("meeting", [BOARD_WITHOUT_PDF])
def test_minutes_locked_without_a_pdf_are_shown_outside_the_book(page: MeetingsPage, settle: Settle) -> None:
    page.go_to_step("minutes")
    settle()

    view = page.minutes
    assert view.status.text() == "Signé, hors registre"
    assert "La trésorière rappelle les cotisations" in view.text.toPlainText()
    assert (view.text.isReadOnly(), view.pdf.isVisible(), view.word.isVisible()) == (True, True, False)
