"""Write an export file in the background and offer to open it."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TypeVar

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, for_document
from secretariat.core.progress import Progress
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.open_external import open_file

T = TypeVar("T")


def get_spreadsheet_file_types() -> tuple[tuple[str, str], ...]:
    """Return the (description, pattern) file dialog filters for spreadsheet exports."""
    return (
        (_("Excel workbook"), "*.xlsx"),
        (_("OpenDocument spreadsheet"), "*.ods"),
        (_("CSV for Excel"), "*.csv"),
    )


def get_pdf_file_types() -> tuple[tuple[str, str], ...]:
    """Return the (description, pattern) file dialog filter for PDF files."""
    return ((_("PDF document"), "*.pdf"),)


def save_word_document(context: UiContext, owner: QWidget, name: str, write: Callable[[Path], object]) -> None:
    """Ask where to save « name.docx », call ``write`` after the pending changes, then offer to open the file."""
    title = _("Save for Word")
    target = context.ask_save(owner, title, f"{for_document(name)}.docx", ((_("Word document"), "*.docx"),))
    if target is not None:
        act(
            context,
            lambda _progress: write(target),
            title=title,
            on_done=lambda _result: notify_file_saved(context, owner, _("“{name}” saved", name=target.name), target),
            owner=owner,
        )


def write_file(
    context: UiContext,
    target: Path,
    work: Callable[[Progress], T],
    *,
    title: str,
    format_message: Callable[[T], str],
    owner: QObject,
) -> None:
    """Run ``work`` in the background to write ``target``, then show a notice that offers to open it.

    ``format_message`` builds the notice from the result of ``work``.
    """
    act(
        context,
        work,
        lane="files",
        title=title,
        on_done=lambda result: notify_file_saved(context, owner, format_message(result), target),
        owner=owner,
    )


def notify_file_saved(context: UiContext, owner: QObject, message: str, target: Path) -> None:
    """Show a notice that a file was saved, with an Open button.

    A PDF opens in the built-in preview, other files in the system's program.
    """
    from secretariat.ui.pdf_output import find_parent_window, open_pdf

    window = find_parent_window(owner)

    def open_target() -> None:
        if target.suffix.lower() == ".pdf":
            open_pdf(context, window, target)
        else:
            open_file(context, target)

    context.notify(message, action=_("Open"), on_action=open_target, written=target)
