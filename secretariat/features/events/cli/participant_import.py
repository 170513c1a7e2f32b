"""Define the ``events import`` command."""

from __future__ import annotations

import argparse
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.cli.arguments import parse_positive_int
from secretariat.cli.column_option import (
    add_encoding_option,
    add_figure_option,
    add_map_hint,
    add_map_option,
    parse_map_option,
)
from secretariat.cli.command_context import CommandContext, CommandFailedError, DoneInPartError, add_command
from secretariat.cli.console import echo, echo_error, echo_json, echo_table
from secretariat.cli.payment_options import (
    add_payment_options,
    iter_payment_notes,
    naming_refund_option,
    parse_payment_options,
)
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date, format_money, join_details
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.events.commands.tickets import ImportParticipants
    from secretariat.features.events.rows.participant_import import UnderstoodParticipants
    from secretariat.features.events.rules.participant_import.layout import ParticipantLayout
    from secretariat.features.events.rules.participant_import.plan_types import (
        ParticipantImportPlan,
        ParticipantImportStep,
    )
    from secretariat.features.events.service.tickets import TicketsService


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
    add_figure_option(parser)
    add_payment_options(parser)
    line_help = _("answer the question about a line, by the number of a choice, yes or no; may be repeated")
    parser.add_argument("--line", action="append", default=[], metavar="N=…", dest="lines", help=line_help)
    parser.add_argument("--again", action="store_true", help=_("also import the payments that seem to be recorded"))


@naming_refund_option()
def import_participants(context: CommandContext, arguments: argparse.Namespace) -> None:
    """Register an event's participants from a file or text.

    A question about a column saves nothing. One about a line leaves that line out, and raises ``DoneInPartError``.
    """
    from secretariat.features.events.commands.tickets import ImportParticipants
    from secretariat.features.events.rules.participant_import.plan_types import ParticipantImportAnswers
    from secretariat.features.events.text import format_import_losses, format_import_totals, format_import_warnings

    tickets = context.app.tickets
    file = None
    if arguments.source:
        file = tickets.read_participant_file(Path(arguments.source), encoding=arguments.encoding)
    request = ImportParticipants(
        event_id=arguments.event,
        file=file,
        text=arguments.text or "",
        answers=ParticipantImportAnswers(are_other_payments=arguments.again),
        payments=parse_payment_options(arguments, context.app.today),
    )
    understood = _answer_columns(tickets, tickets.understand_participants(request), arguments)
    preview = tickets.preview_import(_answer_lines(understood, arguments.lines, takes_proposals=context.consents))
    understood = preview.understood
    _check_answered(understood, preview.currency)

    plan = understood.plan
    promoted = preview.promoted
    if not arguments.dry_run:
        result = tickets.import_participants(understood.command)
        plan = result.plan
        promoted = result.promoted

    losses = format_import_losses(plan, preview.currency, is_complete=True)
    questions = _format_line_questions(plan, preview.currency)
    notes = iter_payment_notes(preview.payment_questions, arguments, preview.currency)
    for text in filter(None, (format_import_warnings(preview), *notes, *losses, *questions)):
        echo_error(text)

    promoted_names = [participant.name for participant in promoted]
    if arguments.json:
        lines = [_serialize_step(step) for step in plan.steps]
        left_out = [{"line": amount.line, "name": amount.name, "amount": amount.amount} for amount in plan.left_out]
        echo_json({"lines": lines, "left_out": left_out, "promoted": promoted_names, "is_dry_run": arguments.dry_run})
    else:
        _print_import_steps(context, plan, preview.currency)
        _print_figures(understood, preview.currency)
        _print_import_summary(plan, promoted_names, is_dry_run=arguments.dry_run)
        if totals := format_import_totals(preview):
            echo(totals)

    if plan.is_partial and not arguments.dry_run:
        raise DoneInPartError


def _answer_columns(
    tickets: TicketsService, understood: UnderstoodParticipants, arguments: argparse.Namespace
) -> UnderstoodParticipants:
    """Apply ``--map``, ``--figure`` and ``--value``, each of which may raise questions for the next."""
    from secretariat.importing.figure_columns import parse_figure_answers
    from secretariat.importing.values import parse_value_answers

    def add_columns(before: UnderstoodParticipants, columns: dict[int, str]) -> UnderstoodParticipants:
        command = replace(before.command, columns={**before.command.columns, **columns})
        return tickets.understand_participants(command) if columns else before

    if understood.layout is not None:
        name = arguments.source or _("Pasted text")
        understood = add_columns(understood, _parse_columns(understood.layout, Path(name).name, arguments.mapping))
    understood = add_columns(understood, parse_figure_answers(understood.figures, arguments.figures))

    values = dict(understood.command.values)
    for question in understood.questions:
        with suppress(UserError):  # the open questions are listed together, later
            values |= parse_value_answers([question], arguments.value)
    if values == understood.command.values:
        return understood
    return tickets.understand_participants(replace(understood.command, values=values))


def _answer_lines(
    understood: UnderstoodParticipants, options: list[str], *, takes_proposals: bool
) -> ImportParticipants:
    """Return the command with the answers of ``--line``, in their order, then the proposals that ``--yes`` takes."""
    from secretariat.features.events.rules.participant_import.import_planner import plan_participant_import

    answers = understood.command.answers
    plan = understood.plan
    for option in options:
        line_id, _sign, answer = option.rpartition("=")
        step = next((step for step in plan.steps if step.id == line_id), None)
        if step and step.can_tick and answer in ("yes", "no"):
            answers = replace(answers, ticked={**answers.ticked, line_id: answer == "yes"})
        elif step and answer in map(str, range(1, len(step.choices) + 1)):
            answers = answers.with_choice(step, int(answer))
        else:
            raise UserError(N_("“{text}” answers no question. Use --dry-run to list them."), text=option)
        plan = plan_participant_import(understood.context, answers)

    for step in plan.steps:
        if takes_proposals and step.has_proposal:
            answers = answers.with_choice(step, 1)
    return replace(understood.command, answers=answers)


def _check_answered(understood: UnderstoodParticipants, currency: str) -> None:
    """Raise unless the list has names and its columns and values are understood; else print every open question."""
    from secretariat.importing.figure_columns import check_figures_answered
    from secretariat.importing.values import parse_value_answers

    if understood.refusal:
        raise understood.refusal
    if not understood.context.lines:
        raise UserError(N_("No name was found in this list. Write one name per line."))

    refusals = []
    try:
        check_figures_answered(understood.figures, currency)
    except UserError as error:
        refusals.append(str(error))
    try:
        parse_value_answers(understood.open_values, ())
    except UserError as error:
        refusals.append(str(error))

    if refusals:
        echo_error("\n".join((*refusals, *_format_line_questions(understood.plan, currency))))
        raise CommandFailedError


def _format_line_questions(plan: ParticipantImportPlan, currency: str) -> list[str]:
    """Return each open question about a line, with the option that answers it."""
    from secretariat.features.events.rules.participant_import.planned_action_labels import (
        format_candidate,
        format_step_action,
    )

    texts = []
    for step in plan.steps:
        if step.is_open:
            numbered = enumerate((join_details(*format_candidate(choice, step)) for choice in step.choices), 1)
            choices = "yes, no" if step.awaits_tick else ", ".join(f"{number} ({title})" for number, title in numbered)
            texts.append(
                f'{join_details(step.name, format_step_action(step, currency))}\n  --line "{step.id}=…"  {choices}'
            )
    if any(step.line.repeats_payment for step in plan.steps):
        texts.append(_("If these are other payments: --again."))
    return texts


def _print_figures(understood: UnderstoodParticipants, currency: str) -> None:
    for column in understood.figures:
        meaning = next(choice.title for choice in column.choices if choice.key == column.meaning)
        echo(join_details(column.header, column.format_total(currency), _(meaning)))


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
            hint = _("not ticked")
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


def _parse_columns(layout: ParticipantLayout, name: str, options: list[str]) -> dict[int, str]:
    """Return the answers of the ``--map`` options. Raises ``UserError`` if a column is missing or still in doubt."""
    from secretariat.features.events.rules.participant_import.columns import IDENTIFYING_COLUMNS
    from secretariat.features.events.rules.participant_import.fields import PARTICIPANT_FIELDS
    from secretariat.importing.proposal import ColumnProposal, UnclearColumnsError

    proposal = ColumnProposal(layout.table.headers, (), PARTICIPANT_FIELDS, layout.matches)
    pointed = proposal.point_at(parse_map_option(options))
    try:
        keys = pointed.require(sure=layout.roles)
    except UnclearColumnsError as error:
        raise add_map_hint(error) from None

    if IDENTIFYING_COLUMNS.isdisjoint(keys) or not (layout.has_known_headers or options):
        message = N_("“{file}” has no column of names. Rename a column “Name” or “E-mail”.")
        raise add_map_hint(UserError(message, file=name))
    return layout.list_answers(keys)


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
        "is_open": step.is_open,
        "price": registration.price if registration else None,
        "paid": registration.paid if registration else None,
    }
