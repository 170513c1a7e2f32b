"""Tick the attendance list of a meeting inside a unit of work, asking what a tick leaves open."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.proxies.mutations import (
    changing_attendance,
    delete_given_proxies,
)
from secretariat.features.meetings.queries.meetings import (
    load_attendance_records,
    load_meeting_statutes,
)
from secretariat.features.meetings.rules.electoral_roll import (
    RollEntry,
)
from secretariat.features.meetings.rules.states import (
    ABSENT_OR_EXCUSED,
    ATTENDING_STATUSES,
    AttendanceStatus,
)
from secretariat.features.members.models import Guardianship, Party


class RemoteAttendanceForbiddenError(UserError):
    """The statutes do not allow remote attendance (AG-29)."""


def check_video_allowed(
    unit: WriteUnit, meeting: Meeting, party_ids: Sequence[int], presence: AttendanceStatus
) -> None:
    """Raise ``RemoteAttendanceForbiddenError`` if parties are marked on video although the statutes exclude it."""
    if (
        party_ids
        and presence is AttendanceStatus.REMOTE
        and not load_meeting_statutes(unit.session, meeting).allows_remote
    ):
        raise RemoteAttendanceForbiddenError(
            N_("The statutes do not allow attending by video. {name} must be in the room or give a proxy."),
            name=unit.get(Party, party_ids[0]).name,
        )


def mark_parties(
    unit: WriteUnit, meeting: Meeting, party_ids: Sequence[int], roll: Iterable[RollEntry], command: RecordPresence
) -> list[Attendance]:
    """Give parties an attendance status and return their lines, adding those that are missing."""
    entries = {entry.party_id: entry for entry in roll}
    recorded = {row.party_id: row for row in load_attendance_records(unit.session, meeting.id)}

    lines = []
    for party_id in dict.fromkeys(party_ids):
        entry = entries.get(party_id)
        name = entry.name if entry else unit.get(Party, party_id).name
        votes = entry.votes if entry else 0
        line = recorded.get(party_id) or Attendance(meeting_id=meeting.id, party_id=party_id, name=name, votes=votes)
        if entry and line.presence not in ATTENDING_STATUSES:  # The representative may have changed since a reply.
            line.organisation = entry.representative
        set_presence(line, command)
        lines.append(line)

    unit.add_all([line for line in lines if line.party_id not in recorded])
    return lines


def set_presence(attendance: Attendance, command: RecordPresence) -> None:
    """Change the status of a line. A switch between room and video keeps its arrival, its departure and who came."""
    if command.presence not in ATTENDING_STATUSES:
        attendance.arrived_after = None
        attendance.left_after = None
    elif attendance.presence not in ATTENDING_STATUSES:
        attendance.arrived_after = command.arrived_after
    attendance.presence = command.presence
    attendance.organisation = collapse_spaces(command.organisation) or attendance.organisation or ""
    attendance.title = command.title.strip() or attendance.title or ""


def label_presences(unit: WriteUnit, lines: Sequence[Attendance], presence: AttendanceStatus) -> None:
    """Label the action with the person's name, or with the number of people marked."""
    if len(lines) == 1:
        unit.label(N_("{name}: {presence}"), name=lines[0].name, presence=_(presence.label))
    else:
        unit.label(N_("{count} people marked “{presence}”"), count=len(lines), presence=_(presence.label))


def settle_proxies_of_absentees(
    unit: WriteUnit, meeting: Meeting, party_ids: Sequence[int], presence: AttendanceStatus, today: date
) -> Sequence[int]:
    """Offer to delete the proxies of represented parties being marked absent or excused; return the ids to mark."""
    if presence not in ABSENT_OR_EXCUSED:
        return party_ids

    givers = {
        row.party_id: row.name
        for row in load_attendance_records(unit.session, meeting.id)
        if row.party_id in party_ids and row.presence is AttendanceStatus.REPRESENTED
    }
    if not givers:
        return party_ids

    question = ActionQuestion(
        title=_("Keep the proxy?"),
        text=_(
            "A proxy is recorded for {names}. Whoever keeps a proxy still counts as represented.",
            names=format_list(list(givers.values())),
        ),
        proposed=_("Keep the proxy"),
        alternative=_("Delete the proxy"),
    )
    if not chooses_alternative(question):
        return [party_id for party_id in party_ids if party_id not in givers]

    with changing_attendance(unit, meeting, today):
        delete_given_proxies(unit, meeting, givers.keys())
    unit.session.flush()
    return party_ids


def offer_children(
    unit: WriteUnit, meeting: Meeting, parent_ids: Sequence[int], roll: Iterable[RollEntry], presence: AttendanceStatus
) -> list[int]:
    """Ask whether to tick the unmarked children for whom attending parents vote, and return the ids to tick."""
    marked_ids = {row.party_id for row in load_attendance_records(unit.session, meeting.id)}
    children = {row.party_id: row.name for row in roll if row.party_id not in marked_ids and row.has_guardian}
    if not children or presence not in ATTENDING_STATUSES:
        return []

    ward_ids = set(unit.session.scalars(select(Guardianship.minor_id).where(Guardianship.guardian_id.in_(parent_ids))))
    offered = [party_id for party_id in children if party_id in ward_ids and party_id not in parent_ids]
    if not offered:
        return []

    question = ActionQuestion(
        title=_("Tick the children too?"),
        text=_(
            "A parent whom you ticked votes for {names}.",
            names=format_list([children[child_id] for child_id in offered]),
        ),
        proposed=_("Tick only the parent"),
        alternative=_("Tick the children too"),
        highlights_alternative=True,
    )
    return offered if chooses_alternative(question) else []


def ask_whether_video_counts() -> bool:
    """Ask for the chair's decision on members who attend by video, where the statutes are silent."""
    return chooses_alternative(
        ActionQuestion(
            title=_("Do the members on video count for the quorum?"),
            text=_(
                "Your statutes do not say, so the chair decides. The minutes give the quorum with and without them."
            ),
            proposed=_("Do not count these members"),
            alternative=_("Count these members"),
            has_default=False,
        )
    )
