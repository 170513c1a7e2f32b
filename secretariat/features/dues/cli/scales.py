"""Define the ``scales`` commands: list and add."""

from __future__ import annotations

import re
from argparse import Namespace
from collections.abc import Iterable
from dataclasses import replace
from typing import TYPE_CHECKING

from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.money import get_currency, parse_amount
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.cli.never_reduced import add_never_reduced_options, format_price_name, read_never_reduced
from secretariat.features.dues.commands import SaveScale, SimulateScale
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow, format_bracket
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.text.scale_phrases import format_expected_total, format_unpriced_count
from secretariat.features.ledger.rules.invoice_tax import Taxation, format_price
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.features.dues.rows.scales import ScaleDetail

_SCALE_LINE_PATTERN = re.compile(r"(?P<category>.+?)(?::(?P<from_headcount>[0-9]{1,12}))?=(?P<amount>.+)")


def add_commands(commands: Subparsers) -> None:
    """Register the ``scales`` subcommands."""
    scales = add_command_group(commands, "scales", _("the amounts of dues, by category and headcount"))
    add_command(scales, "list", list_scales, _("list the scales, newest first"), has_json=True)

    add_parser = add_command(scales, "add", add_scale, _("copy the latest scale with other amounts"), has_json=True)
    add_parser.add_argument("name", metavar=_("NAME"))
    add_parser.add_argument("day", metavar=_("DATE"), help=_("In force from"))
    add_parser.add_argument(
        "lines",
        nargs="*",
        metavar=_("CATEGORY[:FROM]=AMOUNT"),
        help=_("all the amounts of a category, each from its headcount on"),
    )
    add_parser.add_argument(
        "--prorata", choices=[prorata.value for prorata in Prorata if prorata is not Prorata.FROM_DATE]
    )
    add_parser.add_argument(
        "--before-tax",
        choices=[taxation.value for taxation in Taxation if taxation.rate],
        help=_("add this tax to the typed amounts"),
    )
    add_parser.add_argument("--by", choices=[measure.value for measure in SizeMeasure], help=_("Brackets"))
    add_never_reduced_options(add_parser)
    add_parser.add_argument("--dry-run", action="store_true", help=_("show the result without saving"))


def list_scales(context: CommandContext, arguments: Namespace) -> None:
    """Print the dues scales with their brackets, newest first."""
    detail = context.app.dues.scale_detail()
    if arguments.json:
        echo_json_rows(detail.scales, "name effective_on prorata years lines reductions taxation measure")
        return

    if not context.app.member_kind.has_organisations:
        rows = [
            (
                scale.name,
                format_price_name(line.category, line.is_never_reduced),
                format_price(line.amount, scale.taxation, get_currency(detail.currency)),
            )
            for scale in detail.scales
            for line in scale.lines
        ]
        echo_table((_("Year"), _("Name"), _("Amount")), rows)
        return

    echo_table(
        (_("Scale"), _("In force from"), _("Category"), _("Bracket"), _("Amount")),
        [
            (
                scale.name,
                format_short_date(scale.effective_on),
                format_price_name(line.category, line.is_never_reduced),
                format_bracket(line.bracket),
                format_price(line.amount, scale.taxation, get_currency(detail.currency)),
            )
            for scale in detail.scales
            for line in scale.lines
        ],
    )


def add_scale(context: CommandContext, arguments: Namespace) -> None:
    """Create a dues scale from the latest one and print its expected total.

    Reductions and the amounts of categories that are not named are carried over. Raises ``NotFoundError`` if a line or
    an option does not name a category.
    """
    app = context.app
    detail = context.app.dues.scale_detail()
    latest = next(iter(detail.scales), None)
    new_lines = _parse_scale_lines(detail, arguments.lines)
    taxation = latest.taxation if latest else None
    if arguments.before_tax:
        taxation = Taxation(arguments.before_tax)
        currency = get_currency(detail.currency)
        new_lines = [replace(line, amount=taxation.add_tax(line.amount, currency)) for line in new_lines]
    changed_category_ids = {line.category_id for line in new_lines}
    latest_lines = latest.lines if latest else ()
    unchanged_lines = [line for line in latest_lines if line.category_id not in changed_category_ids]
    lines = (*new_lines, *unchanged_lines)

    # The latest scale's marks come last, so that a category with new amounts keeps its mark.
    marks = {normalize(line.category): line.is_never_reduced for line in (*new_lines, *latest_lines)}
    marks |= read_never_reduced(arguments, marks)

    measure = SizeMeasure(arguments.by or (latest.measure if latest else SizeMeasure.HEADCOUNT))
    if latest and measure is not latest.measure and not all(line.is_flat for line in unchanged_lines):
        raise UserError(N_("Give the new brackets of every category that has some."))

    scale = SaveScale(
        name=arguments.name,
        effective_on=parse_date(arguments.day, DateTense.COMING, app.today),
        lines=tuple(replace(line, is_never_reduced=marks[normalize(line.category)]) for line in lines),
        prorata=Prorata(arguments.prorata or (latest.prorata if latest else Prorata.NONE)),
        taxation=taxation,
        measure=measure,
        late_percent=latest.late_percent if latest else None,
        late_from=latest.late_from if latest else None,
        reductions=latest.reductions if latest else (),
    )

    trial = SimulateScale(
        effective_on=scale.effective_on, lines=scale.lines, reductions=scale.reductions, measure=measure
    )
    total = app.dues.simulate_scale(trial)
    if not arguments.dry_run:
        app.dues.save_scale(scale)

    if arguments.json:
        echo_json({"total": {"count": total.count, "after": total.amount}, "saved": not arguments.dry_run})
    else:
        echo(format_expected_total(total))
        if not arguments.dry_run:
            echo(_("Scale {name} added", name=scale.name))
    if total.unpriced_count:
        echo_error(format_unpriced_count(total))


def _parse_scale_lines(detail: ScaleDetail, specs: Iterable[str]) -> list[ScaleLineRow]:
    """Parse CATEGORY[:FROM]=AMOUNT arguments. A bracket ends just below the next one of its category."""
    lines = [_parse_scale_line(detail, spec) for spec in specs]
    lines.sort(key=lambda line: (line.category_id, line.from_headcount))

    for index, following in enumerate(lines[1:]):
        if following.category_id == lines[index].category_id:
            lines[index] = replace(lines[index], to_headcount=following.from_headcount - 1)
    return lines


def _parse_scale_line(detail: ScaleDetail, spec: str) -> ScaleLineRow:
    if match := _SCALE_LINE_PATTERN.fullmatch(spec):
        for category in detail.categories:
            if normalize(category.name) == normalize(match["category"]):
                return ScaleLineRow(
                    category_id=category.id,
                    category=category.name,
                    from_headcount=int(match["from_headcount"] or 0),
                    amount=parse_amount(match["amount"], get_currency(detail.currency)),
                )

    message = N_("“{text}” must give a category and its amount. The categories are: {names}.")
    raise NotFoundError(message, text=spec, names=", ".join(category.name for category in detail.categories))
