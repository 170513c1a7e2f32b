"""Build the errors for the workbooks that cannot be read."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.i18n import N_
from secretariat.formats.table_types import UnreadableFileError


def build_unknown_worksheet_error(worksheet: str, names: Iterable[str]) -> UnreadableFileError:
    """Build the error for a worksheet name that the workbook does not have."""
    return UnreadableFileError(
        N_("There is no sheet “{sheet}” in this workbook: choose among {names}."),
        sheet=worksheet,
        names=", ".join(names),
    )


def build_locked_workbook_error() -> UnreadableFileError:
    """Build the error for a password-protected workbook."""
    return UnreadableFileError(
        N_("This workbook is protected by a password: open it, remove the password, save it, then import it again.")
    )


def build_text_document_error() -> UnreadableFileError:
    """Build the error for a text document given where a table is expected."""
    return UnreadableFileError(
        N_("This is a text document, not a table: copy its table into a spreadsheet and save that.")
    )


def build_damaged_workbook_error() -> UnreadableFileError:
    return UnreadableFileError(
        N_("This workbook is damaged or incomplete: open it in your spreadsheet program and save it again.")
    )
