"""Commands on members: members list, import, export, and cards."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.formats import money, number
from secretariat.base.i18n import N_, _, ngettext
from secretariat.base.near import near_names
from secretariat.base.text import is_found
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_rows, say_table
from secretariat.cli.context import CommandContext, calendar_year, command, document, group, whole_number
from secretariat.cli.lists import asked, list_lists
from secretariat.directory.rules import STATUS_LABELS, Status
from secretariat.members.rules.refusals import NothingToRead


class WrongMapping(Refusal):
    """``--map`` is not of the form HEADER=field."""


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    members = group(commands, "members", _("list, import, export members"))
    listing = command(members, "list", list_members, _("the members, as the screen shows them"), has_json=True)
    listing.add_argument("--search", default="", metavar="TEXT")
    listing.add_argument("--former", action="store_true", help=_("the former members instead"))
    listing.add_argument("--list", default="", metavar=_("NAME"), dest="saved", help=_("those of a saved list"))
    criterion = _("those who answer a criterion: “departement is 42”, “headcount at_least 50”")
    listing.add_argument("--where", action="append", default=[], metavar=_("CRITERION"), help=criterion)
    listing.add_argument("--save", metavar=_("NAME"), help=_("save these criteria as a list"))
    command(members, "lists", list_lists, _("the saved lists, and how many answer each"), has_json=True)

    importing = command(members, "import", import_members, _("read a list: CSV, XLSX, ODS, XLS, vCard"), has_json=True)
    importing.add_argument("source", metavar="SOURCE")
    importing.add_argument("--dry-run", action="store_true", help=_("only say what would change"))
    importing.add_argument("--map", action="append", default=[], metavar="HEADER=field", dest="mapping")
    recording = _("record what the list says was paid")
    importing.add_argument("--dues", action="store_true", default=None, help=recording)
    importing.add_argument("--doubtful", action="store_true", help=_("create the possible duplicates too"))
    importing.add_argument("--sheet", metavar=_("NAME"), help=_("the sheet to read, instead of the first"))

    exporting = command(members, "export", export_members, _("write the members: .csv, .xlsx, .ods or .vcf"))
    exporting.add_argument("target", metavar="TARGET")
    exporting.add_argument("--search", default="", metavar="TEXT")

    cards = command(commands, "cards", print_cards, _("print the membership cards"))
    cards.add_argument("target", metavar="TARGET.pdf")
    cards.add_argument("--year", type=calendar_year, metavar="Y")
    cards.add_argument("--sheet", default="C32011", metavar=_("REFERENCE"))
    first_cell = _("first free cell of the first sheet")
    cards.add_argument("--start", type=whole_number, default=1, metavar="N", help=first_cell)


def list_members(context: CommandContext, arguments: Any) -> None:
    """``members list``."""
    keeps = asked(context.app, arguments) or (lambda row: row.has_left is arguments.former)
    listed = [row for row in context.app.directory.rows() if keeps(row)]
    rows = [row for row in listed if is_found(arguments.search, row.search_key)]
    if arguments.json:
        say_rows(
            rows,
            "number name status=state standing up_to_date=is_up_to_date category college city department=departement "
            "headcount representative email balance joined_on",
        )
        return
    currency = context.app.association.sheet().currency
    say_table(
        (_("No."), _("Name"), _("City"), _("Headcount"), _("Status"), _("Balance")),
        [
            (
                row.number,
                row.name,
                row.city,
                "" if row.headcount is None else number(row.headcount),
                _(STATUS_LABELS[Status(row.status)]),
                money(row.balance, currency) if row.balance else "",
            )
            for row in rows
        ],
    )
    say(ngettext("{count} member", "{count} members", len(rows), shown=number(len(rows))))
    if not rows and (near := near_names(arguments.search, (row.name for row in listed))):
        say(_("No exact result; nearby names: {names}", names=", ".join(near)))


def import_members(context: CommandContext, arguments: Any) -> None:
    """``members import``."""
    overrides = {}
    for pair in arguments.mapping:
        header, separator, field = pair.partition("=")
        if not separator or not header or not field:
            raise WrongMapping(
                N_("“{pair}” is not of the form HEADER=field, for example “Raison sociale=name”."), pair=pair
            )
        overrides[header] = field
    try:
        report = context.app.imports.import_file(
            Path(arguments.source),
            overrides,
            arguments.dry_run,
            ConsoleProgress(),
            sheet=arguments.sheet,
            records_dues=arguments.dues,
            takes_doubtful=arguments.doubtful,
        )
    except NothingToRead as refusal:
        raise WrongMapping(
            N_("{refusal} Write for example --map HEADER=name, or --map 1=name for the first column."), refusal=refusal
        ) from refusal
    if arguments.json:
        say_json({name: getattr(report, name) for name in COUNTS} | {"dry_run": arguments.dry_run})
    else:
        say_table((_("Import"), ""), [(_(label), number(getattr(report, name))) for name, label in COUNTS.items()])
        for line in report.lines:
            if not line.is_new and line.changes:
                say(_("Line {line}: {reason}", line=line.line, reason=" · ".join((line.name, *line.changes))))
    for problem in report.problems():
        complain(problem)
    if not arguments.doubtful and any(line.is_asked for line in (report.lines if report.doubtful else ())):
        complain(_("Possible duplicates are left out: decide of them in the window, or add --doubtful to create them."))
    if report.question and not arguments.dues:
        complain(_("{question} Add --dues.", question=report.question))
    if arguments.dry_run and not arguments.json:
        say(_("Nothing was written: this was a trial."))


COUNTS = {
    "new": N_("New"),
    "changed": N_("Changed"),
    "unchanged": N_("Unchanged"),
    "doubtful": N_("Possible duplicates"),
    "refused": N_("Refused"),
    "warnings": N_("Warnings"),
}


def export_members(context: CommandContext, arguments: Any) -> None:
    """``members export``."""
    target = document(arguments.target)
    done = context.app.directory.export_members(target, search=arguments.search, progress=ConsoleProgress())
    say(ngettext("{count} member written: {file}", "{count} members written: {file}", done.count, file=target))
    for note in done.notes:
        complain(note)


def print_cards(context: CommandContext, arguments: Any) -> None:
    """``cards``."""
    target = document(arguments.target, ending=".pdf")
    printed = context.app.print_cards(
        target, year=arguments.year, sheet=arguments.sheet, start_cell=arguments.start, progress=ConsoleProgress()
    )
    say(
        _(
            "{cards}, {pages}: {file}",
            cards=ngettext("{count} card", "{count} cards", printed.cards),
            pages=ngettext("{count} page", "{count} pages", printed.pages),
            file=target,
        )
    )
