"""Count the lines of a vote file with the weights of the roll and the proxies.

See docs/design/meetings.md#online-votes.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence

import msgspec

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.structs import Struct
from secretariat.features.evoting.rules.answers import build_ballot
from secretariat.features.evoting.rules.file_reading import BallotLine
from secretariat.features.evoting.rules.polls import OnlineVoting, Poll
from secretariat.features.meetings.rules.online_voter import OnlineVoter
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.rules.election_winners import check_round_count
from secretariat.features.meetings.voting.rules.imported_ballots import BALLOT_COUNT_KEY, build_round_count
from secretariat.features.meetings.voting.text import format_turnout

PollTotals = Mapping[str, Mapping[str, int]]
"""The totals of one poll, by college and answer."""


class BallotBox(Struct, kw_only=True):
    """Hold who voted in one poll and, with no link to them, the totals. ``votes`` is by college."""

    poll: Poll
    voters: dict[int, OnlineVoter] = msgspec.field(default_factory=dict)
    votes: Counter[str] = msgspec.field(default_factory=Counter)
    counts: dict[str, Counter[str]] = msgspec.field(default_factory=lambda: defaultdict(Counter))

    @property
    def summary(self) -> str:
        turnout = format_turnout(len(self.voters), self.votes.total())
        if proxy_count := sum(voter.caster_id != party_id for party_id, voter in self.voters.items()):
            turnout += " " + ngettext("(including {count} proxy)", "(including {count} proxies)", proxy_count)
        return f"{self.poll.name} · {turnout}"


class FileCount:
    """Count a file's lines into one box per poll. Without ``polls``, the file only says who voted."""

    def __init__(
        self, voting: OnlineVoting, lines: Iterable[BallotLine], polls: Sequence[Poll], channel: VoteChannel
    ) -> None:
        self._voting = voting
        self.channel = channel
        self._reasons: dict[tuple[int, str], str] = {}
        self.needs_totals = not polls

        last_lines = self._select_last_lines(lines)
        boxes = [self._fill_box(poll, last_lines) for poll in polls or voting.polls]
        self.boxes = [box for box in boxes if box.voters]

    @property
    def uncounted(self) -> list[str]:
        """Return a sentence for each line that is not counted in some poll, in the order of the file."""
        return [
            _("Line {line}, {voter}: {reason}", line=number, voter=voter, reason=reason)
            for (number, voter), reason in sorted(self._reasons.items())
        ]

    def _set_aside(self, line: BallotLine, reason: str) -> None:
        self._reasons.setdefault((line.number, line.voter), reason)

    def _select_last_lines(self, lines: Iterable[BallotLine]) -> dict[int, BallotLine]:
        last_lines: dict[int, BallotLine] = {}
        for line in lines:
            if not line.has_voted or not (line.answers or self.needs_totals):
                self._set_aside(line, _("has not voted"))
            elif line.party_id is None:
                self._set_aside(line, _("is not on the electoral roll"))
            elif line.party_id not in self._voting.electors:
                self._set_aside(line, _("has no right to vote"))
            elif line.replaced_by is not None:
                self._set_aside(line, _("voted again on line {line}", line=line.replaced_by))
            else:
                last_lines[line.party_id] = line
        return last_lines

    def _fill_box(self, poll: Poll, lines: Mapping[int, BallotLine]) -> BallotBox:
        own_vote_prevails = self._voting.statutes.advance_vote_prevails
        givers_by_holder = defaultdict(list)
        for giver_id, holder_id in poll.holders.items():
            if not (giver_id in lines and own_vote_prevails) and not self._find_obstacle(poll, giver_id):
                givers_by_holder[holder_id].append(giver_id)

        box = BallotBox(poll=poll)
        for party_id, line in lines.items():
            if poll not in line.answers and not self.needs_totals:
                continue
            if party_id in poll.holders and not own_vote_prevails:
                self._set_aside(line, _("gave a proxy, which takes priority under the statutes"))
            elif obstacle := self._find_obstacle(poll, party_id):
                self._set_aside(line, obstacle)
            else:
                for voter_id in (party_id, *givers_by_holder[party_id]):
                    self._add_voter(box, voter_id, party_id, line)
        return box

    def _find_obstacle(self, poll: Poll, party_id: int) -> str:
        """Return why a member's votes cannot be cast in a poll; empty if they can."""
        earlier = poll.imported.voters.get(party_id)
        if earlier is not None and earlier.channel is not self.channel:
            return _("has already voted on “{title}”", title=poll.title)
        if party_id in poll.recused_ids:
            return _("takes no part in the vote on “{title}”", title=poll.title)
        if poll.get_college(self._voting.electors[party_id]) not in poll.colleges:
            return _("not in any voting college")
        return ""

    def _add_voter(self, box: BallotBox, party_id: int, caster_id: int, line: BallotLine) -> None:
        elector = self._voting.electors[party_id]
        college = box.poll.get_college(elector)
        box.voters[party_id] = OnlineVoter(votes=elector.votes, caster_id=caster_id, channel=self.channel)
        box.votes[college] += elector.votes
        if self.needs_totals:
            return

        for key in build_ballot(box.poll, line.answers[box.poll]):
            box.counts[college][key] += elector.votes
        if box.poll.kind is not None:
            box.counts[college][BALLOT_COUNT_KEY] += elector.votes


def enter_totals(box: BallotBox, totals: PollTotals) -> None:
    """Give a box the totals that the user typed. Raises ``UserError`` unless they fit the votes of its voters."""
    poll = box.poll
    for college in dict.fromkeys((*box.votes, *totals)):
        counts = Counter(totals.get(college, {}))
        votes = box.votes[college]
        if not poll.candidates and counts.total() != votes:
            message = N_("The totals of “{title}” add up to {total} votes, but its voters have {votes}.")
            title = " · ".join(filter(None, (poll.title, college)))
            raise UserError(message, title=title, total=counts.total(), votes=votes)

        if poll.kind is not None:
            counts[BALLOT_COUNT_KEY] = votes
            check_round_count(build_round_count(counts), poll.kind, poll.seats)
        box.counts[college] = counts
