"""Define the bank commands, which import, list and check statements, and match their lines."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Sequence
from decimal import Decimal
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.column_option import add_map_option, parse_map_option
from secretariat.cli.command_context import (
    CommandContext,
    CommandFailedError,
    add_command,
    add_command_group,
    parse_financial_year_argument,
    parse_positive_int,
)
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.core.errors import NotFoundError, SecretariatError
from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_short_date
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rules.line_text_parsing import find_named_counterpart
from secretariat.features.bank.rules.matching_types import (
    BankLineShare,
    BankMatchProposal,
    Counterpart,
    MatchKind,
    attribute_to_payer,
    build_category_share,
    choose_category_key,
)
from secretariat.features.bank.text import (
    QUESTIONS,
    describe_balance_check,
    format_accepted_lines,
    format_bank_amount,
    format_bank_import_result,
    format_late_booking,
    format_match_clue,
    format_match_confirmation,
    format_match_proof,
    format_shares_summary,
    format_skipped_line_notices,
    format_statement_issue,
)
from secretariat.features.dues.cli.dues import find_due_by_reference
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.bank.importing import UnansweredImportQuestionError
    from secretariat.features.bank.rows import BankImportResult, ReconciliationLineRow, StatementImportResult
    from secretariat.features.bank.service import BankService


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
    rows = _get_service(context.app).unmatched_lines()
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
    echo(_format_unmatched_count(len(rows)))


def accept_certain_matches(context: CommandContext, arguments: Namespace) -> None:
    """Match all bank lines that have a certain proposal, in one undoable step."""
    app = context.app
    rows = _get_service(app).unmatched_lines()
    certain = [(row, row.proposals[0].shares) for row in rows if row.is_certain]
    total = _get_service(app).match([MatchLine(line_id=row.id, shares=shares) for row, shares in certain])

    unmatched_count = _get_service(app).detail().waiting_count
    if arguments.json:
        echo_json({"accepted": [row.id for row, _shares in certain], "total": total, "waiting": unmatched_count})
    else:
        accepted = format_accepted_lines(len(certain), total, app.association.detail().currency)
        echo(f"{accepted}.{format_late_booking(certain)} {_format_unmatched_count(unmatched_count)}")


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
        for item in _get_service(app).counterparts()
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
    _get_service(context.app).unmatch(arguments.line)
    if arguments.json:
        echo_json({"line": arguments.line, "waiting": True})
    else:
        echo(_("Bank line unmatched"))


def list_matched_lines(context: CommandContext, arguments: Namespace) -> None:
    """Print the bank lines that were matched, classified or ignored, optionally of one financial year."""
    rows = _get_service(context.app).matched_lines(arguments.year)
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
    for row in _get_service(app).unmatched_lines():
        if row.id == line_id:
            return row
    raise NotFoundError(N_("No unmatched line has the number {number}. See “bank waiting”."), number=str(line_id))


def _record_match(
    context: CommandContext, arguments: Namespace, row: ReconciliationLineRow, *shares: BankLineShare
) -> None:
    _get_service(context.app).match([MatchLine(line_id=row.id, shares=shares)])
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


def add_commands(commands: Subparsers) -> None:
    """Register the ``bank`` subcommands, including those that match lines."""
    bank = add_command_group(commands, "bank", _("import and reconcile bank statements"))
    import_help = _("import statements: CSV, OFX, CFONB, CAMT, HelloAsso")
    import_parser = add_command(bank, "import", import_statements, import_help, has_json=True)
    import_parser.add_argument("sources", metavar="SOURCE", nargs="+")
    import_parser.add_argument("--dry-run", action="store_true", help=_("show the new lines without importing them"))
    import_parser.add_argument("--new-account", action="store_true", help=_("create an account for this statement"))
    import_parser.add_argument("--column", metavar="N", help=_("the amount column, if it is not detected"))

    # These options answer the questions that a file may raise.
    import_parser.add_argument("--sign", choices=("in", "out"), help=_("amounts without a sign: received, or spent"))
    import_parser.add_argument("--days", choices=("dmy", "mdy"), help=_("whether the day or the month comes first"))
    duplicates_help = _("how to treat lines that differ from known ones only by name")
    import_parser.add_argument("--twins", choices=("other", "same"), help=duplicates_help)
    add_map_option(
        import_parser, "day, text, amount, debit, credit, balance, fee, value_day, payer, reference, iban, email"
    )
    for name, choices in (
        ("direction", ("in", "out")),
        ("fees", ("apart", "within")),
        ("bare", ("balance", "movement")),
        ("end", ("cut", "whole")),
    ):
        import_parser.add_argument(f"--{name}", choices=choices, help=_(QUESTIONS[name]))
    state_help = _("whether to import lines with this status: yes or no")
    import_parser.add_argument("--state", nargs=2, action="append", metavar=(_("NAME"), "yes|no"), help=state_help)

    list_parser = add_command(bank, "list", list_bank_lines, _("the lines of the statements"), has_json=True)
    list_parser.add_argument("--year", type=parse_financial_year_argument, metavar="Y")
    for parser in (import_parser, list_parser):
        parser.add_argument("--account", metavar=_("NAME"), help=_("the account, by its name or number"))

    add_command(bank, "check", check_statements, _("check for missing statements and lines"), has_json=True)

    add_matching_commands(bank)


def import_statements(context: CommandContext, arguments: Namespace) -> None:
    """Import bank statement files, each as one undoable action.

    A file that fails does not stop the others, but ``CommandFailedError`` is raised at the end. Raises
    ``NotFoundError`` for an unknown account.
    """
    from secretariat.features.bank.importing import AmbiguousAccountError, UnansweredImportQuestionError
    from secretariat.features.bank.reading.statement_file import build_columns_answer

    bank = _get_service(context.app)
    account_id = _find_account_id(context.app, arguments.account)
    answers = {name: value for name in QUESTIONS if name != "state" and (value := getattr(arguments, name))}
    answers |= {f"state {state}": answer for state, answer in arguments.state or ()}

    results = []
    has_failed = False
    pointed_columns = parse_map_option(arguments.mapping)
    for source in arguments.sources:
        try:
            columns = {}
            if pointed_columns:
                columns = build_columns_answer(bank.propose_columns(Path(source)), pointed_columns)
            results.append(
                bank.import_file(
                    Path(source),
                    answers=answers | columns,
                    account_id=account_id,
                    adds_account=arguments.new_account,
                    dry_run=arguments.dry_run,
                    progress=ConsoleProgress(),
                )
            )
        except UnansweredImportQuestionError as unanswered:
            has_failed = True
            _echo_question(Path(source).name, unanswered)
        except SecretariatError as error:
            has_failed = True
            name = Path(source).name
            message = str(error)
            echo_error(message if name in message else f"{name} : {message}")
            if isinstance(error, AmbiguousAccountError):
                echo_error(_("  To add it: --new-account; to choose one: --account NAME."))
        else:
            if not arguments.json:
                _echo_import_result(results[-1])

    if arguments.json:
        echo_json(results)
    if has_failed:
        raise CommandFailedError


def _echo_question(file_name: str, error: UnansweredImportQuestionError) -> None:
    """Print a question about a file, with the lines that it concerns and the options that answer it."""
    echo_error(f"{file_name} : {error}")
    for line in error.question.sample.splitlines():
        echo_error(f"  {line}")
    for answer, meaning in error.question.choices:
        echo_error(f"  --{error.question.about} {answer}   {meaning}")


def _echo_import_result(result: BankImportResult) -> None:
    echo(f"{result.file_name} : {format_bank_import_result(result)}")
    if result.is_doubled:
        echo(_("The file contains the same statement twice. The duplicate was skipped."))
    for statement in result.statements:
        _echo_statement(statement)
    for note in (*result.order_notes, *result.order_advice):
        echo(note)
    for finding in result.findings:
        echo_error(f"{finding.account.name} : {format_statement_issue(finding)}")


def _echo_statement(statement: StatementImportResult) -> None:
    total_text = format_bank_amount(statement.total, statement.currency)
    if statement.first_on and statement.last_on:
        first = format_short_date(statement.first_on)
        last = format_short_date(statement.last_on)
        echo(f"  {statement.account}, {first} – {last} : {total_text}")
    for message in format_skipped_line_notices([statement]):
        echo(f"  {message}")
    for line, cell in statement.unread:
        echo_error(_("  Line {line} could not be read: “{cell}”.", line=line, cell=cell))


def list_bank_lines(context: CommandContext, arguments: Namespace) -> None:
    """Print the bank statement lines, optionally of one account or financial year.

    Raises ``NotFoundError`` for an unknown account.
    """
    rows = _get_service(context.app).lines(_find_account_id(context.app, arguments.account), arguments.year)
    if arguments.json:
        echo_json_rows(rows, "id account booked_on amount currency text payer iban email reference")
        return

    echo_table(
        (_("Date"), _("Account"), _("Text"), _("Payer"), _("Amount")),
        [
            (
                format_short_date(row.booked_on),
                row.account,
                row.text,
                row.payer,
                format_bank_amount(row.amount, row.currency),
            )
            for row in rows
        ],
    )


def check_statements(context: CommandContext, arguments: Namespace) -> None:
    """Print the bank accounts with their gaps and their balance check. Raises ``CommandFailedError`` for a gap."""
    bank = _get_service(context.app)
    accounts = bank.accounts()
    gaps = bank.statement_issues()
    checks = [(detail.account.name, *describe_balance_check(detail)) for detail in bank.detail().accounts]

    if arguments.json:
        echo_json(
            {
                "accounts": accounts,
                "checks": [{"account": name, "agrees": tone == "ok", "message": text} for name, tone, text in checks],
                "missing": [
                    {
                        "account": gap.account.name,
                        "kind": gap.finding.kind,
                        "first_on": gap.finding.first_on,
                        "last_on": gap.finding.last_on,
                        "amount": gap.finding.amount,
                    }
                    for gap in gaps
                ],
            }
        )
    else:
        echo_table(
            (_("Account"), _("Lines"), _("Until"), pgettext("account", "Balance")),
            [
                (
                    row.name,
                    row.line_count,
                    format_short_date(row.last_on) if row.last_on else "",
                    format_bank_amount(row.balance, row.currency) if row.balance is not None else "",
                )
                for row in accounts
            ],
        )
        for gap in gaps:
            echo_error(f"{gap.account.name} : {format_statement_issue(gap)}")
        for name, _tone, text in checks:
            if all(gap.account.name != name for gap in gaps):
                echo(f"{name}\u00a0: {text}")

    if gaps:
        raise CommandFailedError


def _find_account_id(app: Application, name_or_number: str | None) -> int | None:
    """Return the id of the bank account with this name or number, or None if none is given.

    Raises ``NotFoundError`` for an unknown account.
    """
    if not name_or_number:
        return None
    for row in _get_service(app).accounts(with_unused=True):
        if normalize(name_or_number) in (normalize(row.name), normalize(row.number)):
            return row.id
    raise NotFoundError(N_("There is no account “{name}”. See “bank check”."), name=name_or_number)


def _get_service(app: Application) -> BankService:
    from secretariat.features.bank.service import BankService  # --help must not load the database

    return app.service(BankService)
