"""Define the ``finance`` commands."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, TypeVar

from secretariat.cli.command_context import (
    CommandContext,
    add_command,
    add_command_group,
)
from secretariat.cli.console import echo, echo_json, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import get_currency, parse_amount
from secretariat.core.text_normalization import name_key
from secretariat.features.ledger.commands import (
    RecordRefund,
    SaveAccount,
    SaveFinanceCategory,
    SaveTransaction,
    SplitDraft,
)
from secretariat.features.ledger.rows.book import AccountRow, FinanceCategoryRow
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKind
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application

Named = TypeVar("Named", AccountRow, FinanceCategoryRow)


def add_commands(commands: Subparsers) -> None:
    """Register the ``finance`` subcommands."""
    finance = add_command_group(commands, "finance", _("accounts, income, expenses and the financial report"))

    accounts = add_command_group(finance, "account", _("manage the accounts: bank, savings, cash"))
    add_command(accounts, "list", print_accounts, _("list the accounts with their balances"), has_json=True)
    account = add_command(accounts, "add", create_account, _("add an account"), has_json=True)
    kinds = [kind.value for kind in AccountKind if kind is not AccountKind.CHEQUES]
    account.add_argument("--kind", choices=kinds, default=AccountKind.BANK.value)
    account.add_argument("--opening", metavar=_("AMOUNT"), default="", help=_("its balance on the morning of that day"))

    categories = add_command_group(finance, "category", _("the categories of income and expenses"))
    add_command(categories, "list", print_categories, _("list the categories"), has_json=True)
    category = add_command(categories, "add", add_category, _("add a category"), has_json=True)
    category.add_argument("--kind", choices=[kind.value for kind in CategoryKind], required=True)
    for parser in (account, category):
        parser.add_argument("name", metavar="NAME")
        parser.add_argument("--number", default="", help=_("the account number for the accountant"))

    income = add_command(finance, "income", record_income_or_expense, _("record an income"), has_json=True)
    expense = add_command(finance, "expense", record_income_or_expense, _("record an expense"), has_json=True)
    for parser, kind in ((income, CategoryKind.INCOME), (expense, CategoryKind.EXPENSE)):
        parser.set_defaults(kind=kind)
        parser.add_argument("--account", metavar="NAME", required=True)
        parser.add_argument("--category", metavar="NAME", required=True)

    transfer = add_command(finance, "transfer", record_transfer, _("move money between two accounts"), has_json=True)
    transfer.add_argument("--from", dest="source", metavar="NAME", required=True)
    transfer.add_argument("--to", dest="target", metavar="NAME", required=True)
    for parser in (income, expense, transfer):
        parser.set_defaults(again=False)
        parser.add_argument("amount", metavar=_("AMOUNT"))
        parser.add_argument("--label", metavar="TEXT", default="")

    refund = add_command(
        finance, "refund", record_refund, _("record the refund of an expense or a gift"), has_json=True
    )
    refund.add_argument("id", type=int, metavar="ID", help=_("the id of the transaction, as given by --json"))
    refund.add_argument("amount", metavar=_("AMOUNT"))
    refund.add_argument("--account", metavar="NAME", required=True)
    refund.add_argument("--category", metavar="NAME")

    for parser in (income, refund):
        parser.add_argument("--again", action="store_true", help=_("the same amount was received a second time"))
    for parser in (account, income, expense, transfer, refund):
        parser.add_argument("--on", metavar=_("DATE"), default="")


def print_accounts(context: CommandContext, arguments: Namespace) -> None:
    rows = context.app.ledger.accounts()
    currency = context.app.association.detail().currency
    if arguments.json:
        echo_json_rows(rows, "name kind balance")
    else:
        echo_table((_("Account"), _("Balance")), [(row.name, format_money(row.balance, currency)) for row in rows])


def print_categories(context: CommandContext, arguments: Namespace) -> None:
    rows = context.app.ledger.categories()
    if arguments.json:
        echo_json_rows(rows, "name kind number=ledger_number")
    else:
        echo_table((_("Category"), _("Number")), [(row.name, row.ledger_number) for row in rows])


def create_account(context: CommandContext, arguments: Namespace) -> None:
    app = context.app
    command = SaveAccount(
        name=arguments.name,
        kind=AccountKind(arguments.kind),
        opening_balance=_parse_amount(app, arguments.opening or "0"),
        opened_on=_parse_day(app, arguments.on) if arguments.opening or arguments.on else None,
        ledger_number=arguments.number,
    )
    _echo_saved(arguments, app.ledger.save_account(command), _("Account saved: {name}", name=command.name))


def add_category(context: CommandContext, arguments: Namespace) -> None:
    """Add a category; one that exists already under that name is kept and shown."""
    ledger = context.app.ledger
    kind = CategoryKind(arguments.kind)
    wanted = (kind, name_key(arguments.name))
    existing = next((row for row in ledger.categories() if (row.kind, name_key(row.name)) == wanted), None)
    command = SaveFinanceCategory(
        id=existing.id if existing else None, name=arguments.name, kind=kind, ledger_number=arguments.number
    )
    _echo_saved(arguments, ledger.save_category(command), _("Category saved: {name}", name=command.name))


def record_income_or_expense(context: CommandContext, arguments: Namespace) -> None:
    """Record a transaction with one category. Raises ``UserError`` for an expense in an income category."""
    app = context.app
    amount = _parse_positive_amount(context.app, arguments.amount)

    # A supplier's refund is an income in an expense category, but a namesake of the same side comes first.
    categories = sorted(app.ledger.categories(), key=lambda row: row.kind is not arguments.kind)
    category = find_by_name(categories, arguments.category)
    if arguments.kind is CategoryKind.EXPENSE and category.kind is CategoryKind.INCOME:
        message = N_("“{name}” is an income category. To give money back, use “finance refund”.")
        raise UserError(message, name=category.name)

    split = SplitDraft(amount if arguments.kind is CategoryKind.INCOME else -amount, category_id=category.id)
    _save_transaction(app, arguments, arguments.account, split)


def record_refund(context: CommandContext, arguments: Namespace) -> None:
    app = context.app
    command = RecordRefund(
        transaction_id=arguments.id,
        is_another=arguments.again,
        category_id=find_by_name(app.ledger.categories(), arguments.category).id if arguments.category else None,
        amount=_parse_positive_amount(app, arguments.amount),
        refunded_on=_parse_day(app, arguments.on),
        account_id=find_by_name(app.ledger.accounts(), arguments.account).id,
    )
    _echo_saved(arguments, app.ledger.record_refund(command), _("Transaction recorded"))


def record_transfer(context: CommandContext, arguments: Namespace) -> None:
    app = context.app
    source = find_by_name(app.ledger.accounts(), arguments.source)
    split = SplitDraft(_parse_positive_amount(app, arguments.amount), account_id=source.id)
    _save_transaction(app, arguments, arguments.target, split)


def find_by_name(rows: Sequence[Named], name: str) -> Named:
    """Return the first account or category with a name, whatever its case and accents. Raises ``NotFoundError``."""
    for row in rows:
        if name_key(row.name) == name_key(name):
            return row
    names = ", ".join(row.name for row in rows)
    raise NotFoundError(N_("“{name}” does not exist. Choose among: {names}."), name=name, names=names)


def _save_transaction(app: Application, arguments: Namespace, account: str, split: SplitDraft) -> None:
    command = SaveTransaction(
        paid_on=_parse_day(app, arguments.on),
        account_id=find_by_name(app.ledger.accounts(), account).id,
        description=arguments.label,
        splits=(split,),
        is_another=arguments.again,
    )
    _echo_saved(arguments, app.ledger.save_transaction(command), _("Transaction recorded"))


def _echo_saved(arguments: Namespace, record_id: int, message: str) -> None:
    if arguments.json:
        echo_json({"id": record_id})
    else:
        echo(message)


def _parse_amount(app: Application, text: str) -> Decimal:
    return parse_amount(text, get_currency(app.association.detail().currency))


def _parse_positive_amount(app: Application, text: str) -> Decimal:
    if (amount := _parse_amount(app, text)) <= 0:
        raise UserError(N_("Enter an amount above zero."))
    return amount


def _parse_day(app: Application, text: str) -> date:
    return parse_date(text, DateTense.PAST, app.today) if text else app.today
