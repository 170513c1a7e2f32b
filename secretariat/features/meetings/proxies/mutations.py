"""Write the proxies of a meeting, and keep its attendance list in line with them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from datetime import date

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.queries.attendance_list import load_attendance_list
from secretariat.features.meetings.queries.attendance_totals import load_ticked_members
from secretariat.features.meetings.queries.meetings import (
    load_attendance_records,
    load_meeting_statutes,
)
from secretariat.features.meetings.queries.proxies import (
    compute_proxy_deadline,
    load_assignment_records,
    load_proxy_records,
)
from secretariat.features.meetings.rules.proxies import WAIVABLE_DEFECTS, ProxyStatus
from secretariat.features.meetings.rules.states import ATTENDING_STATUSES, AttendanceStatus, MeetingState
from secretariat.features.meetings.service_base import check_minutes_not_signed
from secretariat.features.meetings.voting.service.decisions import decide_votes_again, load_vote_attendances
from secretariat.features.members.models import Party


def add_proxy(unit: WriteUnit, meeting: Meeting, command: RecordProxy, today: date) -> Proxy:
    """Store a proxy. Typing it after the meeting does not make it late."""
    received_at = command.received_at or unit.now
    is_over = meeting.state is MeetingState.CLOSED or meeting.held_on < today
    if command.received_at is None and is_over:
        due_at = compute_proxy_deadline(meeting, load_meeting_statutes(unit.session, meeting))
        received_at = min(due_at or received_at, received_at)
    return unit.add(
        copy_fields(
            Proxy, command, received_at=received_at, defaulted=("is_given_in_session", "withdrawn_at", "overruled_at")
        )
    )


def delete_proxy(unit: WriteUnit, proxy: Proxy) -> None:
    """Delete a proxy with its assignments to other holders."""
    for assignment in load_assignment_records(unit.session, proxy.id):
        unit.delete(assignment)
    unit.delete(proxy)


def delete_given_proxies(unit: WriteUnit, meeting: Meeting, giver_ids: Collection[int | None]) -> None:
    """Delete the proxies that some parties gave and did not withdraw."""
    for proxy in load_proxy_records(unit.session, meeting.id):
        if proxy.giver_id in giver_ids and proxy.withdrawn_at is None:
            delete_proxy(unit, proxy)


def set_proxy_holder(unit: WriteUnit, meeting: Meeting, giver_ids: Sequence[int], holder_id: int, today: date) -> None:
    """Give the proxies of some parties to a holder, in place of any that they gave to somebody else."""
    proxies = [proxy for proxy in load_proxy_records(unit.session, meeting.id) if proxy.withdrawn_at is None]
    for giver_id in giver_ids:
        if {proxy.holder_id for proxy in proxies if proxy.giver_id == giver_id} != {holder_id}:
            delete_given_proxies(unit, meeting, [giver_id])
            add_proxy(unit, meeting, RecordProxy(meeting_id=meeting.id, giver_id=giver_id, holder_id=holder_id), today)


def set_departure_proxy(unit: WriteUnit, meeting: Meeting, leaver: Attendance, holder_id: int | None) -> None:
    """Replace the proxy that a member gave on leaving. Raises ``UserError`` if it would not count from then on."""
    for proxy in load_proxy_records(unit.session, meeting.id):
        if proxy.giver_id == leaver.party_id and proxy.is_given_in_session:
            if proxy.holder_id == holder_id:
                return
            delete_proxy(unit, proxy)
    if holder_id is None or leaver.party_id is None:
        return

    proxy = unit.add(
        Proxy(
            meeting_id=meeting.id,
            giver_id=leaver.party_id,
            holder_id=holder_id,
            dated_on=meeting.held_on,
            received_at=unit.now,
            is_given_in_session=True,
        )
    )
    attendance = load_attendance_list(unit.session, meeting, meeting.held_on).after_vote(leaver.left_after)
    status = next(result.standing for result in attendance.evaluated_proxies if result.proxy_id == proxy.id)
    if status is not ProxyStatus.COUNTS:
        error = UserError(
            N_(
                "{name} cannot hold this proxy ({reason}). Choose another holder, or record the departure "
                "without a proxy."
            ),
            name=unit.get(Party, holder_id).name,
            reason=_(WAIVABLE_DEFECTS.get(status, status.label)),
        )
        raise ValidationError({"holder_id": error})


@contextmanager
def changing_attendance(unit: WriteUnit, meeting: Meeting, today: date, *, is_tick: bool = False) -> Iterator[None]:
    """Allow a change of ticks or proxies, then list who is represented and decide the votes again.

    With ``is_tick``, the roll and the rules stay as they are, so the votes need it only if their voters changed.
    Raises ``MinutesLockedError`` if the minutes are finished, and the error of ``switch_to_names``.
    """
    check_minutes_not_signed(meeting)
    before = load_vote_attendances(unit.session, meeting) if is_tick else None
    yield

    unit.session.flush()
    if meeting.totals is not None and load_ticked_members(unit.session, meeting, today):
        switch_to_names(meeting)

    _mark_represented(unit, meeting, today)
    if before is None or before != load_vote_attendances(unit.session, meeting):
        decide_votes_again(unit, meeting)


def switch_to_names(meeting: Meeting) -> None:
    """Ask to delete a meeting's totals, if any, before it counts by name. Raises ``UserError`` if they are kept."""
    if meeting.totals is None:
        return

    # Keeping them is proposed: one stray tick must not turn a full room into one person.
    question = ActionQuestion(
        title=_("Replace the totals with names?"),
        text=_("The totals of the attendance sheet will be deleted. You will have to tick everybody who came."),
        proposed=_("Keep the totals"),
        alternative=_("Tick the names"),
    )
    if not chooses_alternative(question):
        raise UserError(N_("The totals are kept. To count members by name, delete the totals first."))
    meeting.totals = None


def _mark_represented(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Mark as represented those who did not come and whose proxy counted for some vote, and no others."""
    rows = {row.party_id: row for row in load_attendance_records(unit.session, meeting.id)}

    # A proxy given on leaving goes with the departure.
    leaver_ids = {party_id for party_id, row in rows.items() if row.left_after}
    proxies = load_proxy_records(unit.session, meeting.id)
    for proxy in proxies:
        if proxy.is_given_in_session and proxy.giver_id not in leaver_ids:
            delete_proxy(unit, proxy)

    holder_ids: dict[int | None, int] = {}  # the first holder, by giver
    names = {party_id: row.name for party_id, row in rows.items()}
    if rows and proxies:
        attendance = load_attendance_list(unit.session, meeting, today)
        for state in reversed(attendance.list_states()):
            holder_ids.update(state.all_represented.items())

        for party_id, elector in attendance.electors.items():
            names[party_id] = elector.holder_name
            if party_id in holder_ids and party_id not in rows:
                rows[party_id] = Attendance(
                    meeting_id=meeting.id, party_id=party_id, name=elector.name, votes=elector.votes
                )

    for giver_id, row in rows.items():
        if giver_id in holder_ids and row.presence not in ATTENDING_STATUSES:
            row.presence = AttendanceStatus.REPRESENTED
            row.represented_by = names.get(holder_ids[giver_id]) or unit.get(Party, holder_ids[giver_id]).name
            unit.session.add(row)
        elif row.presence is AttendanceStatus.REPRESENTED:
            unit.delete(row)
        elif row.represented_by:
            row.represented_by = ""
    unit.session.flush()
