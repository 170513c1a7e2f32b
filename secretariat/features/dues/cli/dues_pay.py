"""Define the ``dues pay`` command, which records a payment."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Iterable
from datetime import date
from typing import TYPE_CHECKING

from secretariat.cli.arguments import parse_year_argument
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import Currency, get_currency, parse_amount
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rules.family_offers import compute_savings
from secretariat.features.dues.rules.payment_season import find_labelled_year
from secretariat.features.dues.rules.settlement import Charge, split_payment
from secretariat.features.dues.text.payment_phrases import describe_payment_parts
from secretariat.features.ledger.cli import find_by_name
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, CategoryKey, PaymentMethod
from secretariat.features.members.cli import find_member_id, find_member_ids
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.ledger.rows.book import AccountRow


def add_pay_command(dues: Subparsers) -> None:
    """Register ``dues pay``."""
    parser = add_command(dues, "pay", record_payment, _("record a payment"))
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


def record_payment(context: CommandContext, arguments: Namespace) -> None:
    """Record a dues payment and print the remaining balance of each member concerned.

    Raises ``UserError`` if ``--whole`` is misused, and ``OverpaidError`` if no option says where an excess goes.
    """
    from secretariat.features.dues.service.payment_checks import OverpaidError

    app = context.app
    currency_unit = get_currency(app.association.detail().currency)
    today = app.today
    amount = parse_amount(arguments.amount, currency_unit)
    party_id = None if arguments.unknown else find_member_id(app, arguments.number)
    debtor_ids = find_member_ids(app, arguments.debtors)
    paid_on = parse_date(arguments.on, DateTense.PAST, today) if arguments.on else today

    year = arguments.year or find_labelled_year(arguments.reference)
    if not year:
        year = _find_year_of_payment(app, debtor_ids[0] if debtor_ids else party_id, paid_on)
    charges, first_ids = _load_payable_charges(app, debtor_ids, year, paid_on)

    rest_category = _find_rest_category(app, arguments)
    if arguments.whole and (rest_category is None or debtor_ids):
        raise UserError(N_("--whole goes with --gift or --category, and without --for."))
    account = find_by_name(app.ledger.accounts(), arguments.account) if arguments.account else None
    method = _choose_method(arguments, account)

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

    savings = compute_savings({charge.id: charge.family_offer for charge in charges})
    return [charge.lower(savings.get(charge.id, ZERO)) for charge in charges], first_ids


def _choose_method(arguments: Namespace, account: AccountRow | None) -> PaymentMethod:
    """Return the method that a cheque number or an account of named means implies, or else that of ``--method``."""
    if arguments.cheque:
        return PaymentMethod.CHEQUE
    if account and account.kind is AccountKind.VOUCHERS:
        return PaymentMethod.VOUCHER
    return PaymentMethod(arguments.method)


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
