"""Show the About dialog with its licences."""

from __future__ import annotations

import platform
from importlib import metadata

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat import __version__
from secretariat.core.i18n import N_, _
from secretariat.startup.ui.window_header import AppLogo
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import column, fill_layout, label, row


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
    """Show the version and licences."""

    def __init__(self, window: QWidget, context: UiContext) -> None:
        super().__init__(window, _("About Secrétariat"), size=QSize(700, 560))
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
        self.add_button(_("Close"), "primary", is_default=True).clicked.connect(self.accept)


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
