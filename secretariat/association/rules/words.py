"""The words of the association's settings and of its statutes, with the labels people read."""

from __future__ import annotations

import enum

from secretariat.base.i18n import N_, Labelled, labels


class Territory(enum.StrEnum):
    """Where the association lives: it decides holidays, phones, identifiers and divisions."""

    METROPOLE = "metropole"
    CALEDONIE = "caledonie"


class YearKind(Labelled):
    """How long a membership lasts (COT-3)."""

    CIVIL = "civil", N_("Calendar year")
    FIXED = "fixed", N_("Twelve months from a fixed month")
    ROLLING = "rolling", N_("Twelve months from joining")


class MeetingKind(Labelled):
    """The kinds of meetings that the statutes rule."""

    ORDINARY = "ordinary", N_("Ordinary general meeting")
    EXTRAORDINARY = "extraordinary", N_("Extraordinary general meeting")
    MIXED = "mixed", N_("Mixed general meeting")
    BOARD = "board", N_("Board")
    BUREAU = "bureau", N_("Bureau")
    COMMISSION = "commission", N_("Commission")


class NoticeMode(Labelled):
    """How the days of notice are counted (AG-8)."""

    CALENDAR = "calendar", N_("Calendar days")
    CLEAR = "clear", N_("Clear days")


class ReferenceDay(Labelled):
    """The day on which dues are looked at for the right to vote (AG-12)."""

    CONVOCATION = "convocation", N_("Day of the convocation")
    MEETING = "meeting", N_("Day of the meeting")
    MONTH_BEFORE = "month_before", N_("More than a month before the meeting")
    FIXED = "fixed", N_("A day chosen for each meeting")


class QuorumBase(Labelled):
    """What the quorum is a fraction of (AG-20)."""

    ROLL = "roll", N_("Members on the roll")
    ROLL_UP_TO_DATE = "roll_up_to_date", N_("Members on the roll who are up to date")
    VOTES = "votes", N_("Votes of the roll")


class BlankProxies(Labelled):
    """What becomes of pouvoirs without a holder (AG-17)."""

    VOID = "void", N_("Void")
    TO_PRESIDENT = "to_president", N_("Given to the president")
    SHARED = "shared", N_("Shared among those present")


class ConveningOrgan(Labelled):
    """Who calls a meeting (AG-3)."""

    PRESIDENT = "president", N_("The president")
    SECRETARY = "secretary", N_("The secretary")
    BUREAU = "bureau", N_("The bureau")
    BOARD = "board", N_("The board")
    MEMBERS = "members", N_("A fraction of the members")


class HolderLeaves(Labelled):
    """What becomes of a pouvoir when its holder leaves the sitting."""

    LAPSE = "lapse", N_("The proxy lapses")
    SUSPEND = "suspend", N_("The proxy waits for the holder’s return")
    PASS_ON = "pass_on", N_("The proxy may be given to another person present")


class MajorityBase(Labelled):
    """What a majority is a fraction of (AG-24)."""

    EXPRESSED = "expressed", N_("Votes cast (for and against)")
    BALLOTS = "ballots", N_("Votes cast, blank and null ones included")
    VOTERS = "voters", N_("All who took part, abstentions included")
    PRESENT_AND_REPRESENTED = "present_and_represented", N_("Members present and represented")
    PRESENT = "present", N_("Members present")
    ROLL = "roll", N_("Members on the roll with a vote")
    CONSENT = "consent", N_("All who took part, with less than this share against")


class TieBreak(Labelled):
    """Who is elected among candidates with as many votes (AG-27)."""

    OLDEST = "oldest", N_("The oldest")
    LONGEST_MEMBER = "longest_member", N_("The longest-standing member")
    LOT = "lot", N_("Drawing of lots")


class EmptyCollege(Labelled):
    """What becomes of the weight of a college in which nobody voted for or against (AG-28)."""

    LOST = "lost", N_("Its weight is lost")
    REDISTRIBUTED = "redistributed", N_("Its weight goes to the other colleges")


class RuleGroup(Labelled):
    """The chapters of the statutes' rules."""

    NOTICE = "notice", N_("Convening")
    VOTERS = "voters", N_("Who votes")
    QUORUM = "quorum", N_("Quorum")
    PROXIES = "proxies", N_("Proxies")
    MAJORITY = "majority", N_("Votes and majorities")
    ELECTIONS = "elections", N_("Elections")
    DISTANCE = "distance", N_("At a distance")
    GUARD = "guard", N_("Precautions")


TERRITORY_LABELS = {
    Territory.METROPOLE: N_("Metropolitan and overseas France"),
    Territory.CALEDONIE: N_("New Caledonia"),
}
YEAR_KIND_LABELS = labels(YearKind)
MEETING_KIND_LABELS = labels(MeetingKind)
NOTICE_MODE_LABELS = labels(NoticeMode)
REFERENCE_DAY_LABELS = labels(ReferenceDay)
QUORUM_BASE_LABELS = labels(QuorumBase)
BLANK_PROXIES_LABELS = labels(BlankProxies)
CONVENING_ORGAN_LABELS = labels(ConveningOrgan)
HOLDER_LEAVES_LABELS = labels(HolderLeaves)
MAJORITY_BASE_LABELS = labels(MajorityBase)
TIE_BREAK_LABELS = labels(TieBreak)
EMPTY_COLLEGE_LABELS = labels(EmptyCollege)
RULE_GROUP_LABELS = labels(RuleGroup)

ASSEMBLIES = frozenset({MeetingKind.ORDINARY, MeetingKind.EXTRAORDINARY, MeetingKind.MIXED})
ALL_KINDS = frozenset(MeetingKind)
