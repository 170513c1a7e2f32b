"""Names offered below a field while one types."""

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
    """The lists that complete a name compare names as everything else does."""
    field = QLineEdit()
    qtbot.addWidget(field)
    completer = make_completer(["Awa N’Diaye", "Yann Le Goff"], field)
    field.setCompleter(completer)
    field.show()
    field.activateWindow()
    user.type(typed, into=field)
    popup = completer.popup()
    assert popup.isVisible()
    assert [popup.model().index(at, 0).data() for at in range(popup.model().rowCount())] == ["Awa N’Diaye"]
    user.press("Down", "Return")
    assert field.text() == "Awa N’Diaye"


@pytest.mark.parametrize("words", [["BNP", "Crédit Agricole"], QStringListModel(["BNP", "Crédit Agricole"])])
@pytest.mark.parametrize("key", ["Ctrl+Return", "Ctrl+S"])
def test_an_open_list_does_not_keep_the_keys_that_record(
    qtbot: QtBot, user: SimulatedUser, words: list[str] | QStringListModel, key: str
) -> None:
    """The cheque was not recorded, and the next name was typed behind its bank."""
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
    assert (field.text(), field.completer().popup().isVisible()) == ("BNP", False)


@pytest.mark.parametrize("key", ["Ctrl+K", "F1", "Alt+Left"])
def test_an_open_list_does_not_keep_the_shortcuts_of_the_window(qtbot: QtBot, user: SimulatedUser, key: str) -> None:
    form = FormWidget()
    field = QLineEdit()
    form.add("bank", "Banque", field)
    qtbot.addWidget(form)
    action = QAction(form)
    done = list[bool]()
    action.setShortcut(key)
    action.triggered.connect(lambda: done.append(True))
    form.addAction(action)
    field.setCompleter(make_completer(["BNP"], field))
    form.show()
    form.activateWindow()
    user.type("BN", into=field)
    user.press(key)
    assert (len(done), field.text(), field.completer().popup().isVisible()) == (1, "BN", False)
