"""Provide the columns of the table of a meeting's proxies."""

from __future__ import annotations

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.core.text_normalization import capitalise_first
from secretariat.core.tones import Tone
from secretariat.features.meetings.proxies.rows import ProxyRow
from secretariat.features.meetings.rules.proxies import (
    PROXY_STATUS_LABELS,
    VALID_PROXY_STATUSES,
    ProxyStatus,
)
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.ui.widgets.table_column import TableColumn

_STATUS_STYLES: dict[ProxyStatus, tuple[Tone, str]] = {
    ProxyStatus.COUNTS: ("ok", "done"),
    ProxyStatus.USED_ONLINE: ("ok", "done"),
    ProxyStatus.EXPECTED: ("ok", "wait"),
    ProxyStatus.IN_POT: ("warn", "act"),
    ProxyStatus.TO_REASSIGN: ("warn", "act"),
    ProxyStatus.UNUSED: ("warn", "act"),
    ProxyStatus.SUSPENDED: ("info", "wait"),
    ProxyStatus.FALLEN: ("neutral", "none"),
    ProxyStatus.WITHDRAWN: ("neutral", "none"),
    ProxyStatus.REPLACED: ("neutral", "none"),
}

_INVALID_STYLE: tuple[Tone, str] = ("bad", "act")  # for every other status


def _get_style(row: ProxyRow) -> tuple[Tone, str]:
    return _STATUS_STYLES.get(row.standing, _INVALID_STYLE)


def _format_status(row: ProxyRow) -> str:
    if row.waived and row.standing in VALID_PROXY_STATUSES:
        return _("Counted anyway")
    return capitalise_first(_(PROXY_STATUS_LABELS[row.standing]))


def build_proxy_columns() -> tuple[TableColumn, ...]:
    """Build the columns of the proxies table: giver, holder, date and status."""
    return (
        TableColumn(
            key="giver",
            title=lambda: _("Given by"),
            kind="two_lines",
            width=220,
            min_width=160,
            stretch=2,
            second=lambda row: join_details(row.giver_number, format_vote_count(row.giver_votes)),
            sort=lambda row: row.sort_key,
        ),
        TableColumn(
            key="holder",
            title=lambda: _("Proxy holder"),
            text=lambda row: row.holder or _("Blank"),
            kind="two_lines",
            width=200,
            min_width=160,
            stretch=2,
            second=lambda row: _("named: {name}", name=row.original_holder) if row.original_holder else "",
        ),
        TableColumn(
            key="dated",
            title=lambda: _("Dated"),
            text=lambda row: format_short_date(row.dated_on) if row.dated_on else "",
            sort=lambda row: str(row.dated_on or ""),
            width=116,
        ),
        TableColumn(
            key="standing",
            title=lambda: pgettext("proxy", "Standing"),
            text=_format_status,
            kind="pill",
            width=320,
            max_width=320,
            stretch=1,
            tone=lambda row: _get_style(row)[0],
            sign=lambda row: _get_style(row)[1],
        ),
    )
