"""Commands on the accounts: accounts show, journal, file, lock, unlock."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.base.dates import Tense, add_months, parse_date
from secretariat.base.errors import Refusal
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _, pgettext
from secretariat.books.rows import Piece
from secretariat.books.rules.periods import Span
from secretariat.cli.console import ConsoleProgress, say, say_json, say_rows, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, document, group

if TYPE_CHECKING:
    from secretariat.application import Application


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    accounts = group(commands, "accounts", _("the file for the accountant, and the lock"))
    showing = command(accounts, "show", show, _("the totals of a period, and what is missing"), has_json=True)
    listing = command(accounts, "journal", journal, _("the entries of a period"), has_json=True)
    making = command(accounts, "file", make_file, _("make the file for the accountant"), has_json=True)
    making.add_argument("target", metavar="TARGET.zip")
    making.add_argument(
        "--without", action="append", default=[], choices=[each.value for each in Piece], help=_("leave this piece out")
    )
    for each in (showing, listing, making):
        each.add_argument("--year", type=calendar_year, metavar="Y")
        each.add_argument("--from", dest="first", metavar=_("DATE"), default="")
        each.add_argument("--to", dest="last", metavar=_("DATE"), default="")
    locking = command(accounts, "lock", lock, _("let nothing change any more up to a day"), has_json=True)
    unlocking = command(accounts, "unlock", unlock, _("open the accounts again from a day on"), has_json=True)
    unlocking.add_argument("--reason", required=True, metavar="TEXT")
    for each in (locking, unlocking):
        each.add_argument("day", metavar=_("DATE"))


def show(context: CommandContext, arguments: Any) -> None:
    """``accounts show``."""
    from secretariat.books.phrases import difference_text, gap_words, span_text, standing_text, term_words

    accounts = context.app.books.accounts(_span(context.app, arguments))
    code = accounts.association.currency
    if arguments.json:
        say_json(
            {
                **accounts.span._asdict(),
                "currency": code,
                "totals": accounts.totals,
                "missing": accounts.gaps,
                "lock": accounts.locking,
                "file": accounts.given,
            }
        )
        return
    said = [(term_words(accounts, each), each) for each in accounts.totals]
    say_table(
        ("", span_text(accounts.span), "", _("Total"), ""),
        [(*words, money(abs(each.amount), code), difference_text(accounts, each)) for words, each in said],
    )
    for text in filter(None, (*(" · ".join(gap_words(gap, code)) for gap in accounts.gaps), standing_text(accounts))):
        say(text)


def journal(context: CommandContext, arguments: Any) -> None:
    """``accounts journal``."""
    from secretariat.books.printing.tables import fec_lines

    accounts = context.app.books.accounts(_span(context.app, arguments))
    lines, code = fec_lines(accounts), accounts.association.currency
    if arguments.json:
        say_rows(lines, "entry=number on journal=book piece account member=party label debit credit")
        return
    say_table(
        (
            _("No."),
            _("Date"),
            pgettext("books", "Account"),
            pgettext("books", "Wording"),
            pgettext("books", "Debit"),
            pgettext("books", "Credit"),
        ),
        [
            (
                each.number,
                short_date(each.on),
                each.account,
                each.label,
                *(money(amount, code) if amount else "" for amount in (each.debit, each.credit)),
            )
            for each in lines
        ],
    )


def make_file(context: CommandContext, arguments: Any) -> None:
    """``accounts file``."""
    books, target = context.app.books, document(arguments.target, ending=".zip")
    span = _span(context.app, arguments) or books.accounts().span
    made = books.make_file(target, span, [each for each in Piece if each not in arguments.without], ConsoleProgress())
    if arguments.json:
        say_json({"file": target, **span._asdict(), "sha256": made.digest, "holds": made.names, "same": made.is_same})
        return
    say(_("“{name}” saved", name=target))
    for name in made.names:
        say(f"  {name}")


def lock(context: CommandContext, arguments: Any) -> None:
    """``accounts lock``."""
    context.app.books.lock(parse_date(arguments.day, Tense.PAST, context.app.today))
    _say_lock(context.app, arguments)


def unlock(context: CommandContext, arguments: Any) -> None:
    """``accounts unlock``."""
    from secretariat.books.commands import Unlock

    first_on = parse_date(arguments.day, Tense.PAST, context.app.today)
    context.app.books.unlock(Unlock(first_on=first_on, reason=arguments.reason))
    _say_lock(context.app, arguments)


def _say_lock(app: Application, arguments: Any) -> None:
    until = app.books.locked_until()
    if arguments.json:
        say_json({"locked_until": until})
    else:
        say(_("Accounts locked until {date}", date=short_date(until)) if until else _("Nothing is locked."))


def _span(app: Application, arguments: Any) -> Span | None:
    """``--year`` is the association's year that begins in it."""
    from secretariat.books.commands import chosen_span

    if bool(arguments.first) != bool(arguments.last) or (arguments.first and arguments.year):
        raise Refusal(N_("Give either --year, or both --from and --to."))
    if arguments.first:
        return chosen_span(*(parse_date(text, Tense.PAST, app.today) for text in (arguments.first, arguments.last)))
    if arguments.year:
        begun_on = app.association.period().starts_on
        return Span.of_months(add_months(begun_on, 12 * (arguments.year - begun_on.year)), 12)
    return None
