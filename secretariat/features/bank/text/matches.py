"""Describe the matches of bank lines, and the proposals for them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import (
    format_date,
    format_list,
    format_month_year,
    format_short_date,
    join_details,
)
from secretariat.features.bank.rows import (
    ReconciliationLineRow,
)
from secretariat.features.bank.rules.deposit_contents import DepositItem
from secretariat.features.bank.rules.matching_types import BankMovement
from secretariat.features.bank.rules.proposals import BankLineShare, BankMatchProposal, Clue, MatchKind, MatchProof
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.features.ledger.rules.kinds import CategoryKey

_MAX_NAMES = 3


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

    if share.is_due_refund:
        return share.name, _("Refund of the {year} dues", year=share.number)
    if share.kind is MatchKind.CREDIT:
        if share.transaction_id is not None:  # it may return a gift as well as a credit
            return share.name, join_details(_("Refund paid"), share.number)
        return share.name, _("Credit of {number} refunded", number=share.number)
    if share.kind is not MatchKind.PAYMENT:
        message = _("{number} bounced") if share.kind is MatchKind.BOUNCE else _("{number} refunded")
        return share.name, message.format(number=share.number)

    if share.label:
        return share.name, share.label
    if share.cheque_number:
        return share.name, _("Cheque {number}", number=share.cheque_number)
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
    if first.kind is MatchKind.REFUND or all(share.kind is MatchKind.CREDIT for share in shares):
        names = _format_few_names(share.name for share in shares if share.name)
        return _("{amount} refunded to {name}", amount=amount, name=names) + "."
    if first.kind is MatchKind.IGNORED:
        return _("Line of {amount} ignored: it stays in the list.", amount=amount)

    names = _format_few_names(map(format_share_title, shares))
    return _("{amount} recorded: {names}.", amount=amount, names=names)


def _format_few_names(names: Iterable[str]) -> str:
    """Join distinct names, and count those that would make a notice cover the list under it."""
    distinct = list(dict.fromkeys(names))
    if len(distinct) <= _MAX_NAMES:
        return format_list(distinct)
    shown = distinct[: _MAX_NAMES - 1]
    return format_list([*shown, ngettext("{count} other", "{count} others", len(distinct) - len(shown))])


def format_accepted_lines(rows: Sequence[ReconciliationLineRow], left_out: Mapping[int, str], currency: str) -> str:
    """Report on recognised lines that were accepted together, and name those ``left_out``, each with its reason."""
    accepted = [row for row in rows if row.id not in left_out]
    total = format_bank_amount(sum((row.line.amount for row in accepted), Decimal(0)), currency)
    summary = ngettext("{count} line matched, {amount}", "{count} lines matched, {amount}", len(accepted), amount=total)

    sentences = [f"{summary}.{format_late_booking([(row, row.proposals[0].shares) for row in accepted])}"]
    for row in rows:
        if row.id in left_out:
            day = format_short_date(row.line.booked_on)
            amount = format_bank_amount(row.line.amount, currency)
            sentences += [
                _("The line of {day}, for {amount}, is left to check.", day=day, amount=amount),
                left_out[row.id],
            ]
    return " ".join(sentences)


def format_slip_gap(row: ReconciliationLineRow, slip: DepositItem) -> str:
    """Say by how much a deposit differs from a slip, e.g. « Remise du 25 septembre 2027 : 15,00 € d'écart »."""
    gap = format_bank_amount(abs(row.line.amount - slip.share.amount), row.currency)
    return _("Deposit of {day}: a difference of {amount}", day=format_date(slip.day), amount=gap)
