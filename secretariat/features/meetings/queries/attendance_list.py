"""Load all that the voters, the proxies and the quorum of a meeting depend on."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.core.name_comparison import is_same_name
from secretariat.features.association.rules import ASSEMBLIES, Statutes
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rules import GOVERNING_KINDS, MandateFunction
from secretariat.features.committees.terms import select_in_office
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meetings import (
    load_attendance_records,
    load_meeting_statutes,
    load_minutes_record,
)
from secretariat.features.meetings.queries.members_to_convene import load_meeting_mandates
from secretariat.features.meetings.queries.online_voters import load_meeting_online_voters
from secretariat.features.meetings.queries.proxies import (
    compute_proxy_deadline,
    load_meeting_assignments,
    load_proxy_records,
)
from secretariat.features.meetings.queries.vote_order import load_vote_order
from secretariat.features.meetings.rows import RollDetail
from secretariat.features.meetings.rules.attendance_list import AttendanceList
from secretariat.features.meetings.rules.presence import MODE_BY_ATTENDANCE, Elector, identify_persons
from secretariat.features.meetings.rules.proxies import Handover, ProxyContext, ReceivedProxy
from secretariat.features.meetings.rules.states import HELD_MEETING_STATES, MinutesState
from secretariat.features.meetings.rules.stays import Stay
from secretariat.features.meetings.rules.vote_keys import find_position


def load_attendance_list(
    session: Session, meeting: Meeting, today: date, *, statutes: Statutes | None = None, roll: RollDetail | None = None
) -> AttendanceList:
    """Load the list under the meeting's rules, or under other ``statutes``. Pass the ``roll`` if it is loaded."""
    statutes = statutes or load_meeting_statutes(session, meeting)
    roll = roll or load_roll_detail(session, meeting, statutes, today)
    order = load_vote_order(session, meeting.id)
    proxies = _load_received_proxies(session, meeting, order)
    online = load_meeting_online_voters(session, meeting.id)
    minutes = load_minutes_record(session, meeting.id)
    is_held = meeting.state in HELD_MEETING_STATES or meeting.minutes_state is not MinutesState.NONE
    needs_president = any(proxy.holder_id is None or not statutes.president_is_capped for proxy in proxies)

    unticked = AttendanceList(
        electors={entry.party_id: entry for entry in roll.entries},
        non_voter_ids=roll.non_voter_ids,
        proxies=proxies,
        context=ProxyContext(
            statutes=statutes.with_blank_proxies(meeting.blank_proxies),
            voter_ids={entry.party_id for entry in roll.entries if entry.may_vote},
            stays={},
            due_at=compute_proxy_deadline(meeting, statutes),
            non_voting_giver_ids=roll.non_voting_giver_ids,
            cast_online={(party_id, voter.caster_id) for voters in online for party_id, voter in voters.items()},
        ),
        figures=roll.quorum,
        order=order,
        totals=meeting.totals,
        online_voters=online,
        has_begun=is_held or meeting.held_on < today,
        chair=minutes.chaired_by if minutes and needs_president else "",
        president_id=find_president_id(session, meeting) if needs_president else None,
    )
    return apply_ticks(unticked, load_attendance_records(session, meeting.id))


def apply_ticks(attendance: AttendanceList, records: Sequence[Attendance]) -> AttendanceList:
    """Return a list with the ticks of these records in place of its own."""
    stays = _build_stays(records, attendance.order)
    comers = {row.party_id: row.organisation for row in records if row.party_id in stays}
    electors = {id_: _name_delegate(elector, comers.get(id_, "")) for id_, elector in attendance.electors.items()}

    def place(proxy: ReceivedProxy) -> ReceivedProxy:
        leaves = stays.get(proxy.giver_id, Stay()).leaves
        return replace(proxy, position=leaves or 0) if proxy.is_given_on_leaving else proxy

    context = replace(
        attendance.context,
        stays=stays,
        is_over=attendance.has_begun and bool(stays),
        persons=identify_persons(electors.values()),
        president_id=_find_chair_id(attendance.chair, electors.values()) or attendance.president_id,
    )
    return replace(attendance, electors=electors, proxies=tuple(map(place, attendance.proxies)), context=context)


def _name_delegate(elector: Elector, comer: str) -> Elector:
    delegate = "" if comer in (elector.name, elector.representative) else comer
    return elector if delegate == elector.delegate else replace(elector, delegate=delegate)


def _find_position_after(order: Sequence[str], key: str | None) -> int:
    """Return the first position that follows a vote; without one, that of the opening."""
    return 0 if key is None else find_position(order, key) + 1


def _build_stays(rows: Iterable[Attendance], order: Sequence[str]) -> dict[int, Stay]:
    return {
        row.party_id: Stay(
            mode=MODE_BY_ATTENDANCE[row.presence],
            arrives=_find_position_after(order, row.arrived_after),
            leaves=_find_position_after(order, row.left_after) if row.left_after else None,
        )
        for row in rows
        if row.party_id is not None and row.presence in MODE_BY_ATTENDANCE
    }


def _load_received_proxies(session: Session, meeting: Meeting, order: Sequence[str]) -> tuple[ReceivedProxy, ...]:
    handovers: dict[int, list[Handover]] = {}
    for row in load_meeting_assignments(session, meeting.id):
        position = _find_position_after(order, row.given_after)
        handovers.setdefault(row.proxy_id, []).append(
            Handover(holder_id=row.holder_id, position=position, entered_at=row.at)
        )

    return tuple(
        ReceivedProxy(
            id=record.id,
            giver_id=record.giver_id,
            holder_id=record.holder_id,
            # An undated proxy takes its local date of receipt.
            received_at=record.received_at.astimezone(ZoneInfo(meeting.time_zone)),
            dated_on=record.dated_on,
            is_given_on_leaving=record.is_given_in_session,
            is_withdrawn=record.withdrawn_at is not None,
            is_overruled=record.overruled_at is not None,
            handovers=tuple(handovers.get(record.id, ())),
        )
        for record in load_proxy_records(session, meeting.id)
    )


def _find_chair_id(chair: str, electors: Collection[Elector]) -> int | None:
    """Find the member who is the chair named in the minutes, or else one for whom the chair attends."""
    matches = [elector for elector in electors if chair and is_same_name(chair, elector.name)]
    matches += [elector for elector in electors if chair and is_same_name(chair, elector.person)]
    return matches[0].party_id if matches else None


def find_president_id(session: Session, meeting: Meeting) -> int | None:
    """Return the party that holds the presidency on the day of a meeting, or None."""
    chairs = (MandateFunction.PRESIDENT, MandateFunction.CO_PRESIDENT)
    presidents = [
        row for row in load_mandate_rows(session, meeting.held_on) if row.is_sitting and row.function in chairs
    ]

    if meeting.kind in ASSEMBLIES:
        # The proxies were given before this assembly elected anybody.
        presidents = [row for row in presidents if row.committee_kind in GOVERNING_KINDS]
        presidents = select_in_office(presidents, meeting.held_on, before_renewal=True)
        return next((row.organisation_id or row.person_id for row in presidents), None)

    if len(presidents) > 1:  # On a renewal date both are in office: prefer the one on this committee.
        member_ids = {mandate.person_id for mandate in load_meeting_mandates(session, meeting)}
        presidents.sort(key=lambda row: row.person_id not in member_ids)
    return next((row.person_id for row in presidents), None)
