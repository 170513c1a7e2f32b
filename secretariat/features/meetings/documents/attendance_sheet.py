"""Build the attendance sheet that members sign at the door (AG-32)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import NOTHING, format_date, format_list
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.rows import AttendanceDetail, MeetingAttendanceRow, MeetingDetail
from secretariat.features.meetings.rules.presence import Elector
from secretariat.features.meetings.rules.proxies import VALID_PROXY_STATUSES
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.text.meeting_phrases import (
    format_meeting_time,
    format_of_meeting,
    format_representative,
)
from secretariat.features.meetings.text.name_formatting import prefix_with_of
from secretariat.features.meetings.text.stays import format_remarks, name_holders
from secretariat.pdf.attendance_sheet import AttendanceSheetContent, AttendanceSheetRow
from secretariat.pdf.signature_blocks import DocumentSignatory

_SPARE_LINES = 4


def build_attendance_sheet(
    detail: AttendanceDetail, association: AssociationDetail, logo: bytes | None
) -> AttendanceSheetContent:
    """Build the sheet, with each proxy on its holder's line. Those who count for nothing sign in a section apart."""
    meeting = detail.meeting
    members = []
    non_voters = []
    for elector, row in zip(detail.counting.electors.values(), _build_rows(detail), strict=True):
        if detail.counting.is_counted(elector):
            members.append(row)
        else:
            non_voters.append(row)

    headings = None
    if not association.member_kind.has_organisations:
        headings = (_("First name and surname"), _("Votes held"), _("Signature, or represented by"))

    total_labels = [pgettext("total", "Present")]
    if meeting.shows_remote:
        total_labels.append(pgettext("total", "Remote"))
    total_labels += [pgettext("total", "Represented"), _("Votes")]

    return AttendanceSheetContent(
        letterhead=build_letterhead(association, logo),
        title=_(
            "Attendance sheet {of_meeting}",
            of_meeting=format_of_meeting(meeting.kind, meeting.committee, meeting.title),
        ),
        facts=(
            capitalise_first(format_meeting_time(meeting.held_on, meeting.starts)),
            meeting.place or meeting.video_link,
        ),
        running_title=_("Attendance sheet of {date}", date=format_date(meeting.held_on)),
        rows=tuple(members),
        non_voters=tuple(non_voters),
        headings=headings,
        spare_line_count=_SPARE_LINES,
        totals=tuple((label, "") for label in total_labels),
        certification=_("This attendance sheet is certified true by the officers of the meeting."),
        signatories=(
            DocumentSignatory(role=_("Chair of the meeting"), name=meeting.minutes.chaired_by),
            DocumentSignatory(role=_("Secretary of the meeting"), name=meeting.minutes.secretary),
        ),
    )


def _build_rows(detail: AttendanceDetail) -> list[AttendanceSheetRow]:
    """Build a row per member of the roll, with the votes and proxies of the opening."""
    electors = detail.counting.electors
    lines = {row.party_id: row for row in detail.rows}
    names = name_holders(detail)

    givers_by_holder: dict[int, list[Elector]] = defaultdict(list)
    holder_by_giver: dict[int, str] = {}
    for proxy in detail.counting.judge_proxies():
        if proxy.standing in VALID_PROXY_STATUSES and proxy.holder_id is not None:
            givers_by_holder[proxy.holder_id].append(electors[proxy.giver_id])
            holder_by_giver[proxy.giver_id] = names.get(proxy.holder_id, "")

    rows = []
    for party_id, elector in electors.items():
        line = lines[party_id]
        givers = givers_by_holder[party_id]
        votes_held = NOTHING
        if elector.may_vote and party_id not in holder_by_giver:
            votes_held = str(elector.votes + sum(giver.votes for giver in givers))

        rows.append(
            AttendanceSheetRow(
                number=elector.number,
                name=elector.name,
                detail=_describe_member(elector, line, detail.meeting),
                votes=votes_held,
                note=_format_note(line, holder_by_giver),
                proxies=_format_proxies(givers),
                stay=capitalise_first(format_remarks(line, detail, names)),
            )
        )
    return rows


def _describe_member(elector: Elector, line: MeetingAttendanceRow, meeting: MeetingDetail) -> str:
    if meeting.kind not in ASSEMBLIES:
        return ", ".join(part for part in (line.title, elector.representative) if part)
    if elector.has_guardian and not elector.delegate:
        return format_representative(elector.representative, elector.reasons)
    return "" if elector.person == elector.name else elector.person


def _format_note(line: MeetingAttendanceRow, holder_by_giver: Mapping[int, str]) -> str:
    """Return what replaces the signature of somebody who is not in the room."""
    if line.presence is AttendanceStatus.REMOTE:
        return _("by video link")
    if line.party_id is None or line.presence is AttendanceStatus.PRESENT:
        return ""
    if line.party_id in holder_by_giver:
        return _("proxy given to {name}", name=holder_by_giver[line.party_id])
    return ""


def _format_proxies(givers: Sequence[Elector]) -> str:
    if not givers:
        return ""

    names = []
    for giver in givers:
        name = prefix_with_of(giver.name)
        names.append(name if giver.may_vote else _("{name} (without the right to vote)", name=name))
    return ngettext("Proxy {of_names}", "Proxies {of_names}", len(names), of_names=format_list(names))
