"""What a vote means for the minutes of an earlier meeting, and a change of them for their sending."""

from __future__ import annotations

from secretariat.base.errors import StaleRecord
from secretariat.base.i18n import N_
from secretariat.mailing.records import Mailing
from secretariat.meetings.records import AgendaItem, Meeting, Minutes
from secretariat.meetings.rules import MinutesState
from secretariat.meetings.rules.subjects import Subject
from secretariat.meetings.voting.records import Resolution
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.store.statements import record_with
from secretariat.store.units import WriteUnit


def follow_approvals(unit: WriteUnit) -> None:
    """Signed minutes are approved by the resolution that says so, and no longer once its result is taken back."""
    changed = unit.changed(Resolution, Resolution.state.key) if unit.kind == "do" else {}
    for resolution_id, (before, after) in changed.items():
        if ResolutionState.ADOPTED not in (before.get("state"), after["state"]):
            continue
        item_id = unit.get(Resolution, resolution_id).agenda_item_id
        if item_id is not None and (item := unit.get(AgendaItem, item_id)).subject is Subject.MINUTES:
            _follow(unit, item)


def minutes_taken(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """The outbox takes a mailing: minutes leave as they are signed now. Raises ``StaleRecord``."""
    from secretariat.meetings.phrases.wordings import MINUTES
    from secretariat.meetings.register.reads import paper_rows

    if mailing.kind != MINUTES.name or mailing.about_id is None:
        return
    papers = paper_rows(unit.session, unit.get(Meeting, mailing.about_id))
    if stamp != (papers[-1].fingerprint if papers else ""):
        raise StaleRecord(N_("These minutes were signed again or corrected meanwhile: open their sending again."))


def _follow(unit: WriteUnit, item: AgendaItem) -> None:
    from secretariat.meetings.register.reads.approving import adopted_in, approved_by

    meeting = approved_by(unit.session, item)
    if meeting is None or (minutes := record_with(unit.session, Minutes.meeting_id, meeting.id)) is None:
        return
    approving, was_here = adopted_in(unit.session, meeting), minutes.approved_in_id == item.meeting_id
    if approving is not None and meeting.minutes_state is MinutesState.SIGNED:
        minutes.approved_on, minutes.approved_in_id = approving.held_on, approving.id
        meeting.minutes_state = MinutesState.APPROVED
    elif approving is None and was_here and meeting.minutes_state is MinutesState.APPROVED:
        minutes.approved_on, minutes.approved_in_id = None, None
        meeting.minutes_state = MinutesState.SIGNED
    unit.session.flush()
