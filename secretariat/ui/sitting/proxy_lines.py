"""The table of the pouvoirs desk: who gives, who votes with it, where it stands in words."""

from __future__ import annotations

from secretariat.base.formats import short_date
from secretariat.base.i18n import _, pgettext
from secretariat.meetings.phrases import capitalised, votes_text
from secretariat.meetings.proxies.rows import ProxyRow
from secretariat.meetings.proxies.rules import STANDING_LABELS, ProxyStanding
from secretariat.ui.widgets.columns import Column

GOOD = frozenset({ProxyStanding.COUNTS, ProxyStanding.EXPECTED})
_TONES = {
    ProxyStanding.COUNTS: ("ok", "done"),
    ProxyStanding.EXPECTED: ("ok", "wait"),
    ProxyStanding.IN_POT: ("warn", "act"),
    ProxyStanding.TO_REASSIGN: ("warn", "act"),
    ProxyStanding.SUSPENDED: ("info", "wait"),
    ProxyStanding.FALLEN: ("neutral", "none"),
    ProxyStanding.WITHDRAWN: ("neutral", "none"),
    ProxyStanding.REPLACED: ("neutral", "none"),
}


def _holder(row: ProxyRow) -> str:
    return row.holder or _("Blank")


def proxy_columns() -> tuple[Column, ...]:
    """The columns of the pouvoirs desk."""
    return (
        Column(
            key="giver",
            title=lambda: _("Gives the proxy"),
            kind="two_lines",
            width=220,
            min_width=160,
            stretch=2,
            second=lambda row: " · ".join(part for part in (row.giver_number, votes_text(row.giver_votes)) if part),
            sort=lambda row: row.sort_key,
        ),
        Column(
            key="holder",
            title=lambda: _("Votes with it"),
            text=_holder,
            kind="two_lines",
            width=200,
            min_width=160,
            stretch=2,
            second=lambda row: _("named: {name}", name=row.named) if row.named else "",
        ),
        Column(
            key="dated",
            title=lambda: _("Dated"),
            text=lambda row: short_date(row.dated_on) if row.dated_on else "",
            sort=lambda row: str(row.dated_on or ""),
            width=116,
        ),
        Column(
            key="standing",
            title=lambda: pgettext("proxy", "Standing"),
            text=lambda row: capitalised(_(STANDING_LABELS[row.standing])),
            kind="pill",
            width=300,
            max_width=300,
            stretch=1,
            tone=lambda row: _TONES.get(row.standing, ("bad", "act"))[0],
            sign=lambda row: _TONES.get(row.standing, ("bad", "act"))[1],
        ),
    )
