"""Commands on what is noted: tasks list, add, done, remove; notes add, keep, journal."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from secretariat.base.errors import NotFound
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.cli.console import say, say_json, say_rows, say_table
from secretariat.cli.context import CommandContext, command, group, whole_number
from secretariat.cli.dues import member_numbered
from secretariat.notes.rules import WRITTEN_KINDS


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    listing = command(commands, "tasks", list_tasks, _("what is left to do, the earliest first"), has_json=True)
    listing.add_argument("--all", action="store_true", help=_("those of colleagues too"))
    listing.add_argument("--done", action="store_true", help=_("those that are done instead"))
    listing.add_argument("--member", default="", metavar="NUMBER")
    tasks = listing.add_subparsers(dest="action")
    adding = command(tasks, "add", add_task, _("add a task; a day that its words name is its own"), has_json=True)
    adding.add_argument("text", metavar="TEXT")
    adding.add_argument("--member", default="", metavar="NUMBER")
    adding.add_argument("--due", default="", metavar="DATE")
    adding.add_argument("--for", dest="assignee", metavar="NAME", help=_("a colleague; empty for everybody"))
    for name, run, words in (("done", finish_task, _("tick a task")), ("remove", remove_task, _("remove a task"))):
        command(tasks, name, run, words, has_json=True).add_argument("id", type=whole_number, metavar="N")

    notes = group(commands, "notes", _("what is noted and kept with a member"))
    noting = command(notes, "add", add_note, _("note something, with the tasks that it speaks of"), has_json=True)
    keeping = command(notes, "keep", keep_files, _("keep files or e-mails with a member"), has_json=True)
    reading = command(notes, "journal", journal, _("all that happened to a member, the latest first"), has_json=True)
    for each in (noting, keeping, reading):
        each.add_argument("member", metavar="NUMBER")
    noting.add_argument("text", metavar="TEXT")
    noting.add_argument("--kind", choices=[*map(str, WRITTEN_KINDS)], default="note")
    noting.add_argument("--no-task", action="store_true", help=_("make no task of it"))
    keeping.add_argument("files", nargs="+", type=Path, metavar="FILE")


def list_tasks(context: CommandContext, arguments: Any) -> None:
    """``tasks``."""
    app = context.app
    found = app.notes.tasks(member_numbered(app, arguments.member) if arguments.member else None, done=arguments.done)
    rows = [row for row in found if arguments.all or row.is_for(app.store.actor)]
    if arguments.json:
        say_rows(rows, "id text member=party due_on assignee author done_at")
    elif not rows:
        say(_("No task."))
    else:
        say_table(
            (_("No."), _("By when"), _("Task"), _("Member"), _("For whom")),
            [(row.id, row.due_on and short_date(row.due_on), row.text, row.party, row.assignee) for row in rows],
        )


def add_task(context: CommandContext, arguments: Any) -> None:
    """``tasks add``."""
    from secretariat.base.dates import Tense, parse_date
    from secretariat.notes.commands import SaveTask
    from secretariat.notes.rules.sentences import without_day

    app, today = context.app, context.app.today
    text, due_on = without_day(arguments.text, today)
    if arguments.due:
        text, due_on = arguments.text, parse_date(arguments.due, Tense.COMING, today)
    task_id = app.notes.save_task(
        SaveTask(
            party_id=member_numbered(app, arguments.member) if arguments.member else None,
            text=text,
            due_on=due_on,
            assignee=app.store.actor if arguments.assignee is None else arguments.assignee,
        )
    )
    if arguments.json:
        say_json({"id": task_id, "text": text, "due_on": due_on})
    else:
        say(_("Task {number} recorded", number=task_id) + (f" · {short_date(due_on)}" if due_on else ""))


def finish_task(context: CommandContext, arguments: Any) -> None:
    """``tasks done``."""
    context.app.notes.finish_task(_open_task(context, arguments.id))
    _say_done(context, arguments, {"id": arguments.id})


def remove_task(context: CommandContext, arguments: Any) -> None:
    """``tasks remove``."""
    context.app.notes.remove_task(_open_task(context, arguments.id))
    _say_done(context, arguments, {"id": arguments.id})


def add_note(context: CommandContext, arguments: Any) -> None:
    """``notes add``."""
    from secretariat.notes.commands import AddNote, SaveTask
    from secretariat.notes.phrases import task_sentence
    from secretariat.notes.rules.sentences import tasks_in

    app, party_id = context.app, member_numbered(context.app, arguments.member)
    said = () if arguments.no_task else tasks_in(arguments.text, app.today, app.members.member(party_id).name)
    tasks = tuple(SaveTask(text=each.text, due_on=each.due_on, assignee=app.store.actor) for each in said)
    note_id = app.notes.add_note(AddNote(party_id=party_id, text=arguments.text, kind=arguments.kind, tasks=tasks))
    _say_done(context, arguments, {"id": note_id, "tasks": said})
    for each in () if arguments.json else said:
        say(task_sentence(each, app.today))


def keep_files(context: CommandContext, arguments: Any) -> None:
    """``notes keep``."""
    ids = context.app.notes.keep_files(member_numbered(context.app, arguments.member), arguments.files)
    _say_done(context, arguments, {"kept": len(ids)})


def journal(context: CommandContext, arguments: Any) -> None:
    """``notes journal``."""
    lines = context.app.directory.record(member_numbered(context.app, arguments.member)).journal
    if arguments.json:
        say_rows(lines, "on topic title detail text")
    else:
        rows = [(each.on and short_date(each.on), each.title, each.detail) for each in lines]
        say_table((_("Date"), _("Subject"), _("Details")), rows)


def _open_task(context: CommandContext, task_id: int) -> int:
    if task_id not in (each.id for each in context.app.notes.tasks()):
        raise NotFound(N_("No task {number} is left to do: look at “tasks --all”."), number=task_id)
    return task_id


def _say_done(context: CommandContext, arguments: Any, content: dict[str, Any]) -> None:
    if arguments.json:
        say_json(content)
    else:
        say(context.app.history(limit=1)[0].label)
