"""What the strip below a vote says, in each way of voting, and what its button does."""

from __future__ import annotations

from dataclasses import dataclass, replace

from secretariat.base.i18n import _, ngettext
from secretariat.meetings.phrases import votes_text
from secretariat.meetings.sitting.rules import QuorumNow
from secretariat.meetings.voting.phrases.proposals import (
    Told,
    counts_line,
    letters_text,
    mention_of,
    outcome_title,
)
from secretariat.meetings.voting.rows import ElectionRow, ResolutionRow
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.questions import Stage
from secretariat.meetings.voting.rules.words import ResolutionState, Way
from secretariat.ui.sitting import words
from secretariat.ui.sitting.election_words import mandates_text
from secretariat.ui.sitting.entry import Outlook


@dataclass(frozen=True, slots=True, kw_only=True)
class Said:
    """The strip: what stands there, and what its button does, when it ``may_act``."""

    tone: str
    text: str
    detail: str
    verb: str
    may_act: bool = True


def state_words(
    resolution: ResolutionRow,
    outlook: Outlook,
    quorum: QuorumNow,
    *,
    following: str,
    is_paused: bool,
    has_reason: bool,
    whole: ElectionRow | None = None,
) -> Said:
    """Where a vote is: not open yet, running, held up by the quorum or a suspension, or over.

    ``whole`` is the election whose list it is on.
    """
    if resolution.state not in (ResolutionState.PENDING, ResolutionState.OPEN):
        tone, text, detail = _result(resolution, whole)
        verb = _("Go to {number}", number=following) if following else _("Finish")
        return Said(tone=tone, text=text, detail=detail, verb=verb)
    if not quorum.is_reached:
        detail = _("{margin} Nothing can be voted until somebody comes.", margin=words.missing_text(quorum))
        return Said(tone="bad", text=_("The quorum is lost"), detail=detail, verb=_("Proclaim"), may_act=False)
    if is_paused:
        return Said(
            tone="warn",
            text=_("The sitting is suspended"),
            detail=_("Resume it to go on."),
            verb=_("Proclaim"),
            may_act=False,
        )
    if resolution.state is ResolutionState.PENDING:
        detail = words.present_text(outlook.present, outlook.ahead)
        return Said(tone="neutral", text=_("The vote is not open yet"), detail=detail, verb=_("Open the vote"))
    after = _("go to {number}", number=following) if following else _("finish")
    verb = _("Proclaim, {following}", following=after) if whole is None else _("Proclaim the election")
    return _running(resolution.stage, outlook, whole, verb, has_reason=has_reason)


def _running(stage: Stage, outlook: Outlook, whole: ElectionRow | None, verb: str, *, has_reason: bool) -> Said:
    tally, decision = outlook.tally, outlook.decision
    waiting = Said(tone="warn", text=outlook.obstacle, detail=_counts(stage, tally), verb=verb, may_act=False)
    if not tally.total:
        return replace(waiting, tone="neutral", text=_("Vote running"), detail=_how(stage))
    if outlook.obstacle and not (outlook.needs_explanation and has_reason):
        return replace(waiting, detail="") if stage.boxes else waiting
    if decision is None:
        return replace(waiting, text=_("Not decided yet"), may_act=True)
    tone, text, detail = _decided(stage, decision, tally, whole)
    ranking = decision.ranking
    if outlook.awaits_tie:
        return replace(waiting, text=text, detail="")
    if ranking is not None and len(ranking.staying) == 1:
        verb = _("Go to the final vote")
    elif ranking is not None and ranking.staying:
        letters = letters_text(each for each in ranking.order if each in ranking.staying)
        said = _("Second round between {letters}") if stage.number == 1 else _("Another round between {letters}")
        tone, verb = "warn", said.format(letters=letters)
    return Said(tone=tone, text=text, detail=detail, verb=verb)


def _how(stage: Stage) -> str:
    if stage.way is Way.MENTIONS:
        return _("Type the votes of each mention, then Tab; R gives the rest.")
    if stage.way is Way.VERSIONS:
        return _("Type the counts: {keys}, then digits; R gives the rest.", keys=", ".join(f"{stage.letters}S"))
    return _("Type the counts: P, C, A, then digits; R gives the rest.")


def _counts(stage: Stage, tally: Tally) -> str:
    return counts_line(stage, tally) if stage.boxes else words.tally_sentence(tally)


def _decided(stage: Stage, told: Told, tally: Tally, whole: ElectionRow | None) -> tuple[str, str, str]:
    """Tone, title and detail of what counts decide."""
    tone, ranking, counts = "ok" if told.is_adopted else "bad", told.ranking, f"{_counts(stage, tally)}."
    if whole is not None and told.is_adopted:
        text = ngettext("The candidate is elected", "The {count} candidates are elected", len(whole.standing))
        return tone, text, f"{counts} {mandates_text(whole)}".strip()
    if whole is not None:
        return tone, _("The list is not elected"), _("{counts} They are then voted one by one.", counts=counts)
    if ranking is not None and ranking.retained and stage.way is Way.MENTIONS:
        mention, others = mention_of(stage, ranking, ranking.retained), letters_text(ranking.order[1:])
        counts = _("Mention “{mention}”, ahead of {others}.", mention=mention, others=others)
    elif ranking is not None and ranking.retained and not ranking.level and not told.by_college:
        counts = _(
            "{votes} out of {base}; {needed} were needed.",
            votes=votes_text(tally.of(ranking.retained)),
            base=told.base_count,
            needed=told.needed,
        )
    return tone, outcome_title(stage, told), counts


def _result(resolution: ResolutionRow, whole: ElectionRow | None) -> tuple[str, str, str]:
    """Tone, title and detail of what was proclaimed, withdrawn or not put."""
    figures = resolution.figures
    if figures is None:
        is_withdrawn = resolution.state is ResolutionState.WITHDRAWN
        return "neutral", _("Withdrawn") if is_withdrawn else _("Not put to the vote"), resolution.explanation
    tone, text, detail = _decided(resolution.stage, figures, figures.tally, whole)
    checked = _("{counts}. Quorum checked when proclaimed.", counts=detail.removesuffix("."))
    return tone, text, f"{checked} {figures.explanation}".strip()
