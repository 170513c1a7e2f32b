"""Describe the checks of an account's statements and balance."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_short_date,
)
from secretariat.core.tones import OptionalTone
from secretariat.features.bank.rows import (
    AccountFinding,
    BankAccountDetail,
    BankReconciliation,
)
from secretariat.features.bank.rules.statement_checks import FindingKind
from secretariat.features.bank.text.amounts import format_bank_amount

_MAX_FINDINGS_SHOWN = 2


def format_statement_issue(account_finding: AccountFinding) -> str:
    """Describe a gap, balance mismatch or contradiction in an account's statements."""
    finding = account_finding.finding
    first = format_short_date(finding.first_on)
    last = format_short_date(finding.last_on)
    amount = format_bank_amount(finding.amount, account_finding.account.currency) if finding.amount is not None else ""

    if finding.kind is FindingKind.SUM:
        return _(
            "Lines are missing from the statement from {first} to {last}. The difference is {amount}.",
            first=first,
            last=last,
            amount=amount,
        )

    if account_finding.line is not None:
        file_name, other_file_name = account_finding.files
        return _(
            "“{file}” has a line that is not in “{other}”: {text}, {amount} on {day}. Remove the wrong file.",
            file=file_name,
            other=other_file_name,
            text=account_finding.line.text,
            day=format_short_date(account_finding.line.booked_on),
            amount=format_bank_amount(account_finding.line.amount, account_finding.account.currency),
        )
    if finding.kind is FindingKind.DIFFERENT:
        return _("Two statements disagree from {first} to {last}", first=first, last=last) + "."

    if finding.first_on == finding.last_on:
        message = _("Transactions are missing before {day}", day=first)
    else:
        days = (finding.last_on - finding.first_on).days + 1
        message = ngettext(
            "{count} day is missing: {first}",
            "{count} days are missing: from {first} to {last}",
            days,
            first=first,
            last=last,
        )
    return _("{said}, and the balance differs by {amount}.", said=message, amount=amount) if amount else f"{message}."


def describe_balance_check(detail: BankAccountDetail) -> tuple[OptionalTone, str]:
    """Return ``(tone, message)`` for the check of an account's balance.

    The tone is ``ok`` only if the check was possible and passed.
    """
    last = detail.statement
    warnings = list(map(format_statement_issue, detail.findings[-_MAX_FINDINGS_SHOWN:]))
    if last is not None and last.unread_count:
        warnings.append(
            ngettext(
                "{count} line of “{file}” could not be read. Download it again.",
                "{count} lines of “{file}” could not be read. Download it again.",
                last.unread_count,
                file=last.file_name,
            )
        )
    if warnings:
        return "warn", " ".join(warnings)

    if detail.online_totals is not None:
        if detail.online_totals.balance < 0 and not detail.waiting_count:
            return "warn", _("This account is below zero: payments are missing, or a refund came after its payout.")
        return "", _("Compare this balance with the one on the website.")

    if detail.reconciliation is None:
        return "", _("This account is in another currency and is not part of your books.")
    if last is None or last.closing is None:
        return "warn", _("The file gives no balance. Enter it to check for missing transactions.")
    if detail.waiting_count:
        return "", _("The balance will be checked once all lines are matched.")
    if detail.wrong_year_end is not None and not detail.reconciliation.difference:
        return _describe_reconciliation(detail.wrong_year_end, detail.currency)
    return _describe_reconciliation(detail.reconciliation, detail.currency)


def _describe_reconciliation(reconciliation: BankReconciliation, currency: str) -> tuple[OptionalTone, str]:
    if difference := reconciliation.difference:
        gap = _(
            "On {day}, your accounts differ from the bank by {amount}.",
            day=format_short_date(reconciliation.on),
            amount=format_bank_amount(abs(difference), currency),
        )
        advice = _("Check the opening balance and the ignored lines.")
        if reconciliation.postdated:
            advice = _(
                "The line of {day} is counted at a later date. Unlock its period, or unmatch it and match it again.",
                day=format_short_date(reconciliation.postdated[0]),
            )
        return "warn", f"{gap} {advice}"

    if reconciliation.overdue:
        return "warn", ngettext(
            "{count} transaction should be on a statement by now. Check its account, and that it was not "
            "entered twice.",
            "{count} transactions should be on a statement by now. Check their account, and that they were not "
            "entered twice.",
            len(reconciliation.overdue),
        )

    if not reconciliation.has_two_balances:
        return "", _("The balance is saved. It will be used to check the next statement.")
    if reconciliation.outstanding:
        return "ok", ngettext(
            "Your accounts agree with the bank, allowing for {count} transaction not yet on the statement.",
            "Your accounts agree with the bank, allowing for {count} transactions not yet on the statement.",
            len(reconciliation.outstanding),
        )
    return "ok", _("Your accounts agree with the bank.")
