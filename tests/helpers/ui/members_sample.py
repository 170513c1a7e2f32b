"""Provide the members page on a copy of the demo association."""

from __future__ import annotations

import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtGui import QFocusEvent
from PySide6.QtWidgets import QApplication, QLineEdit

from secretariat import bootstrap
from secretariat.application import Application
from secretariat.core.workstation_settings import Settings
from secretariat.features.members_tab.ui.page import MembersPage
from secretariat.ui.context import UiContext, make_context
from secretariat.ui.theme import Theme
from tests.helpers.setup_cache import skip_file_checks


@pytest.fixture
def app(demonstration: Path, tmp_path: Path) -> Iterator[Application]:
    file = tmp_path / "members.secretariat"
    shutil.copy(demonstration, file)
    with skip_file_checks():
        opened = bootstrap.open_association(file, Settings(actor="Camille Morel"))
    yield opened
    with skip_file_checks():
        opened.store.close()


@pytest.fixture
def page(app: Application, app_theme: Theme, qtbot: Any) -> Iterator[MembersPage]:
    """Yield the loaded page, sized as in a 1366 × 768 window."""
    members_page = open_page(app, app_theme, qtbot)
    yield members_page
    members_page.context.runner.close()


def open_page(app: Application, theme: Theme, qtbot: Any, settings: Settings | None = None) -> MembersPage:
    """Show the members page of an association and wait until it is loaded."""
    context: UiContext = make_context(theme, theme, app, settings or Settings())
    app.changes.subscribe(context.feed.post)
    members_page = MembersPage(context)
    qtbot.addWidget(members_page)
    members_page.resize(1366, 719)
    members_page.show()
    members_page.activateWindow()
    qtbot.waitUntil(members_page.isActiveWindow)
    members_page.activate()
    settle(members_page, qtbot)
    return members_page


def settle(page: MembersPage, qtbot: Any) -> None:
    """Wait until the page's jobs and debounce timers have finished."""

    def is_quiet() -> bool:
        QApplication.processEvents()
        timers = [page._record_timer, page._count_timer]
        if page.editing.editor is not None:
            timers.append(page.editing.editor._duplicate_timer)
        return not page.context.runner.pending() and not any(timer.isActive() for timer in timers)

    # A job's result may start a timer, and a timer another job.
    for _round in range(3):
        qtbot.waitUntil(is_quiet)


def type_in(page: MembersPage, key: str, text: str, qtbot: Any) -> None:
    """Type in a field of the open editor, as with the keyboard."""
    editor = page.editing.editor
    assert editor is not None
    control = editor.form.fields[key].control
    assert isinstance(control, QLineEdit)
    # An offscreen window may lack the focus, so send the focus-out event explicitly.
    before = editor.property("last_typed")
    if before is not None and before != key:
        QApplication.sendEvent(editor.form.fields[before].control, QFocusEvent(QEvent.Type.FocusOut))
    editor.setProperty("last_typed", key)
    control.setFocus()
    control.clear()
    qtbot.keyClicks(control, text)


def field_state(page: MembersPage, key: str) -> tuple[str, str]:
    """Return ``(state, message)`` of a field in the open editor."""
    editor = page.editing.editor
    assert editor is not None
    field = editor.form.fields[key]
    return field.state, field.message
