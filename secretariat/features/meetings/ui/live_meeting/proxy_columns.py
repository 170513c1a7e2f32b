"""Define the columns of the proxies table."""

from __future__ import annotations

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.proxies.rows import ProxyRow
from secretariat.features.meetings.proxies.rules import PROXY_STATUS_LABELS, ProxyStatus
from secretariat.features.meetings.text import format_vote_count
from secretariat.ui.widgets.table_column import TableColumn

COUNTING_STATUSES = frozenset({ProxyStatus.COUNTS, ProxyStatus.EXPECTED})
_TONES = {
    ProxyStatus.COUNTS: ("ok", "done"),
    ProxyStatus.EXPECTED: ("ok", "wait"),
    ProxyStatus.IN_POT: ("warn", "act"),
    ProxyStatus.TO_REASSIGN: ("warn", "act"),
    ProxyStatus.SUSPENDED: ("info", "wait"),
    ProxyStatus.FALLEN: ("neutral", "none"),
    ProxyStatus.WITHDRAWN: ("neutral", "none"),
    ProxyStatus.REPLACED: ("neutral", "none"),
}


def _format_holder(row: ProxyRow) -> str:
    return row.holder or _("Blank")


def build_proxy_columns() -> tuple[TableColumn, ...]:
    """Build the columns of the proxies table: giver, holder, date and status."""
    return (
        TableColumn(
            key="giver",
            title=lambda: _("Gives the proxy"),
            kind="two_lines",
            width=220,
            min_width=160,
            stretch=2,
            second=lambda row: " · ".join(
                part for part in (row.giver_number, format_vote_count(row.giver_votes)) if part
            ),
            sort=lambda row: row.sort_key,
        ),
        TableColumn(
            key="holder",
            title=lambda: _("Votes with it"),
            text=_format_holder,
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
            text=lambda row: capitalise_first(_(PROXY_STATUS_LABELS[row.standing])),
            kind="pill",
            width=300,
            max_width=300,
            stretch=1,
            tone=lambda row: _TONES.get(row.standing, ("bad", "act"))[0],
            sign=lambda row: _TONES.get(row.standing, ("bad", "act"))[1],
        ),
    )
