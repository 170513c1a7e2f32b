"""Format the status of the backups and of the backup mirror."""

from __future__ import annotations

from datetime import date, datetime
from typing import TYPE_CHECKING

from secretariat.core import locale_formatting
from secretariat.core.i18n import _

if TYPE_CHECKING:
    from secretariat.application.backup_manager import BackupStatus


def format_last_backup(status: BackupStatus, today: date) -> str:
    """Summarise the last backup in a few words, such as « copie vérifiée à 18 h 02 »."""
    backed_up_at = status.created_at
    if status.is_damaged:
        return _("last backup damaged")
    if backed_up_at is None:
        return _("no backup yet")
    if backed_up_at.date() == today:
        return _("backup verified at {time}", time=locale_formatting.format_time(backed_up_at.time()))
    return _("backup verified on {day}", day=locale_formatting.format_short_day_month(backed_up_at.date(), today))


def format_backup_status(status: BackupStatus) -> str:
    """Describe when the last backup was verified, and the state of the backup mirror."""
    if status.is_damaged:
        return _("The last backup is damaged. A new one will be made when the file is closed.")
    if status.created_at is None:
        return _("There is no backup yet. The first one will be made after your next change.")
    backup_text = _("Last verified backup: {when}.", when=format_backup_time(status.created_at))
    return f"{backup_text} {format_mirror_status(status)}".strip()


def format_mirror_status(status: BackupStatus) -> str:
    """Describe the mirror's latest backup, or return "" if no mirror is configured."""
    if status.mirror is None:
        return ""

    name = status.mirror.name or str(status.mirror)  # a drive's root has no name, only its letter
    if status.is_mirror_withheld:
        return _(
            "“{place}” holds backups protected by a password, and yours are not. Choose another folder.", place=name
        )
    if status.is_mirror_synchronised and not (status.is_mirror_available and status.mirrored_at):
        return _("No backup was found in “{place}”. Choose the folder for the backups again.", place=name)
    if status.mirrored_at is None:
        return _("“{place}” has no backup yet. Plug in this USB stick or disk, or choose it again.", place=name)
    if not status.is_mirror_available:
        when = format_backup_time(status.mirrored_at)
        return _(
            "“{place}” was not found. Plug in this USB stick or disk, or choose another one. Its last backup dates "
            "from {when}.",
            place=name,
            when=when,
        )
    return _("Last backup in “{place}”: {when}.", place=name, when=format_backup_time(status.mirrored_at))


def format_backup_time(instant: datetime) -> str:
    """Format a date and time to the minute, such as « samedi 12 juin 2027 à 18 h 02 »."""
    return locale_formatting.format_date_and_time(instant.date(), instant.time().replace(second=0, microsecond=0))
