"""Votes cast online or by post: every vote of a file in one action, before, during or after the sitting (AG-31)."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from random import SystemRandom
from zoneinfo import ZoneInfo

from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import Part
from secretariat.meetings.service.roll import keep_roll
from secretariat.meetings.sitting.rules import Moment
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.commands import TakeOnlineVotes
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.reads import online as online_reads
from secretariat.meetings.voting.reads.doubts import ruling_key, text_digest
from secretariat.meetings.voting.records import (
    BallotMark,
    Candidate,
    Election,
    ElectionRound,
    NamedVote,
    OnlineBox,
    OnlineVote,
    Resolution,
    VoteCount,
)
from secretariat.meetings.voting.rules.electorate import ADVANCE
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.online.boxes import Box
from secretariat.meetings.voting.rules.online.polls import CHOICES, Ground, Poll
from secretariat.meetings.voting.rules.online.reading import Hitch, Reading, examine, tie_key
from secretariat.meetings.voting.rules.online.sending import Tool, invited
from secretariat.meetings.voting.rules.online.telling import late_sentence
from secretariat.meetings.voting.rules.words import CountedAs, VoteMethod
from secretariat.meetings.voting.service.base import NotInStatutes, refuse_without_quorum
from secretariat.meetings.voting.service.ending import end_election
from secretariat.meetings.voting.service.pouring import drop, pour, pour_waiting, take_out
from secretariat.meetings.voting.service.rounds import RoundActions
from secretariat.meetings.voting.service.votes import VoteActions, refuse_unannounced
from secretariat.meetings.voting.transfer import kept_file, write_voters
from secretariat.store import attachments
from secretariat.store.units import WriteUnit


class FileRefused(Refusal):
    """Something of the file is not understood, or disagrees with the roll: nothing was taken."""


class OnlineActions(VoteActions, RoundActions):
    """Actions on the files of voting tools."""

    def online_ground(self, meeting_id: int) -> Ground:
        """What the files of a meeting are read against, by ``examine``; and who its voters' file lists."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            return online_reads.ground_of(unit.session, meeting, now=self._store.clock.now(), today=self._today(unit))

    def write_voters(self, meeting_id: int, tool: Tool, target: Path) -> int:
        """Write the voters' file of a tool, with the pouvoirs of this moment; how many lines."""
        return write_voters(target, tool, invited(self.online_ground(meeting_id)))

    def online_file(self, online_vote_id: int) -> bytes:
        """What is kept of a file that was taken in."""
        with self._store.read() as unit:
            return attachments.content_of(unit.session, unit.get(OnlineVote, online_vote_id).digest)

    def take_online_votes(self, command: TakeOnlineVotes) -> Reading:
        """Record all that files bring, and freeze the roll; after the sitting the votes are decided at once.

        Raises :class:`FileRefused` with what stands in the way, ``NotInStatutes``, and after the sitting ``NoQuorum``.
        """
        way = command.answers.counted_as
        with self._store.write("") as unit:
            meeting = self._locked(unit, command.meeting_id, until_signed=True)
            ground = online_reads.ground_of(unit.session, meeting, now=unit.now, today=self._today(unit))
            reading = examine(ground, command.files, command.answers)
            if reading.obstacle is not None:
                kind = NotInStatutes if reading.hitch is Hitch.STATUTES else FileRefused
                raise kind(reading.obstacle[0], **reading.obstacle[1])
            if not reading.takes_totals:
                said = N_("{count} votes recorded") if reading.voter_count > 1 else N_("One vote recorded")
                unit.label(said, count=reading.voter_count)
            elif any(box.whole for box in reading.filled):
                unit.label(N_("Totals of the vote recorded"))
            else:
                unit.label(N_("List of those who voted recorded: {count}"), count=reading.voter_count)
            if meeting_reads.roll_record(unit.session, meeting.id) is None:
                keep_roll(unit, meeting, self._roll(unit, meeting))
            for box in reading.replaced:
                _take_back(unit, reading, box, way)
            file = _keep_file(unit, reading, ground, way)
            for box in reading.filled:
                _keep_box(unit, file, box, ground)
            for box in reading.filled if ground.is_after else ():
                self._decide_late(unit, meeting, box.poll, reading.meanings.get(tie_key(box.poll), ""))
            return reading

    def _decide_late(self, unit: WriteUnit, meeting: Meeting, poll: Poll, settled: str) -> None:
        """The sitting is closed: those of the file are the only voters; ``settled`` is how the user broke a tie."""
        if poll.seats is None:
            resolution = unit.get(Resolution, poll.id)
            refuse_unannounced(unit, meeting, resolution)
            moment = _emptied(self._moment(unit, meeting, resolution.part, unit.now, resolution.agenda_item_id))
            resolution.opened_at = resolution.opened_at or unit.now
            said = late_sentence(unit.now, ZoneInfo(meeting.time_zone))
            resolution.settled = "" if settled in CHOICES else settled
            self._proclaim(unit, meeting, resolution, moment, unit.now, CHOICES.get(settled), said)
            return
        election = unit.get(Election, poll.id)
        round_ = unit.add(ElectionRound(election_id=poll.id, number=poll.round, opened_at=unit.now))
        pour_waiting(unit, round_)
        if (tie := self._outcome(unit, meeting, election, round_).tie) is not None:
            for rank, candidate_id in enumerate(SystemRandom().sample(tie.contender_ids, len(tie.contender_ids)), 1):
                unit.get(Candidate, candidate_id).drawn_rank = rank
        moment = _emptied(self._moment(unit, meeting, Part.ORDINARY, unit.now))
        if not self._close_round(unit, meeting, election, round_, moment, unit.now).needs_next:
            end_election(unit, meeting, election)


def _emptied(moment: Moment) -> Moment:
    refuse_without_quorum(moment)
    return replace(moment, present={}, represented={})


def _keep_file(unit: WriteUnit, reading: Reading, ground: Ground, way: CountedAs) -> OnlineVote:
    name, content = kept_file(reading, ground)
    digest = attachments.keep(unit.session, content, file_name=name, media_type="application/octet-stream")
    meanings = {key: said for key, said in reading.meanings.items() if not key.startswith(tie_key(None))}
    for box in reading.filled:
        if box.poll.seats is None:
            meanings[ruling_key(box.poll.key)] = text_digest(unit.get(Resolution, box.poll.id).text)
    told = reading.told(way, unit.now)
    return unit.add(
        OnlineVote(
            **{**OnlineVote.told_by(told), "file_name": name},
            meeting_id=ground.sitting.meeting.id,
            digest=digest,
            layout=reading.layout,
            meanings=meanings,
        )
    )


def _keep_box(unit: WriteUnit, file: OnlineVote, box: Box, ground: Ground) -> None:
    """Voters are written in the order of their ids: that of the file would tell who answered what."""
    poll, way = box.poll, file.counted_as
    voters = [[party_id, ground.electors[party_id].votes, by] for party_id, by in sorted(box.voters.items())]
    own = {"resolution_id" if poll.seats is None else "election_id": poll.id}
    counts = {college: dict(each) for college, each in box.counts.items() if each}
    kept = unit.add(OnlineBox(online_vote_id=file.id, number=poll.round, counts=counts, voters=voters, **own))
    if poll.seats is not None:
        if poll.is_running:
            pour(unit, election_reads.round_records(unit.session, poll.id)[-1], kept, way)
        else:
            unit.touch(unit.get(Election, poll.id))
        return
    rows = [{**own, "party_id": party_id, "votes": votes, "counted_as": way} for party_id, votes, _by in voters]
    if box.choices:
        chosen = (box.choices[party_id] for party_id in sorted(box.voters))
        unit.insert_rows(NamedVote, [{**row, "choice": choice} for row, choice in zip(rows, chosen, strict=True)])
    else:
        unit.insert_rows(BallotMark, rows)
    known = reads.count_records(unit.session, poll.id)
    if not voters:  # the count of those who are in the sitting, in the place of any other
        for row in known:
            if row.counted_as not in ADVANCE:
                unit.delete(row)
        known, way = [], CountedAs.ALL
    for college, each in counts.items():
        before = next((one for one in known if (one.college, one.counted_as) == (college, way)), None)
        tally = Tally.from_json(each) + (made_from(Tally, before) if before else Tally())
        row = before or VoteCount(resolution_id=poll.id, college=college, counted_as=way)
        row.hold(tally)
        unit.add(row)
    resolution = unit.get(Resolution, poll.id)
    if box.is_final and voters and not (poll.is_secret or box.before):  # no hand is raised in this vote
        resolution.method = VoteMethod.ELECTRONIC if way is CountedAs.ELECTRONIC else VoteMethod.PAPER
    unit.touch(resolution)


def _take_back(unit: WriteUnit, reading: Reading, box: Box, way: CountedAs) -> None:
    """Remove what came by one channel for a poll."""
    poll = box.poll
    boxes = [
        each
        for taken in reading.earlier
        for each in online_reads.boxes_of(unit.session, taken.id)
        if (online_reads.key_of(each), each.number) == (poll.key, poll.round)
    ]
    if box not in reading.filled and any(each.counts for each in boxes):
        return
    if poll.seats is None:
        cast: list[VoteCount | NamedVote | BallotMark] = [
            *reads.count_records(unit.session, poll.id),
            *reads.named_votes(unit.session, poll.id).values(),
            *reads.ballot_marks(unit.session, resolution_id=poll.id).values(),
        ]
        for row in cast:
            if row.counted_as is way:
                unit.delete(row)
    for each in boxes if poll.seats is not None and poll.is_running else ():
        take_out(unit, election_reads.round_records(unit.session, poll.id)[-1], each)
    drop(unit, boxes)
