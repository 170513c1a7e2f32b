"""Format the accounting texts shared by the screen, the CLI and the export's cover page."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_day_month,
    format_money,
    format_short_date,
    format_shortened_names,
)
from secretariat.features.association.rules import Territory
from secretariat.features.closing.rows import ClosingIssue, ClosingIssueKind, PeriodAccounts
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis
from secretariat.features.ledger.rules.periods import AccountingPeriod, compute_tax_receipt_deadline

# Prefixes of account numbers.
_TREASURY = "5"
_EXPENSES = "6"
_INCOME = "7"
_MAX_DEBTORS = 5
_GIFTS = "754"


def format_accounting_period(span: AccountingPeriod) -> str:
    """Format a period, e.g. « du 1er janvier au 31 décembre 2026 »."""
    format_first = format_day_month if span.first_on.year == span.last_on.year else format_date
    return _("from {first} to {last}", first=format_first(span.first_on), last=format_date(span.last_on))


def build_archive_name(accounts: PeriodAccounts) -> str:
    """Return the file name of the accountant's export, e.g. « Dossier-2026.zip »."""
    return _("Accounts-{period}", period=accounts.year or "_".join(map(date.isoformat, accounts.span))) + ".zip"


def format_basis(accounts: PeriodAccounts) -> str:
    """Say in one sentence on which date income and expenses count in a period's journal."""
    if accounts.basis is AccountingBasis.CASH:
        return _("Cash basis: income and expenses count on the day they are paid.")
    return _("Accrual basis: income and expenses count as soon as they are owed.")


def list_result_lines(accounts: PeriodAccounts) -> list[tuple[str, Decimal]]:
    """Return ``(label, amount)`` for a period's income, expenses and result, then for each account at its end."""
    income = -accounts.net_amount(_INCOME)
    expenses = accounts.net_amount(_EXPENSES)

    balances: dict[str, Decimal] = {}
    for entry in accounts.entries:
        for line in entry.lines:
            if line.account.startswith(_TREASURY):
                balances[line.account_name] = balances.get(line.account_name, ZERO) + line.amount

    on = format_short_date(min(accounts.span.last_on, max(accounts.today, accounts.span.first_on)))
    return [
        (pgettext("books", "Income"), income),
        (pgettext("books", "Expenses"), expenses),
        (pgettext("books", "Result"), income - expenses),
        *((_("{account} on {date}", account=name, date=on), amount) for name, amount in balances.items() if amount),
    ]


def format_closing_issue(issue: ClosingIssue, currency: str) -> tuple[str, str]:
    """Return ``(title, effect on the accounts)`` for a closing issue."""
    count = issue.count
    amount = _format_received_and_spent(issue, currency) if issue.spent else format_money(issue.amount, currency)
    first = ""
    last = ""
    if issue.days:
        first = format_short_date(issue.days.first_on)
        last = format_short_date(issue.days.last_on)

    match issue.lack:
        case ClosingIssueKind.NO_OPENING:
            title = _("The opening balance of “{account}” is missing", account=issue.account)
            return title, _("The account is counted as starting from zero")
        case ClosingIssueKind.NO_STATEMENT:
            return _("No bank statement"), _("The balances were not checked against a statement")
        case ClosingIssueKind.STATEMENT:
            title = _("Statement missing from {first} to {last}", first=first, last=last)
            return title, _(
                "{account}: import it. If the account did not move, type the balance in Bank or import the next one",
                account=issue.account,
            )
        case ClosingIssueKind.DISAGREEING:
            title = _("Two statements disagree from {first} to {last}", first=first, last=last)
            return title, _("{account}: a transaction may be counted twice", account=issue.account)
        case ClosingIssueKind.LINES:
            title = ngettext("{count} bank line to match", "{count} bank lines to match", count)
            return title, _("{amount} to match with your accounts", amount=amount)
        case ClosingIssueKind.BANK_DIFFERENCE:
            assert issue.amount is not None
            title = _(
                "The balance of “{account}” differs from the statement of {date}", account=issue.account, date=last
            )
            amount = format_money(abs(issue.amount), currency)
            if issue.amount > 0:
                return title, _("{amount} more than at the bank", amount=amount)
            return title, _("{amount} less than at the bank", amount=amount)
        case ClosingIssueKind.UNSEEN:
            title = ngettext(
                "{count} transaction is on no statement", "{count} transactions are on no statement", count
            )
            return title, _("{amount}, counted in the bank balance", amount=amount)
        case ClosingIssueKind.UNSEEN_CHEQUES:
            title = ngettext("{count} old cheque is not matched", "{count} old cheques are not matched", count)
            return title, _("{amount}, counted twice if the deposit was classed as income", amount=amount)
        case ClosingIssueKind.NEGATIVE_CASH:
            title = _("“{account}” is below zero on {date}", account=issue.account, date=last)
            return title, _("{amount}: an income or a cash withdrawal is missing", amount=amount)
        case ClosingIssueKind.NEGATIVE_ONLINE:
            title = _("“{account}” has paid out more than it received", account=issue.account)
            return title, _("Its balance is {amount}. Import or enter the missing payments.", amount=amount)
        case ClosingIssueKind.MARKS:
            title = ngettext(
                "{count} due is marked “Settled before the import”",
                "{count} dues are marked “Settled before the import”",
                count,
            )
            return title, _("{amount}, not counted as income. Enter or import the payments.", amount=amount)
        case ClosingIssueKind.UNINVOICED:
            title = ngettext(
                "{category}: {count} amount has no invoice in this period",
                "{category}: {count} amounts have no invoice in this period",
                count,
                category=issue.account,
            )
            names = format_shortened_names(issue.debtors, _MAX_DEBTORS)
            detail = _("{names}: {amount}, counted with tax. Tell your accountant.", names=names, amount=amount)
            return title, detail
        case ClosingIssueKind.OVERDUE_CHEQUES | ClosingIssueKind.CHEQUES | ClosingIssueKind.KEPT:
            return _format_undeposited_cheques(issue.lack, count, amount)
        case ClosingIssueKind.CREDITS:
            title = ngettext("{count} payment from an unknown payer", "{count} payments from unknown payers", count)
            return title, _("{amount}, not counted as income", amount=amount)
        case ClosingIssueKind.LEFT:
            title = ngettext("{count} due owed by a former member", "{count} dues owed by former members", count)
            return title, _("{amount}, still counted as owed", amount=amount)


def _format_undeposited_cheques(kind: ClosingIssueKind, count: int, amount: str) -> tuple[str, str]:
    match kind:
        case ClosingIssueKind.OVERDUE_CHEQUES:
            title = ngettext(
                "{count} deferred cheque is past its deposit date",
                "{count} deferred cheques are past their deposit date",
                count,
            )
            return title, _("{amount}, not counted yet. Record the deposit with its real date.", amount=amount)
        case ClosingIssueKind.CHEQUES:
            title = ngettext("{count} cheque not deposited", "{count} cheques not deposited", count)
            return title, _("{amount}, counted as cheques to deposit", amount=amount)
        case _:
            title = ngettext("{count} deferred cheque", "{count} deferred cheques", count)
            return title, _("{amount}, counted once deposited", amount=amount)


def _format_received_and_spent(issue: ClosingIssue, currency: str) -> str:
    """Format the received and spent amounts separately, since their net matches no account balance."""
    received = issue.spent + (issue.amount or 0)
    spent = format_money(issue.spent, currency)
    if not received:
        return _("{spent} spent", spent=spent)
    return _("{came} received and {spent} spent", came=format_money(received, currency), spent=spent)


def format_gift_declaration_reminder(accounts: PeriodAccounts) -> str:
    """Return the reminder to declare tax receipts for a full year with gifts; otherwise an empty string."""
    has_gifts = bool(accounts.net_amount(_GIFTS))
    if not (has_gifts and accounts.year and accounts.association.territory is Territory.METROPOLE):
        return ""
    message = _("If tax receipts were issued for gifts, declare their number and total online by {date}.")
    return message.format(date=format_date(compute_tax_receipt_deadline(accounts.span.last_on)))


def format_lock_status(accounts: PeriodAccounts) -> str:
    """Describe a period as locked or provisional; empty if it has ended but is not locked."""
    lock = accounts.lock
    if lock is None:
        return "" if accounts.is_over else _("The period is not over: these figures are provisional.")
    if lock.locked_by:
        return _("Locked on {date}, by {name}.", date=format_date(lock.locked_on), name=lock.locked_by)
    return _("Locked on {date}", date=format_date(lock.locked_on)) + "."
