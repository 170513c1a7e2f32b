"""Define the columns of a table of mandates."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.core.tones import Tone
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import JOINABLE_KINDS, ORIGIN_LABELS, MandateOrigin
from secretariat.ui.widgets.table_column import TableColumn

_SOON_DAYS = 90


class _PillStyle(NamedTuple):
    text: str
    tone: Tone
    sign: str


def _get_status_pill(mandate: MandateRow, today: date) -> _PillStyle:
    if mandate.starts_on > today:
        return _PillStyle(_("To come"), "info", "wait")
    if not mandate.is_sitting:
        return _PillStyle(_("Ended"), "neutral", "none")
    if mandate.is_overdue:
        return _PillStyle(_("To renew"), "warn", "act")

    end = mandate.planned_end_on
    if end is not None and (end - today).days <= _SOON_DAYS:
        return _PillStyle(_("Ends soon"), "warn", "act")
    return _PillStyle(_("In office"), "ok", "done")


def build_mandate_columns(on: Callable[[], date]) -> tuple[TableColumn, ...]:
    """Build the mandates table's columns; ``on`` returns the date for which statuses are shown."""
    return (
        TableColumn(
            key="person",
            title=lambda: _("Person"),
            kind="two_lines",
            width=220,
            stretch=2,
            second=lambda row: row.organisation,
            sort=lambda row: row.sort_key,
        ),
        TableColumn(key="title", title=lambda: pgettext("mandate", "Position"), width=170, stretch=1),
        TableColumn(
            key="since",
            title=lambda: _("Since"),
            text=lambda row: "—" if row.held_since == SINCE_ALWAYS else format_short_date(row.held_since),
            width=96,
            sort=lambda row: row.held_since,
        ),
        TableColumn(
            key="until",
            title=lambda: _("Until"),
            text=_format_end_date,
            width=96,
            sort=lambda row: row.last_on or date.max,
        ),
        TableColumn(key="origin", title=lambda: _("Origin"), text=_format_origin, width=150, kind="muted"),
        TableColumn(
            key="state",
            title=lambda: _("State"),
            text=lambda row: _get_status_pill(row, on()).text,
            width=130,
            kind="pill",
            tone=lambda row: _get_status_pill(row, on()).tone,
            sign=lambda row: _get_status_pill(row, on()).sign,
        ),
    )


def _format_end_date(row: MandateRow) -> str:
    end = row.last_on
    return format_short_date(end) if end is not None else "—"


def _format_origin(mandate: MandateRow) -> str:
    """Describe how a mandate was obtained and its renewal lot; only the lot for an elected member with one."""
    lot = "" if mandate.lot is None else _("renewal group {number}", number=mandate.lot)
    if mandate.origin is MandateOrigin.ELECTED and (lot or mandate.committee_kind in JOINABLE_KINDS):
        return lot
    return join_details(_(ORIGIN_LABELS[mandate.origin]), lot)
