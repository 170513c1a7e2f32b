"""Format the accounting texts shared by the screen, the CLI and the export's cover page."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_day_month,
    format_list,
    format_money,
    format_short_date,
)
from secretariat.features.accounting.rows import (
    ClosingIssue,
    ClosingIssueKind,
    DuesBalanceTotal,
    PeriodAccounts,
    PeriodDueRow,
)
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.accounting.rules.journal_entries import DuesBalanceTerm
from secretariat.features.association.rules import Territory
from secretariat.features.finance.rules.periods import AccountingPeriod, compute_tax_receipt_deadline

_MAX_NUMBERS = 5  # payment numbers listed per issue


def format_accounting_period(span: AccountingPeriod) -> str:
    """Format a period, e.g. « du 1er janvier au 31 décembre 2026 »."""
    first = format_day_month if span.first_on.year == span.last_on.year else format_date
    return _("from {first} to {last}", first=first(span.first_on), last=format_date(span.last_on))


def build_archive_name(accounts: PeriodAccounts) -> str:
    """Return the file name of the accountant's export, e.g. « Dossier-2026.zip »."""
    return _("Accounts-{period}", period=accounts.year or "_".join(map(date.isoformat, accounts.span))) + ".zip"


def format_balance_term(accounts: PeriodAccounts, total: DuesBalanceTotal) -> tuple[str, str, str]:
    """Return ``(sign, label, count text)`` for a line of the dues balance, whose amount is shown unsigned."""
    span, year, count = accounts.span, accounts.year, total.count
    plus, minus = "+−" if total.amount >= 0 else "−+"
    members = ngettext("{count} member", "{count} members", count) if count else ""
    match total.term:
        case DuesBalanceTerm.OWED_BEFORE:
            return "", _("Still owed on {date}", date=format_date(span.first_on)), members
        case DuesBalanceTerm.CALLED:
            name = _("Dues charged in {year}", year=year) if year else _("Dues charged in the period")
            name = name if total.amount >= 0 else _("Cancelled or reduced, beyond what was called")
            calls = ngettext("{count} due", "{count} dues", count) if count else ""
            return plus, name, _append_future_dues(accounts, calls, lambda due: due.called)
        case DuesBalanceTerm.RECEIVED:
            name = _("Received in {year}", year=year) if year else _("Received in the period")
            name = name if total.amount >= 0 else _("Unpaid or given back, beyond what was received")
            return minus, name, ngettext("{count} payment", "{count} payments", count) if count else ""
        case DuesBalanceTerm.ADVANCES:
            return plus, _("Received in advance") if total.amount >= 0 else _("Paid by earlier advances"), ""
    return (
        "=",
        _("Owed on {date}", date=format_date(span.last_on)),
        _append_future_dues(accounts, members, lambda due: due.owed),
    )


def _append_future_dues(accounts: PeriodAccounts, count: str, part: Callable[[PeriodDueRow], Decimal]) -> str:
    """Append to a count the amount called for later years, which is owed but not yet income.

    For example, « 351 cotisations, dont 121 240,00 € pour 2027 ».
    """
    later = [due for due in accounts.dues if due.starts_on > accounts.span.last_on and part(due) > 0]
    if not (count and later):
        return count
    amount = format_money(sum(map(part, later), Decimal(0)), accounts.association.currency)
    years = format_list(sorted({due.year for due in later}))
    return _("{count}, with {amount} for {years}", count=count, amount=amount, years=years)


def format_journal_difference(accounts: PeriodAccounts, total: DuesBalanceTotal) -> str:
    """Describe the difference between a total on screen and in the journal; empty if they agree."""
    amount = format_money(abs(total.difference), accounts.association.currency)
    return _("{amount} of difference", amount=amount) if total.difference else ""


def format_closing_issue(gap: ClosingIssue, code: str, *, has_bank: bool = True) -> tuple[str, str]:
    """Return ``(title, effect on the accounts)`` for a closing issue; ``code`` is the currency."""
    count, amount = gap.count, _format_received_and_spent(gap, code) if gap.spent else format_money(gap.amount, code)
    numbers = ", ".join(gap.pieces[:_MAX_NUMBERS]) + "…" * (count > _MAX_NUMBERS)
    match gap.lack:
        case ClosingIssueKind.NO_STATEMENT:
            return _("No bank statement"), _("Nothing was checked against the bank")
        case ClosingIssueKind.STATEMENT:
            assert gap.days is not None
            title = _(
                "Statement from {first} to {last}",
                first=format_short_date(gap.days[0]),
                last=format_short_date(gap.days[1]),
            )
            return title, _("{account}: without it, the balance is not verified", account=gap.account)
        case ClosingIssueKind.LATE_LINES:
            title = ngettext("{count} bank line came after the lock", "{count} bank lines came after the lock", count)
            return title, _("{amount}, counted on the first day after it", amount=amount)
        case ClosingIssueKind.DISAGREEING:
            assert gap.days is not None
            first, last = map(format_short_date, gap.days)
            title = _("Two statements disagree from {first} to {last}", first=first, last=last)
            return title, _("{account}: a movement may be counted twice", account=gap.account)
        case ClosingIssueKind.BANK_DIFFERENCE:
            assert gap.amount is not None
            title, amount = _("The accounts differ from the statements"), format_money(abs(gap.amount), code)
            if gap.amount > 0:
                return title, _("{amount} more than at the bank", amount=amount)
            return title, _("{amount} less than at the bank", amount=amount)
        case ClosingIssueKind.LATER:
            title = ngettext(
                "{count} bank line is explained after the period",
                "{count} bank lines are explained after the period",
                count,
            )
            return title, _("{amount}, in the suspense account", amount=amount)
        case ClosingIssueKind.UNSEEN:
            title = ngettext(
                "{count} payment or refund is on no statement", "{count} payments or refunds are on no statement", count
            )
            return title, _("{amount}, counted at the bank: {numbers}", amount=amount, numbers=numbers)
        case ClosingIssueKind.TWICE:
            title = ngettext(
                "{count} bank line seems to be typed already", "{count} bank lines seem to be typed already", count
            )
            return title, _("{amount}, counted twice at the bank until matched", amount=amount)
        case ClosingIssueKind.CHEQUES:
            title = ngettext("{count} cheque not brought to the bank", "{count} cheques not brought to the bank", count)
            return title, _("{amount}, noted as “to be banked”", amount=amount)
        case ClosingIssueKind.KEPT:
            title = ngettext("{count} cheque kept for later", "{count} cheques kept for later", count)
            return title, _("{amount}, counted as received once brought to the bank", amount=amount)
        case ClosingIssueKind.GONE_BACK:
            title = ngettext(
                "{count} cancelled payment is still at the bank",
                "{count} cancelled payments are still at the bank",
                count,
            )
            return title, _(
                "{amount} came in, and no line of the bank takes them out again: {numbers}",
                amount=amount,
                numbers=numbers,
            )
        case ClosingIssueKind.BOUNCES:
            title = ngettext("{count} unpaid cheque to see to", "{count} unpaid cheques to see to", count)
            return title, _("{amount}, still counted as received", amount=amount)
        case ClosingIssueKind.LINES:
            title = ngettext("{count} bank line not explained", "{count} bank lines not explained", count)
            return title, _("{amount}, in the suspense account", amount=amount)
        case ClosingIssueKind.SLIPS:
            title = ngettext("{count} slip without its bank line", "{count} slips without their bank lines", count)
            return title, _("{amount}, counted as being at the bank", amount=amount)
        case ClosingIssueKind.CREDITS:
            title = ngettext("{count} payment with money left", "{count} payments with money left", count)
            return title, _("{amount}, given to no dues", amount=amount)
        case ClosingIssueKind.LEFT:
            title = ngettext("{count} due of a member who left", "{count} dues of members who left", count)
            return title, _("{amount}, still counted as owed", amount=amount)
        case ClosingIssueKind.PLACES:
            title = _("Money for places at events is in no account")
            return title, (
                _("{amount}: it counts once its bank line is classed under events", amount=amount)
                if has_bank
                else _("{amount}, listed separately for the accountant", amount=amount)
            )


def _format_received_and_spent(gap: ClosingIssue, code: str) -> str:
    """Format the received and spent amounts separately, since their net matches no account balance."""
    received, spent = gap.spent + (gap.amount or 0), format_money(gap.spent, code)
    if not received:
        return _("{spent} spent", spent=spent)
    return _("{came} received and {spent} spent", came=format_money(received, code), spent=spent)


def format_gift_declaration_reminder(accounts: PeriodAccounts) -> str:
    """Return the reminder to declare tax receipts for a full year with gifts; otherwise an empty string."""
    has_gifts = any(entry.net_amount(LedgerAccount.GIFTS) for entry in accounts.entries)
    if not (has_gifts and accounts.year and accounts.association.territory is Territory.METROPOLE):
        return ""
    message = _(
        "If tax receipts were given for gifts, their number and their total are to be declared online by {date}."
    )
    return message.format(date=format_date(compute_tax_receipt_deadline(accounts.span.last_on)))


def format_lock_status(accounts: PeriodAccounts) -> str:
    """Describe a period as locked or provisional; empty if it has ended but is not locked."""
    if (locking := accounts.locking) is None:
        return "" if accounts.is_over else _("The period is not over: these figures are provisional.")
    if locking.locked_by:
        return _("Locked on {date}, by {name}.", date=format_date(locking.locked_on), name=locking.locked_by)
    return _("Locked on {date}", date=format_date(locking.locked_on)) + "."
