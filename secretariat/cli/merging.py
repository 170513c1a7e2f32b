"""The command ``merge``: records that are there twice, made one or separated again."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.base.errors import NotFound, Refusal
from secretariat.base.formats import NOTHING, enumeration, short_date
from secretariat.base.i18n import N_, _, ngettext
from secretariat.cli.console import complain, say, say_json, say_rows, say_table
from secretariat.cli.context import CommandContext, CommandRefused, command

if TYPE_CHECKING:
    from secretariat.lives.rows import Comparison, Consequence, Point


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    about = _("make one record of two; without numbers, list those that look alike")
    merging = command(commands, "merge", merge, about, has_json=True)
    about = _("the member to keep, then the one to absorb")
    merging.add_argument("numbers", nargs="*", metavar=_("NUMBER"), help=about)
    merging.add_argument("--dry-run", action="store_true", help=_("only say what would change"))
    for option, said in (("--keep", _("keep this field as it is")), ("--take", _("take this field from the other"))):
        merging.add_argument(option, action="append", default=[], metavar=_("FIELD"), help=said)
    merging.add_argument(
        "--call",
        action="append",
        default=[],
        metavar=_("REFERENCE"),
        help=_("the call that stays, where a year was called twice"),
    )
    other = merging.add_mutually_exclusive_group()
    other.add_argument("--distinct", action="store_true", help=_("they are two: never propose them again"))
    other.add_argument("--separate", action="store_true", help=_("bring back the record that had this number"))
    other.add_argument("--done", action="store_true", help=_("list the merges that were made"))


def merge(context: CommandContext, arguments: Any) -> None:
    """``merge``."""
    if arguments.separate:
        _separate(context, arguments)
    elif arguments.done:
        _list_done(context, arguments)
    elif not arguments.numbers and not arguments.distinct:
        _list_twins(context, arguments)
    elif len(arguments.numbers) != 2:
        raise Refusal(N_("Give two member numbers: the one to keep, then the one to absorb."))
    elif arguments.distinct:
        ids = [context.app.lives.numbered(each) for each in arguments.numbers]
        if not arguments.dry_run:
            context.app.lives.tell_apart(*ids)
        _end(context, arguments, {"distinct": arguments.numbers})
    else:
        _merge(context, arguments)


def _list_twins(context: CommandContext, arguments: Any) -> None:
    twins = context.app.members.twins()
    if arguments.json:
        say_rows(twins, "number name other_number other_name=other")
        return
    if twins:
        lines = ((each.number, each.name, each.other_number, each.other) for each in twins)
        say_table((_("No."), _("Name")) * 2, lines)
    say(ngettext("{count} pair of records looks alike", "{count} pairs of records look alike", len(twins)))


def _list_done(context: CommandContext, arguments: Any) -> None:
    merges = context.app.lives.merges()
    if arguments.json:
        say_rows(merges, "number name kept merged_on")
    else:
        lines = ((each.number, each.name, each.kept, short_date(each.merged_on)) for each in merges)
        say_table((_("No."), _("Name"), _("Merged with"), _("Date")), lines)


def _merge(context: CommandContext, arguments: Any) -> None:
    from secretariat.lives.commands import Merge

    lives = context.app.lives
    kept_id, absorbed_id = (lives.numbered(each) for each in arguments.numbers)
    seen = lives.compare(kept_id, absorbed_id, kept_id=kept_id)
    _stop_at(seen.obstacle)
    sources = {each.key: each.source for each in seen.points}
    calls = {each.reference: each.id for double in seen.doubles for each in double.calls}
    for typed, known in (((*arguments.keep, *arguments.take), sources), (arguments.call, calls)):
        if unknown := [each for each in typed if each not in known]:
            raise Refusal(
                N_("“{text}” is not to be chosen here. There is: {choices}."),
                text=unknown[0],
                choices=enumeration([*known]) or NOTHING,
            )
    if both := [each for each in arguments.keep if each in arguments.take]:
        raise Refusal(N_("“{text}” is both kept and taken: choose one."), text=both[0])
    sources |= dict.fromkeys(arguments.keep, kept_id) | dict.fromkeys(arguments.take, absorbed_id)
    chosen = frozenset(calls[each] for each in arguments.call)
    ordered = [double.ordered(chosen) for double in seen.doubles]

    def value(point: Point) -> str:
        return (point.kept if sources[point.key] == kept_id else point.absorbed).text

    if not arguments.dry_run:
        lives.merge(Merge(kept_id=kept_id, absorbed_id=absorbed_id, sources=sources, staying=chosen))
    if not arguments.json:
        _say_points(seen, [value(each) for each in seen.points])
        for staying, other in ordered:
            say(_("{staying} stays, {other} is cancelled.", staying=staying.reference, other=other.reference))
        _say_lines(seen.consequences)
    if seen.doubt:
        complain(seen.doubt)
    fields = [
        {"field": each.key, "kept": each.kept.text, "absorbed": each.absorbed.text, "chosen": value(each)}
        for each in seen.points
    ]
    cancelled = [other.reference for _staying, other in ordered]
    _end(
        context,
        arguments,
        {
            "kept": seen.kept.number,
            "absorbed": seen.absorbed.number,
            "fields": fields,
            "cancelled_calls": cancelled,
            "follows": _plain(seen.consequences),
        },
    )


def _separate(context: CommandContext, arguments: Any) -> None:
    lives, typed = context.app.lives, [each.lstrip("0") for each in arguments.numbers]
    found = next((each for each in lives.merges() if [each.number.lstrip("0")] == typed), None)
    if found is None:
        raise NotFound(N_("Give the number of one absorbed record: “merge --done” lists them."))
    seen = lives.separation(found.id)
    _stop_at(seen.obstacle)
    if not arguments.dry_run:
        lives.separate(found.id)
    for title, lines in () if arguments.json else seen.parts:
        say(title)
        _say_lines(lines)
    _end(context, arguments, {"number": found.number, "returns": _plain(seen.returns), "stays": _plain(seen.stays)})


def _stop_at(obstacle: str) -> None:
    if obstacle:
        complain(obstacle)
        raise CommandRefused


def _say_points(seen: Comparison, chosen: list[str]) -> None:
    lines = [
        (each.title, each.key, each.kept.text, each.absorbed.text, value)
        for each, value in zip(seen.points, chosen, strict=True)
    ]
    if lines:
        say_table(("", _("FIELD"), seen.kept.number, seen.absorbed.number, _("Value kept")), lines)


def _say_lines(lines: tuple[Consequence, ...]) -> None:
    for line in _plain(lines):
        say(f"  {line}")


def _plain(lines: tuple[Consequence, ...]) -> list[str]:
    return [" · ".join(filter(None, (each.title, each.detail))) for each in lines]


def _end(context: CommandContext, arguments: Any, told: dict[str, Any]) -> None:
    if arguments.json:
        say_json(told | {"dry_run": arguments.dry_run})
    else:
        say(_("Nothing was written: this was a trial.") if arguments.dry_run else context.app.history(limit=1)[0].label)
