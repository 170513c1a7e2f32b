"""Create a sports club whose price list has a family discount."""

from datetime import UTC, date, datetime
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.dues.commands import StartSeason
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.club import create_club
from tests.helpers.families import add_person

TWENTY_OFF = FamilyDiscount(Discount(amount=Decimal(20)))

_RATES = (
    Rate(name="Jeune", amount=Decimal(150)),
    Rate(name="Compétition", amount=Decimal(200)),
    Rate(name="Famille", amount=Decimal(60), is_per_household=True),
    Rate(name="Gratuit", amount=Decimal(0)),
)
_ACTIVITIES = (
    PricedActivity(name="Stage", amount=Decimal(100)),
    PricedActivity(name="Licence", amount=Decimal(30), is_never_reduced=True),
)


class FamilyClub:
    """Hold a club without members on 10 September 2026. « Jeune » costs 150 and « Compétition » 200."""

    def __init__(self, app: Application, rule: FamilyDiscount | None = TWENTY_OFF) -> None:
        self.app = app
        self.go_to(date(2026, 9, 10))
        self.rates = create_club(app, _RATES)
        app.dues.save_activities(_ACTIVITIES)
        self.activities = {activity.name: activity.activity_id for activity in app.dues.activities()}
        self.set_rule(rule)

    def go_to(self, day: date) -> None:
        self.app.store.clock = FixedClock(datetime(day.year, day.month, day.day, 10, tzinfo=UTC))

    def set_rule(self, rule: FamilyDiscount | None) -> None:
        self.app.dues.start_season(StartSeason(year=2026, rates=self.app.dues.rates(), family_discount=rule))

    def add(self, name: str, rate: str = "Jeune", relative: int | None = None, **fields: Any) -> int:
        """Add a member, who joins today unless ``fields`` say otherwise, and return her party id."""
        fields.setdefault("joined_on", self.app.today)
        return add_person(self.app, name, category_id=self.rates[rate], housemate_id=relative, **fields)

    def add_siblings(self) -> tuple[int, int]:
        """Add Lucie, in « Compétition », and her younger brother Arthur."""
        lucie = self.add("Lucie Morel", "Compétition", born_on=date(2012, 3, 1))
        return lucie, self.add("Arthur Morel", relative=lucie, born_on=date(2016, 5, 1))

    def open_next_season(self) -> None:
        """Go to 21 June 2027, and open 2027-2028 at the same prices."""
        self.go_to(date(2027, 6, 21))
        self.app.dues.start_season(StartSeason(year=2027, rates=self.app.dues.rates()))

    def list_asked(self, *party_ids: int, year: int = 2026) -> list[Decimal | None]:
        """List the total of each member's due for a season; None for a member without one."""
        amounts = []
        for party_id in party_ids:
            dues = [due for due in self.app.dues.member_dues(party_id) if due.year == year and not due.is_cancelled]
            amounts.append(dues[0].called if dues else None)
        return amounts
