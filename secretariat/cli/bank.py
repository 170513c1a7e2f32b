"""Commands on the accounts of the association: bank import, list, check, and what explains their lines."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.bank.phrases import QUESTIONS, amount_text, finding_text, left_out_texts, taken_text
from secretariat.base.errors import NotFound, SecretariatError
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _, pgettext
from secretariat.base.text import fold
from secretariat.cli.bank_matches import add_matching
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_rows, say_table
from secretariat.cli.context import CommandContext, CommandRefused, calendar_year, command, group

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.bank.rows import TakenFile, TakenStatement


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    bank = group(commands, "bank", _("what the bank says: statements and their lines"))
    reading = _("read statements: CSV, OFX, CFONB, CAMT, HelloAsso")
    importing = command(bank, "import", import_files, reading, has_json=True)
    importing.add_argument("sources", metavar="SOURCE", nargs="+")
    importing.add_argument("--dry-run", action="store_true", help=_("only say what is new"))
    importing.add_argument("--new-account", action="store_true", help=_("the statement is of an account to add"))
    importing.add_argument("--column", metavar="N", help=_("the column of the amounts, where it is not clear"))
    importing.add_argument("--sign", choices=("in", "out"), help=_("amounts without a sign: received, or spent"))
    importing.add_argument("--days", choices=("dmy", "mdy"), help=_("whether the day or the month comes first"))
    twins = _("lines with the day and amount of known ones, but other names")
    importing.add_argument("--twins", choices=("other", "same"), help=twins)
    for name, choices in (("fees", ("apart", "within")), ("bare", ("balance", "movement")), ("end", ("cut", "whole"))):
        importing.add_argument(f"--{name}", choices=choices, help=_(QUESTIONS[name]))
    counts = _("whether the lines that have this state count: yes or no")
    importing.add_argument("--state", nargs=2, action="append", metavar=(_("NAME"), "yes|no"), help=counts)
    listing = command(bank, "list", list_lines, _("the lines of the statements"), has_json=True)
    listing.add_argument("--year", type=calendar_year, metavar="Y")
    for each in (importing, listing):
        each.add_argument("--account", metavar=_("NAME"), help=_("the account, by its name or number"))
    command(bank, "check", check, _("whether a statement or a line is missing"), has_json=True)
    add_matching(bank)


def import_files(context: CommandContext, arguments: Any) -> None:
    """``bank import``: each file is one action; what is wrong with one does not keep the others out."""
    from secretariat.bank.transfer import Unanswered, WhichAccount

    bank, account_id = context.app.bank, _account(context.app, arguments.account)
    answers = {name: value for name in QUESTIONS if name != "state" and (value := getattr(arguments, name))}
    answers |= {f"state {state}": answer for state, answer in arguments.state or ()}
    taken, is_refused = [], False
    for source in arguments.sources:
        try:
            taken.append(
                bank.import_file(
                    Path(source),
                    answers=answers,
                    account_id=account_id,
                    adds_account=arguments.new_account,
                    dry_run=arguments.dry_run,
                    progress=ConsoleProgress(),
                )
            )
        except Unanswered as asked:
            is_refused = True
            complain(f"{Path(source).name} : {asked}")
            for shown in asked.question.shown.splitlines():
                complain(f"  {shown}")
            for answer, meaning in asked.question.choices:
                complain(f"  --{asked.question.about} {answer}   {meaning}")
        except SecretariatError as refusal:
            is_refused = True
            name, said = Path(source).name, str(refusal)
            complain(said if name in said else f"{name} : {said}")
            if isinstance(refusal, WhichAccount):
                complain(_("  To add it: --new-account; to choose one: --account NAME."))
        else:
            if not arguments.json:
                _say_taken(taken[-1])
    if arguments.json:
        say_json(taken)
    if is_refused:
        raise CommandRefused


def _say_taken(taken: TakenFile) -> None:
    say(f"{taken.file_name} : {taken_text(taken)}")
    if taken.is_doubled:
        say(_("The file holds the same statement twice: it was read once."))
    for each in taken.statements:
        _say_statement(each)
    for found in taken.findings:
        complain(f"{found.account.name} : {finding_text(found)}")


def _say_statement(taken: TakenStatement) -> None:
    shown = amount_text(taken.total, taken.currency)
    if taken.first_on and taken.last_on:
        first, last = short_date(taken.first_on), short_date(taken.last_on)
        say(f"  {taken.account}, {first} – {last} : {shown}")
    for said in left_out_texts([taken]):
        say(f"  {said}")
    for line, cell in taken.unread:
        complain(_("  Line {line} could not be read: “{cell}”.", line=line, cell=cell))


def list_lines(context: CommandContext, arguments: Any) -> None:
    """``bank list``."""
    rows = context.app.bank.lines(_account(context.app, arguments.account), arguments.year)
    if arguments.json:
        say_rows(rows, "id account booked_on amount currency text payer iban email reference")
        return
    say_table(
        (_("Date"), _("Account"), _("Text"), _("Payer"), _("Amount")),
        [
            (short_date(row.booked_on), row.account, row.text, row.payer, amount_text(row.amount, row.currency))
            for row in rows
        ],
    )


def check(context: CommandContext, arguments: Any) -> None:
    """``bank check``: the accounts, and what is missing in their statements; then the exit code is 1."""
    bank = context.app.bank
    accounts, missing = bank.accounts(), bank.missing()
    if arguments.json:
        say_json(
            {
                "accounts": accounts,
                "missing": [
                    {
                        "account": each.account.name,
                        "kind": each.finding.kind,
                        "first_on": each.finding.first_on,
                        "last_on": each.finding.last_on,
                        "amount": each.finding.amount,
                    }
                    for each in missing
                ],
            }
        )
    else:
        say_table(
            (_("Account"), _("Lines"), _("Until"), pgettext("account", "Balance")),
            [
                (
                    row.name,
                    row.line_count,
                    short_date(row.last_on) if row.last_on else "",
                    amount_text(row.balance, row.currency) if row.balance is not None else "",
                )
                for row in accounts
            ],
        )
        for each in missing:
            complain(f"{each.account.name} : {finding_text(each)}")
        if accounts and not missing:
            say(_("Nothing is missing."))
    if missing:
        raise CommandRefused


def _account(app: Application, asked: str | None) -> int | None:
    """The account of that name or number. Raises ``NotFound``."""
    if not asked:
        return None
    for row in app.bank.accounts():
        if fold(asked) in (fold(row.name), fold(row.number)):
            return row.id
    raise NotFound(N_("There is no account “{name}”: look at “bank check”."), name=asked)
