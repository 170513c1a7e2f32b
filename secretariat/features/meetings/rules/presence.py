"""Count the attendees, the available votes and the quorum (AG-19 to AG-22)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping

from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.electoral_roll import RollEntry
from secretariat.features.meetings.rules.proxies import EvaluatedProxy, PersonKey
from secretariat.features.meetings.rules.quorum import QuorumFigures
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.rules.stays import ParticipationMode

MODE_BY_ATTENDANCE = {
    AttendanceStatus.PRESENT: ParticipationMode.ROOM,
    AttendanceStatus.REMOTE: ParticipationMode.REMOTE,
}


Elector = RollEntry
"""An entry of the roll as the attendance list completes it, with any delegate."""


def identify_persons(electors: Collection[Elector]) -> dict[int, PersonKey]:
    """Return by party id a key that the members attended by one person share.

    A delegate is known only by name: she is the person of that name who is expected for another member, if any.
    """
    persons: dict[int, PersonKey] = {row.party_id: row.person_id or row.party_id for row in electors}
    if delegates := {row.party_id: name_key(row.delegate) for row in electors if row.delegate and row.person_id}:
        expected = {name_key(row.expected_person): persons[row.party_id] for row in electors}
        persons |= {party_id: expected.get(key, key) for party_id, key in delegates.items()}
    return persons


class QuorumCount(Struct, frozen=True, kw_only=True):
    """Hold the quorum count, in members or votes; ``threshold`` is None without a quorum.

    ``advance`` counts the absent online voters, if the statutes include them. ``represented`` leaves out the proxies
    of holders who do not count. ``is_in_doubt`` if the quorum is reached only with members on video, on whom the
    statutes are silent and the chair has not decided. Under such statutes, ``video_counts`` is the count with and
    without them, if any attend. ``online_count`` and ``postal_count`` are the members who voted so without attending;
    they are filled in only for the meeting as a whole.
    """

    base: int
    threshold: int | None
    room: int
    remote: int
    represented: int
    counted: int
    counts_votes: bool = False
    advance: int = 0
    counts_remote: bool = True
    counts_represented: bool = True
    is_in_doubt: bool = False
    video_counts: tuple[int, int] | None = None
    online_count: int = 0
    postal_count: int = 0

    @property
    def is_reached(self) -> bool:
        return self.threshold is None or self.counted >= self.threshold


def count_quorum(
    figures: QuorumFigures,
    votes: Mapping[int, int],
    present: Mapping[int, ParticipationMode],
    holders: Mapping[int, int | None],
    advance: Collection[int] = (),
    totals: AttendanceTotals | None = None,
) -> QuorumCount:
    """Count the quorum, for every screen and paper. A holder and their proxies count together or not at all.

    Args:
        votes: The votes of each party on the roll.
        holders: The holder, if known, of each represented party's proxy.
        advance: The parties that count by their online vote.
        totals: The figures of the signed sheet, for an assembly that has them instead of names.
    """

    def weigh(party_ids: Iterable[int]) -> int:
        return sum(figures.weigh(party_id, votes[party_id]) for party_id in party_ids if party_id in votes)

    on_video = {party_id for party_id, mode in present.items() if mode is ParticipationMode.REMOTE}
    givers = holders.keys() - advance
    room = weigh(present.keys() - on_video)
    remote = weigh(on_video)
    in_advance = weigh(advance)

    held_on_video = weigh(giver_id for giver_id in givers if holders[giver_id] in on_video)
    held_in_room = weigh(givers) - held_on_video
    if totals is not None:
        room, held_in_room = _weigh_totals(figures, totals)

    certain = room + in_advance + (held_in_room if figures.counts_represented else 0)
    with_video = certain + remote + (held_on_video if figures.counts_represented else 0)
    counted = with_video if figures.counts_remote else certain
    is_up_to_chair = figures.is_remote_assumed and with_video > certain
    return QuorumCount(
        base=figures.base,
        threshold=figures.threshold,
        room=room,
        remote=remote,
        represented=held_in_room + (held_on_video if figures.counts_remote else 0),
        counted=counted,
        counts_votes=figures.counts_votes,
        advance=in_advance,
        counts_remote=figures.counts_remote,
        counts_represented=figures.counts_represented,
        video_counts=(with_video, certain) if is_up_to_chair else None,
        is_in_doubt=is_up_to_chair and figures.video_decision is None and certain < (figures.threshold or 0) <= counted,
    )


def _weigh_totals(figures: QuorumFigures, totals: AttendanceTotals) -> tuple[int, int]:
    """Return the weights in the quorum of those present and of those represented."""
    if figures.counts_votes:
        weights = (totals.present_votes, totals.represented_votes)
    else:
        weights = (totals.present, totals.represented)

    # A quorum entered after the totals cannot be judged on an incomplete roll. The minutes ask for the membership.
    if figures.threshold is not None and sum(weights) > figures.base:
        return 0, 0
    return weights


class PresenceSnapshot(Struct, frozen=True, kw_only=True):
    """Hold the attendees, proxies and quorum of a meeting at its opening or at one vote, keyed by party id.

    ``electors`` are all members with a vote, ``present`` those attending in person.
    ``represented`` maps the giver of each valid proxy to its holder. ``all_present`` and ``all_represented`` add
    the members who count for a quorum without voting. With ``totals``, no attendee is known by name.
    """

    electors: Mapping[int, Elector]
    present: Mapping[int, ParticipationMode]
    represented: Mapping[int, int]
    evaluated_proxies: tuple[EvaluatedProxy, ...]
    quorum: QuorumCount
    all_present: Mapping[int, ParticipationMode]
    all_represented: Mapping[int, int]
    totals: AttendanceTotals | None = None

    @property
    def votes(self) -> int:
        """Return the total votes of the members present or represented."""
        if self.totals is not None:
            return self.totals.vote_count
        return sum(self.electors[party_id].votes for party_id in self.present.keys() | self.represented.keys())


def select_advance_proxies(holders: Mapping[int, int], voter_ids: Collection[int]) -> dict[int, int]:
    """Return the holders, by giver, of the proxies that apply to a vote cast online (AG-31).

    A holder who has no vote, or is represented in turn, gets no online ballot. The giver then votes online as if
    there were no proxy, and the holder casts in the room only the votes that the giver has not cast.
    """
    held_by_voters = {giver: holder for giver, holder in holders.items() if holder in voter_ids}
    return {giver: holder for giver, holder in held_by_voters.items() if holder not in held_by_voters}
