"""Test the list of completions shown below a field."""

from __future__ import annotations

import pytest
from PySide6.QtCore import QStringListModel
from PySide6.QtGui import QAction
from PySide6.QtWidgets import QLineEdit
from pytestqt.qtbot import QtBot

from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.validated_form_grid import FormWidget
from tests.helpers.ui.simulated_user import SimulatedUser


@pytest.mark.parametrize("typed", ["ndiaye", "N'DIAYE", "awa n diaye", "diaye"])
def test_a_name_is_offered_however_it_is_typed(qtbot: QtBot, user: SimulatedUser, typed: str) -> None:
    """Test that completion compares names by the same rules as the rest of the program."""
    field = QLineEdit()
    qtbot.addWidget(field)
    completer = make_completer(["Awa N’Diaye", "Yann Le Goff"], field)
    field.setCompleter(completer)
    field.show()
    field.activateWindow()

    user.type(typed, into=field)
    popup = completer.popup()
    assert popup.isVisible()
    assert [popup.model().index(row, 0).data() for row in range(popup.model().rowCount())] == ["Awa N’Diaye"]

    user.press("Down", "Return")
    assert field.text() == "Awa N’Diaye"


@pytest.mark.parametrize("words", [["BNP", "Crédit Agricole"], QStringListModel(["BNP", "Crédit Agricole"])])
@pytest.mark.parametrize("key", ["Ctrl+Return", "Ctrl+S"])
def test_save_shortcuts_submit_the_form_while_completions_are_shown(
    qtbot: QtBot, user: SimulatedUser, words: list[str] | QStringListModel, key: str
) -> None:
    form = FormWidget()
    field = QLineEdit()
    form.add("bank", "Banque", field)
    form.add("reference", "Référence", QLineEdit())
    qtbot.addWidget(form)
    field.setCompleter(make_completer(words, field))
    form.show()
    form.activateWindow()

    user.type("BNP", into=field)
    assert field.completer().popup().isVisible()

    with qtbot.waitSignal(form.submitted):
        user.press(key)
    assert field.text() == "BNP"
    assert not field.completer().popup().isVisible()


@pytest.mark.parametrize("key", ["Ctrl+K", "F1", "Alt+Left"])
def test_window_shortcuts_work_while_completions_are_shown(qtbot: QtBot, user: SimulatedUser, key: str) -> None:
    form = FormWidget()
    field = QLineEdit()
    form.add("bank", "Banque", field)
    qtbot.addWidget(form)

    action = QAction(form)
    triggers = list[bool]()
    action.setShortcut(key)
    action.triggered.connect(lambda: triggers.append(True))
    form.addAction(action)

    field.setCompleter(make_completer(["BNP"], field))
    form.show()
    form.activateWindow()

    user.type("BN", into=field)
    user.press(key)
    assert len(triggers) == 1
    assert field.text() == "BN"
    assert not field.completer().popup().isVisible()
