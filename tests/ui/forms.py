"""Finds the form that is open, whatever made it, and the button that sends it."""

from __future__ import annotations

import ast
import re
from collections.abc import Callable
from dataclasses import fields, is_dataclass
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any

from PySide6.QtWidgets import QApplication, QDialog, QPushButton, QScrollArea

import secretariat.ui
from secretariat.directory.places import Pledges, Press
from secretariat.ui.bodies.view import BodiesView
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.page import MeetingsPage
from secretariat.ui.members.page import MembersPage
from secretariat.ui.pledges.page import PledgesPage
from secretariat.ui.press.page import PressPage
from secretariat.ui.widgets.form import Form
from tests.ui.windows import settle

SCREENS = Path(secretariat.ui.__file__).parent
Way = Callable[[MainWindow], Any]


# Going to a page


def members(window: MainWindow) -> MembersPage:
    page = window.current_page()
    assert isinstance(page, MembersPage)
    return page


def meetings(window: MainWindow) -> MeetingsPage:
    page = window.current_page()
    assert isinstance(page, MeetingsPage)
    return page


def pledges(window: MainWindow, pledge_id: int | None = None) -> PledgesPage:
    window.go_to(Pledges(pledge_id))
    settle(window)
    page = window.current_page()
    assert isinstance(page, PledgesPage)
    return page


def press(window: MainWindow, part: str) -> PressPage:
    window.go_to(Press(part))
    settle(window)
    page = window.findChild(PressPage)
    assert page is not None
    return page


def on_agenda(window: MainWindow, call: Callable[[MeetingsPage, Any], Any]) -> None:
    page = meetings(window)
    page.show_meeting()
    assert page.view.sheet is not None
    call(page, page.view.sheet.agenda[-1])


def in_bodies(window: MainWindow, call: Callable[[BodiesView], Any]) -> None:
    page = meetings(window)
    page.right.setCurrentWidget(page.bodies)
    page.bodies.load()
    settle(window)
    call(page.bodies)


# The form that is open


def sources() -> dict[str, str]:
    """The text of every file of the window, by its name."""
    return {file.relative_to(SCREENS).as_posix(): file.read_text(encoding="utf-8") for file in SCREENS.rglob("*.py")}


def open_form(window: MainWindow) -> Form:
    """The form where the cursor is, else the one that was shown last."""
    roots = [window, *(each for each in QApplication.topLevelWidgets() if isinstance(each, QDialog))]
    forms = [each for root in roots for each in root.findChildren(Form) if each.isVisible() and each.fields]
    return next((each for each in reversed(forms) if _has_keyboard(each)), forms[-1])


def sending_button(form: Form) -> QPushButton:
    """The nearest button of the first kind, brought into view."""
    around = form.parentWidget()
    while around is not None:
        found = [
            each for each in around.findChildren(QPushButton) if each.property("kind") == "primary" and each.isVisible()
        ]
        if found:
            scroller = around.parentWidget()
            while scroller is not None and not isinstance(scroller, QScrollArea):
                scroller = scroller.parentWidget()
            if scroller is not None:
                scroller.ensureWidgetVisible(found[-1])
            return found[-1]
        around = around.parentWidget()
    raise AssertionError("no button sends this form")


def close_dialogs(window: MainWindow) -> None:
    """Leave every dialog as Échap does."""
    for each in QApplication.topLevelWidgets():
        if isinstance(each, QDialog) and each.isVisible():
            each.reject()
    settle(window)


def _has_keyboard(form: Form) -> bool:
    focused = form.window().focusWidget()
    return focused is not None and form.isAncestorOf(focused)


# What the sources hold


@cache
def functions() -> dict[str, ast.FunctionDef]:
    """Every function and method of the window, as ``file:name``; what builds an object bears the name of its class."""
    found = {}
    for file, text in sources().items():
        for node in ast.parse(text).body:
            prefix, parts = (f"{node.name}.", node.body) if isinstance(node, ast.ClassDef) else ("", [node])
            found |= {
                f"{file}:{prefix}{each.name}".removesuffix(".__init__"): each
                for each in parts
                if isinstance(each, ast.FunctionDef)
            }
    return found


@cache
def calls() -> list[tuple[str, str, ast.Call]]:
    """Every call of a plain name, also through ``partial``: in which function, and of which name."""
    found = []
    for place, function in functions().items():
        for node in ast.walk(function):
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
                found.append((place, ast.unparse(node.args[0]) if node.func.id == "partial" else node.func.id, node))
    return found


@cache
def commands() -> dict[str, set[str]]:
    """The commands that the window imports, with their fields."""
    found = {}
    for module, names in re.findall(r"from (\S+\.commands\S*) import (\([^)]+|.+)", "".join(sources().values())):
        for name in re.findall(r"\w+", names):
            if is_dataclass(kind := getattr(import_module(module), name, None)):
                found[name] = {each.name for each in fields(kind)}
    return found
