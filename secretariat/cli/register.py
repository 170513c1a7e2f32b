"""Commands on signed minutes and their register."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from secretariat.base.dates import Tense, parse_date
from secretariat.base.formats import short_date
from secretariat.base.i18n import _, ngettext
from secretariat.cli.console import complain, say, say_rows, say_table
from secretariat.cli.context import CommandContext, CommandRefused, command, document, group


def add_register_commands(commands: Any) -> None:
    """Declare ``register`` and what stands below it."""
    register = group(commands, "register", _("the register of sealed minutes"))
    command(register, "list", list_register, _("the lines of the register with their fingerprints"), has_json=True)
    printing = command(register, "print", print_register, _("print the register"))
    printing.add_argument("target", metavar="TARGET.pdf")

    signing = command(register, "sign", sign, _("record that minutes are signed, and archive their PDF"))
    approving = command(register, "approve", approve, _("record that signed minutes were approved"))
    sealing = command(register, "seal", seal, _("enter minutes in the register, for good"))
    correcting = command(register, "erratum", add_erratum, _("correct signed minutes"))
    packing = command(register, "pack", write_pack, _("write the folder for the prefecture and the bank"))
    for each in (signing, approving, sealing, correcting, packing):
        each.add_argument("reference", metavar="REF")
    for each in (signing, approving):
        each.add_argument("--on", default="", metavar=_("DATE"))
    for each in (signing, sealing):
        each.add_argument("--held", action="store_true", help=_("record with it that the meeting took place"))
    approving.add_argument("--by", default="", metavar="REF", help=_("the meeting that approved them"))
    correcting.add_argument("text", metavar=_("TEXT"))
    packing.add_argument("folder", metavar=_("FOLDER"))

    verifying = command(register, "verify", verify, _("compare the register with itself and with papers that left"))
    verifying.add_argument("papers", nargs="*", metavar=_("FILE"), help=_("a PDF, a saved e-mail or a time stamp"))
    verifying.add_argument("--fingerprint", action="append", default=[], help=_("as a paper prints it"))
    command(register, "forget", forget, _("have this computer forget the fingerprints that it saw before"))


def list_register(context: CommandContext, arguments: Any) -> None:
    """``register list``."""
    rows = context.app.register.entries()
    if arguments.json:
        say_rows(rows, "number kind reference title held_on sealed_at previous fingerprint printed pdf_digest")
        return
    say_table(
        (_("Number"), _("Kind"), _("Reference"), _("Title"), _("Date"), _("Fingerprint on its pages")),
        [
            (row.number, _(row.kind.label), row.reference, row.title, short_date(row.held_on), row.printed[:16])
            for row in rows
        ],
    )


def print_register(context: CommandContext, arguments: Any) -> None:
    """``register print``."""
    target = document(arguments.target, ending=".pdf")
    pages = context.app.register.print_register(target)
    say(ngettext("{count} page: {file}", "{count} pages: {file}", pages, file=target))


def sign(context: CommandContext, arguments: Any) -> None:
    """``register sign``."""
    app = context.app
    on = parse_date(arguments.on, Tense.PAST, app.today) if arguments.on else None
    say(app.register.sign(app.meetings.find(arguments.reference), on, is_held=arguments.held).mark)


def approve(context: CommandContext, arguments: Any) -> None:
    """``register approve``."""
    app = context.app
    on = parse_date(arguments.on, Tense.PAST, app.today) if arguments.on else None
    by = app.meetings.find(arguments.by) if arguments.by else None
    app.register.approve(app.meetings.find(arguments.reference), by, on)
    say(_("Minutes approved"))


def seal(context: CommandContext, arguments: Any) -> None:
    """``register seal``."""
    row = context.app.register.seal(context.app.meetings.find(arguments.reference), is_held=arguments.held)
    say(_("Minutes sealed as no. {number} of the register", number=row.number))


def add_erratum(context: CommandContext, arguments: Any) -> None:
    """``register erratum``."""
    say(context.app.register.erratum(context.app.meetings.find(arguments.reference), arguments.text).mark)


def write_pack(context: CommandContext, arguments: Any) -> None:
    """``register pack``."""
    register = context.app.register
    pack = register.pack(context.app.meetings.find(arguments.reference))
    folder = register.write_pack(pack, Path(arguments.folder))
    for name, _content in pack.files:
        say(str(folder / name))
    for sentence in pack.lacks:
        say(sentence)


def verify(context: CommandContext, arguments: Any) -> None:
    """``register verify``: exit code 1 when a link is broken, or a witness does not agree."""
    found = context.app.register.compare([*map(Path, arguments.papers), *arguments.fingerprint])
    for fault in found.faults:
        complain(fault)
    if found.faults:
        complain(found.meaning)
        raise CommandRefused
    for sentence in (found.verdict, *(each.text for each in found.testimonies), found.meaning):
        say(sentence)


def forget(context: CommandContext, _arguments: Any) -> None:
    """``register forget``."""
    context.app.register.forget_seen()
    say(_("This computer starts again from what the file says today."))
