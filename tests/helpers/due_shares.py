"""Create a club with classes and a licence that is never reduced, and read the lines of its dues."""

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.queries.share_names import load_named_shares
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.members.commands import NewGuardian
from tests.helpers.club import create_club
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.families import add_person


class LicenceClub:
    """Charge 20 a household or a person, with Éveil at 200, Jazz at 300 and Licence at 50."""

    def __init__(
        self, app: Application, *, is_per_household: bool = True, accounts_start_month: int | None = None
    ) -> None:
        self.app = app
        rate = Rate(name="Base", amount=Decimal(20), is_per_household=is_per_household)
        create_club(app, (rate,), accounts_start_month)
        app.dues.save_activities(
            [
                PricedActivity(name="Éveil", amount=Decimal(200)),
                PricedActivity(name="Jazz", amount=Decimal(300)),
                PricedActivity(name="Licence", amount=Decimal(50), is_never_reduced=True),
            ]
        )
        self.activity_ids = {activity.name: activity.activity_id or 0 for activity in app.dues.activities()}

    def add(self, name: str, *activities: str, **fields: Any) -> int:
        return add_person(self.app, name, activity_ids=tuple(self.activity_ids[text] for text in activities), **fields)

    def add_sisters(self) -> tuple[int, int]:
        """Add Lou, who takes Éveil, and Mia, who takes Jazz. Each has a licence."""
        lou = self.add("Lou Marin", "Éveil", "Licence", born_on=date(2021, 1, 1))
        mia = self.add("Mia Marin", "Jazz", "Licence", born_on=date(2016, 1, 1), housemate_id=lou)
        for child in (lou, mia):
            self.app.members.set_guardian(
                child, NewGuardian(first_name="Anne", last_name="Marin", email="anne@example.org")
            )
        return lou, mia

    def pay(self, party_id: int, amount: int, paid_on: date | None = None, **fields: Any) -> int:
        return self.app.dues.record_payment(
            RecordPayment(party_id=party_id, paid_on=paid_on or self.app.today, amount=Decimal(amount), **fields)
        )

    def set_amount(self, party_id: int, amount: int) -> None:
        due = self.app.dues.member_dues(party_id)[0]
        set_due_amount(self.app, due, amount, "Accord")


def read_lines(app: Application, party_id: int) -> list[tuple[str, Decimal]]:
    """Return the (label, amount) lines of a member's latest due, after checking that they add up to it."""
    due = app.dues.member_dues(party_id)[0]
    with app.store.read() as unit:
        shares = load_named_shares(unit.session, [due])[due.id]
    assert sum(share.amount for share in shares) == due.called
    return [(share.label, share.amount) for share in shares]
