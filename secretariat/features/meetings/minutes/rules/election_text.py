"""Write the passages of the minutes on elections."""

from __future__ import annotations

from collections.abc import Sequence

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_paragraphs
from secretariat.features.meetings.minutes.rules.meeting_facts import CandidateFact, ElectionFact, RoundFact
from secretariat.features.meetings.minutes.rules.number_spelling import spell_ordinal
from secretariat.features.meetings.minutes.rules.paragraphs import join_sentences
from secretariat.features.meetings.text.meeting_phrases import format_vote_count
from secretariat.features.meetings.text.name_formatting import FormattedName, is_all_women, join_formatted_names
from secretariat.features.meetings.voting.text import TIE_BREAK_LABELS
from secretariat.features.members.rules.members import Gender


def build_election_blocks(fact: ElectionFact) -> list[str]:
    """Write an election as Markdown paragraphs: seats, candidates, votes per round, winners and their term."""
    blocks = [_format_introduction(fact)]
    for round_ in fact.rounds:
        blocks += [_format_round_counts(round_, fact), _format_votes_table(round_), _format_tie_break(round_)]

    blocks.append(_("The result was not entered.") if fact.is_missing else format_election_winners(fact))
    return [block for block in blocks if block]


def _format_introduction(fact: ElectionFact) -> str:
    """State the seats if some are contested, the way of voting, and the candidates whom nothing else names."""
    sentences = []
    if fact.seats > len(fact.elected) or len(fact.candidates) > len(fact.elected):
        sentences.append(
            ngettext(
                "{body}: one seat is to be filled.",
                "{body}: {count} seats are to be filled.",
                fact.seats,
                body=fact.committee,
            )
        )
    if fact.is_secret is not None and not fact.is_missing:
        sentences.append(_("The ballot is secret.") if fact.is_secret else _("The vote is open."))

    named_later = {*fact.elected, *(candidate.who for round_ in fact.rounds for candidate in round_.candidates)}
    if fact.lists:
        sentences += [
            _("List “{name}”: {names}.", name=name, names=join_formatted_names(people)) for name, people in fact.lists
        ]
    elif not named_later.issuperset(fact.candidates):
        sentences.append(format_candidates_sentence(fact))
    return join_sentences(*sentences, fact.online)


def _format_round_counts(fact: RoundFact, election: ElectionFact) -> str:
    """Write the figures that were entered for a round; a count of zero is unknown."""
    counts = []
    if fact.ballot_count:
        counts.append(ngettext("{count} ballot", "{count} ballots", fact.ballot_count))
    if fact.blank_count:
        counts.append(ngettext("{count} blank", "{count} blank", fact.blank_count))
    if fact.null_count:
        counts.append(ngettext("{count} spoilt", "{count} spoilt", fact.null_count))

    title = _("Count") if election.is_secret else _("Vote")
    line = ""
    if len(election.rounds) > 1:
        title = _("{rank} round", rank=capitalise_first(spell_ordinal(fact.number)))
        line = f"**{title}.**"
    if counts:
        line = _("**{title}**: {counts}.", title=title, counts=", ".join(counts))

    majority = _("The absolute majority is {votes}.", votes=format_vote_count(fact.needed)) if fact.needed else ""
    voters = ""
    if fact.votes_present and not fact.ballot_count:
        voters = _("The members taking part have {votes}.", votes=format_vote_count(fact.votes_present))
    return join_sentences(line, fact.missing, voters, fact.online, majority)


def _format_votes_table(fact: RoundFact) -> str:
    """Format the candidates' votes as a Markdown table: by score, or by office if they were voted on one by one."""
    if not fact.candidates:
        return ""

    if fact.is_approved:
        titles: tuple[str, ...] = (_("For"), _("Against"), _("Abstentions"))
        scores: dict[CandidateFact, tuple[int | None, ...]] = {
            row: (row.votes, row.against, row.abstentions) for row in fact.candidates
        }
    else:
        titles = (_("Votes"),)
        scores = {
            row: (row.votes,) for row in sorted(fact.candidates, key=lambda row: (not row.is_elected, -row.votes))
        }

    header = " | ".join((_("Candidate"), *titles, _("Result")))
    lines = [f"| {header} |", f"|---|{'---:|' * len(titles)}:---:|"]
    for candidate, votes in scores.items():
        name = candidate.who.text_with_office if fact.is_approved else candidate.who.text
        cells = " | ".join("" if count is None else str(count) for count in votes)
        lines.append(f"| {name} | {cells} | {_format_result(candidate)} |")
    return "\n".join(lines)


def _format_result(candidate: CandidateFact) -> str:
    if candidate.who.gender is Gender.NONE:
        return pgettext("any gender", "elected") if candidate.is_elected else pgettext("any gender", "not elected")
    if candidate.who.gender is Gender.WOMAN:
        return pgettext("woman", "elected") if candidate.is_elected else pgettext("woman", "not elected")
    return pgettext("man", "elected") if candidate.is_elected else pgettext("man", "not elected")


def _format_tie_break(fact: RoundFact) -> str:
    if not fact.tie_broken:
        return ""
    rule = _(TIE_BREAK_LABELS[fact.tie_break])
    return _("In a tie, {rule} is elected: {names}.", rule=rule, names=join_formatted_names(fact.tie_broken))


def format_election_winners(fact: ElectionFact) -> str:
    """State who is elected and until when, who leaves, and the vacant seats."""
    count = len(fact.elected)
    sentences = []
    if count and fact.mandate_ends_on is not None:
        until = format_date(fact.mandate_ends_on)
        sentences.append(ngettext("The mandate ends on {date}.", "The mandates end on {date}.", count, date=until))
    sentences += [fact.remarks, fact.departures]
    if fact.seats > count:
        sentences.append(ngettext("One seat remains vacant.", "{count} seats remain vacant.", fact.seats - count))

    winners = escape_markdown_paragraphs(fact.statement) or _("Nobody is elected.")
    separator = "\n\n" if "\n" in winners else " "  # Many winners are a list.
    return separator.join(filter(None, (winners, join_sentences(*sentences))))


def _format_candidates_label(people: Sequence[FormattedName]) -> str:
    if is_all_women(people):
        return pgettext("woman", "Candidate") if len(people) == 1 else pgettext("women", "Candidates")
    return pgettext("man", "Candidate") if len(people) == 1 else pgettext("men", "Candidates")


def format_candidates_sentence(fact: ElectionFact) -> str:
    """Format the sentence of the minutes that lists an election's candidates."""
    return _(
        "{label}: {names}.",
        label=_format_candidates_label(fact.candidates),
        names=join_formatted_names(fact.candidates),
    )
