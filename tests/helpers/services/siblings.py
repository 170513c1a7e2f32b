"""Build a club with a brother and a sister, whose mother pays for both."""

from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.questions import ActionQuestion, answering
from secretariat.features.dues.commands import RecordPayment, SaveEnrolment
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.ledger.models import Payment
from tests.helpers.club import create_club
from tests.helpers.families import add_person

SEASON = 2026
JOINED_ON = date(2026, 9, 5)
PAID_ON = date(2026, 9, 19)
MARCH = date(2027, 3, 10)
_PRICES = {"Enfant": 142, "Ado": 166, "Adulte": 206}


def is_only_for_payer(question: ActionQuestion) -> bool:
    """Decline the proposal to share a payment that happens to be the family's total."""
    return question.alternative.startswith("Seulement pour")


class Siblings:
    """A club in which Léo and Manon Roux have just joined, both at the rate Ado."""

    def __init__(self, app: Application) -> None:
        self.app = app
        self.go_to(JOINED_ON)
        rates = tuple(Rate(name=name, amount=Decimal(price)) for name, price in _PRICES.items())
        self.rate_ids = create_club(app, rates)
        fields: dict[str, Any] = {"joined_on": JOINED_ON, "season_year": SEASON, "category_id": self.rate_ids["Ado"]}
        self.leo = add_person(app, "Léo Roux", **fields)
        self.manon = add_person(app, "Manon Roux", housemate_id=self.leo, **fields)
        self.go_to(PAID_ON)

    def go_to(self, day: date) -> None:
        self.app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 10, tzinfo=UTC))

    def get_due_id(self, party_id: int) -> int:
        return next(due.id for due in self.app.dues.member_dues(party_id) if due.year == SEASON)

    def pay(self, party_id: int, for_leo: int, for_manon: int, credit: int = 0, **fields: Any) -> int:
        """Record a payment under a member's name, and return the id of its first cheque."""
        shares = {self.get_due_id(self.leo): Decimal(for_leo), self.get_due_id(self.manon): Decimal(for_manon)}
        amount = Decimal(for_leo + for_manon + credit)
        command = RecordPayment(
            party_id=party_id, paid_on=self.app.today, amount=amount, allocation=shares, keep_credit=True, **fields
        )
        with answering(is_only_for_payer):
            return self.app.dues.record_payment(command)

    def forget_sharing(self, payment_id: int) -> None:
        """Leave a payment as version 2.0 stored it."""
        with self.app.store.write("Payment recorded") as unit:
            unit.get(Payment, payment_id).sharing = None

    def build_change(self, party_id: int, rate: str, *, is_mistake: bool = True) -> SaveEnrolment:
        edit = EnrolmentEdit(category_id=self.rate_ids[rate])
        return SaveEnrolment(party_ids=(party_id,), year=SEASON, edit=edit, is_mistake=is_mistake)

    def set_rate(self, party_id: int, rate: str, *, is_mistake: bool = True) -> None:
        self.app.dues.save_enrolment(self.build_change(party_id, rate, is_mistake=is_mistake))

    def read_balances(self) -> tuple[Decimal, Decimal, Decimal]:
        """Return what Léo owes, what Manon owes, and the family's advance."""
        rows = {row.id: row for row in self.app.dues.season_list(SEASON).rows}
        credit = sum((payment.credit for payment in self.app.dues.payments()), Decimal(0))
        return rows[self.leo].owed, rows[self.manon].owed, credit
