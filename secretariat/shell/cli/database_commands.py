"""Register the commands that belong to no feature, and run those that copy, restore or repair a database."""

from __future__ import annotations

from argparse import Namespace
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.cli.arguments import check_output_path, parse_positive_int
from secretariat.cli.command_context import CommandContext, CommandFailedError, add_command
from secretariat.cli.console import ConsoleProgress, echo, echo_error, echo_json, echo_table
from secretariat.core.clock import read_system_time
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_number
from secretariat.core.member_kind import MemberKind
from secretariat.hookspecs.cli import Subparsers
from secretariat.shell.cli.check_command import check_database
from secretariat.shell.cli.creation_commands import create_association, create_demo
from secretariat.shell.cli.encryption_commands import decrypt_database, encrypt_database
from secretariat.shell.cli.history_commands import redo_last, show_history, undo_last

if TYPE_CHECKING:
    from secretariat.db.table_copy import CopyReport


def add_commands(commands: Subparsers) -> None:
    """Register the commands that create, check, back up and restore a database, and those of its history."""
    _add_creation_commands(commands)
    _add_maintenance_commands(commands)
    _add_history_commands(commands)


def _add_creation_commands(commands: Subparsers) -> None:
    demo = add_command(commands, "demo", create_demo, _("create a demonstration association and open it"))
    demo.add_argument(
        "file",
        nargs="?",
        default="demonstration.secretariat",
        metavar="FILE",
        help=_("the file to create; by default demonstration.secretariat"),
    )
    demo.add_argument("--members", type=parse_positive_int, metavar="N", help=_("number of members to create"))
    profile = demo.add_mutually_exclusive_group()
    profile.add_argument(
        "--profile",
        choices=("metropole", "caledonie"),
        default="metropole",
        help=_("a business network in mainland France (the default) or in New Caledonia"),
    )
    profile.add_argument(
        "--club",
        dest="profile",
        action="store_const",
        const="club",
        help=_("a club of persons, not a business network"),
    )
    demo.add_argument("--no-window", action="store_true", help=_("create the file without opening it"))
    demo.add_argument("--keep", action="store_true", help=_("reuse the demonstration if it already exists"))

    new = add_command(commands, "new", create_association, _("create an association"))
    new.add_argument("file", metavar="FILE")
    new.add_argument("--name", required=True)
    new.add_argument(
        "--members",
        choices=[kind.value for kind in MemberKind],
        default="both",
        help=_("kind of members: individuals, organisations or both"),
    )
    new.add_argument(
        "--year-starts",
        type=int,
        choices=range(1, 13),
        metavar=_("MONTH"),
        help=_("first month of the year, from 1 to 12; by default 9 for individuals, otherwise 1"),
    )
    new.add_argument(
        "--accounts-start",
        type=int,
        choices=range(1, 13),
        metavar=_("MONTH"),
        help=_("first month of the financial year, if it is not that of the season"),
    )
    new.add_argument(
        "--rate",
        action="append",
        default=[],
        metavar=_("NAME=AMOUNT"),
        help=_("a rate, such as Normal=40 or Couple=65/household; repeat it for each rate"),
    )
    extras = {"--activity": _("a class, such as Piano=150"), "--supplement": _("a supplement, such as Licence=38")}
    for option, text in extras.items():
        new.add_argument(option, action="append", default=[], metavar=_("NAME=AMOUNT"), help=text)
    new.add_argument(
        "--family-discount",
        metavar=_("DISCOUNT"),
        help=_(
            "sum or percentage off from a family’s second member, then from its third: {examples}",
            examples="20 | 12.50 | 10%%,25%%",
        ),
    )
    new.add_argument("--currency", choices=("EUR", "XPF"), default="EUR")


def _add_maintenance_commands(commands: Subparsers) -> None:
    check = add_command(commands, "check", check_database, _("check the file and show its main figures"), has_json=True)
    check.add_argument(
        "--acknowledge",
        action="store_true",
        help=_("stop the warnings about missing actions and about who has stopped sharing"),
    )

    backup = add_command(commands, "backup", back_up_database, _("make a verified backup"))
    backup.add_argument("copy", metavar="TARGET")

    export = add_command(commands, "export", write_full_export, _("export everything to a ZIP file, not encrypted"))
    export.add_argument("target", metavar="TARGET.zip")

    restore = add_command(commands, "restore", restore_database, _("restore a backup"))
    restore.add_argument("source", metavar="SOURCE")
    restore.add_argument("place", metavar="TARGET")

    copy = add_command(
        commands, "copy", copy_association, _("copy an association to a new file or an empty server"), has_json=True
    )
    copy.add_argument("source", metavar="SOURCE")
    copy.add_argument("destination", metavar="DESTINATION")

    repair = add_command(commands, "repair", repair_database, _("repair a damaged file"))
    repair.add_argument("file", metavar="FILE")

    encrypt = add_command(commands, "encrypt", encrypt_database, _("encrypt the file under a new key, and print it"))
    encrypt.add_argument("--keep-backups", action="store_true", help=_("leave the older backups as they are"))
    add_command(commands, "decrypt", decrypt_database, _("remove the protection of the file and of its backups"))


def _add_history_commands(commands: Subparsers) -> None:
    history = add_command(commands, "history", show_history, _("show the latest actions"), has_json=True)
    history.add_argument("--limit", type=parse_positive_int, default=20)

    undo = add_command(commands, "undo", undo_last, _("undo the last action"))
    undo.add_argument("entry", nargs="?", type=parse_positive_int, metavar="ID")

    add_command(commands, "redo", redo_last, _("redo the last undone action"))


def back_up_database(context: CommandContext, arguments: Namespace) -> None:
    """Write a verified backup of the database to the target file, or to an empty database on a server."""
    from secretariat.db.engines import SUFFIX, is_server

    if is_server(arguments.copy):
        _print_copy_report(_copy_tables(context.app.store.target, arguments.copy))
        return
    target = check_output_path(arguments.copy, ending=SUFFIX)
    context.app.copy_to(target)
    echo(_("Backup saved and verified: {file}", file=target))


def write_full_export(context: CommandContext, arguments: Namespace) -> None:
    """Write all lists and documents to a ZIP file.

    If some are missing, keeps the file, names them and raises ``CommandFailedError``.
    """
    from secretariat.features.association.export_service import NOT_ENCRYPTED_WARNING, FullExportService

    target = check_output_path(arguments.target, ending=".zip")
    result = context.app.service(FullExportService).write_archive(target, ConsoleProgress())
    echo(_("“{name}” saved", name=target))
    echo(_(NOT_ENCRYPTED_WARNING))

    for warning in result.warnings:
        echo_error(warning)
    if result.warnings:
        raise CommandFailedError


def restore_database(context: CommandContext, arguments: Namespace) -> None:
    """Replace a database file with a backup, keeping the replaced file. With a server, nothing is replaced."""
    from secretariat.db.backups.backup import is_backup, read_backup
    from secretariat.db.backups.backup_discovery import OLD_COMPUTER_WARNING
    from secretariat.db.backups.backup_restore import restore_backup
    from secretariat.db.engines import is_server

    if is_server(arguments.source) or is_server(arguments.place):
        if is_server(arguments.source):
            _print_copy_report(_copy_tables(arguments.source, arguments.place))
        else:
            _restore_to_server(Path(arguments.source), arguments.place)
        return
    target = check_output_path(arguments.place)
    context.check_administration(target)
    source = Path(arguments.source)
    restored = restore_backup(source, target, now=read_system_time().astimezone())
    echo(_("Restored: {file}", file=target))
    if restored.replaced is not None:
        echo(_("The replaced file was kept: {file}", file=restored.replaced.name))
    elif is_backup(source) and read_backup(source).workstation != context.settings.seat:
        echo(_(OLD_COMPUTER_WARNING))
    for notice in restored.list_notices():
        echo(notice)


def _restore_to_server(backup: Path, url: str) -> None:
    from secretariat.db.backups.server_restore import restore_to_server

    report, restored = restore_to_server(backup, url, now=read_system_time().astimezone(), progress=ConsoleProgress())
    _warn_of_lost_password(report)
    _print_copy_report(report)
    for notice in restored.list_notices():
        echo(notice)


def copy_association(_context: CommandContext, arguments: Namespace) -> None:
    """Copy an association between files and servers, and print the counts and totals that were verified."""
    report = _copy_tables(arguments.source, arguments.destination)
    if arguments.json:
        tables = {name: {"rows": table.row_count, "totals": table.totals} for name, table in report.tables.items()}
        echo_json({"destination": report.destination, "rows": report.row_count, "tables": tables})
    else:
        _print_copy_report(report)


def _copy_tables(source: str, destination: str) -> CopyReport:
    from secretariat.db.engines import SUFFIX, is_server
    from secretariat.db.table_copy import copy_tables

    if not is_server(destination):
        check_output_path(destination, ending=SUFFIX)
    report = copy_tables(source, destination, ConsoleProgress())
    _warn_of_lost_password(report)
    return report


def _warn_of_lost_password(report: CopyReport) -> None:
    if report.is_password_lost:
        echo_error(_("The file’s password does not protect the server. It will still protect the backups."))


def _print_copy_report(report: CopyReport) -> None:
    lines = []
    for name, table in report.tables.items():
        if table.row_count:
            totals = " ; ".join(f"{column} {format_number(total)}" for column, total in table.totals.items())
            lines.append((name, format_number(table.row_count), totals))

    echo_table((_("Name"), _("Lines"), _("Totals")), lines)
    echo(_("Rows copied and verified: {count}", count=format_number(report.row_count)))
    echo(_("Backup saved and verified: {file}", file=report.destination))


def repair_database(context: CommandContext, arguments: Namespace) -> None:
    """Recover the rows of a damaged database file and report the losses."""
    from secretariat.application.repair_loss_summary import format_repair_losses
    from secretariat.db.backups.repair import repair_file

    context.check_administration(Path(arguments.file).absolute())
    repaired = repair_file(Path(arguments.file).absolute(), now=read_system_time().astimezone())

    echo(_("Rows recovered: {count}", count=format_number(repaired.read)))
    echo(_("Lines taken from the last backup: {count}", count=format_number(repaired.copied)))
    echo(format_repair_losses(repaired) or _("No line was lost."))
    unsure = format_number(repaired.unsure)
    echo(_("Rows recovered but not verified (they may contain errors): {count}", count=unsure))
    if repaired.kept is not None:
        echo(_("The replaced file was kept: {file}", file=repaired.kept.name))
    for notice in repaired.list_notices():
        echo(notice)
