"""Define the bank statement commands: bank import, list, check."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.cli.command_context import (
    CommandContext,
    CommandFailedError,
    add_command,
    add_command_group,
    parse_year_argument,
)
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.core.errors import NotFoundError, SecretariatError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.cli.matches import add_matching_commands
from secretariat.features.bank.service import BankService
from secretariat.features.bank.text import (
    QUESTIONS,
    format_bank_amount,
    format_bank_import_result,
    format_skipped_line_notices,
    format_statement_issue,
)

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.bank.rows import BankImportResult, StatementImportResult


def add_commands(commands: Any) -> None:
    """Register the ``bank`` subcommands, including those that match lines."""
    bank = add_command_group(commands, "bank", _("what the bank says: statements and their lines"))
    import_help = _("read statements: CSV, OFX, CFONB, CAMT, HelloAsso")
    import_parser = add_command(bank, "import", import_statements, import_help, has_json=True)
    import_parser.add_argument("sources", metavar="SOURCE", nargs="+")
    import_parser.add_argument("--dry-run", action="store_true", help=_("only say what is new"))
    import_parser.add_argument("--new-account", action="store_true", help=_("the statement is of an account to add"))
    import_parser.add_argument("--column", metavar="N", help=_("the column of the amounts, where it is not clear"))
    import_parser.add_argument("--sign", choices=("in", "out"), help=_("amounts without a sign: received, or spent"))
    import_parser.add_argument("--days", choices=("dmy", "mdy"), help=_("whether the day or the month comes first"))
    duplicates_help = _("lines with the day and amount of known ones, but other names")
    import_parser.add_argument("--twins", choices=("other", "same"), help=duplicates_help)
    for name, choices in (("fees", ("apart", "within")), ("bare", ("balance", "movement")), ("end", ("cut", "whole"))):
        import_parser.add_argument(f"--{name}", choices=choices, help=_(QUESTIONS[name]))
    state_help = _("whether the lines that have this state count: yes or no")
    import_parser.add_argument("--state", nargs=2, action="append", metavar=(_("NAME"), "yes|no"), help=state_help)
    list_parser = add_command(bank, "list", list_bank_lines, _("the lines of the statements"), has_json=True)
    list_parser.add_argument("--year", type=parse_year_argument, metavar="Y")
    for parser in (import_parser, list_parser):
        parser.add_argument("--account", metavar=_("NAME"), help=_("the account, by its name or number"))
    add_command(bank, "check", check_statements, _("whether a statement or a line is missing"), has_json=True)
    add_matching_commands(bank)


def import_statements(context: CommandContext, arguments: Any) -> None:
    """Import bank statement files, each as one undoable action.

    A file that fails does not stop the others, but the exit code is then 1.
    """
    from secretariat.features.bank.importing import AmbiguousAccountError, UnansweredImportQuestionError

    bank, account_id = context.app.service(BankService), _find_account_id(context.app, arguments.account)
    answers = {name: value for name in QUESTIONS if name != "state" and (value := getattr(arguments, name))}
    answers |= {f"state {state}": answer for state, answer in arguments.state or ()}
    results, has_failed = [], False
    for source in arguments.sources:
        try:
            results.append(
                bank.import_file(
                    Path(source),
                    answers=answers,
                    account_id=account_id,
                    adds_account=arguments.new_account,
                    dry_run=arguments.dry_run,
                    progress=ConsoleProgress(),
                )
            )
        except UnansweredImportQuestionError as unanswered:
            has_failed = True
            echo_error(f"{Path(source).name} : {unanswered}")
            for line in unanswered.question.sample.splitlines():
                echo_error(f"  {line}")
            for answer, meaning in unanswered.question.choices:
                echo_error(f"  --{unanswered.question.about} {answer}   {meaning}")
        except SecretariatError as error:
            has_failed = True
            name, message = Path(source).name, str(error)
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


def _echo_import_result(result: BankImportResult) -> None:
    echo(f"{result.file_name} : {format_bank_import_result(result)}")
    if result.is_doubled:
        echo(_("The file holds the same statement twice: it was read once."))
    for statement in result.statements:
        _echo_statement(statement)
    for finding in result.findings:
        echo_error(f"{finding.account.name} : {format_statement_issue(finding)}")


def _echo_statement(statement: StatementImportResult) -> None:
    total_text = format_bank_amount(statement.total, statement.currency)
    if statement.first_on and statement.last_on:
        first, last = format_short_date(statement.first_on), format_short_date(statement.last_on)
        echo(f"  {statement.account}, {first} – {last} : {total_text}")
    for message in format_skipped_line_notices([statement]):
        echo(f"  {message}")
    for line, cell in statement.unread:
        echo_error(_("  Line {line} could not be read: “{cell}”.", line=line, cell=cell))


def list_bank_lines(context: CommandContext, arguments: Any) -> None:
    """Print the bank statement lines, optionally of one account or year."""
    rows = context.app.service(BankService).lines(_find_account_id(context.app, arguments.account), arguments.year)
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


def check_statements(context: CommandContext, arguments: Any) -> None:
    """Print the bank accounts and the gaps in their statements; exit with code 1 if there is a gap."""
    bank = context.app.service(BankService)
    accounts, missing = bank.accounts(), bank.statement_issues()
    if arguments.json:
        echo_json(
            {
                "accounts": accounts,
                "missing": [
                    {
                        "account": gap.account.name,
                        "kind": gap.finding.kind,
                        "first_on": gap.finding.first_on,
                        "last_on": gap.finding.last_on,
                        "amount": gap.finding.amount,
                    }
                    for gap in missing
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
        for gap in missing:
            echo_error(f"{gap.account.name} : {format_statement_issue(gap)}")
        if accounts and not missing:
            echo(_("Nothing is missing."))
    if missing:
        raise CommandFailedError


def _find_account_id(app: Application, name_or_number: str | None) -> int | None:
    """Return the id of the bank account with this name or number, or None if none is given.

    Raises a not-found error for an unknown account.
    """
    if not name_or_number:
        return None
    for row in app.service(BankService).accounts():
        if normalize(name_or_number) in (normalize(row.name), normalize(row.number)):
            return row.id
    raise NotFoundError(N_("There is no account “{name}”: look at “bank check”."), name=name_or_number)
