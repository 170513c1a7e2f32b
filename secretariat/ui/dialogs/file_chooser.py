"""Provide open and save dialogs that never read the files that they list."""

from __future__ import annotations

import sys
from collections.abc import Sequence
from pathlib import Path

from PySide6.QtCore import QFileInfo
from PySide6.QtGui import QAbstractFileIconProvider, QIcon
from PySide6.QtWidgets import QApplication, QFileDialog, QStyle, QWidget

from secretariat.core.file_names import find_unused_path, safe_file_name, with_safe_name
from secretariat.core.i18n import _
from secretariat.core.resources import resource_path
from secretariat.core.user_dirs import documents_folder

_last_folder: Path | None = None  # that of the last file chosen


class NameOnlyIconProvider(QAbstractFileIconProvider):
    """Provide file icons and types from names alone.

    Qt's provider reads the start of each file. On Linux and macOS that releases this process's locks on the open
    database, and another program may then delete its write-ahead log.
    """

    def __init__(self) -> None:
        super().__init__()
        style = QApplication.style()
        # Created here, because Qt requests them from another thread.
        self._folder = style.standardIcon(QStyle.StandardPixmap.SP_DirIcon)
        self._file = style.standardIcon(QStyle.StandardPixmap.SP_FileIcon)

    def icon(self, subject: QFileInfo | QAbstractFileIconProvider.IconType) -> QIcon:
        """Return the generic icon for a ``QFileInfo`` or an ``IconType``, without reading the file."""
        if isinstance(subject, QFileInfo):
            return self._folder if subject.isDir() else self._file
        return self._file if subject is QAbstractFileIconProvider.IconType.File else self._folder

    def type(self, info: QFileInfo) -> str:
        return _("Folder") if info.isDir() else info.suffix().upper()


def ask_open_file(parent: QWidget | None, title: str, file_types: Sequence[tuple[str, str]] = ()) -> Path | None:
    """Ask for a file to open; None if cancelled.

    ``file_types`` holds (description, patterns such as ``*.csv *.xlsx``) pairs.
    """
    chosen, _name_filter = choose_path(parent, title, _get_last_folder(), file_types, QFileDialog.FileMode.ExistingFile)
    return _remember_folder(chosen)


def ask_save_file(
    parent: QWidget | None,
    title: str,
    name: str,
    file_types: Sequence[tuple[str, str]] = (),
    folder: Path | None = None,
) -> Path | None:
    """Ask for a file to save to, starting in ``folder`` or else in the last one used; None if cancelled.

    The name is made valid on all systems. If it has none of the listed extensions, that of the chosen file type is
    added.
    """
    start = str(Path(folder or _get_last_folder()) / safe_file_name(name))
    chosen, name_filter = choose_path(parent, title, start, file_types, QFileDialog.FileMode.AnyFile)
    path = _remember_folder(chosen)
    return with_safe_name(_ensure_extension(path, name_filter, file_types)) if path is not None else None


def ask_folder(parent: QWidget | None, title: str) -> Path | None:
    """Ask for a folder to write into; None if cancelled."""
    chosen, _name_filter = choose_path(parent, title, _get_last_folder(), (), QFileDialog.FileMode.Directory)
    return Path(chosen) if chosen else None


def choose_path(
    parent: QWidget | None, title: str, start: str, file_types: Sequence[tuple[str, str]], mode: QFileDialog.FileMode
) -> tuple[str, str]:
    """Run a file dialog and return (path, selected name filter), both empty if cancelled.

    ``start`` is a folder or a proposed file.
    """
    dialog = build_file_dialog(parent, title, start, file_types, mode)
    try:
        if not dialog.exec():
            return "", ""
        return (dialog.selectedFiles() or [""])[0], dialog.selectedNameFilter()
    finally:
        dialog.deleteLater()


def build_file_dialog(
    parent: QWidget | None, title: str, start: str, file_types: Sequence[tuple[str, str]], mode: QFileDialog.FileMode
) -> QFileDialog:
    """Build a file dialog without showing it.

    It is native except on Linux, where the native dialog reads files within this process.
    """
    # Qt lists the first folder before the icon provider can be set, so start in one without a database.
    dialog = QFileDialog(parent or QApplication.activeWindow(), title, str(resource_path("theme")))
    if sys.platform.startswith("linux"):
        dialog.setOption(QFileDialog.Option.DontUseNativeDialog)
    # Qt's own translations leave these two labels in English.
    dialog.setLabelText(QFileDialog.DialogLabel.LookIn, _("Folder:"))
    dialog.setLabelText(QFileDialog.DialogLabel.FileType, _("Kind:"))

    icons = NameOnlyIconProvider()
    dialog.setIconProvider(icons)
    dialog.destroyed.connect(lambda _dialog=None, provider=icons: None)  # Qt does not keep the provider alive

    dialog.setFileMode(mode)
    if mode is QFileDialog.FileMode.AnyFile:
        dialog.setAcceptMode(QFileDialog.AcceptMode.AcceptSave)
    if mode is QFileDialog.FileMode.Directory:
        dialog.setOption(QFileDialog.Option.ShowDirsOnly)
    elif file_types:
        dialog.setNameFilters([f"{description} ({patterns})" for description, patterns in file_types])

    start_path = Path(start)
    dialog.setDirectory(str(find_start_folder(start_path if start_path.is_dir() else start_path.parent)))
    if not start_path.is_dir():
        dialog.selectFile(start_path.name)
    return dialog


def find_start_folder(preferred: Path) -> Path:
    """Return ``preferred`` if that folder exists, else the documents folder, else the home folder."""
    return next((folder for folder in (preferred, documents_folder()) if folder.is_dir()), Path.home())


def _ensure_extension(file: Path, name_filter: str, file_types: Sequence[tuple[str, str]]) -> Path:
    extensions = [pattern.removeprefix("*") for _description, patterns in file_types for pattern in patterns.split()]
    if not extensions or file.suffix.lower() in extensions:
        return file

    selected = (patterns for description, patterns in file_types if name_filter.startswith(description))
    _description, default_patterns = file_types[0]
    first_pattern = next(selected, default_patterns).split()[0]

    # The overwrite confirmation was for a different name, so pick an unused one.
    return find_unused_path(file.with_name(file.name.rstrip(" .") + first_pattern.removeprefix("*")))


def _get_last_folder() -> str:
    return str(find_start_folder(_last_folder or documents_folder()))


def _remember_folder(chosen: str) -> Path | None:
    global _last_folder
    if not chosen:
        return None
    _last_folder = Path(chosen).parent
    return Path(chosen)
