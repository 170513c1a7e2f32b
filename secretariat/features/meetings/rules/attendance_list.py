"""Compute the attendees, the valid proxies and the quorum of each vote from the attendance list (AG-19 to AG-22)."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from itertools import chain

from secretariat.core.structs import Struct
from secretariat.features.association.rules import Statutes
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.online_voter import OnlineVoter, select_quorum_voters
from secretariat.features.meetings.rules.presence import (
    Elector,
    PresenceSnapshot,
    QuorumCount,
    count_quorum,
    select_advance_proxies,
)
from secretariat.features.meetings.rules.proxies import EvaluatedProxy, ProxyContext, ReceivedProxy, evaluate_proxies
from secretariat.features.meetings.rules.quorum import QuorumFigures
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.rules.vote_keys import find_position


class AttendanceList(Struct, frozen=True, kw_only=True):
    """Hold the roll, the ticks and the proxies of a meeting, with the ``order`` of its votes.

    ``electors`` is the whole roll, by party id. ``non_voter_ids`` count for some quorum without voting. ``context``
    holds the statutes and who stayed for which votes. ``online_voters`` has those of each vote, by party id.
    ``chair`` is the name given in the minutes; without it, blank proxies go to ``president_id``.
    """

    electors: Mapping[int, Elector]
    non_voter_ids: frozenset[int]
    proxies: tuple[ReceivedProxy, ...]
    context: ProxyContext
    figures: QuorumFigures
    order: tuple[str, ...] = ()
    totals: AttendanceTotals | None = None
    online_voters: tuple[Mapping[int, OnlineVoter], ...] = ()
    has_begun: bool = False
    chair: str = ""
    president_id: int | None = None

    def at_vote(self, key: str | None, online_ids: Collection[int] = ()) -> PresenceSnapshot:
        """Count at a vote, or at the opening for None. ``online_ids`` voted online and count in its quorum."""
        return self._count(find_position(self.order, key), online_ids)

    def after_vote(self, key: str | None) -> PresenceSnapshot:
        """Count once those who came or went after a vote have done so."""
        return self._count(find_position(self.order, key) + 1)

    def at_end(self) -> PresenceSnapshot:
        """Count after every arrival and departure: on the night, that is now."""
        return self._count(self._list_turning_points()[-1])

    def count_opening_quorum(self) -> QuorumCount:
        """Count the quorum of the meeting as a whole, at its opening."""
        return self._count_meeting_quorum(0)

    def count_final_quorum(self) -> QuorumCount:
        """Count the quorum of the meeting as a whole, after every arrival and departure."""
        return self._count_meeting_quorum(self._list_turning_points()[-1])

    def find_online_channel(self, party_id: int | None) -> VoteChannel | None:
        """Return how a member voted herself without being in the room, if she did in any vote."""
        if party_id is None:
            return None
        ballots = (voters[party_id] for voters in self.online_voters if party_id in voters)
        return next((ballot.channel for ballot in ballots if ballot.caster_id == party_id), None)

    def list_states(self) -> list[PresenceSnapshot]:
        """Count at the opening, then each time that somebody came or went or a proxy changed hands."""
        return [self._count(position) for position in self._list_turning_points()]

    def judge_proxies(self) -> tuple[EvaluatedProxy, ...]:
        """Judge the proxies at the opening as if any holder might still come, as totals and papers to sign need."""
        return evaluate_proxies(self.proxies, replace(self.context, is_over=False))

    def is_counted(self, elector: Elector) -> bool:
        """Return whether a member votes, or counts for a quorum of the meeting without voting."""
        return elector.may_vote or elector.party_id in self.non_voter_ids

    def _count_meeting_quorum(self, position: int) -> QuorumCount:
        """Count those who attend. If they are too few, add the online voters of the first vote that has its quorum."""
        attending = self._count(position)
        with_online = (
            self._count(position, select_quorum_voters(voters, self.context.statutes)).quorum
            for voters in self.online_voters
        )
        counts = chain([attending.quorum], with_online)
        quorum = next((count for count in counts if count.is_reached and not count.is_in_doubt), attending.quorum)

        channels = {
            party_id: voter.channel
            for voters in self.online_voters
            for party_id, voter in voters.items()
            if party_id not in attending.present and party_id not in attending.represented
        }
        postal_count = sum(channel is VoteChannel.POSTAL for channel in channels.values())
        return replace(quorum, online_count=len(channels) - postal_count, postal_count=postal_count)

    def _list_turning_points(self) -> list[int]:
        positions = {0}
        for stay in self.context.stays.values():
            positions.update((stay.arrives, stay.leaves or 0))
        for proxy in self.proxies:
            positions.update(handover.position for handover in proxy.handovers)
        return sorted(positions)

    def _count(self, position: int, online_ids: Collection[int] = ()) -> PresenceSnapshot:
        # With totals nobody knows which holders came, so the recorded proxies are not judged.
        context = self.context if self.totals is None else replace(self.context, stays={})
        evaluated = evaluate_proxies(self.proxies, context, position) if self.totals is None else ()

        voters = {party_id: elector for party_id, elector in self.electors.items() if elector.may_vote}
        modes = {party_id: stay.mode for party_id, stay in context.stays.items() if stay.covers(position)}
        holders = {proxy.giver_id: proxy.holder_id for proxy in evaluated if proxy.counts and proxy.holder_id}
        present = {party_id: mode for party_id, mode in modes.items() if party_id in voters}
        represented = {giver_id: holder_id for giver_id, holder_id in holders.items() if giver_id in voters}

        votes = {party_id: elector.votes for party_id, elector in self.electors.items()}
        absent_online_ids = _filter_online_voters(online_ids, voters, present, represented, context.statutes)
        return PresenceSnapshot(
            electors=voters,
            present=present,
            represented=represented,
            evaluated_proxies=evaluated,
            quorum=count_quorum(self.figures, votes, modes, holders, absent_online_ids, self.totals),
            all_present=present | {party_id: modes[party_id] for party_id in modes.keys() & self.non_voter_ids},
            all_represented=holders,
            totals=self.totals,
        )


def _filter_online_voters(
    online_ids: Collection[int],
    voting: Collection[int],
    present: Collection[int],
    represented: Mapping[int, int],
    statutes: Statutes,
) -> frozenset[int]:
    """Return the members counted for the quorum by their online vote, not by presence or proxy."""
    if not statutes.quorum_counts_advance:
        return frozenset()

    barred = set(present)
    if not statutes.advance_vote_prevails:
        barred.update(select_advance_proxies(represented, voting))
    return frozenset(party_id for party_id in online_ids if party_id in voting and party_id not in barred)
