"""Define the enums of committees and mandates (CA-1), and determine the mandates in office on a date."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date
from typing import Any, TypeVar

from secretariat.core.i18n import N_, TextChoices, get_choice_labels

M = TypeVar("M", bound=Any)


class CommitteeKind(TextChoices):
    ASSEMBLY = "assembly", N_("General assembly")
    BOARD = "board", N_("Board of directors")
    BUREAU = "bureau", N_("Executive committee")
    COMMISSION = "commission", N_("Commission")
    CLUB = "club", N_("Club")
    COMMITTEE = "committee", N_("Committee")


class MandateFunction(TextChoices):
    PRESIDENT = "president", N_("President")
    CO_PRESIDENT = "co_president", N_("Co-president")
    VICE_PRESIDENT = "vice_president", N_("Vice-president")
    TREASURER = "treasurer", N_("Treasurer")
    DEPUTY_TREASURER = "deputy_treasurer", N_("Deputy treasurer")
    SECRETARY = "secretary", N_("Secretary")
    DEPUTY_SECRETARY = "deputy_secretary", N_("Deputy secretary")
    MEMBER = "member", N_("Board member")
    LEADER = "leader", N_("Group leader")


class MandateOrigin(TextChoices):
    ELECTED = "elected", N_("Elected by the assembly")
    CO_OPTED = "co_opted", N_("Co-opted")
    BY_RIGHT = "by_right", N_("By right")


class SignaturePower(TextChoices):
    """List the ways in which a person may sign for the association; None means no such power (CA-2)."""

    SEPARATE = "separate", N_("Signs alone")
    JOINT = "joint", N_("Signs jointly")


# Committees whose seats are governed by the statutes.
GOVERNING_KINDS = frozenset({CommitteeKind.BOARD, CommitteeKind.BUREAU})
# Committees that members join, freely or by admission (2.4), rather than being elected.
JOINABLE_KINDS = frozenset({CommitteeKind.COMMISSION, CommitteeKind.CLUB, CommitteeKind.COMMITTEE})
JOINING_LABELS = {False: N_("Open to every member"), True: N_("By admission")}
FUNCTION_LABELS = get_choice_labels(MandateFunction)
ORIGIN_LABELS = get_choice_labels(MandateOrigin)
SIGNATURE_LABELS = get_choice_labels(SignaturePower)
PROTOCOL_ORDER = {
    function: rank
    for rank, function in enumerate(
        (
            MandateFunction.PRESIDENT,
            MandateFunction.CO_PRESIDENT,
            MandateFunction.VICE_PRESIDENT,
            MandateFunction.TREASURER,
            MandateFunction.DEPUTY_TREASURER,
            MandateFunction.SECRETARY,
            MandateFunction.DEPUTY_SECRETARY,
            MandateFunction.LEADER,
            MandateFunction.MEMBER,
        )
    )
}


def get_mandate_end(planned_end_on: date | None, ended_on: date | None) -> date | None:
    """Return a mandate's actual end date, otherwise its planned one; None if open-ended."""
    return ended_on or planned_end_on


def is_mandate_active(on: date, starts_on: date, planned_end_on: date | None, ended_on: date | None) -> bool:
    """Return whether a mandate is active on a date, its first and last dates included."""
    last = get_mandate_end(planned_end_on, ended_on)
    return starts_on <= on and (last is None or on <= last)


def select_in_office(mandates: Iterable[M], on: date, *, before_renewal: bool = False) -> list[M]:
    """Select the mandates of one committee that are in office on a date.

    On a renewal date, incoming mandates replace outgoing ones, unless ``before_renewal`` is set. If no mandate starts
    that day, outgoing ones count until its end.
    """
    running = [
        mandate
        for mandate in mandates
        if is_mandate_active(on, mandate.starts_on, mandate.planned_end_on, mandate.ended_on)
    ]
    outgoing = [
        mandate
        for mandate in running
        if mandate.starts_on < on == get_mandate_end(mandate.planned_end_on, mandate.ended_on)
    ]
    entering = [mandate for mandate in running if mandate.starts_on == on]
    if before_renewal:
        # a new committee has no former members
        return [mandate for mandate in running if mandate not in entering] or running
    return [mandate for mandate in running if mandate not in outgoing] if entering else running


def do_periods_overlap(first: tuple[date, date | None], second: tuple[date, date | None]) -> bool:
    """Return whether two periods overlap, other than by one ending on the date that the other starts.

    This allows re-election on a mandate's last date.
    """
    (one_start, one_end), (two_start, two_end) = first, second
    if one_start == two_start:
        return True
    return (two_end is None or one_start < two_end) and (one_end is None or two_start < one_end)
