"""Test rolling membership years that began in the previous calendar year."""

from datetime import UTC, date, datetime

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rules.discounts import Discount
from tests.helpers.club import CHOIR_RATES, give_discount
from tests.helpers.families import add_person

FEBRUARY = datetime(2028, 2, 1, 10, tzinfo=UTC)


@pytest.fixture(autouse=True)
def _club(app: Application) -> None:
    association = CreateAssociation(
        name="Amicale", member_kind=MemberKind.PERSONS, year_kind=MembershipYearKind.ROLLING
    )
    InitialSetup(association=association, rates=CHOIR_RATES).perform(app)


@pytest.mark.parametrize(("month", "amount"), [(1, 40), (5, 20)])
def test_an_unpaid_due_follows_a_change_until_the_members_own_year_is_over(
    app: Application, clock: FixedClock, month: int, amount: int
) -> None:
    anne = add_person(app, "Anne Roy", joined_on=date(2027, month, 10))
    clock.instant = FEBRUARY
    give_discount(app, anne, Discount(percent=50))
    assert [due.called for due in app.dues.member_dues(anne)] == [amount]


def test_a_member_who_joined_in_december_and_is_added_later_owes_her_running_year(
    app: Application, clock: FixedClock
) -> None:
    clock.instant = FEBRUARY
    anne = add_person(app, "Anne Roy", joined_on=date(2027, 12, 20))
    assert [due.starts_on for due in app.dues.member_dues(anne)] == [date(2027, 12, 20)]


def test_a_member_is_enrolled_until_her_anniversary(app: Application) -> None:
    anne = add_person(app, "Anne Roy", joined_on=date(2027, 5, 10))
    with app.store.read() as unit:
        assert load_members_on(unit.session, date(2028, 5, 9))[anne].is_enrolled
        assert load_members_on(unit.session, date(2028, 5, 10))[anne].is_to_renew
