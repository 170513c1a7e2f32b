"""The window's actions, their keys and the menus that Alt shows."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from PySide6.QtGui import QAction, QActionGroup, QKeySequence
from PySide6.QtWidgets import QMainWindow, QMenu

from secretariat.base.i18n import N_, _, languages
from secretariat.ui.pages import TABS

SEPARATOR = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Declared:
    """One action: the window's method it calls, its words with the mnemonic, its keys; ``sought`` are others that
    people type in the search for it. One that changes something at once is ``shown_by`` another, which the search
    opens in its place."""

    name: str
    text: str
    keys: tuple[str, ...] = ()
    sought: str = ""
    shown_by: str = ""
    needs_association: bool = True


# Each menu with its actions, and the words for what is made when it opens.
MENUS: tuple[tuple[str, tuple[Declared | str, ...]], ...] = (
    (
        N_("&File"),
        (
            Declared(
                name="create_association", text=N_("&New association…"), keys=("Ctrl+Shift+N",), needs_association=False
            ),
            Declared(
                name="choose_file",
                text=N_("&Open…"),
                keys=("Ctrl+O",),
                needs_association=False,
                sought=N_("file another"),
            ),
            "recent",
            SEPARATOR,
            Declared(
                name="import_members",
                text=N_("&Import members…"),
                keys=("Ctrl+I",),
                sought=N_("excel spreadsheet csv file list take over bring in"),
            ),
            Declared(
                name="export_list",
                text=N_("&Export the list shown…"),
                keys=("Ctrl+E",),
                sought=N_("excel spreadsheet csv file save as"),
            ),
            Declared(
                name="export_records",
                text=N_("Export whole &records…"),
                keys=("Ctrl+Shift+E",),
                sought=N_("mail merge addresses contacts word excel"),
            ),
            Declared(name="print_list", text=N_("&Print the list shown…"), keys=("Ctrl+P",), sought=N_("paper pdf")),
            SEPARATOR,
            Declared(name="show_backups", text=N_("&Backups…"), sought=N_("copy save restore stick safety file")),
            Declared(name="close_association", text=N_("&Close the association"), keys=("Ctrl+W",)),
            SEPARATOR,
            Declared(name="close", text=N_("&Quit"), keys=("Ctrl+Q",), needs_association=False),
        ),
    ),
    (
        N_("&Edit"),
        (
            Declared(name="undo", text=N_("&Undo"), keys=("Ctrl+Z",), shown_by="show_history"),
            Declared(name="redo", text=N_("&Redo"), keys=("Ctrl+Y", "Ctrl+Shift+Z"), shown_by="show_history"),
            SEPARATOR,
            Declared(name="new_record", text=N_("&New"), keys=("Ctrl+N",)),
            Declared(name="edit_record", text=N_("&Edit the record"), keys=("F2",)),
            Declared(
                name="repeat_record",
                text=N_("&Do events again…"),
                keys=("Ctrl+D",),
                sought=N_("copy duplicate repeat series season programme year"),
            ),
            Declared(
                name="note_call", text=N_("Note a &call"), keys=("Ctrl+J",), sought=N_("telephone note call back")
            ),
            SEPARATOR,
            Declared(name="find_here", text=N_("&Find in this screen"), keys=("Ctrl+F", "F3")),
            Declared(name="find_everywhere", text=N_("Find &everywhere"), keys=("Ctrl+K",)),
        ),
    ),
    (
        N_("&View"),
        (
            "tabs",
            Declared(name="next_part", text=N_("&Next part of the tab"), keys=("Ctrl+Tab", "Ctrl+PgDown")),
            Declared(name="previous_part", text=N_("&Previous part of the tab"), keys=("Ctrl+Shift+Tab", "Ctrl+PgUp")),
            SEPARATOR,
            Declared(name="refresh", text=N_("Re&fresh"), keys=("F5",)),
            Declared(name="next_area", text=N_("Next &area"), keys=("F6",)),
            Declared(name="previous_area", text=N_("Pre&vious area"), keys=("Shift+F6",)),
            SEPARATOR,
            "theme",
            "text_size",
            "language",
        ),
    ),
    (
        N_("&Association"),
        (
            Declared(
                name="show_association", text=N_("&Association…"), sought=N_("name address seat logo IBAN delays")
            ),
            Declared(name="show_statutes", text=N_("&Statutes…"), sought=N_("your our rules quorum votes")),
            Declared(
                name="show_personal_data",
                text=N_("&Personal data…"),
                sought=N_("GDPR privacy erase forget anonymise consent request access keeping"),
            ),
            SEPARATOR,
            Declared(name="show_history", text=N_("&History…"), keys=("Ctrl+H",), sought=N_("journal changes who")),
            Declared(
                name="show_settings",
                text=N_("Se&ttings…"),
                keys=("Ctrl+,",),
                needs_association=False,
                sought=N_("options preferences letters colours"),
            ),
        ),
    ),
    (
        N_("&Help"),
        (
            Declared(
                name="show_help",
                text=N_("&Help on this screen"),
                keys=("F1",),
                needs_association=False,
                sought=N_("manual how question"),
            ),
            Declared(name="show_about", text=N_("A&bout Secrétariat"), needs_association=False),
        ),
    ),
)
ACTIONS = tuple(each for _title, entries in MENUS for each in entries if isinstance(each, Declared))
_SCHEMES = (("system", N_("As the &system")), ("light", N_("&Light")), ("dark", N_("&Dark")))
_SIZES = ((100, N_("&Normal")), (112, N_("&Large (112 %)")), (125, N_("&Very large (125 %)")))


class Menus:
    """Builds the actions of a window once, in the language of the moment."""

    def __init__(self, window: Any) -> None:
        self._window = window
        self.actions: dict[str, QAction] = {}
        self.titles: dict[str, str] = {}  # of the menu that each stands in
        self.choices: list[tuple[str, QAction]] = []  # each behind the title of its list
        for declared in ACTIONS:
            action = QAction(_(declared.text), window)
            action.setShortcuts([QKeySequence(key) for key in declared.keys])
            action.setData(_(declared.sought) if declared.sought else "")
            action.setAutoRepeat(False)  # Ctrl+Z held down would take back a whole morning
            action.triggered.connect(_caller(getattr(window, declared.name)))
            window.addAction(action)  # its keys also work while the menus are hidden
            self.actions[declared.name] = action
        for index, tab in enumerate(TABS, start=1):
            action = QAction(f"&{index} {_(tab.label).replace('&', '&&')}", window)
            action.setShortcut(QKeySequence(f"Ctrl+{index}"))
            action.triggered.connect(_caller(window.show_tab, tab.key))
            window.addAction(action)
            self.actions[f"tab:{tab.key}"] = action
        self.recent = QMenu(_("&Recent"), window)
        self._fill(window)

    def enable(self, *, has_association: bool) -> None:
        """Actions on an association wait for one."""
        for declared in ACTIONS:
            self.actions[declared.name].setEnabled(has_association or not declared.needs_association)
        for tab in TABS:
            self.actions[f"tab:{tab.key}"].setEnabled(has_association)

    def show_recent(self, files: list[str], open_file: Callable[[str], Any]) -> None:
        """Fill « Recent » with the files opened lately."""
        self.recent.clear()
        for file in files:
            self.recent.addAction(file.replace("&", "&&")).triggered.connect(_caller(open_file, file))
        self.recent.setEnabled(bool(files))

    def _fill(self, window: QMainWindow) -> None:
        bar = window.menuBar()
        bar.clear()
        for title, entries in MENUS:
            menu = bar.addMenu(_(title))
            for entry in entries:
                self._add(menu, entry)

    def _add(self, menu: QMenu, entry: Declared | str) -> None:
        if isinstance(entry, Declared):
            menu.addAction(self.actions[entry.name])
            self.titles[entry.name] = menu.title()
        elif entry == SEPARATOR:
            menu.addSeparator()
        elif entry == "recent":
            menu.addMenu(self.recent)
        elif entry == "tabs":
            for tab in TABS:
                menu.addAction(self.actions[f"tab:{tab.key}"])
                self.titles[f"tab:{tab.key}"] = menu.title()
        elif entry == "theme":
            settings = self._window.settings
            self._choices(
                menu, _("&Theme"), [(key, _(text)) for key, text in _SCHEMES], settings.theme, self._window.choose_theme
            )
        elif entry == "text_size":
            self._choices(
                menu,
                _("Te&xt size"),
                [(key, _(text)) for key, text in _SIZES],
                self._window.settings.text_size,
                self._window.choose_text_size,
            )
        else:
            self._choices(
                menu,
                _("Lan&guage"),
                [(code, f"&{name}") for code, name in languages().items()],
                self._window.settings.language,
                self._window.choose_language,
            )

    def _choices(
        self, menu: QMenu, title: str, options: list[tuple[Any, str]], current: Any, choose: Callable[[Any], Any]
    ) -> None:
        sub = menu.addMenu(title)
        group = QActionGroup(sub)
        for value, text in options:
            action = sub.addAction(text)
            action.setCheckable(True)
            action.setChecked(value == current)
            action.triggered.connect(_caller(choose, value))
            group.addAction(action)
            self.choices.append((title, action))


def _caller(method: Callable[..., Any], *arguments: Any) -> Callable[..., Any]:
    """Call without the « checked » that Qt adds."""
    return lambda _checked=False: method(*arguments)
