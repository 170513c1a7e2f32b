"""Commands on the association's file itself: demo, new, check, backup, restore, history, undo, redo."""

from __future__ import annotations

from datetime import datetime
from pathlib import Path
from typing import Any

from secretariat.base.clock import SystemClock
from secretariat.base.errors import Refusal
from secretariat.base.formats import number, short_date, time_text
from secretariat.base.i18n import N_, _
from secretariat.cli.console import ConsoleProgress, complain, say, say_json, say_rows, say_table
from secretariat.cli.context import CommandContext, command, whole_number, writable


class FileAltered(Refusal):
    """The file is damaged, or another program wrote to it."""


_ALTERED = N_(
    "The file is not as Secrétariat left it: it is damaged, or another program changed it. Run “secretariat"
    " repair FILE”, or open it in the window; the earlier copies stay."
)


class RegisterBroken(Refusal):
    """A sealed paper is no longer what it was."""


def add_commands(commands: Any) -> None:
    """Declare the commands of this module."""
    demo = command(commands, "demo", make_demonstration, _("make a demonstration association and open it"))
    demo.add_argument("file", nargs="?", default="demonstration.secretariat", metavar="FILE")
    demo.add_argument("--members", type=whole_number, metavar="N", help=_("as many members as asked"))
    demo.add_argument("--profile", choices=("metropole", "caledonie"), default="metropole")
    demo.add_argument("--no-window", action="store_true", help=_("only write the file"))
    demo.add_argument("--keep", action="store_true", help=_("go on with the one that is there, if any"))

    new = command(commands, "new", create, _("create an association"))
    new.add_argument("file", metavar="FILE")
    new.add_argument("--name", required=True)
    new.add_argument("--currency", choices=("EUR", "XPF"), default="EUR")

    command(commands, "check", show_check, _("integrity, schema version, counts"), has_json=True)

    backup = command(commands, "backup", write_backup, _("write a verified copy"))
    backup.add_argument("copy", metavar="TARGET")

    restore = command(commands, "restore", restore_copy, _("put a backup in the place of a file"))
    restore.add_argument("source", metavar="SOURCE")
    restore.add_argument("place", metavar="TARGET")

    repair = command(commands, "repair", repair_damaged, _("save what a damaged file still holds"))
    repair.add_argument("file", metavar="FILE")

    history = command(commands, "history", show_history, _("the latest actions"), has_json=True)
    history.add_argument("--limit", type=whole_number, default=20)
    undo = command(commands, "undo", undo_last, _("take the last action back"))
    undo.add_argument("entry", nargs="?", type=whole_number, metavar="ID")
    command(commands, "redo", redo_last, _("make the undone action again"))


def make_demonstration(context: CommandContext, arguments: Any) -> None:
    """``secretariat demo``."""
    from secretariat.demo.build import prepare_target, refuse_too_few, still_serves

    refuse_too_few(arguments.profile, arguments.members)
    file = writable(arguments.file)
    is_kept = arguments.keep and still_serves(file, SystemClock().today("Europe/Paris"))
    if is_kept:
        say(_("The demonstration association is there already: {file}", file=file))
    else:
        prepare_target(file)
        app = context.create(str(file))
        app.build_demonstration(profile=arguments.profile, members=arguments.members, progress=ConsoleProgress())
        say(_("Demonstration association written: {file}", file=file))
    if arguments.no_window:
        return
    if context.has_screen():
        context.open_target = str(file)
        return
    cards, letters = file.with_name("cartes.pdf"), file.with_name("convocations.pdf")
    if not (is_kept and cards.exists() and letters.exists()):
        context.target = str(file)
        app = context.app
        app.print_cards(cards, progress=ConsoleProgress())
        app.print_convocations(app.next_assembly_reference(), letters, progress=ConsoleProgress())
    say(
        _(
            "There is no screen here: the membership cards ({cards}) and the convocations ({letters}) were written "
            "beside it.",
            cards=cards.name,
            letters=letters.name,
        )
    )


def create(context: CommandContext, arguments: Any) -> None:
    """``secretariat new``."""
    from secretariat.application.founding import Founding
    from secretariat.association.commands import CreateAssociation
    from secretariat.association.rules import Territory

    place: dict[str, Any] = {}
    if arguments.currency == "XPF":
        place = {"territory": Territory.CALEDONIE, "time_zone": "Pacific/Noumea"}
    command = CreateAssociation(name=arguments.name, currency=arguments.currency, **place)
    file = writable(arguments.file) if "://" not in arguments.file else arguments.file
    Founding.usual(command).perform(context.create(str(file)))
    say(_("Association “{name}” created: {file}", name=arguments.name, file=file))


def show_check(context: CommandContext, arguments: Any) -> None:
    """``secretariat check``."""
    report = context.app.check()
    if arguments.json:
        say_json(report)
    else:
        say_table(
            (_("Check"), ""),
            [(_(_FIGURES[name]), number(value) if isinstance(value, int) else value) for name, value in report.items()],
        )
    is_altered = report["integrity"] != "ok"
    if report["register"] != "ok":
        if is_altered:
            complain(_(_ALTERED))
        raise RegisterBroken(N_("The register of minutes is broken. {reason}"), reason=report["register"])
    if is_altered:
        raise FileAltered(_ALTERED)


_FIGURES = {
    "integrity": N_("Integrity"),
    "schema": N_("Schema"),
    "association": N_("Association"),
    "members": N_("Active members"),
    "up_to_date": N_("Members with nothing overdue"),
    "late": N_("Members late"),
    "jobs_represented": N_("Jobs represented"),
    "departments": N_("Departments"),
    "events": N_("Events of the year"),
    "events_held": N_("Events held"),
    "meetings": N_("Meetings"),
    "register_sealed": N_("Sealed minutes"),
    "register": N_("Register of minutes"),
}


def write_backup(context: CommandContext, arguments: Any) -> None:
    """``secretariat backup``."""
    from secretariat.store.engine import SUFFIX

    copy = writable(arguments.copy, ending=SUFFIX)
    context.app.copy_to(copy)
    say(_("Verified copy written: {file}", file=copy))


def restore_copy(_context: CommandContext, arguments: Any) -> None:
    """``secretariat restore``."""
    from secretariat.store.restoring import restore_backup

    target = writable(arguments.place)
    replaced = restore_backup(Path(arguments.source), target, now=datetime.now())
    say(_("Restored: {file}", file=target))
    if replaced is not None:
        say(_("The replaced file was kept: {file}", file=replaced.name))


def repair_damaged(_context: CommandContext, arguments: Any) -> None:
    """``secretariat repair``."""
    from secretariat.application.losses import losses_text
    from secretariat.store.repair import repair_file

    repaired = repair_file(Path(arguments.file).absolute(), now=datetime.now())
    say(_("Lines read: {count}", count=number(repaired.read)))
    say(_("Lines taken from the last backup: {count}", count=number(repaired.copied)))
    say(losses_text(repaired) or _("No line was lost."))
    unsure = number(repaired.unsure)
    say(_("Lines read that no backup confirms (a letter or a figure may have changed): {count}", count=unsure))
    if repaired.kept is not None:
        say(_("The replaced file was kept: {file}", file=repaired.kept.name))


def show_history(context: CommandContext, arguments: Any) -> None:
    """``secretariat history``."""
    zone = context.app.zone
    rows = context.app.history(limit=arguments.limit)
    if arguments.json:
        say_rows(rows, "id at actor kind label undone=is_undone")
        return
    say_table(
        ("n°", _("Date"), _("Who"), _("Action")),
        [
            (
                row.id,
                f"{short_date(row.at.astimezone(zone).date())} {time_text(row.at.astimezone(zone).time())}",
                row.actor,
                row.sentence + (" (" + _("undone") + ")" if row.is_undone else ""),
            )
            for row in rows
        ],
    )


def undo_last(context: CommandContext, arguments: Any) -> None:
    """``secretariat undo``."""
    say(_("Undone: {label}", label=context.app.undo(arguments.entry)))


def redo_last(context: CommandContext, _arguments: Any) -> None:
    """``secretariat redo``."""
    say(_("Done again: {label}", label=context.app.redo()))
