"""Format messages about bank statement imports, matches and proposals."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import N_, _, ngettext, pgettext, screen_language
from secretariat.core.locale_formatting import (
    format_date,
    format_list,
    format_money,
    format_month_year,
    format_short_date,
    join_details,
)
from secretariat.core.money import EUR, XPF, Currency
from secretariat.core.tones import OptionalTone
from secretariat.features.bank.rows import (
    AccountFinding,
    BankAccountDetail,
    BankImportResult,
    BankReconciliation,
    ReconciliationLineRow,
    StatementImportResult,
)
from secretariat.features.bank.rules.matching_types import (
    BankLineShare,
    BankMatchProposal,
    BankMovement,
    Clue,
    MatchKind,
    MatchProof,
)
from secretariat.features.bank.rules.statement_checks import FindingKind
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.formats.statements.statement_types import StatementQuestion

QUESTIONS = {
    "column": N_("Which column contains the amounts?"),
    "sign": N_("Are these amounts income or expenses?"),
    "direction": N_("Are these amounts income or expenses?"),
    "days": N_("How are the dates written?"),
    "fees": N_("Do the amounts include the fees?"),
    "state": N_("Were these transactions completed?"),
    "bare": N_("Is this line a balance or a transaction?"),
    "end": N_("The file seems to be cut off. Is its last line complete?"),
    "twins": N_("A transaction with the same date and amount exists under another name. Is it the same one?"),
}
"""Questions asked during an import, by topic."""
PER_FILE_QUESTIONS = frozenset(("bare", "direction", "end", "twins"))
"""Topics of the questions whose answers are not remembered for later files."""
_MAX_DUPLICATES_SHOWN = 8
_MAX_FINDINGS_SHOWN = 2


def format_bank_amount(amount: Decimal, code: str) -> str:
    """Format an amount in a bank account's currency, which may be any currency code."""
    currency = get_input_currency(code)
    if code not in ("", currency.code):
        currency = Currency(code=code, decimals=2, symbol=code)
    return format_money(amount, currency)


def get_input_currency(code: str) -> Currency:
    """Return the currency used to enter an account's amounts: XPF (no decimals), else EUR (two decimals)."""
    return XPF if code == XPF.code else EUR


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
        advice = _("Check the opening balance, the ignored lines and the transactions ticked by hand.")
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


@screen_language()
def build_duplicates_question(pairs: Sequence[tuple[BankMovement, str]], currency: str) -> StatementQuestion:
    """Build the question whether new bank lines duplicate stored lines of the same date and amount.

    ``pairs`` holds each new line with the text of the stored one.
    """
    examples = "\n".join(
        _(
            "{day}, {amount}: “{text}” here, “{known}” before",
            day=format_short_date(line.booked_on),
            text=line.text,
            amount=format_bank_amount(line.amount, currency),
            known=stored_text,
        )
        for line, stored_text in pairs[:_MAX_DUPLICATES_SHOWN]
    )

    other = ngettext("Add this transaction", "Add these {count} transactions", len(pairs))
    same = ngettext("It is the same transaction", "They are the same {count} transactions", len(pairs))
    return StatementQuestion("twins", (("other", other), ("same", same)), examples)


def format_bank_import_result(result: BankImportResult) -> str:
    """Summarise how many lines of an imported file were new, with a warning if the file is very old."""
    existing_count = result.line_count - result.added_count
    if not result.added_count:
        return ngettext(
            "This line was already imported.",
            "These {count} lines were already imported.",
            existing_count,
        )

    message = ngettext("{count} new line", "{count} new lines", result.added_count)
    if existing_count:
        message += ngettext(", {count} already imported", ", {count} already imported", existing_count)
    if result.stale_on is not None:
        warning = _(
            "This statement ends on {day}. If it is the wrong file, undo the import.", day=format_date(result.stale_on)
        )
        return f"{message}. {warning}"
    return f"{message}."


def format_skipped_line_notices(statements: Sequence[StatementImportResult]) -> list[str]:
    """Return messages about the lines that an import skipped as pending or in a foreign currency."""
    messages = []
    if pending := sum(statement.pending_count for statement in statements):
        messages.append(
            ngettext(
                "{count} line that is pending, refused, refunded or paid offline was left out.",
                "{count} lines that are pending, refused, refunded or paid offline were left out.",
                pending,
            )
        )

    if foreign := sum(statement.foreign_count for statement in statements):
        messages.append(
            ngettext(
                "{count} line in another currency was left out.",
                "{count} lines in another currency were left out.",
                foreign,
            )
        )
    return messages


def format_match_clue(clue: Clue, currency: str) -> str:
    """Translate a match clue, formatting the amounts and dates in it."""

    def format_value(value: object) -> object:
        if isinstance(value, tuple):
            return " + ".join(format_bank_amount(amount, currency) for amount in value)
        if isinstance(value, date):
            return format_date(value)
        return format_bank_amount(value, currency) if isinstance(value, Decimal) else value

    return _(clue.message, **{name: format_value(value) for name, value in clue.values.items()})


def format_match_proof(proposal: BankMatchProposal) -> str:
    """Return the label explaining why a proposal is certain; empty if it has no proof."""
    if proposal.proof is MatchProof.HABIT:
        month, _space, _year = format_month_year(proposal.clues[0].values["day"]).rpartition(" ")
        return _(proposal.proof.label, month=month)
    return _(proposal.proof.label) if proposal.proof else ""


def format_share_labels(share: BankLineShare) -> tuple[str, str]:
    """Return ``(title, detail)`` for a share of a bank line, e.g. the member's name and the due paid."""
    if share.kind is MatchKind.CLASSED:
        return _format_classed_labels(share)
    if share.kind is MatchKind.SLIP:
        return _("Slip {number}", number=share.number), _("Cheque deposits")
    if share.kind is MatchKind.IGNORED:
        return pgettext("bank line", "Ignored"), ""

    if share.kind is MatchKind.CREDIT:
        if share.transaction_id is not None:  # it may return a gift as well as a credit
            return share.name, join_details(_("Refund paid"), share.number)
        return share.name, _("Credit of {number} refunded", number=share.number)
    if share.kind is not MatchKind.PAYMENT:
        message = _("{number} bounced") if share.kind is MatchKind.BOUNCE else _("{number} refunded")
        return share.name, message.format(number=share.number)

    if share.label:
        return share.name, share.label
    if share.transaction_id is not None:
        return share.name, _("Payment {number}", number=share.number)
    if share.is_called:
        return share.name, _("Enrolment for {year}", year=share.number)
    return share.name, _("Dues {number}", number=share.number) if share.receivable_id else _("Kept as credit")


def format_share_title(share: BankLineShare) -> str:
    """Return the first of a share's labels, e.g. the member's name."""
    title, _detail = format_share_labels(share)
    return title


def _format_classed_labels(share: BankLineShare) -> tuple[str, str]:
    name = share.counterpart.name if share.counterpart else ""
    if share.account_kind is not None:
        name = _("Transfer from {name}", name=name) if share.amount > 0 else _("Transfer to {name}", name=name)
    elif share.category_key is CategoryKey.GIFTS and share.amount < 0:
        name = _("Refund of a gift")

    if share.label:
        return share.label, name
    if share.account_kind:
        return name, ""
    direction = _("Money in") if share.amount > 0 else _("Expense")
    return name, share.name or direction


def format_shares_summary(shares: Sequence[BankLineShare]) -> str:
    """Describe all the shares of a bank line on one line."""
    return " + ".join(join_details(*format_share_labels(share)) for share in shares)


def format_late_booking(lines: Sequence[tuple[ReconciliationLineRow, Sequence[BankLineShare]]]) -> str:
    """Say that lines of a locked period were recorded on the first open date, after a space; empty if none was."""
    days = [
        row.counts_on
        for row, shares in lines
        if row.counts_on and any(not share.transaction_id and share.kind is not MatchKind.IGNORED for share in shares)
    ]
    if not days:
        return ""
    return " " + ngettext(
        "This line is dated in a locked period: it is recorded on {day}.",
        "{count} lines are dated in a locked period: they are recorded on {day}.",
        len(days),
        day=format_short_date(days[0]),
    )


def format_match_confirmation(line: BankMovement, shares: Sequence[BankLineShare], currency: str) -> str:
    """Return the confirmation shown after one bank line was matched."""
    first = shares[0]
    amount = format_bank_amount(abs(line.amount), currency)
    if first.kind is MatchKind.BOUNCE:
        amount = format_bank_amount(-first.amount, currency)
        return _("The payment from {name} bounced. {amount} is owed again.", name=first.name, amount=amount)
    if first.kind in (MatchKind.REFUND, MatchKind.CREDIT):
        return _("{amount} refunded to {name}", amount=amount, name=first.name) + "."
    if first.kind is MatchKind.IGNORED:
        return _("Line of {amount} ignored: it stays in the list.", amount=amount)

    names = format_list(list(dict.fromkeys(map(format_share_title, shares))))
    return _("{amount} recorded: {names}.", amount=amount, names=names)


def format_accepted_lines(count: int, total: Decimal, currency: str) -> str:
    """Format the number and total of accepted bank lines, e.g. « 41 lignes acceptées, 13 914,22 € »."""
    amount = format_bank_amount(total, currency)
    return ngettext("{count} line matched, {amount}", "{count} lines matched, {amount}", count, amount=amount)
