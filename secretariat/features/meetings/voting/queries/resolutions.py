"""Load resolutions with their majority rules and counts."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import N_, Reason
from secretariat.db.statement_cache import load_records_by
from secretariat.features.association.rules import (
    ASSEMBLIES,
    MajorityBase,
    MeetingKind,
    Statutes,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Recusal, Resolution, VoteCount
from secretariat.features.meetings.queries import electoral_roll as roll_queries
from secretariat.features.meetings.queries.meetings import (
    load_announced_item_ids,
    load_meeting_statutes,
    load_resolutions,
    load_roll_record,
)
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import (
    ADVANCE_CHANNELS,
    VoteChannel,
)
from secretariat.features.meetings.voting.rows import RecusalRow, ResolutionRow
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.rules.for_against_majority import (
    MajorityRule,
    VoteTally,
    decide_by_majority,
    deserialize_fraction,
)
from secretariat.features.meetings.voting.rules.resolution_outcome import CountingRules
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteFigures
from secretariat.features.members.models import Party


def build_majority_rule(statutes: Statutes) -> MajorityRule:
    """Build the default majority rule from the statutes."""
    return MajorityRule(
        fraction=statutes.majority if statutes.specifies_majority else None,
        base=statutes.majority_base,
        is_strict=statutes.majority_is_strict,
        has_casting_vote=statutes.casting_vote,
        article=statutes.articles.get("majority", ""),
    )


def get_resolution_rule(resolution: Resolution) -> MajorityRule:
    """Return the majority rule stored on a resolution."""
    return MajorityRule(
        fraction=deserialize_fraction(resolution.fraction),
        base=resolution.base,
        is_strict=resolution.is_strict,
        has_casting_vote=resolution.has_casting_vote,
        article=resolution.article,
    )


def load_resolution_rows(session: Session, meeting_id: int) -> tuple[ResolutionRow, ...]:
    """Load a meeting's resolutions for display, ordered by number."""
    records = load_resolutions(session, meeting_id)
    recused = _load_recusals(session, [record.id for record in records])
    late = find_late_resolution_ids(session, records)
    return tuple(_build_resolution_row(record, recused.get(record.id, ()), record.id in late) for record in records)


def find_late_resolution_ids(session: Session, resolutions: Sequence[Resolution]) -> frozenset[int]:
    """Find which resolutions of one meeting were not announced to everyone in time (AG-10).

    None is late if the agenda is not binding, or if a committee was never convened in writing.
    """
    late = [resolution for resolution in resolutions if resolution.is_late]
    meeting = session.get(Meeting, late[0].meeting_id) if late else None

    if meeting is None or (meeting.convened_on is None and meeting.kind not in ASSEMBLIES):
        return frozenset()
    if not load_meeting_statutes(session, meeting).agenda_binds:
        return frozenset()
    announced = load_announced_item_ids(session, meeting)
    return frozenset(resolution.id for resolution in late if resolution.agenda_item_id not in announced)


def _build_resolution_row(resolution: Resolution, recused: Iterable[RecusalRow], is_late: bool) -> ResolutionRow:
    return ResolutionRow(
        id=resolution.id,
        version=resolution.version,
        meeting_id=resolution.meeting_id,
        agenda_item_id=resolution.agenda_item_id,
        number=resolution.number,
        part=resolution.part,
        title=resolution.title,
        text=resolution.text,
        method=resolution.method,
        rule=get_resolution_rule(resolution),
        is_late=is_late,
        state=resolution.state,
        figures=VoteFigures.from_json(resolution.figures) if resolution.figures else None,
        explanation=resolution.explanation,
        recused=tuple(recused),
    )


def load_recusal_rows(session: Session, resolution_id: int) -> tuple[RecusalRow, ...]:
    return tuple(_load_recusals(session, [resolution_id]).get(resolution_id, ()))


def _load_recusals(session: Session, resolution_ids: Sequence[int]) -> dict[int, list[RecusalRow]]:
    by_resolution: dict[int, list[RecusalRow]] = {}
    query = (
        select(Recusal, Party.name)
        .join(Party, Party.id == Recusal.party_id)
        .where(Recusal.resolution_id.in_(resolution_ids))
        .order_by(Party.sort_key, Recusal.id)
    )
    for recusal, name in session.execute(query):
        by_resolution.setdefault(recusal.resolution_id, []).append(copy_fields(RecusalRow, recusal, name=name))
    return by_resolution


def load_count_records(session: Session, resolution_id: int) -> list[VoteCount]:
    """Load a resolution's vote count records, ordered by college and channel."""
    return load_records_by(session, VoteCount.resolution_id, resolution_id, VoteCount.college, VoteCount.counted_as)


def build_tally(row: VoteCount) -> VoteTally:
    return VoteTally(
        for_count=row.for_count,
        against_count=row.against_count,
        abstention_count=row.abstention_count,
        blank_count=row.blank_count,
        null_count=row.null_count,
    )


def load_counts(session: Session, resolution_id: int) -> tuple[GroupTally, ...]:
    """Load a resolution's tallies, one per college and voting channel."""
    return tuple(
        GroupTally(counted_as=row.counted_as, college=row.college, tally=build_tally(row))
        for row in load_count_records(session, resolution_id)
    )


def load_meeting_college_weights(session: Session, meeting: Meeting) -> dict[str, Fraction]:
    """Load each college's exact weight from the meeting's frozen roll, else from the settings (AG-28)."""
    roll = load_roll_record(session, meeting.id)
    weights: Mapping[str, str] = roll_queries.load_college_weights(session) if roll is None else roll.college_weights
    return {college: Fraction(weight) for college, weight in weights.items()}


def sum_by_channel(counted: Iterable[GroupTally]) -> dict[VoteChannel, VoteTally]:
    """Add up tallies by voting channel (room, remote, proxy, online or post)."""
    tallies: dict[VoteChannel, VoteTally] = {}
    for count in counted:
        tallies[count.counted_as] = tallies.get(count.counted_as, VoteTally()) + count.tally
    return tallies


def resolve_part(meeting: Meeting, part: AssemblyPart) -> AssemblyPart:
    """Return the part that applies; only a mixed assembly has a choice of two."""
    if meeting.kind is MeetingKind.EXTRAORDINARY:
        return AssemblyPart.EXTRAORDINARY
    return part if meeting.kind is MeetingKind.MIXED else AssemblyPart.ORDINARY


def load_counting_rules(session: Session, meeting: Meeting, rule: MajorityRule, voters: Electorate) -> CountingRules:
    """Combine a majority rule with the vote totals and college weights needed to decide a vote."""
    statutes = load_meeting_statutes(session, meeting)
    weights = load_meeting_college_weights(session, meeting) if statutes.votes_by_college else None
    return CountingRules(rule=rule, bases=voters.bases, weights=weights, empty=statutes.empty_college)


def load_room_counts(session: Session, resolution_id: int) -> tuple[GroupTally, ...]:
    """Load the counts that were typed for a resolution, without the online votes."""
    return tuple(count for count in load_counts(session, resolution_id) if count.counted_as not in ADVANCE_CHANNELS)


def find_roll_shortfall(resolution: Resolution, voters: Electorate) -> Reason | None:
    """Return a message if all the votes present fall short of a resolution's majority of the whole membership."""
    best = decide_by_majority(VoteTally(for_count=voters.votes), get_resolution_rule(resolution), voters.bases)
    if resolution.base is not MajorityBase.ROLL or best.is_adopted or not voters.votes:
        return None

    message = N_("This resolution needs {needed} votes, but those present have only {present}. Check the attendance.")
    return message, {"needed": best.needed, "present": voters.votes}
