"""Test that a company's credit can pay the dues of the other companies of its group."""

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.questions import answering
from secretariat.features.members.models import Party
from tests.helpers.services.dues_letters_sample import pay
from tests.helpers.services.dues_sample import prepare_with_dues

pytestmark = pytest.mark.both_databases

PAID_ON = date(2027, 2, 20)


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    """Make sisters of Brume, which owes 600 and pays 1 000, and Caillou, which owes 300. Nacelle is in no group."""
    members = prepare_with_dues(app)
    with app.store.write("Sample") as unit:
        group = unit.add(Party(name="Groupe Karu", sort_key="groupe karu", folded_name="groupe karu"))
        for name in ("Brume", "Caillou"):
            unit.get(Party, members[name]).parent_id = group.id

    pay(app, members["Brume"], "1000", paid_on=PAID_ON, keep_credit=True)
    return members


def test_a_credit_pays_a_sister_company_from_the_day_of_the_payment_and_nobody_else(
    app: Application, members: dict[str, int]
) -> None:
    with answering(lambda question: "du groupe" in question.title and "Caillou & Fils" in question.text):
        assert app.dues.use_credit(members["Brume"]) == 300

    assert [(due.name, due.balance) for due in app.dues.debts(PAID_ON)] == [("Nacelle", 1200)]


def test_a_credit_stays_with_its_company_unless_the_user_agrees(app: Application, members: dict[str, int]) -> None:
    assert app.dues.use_credit(members["Brume"]) == 0
