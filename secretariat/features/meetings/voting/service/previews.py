"""Tell a dialog what it would save, from a unit of work that is rolled back."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import name_key
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.queries.online_voters import load_online_boxes
from secretariat.features.meetings.queries.vote_order import get_vote_key
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.text.meeting_phrases import format_reasons, format_vote_count
from secretariat.features.meetings.voting.choices import VotePreview
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote
from secretariat.features.meetings.voting.queries.elections import load_election_row, load_round_rows, load_rounds
from secretariat.features.meetings.voting.queries.resolutions import find_late_resolution_ids, get_resolution_rule
from secretariat.features.meetings.voting.queries.typed_elections import (
    describe_missing_votes,
    load_standing_candidates,
)
from secretariat.features.meetings.voting.queries.voters import VoteVoters, load_vote_voters
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.list_vote import ListVote
from secretariat.features.meetings.voting.rules.result_snapshots import VoteFigures
from secretariat.features.meetings.voting.service.election_counts import ElectionCount
from secretariat.features.meetings.voting.service.elections import record_election
from secretariat.features.meetings.voting.service.resolution_results import save_vote_result
from secretariat.features.meetings.voting.service.resolutions import save_resolution
from secretariat.features.meetings.voting.text import format_tally, format_turnout


def rehearse_vote(unit: WriteUnit, meeting: Meeting, command: RecordVote, today: date) -> VotePreview:
    """Describe the voters of a resolution, and its result once the room's figures are typed."""
    resolution = save_resolution(unit, meeting, command, today)
    voters = load_vote_voters(unit.session, meeting, resolution)
    preview = VotePreview(
        voters=_describe_voters(voters, command.tally.total),
        warnings=_warn_of_quorum(voters),
        rule=get_resolution_rule(resolution),
    )
    if meeting.convened_on is not None and find_late_resolution_ids(unit.session, [resolution]):
        late = _("This vote was not in the convocation. It is normally valid only to dismiss an officer.")
        preview = replace(preview, warnings=(*preview.warnings, late))

    try:
        save_vote_result(unit, meeting, resolution, command)
    except UserError as error:
        return _add_problem(preview, error, _describe_excess(voters, command.tally.total))
    if resolution.state is ResolutionState.PENDING:
        return preview

    result = _("Resolution {result}", result=_(resolution.state.label).lower())
    if resolution.figures is not None:
        figures = VoteFigures.from_json(resolution.figures)
        result = _("{label}: {names}.", label=result, names=format_tally(figures.tally))
        preview = replace(preview, is_tied=figures.is_tie and figures.rule.has_casting_vote)
    return replace(preview, result=result, is_carried=resolution.state is ResolutionState.ADOPTED)


def rehearse_election(unit: WriteUnit, meeting: Meeting, command: RecordElection, today: date) -> VotePreview:
    """Describe the voters and the doubtful candidates of an election, and its result once figures are typed."""
    election, _count = record_election(unit, meeting, replace(command, is_held=False))
    candidates = load_election_row(unit.session, election, today).active_candidates
    preview = VotePreview(
        warnings=tuple(
            _("{label}: {names}.", label=row.name, names=format_reasons(row.warnings))
            for row in candidates
            if row.warnings
        )
    )
    excess = ""
    if not election.is_by_board:
        voters = load_vote_voters(unit.session, meeting, election, len(command.rounds))
        typed_votes = command.rounds[-1].ballot_count or command.list_tally.total
        scores = [row.votes[-1] or 0 for row in command.candidates if row.votes]
        excess = _describe_excess(voters, max([typed_votes, *scores]))
        warnings = (*_warn_of_quorum(voters), *preview.warnings)
        preview = replace(preview, voters=_describe_voters(voters, typed_votes), warnings=warnings)
    if not (command.is_held and (command.is_scored or command.has_list_counts)):
        return preview

    # The people who were typed in full exist since the first rehearsal.
    person_ids = {name_key(row.name): row.person_id for row in candidates if row.person_id}
    known = tuple(
        replace(row, person=person_ids.get(name_key(row.person), row.person)) if isinstance(row.person, str) else row
        for row in command.candidates
    )
    try:
        _election, count = record_election(
            unit, meeting, replace(command, election_id=election.id, version=None, candidates=known, position=None)
        )
    except UserError as error:
        return _add_problem(preview, error, excess)

    shortfalls = (describe_missing_votes(unit.session, election, row) for row in load_rounds(unit.session, election.id))
    preview = replace(preview, warnings=(*filter(None, shortfalls), *preview.warnings))
    is_tied = ListVote.from_json(election.stated).casting is not None
    result = " ".join(_describe_election(unit.session, election, count))
    winner_ids = {
        row.person_id for row in load_standing_candidates(unit.session, election.id) if row.id in count.won_in
    }
    winners = frozenset(
        typed.person for typed, row in zip(command.candidates, known, strict=True) if row.person in winner_ids
    )
    return replace(preview, result=result, is_carried=bool(count.won_in), is_tied=is_tied, winners=winners)


def _add_problem(preview: VotePreview, error: UserError, excess: str) -> VotePreview:
    if excess:  # It already says how many votes the room has.
        return replace(preview, voters="", warnings=(excess, *preview.warnings))

    errors = error.errors if isinstance(error, ValidationError) else {"": error}
    return replace(preview, warnings=(*map(str, errors.values()), *preview.warnings), is_tied="casting" in errors)


def _describe_excess(voters: VoteVoters, typed_votes: int) -> str:
    """Say that more votes were typed than the room has; empty if they fit, or if nobody is recorded as present."""
    room_votes = voters.online.count_room_votes(voters.electorate)
    if not voters.electorate.votes or typed_votes <= room_votes:
        return ""

    values = {"counted": typed_votes, "present": room_votes}
    if not voters.online.voters:
        return _("You counted {counted} votes, but those present have {present}. Count again.", **values)
    excess = _("You counted {counted} votes in the room, which has only {present}. Count again.", **values)
    return " ".join((excess, *_name_who_already_voted(voters)))


def _name_who_already_voted(voters: VoteVoters) -> Iterator[str]:
    electorate = voters.electorate
    if names := sorted(electorate.electors[party_id].name for party_id in electorate.already_voted):
        yield ngettext(
            "{names} has already voted online and must not vote again.",
            "{names} have already voted online and must not vote again.",
            len(names),
            names=format_list(names),
        )


def _describe_voters(voters: VoteVoters, typed_votes: int) -> str:
    """Say how many votes the room has and how many are still to be counted, but not what was voted online."""
    room_votes = voters.online.count_room_votes(voters.electorate)
    sentences = []
    if voters.online.voters:
        turnout = format_turnout(voters.online.voter_count, voters.online.votes)
        sentences.append(_("Online: {turnout}.", turnout=turnout))
        sentences.append(
            ngettext("{count} vote remains for the room.", "{count} votes remain for the room.", room_votes)
        )
    elif room_votes:
        sentences.append(_("Those present or represented have {votes}.", votes=format_vote_count(room_votes)))

    if 0 < typed_votes < room_votes:
        missing = room_votes - typed_votes
        sentences.append(ngettext("One of them is not counted.", "{count} of them are not counted.", missing))
    sentences += _name_who_already_voted(voters)
    return " ".join(sentences)


def _warn_of_quorum(voters: VoteVoters) -> tuple[str, ...]:
    quorum = voters.quorum
    if not voters.electorate.votes or quorum.threshold is None or quorum.counted >= quorum.threshold:
        return ()
    values = {"counted": quorum.counted, "base": quorum.base, "needed": quorum.threshold}
    return (_("The quorum is not reached: {counted} of {base} ({needed} required).", **values),)


def _describe_election(session: Session, election: Election, count: ElectionCount) -> Iterator[str]:
    """Yield who is elected, the totals with the online votes, and what is left to settle."""
    candidates = load_standing_candidates(session, election.id)
    winners = [row.name for row in candidates if row.id in count.won_in]
    yield _("Elected: {names}.", names=format_list(winners)) if winners else _("Nobody is elected.")

    if election.for_count is not None:
        tally = VoteTally(
            for_count=election.for_count,
            against_count=election.against_count or 0,
            abstention_count=election.abstention_count or 0,
        )
        yield _("{label}: {names}.", label=_("Vote on the whole list"), names=format_tally(tally))

    rounds = load_round_rows(session, election.id)
    if not rounds or rounds[-1].figures is None:
        return
    last = rounds[-1]
    figures = rounds[-1].figures
    if load_online_boxes(session, get_vote_key(election), last.number):
        scores = [f"{row.name} ({last.votes[row.id]})" for row in candidates if row.id in last.votes]
        yield _("With the online votes: {scores}.", scores=format_list(scores))
    if figures.is_absolute:
        yield _("Absolute majority: {votes}.", votes=format_vote_count(figures.needed))

    if count.tied_names:
        yield _("{names} are tied. Say who was elected, or enter a second round.", names=format_list(count.tied_names))
    elif figures.needs_next:
        yield _("A second round is needed.")
