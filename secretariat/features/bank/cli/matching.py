"""Define the bank commands that match the lines of statements."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Sequence
from decimal import Decimal
from typing import TYPE_CHECKING

from secretariat.cli.arguments import parse_financial_year_argument, parse_positive_int
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_json, echo_table
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.features.bank.cli.service_access import get_bank_service
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rules.line_text_parsing import find_named_counterpart
from secretariat.features.bank.rules.matching_types import Counterpart, choose_category_key
from secretariat.features.bank.rules.proposals import (
    BankLineShare,
    BankMatchProposal,
    MatchKind,
    attribute_to_payer,
    build_category_share,
)
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.features.bank.text.matches import (
    format_accepted_lines,
    format_late_booking,
    format_match_clue,
    format_match_confirmation,
    format_match_proof,
    format_shares_summary,
    format_slip_gap,
)
from secretariat.features.dues.cli.dues import find_due_by_reference
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.bank.rows import ReconciliationLineRow

_CATEGORY_KEYS_BY_HEADING = {
    "fees": CategoryKey.BANK_FEES,
    "gift": CategoryKey.GIFTS,
    "grant": CategoryKey.GRANTS,
    "event": CategoryKey.EVENTS,
}


def add_matching_commands(bank: Subparsers) -> None:
    """Register the reconciliation subcommands under ``bank``."""
    add_command(
        bank, "waiting", list_unmatched_lines, _("list the unmatched lines and their suggestions"), has_json=True
    )
    add_command(bank, "accept", accept_certain_matches, _("accept all automatic matches"), has_json=True)

    match_parser = add_command(
        bank, "match", match_bank_line, _("match a line with a suggestion or with dues"), has_json=True
    )
    class_parser = add_command(
        bank, "class", classify_bank_line, _("categorise a line that is not a dues payment"), has_json=True
    )
    ignore_parser = add_command(bank, "ignore", ignore_bank_line, _("ignore a line without deleting it"), has_json=True)
    reopen_parser = add_command(bank, "reopen", reopen_bank_line, _("unmatch a line"), has_json=True)
    for parser in (match_parser, class_parser, ignore_parser, reopen_parser):
        parser.add_argument("line", type=parse_positive_int, metavar="N")

    for parser in (match_parser, class_parser):
        parser.add_argument("--again", action="store_true", help=_("the same amount was received a second time"))

    exclusive_group = match_parser.add_mutually_exclusive_group()
    exclusive_group.add_argument(
        "--proposal",
        type=parse_positive_int,
        default=1,
        metavar="N",
        help=_("the suggestion to use (default: the first)"),
    )
    exclusive_group.add_argument("--dues", nargs="+", metavar="COT-…", help=_("the dues to pay, in order"))
    match_parser.add_argument("--rest", metavar=_("NAME"), help=_("the category of any excess (default: credit)"))

    heading_help = _("a category, another account, or fees, gift, grant, event, transfer or other")
    class_parser.add_argument("heading", metavar=_("NAME"), help=heading_help)
    class_parser.add_argument("--label", metavar="TEXT", default="")

    list_parser = add_command(
        bank, "explained", list_matched_lines, _("list the matched, categorised and ignored lines"), has_json=True
    )
    list_parser.add_argument("--year", type=parse_financial_year_argument, metavar="Y")


def list_unmatched_lines(context: CommandContext, arguments: Namespace) -> None:
    """Print the bank lines still to be matched, with their ranked proposals."""
    bank = get_bank_service(context.app)
    rows = bank.unmatched_lines()
    if arguments.json:
        echo_json(
            [
                _serialize_line(row) | {"proposals": [_serialize_proposal(proposal, row) for proposal in row.proposals]}
                for row in rows
            ]
        )
        return

    for row in rows:
        echo(
            f"{row.id}  {format_short_date(row.line.booked_on)}  "
            f"{format_bank_amount(row.line.amount, row.currency)}  {row.line.text}"
        )
        for rank, proposal in enumerate(row.proposals, 1):
            reason = format_match_proof(proposal) if proposal.is_certain else " ; ".join(_format_clues(proposal, row))
            echo(f"    {rank}. {format_shares_summary(proposal.shares)} — {reason}")
        if slip := row.deposit.close_slip:
            echo(f"    {format_slip_gap(row, slip)} ({slip.share.number})")
    echo(_format_unmatched_count(bank.detail().waiting_count))  # only the oldest lines are listed


def accept_certain_matches(context: CommandContext, arguments: Namespace) -> None:
    """Match the bank lines that have a certain proposal in one undoable step, and name those that are left out."""
    app = context.app
    bank = get_bank_service(app)
    rows = [row for row in bank.unmatched_lines() if row.is_certain]
    left_out = bank.match_certain([MatchLine(line_id=row.id, shares=row.proposals[0].shares) for row in rows])

    accepted = [row for row in rows if row.id not in left_out]
    unmatched_count = bank.detail().waiting_count
    if arguments.json:
        total = sum((row.line.amount for row in accepted), Decimal(0))
        accepted_ids = [row.id for row in accepted]
        echo_json({"accepted": accepted_ids, "total": total, "waiting": unmatched_count, "left_out": list(left_out)})
    else:
        summary = format_accepted_lines(rows, left_out, app.association.detail().currency)
        echo(f"{summary} {_format_unmatched_count(unmatched_count)}")


def match_bank_line(context: CommandContext, arguments: Namespace) -> None:
    """Match a bank line with one of its proposals, or with the dues named by ``--dues``.

    Any remainder becomes credit of the last due's member, unless ``--rest`` gives a heading. Raises ``NotFoundError``
    for an unknown line, proposal, due or heading.
    """
    row = _find_unmatched_line(context.app, arguments.line)
    if arguments.dues:
        shares = _build_dues_shares(context.app, row, arguments.dues, arguments.rest)
    else:
        shares = _build_proposal_shares(context.app, row, arguments.proposal, arguments.rest)
    _record_match(context, arguments, row, *shares)


def _build_proposal_shares(
    app: Application, row: ReconciliationLineRow, rank: int, rest_heading: str | None
) -> list[BankLineShare]:
    """Return the shares of the proposal of this rank, from 1, with any excess put under ``rest_heading``."""
    if rank > len(row.proposals):
        raise NotFoundError(N_("There is no such suggestion. See “bank waiting”, or name the dues."))

    *shares, last = row.proposals[rank - 1].shares
    is_excess = not (last.receivable_id or last.transaction_id or last.payment_id or last.is_called)
    if rest_heading and is_excess:
        last = _build_share(app, row, last.amount, rest_heading)
    return [*shares, last]


def _build_dues_shares(
    app: Application, row: ReconciliationLineRow, references: Sequence[str], rest_heading: str | None
) -> list[BankLineShare]:
    """Share a line among dues in the given order. The rest goes under ``rest_heading``, or else becomes credit."""
    dues = [find_due_by_reference(app, reference) for reference in references]
    shares = []
    rest = row.line.amount
    for due in dues:
        if part := min(rest, due.balance):
            shares.append(
                BankLineShare(MatchKind.PAYMENT, part, due.party_id, due.id, name=due.name, number=due.reference)
            )
            rest -= part

    if rest and rest_heading:
        shares.append(_build_share(app, row, rest, rest_heading))
    elif rest:
        shares.append(BankLineShare(MatchKind.PAYMENT, rest, dues[-1].party_id, name=dues[-1].name))
    return shares


def classify_bank_line(context: CommandContext, arguments: Namespace) -> None:
    """Put a bank line in a category, or record it as a transfer.

    Raises ``NotFoundError`` for an unknown line or heading.
    """
    row = _find_unmatched_line(context.app, arguments.line)
    _record_match(
        context, arguments, row, _build_share(context.app, row, row.line.amount, arguments.heading, arguments.label)
    )


def _build_share(
    app: Application, row: ReconciliationLineRow, amount: Decimal, name: str, label: str = ""
) -> BankLineShare:
    """Build the share of a category or account named on the command line. Raises ``NotFoundError``.

    ``other`` takes the category that the label names, else a sundry one. ``transfer`` takes the account that is
    proposed, else the only other one.
    """
    offered = [
        item
        for item in get_bank_service(app).counterparts()
        if item.account_id != row.account_id and item.can_be_chosen(amount)
    ]
    by_key = {item.key: item for item in offered}
    accounts = [item for item in offered if item.account_kind]

    counterpart: Counterpart | None
    if name == "transfer":
        counterpart = find_named_counterpart(accounts, label, amount) or _guess_transfer_account(row, accounts)
    elif name == "other":
        sundry = by_key.get(CategoryKey.OTHER_INCOME if amount > 0 else CategoryKey.OTHER_EXPENSES)
        counterpart = find_named_counterpart([item for item in offered if item.category_id], label, amount) or sundry
    elif name in _CATEGORY_KEYS_BY_HEADING:
        counterpart = by_key.get(choose_category_key(_CATEGORY_KEYS_BY_HEADING[name], amount))
    else:
        counterpart = find_named_counterpart(offered, name, amount)

    if counterpart is None:
        choices = accounts if name == "transfer" else offered
        names = format_list([item.name for item in choices])
        raise NotFoundError(N_("Instead of “{name}”, give one of these names: {names}."), name=name, names=names)
    return attribute_to_payer(build_category_share(amount, counterpart, label), row.proposals)


def _guess_transfer_account(row: ReconciliationLineRow, accounts: Sequence[Counterpart]) -> Counterpart | None:
    """Return the account proposed for a line, or else the only possible one. Cash counts only if nothing else does."""
    for proposal in row.proposals:
        for share in proposal.shares:
            if share.account_kind:
                return share.counterpart

    candidates = [account for account in accounts if account.account_kind is not AccountKind.CASH] or accounts
    return candidates[0] if len(candidates) == 1 else None


def ignore_bank_line(context: CommandContext, arguments: Namespace) -> None:
    """Mark an unmatched bank line as ignored. Raises ``NotFoundError`` if no unmatched line has the number."""
    row = _find_unmatched_line(context.app, arguments.line)
    _record_match(context, arguments, row, BankLineShare(MatchKind.IGNORED, row.line.amount))


def reopen_bank_line(context: CommandContext, arguments: Namespace) -> None:
    """Remove a bank line's match so that the line can be matched again."""
    get_bank_service(context.app).unmatch(arguments.line)
    if arguments.json:
        echo_json({"line": arguments.line, "waiting": True})
    else:
        echo(_("Bank line unmatched"))


def list_matched_lines(context: CommandContext, arguments: Namespace) -> None:
    """Print the bank lines that were matched, classified or ignored, optionally of one financial year."""
    rows = get_bank_service(context.app).matched_lines(arguments.year)
    if arguments.json:
        echo_json(
            [
                _serialize_line(row)
                | {"shares": _serialize_shares(row.shares), "by": row.matched_by, "on": row.matched_on}
                for row in rows
            ]
        )
        return

    echo_table(
        (_("No."), _("Date"), _("Text"), _("Amount"), _("Recorded as")),
        [
            (
                row.id,
                format_short_date(row.line.booked_on),
                row.line.text,
                format_bank_amount(row.line.amount, row.currency),
                format_shares_summary(row.shares),
            )
            for row in rows
        ],
    )


def _find_unmatched_line(app: Application, line_id: int) -> ReconciliationLineRow:
    for row in get_bank_service(app).unmatched_lines():
        if row.id == line_id:
            return row
    raise NotFoundError(N_("No unmatched line has the number {number}. See “bank waiting”."), number=str(line_id))


def _record_match(
    context: CommandContext, arguments: Namespace, row: ReconciliationLineRow, *shares: BankLineShare
) -> None:
    command = MatchLine(line_id=row.id, shares=shares, is_another=getattr(arguments, "again", False))
    get_bank_service(context.app).match([command])
    if arguments.json:
        echo_json(_serialize_line(row) | {"shares": _serialize_shares(shares)})
    else:
        echo(format_match_confirmation(row.line, shares, row.currency) + format_late_booking([(row, shares)]))


def _format_unmatched_count(count: int) -> str:
    return ngettext("{count} line is left to match.", "{count} lines are left to match.", count)


def _serialize_line(row: ReconciliationLineRow) -> dict[str, object]:
    return row.line._asdict() | {"currency": row.currency}


def _serialize_shares(shares: tuple[BankLineShare, ...]) -> list[dict[str, object]]:
    serialized = []
    for share in shares:
        fields = {key: value for key, value in share._asdict().items() if not key.endswith("_id")}
        fields["counterpart"] = share.counterpart.name if share.counterpart else None
        fields["heading"] = _get_heading(share)
        serialized.append(fields)
    return serialized


def _get_heading(share: BankLineShare) -> str | None:
    """Return the word that ``bank class`` takes for a share's category or account, or None if it has neither."""
    if not share.counterpart:
        return None
    if share.account_kind:
        return "transfer"
    if share.category_key == CategoryKey.EVENT_COSTS:
        return "event"
    return next((heading for heading, key in _CATEGORY_KEYS_BY_HEADING.items() if key == share.category_key), "other")


def _format_clues(proposal: BankMatchProposal, row: ReconciliationLineRow) -> list[str]:
    return [f"{_(clue.about.label)} : {format_match_clue(clue, row.currency)}" for clue in proposal.clues]


def _serialize_proposal(proposal: BankMatchProposal, row: ReconciliationLineRow) -> dict[str, object]:
    return {
        "score": proposal.score,
        "certain": proposal.proof if proposal.is_certain else None,
        "shares": _serialize_shares(proposal.shares),
        "reasons": _format_clues(proposal, row),
    }
