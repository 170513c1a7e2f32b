"""Reductions by rule: who is entitled to which, and the strongest alone applies (COT-2)."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.base.dates import add_months
from secretariat.base.formats import percent
from secretariat.base.i18n import _, ngettext
from secretariat.dues.rules import ZERO


class ReductionKind(enum.StrEnum):
    """What entitles to a reduction; all but the first year have a number, the ``parameter`` of their rule."""

    YOUNG = "young"  # founded less than so many years before the year begins
    GROUP = "group"  # the n-th company of its group to have joined, or a later one
    FIRST_YEAR = "first_year"
    AHEAD = "ahead"  # paid beforehand, by a payment that covers so many years


PARAMETERS: Mapping[ReductionKind, Sequence[int]] = {
    ReductionKind.YOUNG: (1, 2, 3, 4, 5),
    ReductionKind.GROUP: (2, 3, 4),
    ReductionKind.FIRST_YEAR: (1,),
    ReductionKind.AHEAD: (2, 3),
}
"""The numbers that each kind of rule may have."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Circumstances:
    """What the rules look at in a member.

    ``first_joined_on`` is the day of its first membership, ``group_rank`` counts from 1 in the order of joining,
    ``credit`` is what it paid beforehand and ``advance`` the largest payment that this comes from.
    """

    founded_on: date | None = None
    is_organisation: bool = True
    first_joined_on: date | None = None
    group_rank: int = 1
    credit: Decimal = ZERO
    advance: Decimal = ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class Reduction:
    """One rule of a scale, of ``percent`` hundredths; one that is not applied is only kept in sight."""

    kind: ReductionKind
    parameter: int = 1
    percent: int
    is_applied: bool = True

    @property
    def name(self) -> str:
        """« Créée il y a moins de 3 ans, −50 % », as calls and invoices say it."""
        return f"{rule_name(self.kind, self.parameter)}, {percent(Decimal(-self.percent) / 100)}"

    def is_for(self, member: Circumstances, starts_on: date, amount: Decimal) -> bool:
        """Whether a member is entitled to it in the year that begins on a day, of which the scale asks ``amount``."""
        match self.kind:
            case ReductionKind.YOUNG:
                return member.founded_on is not None and member.founded_on > add_months(starts_on, -12 * self.parameter)
            case ReductionKind.GROUP:
                return member.group_rank >= self.parameter
            case ReductionKind.FIRST_YEAR:
                return member.first_joined_on is not None and member.first_joined_on >= starts_on
            case ReductionKind.AHEAD:
                price = less(amount, self.percent)
                return member.credit > 0 and member.credit >= price and member.advance >= price * self.parameter


def rule_name(kind: ReductionKind, count: int) -> str:
    """« 2e société d’un groupe »."""
    match kind:
        case ReductionKind.YOUNG:
            return ngettext("Founded less than {count} year ago", "Founded less than {count} years ago", count)
        case ReductionKind.GROUP:
            return _("Company no. {count} of a group, and the next", count=count)
        case ReductionKind.FIRST_YEAR:
            return _("First year of membership")
        case ReductionKind.AHEAD:
            return _("{count} years paid beforehand", count=count)


def less(amount: Decimal, hundredths: int | None) -> Decimal:
    """An amount with so many hundredths taken off; not rounded: that is done once, after the prorata."""
    return amount * (100 - hundredths) / 100 if hundredths else amount


def strongest(rules: Iterable[Reduction], member: Circumstances, starts_on: date, amount: Decimal) -> Reduction | None:
    """The one rule that applies to a member, if any; of two as strong, the first."""
    entitled = (rule for rule in rules if rule.is_applied and rule.is_for(member, starts_on, amount))
    return max(entitled, key=lambda rule: rule.percent, default=None)


def group_ranks(members: Iterable[int], parents: Mapping[int, int]) -> dict[int, int]:
    """Of each member, given in the order of joining, how many of its group joined until then, itself included.

    A group is all that hangs on the same head, by ``parents``, whether that is a member or not.
    """
    counts: dict[int, int] = {}
    ranks = {}
    for member in members:
        line = [member]
        while (parent := parents.get(line[-1])) is not None and parent not in line:
            line.append(parent)
        head = line[-1] if parent is None else min(line[line.index(parent) :])  # some own each other
        ranks[member] = counts[head] = counts.get(head, 0) + 1
    return ranks
