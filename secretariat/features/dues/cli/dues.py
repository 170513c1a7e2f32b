"""Define the ``debts`` command and the ``dues`` subcommands."""

from __future__ import annotations

import re
from argparse import ArgumentParser, Namespace
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING

from secretariat.cli.arguments import parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import EUR, get_currency, parse_amount
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.cli.account_statements import add_statement_command
from secretariat.features.dues.cli.class_changes import add_class_change_commands
from secretariat.features.dues.cli.dues_pay import add_pay_command
from secretariat.features.dues.cli.enrolment_sheets import add_sheet_command
from secretariat.features.dues.cli.enrolments import add_enrolment_commands
from secretariat.features.dues.cli.never_reduced import add_never_reduced_options, format_price_name, read_never_reduced
from secretariat.features.dues.cli.stopped_classes import leaving_out_stopped
from secretariat.features.dues.commands import AddDueLines, AgreeInstalments, CallDues, StartSeason
from secretariat.features.dues.rows.dues import DueRow, format_due_status
from secretariat.features.dues.rules.due_schedules import ScheduledInstalment
from secretariat.features.dues.rules.family_discount import parse_family_discount
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.text.enrolment_phrases import format_family_rule
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind
from secretariat.features.members.cli import find_member_ids
from secretariat.features.members.text import format_discount
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application


class NoScaleError(UserError):
    """Raised when dues are called before a scale is recorded."""


_TYPED_KINDS = [kind for kind in AdjustmentKind if kind is not AdjustmentKind.SETTLED]
_RATE_PATTERN = re.compile(r"(?P<name>.+)=(?P<amount>[^/]+)(?:/(?P<unit>household|foyer|person|personne))?")


def add_commands(commands: Subparsers) -> None:
    """Register ``debts`` and the ``dues`` subcommands."""
    debts = add_command(commands, "debts", list_debts, _("list the amounts owed, for all years"), has_json=True)
    debts.add_argument("--on", metavar=_("DATE"), default="")

    dues = add_command_group(commands, "dues", _("manage dues"))
    list_parser = add_command(dues, "list", list_dues, _("list the dues requested, paid and late"), has_json=True)
    list_parser.add_argument("--year", type=parse_year_argument, metavar="Y")

    rates_parser = add_command(dues, "rates", set_rates, _("show the rates, or add and change some"), has_json=True)
    rates_parser.add_argument("rates", nargs="*", metavar=_("NAME=AMOUNT[/household]"))
    add_never_reduced_options(rates_parser)
    rates_parser.add_argument(
        "--family-discount",
        metavar=_("DISCOUNT"),
        help=_(
            "sum or percentage off from a family’s second member, then from its third: {examples}",
            examples="20 | 12.50 | 10%%,25%%",
        ),
    )
    rates_parser.add_argument(
        "--end-discount",
        action="append",
        default=[],
        metavar=_("MEMBER"),
        help=_("when a season opens, do not keep this member’s discount"),
    )
    rates_parser.add_argument("--year", type=parse_year_argument, metavar="Y")

    add_enrolment_commands(dues)
    add_class_change_commands(dues)

    call_parser = add_command(dues, "call", call_dues, _("request a year’s dues from all active members"))
    call_parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    call_parser.add_argument("--due", metavar=_("DATE"))

    add_pay_command(dues)
    add_statement_command(dues)
    add_sheet_command(dues)
    _add_change_options(add_command(dues, "change", change_due, _("increase or reduce a due")))

    instalments_parser = add_command(dues, "instalments", agree_instalments, _("set up instalments for a due"))
    instalments_parser.add_argument("reference", metavar=_("REFERENCE"))
    instalments_parser.add_argument("parts", nargs="*", metavar=_("DATE=AMOUNT"))


def _add_change_options(parser: ArgumentParser) -> None:
    parser.add_argument("reference", metavar=_("REFERENCE"))
    for kind in _TYPED_KINDS:
        metavar = "%" if kind is AdjustmentKind.VAT else _("AMOUNT")
        parser.add_argument(f"--{kind.replace('_', '-')}", dest=kind, metavar=metavar)
    parser.add_argument(
        "--on", metavar=_("DATE"), default="", help=_("date of the change; without it, a mistake is corrected")
    )
    parser.add_argument("--reason", default="", metavar="TEXT")


def list_debts(context: CommandContext, arguments: Namespace) -> None:
    """Print the unpaid dues of all years, then the unpaid places and sales, as of a date, today by default."""
    app = context.app
    on = parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else app.today
    dues = app.dues.debts(on)
    others = app.dues.other_debts(on)
    rows = (*dues, *others)
    if arguments.json:
        echo_json_rows(
            rows, "number name names reference year label called paid balance held overdue due_on standing is_due"
        )
        return

    currency_code = app.association.detail().currency
    echo_table(
        (_("No."), _("Member"), _("Reference"), _("Due date"), _("Balance"), _("State")),
        [
            (
                row.number,
                row.names,
                row.reference,
                format_short_date(row.due_on),
                format_money(row.balance, currency_code),
                format_due_status(row),
            )
            for row in rows
        ],
    )

    count = len({party_id for row in dues for party_id in row.party_ids})
    owed = format_money(sum((row.balance for row in dues), ZERO), currency_code)
    other_owed = format_money(sum((row.balance for row in others), ZERO), currency_code)
    echo(ngettext("{count} member owes {owed}.", "{count} members owe {owed}.", count, owed=owed))
    if others:
        echo(_("{amount} to collect besides dues", amount=other_owed))
    if held := sum((row.held for row in rows), ZERO):
        echo(
            _(
                "Cheques already received cover {amount}. They will be deposited later.",
                amount=format_money(held, currency_code),
            )
        )


def list_dues(context: CommandContext, arguments: Namespace) -> None:
    """Print a season's dues with the totals called, received and late."""
    from secretariat.features.dues.queries.campaigns import compute_campaign_figures

    rows = context.app.dues.enrolled_dues(arguments.year)
    currency = context.app.association.detail().currency
    if arguments.json:
        echo_json_rows(rows, "reference number name names year label called paid balance due_on standing")
        return

    def format_amount(amount: Decimal) -> str:
        return format_money(amount, currency)

    # Persons owe their dues once enrolled, without being requested to pay.
    is_automatic = not context.app.member_kind.has_organisations
    echo_table(
        (
            _("Reference"),
            _("Member"),
            _("Amount") if is_automatic else _("Requested"),
            _("Received"),
            _("Balance"),
            _("Due date"),
            _("State"),
        ),
        [
            (
                row.reference,
                row.names,
                format_amount(row.called),
                format_amount(row.paid),
                format_amount(row.balance),
                format_short_date(row.due_on),
                format_due_status(row),
            )
            for row in rows
        ],
    )

    figures = compute_campaign_figures(rows)
    if is_automatic:
        message = N_("Expected {called}, received {collected}, late {late}.")
    else:
        message = N_("Requested {called}, received {collected}, late {late}.")
    echo(
        _(
            message,
            called=format_amount(figures.called.amount),
            collected=format_amount(figures.collected.amount),
            late=format_amount(figures.late.amount),
        )
    )


def set_rates(context: CommandContext, arguments: Namespace) -> None:
    """Add or change the given rates of this season or of a later one, and print all of that season's rates.

    Raises ``UserError`` if a rate is not written as NAME=AMOUNT, and ``NotFoundError`` if an option names an unknown
    rate.
    """
    app = context.app
    period = app.association.period(date(arguments.year, 12, 31) if arguments.year else None)
    currency = get_currency(app.association.detail().currency)

    rates = {normalize(rate.name): rate for rate in app.dues.rates(period.starts_on)}
    for text in arguments.rates:
        match = _RATE_PATTERN.fullmatch(text)
        if match is None:
            raise UserError(
                N_("“{text}” is not a rate. Write for example Normal=40 or Couple=65/household."), text=text
            )
        key = normalize(match["name"])
        rate = rates.get(key, Rate(name=match["name"], amount=ZERO))
        is_per_household = match["unit"] in ("household", "foyer") if match["unit"] else rate.is_per_household
        amount = parse_amount(match["amount"], currency)
        rates[key] = replace(rate, amount=amount, is_per_household=is_per_household)

    marks = read_never_reduced(arguments, rates)
    for key, is_marked in marks.items():
        rates[key] = replace(rates[key], is_never_reduced=is_marked)

    command = StartSeason(year=period.year, rates=tuple(rates.values()))
    if arguments.family_discount:
        command = replace(command, family_discount=parse_family_discount(arguments.family_discount, currency))
    if arguments.rates or marks or arguments.end_discount or arguments.family_discount:
        _start_season(app, command, arguments.end_discount)

    saved_rates = app.dues.rates(period.starts_on)
    if arguments.json:
        echo_json_rows(saved_rates, "name amount per_household=is_per_household never_reduced=is_never_reduced")
        return

    rows = []
    for rate in saved_rates:
        price = format_money(rate.amount, currency)
        if rate.is_per_household:
            price = _("{amount} for the household", amount=price)
        rows.append((format_price_name(rate.name, rate.is_never_reduced), price))
    echo_table((_("Rates {year}", year=period.label), _("Amount")), rows)
    if rule := app.dues.season_draft(period.year).family_discount:
        echo(_("{name}: {value}", name=_("Family discount"), value=format_family_rule(rule, currency)))


def _start_season(app: Application, command: StartSeason, ended_members: Sequence[str]) -> None:
    """Save a season's prices and, if that opens it, say whose discounts it keeps and which classes it leaves out.

    Raises ``UserError`` if one of ``ended_members``, as the user typed them, has no discount to keep.
    """
    season = app.dues.season_draft(command.year)
    kept = {entry.party_id: entry.is_proposed for entry in season.discounts}
    for text, party_id in zip(ended_members, find_member_ids(app, ended_members), strict=True):
        if party_id not in kept:
            raise UserError(N_("“{text}” has no discount to keep, or the season is already open."), text=text)
        kept[party_id] = False

    with leaving_out_stopped(season, season.activities) as offered:
        app.dues.start_season(replace(command, kept_discounts=kept, activities=offered if season.stop_days else None))
    for entry in season.discounts:
        message = N_("The discount of {name} ends: {discount}.")
        if kept[entry.party_id]:
            message = N_("The discount of {name} is kept: {discount}.")
        echo_error(_(message, name=entry.name, discount=format_discount(entry.discount, season.currency)))


def call_dues(context: CommandContext, arguments: Namespace) -> None:
    """Create a season's dues for all active members, and report the members left out.

    Raises ``NoScaleError`` if no scale has been saved.
    """
    dues = context.app.dues
    if not context.app.member_kind.has_organisations:
        echo(_("Members owe their dues once enrolled. Use “dues enrol”, then “calls” to write to them."))
        return

    draft = dues.campaign_draft(arguments.year)
    if draft.scale_id is None:
        raise NoScaleError(N_("Save your rates first, in Dues › Rates."))
    command = copy_fields(
        CallDues,
        draft,
        due_on=parse_date(arguments.due, DateTense.COMING, draft.called_on) if arguments.due else draft.due_on,
    )

    preview = dues.preview_campaign(command)
    dues.call_dues(command, ConsoleProgress())

    echo(
        ngettext(
            "{count} due requested for {year}.", "{count} dues requested for {year}.", preview.count, year=draft.label
        )
    )
    for skipped in preview.left_out:
        echo_error(_("Not requested: {name} ({reason})", name=skipped.name, reason=skipped.problem))


def change_due(context: CommandContext, arguments: Namespace) -> None:
    """Add lines that raise or reduce a due's amount, then print its balance."""
    app = context.app
    row = find_due_by_reference(app, arguments.reference)
    currency_unit = get_currency(app.association.detail().currency)

    amount_texts = {kind: text for kind in _TYPED_KINDS if (text := getattr(arguments, kind))}
    rate = amount_texts.pop(AdjustmentKind.VAT, None)

    command = AddDueLines(
        id=row.id,
        version=row.version,
        amounts={kind: parse_amount(text, currency_unit) for kind, text in amount_texts.items()},
        vat_rate=parse_amount(rate, EUR) if rate else None,
        reason=arguments.reason,
        changed_on=parse_date(arguments.on, DateTense.PAST, app.today) if arguments.on else None,
    )
    app.dues.add_due_lines(command)
    _echo_due(app, arguments.reference)


def agree_instalments(context: CommandContext, arguments: Namespace) -> None:
    """Split a due into dated instalments. Without any instalment, the whole amount is due again."""
    app = context.app
    row = find_due_by_reference(app, arguments.reference)
    currency_unit = get_currency(app.association.detail().currency)

    parts = []
    for text in arguments.parts:
        date_text, _sign, amount_text = text.partition("=")
        due_on = parse_date(date_text, DateTense.COMING, app.today)
        parts.append(ScheduledInstalment(due_on=due_on, amount=parse_amount(amount_text, currency_unit)))

    app.dues.agree_instalments(AgreeInstalments(id=row.id, version=row.version, parts=tuple(parts)))
    _echo_due(app, arguments.reference)


def find_due_by_reference(app: Application, reference: str) -> DueRow:
    """Return the due with this reference. Raises ``NotFoundError`` if there is none."""
    due = app.dues.find_due(reference)
    if due is None:
        raise NotFoundError(N_("No due has the reference “{reference}”. See “dues list”."), reference=reference)
    return due


def _echo_due(app: Application, reference: str) -> None:
    row = find_due_by_reference(app, reference)
    currency_code = app.association.detail().currency
    echo(
        _(
            "{reference}: {called} requested, {balance} left, due on {date}.",
            reference=reference,
            called=format_money(row.called, currency_code),
            balance=format_money(row.balance, currency_code),
            date=format_short_date(row.due_on),
        )
    )
