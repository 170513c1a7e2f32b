"""Commands on personal data: privacy people, show, export, due, keep, anonymise, years, requests, request, answered."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.errors import NotFound, Refusal
from secretariat.base.fields import made_from
from secretariat.base.formats import enumeration, short_date
from secretariat.base.i18n import N_, _
from secretariat.base.text import is_found, is_same_name, search_key
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_rows, say_saved, say_table
from secretariat.cli.context import (
    CommandContext,
    CommandRefused,
    calendar_year,
    command,
    document,
    group,
    whole_number,
)
from secretariat.privacy.rules import Right, Tie

if TYPE_CHECKING:
    from collections.abc import Sequence

    from secretariat.application import Application
    from secretariat.privacy.rows import PersonRow

_PERSON = "id name email number organisation tie since until"
_REQUEST = "id name email kind received_on due_on identity extended=is_extended answered_on answer"
_NOT_WIPED = N_("The free room of the database could not be cleaned: close the other windows, then “privacy wipe”.")


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    privacy, who = group(commands, "privacy", _("personal data")), _("PERSON")
    named = _("a name, an e-mail address, a member number, or # and the id that “privacy people” gives")

    def add(name: str, run: Any, said: str) -> Any:
        return command(privacy, name, run, said, has_json=True)

    add("people", people, _("every person whom the file knows, and until when")).add_argument("words", nargs="*")
    add("show", show, _("everything that is held on a person")).add_argument("person", metavar=who, help=named)
    writing = add("export", export, _("write it as a PDF, or as data"))
    writing.add_argument("person", metavar=who, help=named)
    writing.add_argument("target", metavar="TARGET.pdf|.json")
    listing = add("due", due, _("those whose time of keeping is over"))
    listing.add_argument("--year", type=calendar_year, help=_("or will be by the end of this year"))
    keeping = add("keep", keep, _("keep people for one more year"))
    keeping.add_argument("people", nargs="+", metavar=who, help=named)
    keeping.add_argument("--reason", default="")
    erasing = add("anonymise", anonymise, _("tell what would be erased; with --yes, erase it for good"))
    erasing.add_argument("people", nargs="*", metavar=who, help=named)
    erasing.add_argument("--due", action="store_true", help=_("those whose time of keeping is over"))
    erasing.add_argument("--documents", action="store_true", help=_("also remove the documents that name them"))
    erasing.add_argument("--yes", action="store_true")
    add("wipe", wipe, _("clean the free room of the database once more"))
    choosing = add("years", years, _("for how many years people are kept"))
    for tie in Tie:
        choosing.add_argument(f"--{tie}", type=whole_number, metavar="N", help=_(tie.label))
    add("requests", requests, _("the register of requests"))
    noting = add("request", request, _("enter a request in the register"))
    noting.add_argument("person", metavar=who, help=named)
    noting.add_argument("kind", choices=[str(each) for each in Right])
    noting.add_argument("--identity", default="", help=_("how the person was recognised"))
    answering = add("answered", answered, _("say that a request was answered"))
    answering.add_argument("number", type=whole_number, metavar="N")
    answering.add_argument("--answer", default="")
    for each in (noting, answering):
        each.add_argument("--on", default="", metavar=_("DATE"), help=_("today, unless given"))


def people(context: CommandContext, arguments: Any) -> None:
    """``privacy people``."""
    typed = " ".join(arguments.words)
    _say_people([each for each in context.app.privacy.people() if is_found(typed, each.search_key)], arguments)


def due(context: CommandContext, arguments: Any) -> None:
    """``privacy due``."""
    _say_people(context.app.privacy.lapsed(date(arguments.year + 1, 1, 1) if arguments.year else None), arguments)


def show(context: CommandContext, arguments: Any) -> None:
    """``privacy show``."""
    from secretariat.privacy.phrases import keeping_text

    held = context.app.privacy.dossier(_person(context.app, arguments.person))
    if arguments.json:
        say_json({"person": held.person.name, "data": {part.key: part.data for part in held.parts}})
        return
    say(f"{held.person.name} · {keeping_text(held.person, held.on)}")
    for part in held.parts:
        say(f"\n{part.title}")
        say_table(part.titles, [[" ".join(cell.split()) for cell in row] for row in part.rows])


def export(context: CommandContext, arguments: Any) -> None:
    """``privacy export``."""
    target = document(arguments.target, ending=".json" if arguments.target.lower().endswith(".json") else ".pdf")
    context.app.privacy.write_dossier(_person(context.app, arguments.person), target)
    say_saved(target, as_json=arguments.json)


def keep(context: CommandContext, arguments: Any) -> None:
    """``privacy keep``."""
    app = context.app
    ids = [_person(app, each) for each in arguments.people]
    app.privacy.keep_longer(ids, arguments.reason)
    _say_people([each for each in app.privacy.people() if each.id in ids], arguments)


def anonymise(context: CommandContext, arguments: Any) -> None:
    """``privacy anonymise``: without ``--yes`` nothing is changed."""
    from secretariat.privacy.phrases import plan_parts

    app = context.app
    ids = [_person(app, each) for each in arguments.people]
    ids += [each.id for each in app.privacy.lapsed()] if arguments.due else []
    if arguments.due and not ids:
        _say(arguments, {"people": [], "erased": []}, _("Nobody’s time of keeping is over."))
        return
    plan = app.privacy.plan_erasure(ids, ConsoleProgress())
    if plan.obstacles:
        complain("\n".join(plan.obstacles))
        raise CommandRefused
    parts = plan_parts(plan, app.copies.days())
    if plan.documents:
        title = _("Documents that go too") if arguments.documents else _("Documents that stay, and bear the name")
        parts.append((title, list(plan.documents)))
    done = app.anonymise(ids, with_documents=arguments.documents, progress=ConsoleProgress()) if arguments.yes else None
    if arguments.json:
        say_json(
            {
                "people": [each.name for each in plan.people],
                "erased": done.names if done else [],
                "wiped": done and done.is_wiped,
                "by_law": plan.by_law,
                "shared": plan.shared,
                "documents": plan.documents,
                "told": dict(parts),
            }
        )
        return
    say(enumeration([each.name for each in plan.people]))
    for title, sentences in parts:
        say("\n".join((f"\n{title}", *(f"  {each}" for each in sentences))))
    say("\n" + (enumeration(done.names) if done else _("Nothing was changed: add --yes to erase for good.")))
    if done and not done.is_wiped:
        complain(_(_NOT_WIPED))


def wipe(context: CommandContext, arguments: Any) -> None:
    """``privacy wipe``."""
    if not context.app.privacy.wipe():
        raise Refusal(_NOT_WIPED)
    _say(arguments, {"wiped": True}, _("The file was cleaned"))


def years(context: CommandContext, arguments: Any) -> None:
    """``privacy years``."""
    from secretariat.privacy.commands import SaveYears

    if given := {tie: getattr(arguments, tie) for tie in Tie if getattr(arguments, tie)}:
        context.app.privacy.save_years(SaveYears(years=given))
    kept = context.app.privacy.years()
    if arguments.json:
        say_json(kept)
    else:
        say_table((_("Who"), _("Years")), [(_(tie.label), count) for tie, count in kept.items()])


def requests(context: CommandContext, arguments: Any, only: int = 0) -> None:
    """``privacy requests``."""
    from secretariat.privacy.phrases import request_state

    rows, today = [each for each in context.app.privacy.requests() if only in (0, each.id)], context.app.today
    if arguments.json:
        say_rows(rows, _REQUEST)
        return
    say_table(
        (_("No."), _("Received on"), _("Name"), _("Request"), _("State")),
        [(row.id, short_date(row.received_on), row.name, _(row.kind.label), request_state(row, today)) for row in rows],
    )


def request(context: CommandContext, arguments: Any) -> None:
    """``privacy request``: also of somebody whom the file does not know."""
    from secretariat.privacy.commands import SaveRequest

    app = context.app
    known = _only(app, arguments.person)
    made = SaveRequest(
        person_id=known.id if known else None,
        name=known.name if known else arguments.person,
        email=known.email if known and known.id < 0 else "",
        kind=Right(arguments.kind),
        received_on=_day(app, arguments.on),
        identity=arguments.identity,
    )
    requests(context, arguments, app.privacy.save_request(made))


def answered(context: CommandContext, arguments: Any) -> None:
    """``privacy answered``."""
    from secretariat.privacy.commands import SaveRequest

    app = context.app
    row = next((each for each in app.privacy.requests() if each.id == arguments.number), None)
    if row is None:
        raise NotFound(N_("No request has the number {number}: look at “privacy requests”."), number=arguments.number)
    day = _day(app, arguments.on)
    app.privacy.save_request(made_from(SaveRequest, row, answered_on=day, answer=arguments.answer or row.answer))
    requests(context, arguments, row.id)


def _say(arguments: Any, content: object, sentence: str) -> None:
    if arguments.json:
        say_json(content)
    else:
        say(sentence)


def _day(app: Application, typed: str) -> date:
    return parse_date(typed, Tense.PAST, app.today) if typed else app.today


def _say_people(rows: Sequence[PersonRow], arguments: Any) -> None:
    if arguments.json:
        say_rows(rows, _PERSON)
        return
    say_table(
        ("#", _("Name"), _("E-mail"), _("Organisation"), _("Who"), _("Kept until")),
        [
            (row.id, row.name, row.email, row.organisation, row.standing, row.until and short_date(row.until))
            for row in rows
        ],
    )


def _only(app: Application, typed: str) -> PersonRow | None:
    """The one who is named whole: a part of a name is never enough to be erased."""
    found = (
        [
            each
            for each in app.privacy.people()
            if is_same_name(typed, each.name) or typed.casefold() in (each.email, each.number.casefold(), f"#{each.id}")
        ]
        if search_key(typed)
        else []
    )
    if len(found) > 1:
        said = N_("Several people answer to “{text}”: name one by {ids}.")
        raise Refusal(said, text=typed, ids=", ".join(f"#{each.id}" for each in found))
    return next(iter(found), None)


def _person(app: Application, typed: str) -> int:
    if (found := _only(app, typed)) is None:
        raise NotFound(N_("Nobody in the file is called “{text}”: look at “privacy people”."), text=typed)
    return found.id
