"""A whole list is elected by a resolution: one vote for all, with all that a vote for or against may be."""

from __future__ import annotations

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.bodies.records import Body
from secretariat.meetings.records import Meeting
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.records import Candidate, Election, Resolution
from secretariat.meetings.voting.rules.words import ElectionKind, ResolutionState, VoteMethod
from secretariat.meetings.voting.service.ending import end_election
from secretariat.meetings.voting.service.resolutions import add_resolution, drop_resolution
from secretariat.meetings.voting.service.wiping import COUNTED, VotesCounted, cast_on
from secretariat.store.units import WriteUnit


class ListUnfit(Refusal):
    """The candidates cannot be voted on as they stand."""


def follow_kind(unit: WriteUnit, meeting: Meeting, election: Election) -> None:
    """An election has a resolution that waits as long as its candidates are voted on together."""
    resolution = reads.resolution_of_election(unit.session, election.id)
    if election.kind is ElectionKind.LIST:
        for each in election_reads.standing(election_reads.candidate_records(unit.session, election.id)):
            if not each.list_name:
                raise ListUnfit(N_("{name} stands on no list: say on which."), name=each.name)
    if election.kind is not ElectionKind.TOGETHER:
        if resolution is not None:
            drop_vote(unit, resolution)
        return
    if resolution is None:
        resolution = add_resolution(unit, meeting, election.agenda_item_id, election.title)
        resolution.election_id = election.id
        body = unit.get(Body, election.body_id).name
        resolution.text = _("The candidates for the seats of “{body}” are put to one vote, all together.", body=body)
    resolution.title = election.title
    if election.is_secret != (resolution.method is VoteMethod.SECRET):
        resolution.method = VoteMethod.SECRET if election.is_secret else VoteMethod.SHOW_OF_HANDS


def drop_vote(unit: WriteUnit, resolution: Resolution) -> None:
    """Remove the vote on a whole list; raises ``VotesCounted``."""
    if cast_on(unit, resolution.id):
        raise VotesCounted(COUNTED)
    drop_resolution(unit, resolution)


def refuse_unfit(unit: WriteUnit, resolution: Resolution) -> None:
    """One vote elects all who stand: there is somebody, and a seat for each."""
    if resolution.election_id is None:
        return
    election = unit.get(Election, resolution.election_id)
    standing = [each for each in election_reads.candidate_records(unit.session, election.id) if not each.withdrawn_at]
    count = len(standing)
    for each in standing:
        if each.person_id is None:
            raise ListUnfit(
                N_("{name} is no person of the file, and could hold no seat: choose the candidate in the list."),
                name=each.name,
            )
    if not count:
        raise ListUnfit(N_("Nobody stands in “{title}”: record the candidates first."), title=election.title)
    if count > election.seats:
        raise ListUnfit(
            N_("There are more candidates ({count}) than seats ({seats}): correct the seats, or vote one by one."),
            count=count,
            seats=election.seats,
        )


def elect_together(unit: WriteUnit, meeting: Meeting, resolution: Resolution) -> None:
    """What follows from the end of such a vote: mandates for all, or else a vote on each."""
    if resolution.election_id is None:
        return
    election = unit.get(Election, resolution.election_id)
    if resolution.state is not ResolutionState.ADOPTED:
        election.kind = ElectionKind.APPROVAL
        return
    refuse_unfit(unit, resolution)
    for each in election_reads.standing(election_reads.candidate_records(unit.session, election.id)):
        unit.get(Candidate, each.id).elected_in = 1
    end_election(unit, meeting, election)
