"""Saved lists and criteria, for ``members list`` and ``members lists``."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from secretariat.base.errors import NotFound, Refusal
from secretariat.base.formats import number
from secretariat.base.i18n import N_, _
from secretariat.base.text import fold
from secretariat.cli.console import say_json, say_table
from secretariat.cli.context import CommandContext

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.directory.criteria import Keeps


def list_lists(context: CommandContext, arguments: Any) -> None:
    """``members lists``."""
    from secretariat.directory.criteria import listing, subjects

    app = context.app
    rows, known, today = app.directory.rows(), subjects(app.members.extra_fields()), app.today
    found = [
        (name, sum(map(listing(criteria, known, today), rows)), [" ".join(each).strip() for each in criteria])
        for name, criteria in ((each.name, each.criteria) for each in app.members.saved_lists())
    ]
    if arguments.json:
        say_json([{"name": name, "count": count, "criteria": criteria} for name, count, criteria in found])
    else:
        lines = ((name, number(count), ", ".join(criteria)) for name, count, criteria in found)
        say_table((_("Name"), _("Members"), _("Criteria")), lines)


def asked(app: Application, arguments: Any) -> Keeps | None:
    """Who answers ``--list`` and each ``--where``, which ``--save`` keeps under a name; nothing without any of them."""
    if not (arguments.saved or arguments.where or arguments.save is not None):
        return None
    from secretariat.directory.criteria import FORMER, GROUP, SEARCH, listing, read_criterion, subjects
    from secretariat.members.commands import SaveList
    from secretariat.members.rules.criteria import Criterion, Relation

    known, today = subjects(app.members.extra_fields()), app.today
    saved = next((each for each in app.members.saved_lists() if fold(each.name) == fold(arguments.saved)), None)
    if arguments.saved and saved is None:
        raise NotFound(N_("No list is called “{name}”: “members lists” names them."), name=arguments.saved)
    criteria = [*(saved.criteria if saved else ())]
    for typed in arguments.where:
        key = max((each for each in known if f"{typed} ".startswith(f"{each} ")), key=len, default="")
        test, _space, text = typed.removeprefix(key).strip().partition(" ")
        if not key or test not in known[key].sort.value:
            choices = ", ".join(known[key].sort.value if key else known)
            raise Refusal(N_("“{text}” is not to be chosen here. There is: {choices}."), text=test, choices=choices)
        criteria.append(read_criterion(known[key], Relation(test), text, today))
    criteria += [Criterion(GROUP, Relation.IS, FORMER)] * arguments.former
    if arguments.save is not None:
        searched = [Criterion(SEARCH, Relation.CONTAINS, arguments.search)] * bool(arguments.search)
        app.members.save_list(SaveList(name=arguments.save, criteria=(*criteria, *searched)))
    return listing(criteria, known, today)
