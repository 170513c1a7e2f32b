"""Run a demo meeting through the services, from its check-ins to its minutes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from secretariat.application import Application
from secretariat.features.meetings.commands import RecordPresence, SaveMinutes
from secretariat.features.meetings.live_meeting.commands import (
    MeetingCheckIn,
)
from secretariat.features.meetings.minutes.commands import RecordExternalConvocation
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.voting.commands import RecordCounts
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.members.rules.members import Channel

SECRETARY = "Camille Morel"


@dataclass(frozen=True, slots=True, kw_only=True)
class LiveMeetingSimulator:
    """Run one demo meeting, with times in the association's time zone."""

    app: Application
    meeting_id: int
    held_on: date
    zone: ZoneInfo

    def time_at(self, hour: int, minute: int) -> datetime:
        """Return the aware datetime of this time on the meeting's date."""
        return datetime.combine(self.held_on, time(hour, minute), tzinfo=self.zone)

    def check_in(
        self, party_ids: Sequence[int], first: datetime, mode: ParticipationMode = ParticipationMode.ROOM
    ) -> None:
        """Check the parties in, three per minute from ``first``."""
        arrivals = [
            MeetingCheckIn(
                meeting_id=self.meeting_id, party_id=party_id, mode=mode, at=first + timedelta(minutes=rank // 3)
            )
            for rank, party_id in enumerate(party_ids)
        ]
        self.app.live_meeting.check_in_all(self.meeting_id, arrivals)

    def excuse(self, party_ids: Sequence[int]) -> None:
        """Record the parties as excused."""
        excused = RecordPresence(meeting_id=self.meeting_id, presence=AttendanceStatus.EXCUSED, name="—")
        self.app.meetings.record_presences(tuple(party_ids), excused)

    def vote(
        self, resolution_id: int, at: datetime, against: int = 0, abstentions: int = 0, votes: int | None = None
    ) -> int:
        """Record a show of hands and return the number of votes present.

        All votes are in favour except ``against`` and ``abstentions``, each capped at a quarter. Pass the previous
        result as ``votes`` to avoid counting the votes present again.
        """
        voting = self.app.voting
        voting.open_vote(resolution_id, at)
        votes = votes or voting.vote_detail(resolution_id).votes_present

        against = min(against, votes // 4)
        abstentions = min(abstentions, votes // 4)
        tally = VoteTally(for_count=votes - against - abstentions, against_count=against, abstention_count=abstentions)

        voting.record_counts(RecordCounts(resolution_id=resolution_id, counts=(GroupTally(tally=tally),)))
        voting.proclaim(resolution_id, at + timedelta(minutes=1))
        return votes

    def write_minutes(self, chaired_by: str) -> None:
        """Generate the minutes from the facts, with the way of the convocation."""
        self.app.meetings.save_minutes(
            SaveMinutes(meeting_id=self.meeting_id, body="", chaired_by=chaired_by, secretary=SECRETARY)
        )

        sent_on = self.app.meetings.detail(self.meeting_id).convened_on
        assert sent_on is not None
        self.app.minutes.record_external_convocation(
            RecordExternalConvocation(meeting_id=self.meeting_id, sent_on=sent_on, channel=Channel.EMAIL)
        )
        self.app.minutes.begin_minutes(self.meeting_id)


def enter_in_minute_book(meeting: LiveMeetingSimulator) -> None:
    """Finish the minutes and record their approval."""
    meeting.app.minute_book.finish(
        meeting.meeting_id, meeting.held_on + timedelta(days=7), place=meeting.app.association.detail().city
    )
    meeting.app.minute_book.approve(meeting.meeting_id, on=meeting.held_on + timedelta(days=28))
