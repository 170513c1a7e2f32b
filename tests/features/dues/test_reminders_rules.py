"""Test who is reminded of late dues, at which level, and who is left out with which reason."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

import pytest

from secretariat.features.dues.rules.reminder_schedule import (
    LateDebt,
    PastReminder,
    ReminderLevel,
    ReminderSchedule,
    find_reminder_hold,
)
from secretariat.features.mail.rules.kinds import BILLING_MAILING_KINDS
from tests.helpers.dues_status import reason_text
from tests.helpers.services.invoices import BILLING_TEMPLATES

pytestmark = pytest.mark.quick

DUE_ON = date(2027, 2, 28)
FIRST_REMINDER_ON = date(2027, 3, 15)
DEFAULT_SCHEDULE = ReminderSchedule(timedelta(15), timedelta(30), 3)


def build_sent_reminders(*days: date, is_notice: bool = False) -> list[PastReminder]:
    return [PastReminder(created_on=day, sent_on=day, is_notice=is_notice) for day in days]


def describe_hold(
    on: date, history: list[PastReminder] | None = None, since: date | None = DUE_ON, **others: Any
) -> str:
    """Return why no reminder is sent on a day, or an empty string if one may be sent."""
    debts = [LateDebt(id=1, late_after=since, letters=tuple(history or ()))] if since else []
    held = find_reminder_hold(debts, on, others.pop("cycle", DEFAULT_SCHEDULE), **others)
    return reason_text(held.reason) if held else ""


def test_every_billing_template_is_a_billing_mailing_kind() -> None:
    assert {kind.name for kind in BILLING_TEMPLATES} == BILLING_MAILING_KINDS


def test_a_due_is_reminded_from_fifteen_days_after_its_due_date() -> None:
    assert describe_hold(date(2027, 3, 14)) == "retard trop récent (depuis le 28 février 2027)"
    assert describe_hold(date(2027, 3, 15)) == ""


def test_nobody_is_written_to_twice_within_fifteen_days() -> None:
    assert (
        describe_hold(FIRST_REMINDER_ON + timedelta(days=14), build_sent_reminders(FIRST_REMINDER_ON))
        == "dernière relance le 15 mars 2027"
    )


def test_the_next_letter_comes_thirty_days_after_the_one_before() -> None:
    assert (
        describe_hold(FIRST_REMINDER_ON + timedelta(days=29), build_sent_reminders(FIRST_REMINDER_ON))
        == "prochaine lettre à partir du 14 avril 2027"
    )
    assert describe_hold(FIRST_REMINDER_ON + timedelta(days=30), build_sent_reminders(FIRST_REMINDER_ON)) == ""


def test_an_unsent_reminder_holds_back_the_next_one() -> None:
    waiting = [PastReminder(created_on=FIRST_REMINDER_ON, sent_on=None)]
    assert describe_hold(date(2027, 6, 1), waiting) == "la lettre du 15 mars 2027 n’est pas encore envoyée"


def test_each_letter_is_firmer_and_the_formal_notice_follows_three_reminders() -> None:
    assert [DEFAULT_SCHEDULE.get_next_level(count) for count in range(5)] == [*ReminderLevel, ReminderLevel.NOTICE]
    reminders = build_sent_reminders(date(2027, 3, 15), date(2027, 4, 14), date(2027, 5, 14))
    assert (
        describe_hold(date(2027, 6, 14), reminders)
        == "a reçu toutes les relances (prochaine étape : la mise en demeure)"
    )
    assert describe_hold(date(2027, 6, 14), reminders, is_notice=True) == ""
    assert describe_hold(date(2027, 6, 14), reminders[:2], is_notice=True) == "n’a pas encore reçu toutes les relances"


def test_a_custom_schedule_changes_the_delays_and_the_number_of_reminders() -> None:
    schedule = ReminderSchedule(timedelta(7), timedelta(20), 2)
    assert describe_hold(DUE_ON + timedelta(6), cycle=schedule) != ""
    assert describe_hold(DUE_ON + timedelta(7), cycle=schedule) == ""

    history = build_sent_reminders(FIRST_REMINDER_ON)
    assert describe_hold(FIRST_REMINDER_ON + timedelta(19), history, cycle=schedule) != ""
    assert describe_hold(FIRST_REMINDER_ON + timedelta(20), history, cycle=schedule) == ""

    assert [schedule.get_next_level(count) for count in range(3)] == [
        ReminderLevel.FIRST,
        ReminderLevel.SECOND,
        ReminderLevel.NOTICE,
    ]


def test_no_letter_is_proposed_after_a_formal_notice() -> None:
    notice = build_sent_reminders(date(2027, 6, 14), is_notice=True)
    for is_notice in (True, False):
        assert describe_hold(date(2027, 9, 1), notice, is_notice=is_notice) == "mise en demeure du 14 juin 2027"


def test_the_first_reminder_of_a_new_debt_waits_for_its_own_delay_and_precedes_the_notice_of_an_old_one() -> None:
    earlier = build_sent_reminders(date(2026, 4, 1), date(2026, 5, 1), date(2026, 6, 1))
    debts = [LateDebt(id=1, late_after=date(2026, 2, 28), letters=tuple(earlier)), LateDebt(id=2, late_after=DUE_ON)]

    assert find_reminder_hold(debts, FIRST_REMINDER_ON - timedelta(1), DEFAULT_SCHEDULE).day == DUE_ON
    assert find_reminder_hold(debts, FIRST_REMINDER_ON, DEFAULT_SCHEDULE) is None
    assert find_reminder_hold(debts, FIRST_REMINDER_ON, DEFAULT_SCHEDULE, is_notice=True) is not None


@pytest.mark.parametrize(
    ("others", "reason"),
    [
        ({"since": None}, "aucun paiement en retard"),
        ({"ceased_on": date(2027, 1, 31)}, "a quitté l’association le 31 janvier 2027"),
        ({"is_disputed": True}, "conteste la somme demandée"),
        ({"promised_on": date(2027, 3, 20)}, "paiement promis pour le 20 mars 2027"),
        ({"promised_on": date(2027, 3, 14)}, ""),  # the day has passed
        ({"debited_on": date(2027, 3, 1)}, "un prélèvement est prévu le 1er mars 2027"),
        ({"debited_on": date(2027, 2, 28)}, ""),  # a statement would have told of it by now
        ({"kept_until": date(2027, 3, 30)}, "son chèque sera encaissé le 30 mars 2027"),
    ],
)
def test_each_other_hold_gives_its_reason(others: dict[str, Any], reason: str) -> None:
    assert describe_hold(FIRST_REMINDER_ON, **others) == reason


def test_a_reminder_counts_from_the_day_it_was_sent_and_not_the_day_it_was_created() -> None:
    """Test a first reminder that is created before the due date and sent after it, and so counts as one."""
    dates = [DUE_ON + timedelta(days=offset) for offset in (-1, 40, 80)]
    history = [PastReminder(created_on=day, sent_on=day + timedelta(days=2)) for day in dates]
    assert describe_hold(DUE_ON + timedelta(days=200), history, is_notice=True) == ""
