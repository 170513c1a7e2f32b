"""Test the numbers of members after a deletion."""

import pytest

from secretariat.application import Application
from tests.helpers.club import create_club
from tests.helpers.families import add_person


@pytest.mark.parametrize("number", ["0002", ""], ids=["supplied", "automatic"])
def test_a_deleted_members_number_is_not_given_again(app: Application, number: str) -> None:
    create_club(app)
    add_person(app, "Anne Roy", number="0001")
    app.members.delete_members([add_person(app, "Paul Faure", number=number)])

    assert app.members.member(add_person(app, "Luc Petit")).membership.number == "0003"
