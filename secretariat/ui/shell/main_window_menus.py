"""Define the main window's menus, actions and keyboard shortcuts."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from PySide6.QtGui import QAction, QActionGroup, QKeySequence
from PySide6.QtWidgets import QMainWindow, QMenu

from secretariat.core.i18n import N_, _, list_languages
from secretariat.ui.shell.page_registry import TABS

SEPARATOR = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MenuActionSpec:
    """Declare a menu action.

    Attributes:
        name: The window method to call.
        text: Label with its mnemonic.
        keywords: Further terms by which the global search finds the action.
        shown_by: For an action with immediate effect, the action that the search opens instead.
    """

    name: str
    text: str
    keys: tuple[str, ...] = ()
    keywords: str = ""
    shown_by: str = ""
    needs_association: bool = True


# (title, entries) of each menu. A string entry stands for a separator or for generated items.
MENUS: tuple[tuple[str, tuple[MenuActionSpec | str, ...]], ...] = (
    (
        N_("&File"),
        (
            MenuActionSpec(
                name="create_association", text=N_("&New association…"), keys=("Ctrl+Shift+N",), needs_association=False
            ),
            MenuActionSpec(
                name="choose_file",
                text=N_("&Open…"),
                keys=("Ctrl+O",),
                needs_association=False,
                keywords=N_("file another"),
            ),
            "recent",
            SEPARATOR,
            MenuActionSpec(
                name="import_members",
                text=N_("&Import members…"),
                keys=("Ctrl+I",),
                keywords=N_("excel spreadsheet csv file list take over bring in"),
            ),
            MenuActionSpec(
                name="export_list",
                text=N_("&Export the list shown…"),
                keys=("Ctrl+E",),
                keywords=N_("excel spreadsheet csv file save as"),
            ),
            MenuActionSpec(
                name="export_records",
                text=N_("Export whole &records…"),
                keys=("Ctrl+Shift+E",),
                keywords=N_("mail merge addresses contacts word excel"),
            ),
            MenuActionSpec(
                name="print_list", text=N_("&Print the list shown…"), keys=("Ctrl+P",), keywords=N_("paper pdf")
            ),
            SEPARATOR,
            MenuActionSpec(
                name="show_backups", text=N_("&Backups…"), keywords=N_("copy save restore stick safety file")
            ),
            MenuActionSpec(name="close_association", text=N_("&Close the association"), keys=("Ctrl+W",)),
            SEPARATOR,
            MenuActionSpec(name="close", text=N_("&Quit"), keys=("Ctrl+Q",), needs_association=False),
        ),
    ),
    (
        N_("&Edit"),
        (
            MenuActionSpec(name="undo", text=N_("&Undo"), keys=("Ctrl+Z",), shown_by="show_history"),
            MenuActionSpec(name="redo", text=N_("&Redo"), keys=("Ctrl+Y", "Ctrl+Shift+Z"), shown_by="show_history"),
            SEPARATOR,
            MenuActionSpec(name="new_record", text=N_("&New"), keys=("Ctrl+N",)),
            MenuActionSpec(name="edit_record", text=N_("&Edit the record"), keys=("F2",)),
            MenuActionSpec(
                name="repeat_record",
                text=N_("&Do events again…"),
                keys=("Ctrl+D",),
                keywords=N_("copy duplicate repeat series season programme year"),
            ),
            MenuActionSpec(
                name="note_call", text=N_("Note a &call"), keys=("Ctrl+J",), keywords=N_("telephone note call back")
            ),
            SEPARATOR,
            MenuActionSpec(name="find_here", text=N_("&Find in this screen"), keys=("Ctrl+F", "F3")),
            MenuActionSpec(name="find_everywhere", text=N_("Find &everywhere"), keys=("Ctrl+K",)),
        ),
    ),
    (
        N_("&View"),
        (
            "tabs",
            MenuActionSpec(name="next_part", text=N_("&Next part of the tab"), keys=("Ctrl+Tab", "Ctrl+PgDown")),
            MenuActionSpec(
                name="previous_part", text=N_("&Previous part of the tab"), keys=("Ctrl+Shift+Tab", "Ctrl+PgUp")
            ),
            SEPARATOR,
            MenuActionSpec(name="refresh", text=N_("Re&fresh"), keys=("F5",)),
            MenuActionSpec(name="next_area", text=N_("Next &area"), keys=("F6",)),
            MenuActionSpec(name="previous_area", text=N_("Pre&vious area"), keys=("Shift+F6",)),
            SEPARATOR,
            "theme",
            "text_size",
            "language",
        ),
    ),
    (
        N_("&Association"),
        (
            MenuActionSpec(
                name="show_association", text=N_("&Association…"), keywords=N_("name address seat logo IBAN delays")
            ),
            MenuActionSpec(name="show_statutes", text=N_("&Statutes…"), keywords=N_("your our rules quorum votes")),
            MenuActionSpec(
                name="show_personal_data",
                text=N_("&Personal data…"),
                keywords=N_("GDPR privacy erase forget anonymise consent request access keeping"),
            ),
            SEPARATOR,
            MenuActionSpec(
                name="show_history", text=N_("&History…"), keys=("Ctrl+H",), keywords=N_("journal changes who")
            ),
            MenuActionSpec(
                name="show_settings",
                text=N_("Se&ttings…"),
                keys=("Ctrl+,",),
                needs_association=False,
                keywords=N_("options preferences letters colours"),
            ),
        ),
    ),
    (
        N_("&Help"),
        (
            MenuActionSpec(
                name="show_help",
                text=N_("&Help on this screen"),
                keys=("F1",),
                needs_association=False,
                keywords=N_("manual how question"),
            ),
            MenuActionSpec(name="show_about", text=N_("A&bout Secrétariat"), needs_association=False),
        ),
    ),
)
ACTIONS = tuple(entry for _title, entries in MENUS for entry in entries if isinstance(entry, MenuActionSpec))
_SCHEMES = (("system", N_("As the &system")), ("light", N_("&Light")), ("dark", N_("&Dark")))
_SIZES = ((100, N_("&Normal")), (112, N_("&Large (112 %)")), (125, N_("&Very large (125 %)")))


class Menus:
    """Build a window's menus and actions in the current language."""

    def __init__(self, window: Any) -> None:
        self._window = window
        self.actions: dict[str, QAction] = {}
        self.titles: dict[str, str] = {}  # menu title by action name
        self.choices: list[tuple[str, QAction]] = []  # (submenu title, action)
        for spec in ACTIONS:
            action = QAction(_(spec.text), window)
            action.setShortcuts([QKeySequence(key) for key in spec.keys])
            action.setData(_(spec.keywords) if spec.keywords else "")
            action.setAutoRepeat(False)  # holding Ctrl+Z would undo hours of work
            action.triggered.connect(_make_slot(getattr(window, spec.name)))
            window.addAction(action)  # its keys also work while the menus are hidden
            self.actions[spec.name] = action
        for index, tab in enumerate(TABS, start=1):
            action = QAction(f"&{index} {_(tab.label).replace('&', '&&')}", window)
            action.setShortcut(QKeySequence(f"Ctrl+{index}"))
            action.triggered.connect(_make_slot(window.show_tab, tab.key))
            window.addAction(action)
            self.actions[f"tab:{tab.key}"] = action
        self.recent = QMenu(_("&Recent"), window)
        self._build_menu_bar(window)

    def enable(self, *, has_association: bool) -> None:
        """Enable or disable the actions that need an open association."""
        for spec in ACTIONS:
            self.actions[spec.name].setEnabled(has_association or not spec.needs_association)
        for tab in TABS:
            self.actions[f"tab:{tab.key}"].setEnabled(has_association)

    def show_recent(self, files: list[str], open_file: Callable[[str], Any]) -> None:
        """Fill the « Recent » submenu with recently opened files."""
        self.recent.clear()
        for file in files:
            self.recent.addAction(file.replace("&", "&&")).triggered.connect(_make_slot(open_file, file))
        self.recent.setEnabled(bool(files))

    def _build_menu_bar(self, window: QMainWindow) -> None:
        bar = window.menuBar()
        bar.clear()
        for title, entries in MENUS:
            menu = bar.addMenu(_(title))
            for entry in entries:
                self._add_entry(menu, entry)

    def _add_entry(self, menu: QMenu, entry: MenuActionSpec | str) -> None:
        if isinstance(entry, MenuActionSpec):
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
            self._add_choice_submenu(
                menu, _("&Theme"), [(key, _(text)) for key, text in _SCHEMES], settings.theme, self._window.choose_theme
            )
        elif entry == "text_size":
            self._add_choice_submenu(
                menu,
                _("Te&xt size"),
                [(key, _(text)) for key, text in _SIZES],
                self._window.settings.text_size,
                self._window.choose_text_size,
            )
        else:
            self._add_choice_submenu(
                menu,
                _("Lan&guage"),
                [(code, f"&{name}") for code, name in list_languages().items()],
                self._window.settings.language,
                self._window.choose_language,
            )

    def _add_choice_submenu(
        self, menu: QMenu, title: str, options: list[tuple[Any, str]], current: Any, choose: Callable[[Any], Any]
    ) -> None:
        sub = menu.addMenu(title)
        group = QActionGroup(sub)
        for value, text in options:
            action = sub.addAction(text)
            action.setCheckable(True)
            action.setChecked(value == current)
            action.triggered.connect(_make_slot(choose, value))
            group.addAction(action)
            self.choices.append((title, action))


def _make_slot(method: Callable[..., Any], *arguments: Any) -> Callable[..., Any]:
    """Return a slot that calls ``method(*arguments)``, ignoring Qt's ``checked`` argument."""
    return lambda _checked=False: method(*arguments)
