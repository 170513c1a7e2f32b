"""Define the ``register`` commands, which keep, print and verify the minute book."""

from __future__ import annotations

from argparse import Namespace
from pathlib import Path

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, CommandFailedError, add_command, add_command_group
from secretariat.cli.console import echo, echo_error, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.hookspecs.cli import Subparsers

_SHOWN_FINGERPRINT_LENGTH = 16
_DEPARTED_STAY = {"stay": True, "leave": False}


class ApprovalDayMissingError(UserError):
    """Raised when an approval is recorded without its day or its meeting."""


def add_minute_book_commands(commands: Subparsers) -> None:
    """Register the minute book subcommands under ``register``."""
    subcommands = add_command_group(commands, "register", _("manage the minute book"))
    add_command(
        subcommands,
        "list",
        list_minute_book,
        _("list the entries of the minute book with their fingerprints"),
        has_json=True,
    )
    print_parser = add_command(subcommands, "print", print_minute_book, _("print the minute book"))
    print_parser.add_argument("target", metavar="TARGET.pdf")

    finish_parser = add_command(
        subcommands, "finish", finish_minutes, _("finish minutes and add them to the minute book")
    )
    correct_parser = add_command(subcommands, "correct", correct_minutes, _("start a new version of finished minutes"))
    approve_parser = add_command(
        subcommands, "approve", approve_minutes, _("record a later approval, if the statutes ask for one")
    )
    pack_parser = add_command(
        subcommands, "pack", write_filing_pack, _("create the folder for the prefecture and the bank")
    )
    for parser in (finish_parser, approve_parser, correct_parser, pack_parser):
        parser.add_argument("reference", metavar="REF")
    for parser in (finish_parser, approve_parser):
        parser.add_argument("--on", default="", metavar=_("DATE"))
    finish_parser.add_argument("--place", default="", help=_("town where the minutes are written"))
    finish_parser.add_argument("--unsent", action="store_true", help=_("the unconfirmed convocations never left"))
    for parser in (finish_parser, pack_parser):
        parser.add_argument(
            "--departed", choices=list(_DEPARTED_STAY), help=_("whether officers who left the association stay")
        )
    approve_parser.add_argument("--by", default="", metavar="REF", help=_("meeting that approved the minutes"))
    pack_parser.add_argument("folder", metavar=_("FOLDER"))

    verify_parser = add_command(
        subcommands,
        "verify",
        verify_minute_book,
        _("verify the minute book and compare it with documents already sent"),
    )
    verify_parser.add_argument("papers", nargs="*", metavar=_("FILE"), help=_("a PDF or a saved e-mail"))
    verify_parser.add_argument(
        "--fingerprint", action="append", default=[], help=_("fingerprint printed on a document")
    )
    add_command(subcommands, "forget", forget_fingerprints, _("clear the fingerprints stored on this computer"))


def list_minute_book(context: CommandContext, arguments: Namespace) -> None:
    """Print the entries of the minute book with their fingerprints."""
    rows = context.app.minute_book.entries()
    if arguments.json:
        echo_json_rows(rows, "number kind reference title held_on sealed_at previous fingerprint printed pdf_digest")
        return

    echo_table(
        (_("Number"), _("Kind"), _("Reference"), _("Title"), _("Date"), _("Printed fingerprint")),
        [
            (
                row.number,
                _(row.kind.label),
                row.reference,
                row.title,
                format_short_date(row.held_on),
                row.printed[:_SHOWN_FINGERPRINT_LENGTH],
            )
            for row in rows
        ],
    )


def print_minute_book(context: CommandContext, arguments: Namespace) -> None:
    """Write the minute book as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    pages = context.app.minute_book.print_minute_book(target)
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def finish_minutes(context: CommandContext, arguments: Namespace) -> None:
    """Finish a meeting's minutes, and print their number and fingerprint."""
    app = context.app
    dated_on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else None
    document = app.minute_book.finish(
        app.meetings.find(arguments.reference),
        dated_on,
        place=arguments.place,
        leaves_unsent=arguments.unsent,
        departed_stay=_DEPARTED_STAY.get(arguments.departed),
    )

    echo(_("Minutes sealed as no. {number} in the minute book", number=document.number))
    echo(document.citation)


def correct_minutes(context: CommandContext, arguments: Namespace) -> None:
    """Make a meeting's finished minutes a draft again."""
    book = context.app.minute_book
    meeting_id = context.app.meetings.find(arguments.reference)
    book.correct(meeting_id)
    echo(_("This correction will be version {number}.", number=len(book.approval(meeting_id).documents) + 1))


def approve_minutes(context: CommandContext, arguments: Namespace) -> None:
    """Record that a meeting's finished minutes were approved.

    Raises ``ApprovalDayMissingError`` if neither ``--on`` nor ``--by`` is given.
    """
    app = context.app
    if not (arguments.on or arguments.by):
        raise ApprovalDayMissingError(N_("Give the approval date with --on, or the meeting with --by."))

    approved_on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else None
    approving_meeting_id = app.meetings.find(arguments.by) if arguments.by else None
    app.minute_book.approve(app.meetings.find(arguments.reference), approving_meeting_id, approved_on)
    echo(_("Minutes approved"))


def write_filing_pack(context: CommandContext, arguments: Namespace) -> None:
    """Write a meeting's documents for the prefecture and the bank to a folder, listing missing items."""
    minute_book = context.app.minute_book
    meeting_id = context.app.meetings.find(arguments.reference)
    pack = minute_book.build_filing_pack(meeting_id, departed_stay=_DEPARTED_STAY.get(arguments.departed))
    folder = minute_book.write_filing_pack(pack, Path(arguments.folder))
    for name, _content in pack.files:
        echo(str(folder / name))
    for sentence in pack.missing:
        echo(sentence)


def verify_minute_book(context: CommandContext, arguments: Namespace) -> None:
    """Check the minute book's hash chain, and compare it with the given files and fingerprints.

    Exits with code 1 if the chain is broken or a comparison fails.
    """
    result = context.app.minute_book.verify_against([*map(Path, arguments.papers), *arguments.fingerprint])
    for fault in result.faults:
        echo_error(fault)
    if result.faults:
        echo_error(result.advice)
        raise CommandFailedError

    echo(result.verdict)
    for check in result.evidence_checks:
        echo(check.text)
    echo(result.advice)


def forget_fingerprints(context: CommandContext, _arguments: Namespace) -> None:
    """Discard the minute book fingerprints that this workstation has remembered."""
    context.app.minute_book.reset_fingerprint_log()
    echo(_("Future checks will start from the current state of the file."))
