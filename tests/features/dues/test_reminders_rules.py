"""Who is reminded of late dues, how firmly, and who is left out with the reason (COT-8)."""

from __future__ import annotations

from datetime import date, timedelta
from typing import Any

import pytest

from secretariat.features.dues.rules.reminder_schedule import (
    PastReminder,
    ReminderLevel,
    ReminderSchedule,
    find_reminder_hold,
    list_reminder_dates,
)
from secretariat.features.mail.rules.message_states import BILLING_MAILING_KINDS
from tests.helpers.dues_status import reason_text
from tests.helpers.services.invoices import BILLING_TEMPLATES

pytestmark = pytest.mark.quick

DUE_ON = date(2027, 2, 28)
IN_TIME = date(2027, 3, 15)
USUAL = ReminderSchedule(timedelta(15), timedelta(30), 3)


def sent(*days: date, is_notice: bool = False) -> list[PastReminder]:
    return [PastReminder(created_on=day, sent_on=day, is_notice=is_notice) for day in days]


def describe_reminder(
    on: date, written: list[PastReminder] | None = None, since: date | None = DUE_ON, **others: Any
) -> str:
    held = find_reminder_hold(since, written or [], on, others.pop("cycle", USUAL), **others)
    return reason_text(held.reason) if held else ""


def test_who_settles_the_invoices_is_written_to_about_every_kind_of_letter_of_the_dues() -> None:
    assert {kind.name for kind in BILLING_TEMPLATES} == BILLING_MAILING_KINDS


def test_a_due_is_reminded_from_fifteen_days_after_its_day() -> None:
    assert describe_reminder(date(2027, 3, 14)) == "retard trop récent (depuis le 28 février 2027)"
    assert describe_reminder(date(2027, 3, 15)) == ""


def test_nobody_is_written_to_twice_within_fifteen_days() -> None:
    assert describe_reminder(IN_TIME + timedelta(days=14), sent(IN_TIME)) == "dernière relance le 15 mars 2027"


def test_the_next_letter_comes_thirty_days_after_the_one_before() -> None:
    assert (
        describe_reminder(IN_TIME + timedelta(days=29), sent(IN_TIME)) == "prochaine lettre à partir du 14 avril 2027"
    )
    assert describe_reminder(IN_TIME + timedelta(days=30), sent(IN_TIME)) == ""


def test_a_letter_that_has_not_left_yet_is_not_written_again() -> None:
    waiting = [PastReminder(created_on=IN_TIME, sent_on=None)]
    assert describe_reminder(date(2027, 6, 1), waiting) == "la lettre du 15 mars 2027 n’est pas encore envoyée"


def test_each_letter_is_firmer_and_the_formal_notice_follows_three_reminders() -> None:
    assert [USUAL.get_next_level(count) for count in range(5)] == [*ReminderLevel, ReminderLevel.NOTICE]
    three = sent(date(2027, 3, 15), date(2027, 4, 14), date(2027, 5, 14))
    assert (
        describe_reminder(date(2027, 6, 14), three)
        == "a reçu toutes les relances (prochaine étape : la mise en demeure)"
    )
    assert describe_reminder(date(2027, 6, 14), three, is_notice=True) == ""
    assert describe_reminder(date(2027, 6, 14), three[:2], is_notice=True) == "n’a pas encore reçu toutes les relances"


def test_an_association_reminds_sooner_and_less_often_if_it_likes() -> None:
    own = ReminderSchedule(timedelta(7), timedelta(20), 2)
    assert [describe_reminder(DUE_ON + timedelta(days), cycle=own) == "" for days in (6, 7)] == [False, True]
    assert [describe_reminder(IN_TIME + timedelta(days), sent(IN_TIME), cycle=own) == "" for days in (19, 20)] == [
        False,
        True,
    ]
    assert [own.get_next_level(count) for count in range(3)] == [
        ReminderLevel.FIRST,
        ReminderLevel.SECOND,
        ReminderLevel.NOTICE,
    ]


def test_who_was_given_formal_notice_is_written_to_by_hand_only() -> None:
    notice = sent(date(2027, 6, 14), is_notice=True)
    for is_notice in (True, False):
        assert describe_reminder(date(2027, 9, 1), notice, is_notice=is_notice) == "mise en demeure du 14 juin 2027"


def test_reminders_of_earlier_dues_do_not_count() -> None:
    earlier = sent(date(2026, 4, 1), date(2026, 5, 1), date(2026, 6, 1))
    assert list_reminder_dates(earlier, DUE_ON) == ()
    assert describe_reminder(IN_TIME, earlier) == ""


@pytest.mark.parametrize(
    ("others", "reason"),
    [
        ({"since": None}, "aucun paiement en retard"),
        ({"left_on": date(2027, 1, 31)}, "a quitté l’association le 31 janvier 2027"),
        ({"is_disputed": True}, "conteste la somme demandée"),
        ({"promised_on": date(2027, 3, 20)}, "paiement promis pour le 20 mars 2027"),
        ({"promised_on": date(2027, 3, 14)}, ""),  # the day has passed
        ({"debited_on": date(2027, 3, 1)}, "un prélèvement est prévu le 1er mars 2027"),
        ({"debited_on": date(2027, 2, 28)}, ""),  # a statement would have told of it by now
        ({"kept_until": date(2027, 3, 30)}, "son chèque sera encaissé le 30 mars 2027"),
    ],
)
def test_others_are_left_out_with_the_reason(others: dict[str, Any], reason: str) -> None:
    assert describe_reminder(IN_TIME, **others) == reason


def test_a_reminder_counts_by_the_day_it_left_for_the_hold_as_for_the_level() -> None:
    """One that was made before the day of a due and posted after it made three for the one and two for the other."""
    dates = [DUE_ON + timedelta(days=offset) for offset in (-1, 40, 80)]
    written = [PastReminder(created_on=day, sent_on=day + timedelta(days=2)) for day in dates]
    assert describe_reminder(DUE_ON + timedelta(days=200), written, is_notice=True) == ""
