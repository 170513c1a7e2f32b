"""The one door to other programs: what is handed to them may be refused, or vanish without a word.

Whoever hands something over says what works instead: ``tests/ui/test_handing.py`` reads the source for other ways out.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any
from urllib.parse import quote

from PySide6.QtCore import QDir, QProcess, QUrl
from PySide6.QtGui import QDesktopServices, QGuiApplication

from secretariat.base.i18n import _, ngettext
from secretariat.interchange.messages import WrongAddress, network_address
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


def write_message(context: UiContext, addresses: Sequence[str], subject: str = "") -> bool:
    """Ask the mail program for a message: to one reader, or to several who do not see each other.

    Where messages are read in the browser the system may say yes and nothing opens: the addresses can always be copied.
    """
    copy_text = _("Copy the address") if len(addresses) == 1 else _("Copy the addresses")

    def refused() -> None:
        context.notify(
            _("No mail program answers on this computer. Copy, then paste where you write your messages."),
            kind="warning",
            action=copy_text,
            on_action=lambda: copy_addresses(context, addresses),
        )

    is_taken = hand_over(mail_url(addresses, subject), refused)
    if is_taken:
        context.notify(
            _("The mail program was asked for a message. If nothing opens:"),
            action=copy_text,
            on_action=lambda: copy_addresses(context, addresses),
        )
    return is_taken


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


def mail_url(addresses: Sequence[str], subject: str = "") -> QUrl:
    """What the mail program is asked for: one reader in « À », several in blind copy, separated as it wants them."""
    written = [_linked(address) for address in addresses]
    separator = ";" if "outlook" in mail_program().lower() else ","
    fields = [f"bcc={separator.join(written)}"] if len(written) > 1 else []
    if subject:
        fields.append(f"subject={quote(subject)}")
    reader = written[0] if len(written) == 1 else ""
    return QUrl(f"mailto:{reader}{'?' if fields else ''}{'&'.join(fields)}", QUrl.ParsingMode.StrictMode)


def _linked(address: str) -> str:
    """An address as a link carries it; one that was recorded before it was checked is left to the mail program."""
    try:
        return quote(network_address(address), safe="@")
    except WrongAddress:
        return quote(address, safe="@")


def mail_program() -> str:
    """What Windows calls the program that opens ``mailto:`` (« Outlook.URL.mailto.15 »); nothing elsewhere."""
    if sys.platform != "win32":
        return ""
    import winreg

    for key, name in (
        (r"Software\Microsoft\Windows\Shell\Associations\UrlAssociations\mailto\UserChoice", "ProgId"),
        (r"Software\Clients\Mail", ""),
    ):
        for root in (winreg.HKEY_CURRENT_USER, winreg.HKEY_LOCAL_MACHINE):
            try:
                with winreg.OpenKey(root, key) as opened:
                    found = str(winreg.QueryValueEx(opened, name)[0])
            except OSError:
                continue
            if found:
                return found
    return ""
