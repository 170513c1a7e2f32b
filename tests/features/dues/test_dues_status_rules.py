"""Test a member's dues status on a given day, and the reason that is shown for it."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.features.dues.rules.settlement import Charge, DuesStatus
from tests.helpers.dues_status import Receipt, compute_status_on, reason_text

pytestmark = pytest.mark.quick

DUE = Charge(
    id=1,
    year=2027,
    amount=Decimal("600.00"),
    called_on=date(2027, 1, 4),
    due_on=date(2027, 2, 28),
    starts_on=date(2027, 1, 1),
    ends_on=date(2027, 12, 31),
)
OLDER = replace(
    DUE,
    id=0,
    year=2026,
    called_on=date(2026, 1, 4),
    due_on=date(2026, 2, 28),
    starts_on=date(2026, 1, 1),
    ends_on=date(2026, 12, 31),
)


def build_receipt(amount: str, on: date, due: Charge = DUE) -> Receipt:
    return Receipt(due_id=due.id, paid_on=on, amount=Decimal(amount))


def status_and_reason(dues: list[Charge], payments: list[Receipt], on: date) -> tuple[DuesStatus, str]:
    result = compute_status_on(dues, payments, on)
    return result.standing, reason_text(result.reason)


def test_before_the_call_nothing_is_owed() -> None:
    assert status_and_reason([DUE], [], date(2027, 1, 3)) == (DuesStatus.NOT_CALLED, "aucune cotisation demandée")


def test_until_the_due_date_included_nobody_is_late() -> None:
    expected = (DuesStatus.DUE, "échéance le 28 février 2027")
    assert status_and_reason([DUE], [], date(2027, 2, 28)) == expected
    assert compute_status_on([DUE], [], date(2027, 2, 28)).is_up_to_date


def test_the_day_after_the_due_date_the_member_is_late() -> None:
    assert status_and_reason([DUE], [], date(2027, 3, 1)) == (DuesStatus.LATE, "cotisation 2027 impayée")
    assert not compute_status_on([DUE], [], date(2027, 3, 1)).is_up_to_date


def test_the_day_of_the_payment_counts_and_the_day_before_does_not() -> None:
    payments = [build_receipt("600.00", date(2027, 6, 16))]
    assert compute_status_on([DUE], payments, date(2027, 6, 16)).standing is DuesStatus.UP_TO_DATE
    assert compute_status_on([DUE], payments, date(2027, 6, 15)).standing is DuesStatus.LATE


def test_a_partial_payment_is_partly_paid_until_the_due_date_and_late_after_it() -> None:
    payments = [build_receipt("300.00", date(2027, 2, 1))]
    on_time = status_and_reason([DUE], payments, date(2027, 2, 2))
    assert on_time == (DuesStatus.PARTLY, "partiellement payée\u00a0: reste 300,00\u00a0€")
    assert status_and_reason([DUE], payments, date(2027, 3, 1)) == (
        DuesStatus.LATE,
        "cotisation 2027 partiellement payée\u00a0: reste 300,00\u00a0€",
    )


def test_an_unpaid_older_year_makes_the_member_late_although_this_year_is_paid() -> None:
    payments = [build_receipt("600.00", date(2027, 1, 10))]
    assert status_and_reason([DUE, OLDER], payments, date(2027, 2, 1)) == (DuesStatus.LATE, "cotisation 2026 impayée")


def test_the_reason_for_several_unpaid_years_names_the_oldest() -> None:
    result = compute_status_on([DUE, OLDER], [], date(2027, 6, 1))
    assert reason_text(result.reason) == "cotisations impayées depuis 2026"
    assert (result.year, result.balance) == (2026, Decimal("1200.00"))


def test_next_year_called_in_advance_changes_nothing_before_it_begins() -> None:
    older_paid = [build_receipt("600.00", date(2026, 2, 1), OLDER)]
    early = replace(DUE, called_on=date(2026, 12, 1), amount=Decimal("650.00"))

    result = compute_status_on([early, OLDER], older_paid, date(2026, 12, 31))
    assert (result.standing, result.year, result.called) == (DuesStatus.UP_TO_DATE, 2026, Decimal("600.00"))
    assert compute_status_on([early, OLDER], [], date(2026, 12, 31)).balance == Decimal("600.00")

    result = compute_status_on([early, OLDER], older_paid, date(2027, 1, 1))
    assert result.standing == DuesStatus.DUE
    assert result.year == 2027
    assert result.is_up_to_date
    assert compute_status_on([early], [], date(2026, 12, 15)).standing is DuesStatus.DUE, "a newcomer for next year"


def test_an_exempt_member_is_never_late() -> None:
    for day in (date(2027, 1, 1), date(2027, 12, 31), date(2030, 1, 1)):
        result = compute_status_on([], [], day, is_exempt=True)
        assert result.standing == DuesStatus.EXEMPT
        assert result.is_up_to_date


def test_a_due_of_zero_makes_the_member_exempt() -> None:
    free = replace(DUE, amount=Decimal("0.00"))
    assert compute_status_on([free], [], date(2027, 6, 1)).standing is DuesStatus.EXEMPT


def test_a_paid_past_year_does_not_make_a_member_up_to_date_in_a_later_one() -> None:
    payments = [build_receipt("600.00", date(2026, 2, 1), OLDER)]
    assert status_and_reason([OLDER], payments, date(2028, 1, 2)) == (
        DuesStatus.NOT_CALLED,
        "cotisation 2026 payée, aucune demandée depuis",
    )
