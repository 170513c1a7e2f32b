"""Create a small club at the end of its season, about to renew."""

from datetime import UTC, date, datetime
from decimal import Decimal

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.setup_cache import cached_setup


@cached_setup
def _create_first_season(app: Application) -> tuple[int, ...]:
    rates = create_club(app)
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    piano = app.dues.activities()[0].activity_id

    anne = add_person(app, "Anne Royer")
    paul = add_person(app, "Paul Fabre")
    emma = add_person(app, "Emma Petit", category_id=rates["Gratuit"])
    michel = add_person(app, "Michel Duval", category_id=rates["Couple"])
    annie = add_person(app, "Annie Duval", category_id=rates["Couple"], activity_ids=(piano,))

    app.members.group_into_household([michel, annie])
    app.dues.mark_paid([anne, michel], PaymentMethod.CASH, app.today)
    return anne, paul, emma, michel, annie


class RenewingClub:
    """Hold a club on 21 June 2027, where only Paul has not paid 2026-2027.

    Anne and Paul pay 40, and Emma nothing. Michel and Annie share a rate of 65, and her piano adds 150.
    """

    def __init__(self, app: Application) -> None:
        self._app = app
        self.go_to(date(2026, 9, 10))
        self.anne, self.paul, self.emma, self.michel, self.annie = _create_first_season(app)
        self.go_to(date(2027, 6, 21))

    def go_to(self, day: date) -> None:
        self._app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 10, tzinfo=UTC))

    def open_next_season(self) -> None:
        self._app.dues.start_season(StartSeason(year=2027, rates=self._app.dues.rates()))

    def balances(self, party_id: int) -> dict[int, Decimal]:
        """Return what is left to pay on a member's uncancelled dues, by the starting year of their season."""
        return {due.year: due.balance for due in self._app.dues.member_dues(party_id) if not due.is_cancelled}
