"""Ask, before they count in a quorum, whether the members whom the season's lists do not name have left."""

from datetime import date, timedelta

from secretariat.core.questions import chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.text.roll_update import build_unlisted_question
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.queries.members import load_parties_with_membership
from secretariat.features.members.queries.unlisted_members import load_unlisted_ids
from secretariat.features.members.rules.members import ENDED, State


def settle_unlisted_members(unit: WriteUnit, meeting: Meeting, today: date) -> None:
    """Record, if the user says so, that they left with the last season. With prices, the dues tell who has renewed."""
    day = min(meeting.held_on, today)
    unlisted_ids = load_unlisted_ids(unit.session, day)
    if not unlisted_ids or (terms := load_season_terms(unit.session, day)).scale_id is not None:
        return

    members = [row for row in load_parties_with_membership(unit, sorted(unlisted_ids)) if row[1].state not in ENDED]
    if not members or not chooses_alternative(build_unlisted_question(sorted(party.name for party, _ in members))):
        return
    with unit.batch():
        for _party, membership in members:
            left_on = terms.starts_on - timedelta(days=1)
            change_membership_state(unit, membership, State.RESIGNED, left_on, "", "", today=today)
    unit.session.flush()
