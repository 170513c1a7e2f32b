"""Load what the « Réunions » page shows."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date

from secretariat.application import Application
from secretariat.core.structs import Struct
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.committees.rows import CommitteeRow
from secretariat.features.meetings.planning.rows import AgendaSuggestion, MeetingPlan
from secretariat.features.meetings.rows import LastMeeting, MeetingDetail, MeetingRow, RollDetail
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.states import MeetingState, MinutesState


class MeetingOverviewData(Struct, frozen=True, kw_only=True):
    """Hold everything that the page shows of one meeting."""

    detail: MeetingDetail
    roll: RollDetail
    quorum: QuorumCount
    plan: MeetingPlan
    suggestions: tuple[AgendaSuggestion, ...]
    later_statutes_on: date | None
    offers_statutes: bool
    minors_without_guardian: Mapping[int, str]
    unrenewed_names: tuple[str, ...]
    unlisted_ids: tuple[int, ...]
    can_quote_minutes: bool


class MeetingListData(Struct, frozen=True, kw_only=True):
    """Hold all meetings; ``search_texts`` maps their ids to further text that the search matches."""

    rows: tuple[MeetingRow, ...]
    today: date
    search_texts: Mapping[int, str]


def load_meeting_list(app: Application) -> MeetingListData:
    return MeetingListData(
        rows=app.meetings.meetings(), today=app.clock.today(str(app.zone)), search_texts=app.minutes.load_search_texts()
    )


class NewMeetingData(Struct, frozen=True, kw_only=True):
    """Hold what the form of a new meeting proposes."""

    committees: tuple[CommitteeRow, ...]
    today: date
    last_meetings: tuple[LastMeeting, ...]


def load_new_meeting_data(app: Application) -> NewMeetingData:
    return NewMeetingData(
        committees=app.committees.committees(), today=app.today, last_meetings=app.meetings.last_meetings()
    )


def load_meeting_overview(app: Application, meeting_id: int) -> MeetingOverviewData:
    """Load a meeting with its roll, quorum, deadlines and agenda suggestions."""
    detail, roll = app.meetings.detail_and_roll(meeting_id)
    is_to_convene = detail.kind in ASSEMBLIES and detail.state is MeetingState.DRAFT
    asks_guardians = is_to_convene and not detail.is_past
    return MeetingOverviewData(
        detail=detail,
        roll=roll,
        quorum=app.meetings.quorum(meeting_id, roll),
        plan=app.planning.plan(meeting_id),
        suggestions=app.planning.agenda_suggestions(meeting_id),
        later_statutes_on=app.statutes.later_statutes_date(meeting_id),
        offers_statutes=is_to_convene and not app.statutes.has_any_sentence(),
        minors_without_guardian=app.meetings.minors_without_guardian(meeting_id) if asks_guardians else {},
        unrenewed_names=app.meetings.unrenewed_names(meeting_id) if is_to_convene else (),
        unlisted_ids=app.meetings.unlisted_ids() if is_to_convene else (),
        can_quote_minutes=detail.minutes_state is MinutesState.NONE or app.minute_book.can_quote(meeting_id),
    )
