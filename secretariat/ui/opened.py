"""What is known of an association once it is open, before anything of it is shown."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from secretariat.base.i18n import _
from secretariat.ui.pages import load_behind_first_page

if TYPE_CHECKING:
    from secretariat.application import Application


@dataclass(frozen=True, slots=True, kw_only=True)
class Opened:
    """An association that was opened, with the words of the header."""

    app: Application
    name: str
    year: str
    zone: ZoneInfo
    is_demonstration: bool
    place_warning: str = ""


def read_header(app: Application) -> Opened:
    """Read the header's words (database lane)."""
    load_behind_first_page()
    sheet = app.association.sheet()
    period = app.association.period()
    return Opened(
        app=app,
        name=sheet.short_name or sheet.name,
        year=_("Year {year}", year=period.label),
        zone=ZoneInfo(sheet.time_zone),
        is_demonstration=sheet.is_demonstration,
        place_warning=risk_said(app.store.file),
    )


def risk_said(file: Path | None) -> str:
    """What is said of a folder that is synchronised or on the network; nothing of another."""
    from secretariat.ui.home.safer_place import opened_warning

    return opened_warning(file.resolve()) if file is not None else ""
