"""Test the dates of the dues of a household that stops sharing a rate."""

from datetime import date
from decimal import Decimal

from secretariat.application import Application
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.queries.season_list import load_season_totals
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.ledger.queries.receivables import load_unsettled_rows
from secretariat.features.ledger.rules.kinds import ZERO
from tests.helpers.renewing_club import RenewingClub


def sum_owed(app: Application, day: date) -> Decimal:
    with app.store.read() as unit:
        return sum((row.balance for row in load_unsettled_rows(unit.session, day)), ZERO)


def test_a_due_that_is_split_from_a_paid_one_counts_from_the_day_of_the_change(app: Application) -> None:
    club = RenewingClub(app)
    (normal,) = (rate.category_id for rate in app.dues.rates() if rate.name == "Normal")
    assert sum_owed(app, date(2026, 12, 31)) == 40

    edit = EnrolmentEdit(category_id=normal)
    app.dues.save_enrolment(SaveEnrolment(party_ids=(club.annie,), year=2026, edit=edit, changed_on=date(2027, 3, 1)))

    assert sum_owed(app, date(2026, 12, 31)) == 40
    with app.store.read() as unit:
        assert load_season_totals(unit.session, 2026, app.today).asked == 40 + 40 + 65 + 40 + 150
