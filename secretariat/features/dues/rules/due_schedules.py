"""Work out by which dates the parts of a due are payable (docs/design/money.md#due-dates)."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import groupby

from secretariat.core.date_arithmetic import add_months
from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO

_MAX_MONTHS_BETWEEN_INSTALMENTS = 4
"""A term, and a month to import it. No list gives the dates to come, and a card may have expired."""


class ScheduledInstalment(Struct, frozen=True, kw_only=True):
    """Hold an amount to be paid by a date."""

    due_on: date
    amount: Decimal


class Rise(Struct, frozen=True, kw_only=True):
    """Hold a rise of a due or, with a negative amount, a later decrease."""

    amount: Decimal
    due_on: date
    is_planned: bool  # instalments were agreed after it


class OnlineInstalments(Struct, frozen=True, kw_only=True):
    """Hold the part of a due that HelloAsso is expected to collect by ``until``."""

    to_come: Decimal = ZERO
    until: date = date.min
    refused_on: date | None = None  # of the latest instalment that was refused and is still owed


class DueSchedule(Struct, frozen=True, kw_only=True):
    """Hold the parts of a due that have their own dates."""

    instalments: tuple[ScheduledInstalment, ...] = ()
    rises: tuple[ScheduledInstalment, ...] = ()
    online: OnlineInstalments | None = None

    def split(self, unpaid: Decimal, due_on: date) -> tuple[ScheduledInstalment, ...]:
        """Split what is unpaid on a due by the dates on which it is payable, oldest first.

        Payments settle the oldest parts. What has no date of its own is payable with the first instalment or, without
        any, on the due's date ``due_on``.
        """
        later_parts = list(self.rises)
        if self.online:
            later_parts.append(ScheduledInstalment(due_on=self.online.until, amount=self.online.to_come))
        parts = [*self.instalments, *(replace(part, due_on=max(part.due_on, due_on)) for part in later_parts)]

        first_on = self.instalments[0].due_on if self.instalments else due_on
        latest_first = sorted(parts, key=lambda part: part.due_on, reverse=True)
        amounts: dict[date, Decimal] = {}
        for part in (*latest_first, ScheduledInstalment(due_on=first_on, amount=unpaid)):
            if (amount := min(part.amount, unpaid)) > 0:
                amounts[part.due_on] = amounts.get(part.due_on, ZERO) + amount
                unpaid -= amount
        return tuple(ScheduledInstalment(due_on=day, amount=amounts[day]) for day in sorted(amounts))


NO_SCHEDULE = DueSchedule()


def sum_overdue(parts: Iterable[ScheduledInstalment], on: date) -> Decimal:
    """Return the total of the parts that were to be paid before a date."""
    return sum((part.amount for part in parts if part.due_on < on), ZERO)


def list_standing_rises(rises: Iterable[Rise], *, has_plan: bool) -> tuple[ScheduledInstalment, ...]:
    """List what is left of rises, given in order of entry, once each decrease is taken off the latest ones.

    With ``has_plan``, those that the instalments include are left out.
    """
    standing: list[Rise] = []
    # One action may add and take off the same sum, only to date it.
    for (due_on, is_planned), together in groupby(rises, key=lambda rise: (rise.due_on, rise.is_planned)):
        net = Rise(amount=sum((rise.amount for rise in together), ZERO), due_on=due_on, is_planned=is_planned)
        while net.amount < 0 and standing:
            latest = standing.pop()
            net = replace(latest, amount=latest.amount + net.amount)
        if net.amount > 0:
            standing.append(net)

    own_dates = (rise for rise in standing if not (has_plan and rise.is_planned))
    return tuple(ScheduledInstalment(due_on=rise.due_on, amount=rise.amount) for rise in own_dates)


def compute_awaited_until(last_instalment_on: date) -> date:
    """Return the last day on which HelloAsso is expected to collect the next instalment of an order."""
    return add_months(last_instalment_on, _MAX_MONTHS_BETWEEN_INSTALMENTS)
