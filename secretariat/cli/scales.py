"""Commands on what dues are computed from: scales list, add, print; headcounts list, note, import, correct."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.fields import made_from
from secretariat.base.formats import money, short_date
from secretariat.base.i18n import N_, _, pgettext
from secretariat.base.money import currency, parse_amount
from secretariat.base.text import fold
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_rows, say_saved, say_table
from secretariat.cli.context import CommandContext, command, document, group
from secretariat.cli.dues import member_numbered
from secretariat.dues.commands import CorrectCalls, NoteHeadcounts, SaveScale, TryScale
from secretariat.dues.rules import Prorata
from secretariat.dues.rules.headcounts import Outcome
from secretariat.dues.rules.scales import ScaleLineRow, bracket_text

if TYPE_CHECKING:
    from secretariat.dues.rows.headcounts import HeadcountRow
    from secretariat.dues.rows.scales import ScaleSheet

_LINE = re.compile(r"(.+?)(?::([0-9]{1,7}))?=(.+)")
_ANSWER = re.compile(r"(.+)=([0-9]{1,7})")


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    scales = group(commands, "scales", _("the amounts of dues, by category and headcount"))
    command(scales, "list", list_scales, _("the scales, the latest first"), has_json=True)
    adding = command(scales, "add", add, _("copy the latest scale with other amounts"), has_json=True)
    printing = command(scales, "print", write, _("write the page for the general meeting"), has_json=True)
    for each in (adding, printing):
        each.add_argument("name", metavar=_("NAME"))
    adding.add_argument("day", metavar=_("DATE"), help=_("In force from"))
    adding.add_argument(
        "lines",
        nargs="*",
        metavar=_("CATEGORY[:FROM]=AMOUNT"),
        help=_("all the amounts of a category, each from its headcount on"),
    )
    adding.add_argument("--prorata", choices=[each.value for each in Prorata])
    adding.add_argument("--dry-run", action="store_true", help=_("only say what it would bring"))
    printing.add_argument("target", metavar="TARGET.pdf")

    counts = group(commands, "headcounts", _("the headcounts declared, and the calls that they change"))
    command(counts, "list", list_headcounts, _("who declared what, and what it changes"), has_json=True)
    noting = command(counts, "note", note, _("note headcounts; no call changes yet"), has_json=True)
    noting.add_argument("answers", nargs="+", metavar=_("MEMBER=NUMBER"))
    reading = command(counts, "import", import_answers, _("note those of a sheet of answers"), has_json=True)
    reading.add_argument("source", metavar="SOURCE")
    command(counts, "correct", correct, _("correct the calls whose bracket changes, in one step"), has_json=True)


def list_scales(context: CommandContext, arguments: Any) -> None:
    """``scales list``."""
    sheet = context.app.dues.scale_sheet()
    if arguments.json:
        say_rows(sheet.scales, "name effective_on prorata years lines reductions")
        return
    say_table(
        (_("Scale"), _("In force from"), _("Category"), _("Bracket"), _("Amount")),
        [
            (
                scale.name,
                short_date(scale.effective_on),
                line.category,
                bracket_text(line.bracket),
                money(line.amount, sheet.currency),
            )
            for scale in sheet.scales
            for line in scale.lines
        ],
    )


def add(context: CommandContext, arguments: Any) -> None:
    """``scales add``: categories that are not named keep their amounts, and the reductions stay."""
    from secretariat.dues.phrases.scales import basis_text, left_out_texts, sums

    app, sheet = context.app, context.app.dues.scale_sheet()
    latest, typed = next(iter(sheet.scales), None), _lines(sheet, arguments.lines)
    named = {line.category_id for line in typed}
    kept = [line for line in (latest.lines if latest else ()) if line.category_id not in named]
    scale = SaveScale(
        name=arguments.name,
        effective_on=parse_date(arguments.day, Tense.COMING, app.today),
        lines=(*typed, *kept),
        prorata=Prorata(arguments.prorata or (latest.prorata if latest else Prorata.NONE)),
        reductions=latest.reductions if latest else (),
    )
    tried = app.dues.try_scale(made_from(TryScale, scale))
    if not arguments.dry_run:
        app.dues.save_scale(scale)
    found = tried.forecast
    if arguments.json:
        shares = dict(zip(("more", "same", "less"), found.shares, strict=True))
        say_json({"total": found.total, "categories": found.categories, **shares, "saved": not arguments.dry_run})
    else:
        titles, *lines = sums(found, sheet.currency)
        say_table(titles, lines)
        added = "" if arguments.dry_run else _("Scale {name} added", name=scale.name)
        for text in filter(None, (basis_text(tried), added)):
            say(text)
    for text in left_out_texts(found):
        complain(text)


def _lines(sheet: ScaleSheet, words: Iterable[str]) -> list[ScaleLineRow]:
    """Each bracket ends where the next one of its category begins."""
    lines = []
    for word in words:
        found = _LINE.fullmatch(word)
        category = next((each for each in sheet.categories if found and fold(each.name) == fold(found[1])), None)
        if found is None or category is None:
            said = N_("“{text}” names no category with its amount. The categories are: {names}.")
            raise NotFound(said, text=word, names=", ".join(each.name for each in sheet.categories))
        amount, first = parse_amount(found[3], currency(sheet.currency)), int(found[2] or 0)
        lines.append(ScaleLineRow(category_id=category.id, category=category.name, from_headcount=first, amount=amount))
    lines.sort(key=lambda line: (line.category_id, line.from_headcount))
    for at, following in enumerate(lines[1:]):
        if following.category_id == lines[at].category_id:
            lines[at] = replace(lines[at], to_headcount=following.from_headcount - 1)
    return lines


def write(context: CommandContext, arguments: Any) -> None:
    """``scales print``."""
    from secretariat.association.printing import letterhead
    from secretariat.documents.tabled import write_tabled
    from secretariat.dues.printing.scales import scale_paper

    app, target = context.app, document(arguments.target, ending=".pdf")
    row = next((each for each in app.dues.scale_sheet().scales if fold(each.name) == fold(arguments.name)), None)
    if row is None:
        raise NotFound(N_("No scale is called “{name}”: look at “scales list”."), name=arguments.name)
    tried = app.dues.try_scale(made_from(TryScale, row))
    head, scale = letterhead(app.association.sheet(), app.association.logo()), made_from(SaveScale, row)
    write_tabled(target, scale_paper(head, scale, tried.forecast, currency(tried.currency), app.today, ""))
    say_saved(target, as_json=arguments.json)


def list_headcounts(context: CommandContext, arguments: Any) -> None:
    """``headcounts list``."""
    sheet = context.app.dues.headcount_sheet()
    _say(sheet.rows, sheet.currency, arguments)


def note(context: CommandContext, arguments: Any) -> None:
    """``headcounts note``."""
    counts = {}
    for word in arguments.answers:
        if (found := _ANSWER.fullmatch(word)) is None:
            raise Refusal(N_("“{text}”: type the member’s number and its headcount, for example 0042=19."), text=word)
        counts[member_numbered(context.app, found[1])] = int(found[2])
    _note(context, NoteHeadcounts(counts=counts), arguments)


def import_answers(context: CommandContext, arguments: Any) -> None:
    """``headcounts import``: the lines that would be a guess are told, and left out."""
    answers = context.app.dues.read_answers(Path(arguments.source), ConsoleProgress())
    _note(context, NoteHeadcounts(counts=answers.counts), arguments)
    for text in (*answers.warnings, *(f"{_(row.outcome.label)} · {row.name}" for row in answers.unknown)):
        complain(text)


def _note(context: CommandContext, noted: NoteHeadcounts, arguments: Any) -> None:
    context.app.dues.note_headcounts(noted)
    sheet = context.app.dues.headcount_sheet()
    _say([row for row in sheet.rows if row.id in noted.counts], sheet.currency, arguments)


def correct(context: CommandContext, arguments: Any) -> None:
    """``headcounts correct``: those that the screen corrects together."""
    sheet = context.app.dues.headcount_sheet()
    if not sheet.to_correct:
        raise Refusal(N_("No call to correct"))
    context.app.dues.correct_calls(CorrectCalls(changes={row.due_id: row.change for row in sheet.to_correct}))
    _say([replace(row, outcome=Outcome.CORRECTED) for row in sheet.to_correct], sheet.currency, arguments)


def _say(rows: Sequence[HeadcountRow], code: str, arguments: Any) -> None:
    if arguments.json:
        say_rows(rows, "number name known declared former_bracket bracket price change outcome")
        return
    say_table(
        (
            _("No."),
            _("Member"),
            pgettext("headcount", "Known"),
            pgettext("headcount", "Declared"),
            _("Difference"),
            _("Its call"),
        ),
        [
            (
                row.number,
                row.name,
                row.known,
                row.declared,
                money(row.change, code) if row.change else "",
                _(row.outcome.label),
            )
            for row in rows
        ],
    )
