"""Open and count a vote by weighted colleges."""

from __future__ import annotations

from datetime import timedelta

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.voting.commands import RecordCounts
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.members.models import College, Membership
from tests.helpers.services.meetings_sample import HELD_ON, prepare
from tests.helpers.services.voting_sample import add_resolution, set_rule
from tests.helpers.setup_cache import cached_setup

COLLEGE_BY_MEMBER = {"Abeille": "Entreprises", "Tramontane": "Entreprises", "Perdue": "Écoles", "Doyenne": "Écoles"}


@cached_setup
def by_college(app: Application, clock: FixedClock, *, weights: tuple[str, str] = ("2/3", "1/3")) -> int:
    """Open an assembly of two companies and two schools, and a vote by college; return the resolution's id."""
    sample = prepare(app)
    set_rule(app, "votes_by_college", True, MeetingKind.ORDINARY)
    set_rule(app, "majority", "2/3", MeetingKind.ORDINARY)
    set_rule(app, "majority_is_strict", False, MeetingKind.ORDINARY)

    with app.store.write("Colleges") as unit:
        ids = {
            name: unit.add(College(name=name, weight=weight)).id
            for name, weight in zip(("Entreprises", "Écoles"), weights, strict=True)
        }
        for membership in unit.session.query(Membership):
            for name, college in COLLEGE_BY_MEMBER.items():
                if membership.party_id == sample.members[name]:
                    membership.college_id = ids[college]

    resolution = add_resolution(app, sample.meeting_id)
    clock.instant += HELD_ON - clock.instant.date() + timedelta(hours=7)
    for name in COLLEGE_BY_MEMBER:
        app.live_meeting.check_in(MeetingCheckIn(meeting_id=sample.meeting_id, party_id=sample.members[name]))
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=sample.meeting_id))
    app.voting.open_vote(resolution)
    return resolution


def count(app: Application, resolution: int, **tallies: VoteTally) -> None:
    """Record the tally of each college, given by its name."""
    app.voting.record_counts(
        RecordCounts(
            resolution_id=resolution,
            counts=tuple(GroupTally(college=college, tally=tally) for college, tally in tallies.items()),
        )
    )
