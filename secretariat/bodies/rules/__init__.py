"""The words of bodies and mandates (CA-1), and who sits in a body on a day."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import Any, TypeVar

from secretariat.base.i18n import N_, Labelled, labels

M = TypeVar("M", bound=Any)


class BodyKind(Labelled):
    ASSEMBLY = "assembly", N_("General assembly")
    BOARD = "board", N_("Board of directors")
    BUREAU = "bureau", N_("Executive committee")
    COMMISSION = "commission", N_("Commission")
    CLUB = "club", N_("Club")
    COMMITTEE = "committee", N_("Committee")


class Function(Labelled):
    PRESIDENT = "president", N_("President")
    CO_PRESIDENT = "co_president", N_("Co-president")
    VICE_PRESIDENT = "vice_president", N_("Vice-president")
    TREASURER = "treasurer", N_("Treasurer")
    DEPUTY_TREASURER = "deputy_treasurer", N_("Deputy treasurer")
    SECRETARY = "secretary", N_("Secretary")
    DEPUTY_SECRETARY = "deputy_secretary", N_("Deputy secretary")
    MEMBER = "member", N_("Board member")
    LEADER = "leader", N_("Group leader")


class Origin(Labelled):
    ELECTED = "elected", N_("Elected by the assembly")
    CO_OPTED = "co_opted", N_("Co-opted")
    BY_RIGHT = "by_right", N_("By right")


class SignaturePower(Labelled):
    """How a person binds the association towards others; who has none does not represent it (CA-2)."""

    SEPARATE = "separate", N_("Signs alone")
    JOINT = "joint", N_("Signs jointly")


BODY_LABELS = labels(BodyKind)
# Bodies whose seats the statutes rule.
SEATED = frozenset({BodyKind.BOARD, BodyKind.BUREAU})
# Bodies that one joins, open to all or by admission (2.4); one is elected to the others.
GROUPS = frozenset({BodyKind.COMMISSION, BodyKind.CLUB, BodyKind.COMMITTEE})
JOINING_LABELS = {False: N_("Open to every member"), True: N_("By admission")}
FUNCTION_LABELS = labels(Function)
ORIGIN_LABELS = labels(Origin)
SIGNATURE_LABELS = labels(SignaturePower)
PROTOCOL_ORDER = {
    function: rank
    for rank, function in enumerate(
        (
            Function.PRESIDENT,
            Function.CO_PRESIDENT,
            Function.VICE_PRESIDENT,
            Function.TREASURER,
            Function.DEPUTY_TREASURER,
            Function.SECRETARY,
            Function.DEPUTY_SECRETARY,
            Function.LEADER,
            Function.MEMBER,
        )
    )
}


def last_day(planned_end_on: date | None, ended_on: date | None) -> date | None:
    """The last day of a mandate: the real end, else the planned one; None when it has none."""
    return ended_on or planned_end_on


def sits(on: date, starts_on: date, planned_end_on: date | None, ended_on: date | None) -> bool:
    """Whether a mandate runs on a day, both ends included."""
    last = last_day(planned_end_on, ended_on)
    return starts_on <= on and (last is None or on <= last)


def in_office(mandates: Iterable[M], on: date, *, before_renewal: bool = False) -> list[M]:
    """Those of one body's mandates that make it up on a day; each has the three days that :func:`sits` asks for.

    Mandates that end and mandates that begin both run on the day of a renewal, but never sit together: the new ones
    count, or ``before_renewal`` the former ones. Who leaves on a day on which nobody enters sits until its end.
    """
    running = [each for each in mandates if sits(on, each.starts_on, each.planned_end_on, each.ended_on)]
    leaving = [each for each in running if each.starts_on < on == last_day(each.planned_end_on, each.ended_on)]
    entering = [each for each in running if each.starts_on == on]
    if before_renewal:
        return [each for each in running if each not in entering] or running  # a body that is founded has no former one
    return [each for each in running if each not in leaving] if entering else running


def overlap(first: tuple[date, date | None], second: tuple[date, date | None]) -> bool:
    """Whether two periods share a day that is not merely the end of one and the start of the other.

    A person re-elected on the day the old mandate ends does not sit twice.
    """
    (one_start, one_end), (two_start, two_end) = first, second
    if one_start == two_start:
        return True
    return (two_end is None or one_start < two_end) and (one_end is None or two_start < one_end)
