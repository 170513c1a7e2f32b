"""The one door to other programs: what is handed to them may be refused, or vanish without a word.

Whoever hands something over says what works instead: ``tests/ui/test_handing.py`` reads the source for other ways out.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from PySide6.QtCore import QDir, QProcess, QUrl
from PySide6.QtGui import QDesktopServices, QGuiApplication

from secretariat.base.i18n import _, ngettext
from secretariat.ui.context import UiContext

# Systems start the rest by its ending too, and know more kinds of programs than anybody can list.
_DOCUMENTS = """
    .pdf .txt .md .rtf .csv .tsv .xml .eml .msg .ics .vcf .doc .docx .dot .dotx .odt .ott .pages
    .xls .xlsx .xlsm .ods .ots .numbers .ppt .pptx .pps .ppsx .odp .otp .key .odg .vsd .vsdx .pub .epub
    .jpg .jpeg .png .gif .bmp .tif .tiff .webp .heic .mp3 .m4a .wav .ogg .mp4 .m4v .mov .avi .mkv .webm .zip .7z
"""


def hand_over(url: QUrl, refused: Callable[[], Any]) -> bool:
    """Hand a file, a folder or a link to the program of the system; ``refused`` offers what works without it."""
    is_taken = QDesktopServices.openUrl(url)
    if not is_taken:
        refused()
    return is_taken


def open_file(context: UiContext, path: Path) -> None:
    """Open a document in the program of the system; whatever might be a program is not started.

    Where no program takes it, its folder is offered.
    """
    if path.suffix.lower() not in _DOCUMENTS.split():
        said = _("“{name}” may be a program: it was not started. Ask for the document as a PDF.", name=path.name)
        context.notify(said, kind="warning")
        return

    def refused() -> None:
        context.notify(_("No program opens “{name}” here.", name=path.name), kind="warning", written=path)

    hand_over(QUrl.fromLocalFile(str(path)), refused)


def show_in_folder(file: Path, refused: Callable[[], Any]) -> None:
    """Show the folder of a file; Windows also selects the file in it."""
    if sys.platform == "win32" and file.exists():
        QProcess.startDetached("explorer.exe", ["/select,", QDir.toNativeSeparators(str(file.absolute()))])
    else:
        hand_over(QUrl.fromLocalFile(str(file.absolute().parent)), refused)


def copy_addresses(context: UiContext, addresses: Sequence[str]) -> None:
    """Put addresses on the clipboard, as every mail program takes them."""
    QGuiApplication.clipboard().setText("; ".join(addresses))
    if len(addresses) == 1:
        context.notify(_("Address copied: paste it where you write your message."))
        return
    said = ngettext(
        "{count} address copied: paste it in “Bcc”", "{count} addresses copied: paste them in “Bcc”", len(addresses)
    )
    context.notify(said)
