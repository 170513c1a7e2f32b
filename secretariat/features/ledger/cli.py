"""Define the ``finance`` commands."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, TypeVar

from secretariat.cli.arguments import parse_financial_year_argument
from secretariat.cli.command_context import (
    CommandContext,
    add_command,
    add_command_group,
)
from secretariat.cli.console import echo, echo_json, echo_json_rows, echo_table
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import NOTHING, format_money
from secretariat.core.money import get_currency, parse_amount
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.ledger.commands import (
    CountCash,
    RecordRefund,
    SaveAccount,
    SaveFinanceCategory,
    SaveTransaction,
    SplitDraft,
)
from secretariat.features.ledger.report_text import describe_cash_gap
from secretariat.features.ledger.rows.book import AccountRow, FinanceCategoryRow
from secretariat.features.ledger.rules.kinds import AccountKind, BudgetSource, CategoryKind
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.ledger.report_tables import ReportTable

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
        parser.add_argument("--class", dest="class_name", metavar="NAME", help=_("the class that it is for"))
    expense.add_argument("--grant", metavar="TEXT", help=_("the grant that pays for it, by words of its name"))

    transfer = add_command(finance, "transfer", record_transfer, _("move money between two accounts"), has_json=True)
    transfer.add_argument("--from", dest="source", metavar="NAME", required=True)
    transfer.add_argument("--to", dest="target", metavar="NAME", required=True)
    for parser in (income, expense, transfer):
        parser.set_defaults(again=False, grant=None)
        parser.add_argument("amount", metavar=_("AMOUNT"))
        parser.add_argument("--label", metavar="TEXT", default="")

    refund = add_command(
        finance, "refund", record_refund, _("record the refund of an expense or a gift"), has_json=True
    )
    refund.add_argument("id", type=int, metavar="ID", help=_("the id of the transaction, as given by --json"))
    refund.add_argument("amount", metavar=_("AMOUNT"))
    refund.add_argument("--account", metavar="NAME", required=True)
    refund.add_argument("--category", metavar="NAME")

    count = add_command(finance, "count", count_cash, _("compare the cash box with the sum counted"), has_json=True)
    count.add_argument("amount", metavar=_("AMOUNT"))
    count.add_argument("--account", metavar="NAME", required=True)
    count.add_argument("--record", action="store_true", help=_("record the gap as a sundry income or expense"))

    budget = add_command(finance, "budget", start_budget, _("start a year’s budget from the year before"))
    budget.add_argument("--year", type=parse_financial_year_argument, metavar="Y", required=True)
    budget.add_argument("--from", dest="source", choices=[source.value for source in BudgetSource], required=True)

    for parser in (income, refund):
        parser.add_argument("--again", action="store_true", help=_("the same amount was received a second time"))
    for parser in (account, income, expense, transfer, refund, count):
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
    if arguments.class_name:
        split = split._replace(activity_id=find_id_by_words(app.ledger.class_names(), arguments.class_name))
    _save_transaction(app, arguments, arguments.account, split)


def count_cash(context: CommandContext, arguments: Namespace) -> None:
    app = context.app
    command = CountCash(
        account_id=find_by_name(app.ledger.accounts(), arguments.account).id,
        counted_on=_parse_day(app, arguments.on),
        amount=_parse_amount(app, arguments.amount),
    )
    gap = app.ledger.record_cash_gap(command) if arguments.record else app.ledger.compute_cash_gap(command)
    if arguments.json:
        echo_json({"gap": f"{gap:.2f}"})
        return

    echo(describe_cash_gap(gap, app.association.detail().currency))
    if gap:
        echo(_("Transaction recorded") if arguments.record else _("Add --record to record this gap."))


def start_budget(context: CommandContext, arguments: Namespace) -> None:
    context.app.ledger.start_budget(arguments.year, BudgetSource(arguments.source))
    label = context.app.association.financial_years().get(arguments.year).label
    echo(_("Budget {year} started from the previous year", year=label))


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


def find_id_by_words(names: Mapping[int, str], text: str) -> int:
    """Return the id of the name that is a text, or of the only one with its words. Raises ``NotFoundError``."""
    words = normalize(text).split()
    ids = [id_ for id_, name in names.items() if name_key(name) == name_key(text)]
    ids = ids or [id_ for id_, name in names.items() if all(word in normalize(name) for word in words)]
    if len(ids) > 1:
        message = N_("“{name}” fits several names. Choose among: {names}.")
        raise NotFoundError(message, name=text, names=", ".join(names[id_] for id_ in ids))
    if not ids:
        message = N_("“{name}” does not exist. Choose among: {names}.")
        raise NotFoundError(message, name=text, names=", ".join(names.values()) or NOTHING)
    return ids[0]


def _save_transaction(app: Application, arguments: Namespace, account: str, split: SplitDraft) -> None:
    command = SaveTransaction(
        paid_on=_parse_day(app, arguments.on),
        account_id=find_by_name(app.ledger.accounts(), account).id,
        description=arguments.label,
        splits=(split,),
        grant_id=find_id_by_words(app.ledger.grant_names(), arguments.grant) if arguments.grant else None,
        is_another=arguments.again,
    )
    _echo_saved(arguments, app.ledger.save_transaction(command), _("Transaction recorded"))


def echo_report_tables(tables: Sequence[ReportTable], currency: str) -> None:
    for table in tables:
        echo("")
        lines = [(line.label, *(cell.format(currency) or NOTHING for cell in line.cells)) for line in table.lines]
        echo_table((table.title, *table.headers), lines)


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
