"""The paper that matches each way of voting: one a voter, with the letters of the window, and never a name."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from secretariat.base.formats import date_text
from secretariat.base.i18n import _, ngettext
from secretariat.documents.voting_papers import VotingPaper
from secretariat.meetings.phrases import capitalised, votes_text
from secretariat.meetings.rows import MinutesDraft
from secretariat.meetings.voting.phrases.proposals import proposal_name
from secretariat.meetings.voting.rules.questions import Stage
from secretariat.meetings.voting.rules.words import ElectionKind, Way
from secretariat.meetings.writing.rules.facts import ResolutionFact
from secretariat.meetings.writing.rules.numbers import resolution_name
from secretariat.meetings.writing.rules.people import listed


def voting_papers(
    draft: MinutesDraft, resolutions: Sequence[ResolutionFact], votes: Sequence[int]
) -> tuple[VotingPaper, ...]:
    """One paper a voter for each resolution; who has several votes finds their number on it."""
    return tuple(
        replace(paper, notice=_("This paper is worth {votes}.", votes=votes_text(held)))
        for paper in (_paper_of(draft, each) for each in resolutions)
        for held in votes
    )


def _paper_of(draft: MinutesDraft, fact: ResolutionFact) -> VotingPaper:
    paper = VotingPaper(
        heading=_paper_heading(draft),
        title=_("{resolution}: {title}", resolution=capitalised(resolution_name(fact.number)), title=fact.title),
        choices=(_("For"), _("Against"), _("Abstention")),
        notes=(_("A paper without a cross is blank; one with several crosses is null."),),
    )
    stage = fact.stage
    if fact.election is not None:
        return replace(paper, lead=_("One vote for all: {names}.", names=listed(fact.election.candidates)))
    if stage.is_final:
        return replace(paper, lead=_texts(stage)[0])
    if stage.way is Way.VERSIONS:
        return replace(paper, choices=(*_texts(stage), _("Abstention")), has_texts=True)
    if stage.way is Way.MENTIONS:
        question = stage.question
        missing = (
            _("A paper on which a mention is missing is null.")
            if question.missing_is_null
            else _("A proposal without a mention counts as “{mention}”.", mention=question.mentions[-1])
        )
        notes = (_("Tick one mention for each proposal; a paper without a cross is blank."), missing)
        return replace(paper, choices=_texts(stage), answers=question.mentions, has_texts=True, notes=notes)
    return paper


def _texts(stage: Stage) -> tuple[str, ...]:
    question = stage.question
    return tuple(
        _("{proposal}: {text}", proposal=proposal_name(question.way, letter), text=question.text_of(letter))
        for letter in stage.letters
    )


def ballots(
    draft: MinutesDraft,
    title: str,
    names: Sequence[str],
    seats: int,
    votes: Sequence[int],
    *,
    most: int,
    kind: ElectionKind,
) -> tuple[VotingPaper, ...]:
    """One ballot a voter with the names of who stands: « au plus N noms », or yes and no beside each (AG-27)."""
    paper = VotingPaper(heading=_paper_heading(draft), title=title, choices=tuple(names))
    said = [ngettext("One seat to fill", "{count} seats to fill", seats)]
    if kind is ElectionKind.APPROVAL:
        notes = (
            _("Tick yes or no for each candidate; a line without a cross gives no opinion."),
            _("Those who have more yes than no are elected, up to the number of seats."),
        )
        paper = replace(paper, answers=(_("Yes"), _("No")), notes=notes)
    elif kind is ElectionKind.LIST:
        paper = replace(paper, has_texts=True, notes=(_("Tick one list; a ballot with several crosses is null."),))
    else:
        said.append(ngettext("one name at most", "{count} names at most", most))
        null = ngettext(
            "A ballot with more than one name is null; one without a name is blank.",
            "A ballot with more than {count} names is null; one with fewer is valid.",
            most,
        )
        paper = replace(paper, notes=(null,))
    return tuple(replace(paper, notice=" · ".join((*said, votes_text(held)))) for held in votes)


def _paper_heading(draft: MinutesDraft) -> str:
    meeting = draft.meeting
    return f"{draft.association.name} · {meeting.title} · {date_text(meeting.held_on)}"
