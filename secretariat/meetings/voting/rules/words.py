"""The words of votes and elections."""

from __future__ import annotations

import enum

from secretariat.base.i18n import N_, Labelled, labels


class VoteMethod(Labelled):
    """How a resolution is voted (AG-26)."""

    SHOW_OF_HANDS = "show_of_hands", N_("Show of hands")
    ROLL_CALL = "roll_call", N_("Roll call")
    PAPER = "paper", N_("Paper ballot")
    SECRET = "secret", N_("Secret ballot")
    ELECTRONIC = "electronic", N_("Electronic vote")


class Way(Labelled):
    """What voters are asked: the first, the second and the last of a resolution, the others of an election."""

    FOR_AGAINST = "for_against", N_("For or against")
    VERSIONS = "versions", N_("Between several versions")
    EACH = "each", N_("Yes or no for each candidate")
    WHOLE_LIST = "whole_list", N_("The whole list at once")
    MENTIONS = "mentions", N_("By mentions")


class ResolutionState(Labelled):
    PENDING = "pending", N_("To be voted")
    OPEN = "open", N_("Vote open")
    ADOPTED = "adopted", N_("Adopted")
    REJECTED = "rejected", N_("Rejected")
    WITHDRAWN = "withdrawn", N_("Withdrawn")
    NOT_PUT = "not_put", N_("Not put to the vote")  # the quorum was lost, or time ran out


class Choice(Labelled):
    FOR = "for", N_("For")
    AGAINST = "against", N_("Against")
    ABSTENTION = "abstention", N_("Abstention")
    BLANK = "blank", N_("Blank")
    NULL = "null", N_("Null")


class CountedAs(Labelled):
    """The way of taking part under which votes were counted."""

    ALL = "all", N_("All together")
    ROOM = "room", N_("In the room")
    REMOTE = "remote", N_("At a distance")
    PROXY = "proxy", N_("Through a proxy")
    ELECTRONIC = "electronic", N_("By electronic vote")
    POSTAL = "postal", N_("By post")


class ElectionKind(Labelled):
    """What a ballot paper holds (AG-27)."""

    SINGLE = "single", N_("One name per ballot")
    SEVERAL = "several", N_("As many names as seats")
    LIST = "list", N_("Lists")
    APPROVAL = "approval", Way.EACH.label
    TOGETHER = "together", Way.WHOLE_LIST.label  # by a resolution, without rounds


class RoundState(enum.StrEnum):
    OPEN = "open"
    CLOSED = "closed"


METHOD_LABELS = labels(VoteMethod)
CHOICE_LABELS = labels(Choice)
COUNTED_AS_LABELS = labels(CountedAs)
ELECTION_KIND_LABELS = labels(ElectionKind)
