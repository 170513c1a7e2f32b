"""Test the activities and the discount on a member's record."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.features.members.commands import AddMember, BulkChange, EditMember
from secretariat.features.members.models import Activity
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import PartyKind
from tests.helpers.club import create_club, give_discount
from tests.helpers.families import add_person


@pytest.fixture
def piano(app: Application) -> int:
    create_club(app)
    with app.store.write() as unit:
        return unit.add(Activity(name="Piano")).id


def add_pupil(app: Application, **options) -> int:
    category_id = app.members.categories()[0].id
    return app.members.add_member(AddMember(kind=PartyKind.PERSON, last_name="Roy", category_id=category_id, **options))


@pytest.mark.both_databases
def test_activities_and_discount_are_added_with_a_member_and_removed_by_an_edit(app: Application, piano: int) -> None:
    discount = Discount(amount=Decimal("12.50"), reason="Étudiante")
    member = app.members.member(add_pupil(app, activity_ids=(piano,), discount=discount))
    assert member.activity_ids == (piano,)
    assert member.activities == ("Piano",)
    assert member.discount == discount

    app.members.edit_member(EditMember(party_id=member.id, version=member.version, activity_ids=(), discount=None))
    member = app.members.member(member.id)
    assert member.activities == ()
    assert member.discount is None


@pytest.mark.parametrize("discount", [Discount(percent=101), Discount(amount=Decimal(-5))])
def test_impossible_discount_is_refused(app: Application, piano: int, discount: Discount) -> None:
    with pytest.raises(ValidationError) as refusal:
        add_pupil(app, discount=discount)
    assert list(refusal.value.errors) == ["discount"]


def test_discount_for_one_season_leaves_the_record_after_it(app: Application, piano: int) -> None:
    party_id = add_pupil(app, discount=Discount(percent=10, year=2026))
    assert app.members.member(party_id, date(2027, 8, 31)).discount is not None
    assert app.members.member(party_id, date(2027, 9, 1)).discount is None


def test_bulk_change_counts_only_the_members_whose_options_differ(app: Application, piano: int) -> None:
    party_ids = (add_pupil(app, activity_ids=(piano,)), add_person(app, "Tom Petit"))
    command = BulkChange(party_ids=party_ids, add_activity_ids=(piano,))
    assert [line.changed_count for line in app.members.preview_bulk_change(command).lines] == [1]

    assert app.members.bulk_change(command) == 1
    assert list(app.members.member(party_ids[1]).activity_ids) == [piano]


def test_member_with_an_activity_and_a_discount_can_be_deleted(app: Application, piano: int) -> None:
    party_id = add_pupil(app, activity_ids=(piano,), discount=Discount(percent=10))
    app.members.delete_members([party_id])
    assert app.overview.rows() == ()

    app.undo()
    assert app.members.member(party_id).activities == ("Piano",)


def test_history_names_the_activity_and_the_discounts(app: Application, piano: int) -> None:
    party_id = add_pupil(app, activity_ids=(piano,), discount=Discount(percent=10, reason="Bureau", year=2026))
    discount = Discount(amount=Decimal(5))
    app.members.edit_member(
        EditMember(party_id=party_id, version=app.members.member(party_id).version, discount=discount, activity_ids=())
    )
    assert [" ".join(line.split()) for line in app.overview.detail(party_id).history[0].details] == [
        "Activité retirée : Piano",
        "Réduction retirée : 10 % (Bureau, 2026-2027 seulement)",
        "Réduction ajoutée : 5,00 €",
    ]


def test_lasting_discount_limited_to_this_season_leaves_the_next_seasons_due(app: Application, piano: int) -> None:
    party_id = add_pupil(app, discount=Discount(percent=50))
    app.dues.enrol([party_id], 2027)
    give_discount(app, party_id, Discount(percent=50, year=2026))
    dues = app.overview.detail(party_id, date(2027, 9, 1)).dues
    assert {due.year: due.called for due in dues} == {2026: 20, 2027: 40}
