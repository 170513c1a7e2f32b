"""Define the commands that print a meeting's convocations, attendance sheet and minutes."""

from __future__ import annotations

from argparse import Namespace

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo, echo_error
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.hookspecs.cli import Subparsers


class MinutesAlreadyStartedError(UserError):
    """Raised when a generated draft would overwrite existing minutes."""


def add_document_commands(commands: Subparsers) -> None:
    """Register the ``convocations``, ``attendance-sheet`` and ``minutes`` commands."""
    convocations = add_command(
        commands, "convocations", write_convocations_pdf, _("print the convocations of a meeting")
    )
    convocations.add_argument("--preview", action="store_true", help=_("print without recording them as issued"))
    attendance_parser = add_command(
        commands, "attendance-sheet", print_attendance_sheet, _("print the attendance sheet of a meeting")
    )
    minutes = add_command(commands, "minutes", print_minutes, _("print the minutes of a meeting"))
    minutes.add_argument(
        "--draft", action="store_true", help=_("first draft the minutes from the recorded information")
    )
    for parser in (convocations, attendance_parser, minutes):
        parser.add_argument("reference", metavar="REF")
        parser.add_argument("target", metavar="TARGET.pdf|docx" if parser is minutes else "TARGET.pdf")


def write_convocations_pdf(context: CommandContext, arguments: Namespace) -> None:
    """Write a meeting's convocations as a PDF and, unless previewing, record them as issued."""
    from secretariat.features.meetings.convocation_printing import print_convocations

    target = check_document_path(arguments.target, ending=".pdf")
    printed = print_convocations(
        context.app, arguments.reference, target, record=not arguments.preview, progress=ConsoleProgress()
    )
    echo(ngettext("{count} convocation: {file}", "{count} convocations: {file}", printed.count, file=target))
    for name, reason in printed.left_out:
        echo_error(_("Not printed: {name} ({reason})", name=name, reason=reason))


def print_attendance_sheet(context: CommandContext, arguments: Namespace) -> None:
    """Write a meeting's attendance sheet as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    pages = context.app.print_attendance_sheet(arguments.reference, target, progress=ConsoleProgress())
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def print_minutes(context: CommandContext, arguments: Namespace) -> None:
    """Write a meeting's minutes as a PDF or a Word document, generating their text first with ``--draft``."""
    is_word = arguments.target.lower().endswith(".docx")
    target = check_document_path(arguments.target, ending=".docx" if is_word else ".pdf")

    if arguments.draft:
        _write_draft(context, context.app.meetings.find(arguments.reference))

    if is_word:
        context.app.minute_book.export_minutes_docx(context.app.meetings.find(arguments.reference), target)
        echo(_("“{name}” saved", name=target))
        return

    pages = context.app.print_minutes(arguments.reference, target, progress=ConsoleProgress())
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def _write_draft(context: CommandContext, meeting_id: int) -> None:
    """Generate the minutes from the meeting's records, and report what they lack.

    Raises ``MinutesAlreadyStartedError`` if the minutes already have a text.
    """
    minutes = context.app.meetings.minutes(meeting_id)
    if minutes.body.strip():
        raise MinutesAlreadyStartedError(
            N_("The minutes of this meeting have already been started. Print them without --draft.")
        )

    context.app.minutes.begin_minutes(meeting_id)
    for message, values in context.app.minutes.missing_content(meeting_id):
        echo_error(_("The minutes are incomplete. Missing: {what}.", what=_(message, **values)))
