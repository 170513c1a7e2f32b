"""Where to open and where to save, in dialogs that do not look into the files they list."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from PySide6.QtCore import QFileInfo
from PySide6.QtGui import QAbstractFileIconProvider, QIcon
from PySide6.QtWidgets import QApplication, QFileDialog, QStyle, QWidget

from secretariat.base.folders import documents_folder
from secretariat.base.i18n import _
from secretariat.base.paths import free_file, safe_file_name, with_safe_name
from secretariat.base.resources import resource

_last_folder: dict[str, str] = {}


class PlainIcons(QAbstractFileIconProvider):
    """Icons and kinds by name alone.

    Qt's own reads the beginning of each file in the folder. On Linux and macOS that takes from the process the locks
    of the association that is open, and another program may then throw its journal away.
    """

    def __init__(self) -> None:
        super().__init__()
        style = QApplication.style()
        # Made here: Qt asks for them in a thread of its own.
        self._folder = style.standardIcon(QStyle.StandardPixmap.SP_DirIcon)
        self._file = style.standardIcon(QStyle.StandardPixmap.SP_FileIcon)

    def icon(self, of: Any) -> QIcon:
        if isinstance(of, QFileInfo):
            return self._folder if of.isDir() else self._file
        kinds = QAbstractFileIconProvider.IconType
        return self._file if of is kinds.File else self._folder

    def type(self, info: QFileInfo) -> str:
        return _("Folder") if info.isDir() else info.suffix().upper()


def ask_open_file(parent: QWidget | None, title: str, kinds: Sequence[tuple[str, str]] = ()) -> Path | None:
    """A file to read, or ``None``; ``kinds`` are (words, patterns as ``*.csv *.xlsx``)."""
    chosen, _kind = choose_path(parent, title, _folder(), kinds, QFileDialog.FileMode.ExistingFile)
    return _remembered(chosen)


def ask_save_file(parent: QWidget | None, title: str, name: str, kinds: Sequence[tuple[str, str]] = ()) -> Path | None:
    """A file to write, or ``None``; the name that is proposed and the one that is chosen are such as travel.

    A name without one of the endings of ``kinds`` gets the ending of the kind that was chosen.
    """
    start = str(Path(_folder()) / safe_file_name(name))
    chosen, kind = choose_path(parent, title, start, kinds, QFileDialog.FileMode.AnyFile)
    found = _remembered(chosen)
    return with_safe_name(_with_ending(found, kind, kinds)) if found is not None else None


def ask_folder(parent: QWidget | None, title: str) -> Path | None:
    """A folder to write into, or ``None``."""
    chosen, _kind = choose_path(parent, title, _folder(), (), QFileDialog.FileMode.Directory)
    return Path(chosen) if chosen else None


def choose_path(
    parent: QWidget | None, title: str, start: str, kinds: Sequence[tuple[str, str]], mode: QFileDialog.FileMode
) -> tuple[str, str]:
    """Ask for one path from ``start``, a folder or a proposed file; the path, or "", and the words of its kind."""
    dialog = file_dialog(parent, title, start, kinds, mode)
    try:
        if not dialog.exec():
            return "", ""
        return (dialog.selectedFiles() or [""])[0], dialog.selectedNameFilter()
    finally:
        dialog.deleteLater()


def file_dialog(
    parent: QWidget | None, title: str, start: str, kinds: Sequence[tuple[str, str]], mode: QFileDialog.FileMode
) -> QFileDialog:
    """The dialog, not shown yet. The system's own, except on Linux: there it reads the files within our process."""
    # It begins to list a folder as soon as it is made, before it can be told how: the first one holds no association.
    dialog = QFileDialog(parent or QApplication.activeWindow(), title, str(resource("theme")))
    if sys.platform.startswith("linux"):
        dialog.setOption(QFileDialog.Option.DontUseNativeDialog)
    # The two that Qt's own catalogue leaves in English.
    dialog.setLabelText(QFileDialog.DialogLabel.LookIn, _("Folder:"))
    dialog.setLabelText(QFileDialog.DialogLabel.FileType, _("Kind:"))
    icons = PlainIcons()
    dialog.setIconProvider(icons)
    dialog.destroyed.connect(lambda _dialog=None, kept=icons: None)  # Qt does not keep it
    dialog.setFileMode(mode)
    if mode is QFileDialog.FileMode.AnyFile:
        dialog.setAcceptMode(QFileDialog.AcceptMode.AcceptSave)
    if mode is QFileDialog.FileMode.Directory:
        dialog.setOption(QFileDialog.Option.ShowDirsOnly)
    elif kinds:
        dialog.setNameFilters([f"{words} ({patterns})" for words, patterns in kinds])
    place = Path(start)
    dialog.setDirectory(str(existing_folder(place if place.is_dir() else place.parent)))
    if not place.is_dir():
        dialog.selectFile(place.name)
    return dialog


def existing_folder(wanted: Path) -> Path:
    """Where a dialog starts: the folder wanted, else the documents, else what every user has."""
    return next((each for each in (wanted, documents_folder()) if each.is_dir()), Path.home())


def _with_ending(file: Path, kind: str, kinds: Sequence[tuple[str, str]]) -> Path:
    endings = [pattern.removeprefix("*") for _words, patterns in kinds for pattern in patterns.split()]
    if not endings or file.suffix.lower() in endings:
        return file
    chosen = next((patterns for words, patterns in kinds if kind.startswith(words)), kinds[0][1])
    # The system has asked about replacing another name than this one.
    return free_file(file.with_name(file.name.rstrip(" .") + chosen.split()[0].removeprefix("*")))


def _folder() -> str:
    return str(existing_folder(Path(_last_folder.get("last", documents_folder()))))


def _remembered(chosen: str) -> Path | None:
    if not chosen:
        return None
    _last_folder["last"] = str(Path(chosen).parent)
    return Path(chosen)
