"""Load the name, year, time zone and features of a newly opened association, before it is shown."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from secretariat.core.cloud_folders import CloudDestination
from secretariat.core.i18n import _
from secretariat.core.member_kind import MemberKind
from secretariat.core.structs import Struct

if TYPE_CHECKING:
    from secretariat.application import Application
    from secretariat.application.backup_warnings import BackupWarning


class OpenedAssociation(Struct, frozen=True, kw_only=True):
    """Hold an open association and the data for the window's header."""

    app: Application
    name: str
    year: str  # the title of the running season, such as « Saison 2026-2027 »
    year_start_month: int
    zone: ZoneInfo
    features: frozenset[str]
    member_kind: MemberKind
    is_demonstration: bool
    location_warning: str = ""
    cloud_offer: CloudDestination | None = None
    backup_warning: BackupWarning | None = None


def load_association_summary(app: Application) -> OpenedAssociation:
    """Load the association's data for the window's header. Call it in the database thread."""
    detail = app.association.detail()
    period = app.association.period()
    has_seasons = not detail.member_kind.has_organisations and period.starts_on.month != 1
    return OpenedAssociation(
        app=app,
        name=detail.short_name or detail.name,
        year=_("Season {year}", year=period.label) if has_seasons else _("Year {year}", year=period.label),
        year_start_month=period.starts_on.month,
        zone=ZoneInfo(detail.time_zone),
        features=app.enabled_features,
        member_kind=detail.member_kind,
        is_demonstration=detail.is_demonstration,
        location_warning=format_file_location_warning(app.store.file),
        cloud_offer=None if detail.is_demonstration else app.backup_manager.find_cloud_offer(),
        backup_warning=app.backup_manager.find_warning(),
    )


def format_file_location_warning(file: Path | None) -> str:
    """Return a warning if the file is in a synchronised or network folder, else an empty string."""
    from secretariat.shell.ui.unsafe_database_location_banner import format_opened_file_warning

    return format_opened_file_warning(file.resolve()) if file is not None else ""
