"""Write the content of short minutes to the tables of their meeting."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.models import Committee
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.finished_minutes.queries.seals import load_signed_records
from secretariat.features.meetings.minutes.mutations import get_or_create_minutes
from secretariat.features.meetings.models.meetings import Attendance, Meeting
from secretariat.features.meetings.proxies.mutations import changing_attendance, delete_given_proxies, set_proxy_holder
from secretariat.features.meetings.queries.electoral_roll import load_roll_detail
from secretariat.features.meetings.queries.meetings import load_attendance_records, load_meeting_statutes
from secretariat.features.meetings.queries.proxies import load_proxy_records
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState, MinutesState
from secretariat.features.meetings.service.date_change import propagate_date_change, update_reference
from secretariat.features.meetings.service.frozen_roll import delete_frozen_roll, save_frozen_roll
from secretariat.features.meetings.service.lifecycle import ensure_committee_id
from secretariat.features.meetings.service.meetings import add_meeting
from secretariat.features.meetings.short_minutes import queries
from secretariat.features.meetings.short_minutes.linked_rows import sync_linked_rows
from secretariat.features.meetings.short_minutes.rows import ListedPerson, MinutesBody, ShortMinutes


def _resolve_body(unit: WriteUnit, body: MinutesBody) -> tuple[int, str]:
    """Return the committee's id, creating it if needed, and the title of its meetings."""
    body_id = body.id or ensure_committee_id(unit, body.kind)
    title = unit.get(Committee, body_id).name if body.kind is MeetingKind.COMMISSION else _(body.kind.label)
    return body_id, title


def create_short_meeting(unit: WriteUnit, content: ShortMinutes) -> Meeting:
    """Create the meeting of short minutes that were written without one being planned."""
    body_id, title = _resolve_body(unit, content.body)
    command = SaveMeeting(kind=content.body.kind, held_on=content.held_on, starts=content.starts)
    return add_meeting(unit, command, title=title, body_id=body_id)


def store_short_minutes(unit: WriteUnit, meeting: Meeting, old: ShortMinutes, new: ShortMinutes) -> None:
    """Write the content as a draft, which also records that the meeting was held."""
    if new.body != old.body:
        meeting.kind = new.body.kind
        meeting.body_id, meeting.title = _resolve_body(unit, new.body)
        meeting.statutes = None

    former_on = meeting.held_on
    meeting.held_on = new.held_on
    propagate_date_change(unit, meeting, former_on)
    meeting.starts = new.starts
    if new.place != queries.format_place(meeting):
        meeting.room = new.place
        meeting.street = ""
        meeting.postcode = ""
        meeting.city = ""
    if not load_signed_records(unit.session, meeting.id):  # A correction may still be discarded.
        update_reference(unit, meeting)

    meeting.state = MeetingState.CLOSED
    meeting.minutes_state = MinutesState.DRAFT
    minutes = get_or_create_minutes(unit, meeting)
    minutes.is_short = True
    minutes.body = new.text
    minutes.saved_at = unit.now

    with changing_attendance(unit, meeting, meeting.held_on):
        _store_attendance(unit, meeting, new.people)
        _store_proxies(unit, meeting, old.people, new.people)
    sync_linked_rows(unit, meeting, minutes, old, new)
    unit.session.flush()


def _store_attendance(unit: WriteUnit, meeting: Meeting, people: tuple[ListedPerson, ...]) -> None:
    """Write one row per person, reusing the rows in order, since their ids give the printed order."""
    rows = load_attendance_records(unit.session, meeting.id)
    for index, person in enumerate(people):
        row = rows[index] if index < len(rows) else Attendance(meeting_id=meeting.id)
        row.party_id = person.party_id
        row.name = person.name
        row.title = person.title
        row.votes = 0 if person.is_guest else 1
        row.presence = person.presence
        row.represented_by = person.represented_by
        unit.add(row)
    for row in rows[len(people) :]:
        unit.delete(row)


def _store_proxies(
    unit: WriteUnit, meeting: Meeting, old: tuple[ListedPerson, ...], new: tuple[ListedPerson, ...]
) -> None:
    """Record the changes of holder as proxies."""
    if not new:  # A planned meeting keeps its proxies when its draft is deleted.
        return

    old_holders = {person.party_id: person.represented_by for person in old if person.represented_by}
    new_holders = {person.party_id: person.represented_by for person in new if person.represented_by}
    if dropped_ids := old_holders.keys() - new_holders.keys():
        delete_given_proxies(unit, meeting, dropped_ids)

    for giver_id, name in new_holders.items():
        holder_id = next((other.party_id for other in new if other.name == name and other.party_id != giver_id), None)
        if giver_id is not None and holder_id is not None and name != old_holders.get(giver_id):
            set_proxy_holder(unit, meeting, [giver_id], holder_id, meeting.held_on)


def restore_last_version(unit: WriteUnit, meeting: Meeting, content: ShortMinutes, last: ShortMinutes) -> None:
    """Store the finished content again in place of ``content``, with the proxies that it counted."""
    store_short_minutes(unit, meeting, content, last)

    # A proxy that the correction removed comes back without the ruling that made it count.
    presences = {row.party_id: row.presence for row in load_attendance_records(unit.session, meeting.id)}
    represented_ids = {person.party_id for person in last.people if person.presence is AttendanceStatus.REPRESENTED}
    for proxy in load_proxy_records(unit.session, meeting.id):
        if proxy.giver_id in represented_ids and presences[proxy.giver_id] is not AttendanceStatus.REPRESENTED:
            proxy.overruled_at = proxy.overruled_at or unit.now
    _store_attendance(unit, meeting, last.people)


def store_committee_roll(unit: WriteUnit, meeting: Meeting, content: ShortMinutes, today: date) -> None:
    """Store who sat on the committee, from which absences and attendance rates are computed."""
    session = unit.session
    delete_frozen_roll(unit, meeting)
    if entries := tuple(queries.build_roll_entries(content.people)):
        detail = load_roll_detail(session, meeting, load_meeting_statutes(session, meeting), today)
        save_frozen_roll(unit, meeting, replace(detail, entries=entries))
