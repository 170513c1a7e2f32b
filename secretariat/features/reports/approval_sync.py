"""Freeze and approve the activity report when an assembly adopts it."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import AgendaSubject
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState


def sync_report_approvals(unit: WriteUnit) -> None:
    """Freeze and approve an activity report when its resolution is adopted.

    If the adoption is reversed, the report stays frozen but is no longer approved.
    """
    changed = unit.find_changed_rows(Resolution, Resolution.state.key) if unit.kind == "do" else {}
    for resolution_id, (before, after) in changed.items():
        if ResolutionState.ADOPTED not in (before.get("state"), after["state"]):
            continue
        item_id = unit.get(Resolution, resolution_id).agenda_item_id
        if item_id is not None and (item := unit.get(MeetingAgendaItem, item_id)).subject is AgendaSubject.ACTIVITY:
            _sync_approval(unit, item, unit.get(Meeting, item.meeting_id))


def _sync_approval(unit: WriteUnit, item: MeetingAgendaItem, meeting: Meeting) -> None:
    from secretariat.features.reports import mutations
    from secretariat.features.reports.queries import draft_and_frozen_reports
    from secretariat.features.reports.queries.attendance_and_membership_sql import load_held_events, load_year_span

    session = unit.session
    if meeting.kind not in draft_and_frozen_reports.REPORT_MEETING_KINDS:
        return
    states = session.scalars(select(Resolution.state).where(Resolution.agenda_item_id == item.id))
    is_adopted, year = (
        ResolutionState.ADOPTED in set(states),
        draft_and_frozen_reports.find_meeting_report_year(session, meeting, item),
    )
    version = draft_and_frozen_reports.find_attached_version(session, meeting, year)
    if version is None and is_adopted:
        if not (
            draft_and_frozen_reports.load_report_versions(session, year)
            or load_held_events(session, load_year_span(session, year), unit.now)
        ):
            return  # no data for that year: the approved report was written elsewhere
        version = mutations.get_or_create_report_version(unit, year)
        if mutations.is_outdated_partial_version(unit, version):
            version = mutations.add_next_version(unit, version)
        elif version.approved_on is not None:
            return
    if version is not None:
        if version.frozen_at is None:
            mutations.freeze(unit, version)
        version.meeting_id, version.approved_on = meeting.id, meeting.held_on if is_adopted else None
        session.flush()
