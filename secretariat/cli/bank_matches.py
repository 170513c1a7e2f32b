"""Commands that explain the lines of the bank: bank waiting, accept, match, class, ignore, reopen, explained."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.bank.commands import MatchLine
from secretariat.bank.phrases import accepted_text, amount_text, clue_text, done_text, proof_text, shares_text
from secretariat.bank.rules.kinds import Heading, MatchKind
from secretariat.bank.rules.proposals import Proposal, Share, classed
from secretariat.base.errors import NotFound
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _, ngettext
from secretariat.cli.console import say, say_json, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, whole_number
from secretariat.cli.dues import due_called

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.bank.rows import MatchRow


def add_matching(bank: Any) -> None:
    """Declare these commands below ``bank``."""
    command(bank, "waiting", waiting, _("the lines to decide, with what each may be"), has_json=True)
    command(bank, "accept", accept, _("accept all the lines that are certain, in one step"), has_json=True)
    matching = command(bank, "match", match, _("say what a line is: a proposal, or these dues"), has_json=True)
    classing = command(bank, "class", classify, _("class a line that is no dues"), has_json=True)
    ignoring = command(bank, "ignore", ignore, _("leave a line aside; it stays in the list"), has_json=True)
    reopening = command(bank, "reopen", reopen, _("let a line that was explained be decided again"), has_json=True)
    for each in (matching, classing, ignoring, reopening):
        each.add_argument("line", type=whole_number, metavar="N")
    which = matching.add_mutually_exclusive_group()
    which.add_argument("--proposal", type=whole_number, default=1, metavar="N", help=_("another than the first one"))
    which.add_argument("--dues", nargs="+", metavar="COT-…", help=_("these dues, in this order"))
    headings = [each.value for each in Heading]
    matching.add_argument("--rest", choices=headings, help=_("what the dues leave over is this, not credit"))
    classing.add_argument("heading", choices=headings)
    classing.add_argument("--label", metavar="TEXT", default="")
    listing = command(bank, "explained", explained, _("the lines that were matched, classed or ignored"), has_json=True)
    listing.add_argument("--year", type=calendar_year, metavar="Y")


def waiting(context: CommandContext, arguments: Any) -> None:
    """``bank waiting``."""
    rows = context.app.bank.waiting()
    if arguments.json:
        say_json([_plain(row) | {"proposals": [_proposed(each, row) for each in row.proposals]} for row in rows])
        return
    for row in rows:
        say(
            f"{row.id}  {short_date(row.line.booked_on)}  {amount_text(row.line.amount, row.currency)}  {row.line.text}"
        )
        for rank, each in enumerate(row.proposals, 1):
            why = proof_text(each) if each.is_certain else " ; ".join(_clues(each, row))
            say(f"    {rank}. [{each.score}] {shares_text(each.shares)} — {why}")
    say(_left(len(rows)))


def accept(context: CommandContext, arguments: Any) -> None:
    """``bank accept``."""
    app = context.app
    rows = app.bank.waiting()
    certain = [MatchLine(line_id=row.id, shares=row.proposals[0].shares) for row in rows if row.is_certain]
    total, left = app.bank.match(certain), app.bank.sheet().waiting_count
    if arguments.json:
        say_json({"accepted": [each.line_id for each in certain], "total": total, "waiting": left})
    else:
        say(f"{accepted_text(len(certain), total, app.association.sheet().currency)}. {_left(left)}")


def match(context: CommandContext, arguments: Any) -> None:
    """``bank match``."""
    row = _waiting(context.app, arguments.line)
    if not arguments.dues:
        if arguments.proposal > len(row.proposals):
            raise NotFound(N_("This line has no such proposal: look at “bank waiting”, or name its dues."))
        _explain(context, arguments, row, *row.proposals[arguments.proposal - 1].shares)
        return
    shares, rest = [], row.line.amount
    dues = [due_called(context.app, reference) for reference in arguments.dues]
    for due in dues:
        if part := min(rest, due.balance):
            shares.append(Share(MatchKind.PAYMENT, part, due.party_id, due.id, name=due.name, number=due.reference))
            rest -= part
    if rest:
        credit = Share(MatchKind.PAYMENT, rest, dues[-1].party_id, name=dues[-1].name)
        shares.append(classed(rest, Heading(arguments.rest)) if arguments.rest else credit)
    _explain(context, arguments, row, *shares)


def classify(context: CommandContext, arguments: Any) -> None:
    """``bank class``."""
    row = _waiting(context.app, arguments.line)
    _explain(context, arguments, row, classed(row.line.amount, Heading(arguments.heading), arguments.label))


def ignore(context: CommandContext, arguments: Any) -> None:
    """``bank ignore``."""
    row = _waiting(context.app, arguments.line)
    _explain(context, arguments, row, Share(MatchKind.IGNORED, row.line.amount))


def reopen(context: CommandContext, arguments: Any) -> None:
    """``bank reopen``."""
    context.app.bank.unmatch(arguments.line)
    if arguments.json:
        say_json({"line": arguments.line, "waiting": True})
    else:
        say(_("Bank line to be decided again"))


def explained(context: CommandContext, arguments: Any) -> None:
    """``bank explained``."""
    rows = context.app.bank.explained(arguments.year)
    if arguments.json:
        say_json(
            [_plain(row) | {"shares": _shares(row.shares), "by": row.matched_by, "on": row.matched_on} for row in rows]
        )
        return
    say_table(
        (_("No."), _("Date"), _("Text"), _("Amount"), _("Noted as")),
        [
            (
                row.id,
                short_date(row.line.booked_on),
                row.line.text,
                amount_text(row.line.amount, row.currency),
                shares_text(row.shares),
            )
            for row in rows
        ],
    )


def _waiting(app: Application, line_id: int) -> MatchRow:
    if (found := next((row for row in app.bank.waiting() if row.id == line_id), None)) is None:
        raise NotFound(N_("No line that waits has the number {number}: look at “bank waiting”."), number=str(line_id))
    return found


def _explain(context: CommandContext, arguments: Any, row: MatchRow, *shares: Share) -> None:
    context.app.bank.match([MatchLine(line_id=row.id, shares=shares)])
    if arguments.json:
        say_json(_plain(row) | {"shares": _shares(shares)})
    else:
        say(done_text(row.line, shares, row.currency))


def _left(count: int) -> str:
    return ngettext("{count} line is still to be decided.", "{count} lines are still to be decided.", count)


def _plain(row: MatchRow) -> dict[str, object]:
    return row.line._asdict() | {"currency": row.currency}


def _shares(shares: tuple[Share, ...]) -> list[dict[str, object]]:
    return [{key: value for key, value in each._asdict().items() if not key.endswith("_id")} for each in shares]


def _clues(proposal: Proposal, row: MatchRow) -> list[str]:
    return [f"{_(each.about.label)} : {clue_text(each, row.currency)}" for each in proposal.clues]


def _proposed(proposal: Proposal, row: MatchRow) -> dict[str, object]:
    return {
        "score": proposal.score,
        "certain": proposal.proof if proposal.is_certain else None,
        "shares": _shares(proposal.shares),
        "reasons": _clues(proposal, row),
    }
