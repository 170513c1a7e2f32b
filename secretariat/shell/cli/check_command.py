"""Run the ``check`` command, which verifies a database and prints its main figures."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Mapping
from typing import Any

from secretariat.cli.command_context import CommandContext
from secretariat.cli.console import echo, echo_error, echo_json, echo_table
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_number


class FileAlteredError(UserError):
    """Raised when the database file is damaged or was changed by another program."""


_ALTERED_MESSAGE = N_(
    "The file is damaged, or another program changed it. Run “secretariat repair FILE”. Your backups are kept."
)


_CHECK_LABELS = {
    "integrity": N_("Integrity"),
    "schema": N_("Schema"),
    "association": N_("Association"),
    "members": N_("Active members"),
    "up_to_date": N_("Members with nothing overdue"),
    "late": N_("Members overdue"),
    "jobs_represented": N_("Jobs represented"),
    "departments": N_("Departments"),
    "events": N_("Events of the year"),
    "events_held": N_("Events held"),
    "unbalanced_transactions": N_("Incomplete transactions"),
    "meetings": N_("Meetings"),
    "register_sealed": N_("Sealed minutes"),
    "register": N_("Register of minutes"),
}


class MinuteBookBrokenError(UserError):
    """Raised when a sealed document of the minute book was altered."""


def check_database(context: CommandContext, arguments: Namespace) -> None:
    """Print the database's integrity status, schema version and counts.

    Raises ``UserError`` if the file or the minute book was altered.
    """
    from secretariat.application.collisions import mark_reentered, select_reports
    from secretariat.application.integrity_checks import build_integrity_report
    from secretariat.db.sharing.missing_actions import acknowledge_reports

    store = context.app.store
    if arguments.acknowledge and store.file is not None:
        missing = store.list_missing_actions()
        if own_reports := select_reports(store, missing, is_own=True):
            mark_reentered(store, own_reports)
        acknowledge_reports(store.file, select_reports(store, missing, is_own=False))
        if shared := context.app.shared_folder:
            shared.dismiss_departures(shared.departures)

    report = build_integrity_report(context.app)
    if arguments.json:
        echo_json(report)
    else:
        _print_integrity_report(context, report)
    _check_unaltered(report, is_server=store.is_server)


def _print_integrity_report(context: CommandContext, report: Mapping[str, Any]) -> None:
    hidden = () if context.app.member_kind.has_organisations else ("jobs_represented", "departments")
    lines = []
    for name, value in report.items():
        if name not in hidden:
            lines.append((_(_CHECK_LABELS[name]), format_number(value) if isinstance(value, int) else value))
    echo_table((_("Check"), ""), lines)

    if context.app.store.is_server:
        echo(_("On a server, this check reads every table but cannot detect a change made by another program."))


def _check_unaltered(report: Mapping[str, Any], *, is_server: bool) -> None:
    """Raise ``FileAlteredError`` or ``MinuteBookBrokenError`` if an integrity report shows a fault."""
    is_altered = report["integrity"] != "ok"
    if is_altered and is_server:
        raise FileAlteredError(
            N_("The table “{table}” cannot be read on the server. Restore a backup into a new database."),
            table=report["integrity"],
        )

    if report["register"] != "ok":
        if is_altered:
            echo_error(_(_ALTERED_MESSAGE))
        raise MinuteBookBrokenError(N_("The minute book has been altered. {reason}"), reason=report["register"])
    if is_altered:
        raise FileAlteredError(_ALTERED_MESSAGE)
