"""Create a club with one household rate and three classes, and change its enrolments as the form does."""

from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import Cheque, RecordPayment, SaveEnrolment, StartSeason
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.club import create_club
from tests.helpers.due_amounts import quote_renewal
from tests.helpers.enrolments import lower_in_full
from tests.helpers.families import add_person

_RATES = (Rate(name="Foyer", amount=Decimal(20), is_per_household=True), Rate(name="Soutien", amount=Decimal(60)))
_ACTIVITY_PRICES = {"Éveil": 200, "Jazz": 300, "Licence": 50}


class DanceClub:
    """Hold the club on 15 January 2027. In September, Bea paid 370 for the rate, Jazz and Licence."""

    def __init__(self, app: Application) -> None:
        self.app = app
        self.go_to(date(2026, 9, 5))
        self.rates = create_club(app, _RATES)
        activities = [PricedActivity(name=name, amount=Decimal(price)) for name, price in _ACTIVITY_PRICES.items()]
        app.dues.save_activities(activities)
        self.eveil, self.jazz, self.licence = (activity.activity_id for activity in app.dues.activities())

        self.bea = add_person(app, "Bea Noel", joined_on=app.today, activity_ids=(self.jazz, self.licence))
        app.dues.mark_paid([self.bea], PaymentMethod.TRANSFER, app.today)
        self.go_to(date(2027, 1, 15))

    def go_to(self, day: date) -> None:
        self.app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 10, tzinfo=UTC))

    def open_next_season(self) -> None:
        self.go_to(date(2027, 6, 10))
        self.app.dues.start_season(StartSeason(year=2027, rates=self.app.dues.rates()))

    def change_bea(self, *, add: int = 0, stop: int = 0, year: int = 2026, **options: Any) -> None:
        """Add or stop one activity, given by its id, in Bea's enrolment for the season that starts in ``year``.

        Without ``lowerings``, she owes nothing for a class that she stops.
        """
        edit = EnrolmentEdit(added_ids=frozenset({add} - {0}), removed_ids=frozenset({stop} - {0}))
        command = SaveEnrolment(party_ids=(self.bea,), year=year, edit=edit, **options)
        self.app.dues.save_enrolment(command if "lowerings" in options else lower_in_full(self.app, command))

    def add_member_with_held_cheque(self) -> int:
        """Add Jade, who pays 370 like Bea by two cheques of 185. The second is held. Return her party id."""
        jade = add_person(self.app, "Jade Abel", joined_on=self.app.today, activity_ids=(self.jazz, self.licence))
        cheques = (Cheque(Decimal(185), "1"), Cheque(Decimal(185), "2", date(2027, 3, 1)))
        self.app.dues.receive_payment(
            RecordPayment(
                party_id=jade, paid_on=self.app.today, amount=Decimal(370), method=PaymentMethod.CHEQUE, cheques=cheques
            )
        )
        return jade

    def asked(self, party_id: int = 0) -> dict[int, Decimal]:
        """Return the amounts of a member's dues, by default Bea's, by the starting year of their season."""
        dues = self.app.dues.member_dues(party_id or self.bea)
        return {due.year: due.called for due in dues if not due.is_cancelled}

    def renewal(self) -> Decimal:
        """Return what Bea's renewal for 2027-2028 would ask."""
        return quote_renewal(self.app, self.bea, 2027)
