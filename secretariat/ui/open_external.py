"""Open files and links in other programs, which may fail silently.

Every caller must offer a fallback. A test checks that no other module launches external programs.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from PySide6.QtCore import QDir, QProcess, QUrl
from PySide6.QtGui import QDesktopServices, QGuiApplication

from secretariat.core.bundled_libraries import hide_bundled_libraries
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, ngettext
from secretariat.core.tempfiles import ensure_private_temp_folder, register_temp_path
from secretariat.core.untrusted_files import write_untrusted_file
from secretariat.ui.context import UiContext

# An allow list, because systems run programs by extension and those extensions are too many to list.
_SAFE_EXTENSIONS = """
    .pdf .txt .md .rtf .csv .tsv .xml .eml .msg .ics .vcf .doc .docx .dot .dotx .odt .ott .pages
    .xls .xlsx .xlsm .ods .ots .numbers .ppt .pptx .pps .ppsx .odp .otp .key .odg .vsd .vsdx .pub .epub
    .jpg .jpeg .png .gif .bmp .tif .tiff .webp .heic .mp3 .m4a .wav .ogg .mp4 .m4v .mov .avi .mkv .webm .zip .7z
"""


def open_external_url(url: QUrl, on_failure: Callable[[], Any]) -> bool:
    """Open a file, folder or link in the system's default program, and return whether that worked.

    If not, calls ``on_failure``, which should offer a fallback.
    """
    with hide_bundled_libraries():
        is_opened = QDesktopServices.openUrl(url)
    if not is_opened:
        on_failure()
    return is_opened


def open_web_link(context: UiContext, link: str) -> None:
    """Open a web page in the browser. If none starts, copy the link and say so."""

    def copy_link() -> None:
        QGuiApplication.clipboard().setText(link)
        context.notify(_("Copied: {text}", text=link))

    is_complete = link.lower().startswith(("http://", "https://"))
    open_external_url(QUrl(link if is_complete else f"https://{link}"), copy_link)


def open_file(context: UiContext, path: Path) -> None:
    """Open a document in the system's default program, unless it might be an executable.

    If no program opens it, offers to show its folder.
    """
    if path.suffix.lower() not in _SAFE_EXTENSIONS.split():
        message = _(
            "“{name}” was not opened because it may be a program. Ask for the document as a PDF.", name=path.name
        )
        context.notify(message, kind="warning")
        return

    def on_failure() -> None:
        context.notify(
            _("No program on this computer can open “{name}”.", name=path.name), kind="warning", written=path
        )

    open_external_url(QUrl.fromLocalFile(str(path)), on_failure)


def write_temporary_copy(name: str, content: bytes) -> Path:
    """Write a stored document to a private folder, for ``open_file``. It is deleted at closing."""
    copy = register_temp_path(ensure_private_temp_folder("records") / safe_file_name(name))
    write_untrusted_file(copy, content)
    return copy


def show_in_folder(file: Path, on_failure: Callable[[], Any]) -> None:
    """Show the folder of a file; Windows also selects the file in it."""
    if sys.platform == "win32" and file.exists():
        with hide_bundled_libraries():
            QProcess.startDetached("explorer.exe", ["/select,", QDir.toNativeSeparators(str(file.absolute()))])
    else:
        open_external_url(QUrl.fromLocalFile(str(file.absolute().parent)), on_failure)


def copy_addresses(context: UiContext, addresses: Sequence[str]) -> None:
    """Copy e-mail addresses to the clipboard, separated by semicolons, and show a notice."""
    QGuiApplication.clipboard().setText("; ".join(addresses))
    if len(addresses) == 1:
        context.notify(_("Address copied. Paste it into your mail program."))
        return
    message = ngettext(
        "{count} address copied: paste it in “Bcc”", "{count} addresses copied: paste them in “Bcc”", len(addresses)
    )
    context.notify(message)
