"""Provide the ZIP archive of « Tout exporter », and the hooks through which features fill it."""

from __future__ import annotations

import logging
import re
import stat
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime, time
from pathlib import Path
from typing import Any, TypeVar
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import TextChoices, _
from secretariat.core.locale_formatting import format_time
from secretariat.core.progress import Progress
from secretariat.core.registry import Hook
from secretariat.db.attachments import attachment
from secretariat.db.personal_data import Attribute, get_mapped_column
from secretariat.db.pictures import list_picture_digests
from secretariat.db.store import Store
from secretariat.features.association.queries import load_time_zone
from secretariat.formats.table_writer import Value, write_table
from secretariat.formats.workbook_writer import CELL_LIMIT

logger = logging.getLogger(__name__)

R = TypeVar("R")

ArchivePath = tuple[str, ...]
"""The folders of a file, then its name. Each may be any text: the archive makes it safe."""

# Windows' Explorer cannot extract a path of over 260 characters, the destination included.
_MAX_FOLDER_LENGTH = 50
_MAX_STEM_LENGTH = 70
_EXTENSION = re.compile(r"\.\w{1,12}$")
_FILE_ATTRIBUTES = (stat.S_IFREG | 0o644) << 16  # a ZIP entry keeps its Unix mode in the high 16 bits


class ExportArchive:
    """Add lists and documents to an open ZIP file, under unique names that are valid on every system.

    Every ``add`` method may raise ``OperationCancelledError`` or a disk error.

    Attributes:
        session: The read-only session that all features share, so that their lists agree.
        store: For the services that already write a document.
        progress: To pass to a slow writer. It carries the cancellation, and does not move the user's bar.
        warnings: One translated sentence for each thing that could not be exported.
    """

    def __init__(
        self, store: Store, session: Session, zip_file: ZipFile, work_folder: Path, on_progress: Callable[[str], None]
    ) -> None:
        self.store = store
        self.session = session
        self.progress = Progress()
        self.warnings: list[str] = []

        self._zone = ZoneInfo(load_time_zone(session))
        self.now = store.clock.now()
        self.today = self.now.astimezone(self._zone).date()

        self._zip_file = zip_file
        self._work_folder = work_folder
        self._on_progress = on_progress
        self._used_names: set[str] = set()

    def add_file(self, path: ArchivePath, content: bytes) -> None:
        """Add a file. A name that is taken, whatever its case, becomes « name (2) »."""
        self.report_progress(path[0])
        local_time = self.now.astimezone(self._zone)
        entry = ZipInfo(self._reserve_name(path), date_time=local_time.timetuple()[:6])
        entry.external_attr = _FILE_ATTRIBUTES
        self._zip_file.writestr(entry, content, ZIP_DEFLATED)

    def add_attachment(self, path: ArchivePath, digest: str | None, *, adds_extension: bool = False) -> None:
        """Add a stored file unchanged, or a warning if it is missing. Do nothing without a digest.

        With ``adds_extension``, the path takes the extension under which the file was stored.
        """
        if not digest:
            return

        query = select(attachment.c.file_name, attachment.c.content).where(attachment.c.digest == digest)
        stored = self.session.execute(query).first()
        if stored is None:
            self.report_missing(path, _("This document is no longer in the file. Add it again."))
            return

        if adds_extension:
            path = (*path[:-1], path[-1] + _find_extension(stored.file_name))
        self.add_file(path, bytes(stored.content))

    def add_pictures(self, folder: ArchivePath, markdown: str) -> None:
        """Add the pictures that a text shows."""
        for digest in list_picture_digests(markdown):
            self.add_attachment((*folder, _("Picture")), digest, adds_extension=True)

    def add_document(self, path: ArchivePath, write: Callable[[Path], R]) -> R | None:
        """Add the file that ``write`` creates at the path that it receives, and return its result.

        If ``write`` refuses, add a warning and return None: one document must not hold back all the others.
        """
        file = self._work_folder / f"document{_find_extension(path[-1])}"
        try:
            result = write(file)
        except (UserError, NotFoundError) as error:
            logger.info("document left out of the export", exc_info=True)
            self.report_missing(path, str(error))
            return None

        self.add_file(path, file.read_bytes())
        file.unlink()
        return result

    def add_rows(self, path: ArchivePath, rows: Iterable[R], columns: Mapping[str, Callable[[R], object]]) -> None:
        """Add a workbook, unless there are no rows. Empty columns are left out.

        Args:
            path: Without an extension.
            columns: The getter of each cell, by untranslated header.
        """
        self._add_table(path, columns, ([get(row) for get in columns.values()] for row in rows))

    def add_records(self, path: ArchivePath, columns: Mapping[str, Attribute], *where: ColumnElement[bool]) -> None:
        """Add a workbook of stored columns, as ``add_rows`` does, in the order of entry.

        A foreign key shows the name or the title of its target. With columns of several tables, ``where`` joins them.
        """
        model = next(iter(columns.values())).class_
        query = select(*map(_select_readable_value, columns.values())).select_from(model)
        self._add_table(path, columns, self.session.execute(query.where(*where).order_by(model.id)))

    def report_progress(self, folder: str) -> None:
        """Show which folder is being filled. Raises ``OperationCancelledError`` if the user stopped the export."""
        self._on_progress(folder)

    def report_missing(self, path: ArchivePath, reason: str) -> None:
        """Warn that a file is not in the archive, for a translated reason."""
        self.warnings.append(_("“{name}” was not exported. {reason}", name=" / ".join(path), reason=reason))

    def _add_table(self, path: ArchivePath, headers: Iterable[str], rows: Iterable[Iterable[object]]) -> None:
        cells = [[self._convert_to_cell(value) for value in row] for row in rows]
        if not cells:
            return

        titles_by_index = {}
        for index, header in enumerate(headers):
            if any(row[index] not in (None, "") for row in cells):
                titles_by_index[index] = _(header)
        titles = list(titles_by_index.values())
        cells = [[row[index] for index in titles_by_index] for row in cells]

        # Both formats store a text as a text, never as a formula, but only OpenDocument holds any length.
        is_too_long = any(isinstance(cell, str) and len(cell) > CELL_LIMIT for row in cells for cell in row)
        extension = ".ods" if is_too_long else ".xlsx"
        self.add_document(
            (*path[:-1], path[-1] + extension),
            lambda file: write_table(file, titles, cells, title=path[-1], progress=self.progress),
        )

    def _convert_to_cell(self, value: Any) -> Value:
        if isinstance(value, TextChoices):
            return _(value.label)
        if isinstance(value, time):
            return format_time(value)
        if isinstance(value, datetime) and value.tzinfo is not None:
            return value.astimezone(self._zone).replace(tzinfo=None)
        cell: Value = value
        return cell

    def _reserve_name(self, path: ArchivePath) -> str:
        folders = [_shorten(folder, _MAX_FOLDER_LENGTH) for folder in path[:-1]]
        file_name = safe_file_name(path[-1])
        extension = _find_extension(file_name)
        stem = "/".join([*folders, _shorten(file_name.removesuffix(extension), _MAX_STEM_LENGTH)])

        name = stem + extension
        number = 1
        while name.casefold() in self._used_names:
            number += 1
            name = f"{stem} ({number}){extension}"
        self._used_names.add(name.casefold())
        return name


def _find_extension(name: str) -> str:
    match = _EXTENSION.search(name)
    return match[0] if match else ""


def _shorten(name: str, length: int) -> str:
    """Cut a name to a length, between two words unless that would lose half of it, and make it safe."""
    if len(name) > length:
        whole_words = name[: length + 1].rpartition(" ")[0]
        name = whole_words if len(whole_words) > length // 2 else name[:length]
    return safe_file_name(name)


def _select_readable_value(attribute: Attribute) -> ColumnElement[Any]:
    column = get_mapped_column(attribute)
    if not column.foreign_keys:
        return column

    (key,) = column.foreign_keys
    target = key.column.table.alias()
    label = target.c.name if "name" in target.c else target.c.title
    return select(label).where(target.c.id == column).scalar_subquery()


FULL_EXPORT: Hook[Callable[[ExportArchive], None]] = Hook("full_export")
"""Add a feature's lists and files, even if it is switched off. It runs in French, and must not write to the store."""

NOT_EXPORTED: Hook[str] = Hook("full_export")
"""Say, for developers, why a feature that has tables adds nothing to the export."""
