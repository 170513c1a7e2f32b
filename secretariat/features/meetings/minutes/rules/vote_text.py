"""Write the blocks of the minutes: each vote with its text and result, and each annex."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import NO_BREAK, format_fraction
from secretariat.core.name_comparison import is_same_name
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.core.text_normalization import capitalise_first, normalize
from secretariat.features.association.rules import MajorityBase
from secretariat.features.meetings.minutes.rows import MinutesBlock
from secretariat.features.meetings.minutes.rules.election_text import build_election_blocks
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_fact, escape_markdown_lines
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    CollegeFact,
    ElectionFact,
    MeetingFacts,
    ResolutionFact,
)
from secretariat.features.meetings.minutes.rules.number_spelling import (
    format_resolution_ordinal,
    spell_fraction_with_article,
)
from secretariat.features.meetings.minutes.rules.paragraphs import join_sentences
from secretariat.features.meetings.minutes.rules.quorum_text import format_vote_quorum
from secretariat.features.meetings.minutes.rules.resolution_result_text import (
    format_resolution_result,
    format_vote_counts,
)
from secretariat.features.meetings.rules.agenda_titles import is_board_election_title
from secretariat.features.meetings.rules.vote_enums import BallotChoice, VoteProcedure
from secretariat.features.meetings.text.meeting_phrases import join_clauses
from secretariat.features.meetings.text.name_formatting import FormattedName

_WAYS: Mapping[VoteProcedure, str] = {
    VoteProcedure.SHOW_OF_HANDS: N_("by a show of hands"),
    VoteProcedure.ROLL_CALL: N_("by a roll call"),
    VoteProcedure.PAPER: N_("on voting papers"),
    VoteProcedure.SECRET: N_("by a secret ballot"),
    VoteProcedure.ELECTRONIC: N_("by electronic means"),
}


_BASES: Mapping[MajorityBase, str] = {
    MajorityBase.EXPRESSED: N_("of the votes cast"),
    MajorityBase.BALLOTS: N_("of the votes cast, blank and spoilt ones included"),
    MajorityBase.VOTERS: N_("of those who take part in the vote"),
    MajorityBase.PRESENT_AND_REPRESENTED: N_("of those present or represented"),
    MajorityBase.PRESENT: N_("of those present"),
    MajorityBase.ROLL: N_("of all who are on the roll"),
    MajorityBase.CONSENT: N_("of those who take part in the vote, with less than this share against"),
}


def build_blocks(facts: MeetingFacts, headings: Mapping[str, str]) -> dict[str, MinutesBlock]:
    """Write the blocks by key. ``headings`` gives the heading above each, which its title does not repeat."""
    blocks = {}
    last_quorum = facts.quorum
    for vote in facts.votes:
        remarks = [_("This vote is not on the agenda.")] if vote.is_off_agenda else []
        if vote.quorum is not None and last_quorum is not None:
            is_contested = isinstance(vote.subject, ElectionFact) and len(vote.subject.candidates) > vote.subject.seats
            remarks.append(escape_markdown_inline(format_vote_quorum(vote.quorum, last_quorum, repeats=is_contested)))
            last_quorum = vote.quorum

        subject = escape_fact(vote.subject)
        title = "" if _repeats_heading(vote.subject, headings.get(vote.key, "")) else subject.title
        if isinstance(subject, ResolutionFact):
            is_alone = len(facts.resolutions) == 1
            chair = escape_fact(facts.chair)
            remarks += [_format_recusal(*recusal) for recusal in subject.recused]
            if subject.text.strip() or subject.is_missing:
                label = _format_resolution_label(subject.number, title, is_alone=is_alone)
                paragraphs = [*_build_text(subject, label), join_sentences(*remarks), *_build_result(subject, chair)]
            else:
                name = _format_resolution_name(subject, is_alone=is_alone)
                paragraphs = [*_build_result(subject, chair, name), join_sentences(*remarks)]
        else:
            paragraphs = [title and f"**{title}**", join_sentences(*remarks), *build_election_blocks(subject)]

        blocks[vote.key] = MinutesBlock(
            key=vote.key,
            title=vote.subject.title,
            text="\n\n".join(filter(None, paragraphs)),
            number=subject.number if isinstance(subject, ResolutionFact) else None,
            is_missing=subject.is_missing,
            lacks_text=isinstance(subject, ResolutionFact) and not subject.text.strip(),
        )

    for annex in facts.annexes:
        name = _("Annex {number}: {title}", number=annex.number, title=escape_markdown_inline(annex.title))
        blocks[annex.key] = MinutesBlock(key=annex.key, title=annex.title, text=f"{name}.")
    return blocks


def _format_resolution_name(fact: ResolutionFact, *, is_alone: bool) -> str:
    title = fact.title.strip()
    if is_alone:
        return _("the resolution “{title}”", title=title)
    return _("resolution no. {number} “{title}”", number=fact.number, title=title)


def _repeats_heading(subject: ResolutionFact | ElectionFact, heading: str) -> bool:
    if isinstance(subject, ResolutionFact):
        return is_same_name(subject.title, heading)
    if subject.title == subject.committee and is_board_election_title(heading):
        return True
    return is_same_name(subject.title, heading) or normalize(subject.title) in normalize(heading)


def _format_resolution_label(number: int, title: str, *, is_alone: bool) -> str:
    name = _("Resolution") if is_alone else capitalise_first(format_resolution_ordinal(number))
    if title:
        name = _("{resolution}: {title}", resolution=name, title=title.strip())
    return f"**{name.rstrip('.')}.**"


def _build_text(fact: ResolutionFact, label: str) -> list[str]:
    """Write a resolution's text on the line of its label, unless it starts with a list."""
    text = escape_markdown_lines(fact.text)
    if text and not text[0].startswith("- "):
        return [join_sentences(label, text[0]), *text[1:]]
    return [label, *text]


def _build_result(fact: ResolutionFact, chair: FormattedName | None, name: str = "") -> list[str]:
    """Write a resolution's result and how it was voted. With a ``name``, the result introduces the rest."""
    result = format_resolution_result(fact, chair, name)
    if not fact.is_voted:
        return [result]

    way = _("Vote {way}.", way=_(_WAYS[fact.method])) if fact.method else ""
    if fact.online and fact.method in (VoteProcedure.SHOW_OF_HANDS, VoteProcedure.ROLL_CALL, VoteProcedure.PAPER):
        way = _("Vote {way} in the room.", way=_(_WAYS[fact.method]))
    details = join_sentences(way, fact.online, _format_rule(fact))
    if not fact.colleges:
        return [join_sentences(result, details)]
    colleges = "\n".join(f"- {_format_college_result(college, fact.empty_boxes)}" for college in fact.colleges)
    return [join_sentences(result, details), colleges] if name else [details, colleges, result]


def _format_recusal(voter: FormattedName, reason: str) -> str:
    if reason:
        return _("{name} takes no part in the vote ({reason}).", name=voter.text, reason=reason)
    return _("{name} takes no part in the vote.", name=voter.text)


def _format_rule(fact: ResolutionFact) -> str:
    """State the majority that a resolution needs, unless it only needs more votes for than against."""
    is_half_of_cast = fact.fraction == Fraction(1, 2) and fact.is_strict and fact.base is MajorityBase.EXPRESSED
    if fact.fraction is None or (is_half_of_cast and not fact.colleges):
        return ""
    article = f"{NO_BREAK}({fact.article})" if fact.article else ""
    return capitalise_first(
        _("majority required: {rule}{article}.", rule=format_required_majority(fact), article=article)
    )


def format_required_majority(fact: ResolutionFact) -> str:
    """Format the majority that a resolution needs, e.g. « deux tiers au moins des votants »."""
    if fact.fraction is None:
        return _("more votes for than against")
    base = _(_BASES[fact.base])
    if fact.colleges:
        base = _("of the votes weighted by college")
    if fact.fraction == 1:
        return _("unanimity {base}", base=base)
    if fact.is_strict:
        return _("more than {fraction} {base}", fraction=spell_fraction_with_article(fact.fraction), base=base)
    return _("at least {fraction} {base}", fraction=format_fraction(fact.fraction), base=base)


def _format_college_result(fact: CollegeFact, empty_boxes: Sequence[BallotChoice]) -> str:
    label = _("college {name}, weight {weight}", name=fact.college, weight=fact.weight) if fact.weight else fact.college
    counts = pgettext("college", "no vote")
    if fact.tally.total:
        counts = format_vote_counts(fact.tally, is_in_brackets=True, empty_boxes=empty_boxes)
    if fact.is_lost and fact.tally.total:
        counts = join_clauses((counts, _("with no vote cast, this college is not counted")))
    elif fact.is_lost:
        counts = join_clauses((counts, _("this college is not counted")))
    return _("{college}: {counts}", college=capitalise_first(label), counts=counts)
