"""Elections before their first round: seats to fill, candidates with the controls of the statutes."""

from __future__ import annotations

from dataclasses import replace

from sqlalchemy import select

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.text import is_same_name, squeeze
from secretariat.bodies import reads as bodies_reads
from secretariat.bodies.records import Body
from secretariat.bodies.rules import BodyKind
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.phrases import reasons_text
from secretariat.meetings.records import AgendaItem, Meeting
from secretariat.meetings.rules import Ballot
from secretariat.meetings.voting import reads
from secretariat.meetings.voting.commands import SaveCandidate, SaveElection
from secretariat.meetings.voting.reads import elections as election_reads
from secretariat.meetings.voting.reads.online import election_boxes, has_ballots
from secretariat.meetings.voting.records import Candidate, Election, OnlineBox, Resolution
from secretariat.meetings.voting.rows import ElectionRow
from secretariat.meetings.voting.rules.words import ElectionKind, ResolutionState
from secretariat.meetings.voting.service.base import VotingPart, WrongStep
from secretariat.meetings.voting.service.resolutions import give_way
from secretariat.meetings.voting.service.together import drop_vote, follow_kind
from secretariat.meetings.voting.service.wiping import COUNTED, TAKEN_OPENLY, VotesCounted, cast_on
from secretariat.members.records import Party
from secretariat.store.statements import records_with
from secretariat.store.units import WriteUnit


class StandsAlready(Refusal):
    """Nobody stands twice in one election."""


class ListNeeded(Refusal):
    """A candidate of an election by lists stands on one."""


class CandidacyBarred(Refusal):
    """The statutes refuse who does not fulfil their conditions."""


class ElectionActions(VotingPart):
    """Actions that prepare an election."""

    def elections(self, meeting_id: int) -> tuple[ElectionRow, ...]:
        """The elections of a meeting, with candidates, warnings and rounds."""
        with self._store.read() as unit:
            return election_reads.election_rows(unit.session, meeting_id, self._today(unit))

    def election(self, election_id: int) -> ElectionRow:
        """One election, whole."""
        with self._store.read() as unit:
            return election_reads.election_row(unit.session, unit.get(Election, election_id), self._today(unit))

    def save_election(self, command: SaveElection) -> int:
        """Add an election, or change one before its first round; its id."""
        with self._store.write("") as unit:
            body = _body(unit, command)
            title = squeeze(command.title) or body.name
            unit.label(N_("Election “{title}” recorded"), title=title)
            is_told = False
            if command.election_id is None:
                meeting = self._locked(unit, command.meeting_id)
            else:
                meeting, known = self._prepared_election(unit, command.election_id)
                is_other_ballot = (command.kind or known.kind, command.seats) != (known.kind, known.seats)
                if is_other_ballot and election_boxes(unit.session, known.id, 1):
                    raise VotesCounted(COUNTED)
                is_told = not known.is_secret and has_ballots(unit.session, OnlineBox.election_id, known.id)
            statutes = meeting_reads.statutes_of(unit.session, meeting)
            is_secret = statutes.elections_are_secret
            if command.agenda_item_id is not None:
                is_secret |= unit.get(AgendaItem, command.agenda_item_id).ballot is Ballot.SECRET
                give_way(unit, meeting.id, command.agenda_item_id)
            usual = ElectionKind.APPROVAL if statutes.candidates_approved else ElectionKind.SEVERAL
            election = unit.save(
                Election,
                command.election_id,
                replace(command, kind=command.kind or usual),
                body_id=body.id,
                title=title,
                tie_break=command.tie_break or statutes.tie_break,
                is_secret=is_secret if command.is_secret is None else command.is_secret,
            )
            if is_told and election.is_secret:
                raise WrongStep(TAKEN_OPENLY)
            follow_kind(unit, meeting, election)
            return election.id

    def remove_election(self, election_id: int, version: int | None = None) -> None:
        """Remove an election and its candidates before the first round."""
        with self._store.write("") as unit:
            _meeting, election = self._prepared_election(unit, election_id, version)
            unit.label(N_("Election “{title}” removed"), title=election.title)
            for resolution in records_with(unit.session, Resolution.election_id, election_id):
                if resolution.state is ResolutionState.PENDING:
                    drop_vote(unit, resolution)
                else:
                    resolution.election_id = None
            for candidate in election_reads.candidate_records(unit.session, election_id):
                unit.delete(candidate)
            unit.delete(election)

    def save_candidate(self, command: SaveCandidate, *, brings_seat: bool = False) -> int:
        """Add a candidate, or change one; the id. What the statutes would say against it stands in its warnings.

        Who ``brings_seat`` adds one to the election where none is left.
        Raises :class:`CandidacyBarred` where they refuse such a candidacy, :class:`StandsAlready`, :class:`ListNeeded`.
        """
        with self._store.write("") as unit:
            meeting, election = self._prepared_election(unit, command.election_id)
            person = None if command.person_id is None else unit.get(Party, command.person_id)
            organisation = None if command.organisation_id is None else unit.get(Party, command.organisation_id)
            named = person or organisation
            name = squeeze(command.name) or (named.name if named else "")
            unit.label(N_("Candidacy of {name} recorded"), name=name)
            _refuse_twice(unit, command, name)
            was = None if command.candidate_id is None else unit.get(Candidate, command.candidate_id).person_id
            if was not in (None, command.person_id) and has_ballots(unit.session, OnlineBox.election_id, election.id):
                raise VotesCounted(COUNTED)
            if election.kind is ElectionKind.LIST and not command.list_name.strip():
                raise ListNeeded(N_("Candidates stand on lists here: give the name of the list."))
            member_id = command.organisation_id or command.person_id
            joined = election_reads.joined_on(unit.session, () if member_id is None else (member_id,))
            candidate = unit.save(
                Candidate,
                command.candidate_id,
                command,
                name=name,
                organisation=organisation.name if organisation and person else "",
                born_on=command.born_on or (person.born_on if person else None),
                joined_on=command.joined_on or joined.get(member_id or 0),
            )
            self._refuse_barred(unit, meeting, election, candidate)
            if brings_seat:
                standing = election_reads.standing(election_reads.candidate_records(unit.session, election.id))
                election.seats = max(election.seats, len(standing))
            return candidate.id

    def withdraw_candidate(self, candidate_id: int, version: int | None = None) -> None:
        """Record that somebody no longer stands, or declines a seat, at any time until the election is ended."""
        with self._store.write("") as unit:
            candidate = unit.load(Candidate, candidate_id, version)
            unit.label(N_("Candidacy of {name} withdrawn"), name=candidate.name)
            election = unit.get(Election, candidate.election_id)
            meeting = self._locked(unit, election.meeting_id, until_signed=True)
            if election.is_closed:
                raise WrongStep(N_("The election “{title}” is closed."), title=election.title)
            round_ = election_reads.open_round_record(unit.session, meeting.id)
            if round_ is not None and round_.election_id == election.id:
                raise WrongStep(N_("A round is open: close it first."))
            if candidate.withdrawn_at is not None:
                raise WrongStep(N_("{name} has withdrawn already."), name=candidate.name)
            candidate.withdrawn_at = unit.now

    def _refuse_barred(self, unit: WriteUnit, meeting: Meeting, election: Election, candidate: Candidate) -> None:
        """Where the statutes refuse who may not stand, do so with the reasons."""
        if not meeting_reads.statutes_of(unit.session, meeting).barred_candidates_refused:
            return
        warnings = election_reads.candidate_warnings(unit.session, meeting, election, [candidate], self._today(unit))
        reasons = election_reads.barring(warnings.get(candidate.id, ()))
        if reasons:
            raise CandidacyBarred(
                N_("{name} may not stand: {reasons}."), name=candidate.name, reasons=reasons_text(reasons)
            )

    def _prepared_election(
        self, unit: WriteUnit, election_id: int, version: int | None = None
    ) -> tuple[Meeting, Election]:
        """An election of which no round was opened, and its meeting."""
        election = unit.load(Election, election_id, version)
        meeting = self._locked(unit, election.meeting_id)
        vote = reads.resolution_of_election(unit.session, election_id)
        is_voted = vote is not None and (vote.state is ResolutionState.OPEN or cast_on(unit, vote.id))
        if is_voted or election.is_closed or election_reads.round_records(unit.session, election_id):
            raise WrongStep(
                N_("A round of “{title}” was opened: the election and its candidates no longer change."),
                title=election.title,
            )
        return meeting, election


def _body(unit: WriteUnit, command: SaveElection) -> Body:
    """The body of an election; the first assembly of an association makes it."""
    if not isinstance(command.body_id, BodyKind):
        body = unit.get(Body, command.body_id)
        if command.term_months is not None:
            body.term_months = command.term_months or None
        return body
    name = _(command.body_id.label)
    known = bodies_reads.body_by_name(unit.session, name)
    return known or unit.add(Body(name=name, kind=command.body_id, term_months=command.term_months or None))


def _refuse_twice(unit: WriteUnit, command: SaveCandidate, name: str) -> None:
    query = select(Candidate).where(Candidate.election_id == command.election_id, Candidate.withdrawn_at.is_(None))
    for other in unit.session.scalars(query):
        if other.id == command.candidate_id:
            continue
        if command.person_id is not None and other.person_id is not None:
            is_same = other.person_id == command.person_id
        else:
            is_same = other.organisation_id == command.organisation_id and is_same_name(name, other.name)
        if is_same:
            raise StandsAlready(N_("{name} stands already in this election."), name=name)
