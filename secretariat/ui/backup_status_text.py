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
        return _("last copy damaged")
    if backed_up_at is None:
        return _("no copy yet")
    if backed_up_at.date() == today:
        return _("copy verified at {time}", time=locale_formatting.format_time(backed_up_at.time()))
    return _("copy verified on {day}", day=locale_formatting.format_short_day_month(backed_up_at.date(), today))


def format_backup_status(status: BackupStatus) -> str:
    """Describe when the last backup was verified, and the state of the backup mirror."""
    if status.is_damaged:
        return _("The last copy was found damaged: a new one is made when the file is closed.")
    if status.created_at is None:
        return _("No copy has been made yet: the first one is made after your next change.")
    backup_text = _("Last copy, read again whole: {when}.", when=format_backup_time(status.created_at))
    return f"{backup_text} {format_mirror_status(status)}".strip()


def format_mirror_status(status: BackupStatus) -> str:
    """Describe the mirror's latest backup, or return "" if no mirror is configured."""
    if status.mirror is None:
        return ""
    name = status.mirror.name or str(status.mirror)  # a drive's root has no name, only its letter
    if status.mirrored_at is None:
        return _("“{place}” has none yet: plug it in.", place=name)
    if not status.is_mirror_available:
        when = format_backup_time(status.mirrored_at)
        return _("“{place}” is not there, its last backup is of {when}: plug it in.", place=name, when=when)
    return _("In “{place}”: {when}.", place=name, when=format_backup_time(status.mirrored_at))


def format_backup_time(at: datetime) -> str:
    """Format a date and time to the minute, such as « samedi 12 juin 2027 à 18 h 02 »."""
    return locale_formatting.format_date_and_time(at.date(), at.time().replace(second=0, microsecond=0))
