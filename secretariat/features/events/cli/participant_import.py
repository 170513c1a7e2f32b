"""Define ``events import``, which registers participants from a ticketing export, spreadsheet or text."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, add_command, parse_positive_int
from secretariat.cli.console import echo, echo_error, echo_json, echo_table
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_money

if TYPE_CHECKING:
    from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportStep


def add_import_command(events: Any) -> None:
    """Register ``import`` under ``events``."""
    parser = add_command(
        events, "import", import_participants, _("register the people of a file or of a text"), has_json=True
    )
    parser.add_argument(
        "event", type=parse_positive_int, metavar="NUMBER", help=_("the event, as “events list” numbers it")
    )
    source = parser.add_mutually_exclusive_group(required=True)
    source_help = _("from HelloAsso, Eventbrite, a form, a spreadsheet")
    source.add_argument("source", nargs="?", metavar="FILE", help=source_help)
    source.add_argument("--text", help=_("names and e-mails, as they would be pasted"))
    parser.add_argument("--dry-run", action="store_true", help=_("say what would be made, and make nothing"))


def import_participants(context: CommandContext, arguments: Any) -> None:
    """Register an event's participants from a file or text.

    Lines that need a choice by the user are reported and skipped.
    """
    from secretariat.features.events.commands.tickets_and_participant_import import ImportParticipants
    from secretariat.features.events.letter_templates import format_wrong_event_warning
    from secretariat.features.events.rules.participant_import import planned_action_labels
    from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import
    from secretariat.features.events.rules.participant_import.plan_types import (
        ParticipantImportAction,
        ParticipantImportAnswers,
    )

    tickets = context.app.tickets
    file = tickets.read_participant_file(Path(arguments.source)) if arguments.source else None
    if file is not None and not file.has_known_headers:
        raise UserError(N_("No column of “{file}” says who comes: call one “Name” or “E-mail”."), file=file.name)
    request = ImportParticipants(event_id=arguments.event, file=file, text=arguments.text or "")
    preview = tickets.preview_import(request)
    if not preview.context.lines:
        raise UserError(N_("Nobody is named in this list: one name a line is enough."))
    if doubt := format_wrong_event_warning(preview):
        echo_error(doubt)
    result = None if arguments.dry_run else tickets.import_participants(request)
    planned, promoted = (
        (result.plan, result.promoted)
        if result
        else (plan_participant_import(preview.context, ParticipantImportAnswers()), ())
    )
    if arguments.json:
        lines = [_serialize_step(step) for step in planned.steps]
        echo_json(
            {
                "lines": lines,
                "promoted": [participant.name for participant in promoted],
                "is_dry_run": arguments.dry_run,
            }
        )
        return
    echo_table(
        (_("Person"), _("Organisation"), _("Recognised by"), _("Price"), _("What will be done")),
        [
            (
                step.name,
                planned_action_labels.format_step_firm(step),
                planned_action_labels.format_match_reason(step),
                format_money(step.registration.price, preview.currency)
                if step.registration and step.registration.price
                else "",
                planned_action_labels.format_step_action(step, preview.currency)
                + ("" if step.is_ticked == step.can_tick else f" ({_format_skipped_hint()})"),
            )
            for step in planned.steps
        ],
    )
    if since := planned.unchanged_since:
        echo(_("Nothing new since {day}", day=format_date(since)))
    elif result is not None:
        echo(ngettext("{count} line recorded.", "{count} lines recorded.", len(planned.ticked)))
    if count := planned.count(ParticipantImportAction.CHOOSE):
        echo(ngettext("{count} line to choose is not imported.", "{count} lines to choose are not imported.", count))
    if promoted:
        names = ", ".join(participant.name for participant in promoted)
        echo(ngettext("The place goes to {names}", "The places go to {names}", len(promoted), names=names))


def _format_skipped_hint() -> str:
    return _("to be ticked in the window")


def _serialize_step(step: ParticipantImportStep) -> dict[str, Any]:
    person, registration = step.participant, step.registration
    return {
        "line": step.line.number or None,
        "name": step.name,
        "person_id": person and person.person_id,
        "organisation": person.organisation_name if person else step.line.organisation,
        "recognised_by": step.reason,
        "deed": step.action,
        "is_done": step.is_ticked,
        "price": registration and registration.price,
        "paid": registration and registration.paid,
    }
