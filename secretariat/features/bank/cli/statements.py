"""Define the bank commands that import, list and check statements."""

from __future__ import annotations

from argparse import Namespace
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.arguments import parse_financial_year_argument
from secretariat.cli.column_option import add_encoding_option, add_map_option, parse_map_option
from secretariat.cli.command_context import CommandContext, CommandFailedError, add_command, add_command_group
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_json_rows, echo_table
from secretariat.cli.payment_options import (
    add_payment_options,
    iter_payment_notes,
    naming_refund_option,
    parse_payment_options,
)
from secretariat.core.errors import NotFoundError, SecretariatError
from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.cli.matching import add_matching_commands
from secretariat.features.bank.cli.service_access import get_bank_service
from secretariat.features.bank.text.amounts import format_bank_amount
from secretariat.features.bank.text.checks import describe_balance_check, format_statement_issue
from secretariat.features.bank.text.imports import (
    ONLINE_ANSWERS,
    QUESTIONS,
    format_bank_import_result,
    format_skipped_line_notices,
)
from secretariat.hookspecs.cli import Subparsers

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.features.bank.import_errors import UnansweredImportQuestionError
    from secretariat.features.bank.rows import BankImportResult, StatementImportResult


def add_commands(commands: Subparsers) -> None:
    """Register the ``bank`` subcommands, including those that match lines."""
    bank = add_command_group(commands, "bank", _("import and reconcile bank statements"))
    import_help = _("import statements: CSV, OFX, CFONB, CAMT, HelloAsso")
    import_parser = add_command(bank, "import", import_statements, import_help, has_json=True)
    import_parser.add_argument("sources", metavar="SOURCE", nargs="+")
    import_parser.add_argument("--dry-run", action="store_true", help=_("show the new lines without importing them"))
    import_parser.add_argument("--new-account", action="store_true", help=_("create an account for this statement"))
    import_parser.add_argument("--column", metavar="N", help=_("the amount column, if it is not detected"))
    add_encoding_option(import_parser)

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
    add_payment_options(import_parser, has_cheques=False)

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
    from secretariat.features.bank.import_errors import AmbiguousAccountError, UnansweredImportQuestionError
    from secretariat.features.bank.reading.statement_file import build_columns_answer

    bank = get_bank_service(context.app)
    account_id = _find_account_id(context.app, arguments.account)
    answers = _collect_answers(arguments)
    payments = parse_payment_options(arguments, context.app.today)

    results = []
    has_failed = False
    pointed_columns = parse_map_option(arguments.mapping)
    for source in arguments.sources:
        try:
            columns = {}
            if pointed_columns:
                columns = build_columns_answer(bank.propose_columns(Path(source)), pointed_columns)
            with naming_refund_option():
                result = bank.import_file(
                    Path(source),
                    answers=answers | columns,
                    account_id=account_id,
                    adds_account=arguments.new_account,
                    payments=payments,
                    dry_run=arguments.dry_run,
                    progress=ConsoleProgress(),
                )
            results.append(result)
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
                _echo_import_result(results[-1], arguments)

    if arguments.json:
        echo_json(results)
    if has_failed:
        raise CommandFailedError


def import_online_payments(app: Application, source: Path, arguments: Namespace) -> None:
    """Import HelloAsso's list of payments for another import command, and print the result."""
    result = get_bank_service(app).import_file(
        source,
        answers=ONLINE_ANSWERS,
        payments=parse_payment_options(arguments, app.today),
        is_online_only=True,
        dry_run=arguments.dry_run,
        progress=ConsoleProgress(),
    )
    if arguments.json:
        echo_json(result)
        return

    _echo_import_result(result, arguments)
    if arguments.dry_run:
        echo(_("This was a dry run. Nothing was saved."))


def _collect_answers(arguments: Namespace) -> dict[str, str]:
    """Return the answers that the options give, by the topic of their question. Each status is a topic of its own."""
    answers = {"encoding": arguments.encoding} if arguments.encoding else {}
    for name in QUESTIONS:
        if name != "state" and getattr(arguments, name):
            answers[name] = getattr(arguments, name)
    for state, answer in arguments.state or ():
        answers[f"state {state}"] = answer
    return answers


def _echo_question(file_name: str, error: UnansweredImportQuestionError) -> None:
    """Print a question about a file, with the lines that it concerns and the options that answer it."""
    echo_error(f"{file_name} : {error}")
    for line in error.question.sample.splitlines():
        echo_error(f"  {line}")
    for answer, meaning in error.question.choices:
        echo_error(f"  --{error.question.about} {answer}   {meaning}")


def _echo_import_result(result: BankImportResult, arguments: Namespace) -> None:
    echo(f"{result.file_name} : {format_bank_import_result(result)}")
    if result.is_doubled:
        echo(_("The file contains the same statement twice. The duplicate was skipped."))
    for statement in result.statements:
        _echo_statement(statement)
    for note in (*result.order_notes, *result.order_advice):
        echo(note)
    if result.payment_questions:
        for note in iter_payment_notes(result.payment_questions, arguments, result.statements[0].currency):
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
    rows = get_bank_service(context.app).lines(_find_account_id(context.app, arguments.account), arguments.year)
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
    bank = get_bank_service(context.app)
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
    for row in get_bank_service(app).accounts(with_unused=True):
        if normalize(name_or_number) in (normalize(row.name), normalize(row.number)):
            return row.id
    raise NotFoundError(N_("There is no account “{name}”. See “bank check”."), name=name_or_number)
