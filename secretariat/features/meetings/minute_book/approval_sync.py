"""Update the approval of minutes after a vote, and check minutes before they are mailed."""

from __future__ import annotations

from secretariat.core.errors import StaleRecordError
from secretariat.core.i18n import N_
from secretariat.db.statement_cache import find_record_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Mailing
from secretariat.features.meetings.models import Meeting, MeetingAgendaItem, MeetingMinutes
from secretariat.features.meetings.rules import MinutesState
from secretariat.features.meetings.rules.subjects_and_standard_resolutions import AgendaSubject
from secretariat.features.meetings.voting.models import Resolution
from secretariat.features.meetings.voting.rules.enums import ResolutionState


def sync_minutes_approvals(unit: WriteUnit) -> None:
    """Approve signed minutes when their resolution is adopted, and revert if its result is cancelled."""
    changed = unit.find_changed_rows(Resolution, Resolution.state.key) if unit.kind == "do" else {}
    for resolution_id, (before, after) in changed.items():
        if ResolutionState.ADOPTED not in (before.get("state"), after["state"]):
            continue
        item_id = unit.get(Resolution, resolution_id).agenda_item_id
        if item_id is not None and (item := unit.get(MeetingAgendaItem, item_id)).subject is AgendaSubject.MINUTES:
            _sync_approval(unit, item)


def check_mailed_minutes_current(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """Reject a mailing of minutes that were signed again or corrected since it was prepared.

    ``stamp`` is the latest fingerprint at preparation time; a mismatch raises a stale-record error.
    """
    from secretariat.features.meetings.minute_book.queries import load_signed_document_rows
    from secretariat.features.meetings.text.letter_templates import MINUTES

    if mailing.kind != MINUTES.name or mailing.about_id is None:
        return
    documents = load_signed_document_rows(unit.session, unit.get(Meeting, mailing.about_id))
    if stamp != (documents[-1].fingerprint if documents else ""):
        raise StaleRecordError(
            N_("These minutes were signed again or corrected in the meantime. Start the mailing again.")
        )


def _sync_approval(unit: WriteUnit, item: MeetingAgendaItem) -> None:
    from secretariat.features.meetings.minute_book.queries.minutes_approval import (
        find_approving_meeting,
        find_meeting_approved_by,
    )

    meeting = find_meeting_approved_by(unit.session, item)
    if meeting is None or (minutes := find_record_by(unit.session, MeetingMinutes.meeting_id, meeting.id)) is None:
        return
    approving, was_approved_here = (
        find_approving_meeting(unit.session, meeting),
        minutes.approved_in_id == item.meeting_id,
    )
    if approving is not None and meeting.minutes_state is MinutesState.SIGNED:
        minutes.approved_on, minutes.approved_in_id = approving.held_on, approving.id
        meeting.minutes_state = MinutesState.APPROVED
    elif approving is None and was_approved_here and meeting.minutes_state is MinutesState.APPROVED:
        minutes.approved_on, minutes.approved_in_id = None, None
        meeting.minutes_state = MinutesState.SIGNED
    unit.session.flush()
