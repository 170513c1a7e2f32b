"""The command ``search``: what « Rechercher partout » finds in the file."""

from __future__ import annotations

from typing import Any

from secretariat.base.errors import Refusal
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.cli.console import say, say_json
from secretariat.cli.context import CommandContext, command, whole_number
from secretariat.search.rules import Fit, Group


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    found = command(commands, "search", search, _("find a name, a number or a word anywhere"), has_json=True)
    found.add_argument("words", nargs="+", metavar=_("WORD"))
    groups = [group.value for group in Group if group is not Group.ACTIONS]
    found.add_argument("--in", dest="group", choices=groups, help=_("only this group"))
    found.add_argument("--most", type=whole_number, default=5, metavar="N", help=_("answers of each group (5)"))


def search(context: CommandContext, arguments: Any) -> None:
    """``search``; finding nothing is no failure."""
    text = " ".join(arguments.words)
    if not text.strip():
        raise Refusal(N_("Give a name, a number or a word to look for."))
    found = context.app.search.find(text, group=arguments.group and Group(arguments.group), most=arguments.most)
    if arguments.json:
        answers = [
            {
                "group": each.group,
                "title": each.passage.title,
                "sentence": each.sentence,
                "detail": each.detail.text,
                "date": each.passage.day,
                "source": each.passage.source.title,
                "phone": each.called[0],
                "email": each.passage.email,
                "is_synonym": each.fit is Fit.NEAR,
            }
            for each in found.answers
        ]
        counts = {each.group.value: each.count for each in found.sections}
        say_json({"question": text, "instead": found.instead or None, "counts": counts, "answers": answers})
        return
    if not found.sections:
        say(_("Nothing found for “{text}”.", text=text))
    elif found.instead:
        say(_("No “{typed}”. Here is “{other}”.", typed=text, other=found.instead))
    for section in found.sections:
        heading, shown = _(section.group.label), len(section.answers)
        is_whole = shown == section.count
        say(heading if is_whole else _("{group} · {shown} of {total}", group=heading, shown=shown, total=section.count))
        for each in section.answers:
            day = each.passage.day if each.group is not Group.OCCASIONS else None
            say(f"  {each.line.text}")
            say("    " + " · ".join(filter(None, (each.detail.text, short_date(day) if day else ""))))
