"""The table of mandates: who, as what, since when and until when, how they came."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date

from secretariat.base.formats import short_date
from secretariat.base.i18n import _, pgettext
from secretariat.bodies.rows import MandateRow
from secretariat.bodies.rules import GROUPS, ORIGIN_LABELS, Origin
from secretariat.ui.widgets.columns import Column

_SOON_DAYS = 90


def _state(mandate: MandateRow, today: date) -> tuple[str, str, str]:
    if mandate.starts_on > today:
        return _("To come"), "info", "wait"
    if not mandate.is_sitting:
        return _("Ended"), "neutral", "none"
    end = mandate.planned_end_on
    if end is not None and (end - today).days <= _SOON_DAYS:
        return _("Ends soon"), "warn", "act"
    return _("In office"), "ok", "done"


def mandate_columns(on: Callable[[], date]) -> tuple[Column, ...]:
    """``on`` gives the day on which the mandates are looked at."""
    return (
        Column(
            key="person",
            title=lambda: _("Person"),
            kind="two_lines",
            width=220,
            stretch=2,
            second=lambda row: row.organisation,
            sort=lambda row: row.sort_key,
        ),
        Column(key="title", title=lambda: pgettext("mandate", "Function"), width=170, stretch=1),
        Column(
            key="since",
            title=lambda: _("Since"),
            text=lambda row: short_date(row.starts_on),
            width=96,
            sort=lambda row: row.starts_on,
        ),
        Column(
            key="until",
            title=lambda: _("Until"),
            text=_until,
            width=96,
            sort=lambda row: row.ended_on or row.planned_end_on or date.max,
        ),
        Column(key="origin", title=lambda: _("Origin"), text=_origin, width=150, kind="muted"),
        Column(
            key="state",
            title=lambda: _("State"),
            text=lambda row: _state(row, on())[0],
            width=130,
            kind="pill",
            tone=lambda row: _state(row, on())[1],
            sign=lambda row: _state(row, on())[2],
        ),
    )


def _until(row: MandateRow) -> str:
    end = row.ended_on or row.planned_end_on
    return short_date(end) if end is not None else "—"


def _origin(mandate: MandateRow) -> str:
    """Which lot an elected member belongs to; how the others came."""
    lot = "" if mandate.lot is None else _("lot {number}", number=mandate.lot)
    if mandate.origin is Origin.ELECTED and (lot or mandate.body_kind in GROUPS):
        return lot
    return " · ".join(part for part in (_(ORIGIN_LABELS[mandate.origin]), lot) if part)
