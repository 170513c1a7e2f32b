"""Recognise the agenda items that elect officers, and word the result."""

from __future__ import annotations

import re
from collections.abc import Sequence

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import capitalise_first, normalize
from secretariat.features.committees.rules import CommitteeKind, MandateFunction, format_offices_title, neutralise_title
from secretariat.features.meetings.minutes.rules.names_and_numbers import build_formatted_name

_OFFICE_ELECTION = re.compile(
    r"\b((re)?elections?|elire|designation|nomination|renouvellement|constitution)\b.*"
    r"\b(bureau|(co)?presiden\w+|tresorier\w*|secretaires?|officers|treasurer|secretary)\b"
)
_MEETING_OFFICERS = re.compile(r"\bde (la )?seance|\bbureau de (vote|l.assemblee|l.ag\b)|d.honneur")


def is_office_election_title(title: str) -> bool:
    """Return whether a title, such as « Élection du trésorier », elects officers of the association."""
    folded = normalize(title)
    return bool(_OFFICE_ELECTION.search(folded)) and not _MEETING_OFFICERS.search(folded)


def is_board_election_title(title: str) -> bool:
    """Return whether the title of an election names the board, other than as the body that votes."""
    return bool(
        re.search(r"(?<!par le )\b(conseil|ca|administrat(eur|rice)s?|comite directeur|board)\b", normalize(title))
    )


def format_elected_to(kind: CommitteeKind, name: str) -> str:
    if kind is CommitteeKind.BOARD:
        return _("to the board of directors")
    if kind is CommitteeKind.BUREAU:
        return _("to the executive committee")
    return _("to the group “{name}”", name=name)


def format_election_statement(
    *,
    voters: str,
    elected_to: str,
    reelected: Sequence[str],
    elected: Sequence[str],
    counts: tuple[int | None, int | None, int | None],
    is_unanimous: bool,
) -> str:
    """State an election in one sentence. ``counts`` are the votes for, against and the abstentions on the list."""
    clauses = []
    for message, names in ((N_("re-elects {names}"), reelected), (N_("elects {names}"), elected)):
        if names:
            words = (_("unanimously") if is_unanimous else "", elected_to, format_list(names))
            clauses.append(_(message, names=" ".join(filter(None, words))))
            elected_to = ""
    sentence = f"{capitalise_first(voters)} {format_list(clauses)}"
    for_count, against_count, abstention_count = counts
    if for_count is None:
        return f"{sentence}."
    votes = [ngettext("{count} vote for", "{count} votes for", for_count)]
    if against_count:
        votes.append(ngettext("{count} against", "{count} against", against_count))
    if abstention_count:
        votes.append(ngettext("{count} abstention", "{count} abstentions", abstention_count))
    if is_unanimous:
        return f"{sentence} ({format_list(votes)})."
    return _("{result}, by {votes}.", result=sentence, votes=format_list(votes))


def format_winner(name: str, civility: str, organisation: str, offices: Sequence[MandateFunction], title: str) -> str:
    """Name an elected person with the office won, if any."""
    name = build_formatted_name(name, civility).text
    if organisation:
        name = f"{name} ({organisation})"
    if title:
        return _("{name} as {office}", name=name, office=title if title[:2].isupper() else title[0].lower() + title[1:])
    if not offices:
        return name
    if offices[0] is MandateFunction.MEMBER:
        return _("{name} as a member of the executive committee", name=name)
    office = neutralise_title(format_offices_title(offices, civility), civility).lower()
    return _("{name} as {office}", name=name, office=office)
