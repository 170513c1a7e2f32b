"""Define the commands that print a meeting's convocations, attendance sheet and minutes."""

from __future__ import annotations

from argparse import Namespace

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo, echo_error
from secretariat.core.i18n import _, ngettext
from secretariat.hookspecs.cli import Subparsers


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
    for name in printed.without_street:
        echo_error(_("The address of {name} has no street. Check it before posting.", name=name))


def print_attendance_sheet(context: CommandContext, arguments: Namespace) -> None:
    """Write a meeting's attendance sheet as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    pages = context.app.print_attendance_sheet(arguments.reference, target, progress=ConsoleProgress())
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def print_minutes(context: CommandContext, arguments: Namespace) -> None:
    """Write a meeting's minutes as a PDF or a Word document, and list what they lack."""
    is_word = arguments.target.lower().endswith(".docx")
    target = check_document_path(arguments.target, ending=".docx" if is_word else ".pdf")

    for issue in context.app.minutes.page(context.app.meetings.find(arguments.reference)).issues:
        echo_error(issue.text)

    if is_word:
        context.app.minute_book.export_minutes_docx(context.app.meetings.find(arguments.reference), target)
        echo(_("“{name}” saved", name=target))
        return

    pages = context.app.print_minutes(arguments.reference, target, progress=ConsoleProgress())
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))
