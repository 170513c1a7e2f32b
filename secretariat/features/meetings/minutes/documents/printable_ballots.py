"""Build anonymous printable ballots for each voting method, one per voter."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.rules.meeting_facts import ResolutionFact
from secretariat.features.meetings.minutes.rules.name_formatting import join_formatted_names
from secretariat.features.meetings.minutes.rules.number_spelling import format_resolution_ordinal
from secretariat.features.meetings.pdf.printed_ballots import PrintedBallot
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.text import format_vote_count
from secretariat.features.meetings.voting.rules.enums import ElectionKind, VotingMethod
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage
from secretariat.features.meetings.voting.text.multi_option_vote_results import format_proposal_name


def build_resolution_ballots(
    draft: MinutesDraft, resolutions: Sequence[ResolutionFact], votes: Sequence[int]
) -> tuple[PrintedBallot, ...]:
    """Build one ballot per resolution and voter; ``votes`` gives each voter's weight, printed on it."""
    return tuple(
        replace(ballot, notice=_("This paper is worth {votes}.", votes=format_vote_count(weight)))
        for ballot in (_build_ballot(draft, resolution) for resolution in resolutions)
        for weight in votes
    )


def _build_ballot(draft: MinutesDraft, fact: ResolutionFact) -> PrintedBallot:
    ballot = PrintedBallot(
        heading=_format_heading(draft),
        title=_(
            "{resolution}: {title}",
            resolution=capitalise_first(format_resolution_ordinal(fact.number)),
            title=fact.title,
        ),
        choices=(_("For"), _("Against"), _("Abstention")),
        notes=(_("A paper without a cross is blank; one with several crosses is null."),),
    )
    stage = fact.stage
    if fact.election is not None:
        return replace(
            ballot, lead=_("One vote for all: {names}.", names=join_formatted_names(fact.election.candidates))
        )
    if stage.is_final:
        return replace(ballot, lead=_format_proposals(stage)[0])
    if stage.voting_method is VotingMethod.VERSIONS:
        return replace(ballot, choices=(*_format_proposals(stage), _("Abstention")), has_texts=True)
    if stage.voting_method is VotingMethod.MENTIONS:
        question = stage.question
        missing = (
            _("A paper on which a mention is missing is null.")
            if question.missing_is_null
            else _("A proposal without a mention counts as “{mention}”.", mention=question.mentions[-1])
        )
        notes = (_("Tick one mention for each proposal; a paper without a cross is blank."), missing)
        return replace(ballot, choices=_format_proposals(stage), answers=question.mentions, has_texts=True, notes=notes)
    return ballot


def _format_proposals(stage: VoteStage) -> tuple[str, ...]:
    question = stage.question
    return tuple(
        _(
            "{proposal}: {text}",
            proposal=format_proposal_name(question.way, letter),
            text=question.get_proposal_text(letter),
        )
        for letter in stage.letters
    )


def build_election_ballots(
    draft: MinutesDraft,
    title: str,
    names: Sequence[str],
    seats: int,
    votes: Sequence[int],
    *,
    name_limit: int,
    kind: ElectionKind,
) -> tuple[PrintedBallot, ...]:
    """Build one election ballot per weight in ``votes``, with names to tick or yes/no boxes (AG-27)."""
    ballot = PrintedBallot(heading=_format_heading(draft), title=title, choices=tuple(names))
    notice_parts = [ngettext("One seat to fill", "{count} seats to fill", seats)]
    if kind is ElectionKind.APPROVAL:
        notes = (
            _("Tick yes or no for each candidate; a line without a cross gives no opinion."),
            _("Those who have more yes than no are elected, up to the number of seats."),
        )
        ballot = replace(ballot, answers=(_("Yes"), _("No")), notes=notes)
    elif kind is ElectionKind.LIST:
        ballot = replace(ballot, has_texts=True, notes=(_("Tick one list; a ballot with several crosses is null."),))
    else:
        notice_parts.append(ngettext("one name at most", "{count} names at most", name_limit))
        null = ngettext(
            "A ballot with more than one name is null; one without a name is blank.",
            "A ballot with more than {count} names is null; one with fewer is valid.",
            name_limit,
        )
        ballot = replace(ballot, notes=(null,))
    return tuple(replace(ballot, notice=" · ".join((*notice_parts, format_vote_count(weight)))) for weight in votes)


def _format_heading(draft: MinutesDraft) -> str:
    meeting = draft.meeting
    return f"{draft.association.name} · {meeting.title} · {format_date(meeting.held_on)}"
