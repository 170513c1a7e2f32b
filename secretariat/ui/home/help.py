"""The help of each screen, and what the program is made of."""

from __future__ import annotations

import platform
from importlib import metadata
from typing import Any

from PySide6.QtCore import QSize, QUrl, Signal, qVersion
from PySide6.QtGui import QGuiApplication, QTextBlock, QTextBlockFormat, QTextCharFormat, QTextCursor
from PySide6.QtWidgets import QButtonGroup, QPlainTextEdit, QPushButton, QTextBrowser

from secretariat import __version__
from secretariat.base.i18n import N_, _, language
from secretariat.base.resources import resource
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.header import Mark
from secretariat.ui.icons import set_icon
from secretariat.ui.widgets.basics import column, fill, label, line, row, spaced
from secretariat.ui.widgets.panels import Panel, ScrollColumn

PAGES = (
    ("welcome", N_("First steps"), "compass"),
    ("home", N_("Home"), "home"),
    ("report", N_("Year’s report"), "table"),
    ("members", N_("Members"), "people"),
    ("import", N_("Taking over a file"), "upload"),
    ("pledges", N_("Pledges"), "sign"),
    ("dues", N_("Dues"), "euro"),
    ("events", N_("Events"), "calendar"),
    ("meetings", N_("Meetings and minutes"), "meeting"),
    ("sitting", N_("Holding a sitting"), "vote"),
    ("register", N_("Minutes and decisions"), "sign"),
    ("projects", N_("Labelled projects"), "tag"),
    ("objectives", N_("Objectives and actions"), "compass"),
    ("writing", N_("Write"), "edit"),
    ("mail", N_("Mail"), "mail"),
    ("settings", N_("Settings and statutes"), "settings"),
    ("backups", N_("Backups"), "download"),
    ("keys", N_("Keys"), "key"),
)
_SIZE = QSize(940, 620)
_NAV_WIDTH = 220


class HelpDialog(SheetDialog):
    """The pages at the left, the one being read at the right; links lead from one to another."""

    def __init__(self, window: Any, screen: str) -> None:
        super().__init__(window, _("Help"), size=_SIZE)
        self.reader = HelpReader()
        self.reader.setAccessibleName(_("Help"))
        self.reader.page_asked.connect(self.choose)
        nav = Panel("surface", margins=(16, 8, 12, 16), spacing=2)
        self._group = QButtonGroup(self)
        self._buttons: dict[str, QPushButton] = {}
        for key, title, icon in PAGES:
            made = QPushButton(_(title).replace("&", "&&"))
            made.setProperty("kind", "nav")
            made.setCheckable(True)
            made.setAutoDefault(False)
            set_icon(made, icon, "text2", 16, on_token="accent_text")
            made.clicked.connect(lambda _checked=False, page=key: self.choose(page))
            self._group.addButton(made)
            self._buttons[key] = made
            nav.add(made)
        nav.add(None)
        spaced(self.body, spacing=0)
        pages = ScrollColumn(nav)
        pages.setFixedWidth(_NAV_WIDTH)
        self.body.addLayout(column(line(), row(pages, line(vertical=True), (self.reader, 1), spacing=0), spacing=0))
        self.add_button(_("Close"), "primary", is_default=True).clicked.connect(self.accept)
        self.choose(screen if screen in self._buttons else "welcome")

    def choose(self, page: str) -> None:
        """Show a page."""
        if page not in self._buttons:
            return
        self._buttons[page].setChecked(True)
        self.reader.show_page(page)


class HelpReader(QTextBrowser):
    """A page of help in the program's type and colours."""

    page_asked = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.setProperty("plain", True)
        self.setOpenLinks(False)
        self.anchorClicked.connect(self._follow)
        self._page = ""
        theme.current().changed.connect(self._again)

    def show_page(self, page: str) -> None:
        """Show a page by its name."""
        self._page = page
        self._again()
        self.verticalScrollBar().setValue(0)

    def show_heading(self, word: str) -> None:
        """Put the first heading that holds a word at the top, if one does."""
        block = self.document().begin()
        while word and block.isValid():
            if block.blockFormat().headingLevel() > 1 and word.casefold() in block.text().casefold():
                self.moveCursor(QTextCursor.MoveOperation.End)
                self.setTextCursor(QTextCursor(block))
                return
            block = block.next()

    def _again(self) -> None:
        if not self._page:
            return
        look = theme.current()
        document = self.document()
        document.setDocumentMargin(24)
        document.setDefaultFont(look.font("body"))
        self.setMarkdown(help_text(self._page))
        cursor = QTextCursor(document)
        block = document.begin()
        while block.isValid():
            self._space(cursor, block, look)
            block = block.next()
        self.setTextCursor(QTextCursor(document))

    def _space(self, cursor: QTextCursor, block: QTextBlock, look: theme.Theme) -> None:
        """Give a block the sizes and distances of the design."""
        level = block.blockFormat().headingLevel()
        cursor.setPosition(block.position())
        cursor.setPosition(block.position() + block.length() - 1, QTextCursor.MoveMode.KeepAnchor)
        spacing = QTextBlockFormat()
        spacing.setLineHeight(140, QTextBlockFormat.LineHeightTypes.ProportionalHeight.value)
        if not block.textList() and not cursor.currentTable():
            spacing.setTopMargin({0: 4, 1: 0}.get(level, 16))
            spacing.setBottomMargin(8 if level < 2 else 2)
        cursor.mergeBlockFormat(spacing)
        letters = QTextCharFormat()
        if level:
            letters.setFont(look.font("title" if level == 1 else "sub"))
            letters.setForeground(look.color("text"))
            cursor.mergeCharFormat(letters)

    def _follow(self, url: QUrl) -> None:
        self.page_asked.emit(url.toString().removesuffix(".md"))


def help_text(page: str, code: str = "") -> str:
    """The Markdown of a page, in English where it is not translated."""
    for wanted in (code or language(), "en"):
        file = resource("help", wanted, f"{page}.md")
        if file.is_file():
            return file.read_text(encoding="utf-8")
    return ""


def open_help(window: Any, context: UiContext, screen: str) -> HelpDialog:
    """Show the help of a screen over the window."""
    for open_one in window.findChildren(HelpDialog):
        if open_one.isVisible():
            open_one.choose(screen)
            return open_one
    dialog = HelpDialog(window, screen)
    dialog.open()
    return dialog


def open_about(window: Any, context: UiContext) -> AboutDialog:
    """Show what the program is, its version and the licences of what it ships."""
    dialog = AboutDialog(window, context)
    dialog.open()
    return dialog


# What the program is made of, by the name of its distribution; those that are not installed are passed over.
_DISTRIBUTIONS = (
    "PySide6_Essentials", "shiboken6", "SQLAlchemy", "alembic", "psycopg", "reportlab", "pypdfium2", "Babel", "Jinja2",
    "rapidfuzz", "python-calamine", "XlsxWriter", "odfdo", "segno", "schwifty", "python-stdnum", "phonenumberslite",
    "email-validator", "holidays", "defusedxml", "keyring", "platformdirs", "tomli_w", "tzdata", "lxml", "pillow",
)  # fmt: skip
_DATA = (
    (N_("Inter typeface"), "SIL Open Font License 1.1", N_("© The Inter Project Authors")),
    (N_("DejaVu typeface"), "Bitstream Vera, DejaVu", N_("© Bitstream and the DejaVu team")),
    (N_("Communes and postcodes"), "Licence Ouverte 2.0", N_("La Poste, INSEE")),
    (N_("Pictograms and drawings"), "MIT", N_("drawn for Secrétariat")),
)
_QT = N_(
    "Qt and PySide6 are used under the GNU Lesser General Public License, version 3. They stand in files of their "
    "own beside the program: you may replace them by your own versions, study them and change them. Their source "
    "code is offered at download.qt.io."
)


class AboutDialog(SheetDialog):
    """Everything in one text that can be copied for whoever helps."""

    def __init__(self, window: Any, context: UiContext) -> None:
        super().__init__(window, _("About Secrétariat"), size=QSize(700, 560))
        self._details = details()
        who = column(
            label(_("Secrétariat {version}", version=__version__), "sub"),
            label(
                _("For the secretaries and treasurers of associations. Free software under the MIT licence."),
                "muted",
                wrap=True,
            ),
            spacing=2,
        )
        fill(self.body, row(Mark(44), (who, 1), spacing=14), label(_("Licences of what is shipped"), "strong"))
        self.text = QPlainTextEdit(licences())
        self.text.setReadOnly(True)
        self.text.setProperty("readOnly", True)
        self.text.setAccessibleName(_("Licences of what is shipped"))
        fill(self.body, (self.text, 1), label(_(_QT), "small", wrap=True))
        self.add_button(_("Copy the details"), icon="note", on=self.copy_details)
        self.add_button(_("Close"), "primary", is_default=True).clicked.connect(self.accept)

    def copy_details(self) -> None:
        """Put versions and licences on the clipboard."""
        QGuiApplication.clipboard().setText(self._details)


def licences() -> str:
    """One line for each thing that is shipped: name, version, licence."""
    lines = [f"Secrétariat {__version__} — MIT"]
    lines += [f"{_(name)} — {licence} — {_(whose)}" for name, licence, whose in _DATA]
    lines.append(f"Python {platform.python_version()} — PSF License")
    for name in _DISTRIBUTIONS:
        try:
            found = metadata.metadata(name)
        except metadata.PackageNotFoundError:
            continue
        lines.append(f"{found['Name']} {found['Version']} — {_licence_of(found)}")
    return "\n".join(lines)


def _licence_of(found: metadata.PackageMetadata) -> str:
    if "License-Expression" in found:
        return found["License-Expression"]
    names = [each.rsplit("::", 1)[-1].strip() for each in found.get_all("Classifier") or () if "License ::" in each]
    stated = found["License"] if "License" in found else ""  # noqa: SIM401  (it is no mapping)
    text = stated.strip().splitlines()
    short = text[0] if text and len(text[0]) <= 60 else ""
    return ", ".join(names) or short or _("see its own files")


def details() -> str:
    """Versions and licences, as they are copied for whoever helps."""
    head = f"Secrétariat {__version__} · Python {platform.python_version()} · Qt {qVersion()} · {platform.platform()}"
    return f"{head}\n\n{licences()}\n\n{_(_QT)}\n\n{_own_licence()}"


def _own_licence() -> str:
    file = resource("fonts", "inter", "OFL.txt")
    return file.read_text(encoding="utf-8") if file.is_file() else ""
