"""Define the commands for debts, dues and their letters: calls, reminders and receipts."""

from __future__ import annotations

import re
from argparse import ArgumentParser, Namespace
from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import (
    CommandContext,
    add_command,
    add_command_group,
    check_document_path,
    parse_year_argument,
)
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import EUR, Currency, get_currency, parse_amount
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.cli.enrolments import add_enrolment_commands
from secretariat.features.dues.cli.never_reduced import add_never_reduced_options, format_price_name, read_never_reduced
from secretariat.features.dues.commands import AddDueLines, AgreeInstalments, CallDues, RecordPayment, StartSeason
from secretariat.features.dues.rows.dues import DueRow, format_due_status
from secretariat.features.dues.rules.expected_payments import ScheduledInstalment
from secretariat.features.dues.rules.payment_season import find_labelled_year
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.dues.rules.settlement import Charge, split_payment
from secretariat.features.dues.text.dues_phrases import describe_payment_parts
from secretariat.features.ledger.cli import find_by_name
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, AdjustmentKind, CategoryKey, PaymentMethod
from secretariat.features.mail.cli import send_letters, warn_of_missing_sender_details
from secretariat.features.members.cli import find_member_id
from secretariat.features.members.rules.members import Channel
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.mail.correspondence import Correspondence
    from secretariat.features.mail.rows import Addressee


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
    rates_parser.add_argument("--year", type=parse_year_argument, metavar="Y")

    add_enrolment_commands(dues)

    call_parser = add_command(dues, "call", call_dues, _("request a year’s dues from all active members"))
    call_parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    call_parser.add_argument("--due", metavar=_("DATE"))

    _add_pay_options(add_command(dues, "pay", record_payment, _("record a payment")))
    _add_change_options(add_command(dues, "change", change_due, _("increase or reduce a due")))

    instalments_parser = add_command(dues, "instalments", agree_instalments, _("set up instalments for a due"))
    instalments_parser.add_argument("reference", metavar=_("REFERENCE"))
    instalments_parser.add_argument("parts", nargs="*", metavar=_("DATE=AMOUNT"))


def _add_pay_options(parser: ArgumentParser) -> None:
    parser.add_argument("number", metavar=_("MEMBER"))
    parser.add_argument("amount", metavar=_("AMOUNT"))
    parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    parser.add_argument("--on", metavar=_("DATE"), default="")

    methods = [str(method) for method in PaymentMethod if method is not PaymentMethod.VOUCHER]  # --account names those
    parser.add_argument("--method", choices=methods, default="transfer")
    parser.add_argument("--reference", default="", metavar="TEXT")
    parser.add_argument("--payer", default="", metavar=_("NAME"), help=_("the name on the cheque or the transfer"))
    parser.add_argument("--cheque", default="", metavar=_("NUMBER"), help=_("the cheque number"))
    parser.add_argument("--bank", default="", metavar="TEXT")

    parser.add_argument("--credit", action="store_true", help=_("keep any excess as credit"))
    parser.add_argument("--gift", action="store_true", help=_("record any excess as a gift"))
    parser.add_argument(
        "--category", default="", metavar=_("NAME"), help=_("record any excess in this income category")
    )
    parser.add_argument("--whole", action="store_true", help=_("record the whole amount as that gift or income"))

    parser.add_argument("--account", default="", metavar=_("NAME"))
    parser.add_argument("--again", action="store_true", help=_("the same amount was received a second time"))
    parser.add_argument(
        "--for",
        dest="debtors",
        action="append",
        default=[],
        metavar=_("MEMBER"),
        help=_("pay the dues of this member instead"),
    )
    parser.add_argument("--unknown", action="store_true", help=_("MEMBER is the name of a non-member"))
    parser.add_argument("--bank-from", metavar=_("DATE"), default="", help=_("hold the cheque until this date"))
    parser.add_argument("--operation", metavar="TEXT", help=_("an identifier that prevents recording it twice"))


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

    if arguments.rates or marks:
        app.dues.start_season(StartSeason(year=period.year, rates=tuple(rates.values())))

    saved = app.dues.rates(period.starts_on)
    if arguments.json:
        echo_json_rows(saved, "name amount per_household=is_per_household never_reduced=is_never_reduced")
        return

    amounts = (format_money(rate.amount, currency) for rate in saved)
    echo_table(
        (_("Rates {year}", year=period.label), _("Amount")),
        [
            (
                format_price_name(rate.name, rate.is_never_reduced),
                _("{amount} for the household", amount=amount) if rate.is_per_household else amount,
            )
            for rate, amount in zip(saved, amounts, strict=True)
        ],
    )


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


def record_payment(context: CommandContext, arguments: Namespace) -> None:
    """Record a dues payment and print the remaining balance of each member concerned.

    Raises ``UserError`` if ``--whole`` is misused, and ``OverpaidError`` if no option says where an excess goes.
    """
    from secretariat.features.dues.service.payments import OverpaidError

    app = context.app
    currency_unit = get_currency(app.association.detail().currency)
    today = app.today
    amount = parse_amount(arguments.amount, currency_unit)
    party_id = None if arguments.unknown else find_member_id(app, arguments.number)
    debtor_ids = [find_member_id(app, number) for number in arguments.debtors]
    paid_on = parse_date(arguments.on, DateTense.PAST, today) if arguments.on else today

    year = arguments.year or find_labelled_year(arguments.reference)
    if not year:
        year = _find_year_of_payment(app, debtor_ids[0] if debtor_ids else party_id, paid_on)
    charges, first_ids = _load_payable_charges(app, debtor_ids, year, paid_on)

    rest_category = _find_rest_category(app, arguments)
    if arguments.whole and (rest_category is None or debtor_ids):
        raise UserError(N_("--whole goes with --gift or --category, and without --for."))
    account = find_by_name(app.ledger.accounts(), arguments.account) if arguments.account else None
    method = PaymentMethod(arguments.method)
    if arguments.cheque:
        method = PaymentMethod.CHEQUE
    elif account and account.kind is AccountKind.VOUCHERS:
        method = PaymentMethod.VOUCHER

    allocation = None
    if debtor_ids or arguments.whole:  # with --whole there is no charge, so nothing is allocated
        allocation = split_payment(amount, charges, first_ids=first_ids).parts

    command = RecordPayment(
        party_id=party_id,
        payer=arguments.number if arguments.unknown else "",
        paid_on=paid_on,
        amount=amount,
        method=method,
        cheque_number=arguments.cheque,
        payer_name=arguments.payer,
        bank=arguments.bank,
        reference=arguments.reference,
        year=year,
        allocation=allocation,
        rest_category=rest_category,
        account_id=account.id if account else None,
        keep_credit=arguments.credit,
        is_another=arguments.again,
        deposit_from=parse_date(arguments.bank_from, DateTense.COMING, today) if arguments.bank_from else None,
        operation=arguments.operation,
    )
    try:
        payment_id = app.dues.record_payment(command)
    except OverpaidError as error:
        raise OverpaidError(
            N_("{refusal} Add --credit to keep it as credit, or --gift for a gift."), refusal=error
        ) from error

    if debtor_ids:
        _print_balances(context, debtor_ids, currency_unit)
    elif party_id is not None:
        _print_balances(context, [party_id], currency_unit)
    _print_allocation(context, payment_id, currency_unit, is_payer_unknown=arguments.unknown)


def _load_payable_charges(
    app: Application, debtor_ids: Iterable[int], year: int, paid_on: date
) -> tuple[list[Charge], list[int]]:
    """Return the stored or proposed debts of some members, and the ids of the proposed dues, which are paid first."""
    charges: list[Charge] = []
    first_ids: list[int] = []
    for debtor_id in debtor_ids:
        draft = app.dues.payment_draft(debtor_id, year, paid_on=paid_on)
        charges += [due.charge for due in (*draft.dues, *draft.others) if due.is_proposed or due.reference]
        first_ids += [due.charge.id for due in draft.dues if due.is_proposed]
    return charges, first_ids


def _find_year_of_payment(app: Application, party_id: int | None, paid_on: date) -> int:
    """Return the season of a payment's date or, for an early renewal, the one that has begun since."""
    season = app.association.period(paid_on)
    if party_id is None or season.ends_on >= app.today:
        return season.year
    dues = app.dues.payment_draft(party_id, paid_on=paid_on).dues
    return next((due.charge.year for due in dues if due.is_proposed), season.year)


def _find_rest_category(app: Application, arguments: Namespace) -> int | CategoryKey | None:
    if arguments.category:
        return find_by_name(app.dues.payment_destinations().categories, arguments.category).id
    return CategoryKey.GIFTS if arguments.gift else None


def _print_balances(context: CommandContext, debtor_ids: Iterable[int], currency_unit: Currency) -> None:
    for debtor_id in debtor_ids:
        draft = context.app.dues.payment_draft(debtor_id)
        owed = sum((due.charge.balance for due in (*draft.dues, *draft.others) if due.reference), ZERO)
        echo(
            _(
                "Payment recorded for {name}; left to pay: {balance}.",
                name=draft.name,
                balance=format_money(owed, currency_unit),
            )
        )


def _print_allocation(
    context: CommandContext, payment_id: int, currency_unit: Currency, *, is_payer_unknown: bool
) -> None:
    (payment,) = context.app.dues.payments(ids=[payment_id])
    for season in dict.fromkeys(part.label for part in payment.parts if part.is_due):
        paid = sum((part.amount for part in payment.parts if part.is_due and part.label == season), ZERO)
        echo(_("Paid for {year}: {amount}.", year=season, amount=format_money(paid, currency_unit)))

    if any(not part.is_due for part in payment.parts):
        echo(_("Allocated to {references}", references=", ".join(describe_payment_parts(payment, currency_unit.code))))
    elif is_payer_unknown:
        echo(_("Payment recorded. Use “payments share” to allocate it to dues."))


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


def add_letter_commands(commands: Subparsers) -> None:
    """Register the ``calls``, ``reminders`` and ``receipts`` commands."""
    calls = add_command(commands, "calls", write_calls, _("create the dues requests of a year"), has_json=True)
    reminders = add_command(commands, "reminders", write_reminders, _("remind those who are late"), has_json=True)
    reminders.add_argument("--other", action="store_true", help=_("for places and sales instead of dues"))
    reminders.add_argument("--notice", action="store_true", help=_("send formal notices to members who were reminded"))
    receipts = add_command(commands, "receipts", write_receipts, _("create payment receipts"), has_json=True)
    receipts.add_argument("--certificate", action="store_true", help=_("certify that the dues of the year are paid"))

    for parser in (calls, receipts):
        parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    for parser in (calls, reminders, receipts):
        parser.add_argument("target", metavar="TARGET.pdf", nargs="?", default="")
        parser.add_argument("--member", action="append", default=[], metavar=_("NUMBER"), help=_("only this member"))
        parser.add_argument("--dry-run", action="store_true", help=_("list the recipients without sending anything"))
        parser.add_argument("--send", action="store_true", help=_("queue the e-mails and print the other letters"))


def write_calls(context: CommandContext, arguments: Namespace) -> None:
    """Print or send the letters that call for a season's dues."""
    year = arguments.year or context.app.association.period().year
    _print_or_send(context, context.app.dues_letters.prepare_calls(year), arguments)


def write_reminders(context: CommandContext, arguments: Namespace) -> None:
    """Print or send reminders, or formal notices, to members whose dues are late.

    Raises ``UserError`` if ``--notice`` is given with ``--other``.
    """
    if arguments.notice and arguments.other:
        raise UserError(N_("A formal notice is for dues only."))

    service = context.app.dues_letters
    if arguments.other:
        _print_or_send(context, service.prepare_payment_reminders(), arguments)
    elif arguments.notice:
        _print_or_send(context, service.prepare_formal_notices(), arguments)
    else:
        _print_or_send(context, service.prepare_reminders(), arguments)


def write_receipts(context: CommandContext, arguments: Namespace) -> None:
    """Print or send receipts for a season's payments, or certificates that the dues are paid."""
    app = context.app
    period = app.association.period(date(arguments.year, 12, 31) if arguments.year else None)
    is_duplicate = not (arguments.send or arguments.dry_run)  # a receipt printed without sending is a duplicate

    if arguments.certificate:
        party_ids = [find_member_id(app, number) for number in arguments.member]
        letters = app.dues_letters.prepare_certificates(period.year, party_ids, again=is_duplicate)
        _print_or_send(context, letters, arguments)
        return

    payments = [row.id for row in app.dues.payments() if period.starts_on <= row.paid_on <= period.ends_on]
    _print_or_send(context, app.dues_letters.prepare_receipts(payments, again=is_duplicate), arguments)


def _print_or_send(context: CommandContext, letters: Correspondence, arguments: Namespace) -> None:
    """Print or send the letters, and report each excluded addressee with the reason."""
    letters = letters.without_bounced_addresses(context.app.outbox.bounced_addresses())
    requested = _select_addressees(letters, set(arguments.member))
    recipients = [addressee for addressee in requested if addressee.exclusion_reason is None]
    warn_of_missing_sender_details(letters)

    report: list[str] = []
    if not arguments.dry_run:
        if requested and not recipients:
            raise UserError(
                N_("No letter for {name} ({reason})"),
                name=requested[0].name,
                reason=_format_exclusion_reason(requested[0]),
            )
        report = _deliver_letters(context, letters, recipients, arguments)

    if arguments.json:
        echo_json([_serialize_addressee(addressee) for addressee in requested])
        return

    if arguments.dry_run:
        rows = [(addressee.number, addressee.name, addressee.detail) for addressee in recipients]
        echo_table((_("No."), _("Name"), letters.detail_title), rows)
    for line in report:
        echo(line)
    for addressee in requested:
        if addressee.exclusion_reason is not None:
            echo_error(
                _("No letter for {name} ({reason})", name=addressee.name, reason=_format_exclusion_reason(addressee))
            )


def _select_addressees(letters: Correspondence, numbers: set[str]) -> list[Addressee]:
    """Return the addressees with these member numbers, or all of them if no number is given."""
    from secretariat.features.dues.documents.letters import DebtLetters

    if isinstance(letters, DebtLetters):  # a household's letter goes to the member who holds its due
        holder_numbers = {}
        for debtor in letters.debtors.values():
            for due in debtor.dues:
                for member in due.covered:
                    holder_numbers[member.number] = due.number
        numbers = {holder_numbers.get(number, number) for number in numbers}

    selected = [addressee for addressee in letters.addressees if not numbers or addressee.number in numbers]
    if unknown := numbers - {addressee.number for addressee in selected}:
        raise NotFoundError(N_("There is no letter to send to member “{number}”."), number=min(unknown))
    return selected


def _deliver_letters(
    context: CommandContext, letters: Correspondence, recipients: list[Addressee], arguments: Namespace
) -> list[str]:
    """Write the PDF and, with ``--send``, queue the e-mails. Return the lines that report what was done."""
    email_count = sum(addressee.channel is Channel.EMAIL for addressee in recipients) if arguments.send else 0
    printed_count = len(recipients) - email_count
    if printed_count and not arguments.target:
        raise UserError(N_("Enter the name of the PDF, or use --dry-run to list the recipients."))
    target = check_document_path(arguments.target, ending=".pdf") if arguments.target else None

    report = []
    if arguments.send:
        keys = [enclosure.key for enclosure in letters.enclosures if enclosure.is_selected]
        message = send_letters(context.app, letters, recipients, keys, target)
        if email_count:
            report.append(message)
    elif target is not None:
        letters.write_pages(target, recipients, (), ConsoleProgress())

    if printed_count:
        report.append(ngettext("{count} letter: {file}", "{count} letters: {file}", printed_count, file=target))
    return report


def _serialize_addressee(addressee: Addressee) -> dict[str, Any]:
    return {
        "number": addressee.number,
        "name": addressee.name,
        "person": addressee.person,
        "channel": addressee.channel,
        "email": addressee.email,
        "owes": addressee.detail,
        "left_out": _format_exclusion_reason(addressee),
    }


def _format_exclusion_reason(addressee: Addressee) -> str:
    """Return the translated reason why an addressee is left out, or an empty string."""
    if addressee.exclusion_reason is None:
        return ""
    message, values = addressee.exclusion_reason
    return _(message, **values)
