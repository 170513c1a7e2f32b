"""Define the reconciliation commands: bank waiting, accept, match, class, ignore, reopen, explained."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import CommandContext, add_command, parse_positive_int, parse_year_argument
from secretariat.cli.console import echo, echo_json, echo_table
from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rules.match_proposal_types import BankLineShare, BankMatchProposal, build_category_share
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text import (
    format_accepted_lines,
    format_bank_amount,
    format_match_clue,
    format_match_confirmation,
    format_match_proof,
    format_shares_summary,
)
from secretariat.features.dues.cli.dues import find_due_by_reference

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.bank.rows import ReconciliationLineRow


def add_matching_commands(bank: Any) -> None:
    """Register the reconciliation subcommands under ``bank``."""
    add_command(bank, "waiting", list_unmatched_lines, _("the lines to decide, with what each may be"), has_json=True)
    add_command(
        bank, "accept", accept_certain_matches, _("accept all the lines that are certain, in one step"), has_json=True
    )
    match_parser = add_command(
        bank, "match", match_bank_line, _("say what a line is: a proposal, or these dues"), has_json=True
    )
    class_parser = add_command(bank, "class", classify_bank_line, _("class a line that is no dues"), has_json=True)
    ignore_parser = add_command(
        bank, "ignore", ignore_bank_line, _("leave a line aside; it stays in the list"), has_json=True
    )
    reopen_parser = add_command(
        bank, "reopen", reopen_bank_line, _("let a line that was explained be decided again"), has_json=True
    )
    for parser in (match_parser, class_parser, ignore_parser, reopen_parser):
        parser.add_argument("line", type=parse_positive_int, metavar="N")
    exclusive_group = match_parser.add_mutually_exclusive_group()
    exclusive_group.add_argument(
        "--proposal", type=parse_positive_int, default=1, metavar="N", help=_("another than the first one")
    )
    exclusive_group.add_argument("--dues", nargs="+", metavar="COT-…", help=_("these dues, in this order"))
    headings = [heading.value for heading in BankCategory]
    match_parser.add_argument("--rest", choices=headings, help=_("what the dues leave over is this, not credit"))
    class_parser.add_argument("heading", choices=headings)
    class_parser.add_argument("--label", metavar="TEXT", default="")
    list_parser = add_command(
        bank, "explained", list_matched_lines, _("the lines that were matched, classed or ignored"), has_json=True
    )
    list_parser.add_argument("--year", type=parse_year_argument, metavar="Y")


def list_unmatched_lines(context: CommandContext, arguments: Any) -> None:
    """Print the bank lines still to be matched, with their ranked proposals."""
    rows = context.app.service(BankService).unmatched_lines()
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
            echo(f"    {rank}. [{proposal.score}] {format_shares_summary(proposal.shares)} — {reason}")
    echo(_format_unmatched_count(len(rows)))


def accept_certain_matches(context: CommandContext, arguments: Any) -> None:
    """Match all bank lines that have a certain proposal, in one undoable step."""
    app = context.app
    rows = app.service(BankService).unmatched_lines()
    certain = [MatchLine(line_id=row.id, shares=row.proposals[0].shares) for row in rows if row.is_certain]
    total, unmatched_count = app.service(BankService).match(certain), app.service(BankService).detail().waiting_count
    if arguments.json:
        echo_json({"accepted": [match.line_id for match in certain], "total": total, "waiting": unmatched_count})
    else:
        echo(
            f"{format_accepted_lines(len(certain), total, app.association.detail().currency)}. "
            f"{_format_unmatched_count(unmatched_count)}"
        )


def match_bank_line(context: CommandContext, arguments: Any) -> None:
    """Match a bank line with one of its proposals, or with the dues named by ``--dues``.

    Any remainder becomes credit of the last due's member, unless ``--rest`` gives a heading.
    """
    row = _find_unmatched_line(context.app, arguments.line)
    if not arguments.dues:
        if arguments.proposal > len(row.proposals):
            raise NotFoundError(N_("This line has no such proposal: look at “bank waiting”, or name its dues."))
        _record_match(context, arguments, row, *row.proposals[arguments.proposal - 1].shares)
        return
    shares, rest = [], row.line.amount
    dues = [find_due_by_reference(context.app, reference) for reference in arguments.dues]
    for due in dues:
        if part := min(rest, due.balance):
            shares.append(
                BankLineShare(MatchKind.PAYMENT, part, due.party_id, due.id, name=due.name, number=due.reference)
            )
            rest -= part
    if rest:
        credit = BankLineShare(MatchKind.PAYMENT, rest, dues[-1].party_id, name=dues[-1].name)
        shares.append(build_category_share(rest, BankCategory(arguments.rest)) if arguments.rest else credit)
    _record_match(context, arguments, row, *shares)


def classify_bank_line(context: CommandContext, arguments: Any) -> None:
    """Assign a heading to a bank line that does not pay dues."""
    row = _find_unmatched_line(context.app, arguments.line)
    _record_match(
        context, arguments, row, build_category_share(row.line.amount, BankCategory(arguments.heading), arguments.label)
    )


def ignore_bank_line(context: CommandContext, arguments: Any) -> None:
    """Mark an unmatched bank line as ignored."""
    row = _find_unmatched_line(context.app, arguments.line)
    _record_match(context, arguments, row, BankLineShare(MatchKind.IGNORED, row.line.amount))


def reopen_bank_line(context: CommandContext, arguments: Any) -> None:
    """Remove a bank line's match so that the line can be matched again."""
    context.app.service(BankService).unmatch(arguments.line)
    if arguments.json:
        echo_json({"line": arguments.line, "waiting": True})
    else:
        echo(_("Bank line to be decided again"))


def list_matched_lines(context: CommandContext, arguments: Any) -> None:
    """Print the bank lines that were matched, classified or ignored."""
    rows = context.app.service(BankService).matched_lines(arguments.year)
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
        (_("No."), _("Date"), _("Text"), _("Amount"), _("Noted as")),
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
    if (line := next((row for row in app.service(BankService).unmatched_lines() if row.id == line_id), None)) is None:
        raise NotFoundError(
            N_("No line that waits has the number {number}: look at “bank waiting”."), number=str(line_id)
        )
    return line


def _record_match(context: CommandContext, arguments: Any, row: ReconciliationLineRow, *shares: BankLineShare) -> None:
    context.app.service(BankService).match([MatchLine(line_id=row.id, shares=shares)])
    if arguments.json:
        echo_json(_serialize_line(row) | {"shares": _serialize_shares(shares)})
    else:
        echo(format_match_confirmation(row.line, shares, row.currency))


def _format_unmatched_count(count: int) -> str:
    return ngettext("{count} line is still to be decided.", "{count} lines are still to be decided.", count)


def _serialize_line(row: ReconciliationLineRow) -> dict[str, object]:
    return row.line._asdict() | {"currency": row.currency}


def _serialize_shares(shares: tuple[BankLineShare, ...]) -> list[dict[str, object]]:
    return [{key: value for key, value in share._asdict().items() if not key.endswith("_id")} for share in shares]


def _format_clues(proposal: BankMatchProposal, row: ReconciliationLineRow) -> list[str]:
    return [f"{_(clue.about.label)} : {format_match_clue(clue, row.currency)}" for clue in proposal.clues]


def _serialize_proposal(proposal: BankMatchProposal, row: ReconciliationLineRow) -> dict[str, object]:
    return {
        "score": proposal.score,
        "certain": proposal.proof if proposal.is_certain else None,
        "shares": _serialize_shares(proposal.shares),
        "reasons": _format_clues(proposal, row),
    }
