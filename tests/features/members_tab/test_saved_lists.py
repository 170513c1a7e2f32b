"""Test saved lists, which store criteria on any field and are evaluated again each time."""

from __future__ import annotations

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.features.members.commands import ChangeState, SaveCustomField, SaveList
from secretariat.features.members.rules.extra_fields import ExtraKind
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.member_filter_evaluation import build_list_predicate, parse_criterion
from secretariat.features.members_tab.member_filter_fields import GROUP, LATE, FilterFieldType, build_filter_fields
from tests.helpers.services.duplicates_sample import edit
from tests.helpers.services.meetings_sample import pay, prepare
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


def list_matching_names(app: Application, *criteria: Criterion) -> list[str]:
    matches = build_list_predicate(criteria, build_filter_fields(app.members.extra_fields()), app.today)
    return [row.name for row in app.overview.rows() if matches(row)]


def build_criterion(app: Application, field: str, operator: str, text: str = "") -> Criterion:
    return parse_criterion(
        build_filter_fields(app.members.extra_fields())[field], CriterionOperator(operator), text, app.today
    )


def test_a_saved_list_follows_changes_of_address_and_payments_and_needs_a_unique_name(app: Application) -> None:
    brume = prepare(app).members["Brume"]
    criteria = (build_criterion(app, GROUP, "is", LATE), build_criterion(app, "departement", "is", "42"))
    command = SaveList(name="Retardataires du 42", criteria=criteria)
    assert_undoable(app, lambda: app.members.save_list(command))
    (saved,) = app.members.saved_lists()
    assert list_matching_names(app, *saved.criteria) == []

    edit(app, brume, postcode="42000", city="Saint-Étienne")
    assert list_matching_names(app, *saved.criteria) == ["Atelier Brume"]

    pay(app, brume, app.today)
    assert list_matching_names(app, *saved.criteria) == []

    # Names are compared without regard to case.
    with pytest.raises(ValidationError, match="existe déjà"):
        app.members.save_list(SaveList(name="retardataires DU 42", criteria=saved.criteria))

    assert_undoable(app, lambda: app.members.remove_saved_list(saved.id))


def test_a_saved_list_needs_a_criterion() -> None:
    with pytest.raises(ValidationError, match="au moins un critère"):
        SaveList(name="Vide", criteria=())


def test_texts_numbers_and_days_are_compared_as_people_type_them(app: Application) -> None:
    members = prepare(app).members
    edit(app, members["Brume"], city="Saint-Étienne", phone="04 77 00 00 51", founded_on=date(2027, 5, 1))
    app.members.change_state(ChangeState(party_id=members["Amie"], state=State.RESIGNED, since=app.today))

    for criterion in (
        ("city", "contains", "etienne"),
        ("phone", "begins", "04 77"),
        ("balance", "at_least", "299,50"),
        ("founded_on", "last_days", "31"),
        ("founded_on", "from", "1/5/2027"),
        ("founded_on", "filled"),
        ("search", "contains", "pauline"),
    ):
        assert list_matching_names(app, build_criterion(app, *criterion)) == ["Atelier Brume"], criterion

    # The founding day was 31 days ago.
    assert list_matching_names(app, build_criterion(app, "founded_on", "last_days", "30")) == []

    # Two values of one field are alternatives.
    either = (build_criterion(app, "name", "is", name) for name in ("doyenne", "ATELIER BRUME"))
    assert list_matching_names(app, *either) == ["Atelier Brume", "Doyenne"]

    # A former member is found only by a criterion on the departure.
    assert list_matching_names(app, build_criterion(app, "name", "contains", "amie")) == []
    assert list_matching_names(app, build_criterion(app, "left_on", "last_days", "7")) == ["L’Amie du numérique"]


@pytest.mark.parametrize(
    ("field", "operator", "text"),
    [
        pytest.param("balance", "at_least", "beaucoup", id="not a number"),
        pytest.param("born_on", "last_days", "-1", id="negative duration"),
        pytest.param("city", "at_least", "3", id="number operator on a text"),
        pytest.param("city", "is", " ", id="blank value"),
    ],
)
def test_a_criterion_with_an_unsuitable_value_or_operator_is_refused(
    app: Application, field: str, operator: str, text: str
) -> None:
    prepare(app)
    with pytest.raises(UserError):
        build_criterion(app, field, operator, text)


def test_every_operator_offered_for_a_field_gives_a_boolean_for_every_member(app: Application) -> None:
    prepare(app)
    rows = app.overview.rows()
    filter_fields = build_filter_fields(app.members.extra_fields())
    assert {"name", "siret", "joined_on", "ape", "website", "extra.sponsor"} <= filter_fields.keys()
    for subject in filter_fields.values():
        for operator in subject.field_type.value:
            takes_date = subject.field_type is FilterFieldType.DAY and not operator.takes_duration
            text = "01/01/2020" if takes_date else "12"
            matches = build_list_predicate(
                [parse_criterion(subject, operator, text, app.today)], filter_fields, app.today
            )
            assert {matches(row) for row in rows} <= {True, False}


def test_a_list_follows_a_field_that_is_renamed(app: Application) -> None:
    brume = prepare(app).members["Brume"]
    field = app.members.save_custom_field(SaveCustomField(name="Mentor", kind=ExtraKind.YES_NO))
    edit(app, brume, extra={"Mentor": True})
    app.members.save_list(SaveList(name="Mentors", criteria=(build_criterion(app, "extra.Mentor", "is", "yes"),)))
    app.members.save_custom_field(SaveCustomField(id=field, name="Parraine", kind=ExtraKind.YES_NO))
    assert list_matching_names(app, *app.members.saved_lists()[0].criteria) == ["Atelier Brume"]
