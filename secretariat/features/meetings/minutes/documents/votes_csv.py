"""Build the CSV of vote counts that is embedded in minutes and extracts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.features.meetings.minutes.rules.meeting_facts import ElectionFact, ResolutionFact, RoundFact
from secretariat.features.meetings.voting.rules.enums import BallotChoice, VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage
from secretariat.formats.table_writer import build_csv_bytes
from secretariat.pdf.xmp_and_embedded_files import EmbeddedFile


class _Count(NamedTuple):
    """Hold the votes for one ``choice`` on a version, proposal or candidate (``option``), or overall."""

    round: int | None
    option: str
    choice: str
    votes: int | None
    result: str = ""


def build_votes_csv(
    reference: str, held_on: date, resolutions: Sequence[ResolutionFact], elections: Sequence[ElectionFact]
) -> EmbeddedFile | None:
    """Build a CSV attachment of vote totals, without individual choices; None if there is no vote."""
    lines = [
        (resolution.number, resolution.title, count._replace(result=count.result or _(resolution.state.label)))
        for resolution in resolutions
        for count in _iter_resolution_counts(resolution)
    ] + [
        (None, election.title, count)
        for election in elections
        for round_ in election.rounds
        for count in _iter_round_counts(round_)
    ]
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
    rows = [(reference, held_on, number, title, *count) for number, title, count in lines]
    return EmbeddedFile("votes.csv", "text/csv", _("Statement of votes"), build_csv_bytes(headers, rows))


def _iter_resolution_counts(fact: ResolutionFact) -> Iterator[_Count]:
    for stage, figures in fact.rounds:
        yield from _iter_tally_counts(stage, figures.tally, figures.ranking.retained if figures.ranking else "")
    if not fact.stage.tally_keys and fact.tally is not None:
        yield from _iter_tally_counts(fact.stage, fact.tally, "")
    elif not fact.rounds:
        yield _Count(None, "", "", None)


def _iter_tally_counts(stage: VoteStage, tally: VoteTally, retained: str) -> Iterator[_Count]:
    for letter in stage.letters if stage.tally_keys else "":
        labels = (
            stage.question.mentions if stage.voting_method is VotingMethod.MENTIONS else (_(BallotChoice.FOR.label),)
        )
        result = pgettext("proposal", "Retained") if letter == retained else pgettext("proposal", "Not retained")
        for label, votes in zip(labels, stage.get_profile(tally, letter), strict=True):
            yield _Count(stage.number, f"{letter}. {stage.question.get_proposal_text(letter)}", label, votes, result)
    for choice in BallotChoice:
        if not stage.tally_keys or choice not in (BallotChoice.FOR, BallotChoice.AGAINST):
            yield _Count(
                stage.number, stage.letters if stage.is_final else "", _(choice.label), tally.get_votes(choice)
            )


def _iter_round_counts(round_: RoundFact) -> Iterator[_Count]:
    for candidate in round_.candidates:
        result = pgettext("statement", "Obtains a seat") if candidate.is_elected else ""
        yield _Count(round_.number, candidate.who.text, _(BallotChoice.FOR.label), candidate.votes, result)
        if round_.is_approved:
            yield _Count(round_.number, candidate.who.text, _(BallotChoice.AGAINST.label), candidate.against, result)
    yield _Count(round_.number, "", _(BallotChoice.BLANK.label), round_.blank_count)
    yield _Count(round_.number, "", _(BallotChoice.NULL.label), round_.null_count)
    yield _Count(round_.number, "", pgettext("statement", "All ballots"), round_.ballot_count)
