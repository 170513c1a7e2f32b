"""Build the message and the button label of the status strip below a vote."""

from __future__ import annotations

from dataclasses import dataclass, replace

from secretariat.core.i18n import _, ngettext
from secretariat.features.meetings.live_meeting.rules import QuorumCount
from secretariat.features.meetings.text import format_vote_count
from secretariat.features.meetings.ui.live_meeting import attendance_and_results_text as live_meeting_text
from secretariat.features.meetings.ui.live_meeting.election_status_text import format_mandates_end
from secretariat.features.meetings.ui.live_meeting.vote_count_entry_model import VoteResultPreview
from secretariat.features.meetings.ui.shared.vote_text import format_tally
from secretariat.features.meetings.voting.rows import ElectionRow, ResolutionRow
from secretariat.features.meetings.voting.rules.enums import ResolutionState, VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteStage
from secretariat.features.meetings.voting.text.multi_option_vote_results import (
    VoteResult,
    format_majority_grade,
    format_outcome_title,
    format_proposal_counts,
    format_proposal_letters,
)


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteStripContent:
    """Hold the texts of the strip; ``verb`` labels its button, which is enabled if ``may_act``."""

    tone: str
    text: str
    detail: str
    verb: str
    may_act: bool = True


def describe_vote_state(
    resolution: ResolutionRow,
    preview: VoteResultPreview,
    quorum: QuorumCount,
    *,
    following: str,
    is_paused: bool,
    has_reason: bool,
    slate: ElectionRow | None = None,
) -> VoteStripContent:
    """Build the status strip of a vote: pending, running, blocked or finished.

    ``slate`` is the election that the resolution decides, and ``following`` names the next point.
    """
    if resolution.state not in (ResolutionState.PENDING, ResolutionState.OPEN):
        tone, text, detail = _describe_finished(resolution, slate)
        verb = _("Go to {number}", number=following) if following else _("Finish")
        return VoteStripContent(tone=tone, text=text, detail=detail, verb=verb)
    if not quorum.is_reached:
        detail = _(
            "{margin} Nothing can be voted until somebody comes.",
            margin=live_meeting_text.format_quorum_progress(quorum),
        )
        return VoteStripContent(
            tone="bad", text=_("The quorum is lost"), detail=detail, verb=_("Proclaim"), may_act=False
        )
    if is_paused:
        return VoteStripContent(
            tone="warn",
            text=_("The sitting is suspended"),
            detail=_("Resume it to go on."),
            verb=_("Proclaim"),
            may_act=False,
        )
    if resolution.state is ResolutionState.PENDING:
        detail = live_meeting_text.format_votes_present(preview.present, preview.advance_votes)
        return VoteStripContent(
            tone="neutral", text=_("The vote is not open yet"), detail=detail, verb=_("Open the vote")
        )
    after = _("go to {number}", number=following) if following else _("finish")
    verb = _("Proclaim, {following}", following=after) if slate is None else _("Proclaim the election")
    return _describe_running(resolution.stage, preview, slate, verb, has_reason=has_reason)


def _describe_running(
    stage: VoteStage, preview: VoteResultPreview, slate: ElectionRow | None, verb: str, *, has_reason: bool
) -> VoteStripContent:
    tally, decision = preview.tally, preview.decision
    waiting = VoteStripContent(
        tone="warn", text=preview.obstacle, detail=_format_counts(stage, tally), verb=verb, may_act=False
    )
    if not tally.total:
        return replace(waiting, tone="neutral", text=_("Vote running"), detail=_format_entry_hint(stage))
    if preview.obstacle and not (preview.needs_explanation and has_reason):
        return replace(waiting, detail="") if stage.tally_keys else waiting
    if decision is None:
        return replace(waiting, text=_("Not decided yet"), may_act=True)
    tone, text, detail = _describe_result(stage, decision, tally, slate)
    ranking = decision.ranking
    if preview.awaits_tie:
        return replace(waiting, text=text, detail="")
    if ranking is not None and len(ranking.staying) == 1:
        verb = _("Go to the final vote")
    elif ranking is not None and ranking.staying:
        letters = format_proposal_letters(letter for letter in ranking.order if letter in ranking.staying)
        pattern = _("Second round between {letters}") if stage.number == 1 else _("Another round between {letters}")
        tone, verb = "warn", pattern.format(letters=letters)
    return VoteStripContent(tone=tone, text=text, detail=detail, verb=verb)


def _format_entry_hint(stage: VoteStage) -> str:
    if stage.voting_method is VotingMethod.MENTIONS:
        return _("Type the votes of each mention, then Tab; R gives the rest.")
    if stage.voting_method is VotingMethod.VERSIONS:
        return _("Type the counts: {keys}, then digits; R gives the rest.", keys=", ".join(f"{stage.letters}S"))
    return _("Type the counts: P, C, A, then digits; R gives the rest.")


def _format_counts(stage: VoteStage, tally: VoteTally) -> str:
    return format_proposal_counts(stage, tally) if stage.tally_keys else format_tally(tally)


def _describe_result(
    stage: VoteStage, result: VoteResult, tally: VoteTally, slate: ElectionRow | None
) -> tuple[str, str, str]:
    """Return ``(tone, title, detail)`` for the result of the counts."""
    tone, ranking, counts = "ok" if result.is_adopted else "bad", result.ranking, f"{_format_counts(stage, tally)}."
    if slate is not None and result.is_adopted:
        text = ngettext("The candidate is elected", "The {count} candidates are elected", len(slate.active_candidates))
        return tone, text, f"{counts} {format_mandates_end(slate)}".strip()
    if slate is not None:
        return tone, _("The list is not elected"), _("{counts} They are then voted one by one.", counts=counts)
    if ranking is not None and ranking.retained and stage.voting_method is VotingMethod.MENTIONS:
        mention, others = (
            format_majority_grade(stage, ranking, ranking.retained),
            format_proposal_letters(ranking.order[1:]),
        )
        counts = _("Mention “{mention}”, ahead of {others}.", mention=mention, others=others)
    elif ranking is not None and ranking.retained and not ranking.level and not result.by_college:
        counts = _(
            "{votes} out of {base}; {needed} were needed.",
            votes=format_vote_count(tally.get_votes(ranking.retained)),
            base=result.base_count,
            needed=result.needed,
        )
    return tone, format_outcome_title(stage, result), counts


def _describe_finished(resolution: ResolutionRow, slate: ElectionRow | None) -> tuple[str, str, str]:
    """Return ``(tone, title, detail)`` for a proclaimed, withdrawn or skipped resolution."""
    figures = resolution.figures
    if figures is None:
        is_withdrawn = resolution.state is ResolutionState.WITHDRAWN
        return "neutral", _("Withdrawn") if is_withdrawn else _("Not put to the vote"), resolution.explanation
    tone, text, detail = _describe_result(resolution.stage, figures, figures.tally, slate)
    checked = _("{counts}. Quorum checked when proclaimed.", counts=detail.removesuffix("."))
    return tone, text, f"{checked} {figures.explanation}".strip()
