"""Show the help pages and the About dialog with its licences."""

from __future__ import annotations

import platform
import re
from collections.abc import Collection
from importlib import metadata

from PySide6.QtCore import QSize, QUrl, Signal, qVersion
from PySide6.QtGui import QGuiApplication, QTextBlock, QTextBlockFormat, QTextCharFormat, QTextCursor
from PySide6.QtWidgets import QButtonGroup, QPlainTextEdit, QPushButton, QTextBrowser, QWidget

from secretariat import __version__
from secretariat.core.i18n import N_, _, get_language
from secretariat.core.resources import resource_path
from secretariat.hookspecs.window import PageSpec
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.icons import set_icon
from secretariat.ui.shell.window_header import AppLogo
from secretariat.ui.widgets.basic_controls import column, divider_line, fill_layout, label, row, set_layout_spacing
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn

PAGES = (
    ("welcome", N_("First steps"), "compass"),
    ("home", N_("Home"), "home"),
    ("members", N_("Members"), "people"),
    ("import", N_("Importing your list"), "upload"),
    ("dues", N_("Dues"), "euro"),
    ("accounts", N_("Accounts"), "bank"),
    ("financial_report", N_("Financial report"), "table"),
    ("gifts", N_("Gifts"), "star"),
    ("grants", N_("Grants"), "folder"),
    ("events", N_("Events"), "calendar"),
    ("meetings", N_("Meetings"), "meeting"),
    ("sitting", N_("Holding a sitting"), "vote"),
    ("register", N_("Minutes and decisions"), "sign"),
    ("report", N_("Activity report"), "table"),
    ("mail", N_("Mail"), "mail"),
    ("writing", N_("Write"), "edit"),
    ("projects", N_("Projects"), "tag"),
    ("pledges", N_("Charters"), "sign"),
    ("settings", N_("Settings and statutes"), "settings"),
    ("roles", N_("Users and roles"), "usercheck"),
    ("sharing", N_("Working together"), "people"),
    ("backups", N_("Backups"), "download"),
    ("password", N_("Password"), "lock"),
    ("server", N_("Server"), "globe"),
    ("handover", N_("Hand over"), "send"),
    ("keys", N_("Keys"), "key"),
)
_FEATURE_PASSAGE = re.compile(r"<!-- (\w+) -->\n?(.*?)<!-- /\1 -->", re.DOTALL)
_SIZE = QSize(940, 620)
_NAV_WIDTH = 220


class HelpDialog(ModalDialog):
    """Show the list of help pages on the left and the selected page on the right."""

    def __init__(self, window: QWidget, features: Collection[str], screen: str) -> None:
        super().__init__(window, _("Help"), size=_SIZE)
        self.reader = HelpReader(features)
        self.reader.setAccessibleName(_("Help"))
        self.reader.page_requested.connect(self.select_page)
        nav = Panel("surface", margins=(16, 8, 12, 16), spacing=2)
        self._group = QButtonGroup(self)
        self._buttons: dict[str, QPushButton] = {}
        for key, title, icon in PAGES:
            if not read_help_page(key, features):
                continue
            nav_button = QPushButton(_(title).replace("&", "&&"))
            nav_button.setProperty("kind", "nav")
            nav_button.setCheckable(True)
            nav_button.setAutoDefault(False)
            set_icon(nav_button, icon, "text2", 16, on_token="accent_text")
            nav_button.clicked.connect(lambda _checked=False, page=key: self.select_page(page))
            self._group.addButton(nav_button)
            self._buttons[key] = nav_button
            nav.add(nav_button)
        nav.add(None)
        set_layout_spacing(self.body, spacing=0)
        pages = ScrollColumn(nav)
        pages.setFixedWidth(_NAV_WIDTH)
        self.body.addLayout(
            column(divider_line(), row(pages, divider_line(vertical=True), (self.reader, 1), spacing=0), spacing=0)
        )
        self.add_button(_("Close"), "primary", is_default=True).clicked.connect(self.accept)
        self.select_page(screen if screen in self._buttons else "welcome")

    def select_page(self, page: str) -> None:
        """Show the help page with this key; ignore an unknown key."""
        if page not in self._buttons:
            return
        self._buttons[page].setChecked(True)
        self.reader.show_page(page)


class HelpReader(QTextBrowser):
    """Render a help page with the theme's fonts and colours."""

    page_requested = Signal(str)

    def __init__(self, features: Collection[str]) -> None:
        super().__init__()
        self._features = features
        self.setProperty("plain", True)
        self.setOpenLinks(False)
        self.anchorClicked.connect(self._on_link_clicked)
        self._page = ""
        theme.current().changed.connect(self._render_page)

    def show_page(self, page: str) -> None:
        """Show the help page with this name, scrolled to the top."""
        self._page = page
        self._render_page()
        self.verticalScrollBar().setValue(0)

    def scroll_to_heading(self, word: str) -> None:
        """Scroll to the first subheading that contains the word, if any."""
        block = self.document().begin()
        while word and block.isValid():
            if block.blockFormat().headingLevel() > 1 and word.casefold() in block.text().casefold():
                self.moveCursor(QTextCursor.MoveOperation.End)
                self.setTextCursor(QTextCursor(block))
                return
            block = block.next()

    def _render_page(self) -> None:
        if not self._page:
            return
        current_theme = theme.current()
        document = self.document()
        document.setDocumentMargin(24)
        document.setDefaultFont(current_theme.font("body"))
        self.setMarkdown(read_help_page(self._page, self._features))
        cursor = QTextCursor(document)
        block = document.begin()
        while block.isValid():
            self._style_block(cursor, block, current_theme)
            block = block.next()
        self.setTextCursor(QTextCursor(document))

    def _style_block(self, cursor: QTextCursor, block: QTextBlock, current_theme: theme.Theme) -> None:
        """Apply the theme's fonts and spacing to a text block."""
        level = block.blockFormat().headingLevel()
        cursor.setPosition(block.position())
        cursor.setPosition(block.position() + block.length() - 1, QTextCursor.MoveMode.KeepAnchor)
        spacing = QTextBlockFormat()
        spacing.setLineHeight(140, QTextBlockFormat.LineHeightTypes.ProportionalHeight.value)
        if not block.textList() and not cursor.currentTable():
            spacing.setTopMargin({0: 4, 1: 0}.get(level, 16))
            spacing.setBottomMargin(8 if level < 2 else 2)
        cursor.mergeBlockFormat(spacing)
        char_format = QTextCharFormat()
        if level:
            char_format.setFont(current_theme.font("title" if level == 1 else "sub"))
            char_format.setForeground(current_theme.color("text"))
            cursor.mergeCharFormat(char_format)

    def _on_link_clicked(self, url: QUrl) -> None:
        self.page_requested.emit(url.toString().removesuffix(".md"))


def read_help_page(page: str, features: Collection[str], language_code: str = "") -> str:
    """Return a help page's Markdown, falling back to English, or "" if there is no such page.

    A passage between ``<!-- bank -->`` and ``<!-- /bank -->`` is left out unless ``features`` has that name.
    """
    for candidate in (language_code or get_language(), "en"):
        file = resource_path("help", candidate, f"{page}.md")
        if file.is_file():
            return _filter_passages(file.read_text(encoding="utf-8"), features).strip()
    return ""


def list_passage_names(context: UiContext) -> set[str]:
    """Return the names of the help passages to show: the enabled features, and those that suit the members.

    ``organisations`` and ``persons`` apply when some members may be of that kind, ``club`` when all are persons.
    """
    kind = context.member_kind
    names = {"organisations" if kind.has_organisations else "club", *context.features}
    return names | {"persons"} if kind.has_persons else names


def _filter_passages(text: str, features: Collection[str]) -> str:
    return _FEATURE_PASSAGE.sub(
        lambda match: _filter_passages(match[2], features) if match[1] in features else "", text
    )


def open_help(window: QWidget, context: UiContext, page: PageSpec | None) -> HelpDialog:
    """Open the help at the passage about a page, or at the first steps."""
    dialog = HelpDialog(window, list_passage_names(context), (page.tab or "") if page else "welcome")
    dialog.open()
    if page is not None:
        dialog.select_page(page.help or page.key)
        dialog.reader.scroll_to_heading(_(page.label))
    return dialog


def open_about(window: QWidget, context: UiContext) -> AboutDialog:
    """Open the About dialog, with the version and the licences."""
    dialog = AboutDialog(window, context)
    dialog.open()
    return dialog


# Distribution names of the dependencies; those that are not installed are skipped.
_DISTRIBUTIONS = (
    "PySide6_Essentials", "shiboken6", "SQLAlchemy", "alembic", "psycopg", "reportlab", "pypdfium2", "Babel", "Jinja2",
    "rapidfuzz", "python-calamine", "XlsxWriter", "odfdo", "segno", "schwifty", "python-stdnum", "phonenumberslite",
    "email-validator", "holidays", "defusedxml", "keyring", "platformdirs", "tomli_w", "tzdata", "lxml", "pillow",
    "python-docx",
)  # fmt: skip
_ASSET_LICENCES = (
    (N_("Inter typeface"), "SIL Open Font License 1.1", N_("© The Inter Project Authors")),
    (N_("DejaVu typeface"), "Bitstream Vera, DejaVu", N_("© Bitstream and the DejaVu team")),
    (N_("Communes and postcodes"), "Licence Ouverte 2.0", N_("La Poste, INSEE")),
    (N_("Pictograms and drawings"), "MIT", N_("drawn for Secrétariat")),
)
_QT_NOTICE = N_(
    "Qt and PySide6 are used under the GNU Lesser General Public License, version 3. They are separate files beside "
    "the program: you may replace them with your own versions, study them and change them. Their source code is "
    "available at download.qt.io."
)


class AboutDialog(ModalDialog):
    """Show the version and licences, which can be copied for a support request."""

    def __init__(self, window: QWidget, context: UiContext) -> None:
        super().__init__(window, _("About Secrétariat"), size=QSize(700, 560))
        self._details = format_support_details()
        heading = column(
            label(_("Secrétariat {version}", version=__version__), "sub"),
            label(
                _("For the secretaries and treasurers of associations. Free software under the MIT licence."),
                "muted",
                wrap=True,
            ),
            spacing=2,
        )
        fill_layout(
            self.body, row(AppLogo(44), (heading, 1), spacing=14), label(_("Licences of the components"), "strong")
        )
        self.text = QPlainTextEdit(format_licences())
        self.text.setReadOnly(True)
        self.text.setProperty("readOnly", True)
        self.text.setAccessibleName(_("Licences of the components"))
        fill_layout(self.body, (self.text, 1), label(_(_QT_NOTICE), "small", wrap=True))
        self.add_button(_("Copy the details"), icon="note", on=self.copy_details)
        self.add_button(_("Close"), "primary", is_default=True).clicked.connect(self.accept)

    def copy_details(self) -> None:
        """Put versions and licences on the clipboard."""
        QGuiApplication.clipboard().setText(self._details)


def format_licences() -> str:
    """Return one line per bundled component, with its name, version and licence."""
    lines = [f"Secrétariat {__version__} — MIT"]
    lines += [f"{_(name)} — {licence} — {_(owner)}" for name, licence, owner in _ASSET_LICENCES]
    lines.append(f"Python {platform.python_version()} — PSF License")
    for name in _DISTRIBUTIONS:
        try:
            package = metadata.metadata(name)
        except metadata.PackageNotFoundError:
            continue
        lines.append(f"{package['Name']} {package['Version']} — {_get_licence_name(package)}")
    return "\n".join(lines)


def _get_licence_name(package: metadata.PackageMetadata) -> str:
    if "License-Expression" in package:
        return package["License-Expression"]
    names = [
        classifier.rsplit("::", 1)[-1].strip()
        for classifier in package.get_all("Classifier") or ()
        if "License ::" in classifier
    ]
    stated = package["License"] if "License" in package else ""  # noqa: SIM401  (it is no mapping)
    text = stated.strip().splitlines()
    short = text[0] if text and len(text[0]) <= 60 else ""
    return ", ".join(names) or short or _("see the component’s files")


def format_support_details() -> str:
    """Return the versions and licences as text for a support request."""
    head = f"Secrétariat {__version__} · Python {platform.python_version()} · Qt {qVersion()} · {platform.platform()}"
    return f"{head}\n\n{format_licences()}\n\n{_(_QT_NOTICE)}\n\n{_read_font_licence()}"


def _read_font_licence() -> str:
    file = resource_path("fonts", "inter", "OFL.txt")
    return file.read_text(encoding="utf-8") if file.is_file() else ""
