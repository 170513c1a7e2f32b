"""The chair decides whether votes cast in advance still count, once their text or their pouvoir has changed."""

from __future__ import annotations

from secretariat.association.actions import reading
from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import Part
from secretariat.meetings.sitting.records import SittingNote
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.phrases import ruling_sentence
from secretariat.meetings.voting.reads import doubts as doubt_reads
from secretariat.meetings.voting.records import Election, OnlineBox, OnlineVote, Resolution
from secretariat.meetings.voting.rows import Doubt
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.service.base import VotingPart, WrongStep
from secretariat.meetings.voting.service.pouring import drop
from secretariat.meetings.voting.service.wiping import wipe
from secretariat.store.units import WriteUnit


class ChairToDecide(Refusal):
    """Votes cast in advance are in doubt."""


class DoubtActions(VotingPart):
    """Actions on votes cast in advance that wait for their vote."""

    doubts = reading(doubt_reads.doubts)
    voted_ahead = reading(doubt_reads.voted_ahead)

    def settle_doubt(self, meeting_id: int, doubt: Doubt, *, are_counted: bool) -> None:
        """Keep the votes of a doubt or set them aside, and note it for the minutes; ``WrongStep`` once it is gone."""
        said = N_("Votes cast in advance kept") if are_counted else N_("Votes cast in advance set aside")
        with self._store.write(said) as unit:
            self._locked(unit, meeting_id)
            if doubt not in doubt_reads.doubts(unit.session, meeting_id):
                raise WrongStep(N_("These votes were decided on, or have changed meanwhile."))
            boxes = doubt_reads.waiting_boxes(unit.session, meeting_id)[doubt.poll]
            id_ = boxes[0].resolution_id
            about = unit.get(Election, boxes[0].election_id or 0) if id_ is None else unit.get(Resolution, id_)
            text = about.text if isinstance(about, Resolution) else ""
            if are_counted:
                key = doubt_reads.ruling_key(doubt.poll, doubt.giver_id)
                for box in boxes:
                    file = unit.get(OnlineVote, box.online_vote_id)
                    file.meanings = {**file.meanings, key: doubt_reads.text_digest(text)}
            elif doubt.giver_id is not None and id_ is not None and doubt.set_aside < _votes(boxes):
                _take_giver_out(unit, id_, doubt.giver_id, boxes)
            else:
                if isinstance(about, Resolution):
                    wipe(unit, about)
                drop(unit, boxes)
            unit.touch(about)
            note = ruling_sentence(doubt, are_counted=are_counted)
            unit.add(SittingNote(meeting_id=meeting_id, agenda_item_id=about.agenda_item_id, at=unit.now, text=note))


def refuse_doubts(unit: WriteUnit, meeting_id: int, poll: str) -> None:
    """Raise :class:`ChairToDecide` while the votes that wait for a poll are in doubt."""
    if any(each.poll == poll for each in doubt_reads.doubts(unit.session, meeting_id)):
        raise ChairToDecide(N_("The chair first decides whether the votes cast in advance count."))


def _votes(boxes: list[OnlineBox]) -> int:
    return sum(votes for box in boxes for _party_id, votes, _by in box.voters)


def _take_giver_out(unit: WriteUnit, resolution_id: int, giver_id: int, boxes: list[OnlineBox]) -> None:
    """Of an open vote, one choice leaves the names, the counts and the box that brought it."""
    vote = reads.named_votes(unit.session, resolution_id)[giver_id]
    meeting = unit.get(Meeting, unit.get(Resolution, resolution_id).meeting_id)
    moment = reads.moment_of_part(unit.session, meeting, Part.ORDINARY, unit.now, meeting.held_on)
    box = next(box for box in boxes if any(each[0] == giver_id for each in box.voters))
    college = moment.electors[giver_id].college if "" not in box.counts else ""
    for row in reads.count_records(unit.session, resolution_id):
        if (row.college, row.counted_as) == (college, vote.counted_as):
            row.hold(made_from(Tally, row).plus(vote.choice, -vote.votes))
    left = Tally.from_json(box.counts[college]).plus(vote.choice, -vote.votes)
    box.counts = {**box.counts, college: left.to_json()}
    box.voters = [each for each in box.voters if each[0] != giver_id]
    unit.delete(vote)
