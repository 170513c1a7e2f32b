"""Define the ``events import`` command."""

from __future__ import annotations

import argparse
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.cli.arguments import parse_positive_int
from secretariat.cli.column_option import add_encoding_option, add_map_hint, add_map_option, parse_map_option
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_error, echo_json, echo_table
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_money
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.events.commands.tickets import ParticipantFile
    from secretariat.features.events.rules.participant_import.plan_types import (
        ParticipantImportPlan,
        ParticipantImportStep,
    )


def add_import_command(events: Subparsers) -> None:
    """Register ``import`` under ``events``."""
    parser = add_command(
        events, "import", import_participants, _("register the people listed in a file or a text"), has_json=True
    )
    parser.add_argument(
        "event", type=parse_positive_int, metavar="NUMBER", help=_("the event’s number in “events list”")
    )

    source = parser.add_mutually_exclusive_group(required=True)
    source_help = _("a file from HelloAsso, Eventbrite, a form or a spreadsheet")
    source.add_argument("source", nargs="?", metavar="FILE", help=source_help)
    source.add_argument("--text", help=_("a list of names and e-mail addresses"))

    parser.add_argument("--dry-run", action="store_true", help=_("show the result without saving anything"))
    answer_help = _("what an unknown value means, as in “Maybe=declined”; may be repeated")
    parser.add_argument("--value", action="append", default=[], metavar="N:VALUE=…", help=answer_help)
    add_encoding_option(parser)
    add_map_option(
        parser, "name, last_name, first_name, organisation, email, attends, status, quantity, companions, paid"
    )


def import_participants(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Register an event's participants from a file or text.

    Lines that need a choice by the user are reported and skipped.

    Raises ``UserError`` if the list holds no name.
    """
    from secretariat.features.events.commands.tickets import ImportParticipants
    from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
    from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAnswers
    from secretariat.features.events.text import format_import_warnings
    from secretariat.importing.left_out import format_left_out
    from secretariat.importing.values import parse_value_answers

    tickets = context.app.tickets
    file = None
    if arguments.source:
        file = _apply_columns(
            tickets.read_participant_file(Path(arguments.source), encoding=arguments.encoding), arguments.mapping
        )
    request = ImportParticipants(event_id=arguments.event, file=file, text=arguments.text or "")

    preview = tickets.preview_import(request)
    if preview.context.questions:
        request = replace(request, values=parse_value_answers(preview.context.questions, arguments.value))
        preview = tickets.preview_import(request)
    if not preview.context.lines:
        raise UserError(N_("No name was found in this list. Write one name per line."))
    if warnings := format_import_warnings(preview):
        echo_error(warnings)

    if arguments.dry_run:
        plan = plan_participant_import(preview.context, ParticipantImportAnswers())
        promoted_names = []
    else:
        result = tickets.import_participants(request)
        plan = result.plan
        promoted_names = [participant.name for participant in result.promoted]

    for text in format_left_out(plan.left_out, preview.currency, is_complete=True):
        echo_error(text)

    if arguments.json:
        lines = [_serialize_step(step) for step in plan.steps]
        left_out = [{"line": amount.line, "name": amount.name, "amount": amount.amount} for amount in plan.left_out]
        echo_json({"lines": lines, "left_out": left_out, "promoted": promoted_names, "is_dry_run": arguments.dry_run})
    else:
        _print_import_steps(context, plan, preview.currency)
        _print_import_summary(plan, promoted_names, is_dry_run=arguments.dry_run)


def _print_import_steps(context: CommandContext, plan: ParticipantImportPlan, currency: str) -> None:
    from secretariat.features.events.rules.participant_import import planned_action_labels

    headers = (
        _("Person"),
        _("Organisation") if context.app.member_kind.has_organisations else "",
        _("Recognised by"),
        _("Price"),
        _("What will be done"),
    )

    rows = []
    for step in plan.steps:
        action = planned_action_labels.format_step_action(step, currency)
        if step.is_left_unticked:
            hint = _("to be ticked in the window")
            action += f" ({hint})"
        firm = planned_action_labels.format_step_firm(step)
        reason = planned_action_labels.format_match_reason(step)
        rows.append((step.name, firm, reason, _format_step_price(step, currency), action))
    echo_table(headers, rows)


def _format_step_price(step: ParticipantImportStep, currency: str) -> str:
    if step.registration and step.registration.price:
        return format_money(step.registration.price, currency)
    return ""


def _print_import_summary(plan: ParticipantImportPlan, promoted_names: list[str], *, is_dry_run: bool) -> None:
    from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAction

    if since := plan.unchanged_since:
        echo(_("Nothing new since {day}", day=format_date(since)))
    elif not is_dry_run:
        echo(ngettext("{count} line recorded.", "{count} lines recorded.", len(plan.ticked)))

    if count := plan.count(ParticipantImportAction.CHOOSE):
        echo(
            ngettext(
                "{count} line that needs a choice is not imported.",
                "{count} lines that need a choice are not imported.",
                count,
            )
        )

    if promoted_names:
        names = ", ".join(promoted_names)
        echo(ngettext("The place goes to {names}", "The places go to {names}", len(promoted_names), names=names))


def _apply_columns(file: ParticipantFile, options: list[str]) -> ParticipantFile:
    """Apply the ``--map`` options. Raises ``UserError`` if a column is missing or still in doubt."""
    from secretariat.features.events.rules.participant_import.columns import IDENTIFYING_COLUMNS
    from secretariat.features.events.rules.participant_import.fields import PARTICIPANT_FIELDS, ParticipantColumn
    from secretariat.importing.fields import ColumnMatch
    from secretariat.importing.proposal import ColumnProposal, UnclearColumnsError

    matches = [ColumnMatch(role.value, is_sure=index not in file.doubtful) for index, role in enumerate(file.roles)]
    proposal = ColumnProposal(file.table.headers, (), PARTICIPANT_FIELDS, matches).point_at(parse_map_option(options))
    try:
        roles = tuple(map(ParticipantColumn, proposal.require(sure=file.roles)))
    except UnclearColumnsError as error:
        raise add_map_hint(error) from None

    if IDENTIFYING_COLUMNS.isdisjoint(roles) or not (file.has_known_headers or options):
        message = N_("“{file}” has no column of names. Rename a column “Name” or “E-mail”.")
        raise add_map_hint(UserError(message, file=file.name))
    return replace(file, roles=roles)


def _serialize_step(step: ParticipantImportStep) -> dict[str, Any]:
    person = step.participant
    registration = step.registration
    return {
        "line": step.line.number or None,
        "name": step.name,
        "person_id": person.person_id if person else None,
        "organisation": person.organisation_name if person else step.line.organisation,
        "recognised_by": step.reason,
        "answer": step.line.status,
        "deed": step.action,
        "is_done": step.is_ticked,
        "price": registration.price if registration else None,
        "paid": registration.paid if registration else None,
    }
