"""Define the ``headcounts`` commands: list, note, import and correct."""

from __future__ import annotations

import re
from argparse import Namespace
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.column_option import add_map_hint, add_map_option, parse_map_option
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json_rows, echo_table
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_money
from secretariat.features.dues.commands import AdjustDuesToHeadcounts, RecordHeadcounts
from secretariat.features.dues.rules.headcount_corrections import HeadcountOutcome
from secretariat.features.members.cli import find_member_id
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.dues.rows.headcounts import DueHeadcountRow

_HEADCOUNT_PATTERN = re.compile(r"(?P<member>.+)=(?P<count>[0-9]{1,7})")


def add_commands(commands: Subparsers) -> None:
    """Register the ``headcounts`` subcommands."""
    counts = add_command_group(commands, "headcounts", _("manage declared headcounts and correct the dues"))
    add_command(
        counts, "list", list_headcounts, _("list the declared headcounts and their effect on dues"), has_json=True
    )

    note_parser = add_command(
        counts, "note", record_headcounts, _("record headcounts without changing the dues"), has_json=True
    )
    note_parser.add_argument("answers", nargs="+", metavar=_("MEMBER=NUMBER"))

    import_parser = add_command(
        counts, "import", import_headcounts, _("import headcounts from a spreadsheet"), has_json=True
    )
    import_parser.add_argument("source", metavar="SOURCE")
    add_map_option(import_parser, "name, number, headcount")

    add_command(counts, "correct", correct_dues, _("correct all dues whose bracket changes"), has_json=True)


def list_headcounts(context: CommandContext, arguments: Namespace) -> None:
    """Print the headcounts that members declared and their effect on dues."""
    detail = context.app.dues.headcount_detail()
    _echo_headcounts(detail.rows, detail.currency, arguments)


def record_headcounts(context: CommandContext, arguments: Namespace) -> None:
    """Record headcounts given as MEMBER=NUMBER, without changing any due. Raises ``UserError`` for any other text."""
    counts = {}
    for spec in arguments.answers:
        if (match := _HEADCOUNT_PATTERN.fullmatch(spec)) is None:
            raise UserError(
                N_("“{text}” is not valid. Enter the member’s number and its headcount, for example 0042=19."),
                text=spec,
            )
        counts[find_member_id(context.app, match["member"])] = int(match["count"])
    _save_and_echo(context, RecordHeadcounts(counts=counts), arguments)


def import_headcounts(context: CommandContext, arguments: Namespace) -> None:
    """Import headcounts from a spreadsheet. Ambiguous rows are reported and skipped.

    Raises ``UnclearColumnsError`` if the columns must be named with ``--map``.
    """
    from secretariat.importing.proposal import UnclearColumnsError

    column_mapping = parse_map_option(arguments.mapping)
    try:
        answers = context.app.dues.read_headcount_file(Path(arguments.source), ConsoleProgress(), column_mapping)
    except UnclearColumnsError as error:
        raise add_map_hint(error) from error

    _save_and_echo(context, RecordHeadcounts(counts=answers.counts), arguments)
    if answers.warnings:
        echo_error(answers.format_report())
    elif not arguments.json:
        echo(answers.format_report())


def _save_and_echo(context: CommandContext, headcounts: RecordHeadcounts, arguments: Namespace) -> None:
    context.app.dues.record_headcounts(headcounts)
    detail = context.app.dues.headcount_detail()
    _echo_headcounts([row for row in detail.rows if row.id in headcounts.counts], detail.currency, arguments)


def correct_dues(context: CommandContext, arguments: Namespace) -> None:
    """Correct, in one step, the dues whose bracket changes with the declared headcounts.

    Raises ``UserError`` if there is none.
    """
    detail = context.app.dues.headcount_detail()
    if not detail.to_correct:
        raise UserError(N_("No dues to correct"))

    context.app.dues.correct_calls(
        AdjustDuesToHeadcounts(changes={row.due_id: row.change for row in detail.to_correct})
    )
    _echo_headcounts(
        [replace(row, outcome=HeadcountOutcome.CORRECTED) for row in detail.to_correct], detail.currency, arguments
    )


def _echo_headcounts(rows: Sequence[DueHeadcountRow], currency_code: str, arguments: Namespace) -> None:
    if arguments.json:
        echo_json_rows(rows, "number name known declared former_bracket bracket price change outcome")
        return

    echo_table(
        (
            _("No."),
            _("Member"),
            pgettext("headcount", "Known"),
            pgettext("headcount", "Declared"),
            _("Difference"),
            _("Effect on dues"),
        ),
        [
            (
                row.number,
                row.name,
                row.known,
                row.declared,
                format_money(row.change, currency_code) if row.change else "",
                _(row.outcome.label),
            )
            for row in rows
        ],
    )
