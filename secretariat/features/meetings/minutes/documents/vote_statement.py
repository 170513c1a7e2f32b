"""Build the statement of votes: the CSV file of totals that minutes and their extracts embed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.features.meetings.minutes.rules.meeting_facts import ElectionFact, ResolutionFact, RoundFact
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.formats.table_writer import build_csv_bytes
from secretariat.pdf.archive_metadata import EmbeddedFile

VoteLine = tuple[str | int | None, ...]
"""A line of the statement of votes: number, subject, round, candidate, choice, votes and result."""


class _Count(NamedTuple):
    """Hold the votes for one ``choice`` on a candidate (``option``), or overall."""

    round: int | None
    option: str
    choice: str
    votes: int | None
    result: str = ""


def list_vote_lines(resolutions: Sequence[ResolutionFact], elections: Sequence[ElectionFact]) -> tuple[VoteLine, ...]:
    """List the totals of some votes, one line for each choice or candidate."""
    lines: list[VoteLine] = []
    for resolution in resolutions:
        for count in _iter_resolution_counts(resolution):
            lines.append((resolution.number, resolution.title, *count._replace(result=_(resolution.state.label))))
    for election in elections:
        for round_ in election.rounds:
            lines += [(None, election.title, *count) for count in _iter_round_counts(round_)]
    return tuple(lines)


def build_votes_csv(reference: str, held_on: date, lines: Sequence[VoteLine]) -> EmbeddedFile | None:
    """Build a CSV attachment of vote totals, without individual choices; None if there are none."""
    if not lines:
        return None
    headers = (
        _("Meeting"),
        _("Date"),
        _("No."),
        pgettext("statement", "Subject"),
        pgettext("statement", "Round"),
        _("Proposal or candidate"),
        pgettext("statement", "Choice"),
        _("Votes"),
        _("Result of the vote"),
    )
    rows = [(reference, held_on, *line) for line in lines]
    return EmbeddedFile("votes.csv", "text/csv", _("Statement of votes"), build_csv_bytes(headers, rows))


def _iter_resolution_counts(fact: ResolutionFact) -> Iterator[_Count]:
    if fact.tally is None:
        yield _Count(round=None, option="", choice="", votes=None)
        return
    for choice in BallotChoice:
        votes = fact.tally.get_votes(choice)
        is_unknown = choice in fact.empty_boxes and not votes
        yield _Count(round=1, option="", choice=_(choice.label), votes=None if is_unknown else votes)


def _iter_round_counts(round_: RoundFact) -> Iterator[_Count]:
    for candidate in round_.candidates:
        result = pgettext("statement", "Obtains a seat") if candidate.is_elected else ""
        yield _Count(round_.number, candidate.who.text, _(BallotChoice.FOR.label), candidate.votes, result)
        if round_.is_approved:
            yield _Count(round_.number, candidate.who.text, _(BallotChoice.AGAINST.label), candidate.against, result)
    yield _Count(round_.number, "", _(BallotChoice.BLANK.label), round_.blank_count)
    yield _Count(round_.number, "", _(BallotChoice.NULL.label), round_.null_count)
    yield _Count(round_.number, "", pgettext("statement", "All ballots"), round_.ballot_count)
