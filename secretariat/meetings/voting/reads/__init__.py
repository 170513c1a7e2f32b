"""Resolutions and votes from the tables: the rule of each, who may vote in it, what was counted."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from fractions import Fraction

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES, PARAMETERS, MeetingKind, RuleGroup, Statutes
from secretariat.base.fields import made_from
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.reads import electors as rolls
from secretariat.meetings.reads.ruling import statutes_of_part
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import Part, quorum_figures
from secretariat.meetings.sitting import reads as sitting_reads
from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.sitting.rules import Moment, QuorumNow
from secretariat.meetings.voting.records import (
    BallotMark,
    Election,
    ElectionRound,
    NamedVote,
    OnlineBox,
    OnlineVote,
    Recusal,
    Resolution,
    VoteCount,
)
from secretariat.meetings.voting.rows import RecusalRow, ResolutionRow
from secretariat.meetings.voting.rules.deciding import Scales, decided
from secretariat.meetings.voting.rules.electorate import ADVANCE, Electorate, electorate_of
from secretariat.meetings.voting.rules.figures import Counted, Decision, Figures
from secretariat.meetings.voting.rules.majority import MajorityRule, Tally, fraction_of
from secretariat.meetings.voting.rules.questions import Question, Stage
from secretariat.meetings.voting.rules.words import Choice, CountedAs, ResolutionState
from secretariat.members.records import Party
from secretariat.store.statements import records_with

_OF_QUORUM = tuple(each.name for each in PARAMETERS if each.group is RuleGroup.QUORUM)


def majority_rule(statutes: Statutes) -> MajorityRule:
    """How votes are decided under given statutes."""
    return MajorityRule(
        fraction=statutes.majority if statutes.says_majority else None,
        base=statutes.majority_base,
        is_strict=statutes.majority_is_strict,
        has_casting_vote=statutes.casting_vote,
        article=statutes.articles.get("majority", ""),
    )


def rule_of(resolution: Resolution) -> MajorityRule:
    """How a resolution is decided, as it was prepared."""
    return made_from(MajorityRule, resolution, fraction=fraction_of(resolution.fraction))


def earlier_of(resolution: Resolution) -> tuple[Figures, ...]:
    """The rounds of a resolution that another one followed."""
    return tuple(Figures.from_json(each["figures"]) for each in resolution.earlier or ())


def stage_of(resolution: Resolution) -> Stage:
    """What a resolution puts to the vote now, or did last."""
    return stages_of(resolution)[-1]


def stages_of(resolution: Resolution) -> tuple[Stage, ...]:
    """The same of each of its rounds."""
    question = Question.from_json(resolution.question)
    letters = [question.letters, *(each.ranking.staying for each in earlier_of(resolution) if each.ranking)]
    return tuple(Stage(question=question, letters=each, number=at) for at, each in enumerate(letters, start=1))


def resolution_of_election(session: Session, election_id: int) -> Resolution | None:
    """The vote on the whole list of an election, as long as it is not over."""
    is_waiting = Resolution.state.in_((ResolutionState.PENDING, ResolutionState.OPEN))
    return session.scalar(select(Resolution).where(Resolution.election_id == election_id, is_waiting))


def moment_of_part(
    session: Session, meeting: Meeting, part: Part, at: datetime, today: date, item_id: int | None = None
) -> Moment:
    """What is true at an instant, with the quorum that the part of the meeting, or its item, asks for (AG-22)."""
    sheet = sitting_reads.sitting_sheet(session, meeting, now=at, today=today, reads_codes=False)
    other = statutes_of_part(session, meeting, part, item_id)
    if other != sheet.statutes:
        rules = replace(sheet.statutes, **{name: getattr(other, name) for name in _OF_QUORUM})
        figures = rolls.roll_sheet(session, meeting, rules, today).quorum
        sheet = replace(sheet, statutes=rules, figures=figures)
    sheet = with_advance(session, sheet)
    moment = sheet.moment(at)
    if meeting.kind is MeetingKind.COMMISSION and item_id is not None:
        of_item = select(Resolution.id).where(Resolution.agenda_item_id == item_id)
        if aside := frozenset(session.scalars(select(Recusal.party_id).where(Recusal.resolution_id.in_(of_item)))):
            return replace(moment, quorum=_quorum_without(session, meeting, sheet, aside, at, today))
    return moment


def _quorum_without(
    session: Session, meeting: Meeting, sheet: SittingSheet, aside: frozenset[int], at: datetime, today: date
) -> QuorumNow:
    """In a commission who steps aside is in neither the base nor the count of the quorum of that item (NET-35)."""
    entries = rolls.roll_sheet(session, meeting, sheet.statutes, today).entries
    figures = quorum_figures((each for each in entries if each.party_id not in aside), sheet.statutes)
    figures = replace(figures, non_voter_ids=sheet.figures.non_voter_ids - aside)
    electors = tuple(each for each in sheet.electors if each.party_id not in aside)
    return replace(sheet, electors=electors, figures=figures).moment(at).quorum


def with_advance(session: Session, sheet: SittingSheet) -> SittingSheet:
    """A sitting with those who voted in advance, where its statutes count them for the quorum."""
    if not sheet.statutes.quorum_counts_advance:
        return sheet
    return replace(sheet, advance=voted_in_advance(session, sheet.meeting.id))


def voted_in_advance(session: Session, meeting_id: int) -> frozenset[int]:
    """Who voted online or by post in one vote of a meeting at least; through a pouvoir, where that counts."""
    of_meeting = select(Resolution.id).where(Resolution.meeting_id == meeting_id)
    rounds = select(ElectionRound.id).join(Election, Election.id == ElectionRound.election_id)
    named = select(NamedVote.party_id).where(NamedVote.resolution_id.in_(of_meeting), NamedVote.counted_as.in_(ADVANCE))
    marked = select(BallotMark.party_id).where(
        BallotMark.resolution_id.in_(of_meeting)
        | BallotMark.round_id.in_(rounds.where(Election.meeting_id == meeting_id)),
        BallotMark.counted_as.in_(ADVANCE),
    )
    earlier = session.scalars(select(Resolution.earlier).where(Resolution.meeting_id == meeting_id))
    before = (party_id for held in earlier for each in held or () for party_id in each["advance"])
    found = {*session.scalars(named), *session.scalars(marked), *before}
    cast = cast_in_files(session, meeting_id)
    carried = {party_id for party_id, by in cast if party_id != by}
    if carried and meeting_reads.statutes_of(session, session.get_one(Meeting, meeting_id)).quorum_counts_represented:
        return frozenset(found | carried | {by for _party_id, by in cast})
    return frozenset(found - carried | {by for _party_id, by in cast})


def cast_in_files(session: Session, meeting_id: int) -> set[tuple[int, int]]:
    """Each party whose votes came in a file for a meeting, with the party who cast them."""
    boxes = select(OnlineBox.voters).join(OnlineVote, OnlineVote.id == OnlineBox.online_vote_id)
    lists = session.scalars(boxes.where(OnlineVote.meeting_id == meeting_id))
    return {(party_id, by) for voters in lists for party_id, _votes, by in voters}


def resolution_records(session: Session, meeting_id: int) -> list[Resolution]:
    return records_with(session, Resolution.meeting_id, meeting_id, Resolution.number)


def resolution_rows(session: Session, meeting_id: int) -> tuple[ResolutionRow, ...]:
    """The resolutions of a meeting in the order of their numbers."""
    records = resolution_records(session, meeting_id)
    recused = _recusals(session, [each.id for each in records])
    late = late_resolutions(session, records)
    return tuple(_resolution_row(each, recused.get(each.id, ()), each.id in late) for each in records)


def resolution_row(session: Session, resolution: Resolution) -> ResolutionRow:
    """One resolution."""
    late = late_resolutions(session, (resolution,))
    return _resolution_row(resolution, recusal_rows(session, resolution.id), resolution.id in late)


def late_resolutions(session: Session, resolutions: Sequence[Resolution]) -> frozenset[int]:
    """Of one meeting's resolutions, those that no convocation announced to everybody in time (AG-10).

    A body that never was convened in writing was sent no agenda: nothing is late there.
    """
    late = [each for each in resolutions if each.is_late]
    meeting = session.get(Meeting, late[0].meeting_id) if late else None
    if meeting is None or (meeting.convened_on is None and meeting.kind not in ASSEMBLIES):
        return frozenset()
    if not meeting_reads.statutes_of(session, meeting).agenda_binds:
        return frozenset()
    announced = meeting_reads.announced_items(session, meeting)
    return frozenset(each.id for each in late if each.agenda_item_id not in announced)


def _resolution_row(resolution: Resolution, recused: Iterable[RecusalRow], is_late: bool) -> ResolutionRow:
    return made_from(
        ResolutionRow,
        resolution,
        rule=rule_of(resolution),
        is_late=is_late,
        figures=Figures.from_json(resolution.figures) if resolution.figures else None,
        recused=tuple(recused),
        stage=stage_of(resolution),
        earlier=earlier_of(resolution),
    )


def recusal_rows(session: Session, resolution_id: int) -> tuple[RecusalRow, ...]:
    return tuple(_recusals(session, [resolution_id]).get(resolution_id, ()))


def _recusals(session: Session, resolution_ids: Sequence[int]) -> dict[int, list[RecusalRow]]:
    found: dict[int, list[RecusalRow]] = {}
    query = (
        select(Recusal, Party.name)
        .join(Party, Party.id == Recusal.party_id)
        .where(Recusal.resolution_id.in_(resolution_ids))
        .order_by(Party.sort_key, Recusal.id)
    )
    for recusal, name in session.execute(query):
        found.setdefault(recusal.resolution_id, []).append(made_from(RecusalRow, recusal, name=name))
    return found


def recusal_record(session: Session, resolution_id: int, party_id: int) -> Recusal | None:
    query = select(Recusal).where(Recusal.resolution_id == resolution_id, Recusal.party_id == party_id)
    return session.scalar(query)


def named_votes(session: Session, resolution_id: int) -> dict[int, NamedVote]:
    """The votes by name of one resolution, by party."""
    query = select(NamedVote).where(NamedVote.resolution_id == resolution_id).order_by(NamedVote.id)
    return {vote.party_id: vote for vote in session.scalars(query)}


def ballot_marks(
    session: Session, *, resolution_id: int | None = None, round_id: int | None = None
) -> dict[int, BallotMark]:
    """Who voted in one resolution or round, by party."""
    own = BallotMark.resolution_id == resolution_id if round_id is None else BallotMark.round_id == round_id
    return {mark.party_id: mark for mark in session.scalars(select(BallotMark).where(own).order_by(BallotMark.id))}


def count_records(session: Session, resolution_id: int) -> list[VoteCount]:
    return records_with(session, VoteCount.resolution_id, resolution_id, VoteCount.college, VoteCount.counted_as)


def counts(session: Session, resolution_id: int) -> tuple[Counted, ...]:
    """What was counted in one vote."""
    return tuple(
        Counted(counted_as=row.counted_as, college=row.college, tally=made_from(Tally, row))
        for row in count_records(session, resolution_id)
    )


def electorate(
    session: Session, meeting: Meeting, moment: Moment, *, resolution_id: int | None = None, round_id: int | None = None
) -> Electorate:
    """The voters of one vote at a moment: who steps aside is out, who voted has voted."""
    marks = ballot_marks(session, resolution_id=resolution_id, round_id=round_id)
    cast = {party_id: mark.counted_as for party_id, mark in marks.items()}
    recused: frozenset[int] = frozenset()
    if resolution_id is not None:
        named = named_votes(session, resolution_id)
        cast |= {party_id: vote.counted_as for party_id, vote in named.items()}
        recused = frozenset(row.party_id for row in recusal_rows(session, resolution_id))
    prevails = meeting_reads.statutes_of(session, meeting).advance_vote_prevails
    return electorate_of(moment, recused, cast, prevails)


def college_weights(session: Session, meeting: Meeting) -> dict[str, Fraction]:
    """The exact weight of each college: the frozen roll's, else today's (AG-28)."""
    roll = meeting_reads.roll_record(session, meeting.id)
    plain: Mapping[str, str] = rolls.college_weights(session) if roll is None else roll.college_weights
    return {college: Fraction(weight) for college, weight in plain.items()}


def by_way(counted: Iterable[Counted]) -> dict[CountedAs, Tally]:
    found: dict[CountedAs, Tally] = {}
    for each in counted:
        found[each.counted_as] = found.get(each.counted_as, Tally()) + each.tally
    return found


def scales_of(session: Session, meeting: Meeting, rule: MajorityRule, voters: Electorate) -> Scales:
    """How the votes of some voters are weighed under a rule."""
    statutes = meeting_reads.statutes_of(session, meeting)
    weights = college_weights(session, meeting) if statutes.votes_by_college else None
    return Scales(rule=rule, bases=voters.bases, weights=weights, empty=statutes.empty_college)


def decision(
    session: Session,
    meeting: Meeting,
    resolution: Resolution,
    rule: MajorityRule,
    counted: tuple[Counted, ...],
    voters: Electorate,
    casting: Choice | None,
) -> Decision:
    """What the counts decide under a rule; raises ``WrongWeights`` for colleges without weights."""
    scales = scales_of(session, meeting, rule, voters)
    return decided(stage_of(resolution), counted, scales, casting, resolution.settled)


def rule_then(session: Session, resolution: Resolution, voters: Electorate, at: datetime) -> MajorityRule:
    """How a resolution is decided at an instant: whoever chairs without voting in it has no casting vote (CA-8)."""
    rule = rule_of(resolution)
    chair_id = sitting_reads.chair_at(session, resolution.meeting_id, at)
    if chair_id is None or voters.ways.get(chair_id, CountedAs.PROXY) is not CountedAs.PROXY:
        return rule
    return replace(rule, has_casting_vote=False)


def casting_of(session: Session, meeting_id: int, resolution_id: int, at: datetime) -> Choice | None:
    """What the chair of an instant voted by name, when the chair is a voter and did."""
    chair_id = sitting_reads.chair_at(session, meeting_id, at)
    vote = named_votes(session, resolution_id).get(chair_id) if chair_id is not None else None
    return None if vote is None else vote.choice
