"""Word the remarks of an attendance list."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.core.i18n import _
from secretariat.features.meetings.rows import AttendanceDetail, MeetingAttendanceRow
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.meetings.rules.vote_enums import VoteChannel


def format_moment(key: str, vote_titles: Mapping[str, str]) -> str:
    """Format when somebody came or went, e.g. « après « Budget » »."""
    if key not in vote_titles:
        return _("before the first vote")
    return _("after “{title}”", title=vote_titles[key])


def name_holders(detail: AttendanceDetail) -> dict[int, str]:
    """Return by party id who carries the proxies given to each line: « Bellab (Julien Petit) », or a child's parent."""
    names = {row.party_id: row.name for row in detail.rows if row.party_id}  # A guest may hold a proxy.
    for party_id, elector in detail.counting.electors.items():
        is_person = elector.holder_name == elector.person
        names[party_id] = elector.person if is_person else f"{elector.name} ({elector.person})"
    return names


def format_remarks(row: MeetingAttendanceRow, detail: AttendanceDetail, names: Mapping[int, str]) -> str:
    """Format a line's online vote, arrival, departure and proxy given on leaving; empty if it has none."""
    vote_titles = detail.vote_titles
    parts = []
    if channel := detail.counting.find_online_channel(row.party_id):
        parts.append(_("voted by post") if channel is VoteChannel.POSTAL else _("voted online"))
    if row.proxy is not None and row.proxy.standing is ProxyStatus.USED_ONLINE:
        parts.append(_("proxy used online or by post"))
    if row.arrived_after:
        parts.append(_("arrival {moment}", moment=format_moment(row.arrived_after, vote_titles)))
    if row.left_after:
        parts.append(_("departure {moment}", moment=format_moment(row.left_after, vote_titles)))
    if row.departure_holder_id is not None:
        parts.append(_("proxy given to {name}", name=names.get(row.departure_holder_id, "")))
    return ", ".join(parts)
