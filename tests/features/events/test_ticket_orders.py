"""Test that an order of tickets is counted once, whichever of its files comes first."""

from datetime import date, time
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.events.commands.events import CreateEvent
from secretariat.features.gifts.service import GiftsService
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import ReceivableKind
from secretariat.importing.payment_questions import PaymentAnswers, RefundDateError
from tests.helpers.services.event_tickets import refund
from tests.helpers.services.online_club import Club
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_payments_list
from tests.helpers.services.privacy_sample import find_person, find_values_in_tables
from tests.helpers.services.tickets_sample import HELLOASSO, build_list_import, build_tickets
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.release

DAY = date(2026, 10, 2)
COUPLE = SampleOrder(60, DAY, "Anne Aubry", [OrderedMember(name, "Repas", 25) for name in ("Anne Aubry", "Luc Aubry")])
DONOR = SampleOrder(63, DAY, "Rémi Salle", [OrderedMember("Rémi Salle", "Repas", 25)], gift=15)


class Dinner(Club):
    """A club with one member and a dinner at 25 € a place."""

    def __init__(self, app: Application) -> None:
        super().__init__(app)
        self.add_adult("Anne", "Aubry")
        day = date(2026, 11, 28)
        event = CreateEvent(
            title="Repas du club",
            starts_on=day,
            starts=time(19),
            ends_on=day,
            ends=time(22),
            member_price=Decimal(25),
            guest_price=Decimal(25),
        )
        self.event_id = app.events.create_event(event)

    def import_files(self, files: str, *orders: SampleOrder, refunded_on: date | None = None) -> None:
        """Import one file for each letter of ``files``, in order.

        ``t`` is the list of tickets and ``p`` the list of payments. ``T`` and ``P`` are the same lists, with the
        orders marked as refunded.
        """
        answers = PaymentAnswers(refund_dates={str(order.reference): refunded_on for order in orders if refunded_on})
        for file in files:
            listed = [order._replace(status="Remboursé" if file.isupper() else "") for order in orders]
            if file in "pP":
                content = build_payments_list(*listed).replace("Adhésion".encode(), b"Billetterie")
                self.bank.import_file(content, payments=answers)
                self.accept_proposals()
            else:
                lines = [line for order in listed for line in build_tickets(order)]
                command = build_list_import(self.event_id, HELLOASSO, *lines, payments=answers)
                self.app.tickets.import_participants(command)

    def list_paid(self) -> list[Decimal]:
        return [row.paid for row in self.app.events.registrations(self.event_id)]


@pytest.fixture
def dinner(app: Application) -> Dinner:
    return Dinner(app)


@pytest.mark.parametrize("is_locked", [False, True], ids=["open", "locked"])
@pytest.mark.parametrize("files", ["pt", "tp"])
def test_tickets_and_their_payments_are_counted_once(dinner: Dinner, files: str, is_locked: bool) -> None:
    dinner.import_files(files[0], COUPLE, DONOR)
    if is_locked:
        dinner.app.closing.lock(date(2026, 10, 31))
    assert_undoable(dinner.app, lambda: dinner.import_files(files[1], COUPLE, DONOR))
    dinner.import_files(files, COUPLE, DONOR)

    assert dinner.figures() == {"HelloAsso": 90, "Événements": 75, "Dons": 15}
    assert dinner.list_paid() == [25, 25, 25]
    assert dinner.bank.unmatched_lines() == ()


@pytest.mark.parametrize("files", ["tpP", "tpPt", "tpTP", "tpPT", "ptTP", "tTP", "tTpP", "Pt", "pPt", "pPT"])
def test_refunded_order_leaves_no_money(dinner: Dinner, files: str) -> None:
    dinner.import_files(files, COUPLE, DONOR)
    assert dinner.figures() == {}
    assert dinner.bank.unmatched_lines() == ()


def test_refund_noted_on_a_place_is_not_made_again(dinner: Dinner) -> None:
    dinner.import_files("tp", COUPLE)
    refund(dinner.app, dinner.app.events.registrations(dinner.event_id)[0], 25, "card")
    dinner.import_files("P", COUPLE)
    assert dinner.figures() == {}
    assert dinner.list_paid() == [0, 0]


@pytest.mark.parametrize("files", ["ptt", "tpt"])
def test_tickets_paid_in_instalments_are_owed_until_the_last(dinner: Dinner, files: str) -> None:
    dinner.import_files(files, COUPLE._replace(instalments=[(DAY, 20)]))
    assert dinner.list_paid() == [20, 0]

    dinner.import_files("p", COUPLE._replace(instalments=[(DAY, 20), (date(2026, 11, 2), 30)]))
    assert dinner.list_paid() == [25, 25]
    assert dinner.figures() == {"HelloAsso": 50, "Événements": 50}


@pytest.mark.parametrize("files", ["pt", "tp"])
def test_ticket_imported_after_the_rest_of_its_order_adds_no_money(dinner: Dinner, files: str) -> None:
    dinner.import_files(files, COUPLE._replace(members=COUPLE.members[:1], instalments=[(DAY, 50)]))
    dinner.import_files("t", COUPLE)
    assert dinner.list_paid() == [25, 25]
    assert dinner.figures() == {"HelloAsso": 50, "Événements": 50}


@pytest.mark.parametrize("files", ["pt", "tp"])
def test_gift_made_with_a_relatives_ticket_is_the_buyers(dinner: Dinner, files: str) -> None:
    membership = SampleOrder(59, date(2026, 9, 20), "Yves Aubry", [OrderedMember("Anne Aubry", "Adulte", 120)])
    dinner.import_members(membership)
    dinner.import_payments(membership)

    dinner.import_files(files, SampleOrder(64, DAY, "Yves Aubry", [OrderedMember("Anne Aubry", "Repas", 25)], gift=15))

    gifts = dinner.app.service(GiftsService).book().gifts
    assert [(gift.name, gift.amount) for gift in gifts] == [("Yves Aubry", 15)]


def test_ticket_of_an_erased_guest_is_left_out(dinner: Dinner) -> None:
    dinner.import_files("tp", DONOR._replace(gift=0))
    dinner.go_to(2026, 12, 15)
    dinner.app.anonymise([find_person(dinner.app, "Rémi Salle").id])

    dinner.import_files("tp", COUPLE, DONOR._replace(gift=0))
    assert dinner.figures() == {"HelloAsso": 75, "Événements": 75}
    assert not find_values_in_tables(dinner.app, ("Salle", "payeur63"))


def test_ticket_imported_late_is_owed_from_its_order(dinner: Dinner) -> None:
    dinner.import_files("t", DONOR)
    (debt,) = dinner.app.ledger.receivables(ReceivableFilter(kinds=(ReceivableKind.TICKET,), is_open=False))
    assert debt.called_on == DAY


def test_first_payments_list_does_not_name_an_erased_guest(dinner: Dinner) -> None:
    dinner.import_files("t", DONOR)
    dinner.go_to(2026, 12, 15)
    dinner.app.anonymise([find_person(dinner.app, "Rémi Salle").id])

    dinner.import_files("pp", DONOR)
    assert dinner.figures() == {"HelloAsso": 40, "Événements": 25, "Dons": 15}
    assert not find_values_in_tables(dinner.app, ("Salle", "@example.org"))


@pytest.mark.parametrize("files", ["T", "P"])
def test_refund_imported_a_year_later_leaves_the_year_of_its_tickets_as_it_was(dinner: Dinner, files: str) -> None:
    dinner.import_files("tp", COUPLE)
    dinner.go_to(2027, 10, 1)
    with pytest.raises(RefundDateError, match="exercice"):
        dinner.import_files(files, COUPLE)

    dinner.import_files(files, COUPLE, refunded_on=date(2027, 10, 1))
    assert (dinner.figures(2026), dinner.figures(2027)) == ({"HelloAsso": 50, "Événements": 50}, {"Événements": -50})


def test_refund_of_tickets_cannot_precede_the_last_list_that_showed_them(dinner: Dinner) -> None:
    dinner.import_files("t", COUPLE)
    dinner.go_to(2026, 12, 15)

    lines = build_tickets(COUPLE._replace(status="Remboursé"))
    answers = PaymentAnswers(refund_dates={"60": date(2026, 11, 1)})
    with pytest.raises(RefundDateError, match="25/11/2026"):
        dinner.app.tickets.import_participants(build_list_import(dinner.event_id, HELLOASSO, *lines, payments=answers))


def test_instalments_first_seen_after_the_erasure_of_a_guest_are_counted_once(dinner: Dinner) -> None:
    order = DONOR._replace(gift=0, instalments=[(DAY, 10), (date(2026, 11, 2), 15)])
    dinner.import_files("t", order)
    dinner.go_to(2026, 12, 15)
    dinner.app.anonymise([find_person(dinner.app, "Rémi Salle").id])

    dinner.import_files("pp", order)
    assert dinner.figures() == {"HelloAsso": 25, "Événements": 25}
    assert dinner.bank.unmatched_lines() == ()
    assert not find_values_in_tables(dinner.app, ("Salle", "@example.org"))
