"""Work out the payments to expect: instalments, the day on which they are late, and the likely amount."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from decimal import ROUND_DOWN, Decimal

from secretariat.core.date_arithmetic import add_months
from secretariat.core.money import Currency
from secretariat.features.dues.rules.due_schedules import DueSchedule, ScheduledInstalment, sum_overdue
from secretariat.features.dues.rules.settlement import Charge, DuesOrigin


def build_monthly_instalments(
    balance: Decimal, count: int, first: date, currency: Currency
) -> tuple[ScheduledInstalment, ...]:
    """Split a balance into equal monthly instalments; the first one takes the rounding remainder."""
    share = (balance / count).quantize(Decimal(1).scaleb(-currency.decimals), ROUND_DOWN)
    first_amount = balance - share * (count - 1)
    amounts = [first_amount] + [share] * (count - 1)
    return tuple(
        ScheduledInstalment(due_on=add_months(first, index), amount=amount)
        for index, amount in enumerate(amounts)
        if amount
    )


def compute_expected_amounts(
    dues: Sequence[Charge], plans: Mapping[int, Sequence[ScheduledInstalment]], on: date
) -> dict[int, Decimal]:
    """Return a member's likely payment by due id: all that is payable by the date, else the next due.

    Places and sales are expected only from somebody who owes no dues, and a mark from somebody who owes nothing.
    """
    open_debts = [due for due in dues if due.balance > 0]
    if not open_debts:
        return {due.id: due.payable for due in dues if due.payable > 0}

    owed = [due for due in open_debts if due.is_due] or open_debts
    parts = {
        due.id: DueSchedule(instalments=tuple(plans.get(due.id, ()))).split(due.balance, due.due_on) for due in owed
    }

    first_due_on = min((parts[due.id][0].due_on for due in owed), default=on)
    # An amount is overdue only from the day after its date.
    cutoff = max(first_due_on, on) + timedelta(days=1)

    expected = {}
    for due in owed:
        if amount := sum_overdue(parts[due.id], cutoff):
            expected[due.id] = amount
    return expected


def get_last_day_to_pay(due_on: date, origin: DuesOrigin) -> date:
    """Return the last date on which an unpaid due is not late. Automatic dues are late as soon as they are owed."""
    return due_on - timedelta(days=1) if origin is DuesOrigin.AUTOMATIC else due_on
