"""Define the groups of search results and their ranking."""

from __future__ import annotations

import enum

from secretariat.hookspecs.search import SearchGroup


class MatchQuality(enum.IntEnum):
    """Quality of a match, best first."""

    IS = 0  # the query is exactly the name, number or date
    NAMED = 1  # the name contains the words
    QUOTED = 2  # the text contains the words as a phrase
    SAYS = 3  # the text contains the words
    NEAR = 4  # the entry contains synonyms


_DEFAULT_ORDER = {group: index for index, group in enumerate(SearchGroup)}
_PRIORITY_GROUPS = (SearchGroup.PHONES, SearchGroup.ACTIONS, SearchGroup.PEOPLE)


def compute_group_rank(group: SearchGroup, quality: MatchQuality) -> tuple[int, int]:
    """Return the sort key of a result group, given the quality of its best match.

    Title matches come before text matches: « règlement intérieur » lists that document before the minutes that mention
    it.
    """
    default_rank = _DEFAULT_ORDER[group]
    if group is SearchGroup.ACTIONS:
        return (0 if quality <= MatchQuality.NAMED else 2, default_rank)
    if quality <= MatchQuality.NAMED and group in _PRIORITY_GROUPS:
        return (1, default_rank)
    if quality <= MatchQuality.NAMED and group in (SearchGroup.OCCASIONS, SearchGroup.WORKS, SearchGroup.DOCUMENTS):
        return (3, default_rank)
    return (4 if quality <= MatchQuality.QUOTED else 5, default_rank)
