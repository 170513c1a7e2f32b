"""Record a demo meeting through the services, from its attendance list to its minutes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, datetime, time, timedelta

from secretariat.application import Application
from secretariat.core.structs import Struct
from secretariat.features.meetings.commands import RecordPresence
from secretariat.features.meetings.minutes.commands import RecordExternalConvocation
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.minutes_text import join_paragraphs, split_paragraphs
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState, MinutesKind
from secretariat.features.meetings.rules.vote_enums import VoteProcedure
from secretariat.features.meetings.voting.commands import RecordVote
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.members.rules.members import Channel

SECRETARY = "Camille Morel"


class HeldMeeting(Struct, frozen=True, kw_only=True):
    """Record one past meeting of a demonstration."""

    app: Application
    meeting_id: int
    held_on: date

    def convene(self, days_before: int) -> list[int]:
        """Record a convocation by e-mail, and return the ids of the voters."""
        sent_on = self.held_on - timedelta(days=days_before)
        self.app.meetings.convene(self.meeting_id, on=sent_on)
        self.app.minutes.record_external_convocation(
            RecordExternalConvocation(meeting_id=self.meeting_id, sent_on=sent_on, channel=Channel.EMAIL)
        )
        return [entry.party_id for entry in self.app.meetings.roll(self.meeting_id).entries if entry.may_vote]

    def tick(self, party_ids: Sequence[int], presence: AttendanceStatus = AttendanceStatus.PRESENT) -> None:
        command = RecordPresence(meeting_id=self.meeting_id, presence=presence, name="—")
        self.app.meetings.record_presences(party_ids, command)

    def give_proxy(self, giver_id: int, holder_id: int) -> None:
        day = self.held_on - timedelta(days=4)
        received_at = datetime.combine(day, time(10), self.app.zone)
        self.app.proxies.record(
            RecordProxy(
                meeting_id=self.meeting_id,
                giver_id=giver_id,
                holder_id=holder_id,
                dated_on=day,
                received_at=received_at,
            )
        )

    def vote(self, resolution_id: int, voter_count: int, against: int = 0, abstentions: int = 0) -> None:
        """Record a show of hands. All are in favour but ``against`` and ``abstentions``, each capped at a quarter."""
        against = min(against, voter_count // 4)
        abstentions = min(abstentions, voter_count // 4)
        for_count = voter_count - against - abstentions
        tally = VoteTally(for_count=for_count, against_count=against, abstention_count=abstentions)
        self.app.voting.record_vote(
            RecordVote(
                meeting_id=self.meeting_id,
                resolution_id=resolution_id,
                counts=(GroupTally(tally=tally),),
                method=VoteProcedure.SHOW_OF_HANDS,
            )
        )

    def write_minutes(self, chaired_by: str, *paragraphs: str) -> None:
        """Write the draft minutes, with these paragraphs under their first heading, and mark the meeting as held."""
        minutes = self.app.minutes
        page = minutes.page(self.meeting_id)
        header = replace(page.header, kind=MinutesKind.MINUTES, chair=chaired_by, secretary=SECRETARY)
        minutes.save_header(self.meeting_id, replace(page.header, chair=""), header)

        first, *others = split_paragraphs(page.text)
        minutes.save_text(self.meeting_id, None, join_paragraphs((first, *paragraphs, *others)))
        self.app.meetings.end_meeting(self.meeting_id, MeetingState.CLOSED)

    def finish_minutes(self) -> None:
        city = self.app.association.detail().city
        self.app.minute_book.finish(self.meeting_id, self.held_on + timedelta(days=7), place=city, departed_stay=True)

    def approve_minutes(self) -> None:
        self.app.minute_book.approve(self.meeting_id, on=self.held_on + timedelta(days=28))
