"""The groups of answers, and the order in which they are shown."""

from __future__ import annotations

import enum

from secretariat.base.i18n import N_, Labelled


class Group(Labelled):
    """What was found, in the usual order."""

    PHONES = "phones", N_("This number")
    ACTIONS = "actions", N_("Actions")
    PEOPLE = "people", N_("Members, contacts")
    DECISIONS = "decisions", N_("Decisions")
    MINUTES = "minutes", N_("Minutes of meetings")
    OCCASIONS = "occasions", N_("Events and meetings")
    WORKS = "works", N_("Projects, subsidies, pledges")
    NOTES = "notes", N_("Notes")
    PAYMENTS = "payments", N_("Payments")
    DOCUMENTS = "documents", N_("Documents")


class Fit(enum.IntEnum):
    """How well an answer fits, the best first."""

    IS = 0  # its name, its number or its day is all that was typed
    NAMED = 1  # its name holds the words
    QUOTED = 2  # its text holds several, just as they were typed
    SAYS = 3  # its text holds them
    NEAR = 4  # it holds words of the same meaning


class Standing(enum.IntEnum):
    """Who comes first among equal answers."""

    PRESENT = 0
    FORMER = 1  # left, or a guest
    PUT_AWAY = 2  # last whatever fits, and greyed


_USUAL = {group: at for at, group in enumerate(Group)}
_FIRST = (Group.PHONES, Group.ACTIONS, Group.PEOPLE)


def rank_of(group: Group, fit: Fit) -> tuple[int, int]:
    """Where a group stands whose best answer fits so: the usual order, but what is called as was typed comes before
    what only speaks of it. « règlement intérieur » is a document before it is a word of twenty minutes."""
    usual = _USUAL[group]
    if group is Group.ACTIONS:
        return (0 if fit <= Fit.NAMED else 2, usual)
    if fit <= Fit.NAMED and group in _FIRST:
        return (1, usual)
    if fit <= Fit.NAMED and group in (Group.OCCASIONS, Group.WORKS, Group.DOCUMENTS):
        return (3, usual)
    return (4 if fit <= Fit.QUOTED else 5, usual)
