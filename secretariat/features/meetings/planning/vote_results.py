"""Apply the votes of a meeting to the committees."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees.models import Mandate
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.planning.agenda_suggestions import (
    build_ratification_suggestion,
    load_co_options_to_ratify,
)
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.voting.service.election_results import end_started_elections


def apply_vote_results(unit: WriteUnit, meeting: Meeting) -> None:
    """Apply a meeting's votes to committees: close its elections and ratify adopted co-options."""
    end_started_elections(unit, meeting)

    adopted = load_adopted_item_keys(unit.session, meeting)
    for mandate in load_co_options_to_ratify(unit.session, meeting):
        suggestion = build_ratification_suggestion(meeting, mandate)
        if suggestion.about in adopted or suggestion.title in adopted:
            unit.get(Mandate, mandate.id).ratified_on = meeting.held_on


def load_adopted_item_keys(session: Session, meeting: Meeting) -> set[str]:
    """Return a key per adopted resolution: the ``about`` of its agenda item, else its title.

    ``about`` identifies an accepted suggestion even after the item was renamed.
    """
    query = (
        select(MeetingAgendaItem.about, Resolution.title)
        .outerjoin_from(Resolution, MeetingAgendaItem, Resolution.agenda_item_id == MeetingAgendaItem.id)
        .where(Resolution.meeting_id == meeting.id, Resolution.state == ResolutionState.ADOPTED)
    )
    return {about or title for about, title in session.execute(query)}
