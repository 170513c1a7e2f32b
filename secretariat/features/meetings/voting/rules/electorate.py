"""Determine the voters of a vote: those attending or voting online, minus the recused."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from secretariat.core.structs import Struct
from secretariat.features.association.rules import Statutes
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.presence import Elector, PresenceSnapshot, select_advance_proxies
from secretariat.features.meetings.rules.stays import ParticipationMode
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, VoteChannel
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityBaseTotals

_CHANNEL_BY_MODE = {ParticipationMode.ROOM: VoteChannel.ROOM, ParticipationMode.REMOTE: VoteChannel.REMOTE}


def get_allowed_advance_channels(statutes: Statutes) -> tuple[VoteChannel, ...]:
    """Return the advance voting channels, online or postal, that the statutes allow (AG-29)."""
    channels = []
    if statutes.electronic_vote_allowed:
        channels.append(VoteChannel.ELECTRONIC)
    if statutes.postal_vote_allowed:
        channels.append(VoteChannel.POSTAL)
    return tuple(channels)


class Electorate(Struct, frozen=True, kw_only=True):
    """Hold the voters of one vote; ``channels`` maps each party id to its only voting channel (AG-31).

    ``holders`` maps proxy givers to their holders. ``roll_votes`` is the total of all entitled voters.
    """

    electors: Mapping[int, Elector]
    channels: Mapping[int, VoteChannel]
    holders: Mapping[int, int]
    roll_votes: int
    already_voted: tuple[int, ...] = ()  # those present or represented whose vote was cast online or by post
    totals: AttendanceTotals | None = None
    """The figures of the signed sheet, which stand for ``channels`` when no voter is known by name."""
    recused_votes: int = 0
    """The votes of those who take no part, which ``totals`` include."""
    recused_proxy_votes: int = 0
    """Likewise for the proxies that they hold."""

    @property
    def votes(self) -> int:
        """Return the total number of votes that may be cast."""
        if self.totals is not None:
            return max(self.totals.vote_count - self.recused_votes - self.recused_proxy_votes, 0)
        return sum(self.electors[party_id].votes for party_id in self.channels)

    def count_channel_votes(self, channel: VoteChannel) -> int:
        """Sum the votes held by the voters who take part through this channel."""
        if self.totals is not None:
            by_proxy = max(self.totals.represented_votes - self.recused_proxy_votes, 0)
            return {VoteChannel.ROOM: max(self.votes - by_proxy, 0), VoteChannel.PROXY: by_proxy}.get(channel, 0)
        return sum(
            self.electors[party_id].votes
            for party_id, voter_channel in self.channels.items()
            if voter_channel is channel
        )

    def count_channel_voters(self, channel: VoteChannel) -> int:
        if self.totals is not None:
            return {VoteChannel.ROOM: self.totals.present, VoteChannel.PROXY: self.totals.represented}.get(channel, 0)
        return sum(voter_channel is channel for voter_channel in self.channels.values())

    def count_college_votes(self, college: str) -> int:
        """Sum the votes held by this college's voters who take part, through any channel."""
        return sum(
            self.electors[party_id].votes for party_id in self.channels if self.electors[party_id].college == college
        )

    @property
    def bases(self) -> MajorityBaseTotals:
        """Return the vote totals of the present, the represented and the roll. Advance voters count as present."""
        represented = self.count_channel_votes(VoteChannel.PROXY)
        return MajorityBaseTotals(present=self.votes - represented, represented=represented, roll=self.roll_votes)


def build_electorate(
    attendance: PresenceSnapshot,
    recused: Collection[int] = (),
    cast: Mapping[int, VoteChannel] | None = None,
    advance_prevails: bool = True,
) -> Electorate:
    """Determine the voters of a vote from the attendance at one moment.

    Parties in ``cast`` voted online or by post. Recused parties count in no base, and the proxies
    they hold or gave are not cast (CA-8). An advance vote excludes other channels and cancels the voter's proxy, unless
    ``advance_prevails`` is false and the holder has a vote.
    """
    voted = {party_id: channel for party_id, channel in (cast or {}).items() if party_id in attendance.electors}
    if not advance_prevails:
        voted = _drop_superseded_advance_votes(
            voted, select_advance_proxies(attendance.represented, attendance.electors)
        )

    voted_directly = {party_id for party_id, channel in voted.items() if channel is not VoteChannel.PROXY}
    holders = {
        giver: holder
        for giver, holder in attendance.represented.items()
        if giver not in voted_directly and giver not in recused and holder not in recused
    }

    # For a party in several of these, the last one gives the channel.
    in_person = {party_id: _CHANNEL_BY_MODE[mode] for party_id, mode in attendance.present.items()}
    all_channels = {**in_person, **dict.fromkeys(holders, VoteChannel.PROXY), **voted}
    channels = {party_id: channel for party_id, channel in all_channels.items() if party_id not in recused}

    roll_votes = sum(elector.votes for elector in attendance.electors.values())
    if attendance.totals is not None:
        roll_votes = attendance.totals.count_member_votes(roll_votes)
    recused_votes = sum(elector.votes for party_id, elector in attendance.electors.items() if party_id in recused)
    return Electorate(
        electors=attendance.electors,
        channels=channels,
        holders=holders,
        roll_votes=roll_votes - recused_votes,
        already_voted=tuple(
            party_id
            for party_id, channel in channels.items()
            if channel in ADVANCE_CHANNELS and (party_id in in_person or party_id in attendance.represented)
        ),
        totals=attendance.totals,
        recused_votes=recused_votes,
    )


def _drop_superseded_advance_votes(
    voted: Mapping[int, VoteChannel], represented: Mapping[int, int]
) -> dict[int, VoteChannel]:
    """Return ``voted`` without the advance votes of the givers whose holder is still to vote for them."""
    # A holder who voted online also cast the proxies.
    waiting_ids = {giver for giver, holder in represented.items() if voted.get(holder) not in ADVANCE_CHANNELS}
    return {
        party_id: channel
        for party_id, channel in voted.items()
        if channel not in ADVANCE_CHANNELS or party_id not in waiting_ids
    }
