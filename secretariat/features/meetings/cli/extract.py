"""Define the ``extract`` command, which prints a certified extract of the minutes."""

from __future__ import annotations

import argparse

from secretariat.cli.arguments import check_document_path
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import ConsoleProgress, echo
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.text_normalization import normalize
from secretariat.features.meetings.cli.arguments import parse_resolution_numbers
from secretariat.features.meetings.minutes.documents.certified_extract import (
    ExtractPassage,
    format_plain_text,
    list_optional_paragraphs,
)
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes
from secretariat.hookspecs.cli import Subparsers


def add_extract_command(commands: Subparsers) -> None:
    """Register the ``extract`` command."""
    extract = add_command(commands, "extract", print_extract, _("print a certified extract of resolutions"))
    extract.add_argument("reference", metavar="REF")
    extract.add_argument("--resolutions", default=(), type=parse_resolution_numbers, metavar="1,3")
    extract.add_argument("--elections", action="store_true", help=_("include the elections of the meeting"))
    extract.add_argument(
        "--paragraph", action="append", default=[], metavar="WORDS", help=_("include the paragraph with these words")
    )
    extract.add_argument("target", metavar="TARGET.pdf")


def print_extract(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Write a certified extract of a meeting's resolutions as a PDF."""
    target = check_document_path(arguments.target, ending=".pdf")
    meeting_id = context.app.meetings.find(arguments.reference)
    minutes = context.app.minute_book.extract_choices(meeting_id)
    pages = context.app.minute_book.print_extract(
        meeting_id,
        arguments.resolutions,
        target,
        with_elections=arguments.elections,
        paragraphs=list({_find_paragraph(minutes, words) for words in arguments.paragraph}),
        progress=ConsoleProgress(),
    )
    echo(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def _find_paragraph(minutes: QuotableMinutes, words: str) -> ExtractPassage:
    passages = list_optional_paragraphs(minutes)
    matches = [passage for passage in passages if normalize(words) in normalize(format_plain_text(passage.text))]
    if len(matches) != 1:
        raise UserError(N_("“{words}” must be in exactly one optional paragraph of the minutes."), words=words)
    return matches[0]
