"""What the vote of an assembly means for the report that it heard."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.store.units import WriteUnit


def follow_reports(unit: WriteUnit) -> None:
    """The resolution that approves an activity report freezes it. Taken back, it leaves it frozen, and not approved."""
    changed = unit.changed(Resolution, Resolution.state.key) if unit.kind == "do" else {}
    for resolution_id, (before, after) in changed.items():
        if ResolutionState.ADOPTED not in (before.get("state"), after["state"]):
            continue
        item_id = unit.get(Resolution, resolution_id).agenda_item_id
        if item_id is not None and (item := unit.get(AgendaItem, item_id)).subject is Subject.ACTIVITY:
            _follow(unit, item, unit.get(Meeting, item.meeting_id))


def _follow(unit: WriteUnit, item: AgendaItem, meeting: Meeting) -> None:
    from secretariat.reports import changes
    from secretariat.reports.reads import versions
    from secretariat.reports.reads.participations import held_events, span_of

    session = unit.session
    if meeting.kind not in versions.HEARS_REPORTS:
        return
    states = session.scalars(select(Resolution.state).where(Resolution.agenda_item_id == item.id))
    is_adopted, year = ResolutionState.ADOPTED in set(states), versions.year_heard(session, meeting, item)
    version = versions.joined_version(session, meeting, year)
    if version is None and is_adopted:
        if not (versions.versions_of(session, year) or held_events(session, span_of(session, year), unit.now)):
            return  # that year was not kept here: what the assembly approved was written elsewhere
        version = changes.latest_version(unit, year)
        if changes.is_outrun(unit, version):
            version = changes.next_version(unit, version)
        elif version.approved_on is not None:
            return
    if version is not None:
        if version.frozen_at is None:
            changes.freeze(unit, version)
        version.meeting_id, version.approved_on = meeting.id, meeting.held_on if is_adopted else None
        session.flush()
