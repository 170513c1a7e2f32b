"""Test that merging two records keeps the activities of both and the money on them, and that it can be undone."""

from collections.abc import Callable
from datetime import date, timedelta
from decimal import Decimal
from typing import Any, NamedTuple

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import SaveEnrolment
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.queries.dues_options import load_member_activity_ids
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.club import create_club
from tests.helpers.dance_club import DanceClub
from tests.helpers.due_amounts import quote_renewal, set_due_amount
from tests.helpers.enrolments import lower_in_full
from tests.helpers.families import add_person

pytestmark = pytest.mark.release


class Enrolment(NamedTuple):
    """Hold a member's activities, the amounts of the lines of her due, what is left to pay, and her credit."""

    activities: set[str]
    lines: list[Decimal]
    balance: Decimal
    credit: Decimal


class School:
    """Hold a club whose rates are 40 and 65 for a couple, with Piano at 150 and Danse at 90."""

    def __init__(self, app: Application) -> None:
        self.app = app
        self.rates = create_club(app)
        prices = {"Piano": 150, "Danse": 90}
        app.dues.save_activities([PricedActivity(name=name, amount=Decimal(price)) for name, price in prices.items()])
        self.activities = {row.name: row.activity_id for row in app.dues.activities()}

    def add_max(self, *activities: str, **fields: Any) -> int:
        return add_person(self.app, "Max Fin", activity_ids=tuple(map(self.activities.get, activities)), **fields)

    def pay(self, *party_ids: int) -> None:
        self.app.dues.mark_paid(party_ids, PaymentMethod.CASH, self.app.today)

    def stop(self, party_id: int, activity: str, on: date) -> None:
        (due,) = self.app.dues.member_dues(party_id)
        edit = EnrolmentEdit(removed_ids=frozenset({self.activities[activity]}))
        command = SaveEnrolment(party_ids=(party_id,), year=due.year, edit=edit, changed_on=on)
        self.app.dues.save_enrolment(lower_in_full(self.app, command))

    def read(self, party_id: int) -> Enrolment:
        (due,) = (due for due in self.app.dues.member_dues(party_id) if not due.is_cancelled)
        with self.app.store.read() as unit:
            taken_ids = load_members_on(unit.session, self.app.today)[party_id].activity_ids
            lines = sorted(share.amount for share in load_due_shares(unit.session, [due.id])[due.id])
        names = {name for name, id_ in self.activities.items() if id_ in taken_ids}
        return Enrolment(names, lines, due.balance, self.app.dues.payment_draft(party_id).credit)


@pytest.fixture
def school(app: Application) -> School:
    return School(app)


@pytest.mark.parametrize("side", [0, 1], ids=["unpaid due kept", "paid due kept"])
def test_paid_lessons_stay_paid_whichever_due_is_kept(app: Application, school: School, side: int) -> None:
    old = school.add_max()
    new = school.add_max("Piano")
    school.pay(new)
    (duplicate,) = app.merge.compare(old, new).duplicate_dues
    chosen = duplicate.calls[side]
    assert duplicate.staying == duplicate.calls[1].id
    assert chosen.amount + chosen.added == 40 + 150

    app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new, staying=frozenset({chosen.id})))

    assert school.read(old) == Enrolment({"Piano"}, [40, 150], balance=0, credit=0)


def test_the_comparison_shows_both_enrolments(app: Application, school: School) -> None:
    preview = app.merge.compare(school.add_max("Danse"), school.add_max("Piano", discount=Discount(percent=10)))
    (enrolment,) = preview.enrolments
    assert enrolment.kept == "Normal · Danse"
    assert " ".join(enrolment.absorbed.split()) == "Normal · Piano · Réduction : 10 %"


WITH_EACH_WAY_BACK = pytest.mark.parametrize(
    "go_back",
    [
        pytest.param(lambda app, merge_id: app.merge.unmerge(merge_id), id="separated"),
        pytest.param(lambda app, _merge_id: app.undo(), id="undone"),
    ],
)


@WITH_EACH_WAY_BACK
def test_two_unpaid_activities_are_owed_together_until_the_merge_is_reversed(
    app: Application, school: School, go_back: Callable[[Application, int], object]
) -> None:
    old = school.add_max("Danse")
    new = school.add_max("Piano")
    before = (school.read(old), school.read(new))

    merge_id = app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new))
    assert school.read(old) == Enrolment({"Danse", "Piano"}, [40, 90, 150], balance=40 + 90 + 150, credit=0)

    go_back(app, merge_id)
    assert (school.read(old), school.read(new)) == before


@WITH_EACH_WAY_BACK
def test_two_paid_activities_leave_the_second_rate_as_credit_until_the_merge_is_reversed(
    app: Application, school: School, go_back: Callable[[Application, int], object]
) -> None:
    old = school.add_max("Danse")
    new = school.add_max("Piano")
    school.pay(old, new)
    before = (school.read(old), school.read(new))

    merge_id = app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new))
    assert school.read(old) == Enrolment({"Danse", "Piano"}, [40, 90, 150], balance=0, credit=40)

    go_back(app, merge_id)
    assert (school.read(old), school.read(new)) == before


@WITH_EACH_WAY_BACK
@pytest.mark.parametrize("side", [0, 1], ids=["stopped on the due that stays", "stopped on the other"])
def test_a_class_stopped_on_one_record_stays_stopped_until_the_merge_is_reversed(
    app: Application, school: School, side: int, go_back: Callable[[Application, int], object]
) -> None:
    joined_on = app.today - timedelta(days=10)
    old, new = ids = [school.add_max("Danse", "Piano", joined_on=joined_on) for _record in range(2)]
    school.stop(ids[side], "Piano", app.today)
    before = (school.read(old), school.read(new))
    (duplicate,) = app.merge.compare(old, new).duplicate_dues
    assert [due.amount + due.added for due in duplicate.calls] == [40 + 90, 40 + 90]

    staying = frozenset({duplicate.calls[0].id})
    merge_id = app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new, staying=staying))

    assert school.read(old) == Enrolment({"Danse"}, [40, 90], balance=40 + 90, credit=0)
    with app.store.read() as unit:
        assert load_member_activity_ids(unit.session)[old] == {school.activities["Danse"]}

    go_back(app, merge_id)
    assert (school.read(old), school.read(new)) == before


def test_a_class_taken_again_on_a_second_record_is_kept(app: Application, school: School) -> None:
    old = school.add_max("Piano", joined_on=app.today - timedelta(days=10))
    school.stop(old, "Piano", app.today - timedelta(days=5))
    new = school.add_max("Piano", joined_on=app.today)

    app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new))

    assert school.read(old) == Enrolment({"Piano"}, [40, 150], balance=40 + 150, credit=0)


def test_separating_leaves_as_credit_what_was_paid_since_for_the_other_record(app: Application, school: School) -> None:
    old = school.add_max("Danse")
    new = school.add_max("Piano")
    merge_id = app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new))
    school.pay(old)

    app.merge.unmerge(merge_id)

    assert school.read(old) == Enrolment({"Danse"}, [40, 90], balance=0, credit=150)
    assert school.read(new) == Enrolment({"Piano"}, [40, 150], balance=190, credit=0)


def test_a_households_due_takes_the_activity_of_a_duplicate(app: Application, school: School) -> None:
    wife = add_person(app, "Eve Fin", category_id=school.rates["Couple"])
    old = school.add_max("Danse", category_id=school.rates["Couple"], housemate_id=wife)
    new = school.add_max("Piano")
    school.pay(wife, new)
    before = (school.read(old), school.read(new))

    merge_id = app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new))
    assert school.read(old) == Enrolment({"Danse", "Piano"}, [65, 90, 150], balance=0, credit=40)

    app.merge.unmerge(merge_id)
    assert (school.read(old), school.read(new)) == before


def test_an_activity_and_its_payment_move_between_the_dues_of_two_housemates(app: Application, school: School) -> None:
    couple = school.rates["Couple"]
    eve, ida = (add_person(app, name, category_id=couple) for name in ("Eve Fin", "Ida Fin"))
    old = school.add_max("Danse", category_id=couple, housemate_id=eve)
    new = school.add_max("Piano", category_id=couple, housemate_id=ida)
    school.pay(eve, ida)
    before = (school.read(old), school.read(new))

    merge_id = app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new))
    assert school.read(old) == Enrolment({"Danse", "Piano"}, [65, 90, 150], balance=0, credit=0)
    assert sum(school.read(ida).lines) == 65

    app.merge.unmerge(merge_id)
    assert (school.read(old), school.read(new)) == before


def test_activities_stay_with_their_money_if_it_was_used_since_the_merge(app: Application, school: School) -> None:
    old = school.add_max("Danse")
    new = school.add_max("Piano")
    school.pay(old, new)
    merge_id = app.merge.merge(MergeRecords(kept_id=old, absorbed_id=new))
    (due,) = (due for due in app.dues.member_dues(old) if not due.is_cancelled)

    # Raising the due from 40 + 90 + 150 to 290 uses 10 of the credit that the merge left.
    set_due_amount(app, due, 290, "Costume")

    app.merge.unmerge(merge_id)

    kept = school.read(old)
    assert (kept.activities, kept.lines, kept.balance) == ({"Danse", "Piano"}, [10, 40, 90, 150], 0)


@pytest.mark.parametrize("keeps_older", [True, False])
def test_a_merged_member_renews_with_the_classes_of_her_latest_season(app: Application, keeps_older: bool) -> None:
    club = DanceClub(app)
    club.go_to(date(2027, 9, 10))
    again = add_person(app, "Bea Noel", joined_on=app.today, activity_ids=(club.eveil,))
    kept_id, absorbed_id = (club.bea, again) if keeps_older else (again, club.bea)

    app.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id))

    assert quote_renewal(app, kept_id, 2028) == 20 + 200


@pytest.mark.parametrize("keeps_stopped", [True, False])
def test_a_merge_keeps_what_is_charged_for_a_stopped_class(app: Application, keeps_stopped: bool) -> None:
    club = DanceClub(app)
    again = add_person(app, "Bea Noel", joined_on=date(2026, 9, 5), activity_ids=(club.jazz,))
    club.change_bea(stop=club.jazz, lowerings={club.jazz: Decimal(100)})
    kept_id, absorbed_id = (club.bea, again) if keeps_stopped else (again, club.bea)

    app.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=absorbed_id))
    edit = EnrolmentEdit(added_ids=frozenset({club.eveil}))
    app.dues.save_enrolment(SaveEnrolment(party_ids=(kept_id,), year=2026, edit=edit))

    assert club.asked(kept_id) == {2026: 370 - 100 + 200}
