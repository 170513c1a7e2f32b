"""Word the result of an election to seats or offices."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import capitalise_first, normalize
from secretariat.features.committees.rules import MandateFunction, format_offices_title, neutralise_title
from secretariat.features.meetings.text.name_formatting import (
    MAX_NAMES_IN_SENTENCE,
    build_formatted_name,
    format_name_list,
)
from secretariat.features.meetings.voting.rules.list_vote import ListVote
from secretariat.features.members.rules.members import Gender, infer_gender


class ListCounts(NamedTuple):
    """Hold the figures of a vote on a whole list; None if a figure was not entered."""

    for_count: int | None
    against_count: int | None
    abstention_count: int | None


class NamedWinner(NamedTuple):
    """The words for an elected person, which include her office if she won one."""

    text: str
    has_office: bool


def format_election_statement(
    *,
    voters: str,
    is_feminine: bool,
    elected_to: str,
    reelected: Sequence[NamedWinner],
    elected: Sequence[NamedWinner],
    counts: ListCounts,
    is_unanimous: bool,
) -> str:
    """State who elects whom, in plain text: sentences, or paragraphs with bulleted lists for many people.

    ``is_feminine`` is the grammatical gender of ``voters``.
    """
    is_listed = len(reelected) + len(elected) > MAX_NAMES_IN_SENTENCE
    manner = _("unanimously") if is_unanimous else ""
    has_officers = any(winner.has_office for winner in (*reelected, *elected))
    clauses: list[str] = []
    for message, winners in ((N_("re-elects {names}"), reelected), (N_("elects {names}"), elected)):
        if not winners:
            continue
        names = [winner.text for winner in winners]
        if is_listed:
            clauses.append(format_name_list(_(message, names=f"{manner} {elected_to}".strip()).strip(), names))
            continue

        # Beside an officer, a bare name would seem to share her office.
        officers = [winner.text for winner in winners if winner.has_office]
        others = [winner.text for winner in winners if not winner.has_office]
        if officers and others:
            named = format_list([*officers, f"{format_list(others)} {elected_to}"])
        elif not clauses or (others and has_officers):
            named = f"{elected_to} {format_list(names)}".strip()
        else:
            named = format_list(names)
        clauses.append(_(message, names=f"{manner} {named}".strip()))

    votes = _format_counts(*counts)
    vote_sentence = _("{label}: {names}.", label=_("Vote on the whole list"), names=votes) if votes else ""
    pronoun = pgettext("feminine body", "It") if is_feminine else pgettext("masculine body", "It")
    if is_listed:
        lists = f"\n\n{pronoun} ".join(clauses)
        return f"{capitalise_first(voters)} {lists}\n\n{vote_sentence}".strip()
    if elected and len(reelected) > 1:  # One sentence would hide where the first list of names ends.
        return f"{capitalise_first(voters)} {clauses[0]}. {pronoun} {clauses[1]}. {vote_sentence}".strip()

    sentence = f"{capitalise_first(voters)} {format_list(clauses)}"
    if not votes:
        return f"{sentence}."
    if is_unanimous:
        return f"{sentence} ({votes})."
    return _("{result}, by {votes}.", result=sentence, votes=votes)


def format_rejected_list(voters: str, elected_to: str, names: Sequence[str], counts: ListCounts) -> str:
    listed = f"{elected_to} {format_list(names)}".strip()
    sentence = _("{voters} does not elect {names}", voters=capitalise_first(voters), names=listed)
    votes = _format_counts(*counts)
    return f"{sentence} ({votes})." if votes else f"{sentence}."


def describe_list_vote(vote: ListVote) -> Iterator[str]:
    """Yield the sentences about each college's votes and the casting vote."""
    for college, tally in vote.by_college.items():
        counts = _format_counts(tally.for_count, tally.against_count, tally.abstention_count)
        yield _("{label}: {names}.", label=college, names=counts)
    if vote.score:
        yield _("Weighted by college, the votes for make {score}.", score=vote.score)
    if vote.casting:
        yield _("The chair’s casting vote breaks the tie.")


def _format_counts(for_count: int | None, against_count: int | None, abstention_count: int | None) -> str:
    if for_count is None:
        return ""
    votes = [ngettext("one vote for", "{count} votes for", for_count)]
    if against_count:
        votes.append(ngettext("one against", "{count} against", against_count))
    if abstention_count:
        votes.append(ngettext("one abstention", "{count} abstentions", abstention_count))
    return format_list(votes)


def needs_neutral_office(civility: str, offices: Sequence[MandateFunction], title: str) -> bool:
    """Return whether the name of an office won would have to agree with a gender that nobody entered."""
    if title or not offices or offices[0] is MandateFunction.MEMBER:
        return False
    return infer_gender(civility) is Gender.NONE


def format_winner(
    name: str, civility: str, organisation: str, offices: Sequence[MandateFunction], title: str, *, is_neutral: bool
) -> str:
    """Name an elected person with the office won, if any: « à la présidence » if ``is_neutral``."""
    name = build_formatted_name(name, civility).text
    if organisation:
        name = f"{name} ({organisation})"

    is_standard_title = bool(offices) and normalize(title) == normalize(format_offices_title(offices, "Mme"))
    if title and not (is_neutral and is_standard_title):
        is_acronym = title[:2].isupper()
        return _("{name} as {office}", name=name, office=title if is_acronym else title[0].lower() + title[1:])
    if not offices:
        return name
    if offices[0] is MandateFunction.MEMBER:
        return _("{name} as a member of the executive committee", name=name)

    if is_neutral:
        won = [_format_neutral_office(office) for office in offices if office is not MandateFunction.MEMBER]
        return f"{name} {format_list(won)}"
    return _("{name} as {office}", name=name, office=format_offices_title(offices, civility).lower())


def _format_neutral_office(office: MandateFunction) -> str:
    """Name an office won without assuming its holder's gender: « à la présidence », « au secrétariat »."""
    if office is MandateFunction.LEADER:
        return _("to lead the group")

    noun = neutralise_title(_(office.label), "").lower()
    if office in (MandateFunction.SECRETARY, MandateFunction.DEPUTY_SECRETARY):
        return pgettext("masculine office", "to the office of {office}").format(office=noun)
    return pgettext("feminine office", "to the office of {office}").format(office=noun)
