"""Choose the next action, with a preference for what is new and for what saves."""

from __future__ import annotations

import re
from collections import Counter
from dataclasses import replace
from random import Random

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QAbstractButton, QAbstractItemView, QDialog, QHeaderView, QWidget

from secretariat.startup.ui.main_window import MainWindow
from secretariat.ui.widgets.validated_form_grid import FormWidget
from tests.helpers.random_tester.controls import TEXT_FIELDS, Controls, list_menu_entries
from tests.helpers.random_tester.session import Action
from tests.helpers.random_tester.values import ODD_TEXTS, invent_form_values, invent_valid_value, is_input

SETTINGS_SECTIONS = ("association", "features")
_PATIENCE = 14  # actions on a page before the next visit
_PATIENCE_PER_SAVE = 3
_MAX_VISIT_LENGTH = 60
_KEYS = (
    *("Esc", "Return", "Ctrl+Z", "Ctrl+N") * 4, "Ctrl+Y", "Tab", "Shift+Tab", "Down", "Up", "End", "Home", "PgDown",
    "Space", "Del", "Backspace", "F2", "F5", "F6", "Ctrl+A", "Ctrl+C", "Ctrl+V", "Ctrl+S", "Ctrl+P", "Ctrl+F", "Ctrl+K",
    "Ctrl+D", "Ctrl+Return", "Ctrl+Tab", "Alt+Left",
)  # fmt: skip
_CLICKS = ("click", "click", "double click", "right click", "shift click")
_SAVES_NOTHING = re.compile(r":(Fermer|Annuler|Aide|Imprimer|Enregistrer (sous|en PDF)|Zoom|Exporter|Copier)")
_ADDS = re.compile(r":(Ajouter|Nouve|Créer|Enregistrer|Modifier|Saisir|Inscrire|Noter)")
_FILL_SHARE = 0.8
_KEY_SHARE = 0.08
_MENU_BAR_SHARE = 0.03
_ODD_TEXT_SHARE = 0.3


class Strategy:
    """Choose the ``count`` actions of a session; the same seed gives the same choices."""

    def __init__(self, seed: int, count: int) -> None:
        self._count = count
        self._random = Random(seed)
        self._uses: Counter[str] = Counter()
        self._fills = 0  # since a form appeared
        self._visited_at = 0
        self._next_visit = 0

    def extend_visit(self) -> None:
        """Stay longer where something was saved, to reach the later steps of a task."""
        self._next_visit = min(self._next_visit + _PATIENCE_PER_SAVE, self._visited_at + _MAX_VISIT_LENGTH)

    def choose(self, number: int, main: MainWindow, front: QWidget, controls: Controls) -> Action:
        if number > 0 and number == self._count - 1:
            action = Action("theme", "dark")
        elif number >= self._next_visit:
            self._visited_at = number
            self._next_visit = number + _PATIENCE
            action = self._choose_visit(main)
        else:
            action = self._choose_form(front, controls) or self._choose_in_window(front, controls)

        self._uses[action.target] += 1
        return replace(action, file_choice=self._random.randrange(1000), window=front.windowTitle()[:40])

    def _choose_visit(self, main: MainWindow) -> Action:
        pages = [key for key, spec in main._specs.items() if spec.tab] + list(SETTINGS_SECTIONS)
        self._random.shuffle(pages)
        return Action("visit", min(pages, key=self._uses.__getitem__))

    def _choose_form(self, front: QWidget, controls: Controls) -> Action | None:
        """Fill a form, less and less often while it stays open: it may be impossible to satisfy."""
        forms = {name: control for name, control in controls.items() if isinstance(control, FormWidget)}
        if not forms and isinstance(front, QDialog) and any(map(is_input, controls.values())):
            forms = {name: front for name, control in controls.items() if control.property("kind") == "primary"}
        if not forms:
            self._fills = 0
            return None

        if self._random.random() > _FILL_SHARE / max(1, self._fills):
            return None
        self._fills += 1
        name = self._random.choice(list(forms))
        return Action("fill", name, invent_form_values(forms[name], controls, self._random))

    def _choose_in_window(self, front: QWidget, controls: Controls) -> Action:
        random = self._random
        if isinstance(front, MainWindow) and random.random() < _MENU_BAR_SHARE:
            return Action("menu bar", random.choice(list(list_menu_entries(front.menuBar()))))

        names = [name for name, control in controls.items() if not isinstance(control, FormWidget)]
        if not names or random.random() < _KEY_SHARE:
            return Action("press", key=random.choice(_KEYS))

        weights = [self._weigh(name, controls[name], front) for name in names]
        if not isinstance(front, MainWindow) and random.random() < 1 / (1 + sum(weights)):
            return Action("press", key="Esc")  # little is left to try in this window

        (name,) = random.choices(names, weights)
        control = controls[name]
        if is_input(control):
            is_odd = isinstance(control, TEXT_FIELDS) and random.random() < _ODD_TEXT_SHARE
            value = random.choice(ODD_TEXTS) if is_odd else invent_valid_value(control, random)
            return Action("enter", name, value, key=random.choice(("", "Tab", "Return", "Return")))
        if isinstance(control, QAbstractButton | QAction):
            return Action("click", name, [0, 0.5])  # a check box only answers at its left
        # Short lists have rows only at the top.
        return Action(random.choice(_CLICKS), name, [round(random.random(), 2), round(random.random() ** 3, 2)])

    def _weigh(self, name: str, control: QWidget | QAction, front: QWidget) -> float:
        novelty = 1 / (1 + self._uses[name])
        if isinstance(front, MainWindow) and not front.stack.isAncestorOf(control):
            return novelty / 10
        if _SAVES_NOTHING.search(name) or "#" in name or isinstance(control, QHeaderView):
            return novelty / 4
        if control.property("kind") == "primary" or _ADDS.search(name):
            return 2 + novelty * 8
        if isinstance(control, QAbstractItemView):
            return novelty * 4
        return novelty
