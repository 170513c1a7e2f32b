"""Test that every amount of a participant list is recorded, or named as left out with its line."""

from datetime import date, time
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.events.commands.events import CreateEvent
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportAnswers,
    ParticipantImportPlan,
)
from secretariat.features.ledger.commands import SaveTransaction, SplitDraft
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.rules.kinds import CategoryKey, PaymentMethod
from tests.helpers.services.online_club import Club
from tests.helpers.services.tickets_sample import HELLOASSO, build_list_import, plan_list_import, ticket

HEADER = "Nom;Payé;Mode de paiement"


class Outing(Club):
    """A club with one member and an outing at 24 € a place."""

    def __init__(self, app: Application) -> None:
        super().__init__(app)
        self.anne_id = self.add_adult("Anne", "Aubry")
        day = date(2026, 11, 28)
        prices = {"member_price": Decimal(24), "guest_price": Decimal(24)}
        event = CreateEvent(title="Sortie", starts_on=day, starts=time(9), ends_on=day, ends=time(18), **prices)
        self.event_id = app.events.create_event(event)

    def import_lines(self, *lines: str) -> list[tuple[int, Decimal | None]]:
        """Import a list, and return the (line, amount) that both its preview and its result name as left out."""
        command = build_list_import(self.event_id, *lines)
        preview = plan_list_import(self.app, command)
        plan: ParticipantImportPlan = self.app.tickets.import_participants(command).plan
        assert plan.left_out == preview.left_out
        return [(amount.line, amount.amount) for amount in plan.left_out]

    def list_paid(self) -> list[Decimal]:
        return [row.paid for row in self.app.events.registrations(self.event_id)]


@pytest.fixture
def outing(app: Application) -> Outing:
    return Outing(app)


def test_equal_payments_by_different_means_are_both_recorded_once(outing: Outing) -> None:
    for _attempt in range(2):
        left_out = outing.import_lines(HEADER, "Anne Aubry;12;Espèces", "Anne Aubry;12;Chèque")
        assert outing.list_paid() == [24]
        assert left_out == []


def test_line_that_repeats_a_payment_is_named(outing: Outing) -> None:
    assert outing.import_lines(HEADER, "Anne Aubry;12;Espèces", "Anne Aubry;12;Espèces") == [(3, 12)]
    assert outing.list_paid() == [12]


def test_payments_of_a_nameless_line_and_of_an_undecided_one_are_named(outing: Outing) -> None:
    outing.add_adult("Luc", "Aubry")
    first, second = (ticket(number, "Luc Aubry", "", "24,00", day="02/10/2026") for number in (1, 2))
    assert outing.import_lines(HELLOASSO, first, second) == [(3, 24)]
    assert outing.import_lines(HEADER, "Anne Aubry;24;Espèces", ";10;Espèces") == [(3, 10)]


def test_amount_paid_beside_a_price_is_recorded_as_written(outing: Outing) -> None:
    left_out = outing.import_lines("Nom;Montant;Payé", "Anne Aubry;24;10", "Zoé Lenoir;24;30")
    assert outing.list_paid() == [10, 30]
    assert left_out == []


def test_line_that_may_be_a_waiting_cheque_is_registered_without_its_payment(outing: Outing) -> None:
    cheque = RecordPayment(
        party_id=outing.anne_id, amount=Decimal(24), paid_on=date(2026, 11, 2), method=PaymentMethod.CHEQUE
    )
    outing.app.dues.record_payment(cheque)

    left_out = outing.import_lines(HEADER, "Anne Aubry;24;Chèque")
    assert outing.list_paid() == [0]
    assert left_out == [(2, 24)]

    answers = ParticipantImportAnswers(are_other_payments=True)
    outing.app.tickets.import_participants(
        build_list_import(outing.event_id, HEADER, "Anne Aubry;24;Chèque", answers=answers)
    )
    assert outing.list_paid() == [24]


def test_payment_by_other_means_for_a_paid_place_is_named(outing: Outing) -> None:
    outing.import_lines(HEADER, "Anne Aubry;24;Espèces")
    assert outing.import_lines(HEADER, "Anne Aubry;24;Chèque") == [(2, 24)]
    assert outing.list_paid() == [24]


def test_ticket_that_may_be_an_income_of_its_day_is_registered_without_its_payment(outing: Outing) -> None:
    with outing.app.store.read() as unit:
        splits = (SplitDraft(Decimal(24), category_id=load_category_id(unit.session, CategoryKey.GIFTS)),)
    day = date(2026, 10, 2)
    income = SaveTransaction(paid_on=day, splits=splits, party_id=outing.anne_id, method=PaymentMethod.CARD)
    outing.app.ledger.save_transaction(income)

    for _attempt in range(2):
        assert outing.import_lines(HELLOASSO, ticket(1, "Anne Aubry", "", "24,00", day="02/10/2026")) == [(2, 24)]
        assert outing.list_paid() == [0]
