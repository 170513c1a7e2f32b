"""Define the command that merges duplicate members or separates them again."""

from __future__ import annotations

from argparse import Namespace
from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, CommandFailedError, add_command
from secretariat.cli.console import echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import NOTHING, format_list, format_money, format_short_date, join_details
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.merge.rows import FieldComparison, MergeEffect, MergePreview


def add_commands(commands: Subparsers) -> None:
    """Register the ``merge`` command."""
    help_text = _("merge two records, or list duplicates if no numbers are given")
    parser = add_command(commands, "merge", run_merge_command, help_text, has_json=True)
    help_text = _("the number of the record to keep, then that of the duplicate")
    parser.add_argument("numbers", nargs="*", metavar=_("NUMBER"), help=help_text)
    parser.add_argument("--dry-run", action="store_true", help=_("show the changes without saving them"))
    for option, option_help in (
        ("--keep", _("keep the current value of this field")),
        ("--take", _("use the duplicate’s value for this field")),
    ):
        parser.add_argument(option, action="append", default=[], metavar=_("FIELD"), help=option_help)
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
    """Merge two members, undo a merge, mark two as distinct, or list duplicates or past merges."""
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
    sources = {point.key: point.source for point in comparison.differences}
    calls = {call.reference: call.id for duplicate in comparison.duplicate_dues for call in duplicate.calls}
    for requested, choices in (((*arguments.keep, *arguments.take), sources), (arguments.call, calls)):
        if unknown := [key for key in requested if key not in choices]:
            raise UserError(
                N_("“{text}” is not a valid value. Choose from: {choices}."),
                text=unknown[0],
                choices=format_list([*choices]) or NOTHING,
            )
    if conflicting := [key for key in arguments.keep if key in arguments.take]:
        raise UserError(
            N_("“{text}” cannot be both kept and replaced. Remove one of the two options."), text=conflicting[0]
        )
    sources |= dict.fromkeys(arguments.keep, kept_id) | dict.fromkeys(arguments.take, absorbed_id)
    kept_call_ids = frozenset(calls[reference] for reference in arguments.call)
    call_pairs = [duplicate.pick_due_to_keep(kept_call_ids) for duplicate in comparison.duplicate_dues]

    def get_chosen_value(point: FieldComparison) -> str:
        return (point.kept if sources[point.key] == kept_id else point.absorbed).text

    credited = [other.invoice for _staying, other in call_pairs if other.invoice]
    credited += [staying.invoice for staying, _other in call_pairs if staying.invoice and staying.added]

    if not arguments.dry_run:
        merge_service.merge(
            MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id, sources=sources, staying=kept_call_ids)
        )
    if not arguments.json:
        _echo_comparison(comparison, [get_chosen_value(point) for point in comparison.differences])
        for enrolment in comparison.enrolments:
            both = f"{enrolment.kept or NOTHING} / {enrolment.absorbed or NOTHING}"
            echo(_("{name}: {value}", name=enrolment.title, value=both))
        for staying, other in call_pairs:
            echo(_("{staying} is kept and {other} is cancelled.", staying=staying.reference, other=other.reference))
            if staying.added:
                amount = format_money(staying.amount + staying.added, comparison.currency)
                echo(_("With the activities of both records, the dues come to {amount}.", amount=amount))
        for number in credited:
            echo(_("A credit note cancels the invoice {number}, for good.", number=number))
        _echo_consequences(comparison.effects)
    if comparison.doubt:
        echo_error(comparison.doubt)
    fields = [
        {
            "field": point.key,
            "kept": point.kept.text,
            "absorbed": point.absorbed.text,
            "chosen": get_chosen_value(point),
        }
        for point in comparison.differences
    ]
    cancelled = [other.reference for _staying, other in call_pairs]
    _echo_result(
        context,
        arguments,
        {
            "kept": comparison.kept.number,
            "absorbed": comparison.absorbed.number,
            "fields": fields,
            "cancelled_calls": cancelled,
            "cancelled_invoices": credited,
            "follows": _format_consequences(comparison.effects),
        },
    )


def _unmerge(context: CommandContext, arguments: Namespace) -> None:
    merge_service = context.app.merge
    numbers = [number.lstrip("0") for number in arguments.numbers]
    merge_row = next((row for row in merge_service.merges() if [row.number.lstrip("0")] == numbers), None)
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


def _echo_comparison(comparison: MergePreview, chosen_values: list[str]) -> None:
    lines = [
        (point.title, point.key, point.kept.text, point.absorbed.text, value)
        for point, value in zip(comparison.differences, chosen_values, strict=True)
    ]
    if lines:
        echo_table(("", _("FIELD"), comparison.kept.number, comparison.absorbed.number, _("Value kept")), lines)


def _echo_consequences(lines: tuple[MergeEffect, ...]) -> None:
    for line in _format_consequences(lines):
        echo(f"  {line}")


def _format_consequences(lines: tuple[MergeEffect, ...]) -> list[str]:
    return [join_details(line.title, line.detail) for line in lines]


def _echo_result(context: CommandContext, arguments: Namespace, payload: dict[str, Any]) -> None:
    if arguments.json:
        echo_json(payload | {"dry_run": arguments.dry_run})
    else:
        echo(
            _("This was a dry run. Nothing was saved.") if arguments.dry_run else context.app.history(limit=1)[0].label
        )
