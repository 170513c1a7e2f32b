"""Test that every rise of a due is payable 30 days after it is entered, whatever raised it."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, date, datetime, time
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.accounts_tab.transaction_list import TransactionListService
from secretariat.features.closing.documents.export_tables import build_accounting_tables
from secretariat.features.closing.rows import AccountingDocumentKind
from secretariat.features.dues.commands import (
    AddDueLines,
    AgreeInstalments,
    CancelPayment,
    RecordPayment,
    SaveEnrolment,
)
from secretariat.features.dues.debt_todos import iter_debt_todos
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.due_schedules import ScheduledInstalment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.events.commands.events import RegisterParticipant
from secretariat.features.events.commands.tickets import SetTicketTypes
from secretariat.features.ledger.rules.kinds import AdjustmentKind, PaymentMethod, PaymentReversal
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.club import create_club
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.families import add_person
from tests.helpers.services.dues_letters_sample import read_letter_texts
from tests.helpers.services.events import draft
from tests.helpers.services.meetings_sample import build_assembly
from tests.helpers.statutes import record_usual_statutes

RATES = (
    Rate(name="Normal", amount=Decimal(60)),
    Rate(name="Soutien", amount=Decimal(100)),
    Rate(name="Couple", amount=Decimal(80), is_per_household=True),
    Rate(name="Gratuit", amount=Decimal(0)),
)
JOINED_ON = date(2026, 9, 10)
RAISED_ON = date(2027, 1, 4)
PAY_BY = date(2027, 2, 3)


class Club:
    """Hold a club that Anne joined on 10 September, for 60 that she has not paid yet."""

    def __init__(self, app: Application) -> None:
        self.app = app
        self.go_to(JOINED_ON)
        self.rate_ids = create_club(app, RATES)
        app.dues.save_activities((PricedActivity(name="Danse", amount=Decimal(90)),))
        self.dance = frozenset({app.dues.activities()[0].activity_id})
        self.anne = self.add("Anne Roy", "Normal")

    def go_to(self, day: date) -> None:
        self.app.store.clock = FixedClock(datetime.combine(day, time(10), UTC))

    def add(self, name: str, rate: str) -> int:
        return add_person(self.app, name, category_id=self.rate_ids[rate], joined_on=JOINED_ON)

    def find_due(self, party_id: int | None = None, on: date | None = None) -> DueRow:
        (due,) = (due for due in self.app.dues.member_dues(party_id or self.anne, on) if not due.is_cancelled)
        return due

    def pay(self, amount: int, party_id: int | None = None) -> None:
        command = RecordPayment(
            party_id=party_id or self.anne, paid_on=self.app.today, amount=Decimal(amount), method=PaymentMethod.CHEQUE
        )
        self.app.dues.record_payment(command)

    def edit(self, party_id: int | None = None, changed_on: date | None = None, **changes: Any) -> None:
        party_ids = (party_id or self.anne,)
        edit = EnrolmentEdit(**changes)
        self.app.dues.save_enrolment(SaveEnrolment(party_ids=party_ids, year=2026, edit=edit, changed_on=changed_on))

    def add_class(self, day: date = RAISED_ON) -> None:
        self.go_to(day)
        self.edit(added_ids=self.dance)

    def set_amount(self, amount: int) -> None:
        due = self.find_due()
        set_due_amount(self.app, due, amount, "Erreur")

    def add_lines(self, **fields: Any) -> None:
        due = self.find_due()
        self.app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, reason="Danse", **fields))

    def agree(self, amount: int, *days: date) -> None:
        due = self.find_due()
        parts = tuple(ScheduledInstalment(due_on=day, amount=Decimal(amount)) for day in days)
        self.app.dues.agree_instalments(AgreeInstalments(id=due.id, version=due.version, parts=parts))

    def read_overdue(self, on: date, party_id: int | None = None) -> Decimal:
        """Return what is late on a day, and check that the status and the list of debts agree."""
        party_id = party_id or self.anne
        due = self.find_due(party_id, on)
        is_late = due.overdue > 0

        assert (due.standing is DuesStatus.LATE) is is_late
        assert self.app.dues.dues_status(party_id, on).is_up_to_date is not is_late
        assert sum(row.late for row in self.app.dues.debts_detail(on).rows if row.id == party_id) == due.overdue
        return due.overdue

    def read_reminder(self, on: date) -> str:
        self.go_to(on)
        return read_letter_texts(self.app.dues_letters.prepare_reminders([self.anne]), self.anne)[1]


@pytest.fixture
def club(app: Application) -> Club:
    return Club(app)


def correct_price(club: Club) -> None:
    normal, *others = club.app.dues.rates()
    club.app.dues.save_rates([replace(normal, amount=Decimal(65)), *others])


WAYS_TO_RAISE: dict[str, Callable[[Club], None]] = {
    "class": lambda club: club.edit(added_ids=club.dance),
    "backdated class": lambda club: club.edit(added_ids=club.dance, changed_on=date(2026, 10, 1)),
    "rate": lambda club: club.edit(category_id=club.rate_ids["Soutien"]),
    "amount": lambda club: club.set_amount(75),
    "complement": lambda club: club.add_lines(amounts={AdjustmentKind.COMPLEMENT: Decimal(90)}),
    "tax": lambda club: club.add_lines(vat_rate=Decimal(20)),
}


@pytest.mark.both_databases
@pytest.mark.parametrize("way", WAYS_TO_RAISE)
def test_a_member_who_had_paid_is_late_only_thirty_days_after_the_rise_was_entered(club: Club, way: str) -> None:
    club.pay(60)
    club.go_to(RAISED_ON)

    WAYS_TO_RAISE[way](club)

    due = club.find_due()
    assert (due.due_on, due.standing) == (PAY_BY, DuesStatus.PARTLY)
    assert [club.read_overdue(day) for day in (date(2026, 11, 1), RAISED_ON, PAY_BY)] == [0, 0, 0]
    assert club.read_overdue(PAY_BY + DAY) == due.called - 60
    assert not list(iter_debt_todos(club.app.dues.debts_detail()))


@pytest.mark.parametrize("raise_due", [*WAYS_TO_RAISE.values(), correct_price], ids=[*WAYS_TO_RAISE, "price"])
def test_a_member_who_had_not_paid_stays_late_for_the_first_amount_only(
    club: Club, raise_due: Callable[[Club], None]
) -> None:
    club.go_to(RAISED_ON)

    raise_due(club)

    assert club.find_due().called > 60
    assert [club.read_overdue(day) for day in (JOINED_ON, date(2026, 11, 1), PAY_BY)] == [60, 60, 60]
    assert club.read_overdue(PAY_BY + DAY) == club.find_due().called


@pytest.mark.parametrize(("held_on", "votes"), [(PAY_BY, 1), (PAY_BY + DAY, 0)])
def test_a_rise_costs_no_vote_before_its_date(club: Club, held_on: date, votes: int) -> None:
    record_usual_statutes(club.app)
    club.pay(60)
    club.add_class()

    meeting_id = club.app.meetings.save_meeting(build_assembly(held_on=held_on, proxies_due_on=None))
    club.go_to(held_on)

    assert sum(entry.votes for entry in club.app.meetings.roll(meeting_id).entries) == votes


@pytest.mark.parametrize(("registered_on", "price"), [(PAY_BY, 10), (PAY_BY + DAY, 25)])
def test_a_rise_leaves_the_price_for_members_until_its_date(club: Club, registered_on: date, price: int) -> None:
    event = draft("Stage", date(2027, 3, 1), member_price=Decimal(10), guest_price=Decimal(25))
    event_id = club.app.events.create_event(event)
    club.app.tickets.set_ticket_types(SetTicketTypes(event_id=event_id, ticket_choices=(), late_pay_as_guests=True))
    club.pay(60)
    club.add_class()
    club.go_to(registered_on)

    club.app.events.register(RegisterParticipant(event_id=event_id, person_id=club.anne))

    assert club.app.events.registrations(event_id)[0].price == price


def test_a_discount_that_is_removed_is_a_rise(club: Club) -> None:
    club.edit(discount=Discount(amount=Decimal(20)))
    club.pay(40)
    club.go_to(RAISED_ON)

    club.edit(discount=None)

    assert (club.read_overdue(PAY_BY), club.read_overdue(PAY_BY + DAY)) == (0, 20)


def test_the_first_due_of_a_free_member_who_adds_a_class_is_a_rise(club: Club) -> None:
    luc = club.add("Luc Morel", "Gratuit")
    club.go_to(RAISED_ON)

    club.edit(luc, added_ids=club.dance)

    assert (club.read_overdue(PAY_BY, luc), club.read_overdue(PAY_BY + DAY, luc)) == (0, 90)


def test_the_new_due_of_a_member_who_leaves_a_household_rate_is_a_rise(club: Club) -> None:
    paul, lise = (club.add(name, "Couple") for name in ("Paul Morel", "Lise Morel"))
    club.app.members.group_into_household([paul, lise])
    club.pay(80, paul)
    club.go_to(RAISED_ON)

    club.edit(lise, category_id=club.rate_ids["Normal"])

    assert (club.read_overdue(PAY_BY, lise), club.read_overdue(PAY_BY + DAY, lise)) == (0, 60)


def test_a_class_that_a_merge_brings_is_a_rise_until_the_records_are_separated(club: Club) -> None:
    duplicate = club.add("Anne Roi", "Normal")
    club.edit(duplicate, added_ids=club.dance)
    club.go_to(RAISED_ON)

    merge_id = club.app.merge.merge(MergeRecords(kept_id=club.anne, absorbed_id=duplicate))
    assert (club.read_overdue(PAY_BY), club.read_overdue(PAY_BY + DAY)) == (60, 150)

    club.app.merge.unmerge(merge_id)
    assert (club.read_overdue(PAY_BY), club.read_overdue(PAY_BY, duplicate)) == (60, 150)


def test_an_amount_typed_at_the_enrolment_is_no_rise(club: Club) -> None:
    club.go_to(date(2027, 9, 10))

    club.app.dues.save_enrolment(SaveEnrolment(party_ids=(club.anne,), year=2027, amount=Decimal(75)))

    assert club.app.dues.member_dues(club.anne)[0].overdue == 75


@pytest.mark.parametrize(("amount", "overdue"), [(120, 60), (60, 60), (45, 45)])
def test_a_decrease_comes_off_the_rise_first(club: Club, amount: int, overdue: int) -> None:
    club.add_class()
    club.go_to(date(2027, 1, 10))

    club.set_amount(amount)

    assert (club.read_overdue(PAY_BY), club.read_overdue(PAY_BY + DAY)) == (overdue, amount)


def test_each_rise_has_its_own_date(club: Club) -> None:
    club.pay(60)
    club.add_class()
    club.go_to(date(2027, 1, 20))

    club.set_amount(160)

    assert [club.read_overdue(day) for day in (PAY_BY, date(2027, 2, 19), date(2027, 2, 20))] == [0, 90, 100]


def test_undoing_a_rise_takes_its_date_back_and_redoing_it_gives_no_new_delay(club: Club) -> None:
    club.add_class()
    club.go_to(date(2027, 1, 20))

    club.app.undo()
    assert club.read_overdue(PAY_BY) == 60

    club.app.redo()
    assert (club.read_overdue(PAY_BY), club.read_overdue(PAY_BY + DAY)) == (60, 150)


def test_a_bounced_cheque_is_late_at_once(club: Club) -> None:
    club.pay(60)
    club.add_class()
    (cheque,) = club.app.dues.payments_for(club.anne)

    club.app.dues.cancel_payment(
        CancelPayment(id=cheque.id, version=cheque.version, reason="Impayé", ending=PaymentReversal.BOUNCED)
    )

    assert club.read_overdue(RAISED_ON) == 60


def test_a_due_that_was_wrongly_marked_as_settled_is_late_since_its_own_date(club: Club) -> None:
    club.app.dues.set_settled_before_import([club.find_due().id], is_settled=True)
    club.add_class()

    club.app.dues.set_settled_before_import([club.find_due().id], is_settled=False)

    assert (club.read_overdue(RAISED_ON), club.find_due().due_on) == (60, JOINED_ON)


def test_a_rise_is_not_payable_before_its_season(club: Club) -> None:
    club.pay(60)
    club.go_to(date(2027, 6, 1))
    club.app.dues.save_enrolment(SaveEnrolment(party_ids=(club.anne,), year=2027))
    due = club.app.dues.member_dues(club.anne)[0]

    set_due_amount(club.app, due, 75, "Erreur")

    due = club.app.dues.member_dues(club.anne)[0]
    assert (due.called, due.due_on) == (75, date(2027, 9, 1))
    assert club.app.dues.dues_status(club.anne, date(2027, 8, 31)).is_up_to_date


INSTALMENT_DAYS = (date(2026, 10, 1), date(2027, 1, 1), date(2027, 4, 1))


def test_a_rise_comes_after_the_agreed_instalments(club: Club) -> None:
    club.agree(20, *INSTALMENT_DAYS)
    club.pay(20)

    club.add_class(date(2026, 10, 5))

    days = (date(2026, 12, 1), date(2027, 4, 1), date(2027, 4, 2))
    assert [club.read_overdue(day) for day in days] == [0, 20, 130]
    assert [due.expected for due in club.app.dues.payment_draft(club.anne).dues if due.charge.is_stored] == [20]


def test_instalments_agreed_after_a_rise_include_it_until_they_are_ended(club: Club) -> None:
    club.pay(60)
    club.add_class()

    club.agree(45, date(2027, 1, 10), date(2027, 3, 10))
    assert [club.read_overdue(day) for day in (date(2027, 1, 11), date(2027, 3, 10))] == [45, 45]

    club.agree(0)
    assert (club.read_overdue(PAY_BY), club.read_overdue(PAY_BY + DAY)) == (0, 90)


def test_the_subject_of_a_reminder_does_not_call_the_overdue_part_what_remains(club: Club) -> None:
    club.add_class()

    assert " : 60,00 € en retard de paiement" in club.read_reminder(PAY_BY)


def test_a_reminder_asks_for_a_rise_only_after_its_date_and_quotes_that_date(club: Club) -> None:
    club.add_class()

    assert "Il reste 60,00 € à payer depuis le 10 septembre 2026." in club.read_reminder(PAY_BY)
    assert (
        "Il reste 150,00 € à payer depuis le 10 septembre 2026 (60,00 €) et le 3 février 2027 (90,00 €)."
        in club.read_reminder(PAY_BY + DAY)
    )

    club.pay(60)
    assert "Il reste 90,00 € à payer depuis le 3 février 2027." in club.read_reminder(PAY_BY + DAY)


def test_a_call_asks_for_no_instalment_before_its_date(club: Club) -> None:
    club.agree(20, *INSTALMENT_DAYS)
    club.pay(20)
    club.go_to(date(2027, 2, 10))

    for text in read_letter_texts(club.app.dues_letters.prepare_calls(2026), club.anne):
        assert "dès réception (20,00 €), puis au plus tard le 1er avril 2027 (20,00 €)" in text


def test_the_accounts_give_a_rise_its_own_date(club: Club) -> None:
    club.add_class()

    accounts = club.app.closing.accounts(AccountingPeriod(date(2026, 9, 1), date(2027, 1, 31)))
    rows = build_accounting_tables(accounts)[AccountingDocumentKind.OWED].rows
    assert [row[4:7] for row in rows] == [(JOINED_ON, 116, 60), (PAY_BY, None, 90)]

    club.pay(60)
    (owed,) = club.app.service(TransactionListService).overview().owed
    assert (owed.due_on, owed.balance) == (PAY_BY, 90)
