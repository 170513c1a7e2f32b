"""Keep the dates from which the reminder to copy the file elsewhere is counted."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from secretariat.application.backup_manager import BackupStatus
    from secretariat.core.workstation_settings import Settings


def record_first_use(target: str, settings: Settings, today: date) -> date | None:
    """Note ``today`` as the association's first use on this computer unless one is noted, and return that day."""
    first_uses = settings.ui.setdefault("first_used", {})
    first_uses.setdefault(target, today.isoformat())
    return _parse_iso_date(first_uses[target])


def find_last_copy_date(target: str, settings: Settings, backups: BackupStatus) -> date | None:
    """Return the day of the last copy made outside this computer, by hand or in the second backup folder."""
    dates = [_parse_iso_date(settings.ui.get("copies", {}).get(target))]
    if backups.copied_elsewhere_at is not None:
        dates.append(backups.copied_elsewhere_at.date())
    return max(filter(None, dates), default=None)


def _parse_iso_date(text: object) -> date | None:
    try:
        return date.fromisoformat(str(text)) if text else None
    except ValueError:
        return None
