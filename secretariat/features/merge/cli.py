"""Define the command that merges duplicate members or separates them again."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Collection, Sequence
from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, CommandFailedError, add_command
from secretariat.cli.console import echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import NOTHING, format_list, format_money, format_short_date, join_details
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.merge.commands import MergeRecords
    from secretariat.features.merge.rows import FieldComparison, MergeEffect, MergePreview


def add_commands(commands: Subparsers) -> None:
    """Register the ``merge`` command."""
    help_text = _("merge two records, or list duplicates if no numbers are given")
    parser = add_command(commands, "merge", run_merge_command, help_text, has_json=True)
    help_text = _("the number of the record to keep, then that of the duplicate")
    parser.add_argument("numbers", nargs="*", metavar=_("NUMBER"), help=help_text)
    parser.add_argument("--dry-run", action="store_true", help=_("show the changes without saving them"))
    keep_help = _("keep the current value of this field")
    parser.add_argument("--keep", action="append", default=[], metavar=_("FIELD"), help=keep_help)
    take_help = _("use the duplicate’s value for this field")
    parser.add_argument("--take", action="append", default=[], metavar=_("FIELD"), help=take_help)

    parser.add_argument(
        "--call",
        action="append",
        default=[],
        metavar=_("REFERENCE"),
        help=_("the dues request to keep, if there are two for one year"),
    )

    exclusive_group = parser.add_mutually_exclusive_group()
    exclusive_group.add_argument("--distinct", action="store_true", help=_("mark the records as not duplicates"))
    exclusive_group.add_argument("--separate", action="store_true", help=_("unmerge the record that had this number"))
    exclusive_group.add_argument("--done", action="store_true", help=_("list past merges"))


def run_merge_command(context: CommandContext, arguments: Namespace) -> None:
    """Merge two members, undo a merge, mark two as distinct, or list duplicates or past merges.

    Raises ``UserError`` for a wrong number or option, and ``CommandFailedError`` if something prevents the action.
    """
    if arguments.separate:
        _unmerge(context, arguments)
    elif arguments.done:
        _list_merges(context, arguments)
    elif not arguments.numbers and not arguments.distinct:
        _list_duplicates(context, arguments)
    elif len(arguments.numbers) != 2:
        raise UserError(N_("Give the number of the record to keep, then that of the duplicate."))
    elif arguments.distinct:
        ids = [context.app.merge.find_id_by_member_number(number) for number in arguments.numbers]
        if not arguments.dry_run:
            context.app.merge.mark_not_duplicates(*ids)
        _echo_result(context, arguments, {"distinct": arguments.numbers})
    else:
        _merge_members(context, arguments)


def _list_duplicates(context: CommandContext, arguments: Namespace) -> None:
    duplicates = context.app.members.duplicates()
    if arguments.json:
        echo_json_rows(duplicates, "number name other_number other_name=other")
        return
    if duplicates:
        lines = ((pair.number, pair.name, pair.other_number, pair.other) for pair in duplicates)
        echo_table((_("No."), _("Name")) * 2, lines)
    echo(ngettext("{count} probable duplicate", "{count} probable duplicates", len(duplicates)))


def _list_merges(context: CommandContext, arguments: Namespace) -> None:
    merges = context.app.merge.merges()
    if arguments.json:
        echo_json_rows(merges, "number name kept merged_on")
    else:
        lines = ((row.number, row.name, row.kept, format_short_date(row.merged_on)) for row in merges)
        echo_table((_("No."), _("Name"), _("Merged with"), _("Date")), lines)


def _merge_members(context: CommandContext, arguments: Namespace) -> None:
    from secretariat.features.merge.commands import MergeRecords

    merge_service = context.app.merge
    kept_id, absorbed_id = (merge_service.find_id_by_member_number(number) for number in arguments.numbers)
    comparison = merge_service.compare(kept_id, absorbed_id, kept_id=kept_id)
    _fail_on_obstacle(comparison.obstacle)

    sources = {field.key: field.source for field in comparison.differences}
    due_ids = {due.reference: due.id for duplicate in comparison.duplicate_dues for due in duplicate.calls}
    _check_choices([*arguments.keep, *arguments.take], sources)
    _check_choices(arguments.call, due_ids)
    if conflicting := [key for key in arguments.keep if key in arguments.take]:
        raise UserError(
            N_("“{text}” cannot be both kept and replaced. Remove one of the two options."), text=conflicting[0]
        )
    sources |= dict.fromkeys(arguments.keep, kept_id) | dict.fromkeys(arguments.take, absorbed_id)
    kept_due_ids = frozenset(due_ids[reference] for reference in arguments.call)

    command = MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id, sources=sources, staying=kept_due_ids)
    if not arguments.dry_run:
        merge_service.merge(command)

    if not arguments.json:
        _echo_merge(comparison, command)
    if comparison.doubt:
        echo_error(comparison.doubt)
    _echo_result(context, arguments, _build_merge_payload(comparison, command))


def _check_choices(requested: Sequence[str], choices: Collection[str]) -> None:
    for key in requested:
        if key not in choices:
            raise UserError(
                N_("“{text}” is not a valid value. Choose from: {choices}."),
                text=key,
                choices=format_list([*choices]) or NOTHING,
            )


def _get_chosen_value(field: FieldComparison, command: MergeRecords) -> str:
    return field.kept.text if command.sources[field.key] == command.kept_id else field.absorbed.text


def _list_cancelled_invoices(comparison: MergePreview, command: MergeRecords) -> list[str]:
    """List the invoices of the dues that the merge cancels, then of those whose amount it raises."""
    pairs = [duplicate.pick_due_to_keep(command.staying) for duplicate in comparison.duplicate_dues]
    numbers = [other.invoice for _staying, other in pairs if other.invoice]
    numbers += [staying.invoice for staying, _other in pairs if staying.invoice and staying.added]
    return numbers


def _echo_merge(comparison: MergePreview, command: MergeRecords) -> None:
    """Print the differing fields with the value kept, the enrolments, the dues and the other effects of a merge."""
    lines = [
        (field.title, field.key, field.kept.text, field.absorbed.text, _get_chosen_value(field, command))
        for field in comparison.differences
    ]
    if lines:
        echo_table(("", _("FIELD"), comparison.kept.number, comparison.absorbed.number, _("Value kept")), lines)

    for enrolment in comparison.enrolments:
        both = f"{enrolment.kept or NOTHING} / {enrolment.absorbed or NOTHING}"
        echo(_("{name}: {value}", name=enrolment.title, value=both))

    for duplicate in comparison.duplicate_dues:
        staying, other = duplicate.pick_due_to_keep(command.staying)
        echo(_("{staying} is kept and {other} is cancelled.", staying=staying.reference, other=other.reference))
        if staying.added:
            amount = format_money(staying.amount + staying.added, comparison.currency)
            echo(_("With the activities of both records, the dues come to {amount}.", amount=amount))
    for number in _list_cancelled_invoices(comparison, command):
        echo(_("A credit note cancels the invoice {number}, for good.", number=number))

    _echo_consequences(comparison.effects)


def _build_merge_payload(comparison: MergePreview, command: MergeRecords) -> dict[str, Any]:
    fields = [
        {
            "field": field.key,
            "kept": field.kept.text,
            "absorbed": field.absorbed.text,
            "chosen": _get_chosen_value(field, command),
        }
        for field in comparison.differences
    ]

    pairs = [duplicate.pick_due_to_keep(command.staying) for duplicate in comparison.duplicate_dues]
    return {
        "kept": comparison.kept.number,
        "absorbed": comparison.absorbed.number,
        "fields": fields,
        "cancelled_calls": [other.reference for _staying, other in pairs],
        "cancelled_invoices": _list_cancelled_invoices(comparison, command),
        "follows": _format_consequences(comparison.effects),
    }


def _unmerge(context: CommandContext, arguments: Namespace) -> None:
    merge_service = context.app.merge
    merges = merge_service.merges()
    merge_row = None
    if len(arguments.numbers) == 1:
        number = arguments.numbers[0].lstrip("0")
        merge_row = next((row for row in merges if row.number.lstrip("0") == number), None)
    if merge_row is None:
        raise NotFoundError(N_("Give the number of a merged record. Run “merge --done” to list them."))

    preview = merge_service.preview_unmerge(merge_row.id)
    _fail_on_obstacle(preview.obstacle)
    if not arguments.dry_run:
        merge_service.unmerge(merge_row.id)

    if not arguments.json:
        for title, lines in preview.sections:
            echo(title)
            _echo_consequences(lines)
    _echo_result(
        context,
        arguments,
        {
            "number": merge_row.number,
            "returns": _format_consequences(preview.returns),
            "stays": _format_consequences(preview.stays),
        },
    )


def _fail_on_obstacle(obstacle: str) -> None:
    if obstacle:
        echo_error(obstacle)
        raise CommandFailedError


def _echo_consequences(lines: tuple[MergeEffect, ...]) -> None:
    for line in _format_consequences(lines):
        echo(f"  {line}")


def _format_consequences(lines: tuple[MergeEffect, ...]) -> list[str]:
    return [join_details(line.title, line.detail) for line in lines]


def _echo_result(context: CommandContext, arguments: Namespace, payload: dict[str, Any]) -> None:
    if arguments.json:
        echo_json(payload | {"dry_run": arguments.dry_run})
    elif arguments.dry_run:
        echo(_("This was a dry run. Nothing was saved."))
    else:
        last_action = context.app.history(limit=1)[0]
        echo(last_action.label)
