"""Define the ``search`` command, the equivalent of « Rechercher partout »."""

from __future__ import annotations

from argparse import Namespace

from secretariat.cli.arguments import parse_positive_int
from secretariat.cli.command_context import CommandContext, add_command
from secretariat.cli.console import echo, echo_json
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.features.search.rows import SearchResults
from secretariat.features.search.rules import MatchQuality
from secretariat.features.search.text import format_search_changes
from secretariat.hookspecs.cli import Subparsers
from secretariat.hookspecs.search import SearchGroup


def add_commands(commands: Subparsers) -> None:
    """Register the ``search`` command."""
    parser = add_command(commands, "search", search, _("find a name, a number or a word anywhere"), has_json=True)
    parser.add_argument("words", nargs="+", metavar=_("WORD"))
    groups = [group.value for group in SearchGroup if group is not SearchGroup.ACTIONS]
    parser.add_argument("--in", dest="group", choices=groups, help=_("search only this group of results"))
    parser.add_argument(
        "--most", type=parse_positive_int, default=5, metavar="N", help=_("number of results per group (default: 5)")
    )


def search(context: CommandContext, arguments: Namespace) -> None:
    """Search the whole database and print the results by group.

    An empty result is not an error. Raises ``UserError`` if the words are blank.
    """
    text = " ".join(arguments.words)
    if not text.strip():
        raise UserError(N_("Give a name, a number or a word to look for."))

    group = SearchGroup(arguments.group) if arguments.group else None
    results = context.app.search.find(text, group=group, limit=arguments.most)
    if arguments.json:
        _echo_results_json(text, results)
    else:
        _echo_results(text, results)


def _echo_results_json(text: str, results: SearchResults) -> None:
    answers = [
        {
            "group": answer.group,
            "title": answer.entry.title,
            "sentence": answer.sentence,
            "detail": answer.detail.text,
            "date": answer.entry.day,
            "source": answer.entry.source.title,
            "phone": answer.matched_phone.number,
            "email": answer.entry.email,
            "is_synonym": answer.quality is MatchQuality.NEAR,
        }
        for answer in results.results
    ]
    echo_json(
        {
            "question": text,
            "instead": results.corrected_text or None,
            "ignored": results.ignored_words,
            "counts": {section.group.value: section.count for section in results.sections},
            "answers": answers,
        }
    )


def _echo_results(text: str, results: SearchResults) -> None:
    if not results.sections:
        echo(_("Nothing found for “{text}”.", text=text))
    elif message := format_search_changes(text, results.corrected_text, results.ignored_words):
        echo(message)

    for section in results.sections:
        heading = _(section.group.label)
        shown_count = len(section.results)
        if shown_count == section.count:
            echo(heading)
        else:
            echo(_("{group} · {shown} of {total}", group=heading, shown=shown_count, total=section.count))

        for answer in section.results:
            day = answer.entry.day if answer.group is not SearchGroup.OCCASIONS else None
            echo(f"  {answer.line.text}")
            echo("    " + join_details(answer.detail.text, format_short_date(day) if day else ""))
